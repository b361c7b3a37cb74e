import { existsSync } from 'node:fs';
import type { Touched } from '../engine/policy/outcome.js';
import type { Place } from '../model/place.js';
import { differencesOf } from '../report/compare/difference.js';
import { withRemovedFacts } from '../report/compare/removed-facts.js';
import { type ChangedLines, spotIn, touchedLines } from '../report/compare/changed-lines.js';
import { isUserFile } from '../input/load/discovered-inputs.js';
import { analyzeChange, type AnalyzedChange } from './changes/analyze-change.js';
import { changedPlans, withUnresolved } from './changes/changed-plans.js';
import { decideChange } from './changes/decide-change.js';
import { checkOutHead, findJobEdits, jobEditRemarks, repeatInBase } from './changes/job-edits.js';
import { doubtfulRootRemarks } from '../gitops/doubtful-roots.js';
import type { Analysis } from './analyze.js';
import { removedFactsRemark, changedRulesRemarks } from './changes/restore-facts.js';
import { snapshotBasisRemarks } from './changes/snapshot-basis.js';
import { today } from './system/today.js';
import { withSharedInventory } from './gitops/shared-snapshot.js';
import type { View } from '../gitops/disclosure/publication.js';
import { isFullyRendered, rankedForReview, unjudgedRemarks } from '../gitops/unjudged.js';
import { onlyRolloutOutages } from '../gitops/merge/rollout-plan.js';
import { type GitOpsDiff, prepareDiff } from './gitops/gitops.js';
import type { Parsed } from '../input/read/fragment.js';
import type { Progress } from '../model/progress.js';
import { locateSide, type SideLocation, untrackedFileRemarks } from './changes/load-side.js';
import { type DiffResult, type MaskedDiff, uniqueProblems } from './results.js';
import { toolMetadata } from './reporting/about.js';
import type { ProjectOptions, RunOptions } from '../model/options.js';
import { CommandError } from '../model/command-error.js';
import { checkOutIndex, checkOutParent } from './changes/staged.js';
import { withIncludes } from '../input/runbooks/open.js';

type DiffOptions = ProjectOptions & Pick<RunOptions, 'staged'>;

/** Compares the findings of two states of a project. Both the command and the library call this. */
export async function diffProject(base: string, head: string, given: DiffOptions, progress: Progress): Promise<MaskedDiff> {
  const opened: SideLocation[] = [];
  try {
    const sides = locateSides(base, head, given, opened);
    const options = withSharedInventory(given, [sides.base, sides.head]);
    progress.stage('rendering manifests');
    const gitops = prepareDiff(sides.base, sides.head, options, 'reached', progress);
    const change = await analyzeChange({ ...sides, gitops, options }, progress);
    const compared = withRemarks(compareSides(change, gitops, options), change, gitops, sides);
    const basis = snapshotBasisRemarks(gitops.change, change.after, options.today ?? today());
    const result = { ...compared, remarks: [...basis, ...compared.remarks] };

    const { local, published } = gitops.views;
    return { ...inView(result, local), ...(published && { published: inView(result, published) }) };
  } finally {
    for (const { remove } of opened) remove();
  }
}

interface Sides {
  readonly base: SideLocation;
  readonly head: SideLocation;
  /** As the user typed them. */
  readonly names: { readonly base: string; readonly head: string };
  readonly jobEdits: ReturnType<typeof findJobEdits> | undefined;
}

/** Adds each side to `opened` at once, so that the caller removes the base even if the head cannot be located. */
function locateSides(baseName: string, headName: string, { committedOnly, staged }: DiffOptions, opened: SideLocation[]): Sides {
  if (staged && headName !== '.') throw new CommandError('--staged takes only BASE', 'the staged files are the other side');
  const isHeadOnDisk = existsSync(headName);
  const base = staged && baseName === 'HEAD' ? checkOutParent() : locateSide(baseName, isHeadOnDisk);
  opened.push(base);
  if (staged) {
    const index = checkOutIndex();
    opened.push(index);
    return { base, head: index, names: { base: baseName, head: 'version control' }, jobEdits: undefined };
  }
  const jobEdits = committedOnly && headName === '.' ? findJobEdits(base) : undefined;
  if (jobEdits) repeatInBase(jobEdits, base);
  const head = jobEdits?.overlapping.length ? checkOutHead(jobEdits) : locateSide(headName, isHeadOnDisk);
  opened.push(head);
  return { base, head, names: { base: baseName, head: headName }, jobEdits };
}

