/** The annotation with which a script records its progress on a node. premortem only reads it. */
export const MAINTENANCE_MARK = 'premortem.dev/maintenance';

/** `started` precedes the cordon, `rebooting BOOT_ID` follows the work, and `done TEXT` follows the uncordon. */
export interface MaintenanceMark {
  readonly stage: 'started' | 'rebooting' | 'done';
  /** For `rebooting`, the boot ID that the reboot ends. For `done`, any text that tells this maintenance from the previous one. */
  readonly detail: string;
}

/** Undefined if the value is not a mark. */
export function parseMaintenanceMark(value: string): MaintenanceMark | undefined {
  const [, stage, detail = ''] = /^(started|rebooting|done)(?: (.+))?$/.exec(value) ?? [];
  return stage === undefined || (stage === 'rebooting' && detail === '') ? undefined : { stage: stage as MaintenanceMark['stage'], detail };
}
