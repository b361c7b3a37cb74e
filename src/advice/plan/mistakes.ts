/** The first edits of `fix` are the repairs that `lint` names. The simulation has confirmed them, so no standing risk vetoes one. */
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import type { Finding } from '../../model/finding.js';
import { TOO_MANY } from '../../model/mistake-rules.js';
import type { Repair } from '../../model/mistake.js';
import { addedLosses } from './assessment.js';
import type { Candidate } from './candidate.js';
import type { Linter, Path, Round, Version } from './search.js';

const candidateOf = ({ mistake, repaired, option }: Repair): Candidate => ({
  kind: mistake.key,
  description: mistake.repair,
  caveat: mistake.caveats.join('. ').replace(/^./, (first) => first.toLowerCase()) || undefined,
  plan: repaired,
  ...(option && { option: { place: mistake.place, edit: option } }),
});

/** `mayBatch`: the search can write batches, and so finds the largest that is safe where `lint` advises one node at a time. */
export function* repairMistake<V extends Version>(
  round: Round<V>,
  linter: Linter<V>,
  mayBatch: boolean,
): SimulationTask<Path<V> | undefined> {
  const { version, edits } = round.path;
  const repairOf = ({ mistake }: Finding): Repair | undefined => version.repairs.flat().find((one) => one.mistake.key === mistake!.key);
  // An option is edited in the text, which must not yet differ from the plan.
  const sorted = version.assessment.mistakes.toSorted((a, b) => Number(!repairOf(a)?.option) - Number(!repairOf(b)?.option));
  for (const { mistake, rule, cluster: name } of sorted) {
    const cluster = version.pairs.findIndex(({ inventory }) => inventory.name === name);
    const repair = version.repairs[cluster]?.find((one) => one.mistake.key === mistake!.key);
    if (rule === TOO_MANY && mayBatch) return undefined;
    if (!repair || edits.some(({ kind, description }) => kind === mistake!.key && description === mistake!.repair)) continue;
    const candidate = candidateOf(repair);
    const next = yield* linter.apply(version, cluster, candidate.plan, candidate.option);
    if ('trouble' in next) {
      round.unwritable.push(`${candidate.description} (${next.trouble})`);
      continue;
    }
    const losses = repair.needsConsent ? addedLosses(next.assessment, version.assessment) : [];
    if (losses.length === 0) return { version: next, edits: [...edits, candidate] };
    round.withheld.push({ description: candidate.description, losses });
  }
  return undefined;
}
