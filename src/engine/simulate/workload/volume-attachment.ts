/** A ReadWriteOnce volume is attached to one node at a time. */
import type { Range } from '../../../model/duration.js';
import type { Cause } from '../../../model/timeline.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { WorkloadFacts } from './facts.js';
import { OPTION_PLACEHOLDER, durationQuestion } from '../engine/questions.js';

/** https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#storage-force-detach-on-timeout */
export const FORCE_DETACH_TIMEOUT = 6 * 60_000;
/** Deletes the pods of a node that is down and detaches their volumes at once (same page). */
export const OUT_OF_SERVICE_TAINT = 'node.kubernetes.io/out-of-service';
/** It depends on the driver. The project's own estimate. */
const REATTACH: Range = { least: 5000, likely: 15_000, most: 60_000 };

export function reattachTime({ attachedVolume }: WorkloadFacts, choices: ScenarioChoices): number {
  return attachedVolume
    ? choices.range('reattach', REATTACH, durationQuestion('a volume', 'takes', ' to detach and attach'), attachedVolume)
    : 0;
}

/** Why a surge pod never starts: the old pod keeps the volume until the new one is Ready. Undefined if they share a node. */
export function multiAttachError(
  { attachedVolume: place, label, nodeSelector }: WorkloadFacts,
  choices: ScenarioChoices,
  at: number,
): Cause | undefined {
  if (!place || nodeSelector?.['kubernetes.io/hostname'] !== undefined) return undefined;
  const options = ['on the node of the old pod', 'on another node'];
  const what = 'where a rolling update schedules a pod with a ReadWriteOnce volume';
  if (
    choices.fact({
      key: 'multi-attach',
      options,
      what,
      clause: `a rolling update schedules a pod with a ReadWriteOnce volume ${OPTION_PLACEHOLDER}`,
      place,
    }) === 0
  )
    return undefined;
  return { at, event: `the new pod of ${label} cannot attach the ReadWriteOnce volume of the old pod; use strategy Recreate`, place };
}
