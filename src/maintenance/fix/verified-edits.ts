/** The repair of a runbook is an edit of its text. It counts only if that text, read and linted again, lacks the mistake and is no worse. */
import type { Diagnosed } from '../../advice/mistakes/diagnosed.js';
import { lineEnd, lineStart } from '../../advice/repair/edit.js';
import type { Assessment } from '../../advice/plan/assessment.js';
import { keepsMaintenance } from '../../advice/plan/maintenance.js';
import type { Change } from '../../advice/repair/change.js';
import { rebased } from '../../advice/repair/rebase.js';
import { draftsOf } from '../../advice/repair/runbook/drafts.js';
import { newTermsOf } from '../../advice/repair/runbook/vocabulary/new-terms.js';
import type { JudgedPair } from '../../check.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import type { Finding } from '../../model/finding.js';
import { DRAIN_REFUSED, DRAIN_TIMEOUT, FAILURE_IGNORED } from '../../model/mistake-rules.js';
import { memoize } from '../../model/memoize.js';
import { type Repair, type RunbookEdit, STANDING } from '../../model/mistake.js';
import { isExcerpt, type Pair } from '../../model/plan.js';
import { type Files, type FixContext, lintChanges, type LintedVersion, versionOf } from '../linter.js';

interface VerifiedEdit {
  readonly edit: RunbookEdit;
  /** The edited text, linted. */
  readonly version: LintedVersion;
}

/** The edits that `lint` shows for one runbook, and the rounds of `fix`. Each costs a lint. The project's own limits. */
const MAX_VERIFIED = 8;
const MAX_ROUNDS = 64;
/** Fewer lines with one mistake are repaired one after the other, because an edit may make the next one shorter. */
const MIN_REPEATS = 4;

const diagnosedIn = ({ judged }: LintedVersion): readonly Diagnosed[] => judged[0]!.diagnosis?.mistakes ?? [];
const kindsOf = (mistakes: readonly Diagnosed[]): string[] => mistakes.map(({ rule, unread }) => (unread ? 'question' : rule));

/** An ignored failure or a faulty wait that the user wrote was a fault before, although another mistake hid it. */
function wasHidden({ rule, waitFault, mistake: { place } }: Diagnosed, before: LintedVersion, after: LintedVersion): boolean {
  if (rule !== FAILURE_IGNORED && waitFault === undefined) return false;
  const source = after.files.read.sources.get(place.file)!;
  const { start, end } = source.locate(place.pointer);
  const lines = source.text.slice(lineStart(source.text, start), lineEnd(source.text, end));
  return before.files.read.sources.get(place.file)?.text.includes(lines) === true;
}

const doubtsOf = ({ problems }: Assessment): string[] => problems.filter(({ doubt }) => doubt).map(({ rule }) => rule);

/** The errors that are the plan's own. A new drain reveals standing risks, which any drain has. */
function errorsOf({ problems }: Assessment): Set<string> {
  const topicsOf = ({ rule, attributions = [], targets = [''] }: Finding): string[] =>
    targets.filter((target) => !attributions.some((one) => one.cause === STANDING && one.target === target)).map((one) => `${rule} ${one}`);
  return new Set(problems.filter(({ severity, doubt, mistake }) => severity === 'error' && !doubt && !mistake).flatMap(topicsOf));
}

const countOf = (items: readonly string[], item: string): number => items.filter((one) => one === item).length;
const grows = (after: readonly string[], before: readonly string[]): boolean =>
  after.some((item) => countOf(after, item) > countOf(before, item));

/** The steps behind a drain that now runs were never reached, so their faults are not those of the repair. */
const letsPlanGoOn = ({ rule }: Repair, { assessment }: LintedVersion): boolean =>
  rule === DRAIN_REFUSED || rule === DRAIN_TIMEOUT || assessment.timelines.some(({ stuck }) => stuck);

