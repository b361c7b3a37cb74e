/** The text that accompanies the diff of a fix. */
import { countBy } from '../../model/collections.js';
import { countSteps } from '../../model/coverage.js';
import { describeDuration } from '../../model/duration.js';
import { type Finding, isCountedSeparately } from '../../model/finding.js';
import type { Timeline } from '../../model/timeline.js';
import type { Assessment } from '../../advice/plan/assessment.js';
import type { Prerequisite } from '../../advice/plan/prerequisites.js';
import type { DescribedEdit, PlanFix } from '../../advice/plan/result.js';
import { caveatOf } from '../../advice/plan/mistakes.js';
import { BOUND } from '../../advice/plan/search.js';
import type { Withheld } from '../../advice/plan/withheld.js';
import { confirmationLines, HOW_TO_CONFIRM } from '../../advice/unconfirmed-volumes.js';
import { tolerateOptions } from '../../advice/tolerations.js';
import { escape, inert } from '../../model/escape.js';
import { unconfirmedGuesses } from '../../report/sections/coverage.js';
import { plural } from '../../model/list.js';
import { collectAdvice } from '../../report/sections/missing-facts.js';
import { describeCounts } from '../../report/sections/verdict.js';
import { STANDING } from '../../model/mistake.js';
import { wrap } from '../../report/text/wrap.js';
import { patchLines, printable } from '../../report/text/shown-diff.js';
import { propertyClauseAmong } from '../../engine/decision/properties.js';
import { lacksCluster } from '../../model/report.js';
import { shownSuggestion } from '../../report/findings/repair-lines.js';
import type { Emitted } from './emit.js';
import { type Sources, suggestedCommand } from '../../report/reporter.js';
import type { ProjectFix } from './fix.js';

/** Fits the smallest screen of `review`. */
const WIDTH = 80;
const MINUTE = 60_000;
const COMMANDS_SHOWN = 6;

const paragraph = (lead: string, text: string): string[] =>
  wrap(escape(text), WIDTH - lead.length).map((line, index) => inert((index === 0 ? lead : ' '.repeat(lead.length)) + line));
const section = (title: string, lines: readonly string[]): string[] => (lines.length === 0 ? [] : ['', title, ...lines]);
const bullets = (texts: readonly string[]): string[] => texts.flatMap((text) => paragraph('  - ', text));
const commandLine = (command: string): string => inert(`      ${escape(command)}`);
const withCaveat = (text: string, caveat: string | undefined): string => (caveat === undefined ? text : `${text}. Caveat: ${caveat}`);
const heading = ({ severity, rule, message }: Finding): string => `${severity}[${rule}]: ${message}`;
const neverEnds = ({ stuck, impacts }: Timeline): boolean =>
  (stuck !== undefined && stuck.certainty !== 'possible') ||
  impacts.some(({ kind, to, certainty }) => kind === 'drain-blocked' && to === null && certainty !== 'possible');

function outcome(title: string, { headlines, duration, timelines }: Assessment, withAdvice: boolean): string[] {
  const length = timelines.some(neverEnds) ? 'does not finish' : `takes about ${describeDuration(duration)}`;
  const findings = headlines.flatMap((finding, index) => [
    ...paragraph('  ', heading(finding) + (timelines.length > 1 && finding.cluster ? ` (${finding.cluster})` : '')),
    ...(finding.conditions ?? []).flatMap((condition) => paragraph('    ', `START ONLY IF ${condition}.`)),
    ...(withAdvice && finding.remediation && headlines.findIndex(({ remediation }) => remediation === finding.remediation) === index
      ? paragraph('    Advice: ', finding.remediation.replace(/\s+/g, ' ').trim())
      : []),
  ]);
  return section(`${title}: ${length}`, findings.length > 0 ? findings : ['  no predicted impact']);
}

function windowVerdict({ timelines, duration, overrun }: Assessment): string {
  if (timelines.some(neverEnds)) return 'none is long enough, because the plan does not finish.';
  const window = timelines[0]!.window?.duration;
  const longest = Math.max(...timelines.map((timeline) => timeline.duration.most));
  const [likely, most] = [duration, longest].map((time) => describeDuration(Math.ceil(time / MINUTE) * MINUTE));
  const needed = likely === most ? likely : `${likely} (${most} in the slowest scenario)`;
  if (window === undefined) return `none is set. The plan needs ${needed}.`;
  if (overrun > 0) return `does not fit in ${describeDuration(window)}. The plan needs ${needed}.`;
  return `fits in ${describeDuration(window)}${longest > window ? `, but needs ${most} in the slowest scenario` : ''}.`;
}