function compareSides(change: AnalyzedChange, gitops: GitOpsDiff, options: ProjectOptions): DiffResult {
  const { before, after, restored } = change;
  const asWritten = differencesOf(before, after);
  const complete = restored ? withRemovedFacts(asWritten, differencesOf(before, { ...after, ...restored })) : asWritten;
  const plans = changedPlans(before, after, (file) => gitops.change.base.tree.text(file) !== gitops.change.head.tree.text(file));
  const differences = withUnresolved(onlyRolloutOutages(complete), after.report, plans);

  const changed = changedLines([...filesOf(before), ...gitops.base.sources], [...filesOf(after), ...gitops.head.sources]);
  // Missing data counts against a change only on lines that it touches.
  const isTouched = (place: Place): boolean => changed(place.file)?.has(after.sources.locate(place).line) ?? true;
  const touched: Touched = { place: isTouched, finding: ({ evidence }) => isTouched(evidence[0].place) };
  const { verdict, status, needsCluster, failing, remarks } = decideChange(change, differences, options, touched, plans);
  const isInvalid = after.isInvalid || change.hidesPlans || needsCluster;

  const ofBalancers = change.balancers.unjudged.map((edit) => ({ ...edit, isOfCluster: true }));
  const unjudged = rankedForReview([...gitops.unjudged, ...ofBalancers]);

  // Built-in drills have no file.
  const spot = spotIn((file) => (isUserFile(file) ? changed(file) : undefined), after.sources.locate);
  return {
    verdict: isInvalid ? 'no-verdict' : verdict.code,
    status: isInvalid ? 2 : status,
    differences: differences.map(gitops.attribute),
    unjudged: unjudged.map(({ file, reason }) => ({ file, reason })),
    skipsOnlyApplications: unjudged.every(({ isOfApplication, isUnread }) => isOfApplication && !isUnread),
    before: { report: before.report, sources: before.sources, unread: before.unread },
    after: { report: after.report, sources: { ...after.sources, spot }, unread: after.unread },
    failing,
    excuses: change.excuses.map(({ text, reason, place }) => ({ text, reason, place })),
    rewritten: change.rewritten,
    about: toolMetadata(after.rules),
    remarks,
    baseInvalid: before.isInvalid,
    ruleProblems: uniqueProblems([...before.ruleProblems, ...after.ruleProblems, ...(restored?.ruleProblems ?? [])]),
  };
}

/** Adds what was not compared. Some of these remarks forbid the claim that the change reaches no cluster. */
function withRemarks(result: DiffResult, change: AnalyzedChange, gitops: GitOpsDiff, { base, head, names, jobEdits }: Sides): DiffResult {
  const { removedFacts, unaffected, balancers } = change;
  const doubts = doubtfulRootRemarks(gitops.change);
  const weakened = [...(removedFacts.length === 0 ? [] : [removedFactsRemark(removedFacts)]), ...changedRulesRemarks(change.rewritten)];
  const ofCheckouts = [...base.remarks, ...head.remarks];
  const remarks = new Set([
    ...doubts,
    ...gitops.remarks,
    ...unjudgedRemarks(balancers.unjudged),
    ...balancers.remarks,
    ...(jobEdits ? jobEditRemarks(jobEdits, gitops.change.head.deployments.used) : []),
    ...weakened,
    ...(unaffected === 0 ? [] : [`${unaffected} plans and drills were not simulated because this change does not affect them.`]),
    ...ofCheckouts,
    ...untrackedFileRemarks(base, names.base, change.before),
    ...untrackedFileRemarks(head, names.head, change.after),
  ]);
  const isInDoubt = [result.remarks, doubts, weakened, ofCheckouts, balancers.unjudged].some(({ length }) => length > 0);
  const reachesNoCluster = !isInDoubt && isFullyRendered(gitops.change, gitops.unjudged);
  return { ...result, reachesNoCluster, remarks: [...result.remarks, ...remarks] };
}

function inView({ published: _, ...result }: DiffResult, view: View): MaskedDiff {
  const masked = view.mask(result);
  const effects = view.effects();
  const maskUnread = (side: DiffResult['after']): DiffResult['after'] => ({
    ...side,
    unread: new Map([...side.unread].map(([file, why]) => [file, view.mask(why)])),
  });
  return {
    ...masked,
    differences: view.mask(result.differences),
    effects,
    reachesNoCluster: result.reachesNoCluster === true && effects.length === 0,
    before: maskUnread(masked.before),
    after: { ...maskUnread(masked.after), sources: view.sources(result.after.sources) },
    remarks: [...view.remarks, ...masked.remarks],
  };
}

const filesOf = ({ parsed, configuration }: Analysis): Parsed[] => [...withIncludes(parsed), ...configuration.parsed()];

function changedLines(old: readonly Parsed[], now: readonly Parsed[]): ChangedLines {
  const textsOf = (files: readonly Parsed[]) => new Map(files.map(({ file, source }) => [file, source.text]));
  const [before, after] = [textsOf(old), textsOf(now)];
  const known = new Map<string, ReadonlySet<number>>();
  return (file) => {
    const text = after.get(file);
    return text === undefined ? undefined : known.getOrInsertComputed(file, () => touchedLines(before.get(file), text));
  };
}