function isRepaired(repair: Repair, before: LintedVersion, after: LintedVersion): boolean {
  const pair = before.pairs[0]!;
  const earlier = kindsOf(diagnosedIn(before));
  if (countOf(kindsOf(diagnosedIn(after)), repair.rule) >= countOf(earlier, repair.rule)) return false;
  if (!repair.option && !keepsMaintenance(pair, after.pairs[0]!) && keepsMaintenance(pair, { ...pair, plan: repair.repaired }))
    return false;
  if (grows(doubtsOf(after.assessment), doubtsOf(before.assessment))) return false;
  if (letsPlanGoOn(repair, before)) return true;
  const isAnnounced = repair.mistake.caveats.length > 0;
  // A new drain lacks the flag that would delete data, and its caveat says that kubectl then refuses it.
  const isExpected = (one: Diagnosed): boolean => (isAnnounced && one.needsConsent) || wasHidden(one, before, after);
  const later = kindsOf(diagnosedIn(after).filter((one) => !isExpected(one)));
  return !grows(later, earlier) && (isAnnounced || errorsOf(after.assessment).isSubsetOf(errorsOf(before.assessment)));
}

const runbookOf = ({ parsed }: Files, { plan }: Pair): Files['parsed'][number]['runbook'] =>
  isUserFile(plan.at.file) && !isExcerpt(plan) ? parsed.find(({ file }) => file === plan.at.file)?.runbook : undefined;

const newTermsIn = memoize(({ files, pairs: [pair] }: LintedVersion) =>
  newTermsOf(pair!, files.read.sources, runbookOf(files, pair!)!.reader.format),
);

const isWritable = ({ newTerms }: RunbookEdit): boolean => newTerms.length === 0;

/** `version` has one pair. The edits that may be written come first. */
function editsOf(version: LintedVersion, repair: Repair): RunbookEdit[] {
  const runbook = runbookOf(version.files, version.pairs[0]!);
  if (!runbook || repair.needsConsent) return [];
  const drafts = draftsOf(repair, version.pairs[0]!, runbook, version.files.read.sources);
  const edits = drafts.map((changes) => ({ changes, newTerms: newTermsIn(version)(changes) }));
  return edits.toSorted((a, b) => Number(isWritable(b)) - Number(isWritable(a)));
}

function* firstVerified(
  context: FixContext,
  version: LintedVersion,
  repair: Repair,
  edits: readonly RunbookEdit[],
): SimulationTask<VerifiedEdit | undefined> {
  for (const edit of edits) {
    const edited = yield* lintChanges(context, version, edit.changes, false);
    if (!('trouble' in edited) && isRepaired(repair, version, edited)) return { edit, version: edited };
  }
  return undefined;
}

/** The repairs of the mistakes that nothing accepts, in the order of the report. */
export const openRepairs = ({ assessment, repairs }: LintedVersion): Repair[] =>
  [...new Set(assessment.mistakes.map(({ mistake }) => mistake!.key))].flatMap(
    (key) => repairs[0]!.find(({ mistake }) => mistake.key === key) ?? [],
  );

/** The changes of several drafts of one text together. Undefined if two of them touch the same lines. */
function joined(drafts: readonly (readonly Change[])[]): Change[] | undefined {
  const byFile = new Map<string, Change>();
  for (const change of drafts.flat()) {
    const { file, before = '' } = change;
    const after = rebased(before, change.after, byFile.get(file)?.after ?? before);
    if (after === undefined) return undefined;
    byFile.set(file, { ...change, after });
  }
  return [...byFile.values()];
}

type Round = Pick<VerifiedEdit, 'version'> & { readonly repairs: readonly Repair[] };

