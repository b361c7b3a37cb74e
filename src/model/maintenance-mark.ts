/** The annotation with which a script records its progress on a node. premortem only reads it. */
export const MAINTENANCE_MARK = 'premortem.dev/maintenance';

/**
 * `started` precedes the cordon, `rebooting BOOT_ID` precedes a reboot, and `done TIME` follows the uncordon. `upgraded TIME` follows the
 * upgrade of the control plane on a node. `step=N` and `maintenance=ID` may follow each.
 */
export interface MaintenanceMark {
  readonly stage: 'started' | 'rebooting' | 'done' | 'upgraded';
  /** For `rebooting`, the boot ID that the reboot ends. For `done`, any text that tells this maintenance from the previous one. */
  readonly detail: string;
  /** How many parts of the work were complete when the mark was set. */
  readonly step: number;
  readonly maintenance: string | undefined;
}

/** Undefined if the value is not a mark. */
export function parseMaintenanceMark(value: string): MaintenanceMark | undefined {
  const [, stage, detail = '', step = 0, maintenance] =
    /^(started|rebooting|done|upgraded)(?: (.+?))??(?: step=(\d+))?(?: maintenance=(\S+))?$/.exec(value) ?? [];
  if (stage === undefined || (stage === 'rebooting' && detail === '')) return undefined;
  return { stage: stage as MaintenanceMark['stage'], detail, step: Number(step), maintenance };
}
