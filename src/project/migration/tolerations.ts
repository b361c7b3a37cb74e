/** Narrows each `dataLoss: true` that was meant for the data in pods. Releases before 0.10.0 had no other value. */
import { setValue } from '../../advice/repair/mapping.js';
import { namesItsWorkloads } from '../../engine/policy/acceptances/tolerations.js';
import { readConfig } from '../../input/read/config.js';
import type { Parsed } from '../../input/read/fragment.js';
import { allTolerationsIn } from '../../input/read/tolerations.js';
import { losesVolumes, type Toleration } from '../../model/toleration.js';
import type { ToleratedLoss } from './earlier-report.js';
import type { Rewrite } from './rewrite.js';

/** A pattern, or a workload that the report does not show, may need the loss of volumes in another plan. */
function isMeantForPods(toleration: Toleration, all: readonly Toleration[], losses: readonly ToleratedLoss[]): boolean {
  if (!losesVolumes(toleration) || !namesItsWorkloads(toleration)) return false;
  // A reason that no toleration has any longer was edited since the report.
  const own = losses.filter(({ reason }) => reason === toleration.reason || all.every((other) => other.reason !== reason));
  return toleration.workloads!.every((name) => {
    const ofWorkload = own.filter(({ target }) => target === name);
    return ofWorkload.length > 0 && ofWorkload.every(({ isEphemeral }) => isEphemeral);
  });
}

export function migrateTolerations(parsed: Parsed, losses: readonly ToleratedLoss[]): Rewrite[] {
  const { file, source, syntax } = parsed;
  const all = allTolerationsIn(readConfig(parsed).config, file);
  const wide = all.filter((toleration) => isMeantForPods(toleration, all, losses));
  return wide.map(({ place, workloads }) => ({
    place: place!,
    accepts: workloads!.map((name) => `${name} loses the data in its pods, but no volume`),
    outcome: setValue({ source, syntax: syntax === 'json' ? 'json' : 'yaml' }, place!.pointer, ['dataLoss'], 'ephemeral'),
  }));
}