/** A long runbook may have one mistake at many lines. One lint verifies all their edits, and it must show each of them gone. */
function* repeatedEdits(context: FixContext, version: LintedVersion, first: Repair): SimulationTask<Round | undefined> {
  const pair = version.pairs[0]!;
  const runbook = runbookOf(version.files, pair);
  const isAlike = ({ rule, mistake, needsConsent }: Repair): boolean =>
    rule === first.rule && mistake.repair === first.mistake.repair && mistake.caveats.length === 0 && !needsConsent;
  const repairs = openRepairs(version).filter(isAlike);
  if (!runbook || repairs.length < MIN_REPEATS) return undefined;
  const drafts = repairs.map((repair) => draftsOf(repair, pair, runbook, version.files.read.sources)[0]);
  const changes = drafts.every((draft) => draft !== undefined) ? joined(drafts) : undefined;
  if (!changes || newTermsIn(version)(changes).length > 0) return undefined;
  const edited = yield* lintChanges(context, version, changes, false);
  if ('trouble' in edited) return undefined;
  const countIn = (one: LintedVersion): number => countOf(kindsOf(diagnosedIn(one)), first.rule);
  const areGone = countIn(edited) <= countIn(version) - repairs.length;
  return areGone && repairs.every((repair) => isRepaired(repair, version, edited)) ? { version: edited, repairs } : undefined;
}

/** `triedTogether` has the rules whose repetitions could not be repaired at once. */
function* nextRound(context: FixContext, version: LintedVersion, triedTogether: Set<string>): SimulationTask<Round | undefined> {
  for (const repair of openRepairs(version)) {
    const together = triedTogether.has(repair.rule) ? undefined : yield* repeatedEdits(context, version, repair);
    if (together) return together;
    triedTogether.add(repair.rule);
    const verified = yield* firstVerified(context, version, repair, editsOf(version, repair).filter(isWritable));
    if (verified) return { version: verified.version, repairs: [repair] };
  }
  return undefined;
}

/** Applies verified edits until no mistake has one, so a second run changes nothing. */
export function* repairMistakes(
  context: FixContext,
  original: LintedVersion,
): SimulationTask<{ version: LintedVersion; repairs: Repair[] }> {
  const repairs: Repair[] = [];
  let version = original;
  const triedTogether = new Set<string>();
  for (let rounds = 0; rounds < MAX_ROUNDS; rounds++) {
    const round = yield* nextRound(context, version, triedTogether);
    if (!round) break;
    repairs.push(...round.repairs);
    version = round.version;
  }
  return { version, repairs };
}

/** The verified edits of the open mistakes, by their keys. */
export function* editsOfMistakes(context: FixContext, version: LintedVersion): SimulationTask<Map<string, RunbookEdit>> {
  const edits = new Map<string, RunbookEdit>();
  for (const repair of openRepairs(version).slice(0, MAX_VERIFIED)) {
    const verified = yield* firstVerified(context, version, repair, editsOf(version, repair));
    if (verified) edits.set(repair.mistake.key, verified.edit);
  }
  return edits;
}

function* withEdits(context: FixContext, { parsed, read }: Files, pair: Pair, judged: JudgedPair): SimulationTask<JudgedPair> {
  const { diagnosis } = judged;
  if (!diagnosis?.mistakes.length || !runbookOf({ parsed, read }, pair)) return judged;
  const own = parsed.filter(({ file, runbook }) => !runbook || file === pair.plan.at.file);
  const version = versionOf(context, { parsed: own, read }, [pair], [judged]);
  const edits = yield* editsOfMistakes(context, version);
  const mistakes = diagnosis.mistakes.map((one) => ({ ...one, edit: edits.get(one.mistake.key) }));
  return { ...judged, diagnosis: { ...diagnosis, mistakes } };
}

/** Gives the mistakes of runbooks their verified edits. `judged` belongs to the pairs of the files. */
export function* withVerifiedEdits(context: FixContext, files: Files, judged: readonly JudgedPair[]): SimulationTask<JudgedPair[]> {
  const verified: JudgedPair[] = [];
  for (const [index, one] of judged.entries()) verified.push(yield* withEdits(context, files, files.read.pairs[index]!, one));
  return verified;
}