function prerequisiteLines({ description, cluster, owner, caveat, commands, effect }: Prerequisite, verbose: boolean): string[] {
  const shown = verbose ? commands : commands.slice(0, COMMANDS_SHOWN);
  return [
    ...bullets([withCaveat(description, caveat)]),
    ...paragraph('    ', `Who: ${owner} (${cluster}). Effect on ${effect}.`),
    ...shown.map(commandLine),
    ...(shown.length < commands.length ? [`      # ${commands.length - shown.length} more with --verbose`] : []),
  ];
}

function lossLines({ losses, volumes }: Omit<Withheld, 'description'>): string[] {
  const options = tolerateOptions(losses);
  return [
    ...losses.flatMap(({ message }) => paragraph('    ', `Then ${message}.`)),
    ...(options.length > 0 ? ['    If the owner accepts that, run fix again with:', commandLine(options.join(' '))] : []),
    ...(volumes.length > 0 ? [...paragraph('    ', HOW_TO_CONFIRM), ...confirmationLines(volumes).map(commandLine)] : []),
  ];
}

const withheldLines = (withheld: Withheld): string[] => [...bullets([withheld.description]), ...lossLines(withheld)];

function searchScope({ candidates = 0, verified, edits }: PlanFix): string {
  const end = edits.length >= BOUND.edits ? 'The bound was reached: run fix again on the result.' : 'A better plan may exist.';
  return `${plural(candidates, 'change')} simulated, ${verified} linted in full. Bound: ${BOUND.edits} edits, trying the ${BOUND.verified} best candidates for each. ${end}`;
}

/** A later batch size replaces an earlier one of the same step, but a regrouped node list stays. */
const finalEdits = ({ edits }: PlanFix): DescribedEdit[] =>
  [...Map.groupBy(edits, (edit) => (edit.kind.startsWith('batch ') ? edit.kind : edit)).values()].map((same) => ({
    ...same.at(-1)!,
    caveat: same.findLast(({ caveat }) => caveat)?.caveat,
  }));

const isNoMistake = ({ mistake, attributions = [] }: Finding): boolean =>
  mistake ? mistake.isQuestion === true : attributions.every(({ cause }) => cause === STANDING);

/** The lines are indented, so that neither `patch` nor `git apply` takes them for a part of the diff. */
function suggestionLines({ file, suggestions = [] }: PlanFix, sources: Sources): string[] {
  const shown = suggestions.flatMap((edit) => shownSuggestion(edit, sources, file, edit.newTerms.length));
  return shown.flatMap(({ instruction, lines }) => ['', ...paragraph('', `This edit is ${instruction}:`), ...lines.map(commandLine)]);
}

/** The summary of a runbook whose mistakes were repaired without a search. It counts as `lint` does. */
function repairSummary(fix: PlanFix, sources: Sources): string[] {
  const { file, edits, withheld, before, after } = fix;
  const { plan, cluster, assumed } = before.timelines[0]!;
  const inWords = after.mistakes.map(({ rule, mistake }) => withCaveat(`${mistake!.repair} (${rule})`, caveatOf(mistake!)));
  const made = countBy(edits, ({ description, caveat }) => withCaveat(description, caveat));
  const mayMitigate = !assumed && after.problems.some((finding) => !finding.doubt && isNoMistake(finding));
  return [
    ...paragraph('', `Plan ${plan}${assumed ? '' : ` on ${cluster}`} (${file})`),
    ...section(
      'Edits, each checked by linting the edited text:',
      bullets([...made].map(([text, count]) => (count > 1 ? `${text} (${count} times)` : text))),
    ),
    ...section('Not edited, because data would be lost:', withheld.flatMap(withheldLines)),
    ...section('Edit by hand, at the lines that lint shows:', bullets([...new Set(inWords)])),
    ...suggestionLines(fix, sources),
    ...section(
      'What remains:',
      after.headlines.filter(isNoMistake).flatMap((one) => paragraph('  ', heading(one))),
    ),
    ...(mayMitigate ? ['', `To search for edits against what is no mistake: ${suggestedCommand('fix --mitigate', sources)}`] : []),
    ...(assumed ? ['', 'No cluster was given, so only the procedure was checked.'] : []),
  ];
}

