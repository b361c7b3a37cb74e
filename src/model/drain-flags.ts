/** What `kubectl drain` requires before it starts, and what each flag permits (kubectl `pkg/drain/filters.go`). */
import type { Impact } from './timeline.js';

interface DrainFlag {
  /** As it is added to the command. */
  readonly text: string;
  /** Its field in a plan, and the field that it replaces. Absent if only the user knows the right value. */
  readonly field?: string;
  readonly replaces?: string;
  readonly drawback: string;
  readonly advice: string;
}

const FLAGS = {
  daemonSets: {
    text: '--ignore-daemonsets',
    field: 'ignoreDaemonsets',
    drawback: 'DaemonSet pods keep running until the node stops',
    advice: 'Add --ignore-daemonsets. DaemonSet pods then keep running on the node.',
  },
  emptyDir: {
    text: '--delete-emptydir-data',
    field: 'deleteEmptydirData',
    drawback: 'the emptyDir data of these pods is lost',
    advice: 'Add --delete-emptydir-data if the data in emptyDir volumes may be lost.',
  },
  renamed: {
    text: '--delete-emptydir-data instead of --delete-local-data',
    field: 'deleteEmptydirData',
    replaces: 'deleteLocalData',
    drawback: 'needs kubectl 1.20 or later',
    advice: 'Replace --delete-local-data by --delete-emptydir-data.',
  },
  unmanaged: {
    text: '--force',
    field: 'force',
    drawback: 'pods without a controller are deleted permanently',
    advice: 'Add --force if the pods without a controller may be lost: nothing recreates them.',
  },
  selector: {
    text: 'a valid --pod-selector',
    drawback: 'pods that do not match stay on the node',
    advice: "Write --pod-selector as a label selector, such as 'app=web' or '!job-name'.",
  },
} as const;

/** The first minor version of kubectl without that flag (https://github.com/freelensapp/freelens/issues/31). */
export const DELETE_LOCAL_DATA_REMOVED_IN = 31;

export type DrainFlagName = keyof typeof FLAGS;

export const DRAIN_FLAGS: Readonly<Record<DrainFlagName, DrainFlag>> = FLAGS;

/** The flags that these failed drains lack. */
export function missingFlags(impacts: readonly Impact[]): DrainFlag[] {
  const missing = new Set<string | undefined>(impacts.flatMap(({ cause }) => cause.map(({ missingFlag }) => missingFlag)));
  return Object.entries(DRAIN_FLAGS).flatMap(([name, flag]) => (missing.has(name) ? flag : []));
}
