/** The verdict for a terminal or a log. What blocks comes first, and the conclusion last. */
import { isTolerated } from '../../../model/decision.js';
import type { Finding } from '../../../model/finding.js';
import { countBy } from '../../../model/collections.js';
import { firstOf, list, plural } from '../../../model/list.js';
import { samePlace } from '../../../model/place.js';
import { describeHarm, howToTolerate } from '../../../report/maintenance/harms.js';
import type { DisplayOptions } from '../../../report/reporter.js';
import { escape } from '../../../model/escape.js';
import { joinSections, type Line, line, paint, type Style } from '../../../report/text/paint.js';
import { columnsOf, hang } from '../../../report/text/wrap.js';
import type { PastRestart } from '../next-step.js';
import { blocks, type Difference, EXCUSES, type Excuse, isSetAside } from '../recovery/difference.js';
import { describeRestart } from '../restarts.js';
import { hasNextStep, hasRecovered, passes, type Question, type Verdict } from '../verdict.js';
import { type Cause, causesOf } from './faults.js';
import { describeProof, describeSafeTime, isExcusedFault, obstaclesOf, timeOfDay, warningsOf } from './phrases.js';
import type { Masked } from '../../../model/masked.js';

/** Without `--verbose`. */
const MOST_SHOWN = 6;
const MOST_FAULTS_SHOWN = 30;
const MOST_OPTIONS_SHOWN = 10;

const describePast = (restart: PastRestart): string =>
  `${describeRestart(restart)} ${restart.isExact ? `at ${timeOfDay(restart.time)}` : `at an unknown time, assumed to be ${timeOfDay(restart.time)}`}`;

/** `conclusion` replaces the last line. */
export function gateText(
  question: Question,
  verdict: Masked<Verdict>,
  look: DisplayOptions,
  conclusion = conclusionOf(question, verdict),
): string {
  const { differences, step, returned = [], unseen = [], settleRestarts = [] } = verdict;
  const columns = columnsOf(look.columns);
  const entry = (lead: string, text: string, style?: Style, indent = 2): Line[] =>
    hang(lead, text, columns, indent).map((part, index) =>
      index === 0 && style ? [{ text: part.slice(0, lead.length), style }, { text: part.slice(lead.length) }] : line(part),
    );
  function section<T>(title: string, all: readonly T[], show: (one: T) => Line[], most = MOST_SHOWN): Line[] {
    const shown = look.verbose ? all : all.slice(0, most);
    const more = shown.length < all.length ? [line(`  and ${all.length - shown.length} more; --verbose lists all`, 'dim')] : [];
    return all.length === 0 ? [] : [line(title, 'bold'), ...shown.flatMap(show), ...more];
  }
  const item = (text: string): Line[] => entry('  - ', text, undefined, 4);
  const items = (title: string, texts: readonly string[], most?: number): Line[] => section(title, texts, item, most);
  function findingLines(finding: Finding): Line[] {
    const causes = verdict.restarts.filter(({ place }) => finding.evidence.some((one) => samePlace(one.place, place)));
    const hasFix = finding.remediation && step!.blocking.includes(finding) && hasRecovered(verdict) && step!.safeFrom === undefined;
    return [
      ...entry(`${finding.severity}[${finding.rule}]: `, finding.message, finding.severity),
      ...(causes.length > 0 ? entry('  After: ', firstOf(causes.map(describePast), 3), undefined, 4) : []),
      ...(hasFix ? entry('  Fix: ', finding.remediation!.replaceAll(/\s+/g, ' ').trim(), undefined, 4) : []),
    ];
  }
  function causeLines({ text, reason, effects, options }: Cause): Line[] {
    // The options are not wrapped, so that they can be pasted.
    const lift =
      look.verbose || options.length <= MOST_OPTIONS_SHOWN ? options.join(' ') : `--verbose prints the ${options.length} options`;
    return [
      ...item(text),
      ...(look.verbose ? effects.flatMap((effect) => entry('    - ', effect, undefined, 6)) : []),
      ...(reason === undefined ? [] : entry('    Blocks because ', reason, undefined, 6)),
      ...(options.length === 0 ? [] : [line(`    To go on anyway: ${escape(lift)}`)]),
    ];
  }

  const obstacles = obstaclesOf(verdict);
  const waits = obstacles.flatMap(({ finding, fault, message }) =>
    (finding ?? fault) ? [] : { text: message, reason: undefined, effects: [], options: [] },
  );
  const withRule = ({ message, outcome }: Difference): string =>
    question.since || outcome === 'accepted' ? `${message} [${outcome}]` : message;
  const excused = differences.filter((one) => (look.verbose ? !blocks(one) && one.outcome !== 'listed' : isExcusedFault(one)));
  const [accepted, others] = [true, false].map((is) => excused.filter((one) => !isSetAside(one) && (one.outcome === 'accepted') === is));
  const proofs = [...returned].sort(
    ([, a], [, b]) => Math.sign(a.pods) - Math.sign(b.pods) || Math.sign(a.withVolumes) - Math.sign(b.withVolumes),
  );
  const rules = [...countBy(excused, ({ outcome }) => outcome as Excuse).keys()].map((rule) => `${rule}: ${EXCUSES[rule]}`);
  const sections = [
    section('Waiting for the cluster:', [...causesOf(differences), ...waits], causeLines, MOST_FAULTS_SHOWN),
    section(
      step?.decision.result === 'unknown' ? 'It is unknown whether the next step is safe:' : 'The next step is not safe:',
      obstacles.flatMap(({ finding }) => finding ?? []),
      findingLines,
    ),
    section(
      'To go on anyway:',
      step?.blocking.length && step.safeFrom === undefined ? howToTolerate(step.decision.harms) : [],
      (option) => [line(`  ${escape(option)}`)],
    ),
    items('New faults that block only with --strict:', differences.filter(isSetAside).map(withRule), MOST_FAULTS_SHOWN),
    items(
      `Changed since ${question.since?.file ?? 'the start'}:`,
      differences.flatMap(({ outcome, message }) => (outcome === 'listed' ? message : [])),
    ),
    items(question.since ? 'Not blocking:' : 'Not blocking (no --since to compare with):', others!.map(withRule)),
    items('Excused, because:', look.verbose && question.since ? rules : []),
    items(
      'Accepted with --accept:',
      accepted!.map(({ message }) => message),
      MOST_FAULTS_SHOWN,
    ),
    items(
      'Returned nodes:',
      proofs.map(
        ([node, proof]) =>
          `${node} is ${describeProof(proof)}${proof.pods === 0 ? ': no new pod has started there on the pod network' : ''}`,
      ),
    ),
    items('Not compared:', unseen),
    items('The settle time restarted:', settleRestarts.map(({ time, cause }) => `at ${timeOfDay(time)}: ${cause}`).reverse()),
    items('The drain will wait for pods that are starting:', step?.awaitedPods ?? []),
    section('Warnings about the next step:', warningsOf(verdict), findingLines, Number.POSITIVE_INFINITY),
    items('Tolerated:', step?.decision.harms.filter(isTolerated).map(describeHarm) ?? []),
    [
      ...describeComparison(question, verdict).flatMap((text) => entry('', text)),
      ...entry(`${conclusion.word}: `, conclusion.text, conclusion.word === 'PASSED' ? 'bold' : 'error'),
    ],
  ];
  return paint(joinSections(sections), look.colour);
}