function planSummary(fix: PlanFix, verbose: boolean, sources: Sources): string[] {
  const { before, after, edits } = fix;
  const clusters = before.timelines.map(({ cluster }) => cluster).join(', ');
  const instructions = fix.instructions?.flatMap(({ text, lines }) => [...bullets([text]), ...lines.map(commandLine)]) ?? [];
  const unrecognized = Math.max(...after.timelines.map(({ coverage }) => coverage?.unrecognized.length ?? 0));
  const { unconfirmed } = countSteps(after.timelines, []);
  return [
    ...paragraph('', `Plan ${before.timelines[0]!.plan} on ${clusters} (${fix.file})`),
    ...(edits.length > 0 ? outcome('Before', before, false) : []),
    ...section(
      'Permanent fix:',
      fix.cures.flatMap((one) => prerequisiteLines(one, verbose)),
    ),
    ...section(
      fix.cures.length > 0 ? 'Workaround for this window:' : 'Edits:',
      bullets(finalEdits(fix).map(({ description, caveat }) => withCaveat(description, caveat))),
    ),
    ...outcome(edits.length > 0 ? 'After' : 'Unchanged', after, true),
    ...section('Doubts that no edit answers:', bullets(edits.length > 0 ? after.doubts.map(({ message }) => message) : [])),
    ...section('Not edited, because data would be lost:', fix.withheld.slice(0, 1).flatMap(withheldLines)),
    ...section('Edit by hand:', [...bullets(fix.unwritable.slice(0, 1)), ...instructions]),
    ...suggestionLines(fix, sources),
    ...section(
      'Prerequisites for what remains (each simulated separately):',
      fix.prerequisites.flatMap((one) => prerequisiteLines(one, verbose)),
    ),
    '',
    ...paragraph('Window: ', windowVerdict(after)),
    ...(unconfirmed
      ? [`The result rests on ${unconfirmedGuesses(unconfirmed)}: answer with \`${suggestedCommand('review', sources)}\`.`]
      : []),
    ...(unrecognized > 0 ? [`Not simulated: ${plural(unrecognized, 'step')} with unknown effects.`] : []),
    ...(before.problems.length > 0 || before.overrun > 0 ? paragraph('Search: ', searchScope(fix)) : []),
    ...(fix.instructions
      ? paragraph('Runbook: ', 'the edits by hand were simulated as plan steps only. Run lint after changing the text.')
      : []),
  ];
}

/** The closing lines: errors outside the fixed plans, such as those of drills, and the result. */
function verdict({ plans, changes, isAdHoc, report, sources, status }: ProjectFix): string[] {
  const { findings, summary } = report;
  const listed = new Set(plans.flatMap(({ before, after }) => [...before.problems, ...after.problems].map(heading)));
  const others = findings.filter((one) => one.severity === 'error' && isCountedSeparately(one, findings) && !listed.has(heading(one)));
  const counts = describeCounts(report);
  const unchanged = plans.some(({ instructions }) => instructions) ? 'EDIT THE RUNBOOK' : status === 1 ? 'NOT FIXED' : 'NO EDITS';
  const isEdited = isAdHoc ? plans.some(({ edits }) => edits.length > 0) : changes.length > 0;
  const edited = status !== 1 && plans.every(({ after }) => after.doubts.length === 0) ? 'FIXED' : 'PARTLY FIXED';
  const result = isEdited ? edited : unchanged;
  const advice =
    collectAdvice(findings.flatMap(({ missing }) => missing ?? [])) ?? `See \`${suggestedCommand('lint --verbose', sources)}\`.`;
  const conditions = new Set(plans.flatMap(({ after }) => after.problems).flatMap((finding) => finding.conditions ?? []));
  const when = isEdited ? 'with these edits' : 'as written';
  const proved = report.timelines.map((timeline) => propertyClauseAmong(timeline, report.timelines));
  const last =
    status === 0 && lacksCluster(report)
      ? paragraph('', `${result}: ${when}, ${proved.join('; ')} (${counts}).`)
      : [`${result}: lint ${status === 0 ? 'passes' : 'fails'} ${when} (${counts}).`];
  return [
    ...others.flatMap((finding) => paragraph('Also: ', heading(finding))),
    ...(summary.rules.unknown > 0 ? [`Not checked for lack of data: ${plural(summary.rules.unknown, 'rule')}. ${advice}`] : []),
    ...[...conditions].flatMap((condition) => paragraph('', `A condition remains: start only if ${condition}. See the advice above.`)),
    ...last,
  ];
}

