import { filesOfUnknownWork } from '../../model/finding.js';
import type { Pair } from '../../model/plan.js';
import { allFindings } from '../../model/report.js';
import type { Analysis } from '../analyze.js';

/** Skipping fewer unchanged pairs does not pay for reading the files first. */
const MIN_UNCHANGED = 4;

/** The inputs of one side, before simulation. */
export interface LoadedSide extends Pick<Analysis, 'parsed' | 'configuration' | 'baselines' | 'rules' | 'report'> {
  readonly pairs: readonly Pair[];
}

/**
 * Matches the pairs whose files are identical on both sides, so that they need no analysis. Matches none if a configuration, baseline or
 * rule differs.
 */
export function unchangedPairMatcher(before: LoadedSide, after: LoadedSide): (pair: Pair) => boolean {
  if (policyKey(before) !== policyKey(after)) return () => false;
  const [old, now] = [before, after].map(({ parsed }) => new Map(parsed.map(({ file, source }) => [file, source.text])));
  // A runbook also depends on the files that it includes, and any plan on those of its unknown commands.
  const runbooks = new Set(after.parsed.filter(({ runbook }) => runbook).map(({ file }) => file));
  const findings = [before, after].flatMap(({ report }) => allFindings(report)).filter(({ doubt }) => doubt?.content?.files?.length);
  const usesFiles = ({ plan }: Pair): boolean => runbooks.has(plan.at.file) || filesOfUnknownWork(findings, plan.name).length > 0;
  const unchanged = new Set<string>();
  const there = new Set(before.pairs.map(keyOf));
  for (const pair of after.pairs)
    if (!usesFiles(pair) && there.has(keyOf(pair)) && filesOf(pair).every((file) => old!.get(file) === now!.get(file)))
      unchanged.add(keyOf(pair));
  return unchanged.size < MIN_UNCHANGED ? () => false : (pair) => unchanged.has(keyOf(pair));
}

const filesOf = ({ plan, inventory }: Pair): string[] => [plan.at.file, ...inventory.files];

const keyOf = (pair: Pair): string => JSON.stringify([pair.plan.name, pair.inventory.name, filesOf(pair)]);

/** A key over the inputs that affect every finding. */
const policyKey = ({ configuration, baselines, rules }: LoadedSide): string =>
  JSON.stringify([
    configuration
      .parsed()
      .map(({ file, source }) => [file, source.text] as const)
      .toSorted(([a], [b]) => (a < b ? -1 : 1)),
    baselines.map(({ file, findings }) => [file, findings]),
    rules.map(({ source }) => source?.text),
  ]);