function describeComparison({ since }: Question, { compared, differences, ownChecks = [] }: Verdict): string[] {
  const total = [...(compared?.values() ?? [])].reduce((sum, count) => sum + count, 0);
  const excused = differences.filter((one) => !blocks(one) && one.outcome !== 'listed').length;
  const excuses = excused === 0 ? '' : ` Excused ${plural(excused, 'difference')}; --verbose lists the rules.`;
  return [
    ...(since && compared ? [`Compared ${plural(total, 'object')} of ${plural(compared.size, 'kind')}.${excuses}`] : []),
    ...(ownChecks.length > 0 ? [`Also checked ${list(ownChecks)}.`] : []),
  ];
}

export interface Conclusion {
  readonly word: 'PASSED' | 'DO NOT CONTINUE';
  readonly text: string;
}

const isOwn = ({ check }: Difference): boolean => check === 'user-check' || check === 'alert' || check === 'read';

/** What a verdict without faults claims. */
export function describeRecovery({ since }: Question, { differences, returned, unseen = [] }: Verdict): string[] {
  const setAside = differences.filter(isSetAside).length;
  const unproven = [...(returned ?? [])].flatMap(([node, { pods }]) => (pods === 0 ? node : []));
  const limits = [
    ...(unproven.length > 0 ? [`${firstOf(unproven, 3)} ${unproven.length === 1 ? 'is' : 'are'} unproven`] : []),
    ...(unseen.length > 0 ? ['not everything could be compared'] : []),
  ];
  const subject =
    setAside > 0
      ? `${plural(setAside, 'new fault')} ${setAside === 1 ? 'does' : 'do'} not block, and nothing else that was compared`
      : 'nothing that was compared';
  return since ? [`${subject} is worse than in ${since.file}${limits.length > 0 ? ` (${limits.join('; ')})` : ''}`] : [];
}

function conclusionOf(question: Question, verdict: Verdict): Conclusion {
  const { node, commands, since } = question;
  const { step, differences, ownChecks = [] } = verdict;
  const action =
    commands.length > 0 ? `running ${commands.length === 1 ? 'the command' : 'the commands'}` : `draining and rebooting ${node}`;
  if (verdict.unreadable !== undefined) return { word: 'DO NOT CONTINUE', text: 'the cluster could not be read' };
  if (!passes(question, verdict)) {
    const faults = differences.filter(blocks);
    const reasons = [
      ...(faults.every(isOwn) ? [] : [since ? `the cluster has not recovered to the state of ${since.file}` : 'the cluster has a fault']),
      ...(faults.some(isOwn) ? ['your own checks do not pass'] : []),
      ...(verdict.settling === undefined ? [] : ['the cluster has not settled']),
      ...(step?.blocking.length ? [`${action} is not safe ${describeSafeTime(verdict) ?? 'now'}`] : []),
    ];
    return { word: 'DO NOT CONTINUE', text: reasons.join(', and ') };
  }
  const { suppressed = 0, rules } = step?.report.summary ?? {};
  const warnings = warningsOf(verdict).length;
  const remarks = [
    ...(warnings > 0 ? [plural(warnings, 'warning')] : []),
    ...(suppressed > 0 ? [`${suppressed} suppressed`] : []),
    ...(rules?.unknown ? [`${plural(rules.unknown, 'rule')} not checked`] : []),
  ];
  const results = [
    ...describeRecovery(question, verdict),
    ...(ownChecks.length > 0 ? ['your own checks pass'] : []),
    ...(hasNextStep(question)
      ? [
          `${step?.decision.result === 'safe' ? `${action} is safe` : `no error is predicted for ${action}`}${remarks.length > 0 ? ` (${remarks.join(', ')}; see --verbose)` : ''}`,
        ]
      : []),
  ];
  return { word: 'PASSED', text: results.join(', and ') };
}