const diffLines = ({ changes, removals, sources }: ProjectFix, withPlanDiff: boolean): string[] =>
  withPlanDiff ? patchLines([...changes, ...removals], sources) : [];

/** What lint says about a new runbook, and what its reader must know. */
export function emittedLines(emitted: Emitted): string[] {
  const { noun, text, failures, counts, manual, isMasked, source, obstacles, isOriginal, unaccepted } = emitted;
  const lost = bullets([
    ...obstacles.slice(0, COMMANDS_SHOWN),
    ...(obstacles.length > COMMANDS_SHOWN ? [`${obstacles.length - COMMANDS_SHOWN} more lines`] : []),
  ]);
  if (text === '') {
    const wayOut =
      source === undefined
        ? 'write each command as a step of its own'
        : 'edit the runbook, or `premortem import` it, complete the plan and emit that';
    return [`No ${noun} was printed, because this cannot be translated:`, ...lost, ...paragraph('', `Instead, ${wayOut}.`)];
  }
  const notes = [
    ...(manual > 0 ? [`It stops for ${plural(manual, 'task')} that you do by hand, because the input does not show the command.`] : []),
    ...(isMasked ? ['A credential in it is masked: put it back before you run it.'] : []),
    ...(source === undefined || isOriginal ? [] : [`It has the commands of ${source}, but not its comments, messages and prose.`]),
    ...(isOriginal ? [`It is ${source} with the edits above, because this cannot be translated:`] : []),
  ];
  return [
    ...paragraph(
      '',
      `The new ${noun} ${failures.length === 0 ? 'passes' : 'fails'} lint (${plural(counts.error, 'error')}, ${plural(counts.warning, 'warning')}). ${notes.join(' ')}`.trim(),
    ),
    ...lost,
    ...failures.flatMap((failure) => paragraph('  ', failure)),
    ...(unaccepted ? lossLines(unaccepted) : []),
  ];
}

/** The summary of `--emit`, without the new runbook itself. */
export function describeEmitted({ plans, emitted, sources }: ProjectFix, { verbose = false }): string[] {
  const [own] = emitted;
  const advice = paragraph('', `No ${own!.noun} was printed. Resolve or accept these findings, or add \`--fail-on never\`.`);
  const limits = paragraph(
    '',
    `premortem gives this ${own!.noun} no lock, no check that hosts will come back, and no way to continue after an interruption. To patch or reboot nodes with these safeguards, use \`premortem waves\`.`,
  );
  const ending = own!.failures.length > 0 ? advice : own!.text === '' ? [] : limits;
  const { instructions: _instructions, ...fix } = plans[0]!;
  return [...planSummary(fix, verbose, sources), '', ...emittedLines(own!), ...ending];
}

export function describeFix(result: ProjectFix, { verbose = false, withPlanDiff = true }): string[] {
  const scripts = result.emitted.flatMap((one) => [
    one.text === '' ? [] : one.text.trimEnd().split('\n').map(printable),
    emittedLines(one),
  ]);
  const sections = [
    ...result.plans.map((plan) =>
      plan.verified === undefined ? repairSummary(plan, result.sources) : planSummary(plan, verbose, result.sources),
    ),
    (withPlanDiff ? result.removals : []).flatMap(({ file }) =>
      paragraph('', `The diff removes the entries of ${file} that apply to nothing.`),
    ),
    diffLines(result, withPlanDiff),
    ...scripts,
    verdict(result),
  ];
  return sections.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : [])).slice(1);
}
