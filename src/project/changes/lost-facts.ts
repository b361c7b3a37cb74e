import type { JudgedPair } from '../../check.js';
import type { Finding } from '../../model/finding.js';
import type { Pair } from '../../model/plan.js';
import type { Parsed } from '../../input/read/fragment.js';
import { read } from '../../input/load/read.js';
import { hasClusterData, isRecognized } from '../../input/load/documents.js';
import { parseInput } from '../../input/read/parse.js';
import { relativeToCwd } from '../discovery/files.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import { type ChangeSet, readFileAtCommit } from './git.js';
import { changedFileMatcher, removedInputs } from './affected-inputs.js';

/**
 * Finds the facts that a change removed, which no added line points to. Checks the current plans against the previous inventories: a fact
 * is lost if it is missing now but was not then, or is now missing in more places.
 */
export async function lostFacts(
  findings: readonly Finding[],
  pairs: readonly Pair[],
  { parsed, inventory: override }: DiscoveredInputs,
  since: ChangeSet,
  judge: (pairs: readonly Pair[]) => Promise<JudgedPair[]>,
): Promise<(finding: Finding) => boolean> {
  const isChanged = changedFileMatcher(since.files);
  const removed = removedInputs({ parsed }, since);
  const affected = pairs.filter(
    ({ plan, inventory }) =>
      (removed.length > 0 || inventory.files.some(isChanged)) &&
      findings.some(
        (finding) => finding.missing && (finding.plan ?? plan.name) === plan.name && (finding.cluster ?? inventory.name) === inventory.name,
      ),
  );
  if (affected.length === 0) return () => false;
  const facts = before(parsed, removed, since, isChanged);
  const plans = parsed.filter((one) => !hasClusterData(one));
  const baseInputs = read([...plans, ...facts], { inventory: override });
  const baseInventories = read(facts.map((one) => ({ ...one, factsOnly: true as const }))).inventories;
  const basePairs = affected.flatMap(({ plan, inventory: { name } }) => {
    const inventory =
      baseInputs.pairs.find((pair) => pair.plan.name === plan.name && pair.inventory.name === name)?.inventory ??
      baseInventories.find((one) => one.name === name);
    return inventory ? [{ plan, inventory }] : [];
  });
  const judged = await judge(basePairs);
  const known = new Map<string, number>();
  for (const one of [...baseInputs.findings, ...judged.flatMap((pair) => pair.judged.findings)])
    if (one.missing) known.set(factOf(one), one.count ?? 1);
  const simulated = new Set(basePairs.map(({ plan, inventory }) => JSON.stringify([plan.name, inventory.name])));
  return (finding) => {
    const { plan, cluster, missing, count = 1 } = finding;
    if (!missing || (plan !== undefined && !simulated.has(JSON.stringify([plan, cluster])))) return false;
    return (known.get(factOf(finding)) ?? 0) < count;
  };
}

/** Identifies a missing fact by name, since the first object that lacks it may differ between the sides. */
const factOf = ({ plan, cluster, missing }: Finding): string => JSON.stringify([plan, cluster, missing?.name ?? missing?.fact]);

/** The previous content of the inventory files, including deleted ones, under their current names. */
function before(
  parsed: readonly Parsed[],
  removed: readonly string[],
  { base, was }: ChangeSet,
  isChanged: (file: string) => boolean,
): Parsed[] {
  const there = parsed.flatMap((one): Parsed[] => {
    if (!hasClusterData(one) || !isChanged(one.file)) return hasClusterData(one) ? [one] : [];
    const text = readFileAtCommit(base, was.get(relativeToCwd(one.file)) ?? one.file);
    if (text === undefined) return [];
    const { factsOnly, inventory } = one;
    return [{ ...parseInput({ file: one.file, text }), ...(factsOnly && { factsOnly }), ...(inventory && { inventory }) }];
  });
  const renamed = new Set(was.values());
  const taken = removed.flatMap((file): Parsed[] => {
    if (renamed.has(file)) return [];
    const text = readFileAtCommit(base, file);
    const one = text === undefined ? undefined : parseInput({ file, text });
    return one && isRecognized(one) ? [{ ...one, factsOnly: true }] : [];
  });
  return [...there, ...taken];
}
