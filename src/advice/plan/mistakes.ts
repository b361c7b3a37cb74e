/** The first edits of `fix` are the repairs that `lint` names. The simulation has confirmed them, so no standing risk vetoes one. */
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import type { Finding } from '../../model/finding.js';
import { TOO_MANY } from '../../model/mistake-rules.js';
import type { Mistake, Repair } from '../../model/mistake.js';
import type { Assessment } from './assessment.js';
import type { Candidate } from './candidate.js';
import type { Linter, Path, Round, Version } from './search.js';
import { losesData, withheldEdit } from './withheld.js';

export const caveatOf = ({ caveats }: Mistake): string | undefined =>
  caveats.join('. ').replace(/^./, (first) => first.toLowerCase()) || undefined;

export const candidateOf = ({ mistake, repaired, repairedEverywhere, option }: Repair): Candidate => ({
  kind: mistake.key,
  description: mistake.repair,
  caveat: caveatOf(mistake),
  plan: repairedEverywhere ?? repaired,
  ...(option && { option: { place: mistake.place, edit: option } }),
});

/** Whether an error needs an edit of its own, which `lint` puts before the mistakes. */
export const hasWorseThanMistakes = ({ problems, mistakes }: Assessment): boolean =>
  mistakes.length > 0 &&
  mistakes.every(({ severity }) => severity !== 'error') &&
  problems.some(({ severity, impacts, attributions }) => severity === 'error' && impacts && !attributions);

function repairOf({ pairs, repairs }: Version, { mistake, cluster: name }: Finding): { repair: Repair; cluster: number }[] {
  const cluster = pairs.findIndex(({ inventory }) => inventory.name === name);
  const repair = repairs[cluster]?.find((one) => one.mistake.key === mistake!.key);
  return repair ? [{ repair, cluster }] : [];
}

/** `mayBatch`: the search can write batches, and so finds the largest that is safe where `lint` advises one node at a time. */
export function* repairMistake<V extends Version>(
  round: Round<V>,
  linter: Linter<V>,
  mayBatch: boolean,
): SimulationTask<Path<V> | undefined> {
  const { version, edits } = round.path;
  const repairs = version.assessment.mistakes.flatMap((finding) => repairOf(version, finding).map((one) => ({ ...one, finding })));
  // An option is edited in the text, which must not yet differ from the plan.
  const sorted = repairs.toSorted((a, b) => Number(!a.repair.option) - Number(!b.repair.option));
  for (const { repair, cluster, finding } of sorted) {
    if (finding.rule === TOO_MANY && mayBatch) return undefined;
    const candidate = candidateOf(repair);
    if (edits.some(({ kind, description }) => kind === candidate.kind && description === candidate.description)) continue;
    const next = yield* linter.apply(version, cluster, candidate.plan, candidate.option);
    if ('trouble' in next) {
      round.unwritable.push(`${candidate.description} (${next.trouble})`);
      continue;
    }
    const withheld = repair.needsConsent ? withheldEdit(candidate, version, next, cluster) : undefined;
    if (!withheld || !losesData(withheld)) return { version: next, edits: [...edits, candidate] };
    round.withheld.push(withheld);
  }
  return undefined;
}
