/** Sorts the harms of a linted plan into the consequences of its mistakes, standing risks, and the rest. See docs/reference/mistakes.md. */
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import type { Finding } from '../../model/finding.js';
import { type Attribution, STANDING } from '../../model/mistake.js';
import { samePlace } from '../../model/place.js';
import { isExcerpt, isOnlyFailures, type Pair, type Plan } from '../../model/plan.js';
import type { Linted } from '../mitigations/rechecked.js';
import { checkAllPaths } from './all-paths.js';
import { type Confirmation, confirm } from './confirm.js';
import { type Diagnosed, diagnosed, standingAlone, type Subject, unconfirmed } from './diagnosed.js';
import { counterparts, type Effect, effectsOf, exceedsThatOf } from './harms.js';
import { carefulDrain, hasOwner, isStanding } from './standing-risks.js';
import { suspectsInBranches } from './branches.js';
import { evidenceOf, type Situation, type Unexplained } from './evidence/situation.js';
import { rebootQuestions } from './possible-reboots.js';
import { unroll } from './unrolled/turns.js';
import type { Unproved } from './properties.js';
import { suspectsInRollbacks } from './rollbacks.js';
import { keyOf, type Suspect } from './suspect.js';
import { standsAlone, suspectsOf, unreadWaitsOf } from './suspects.js';
import { uniqueBy } from '../../model/collections.js';

/** Plain data: a thread may send it to another. */
export interface Diagnosis {
  readonly mistakes: readonly Diagnosed[];
  readonly attributed: readonly { readonly finding: Finding; readonly attributions: readonly Attribution[] }[];
  /** Absent for a plan that cannot be edited. */
  readonly unproved?: Unproved;
}

export interface Linters {
  /** Simulates the scenarios in which the harms of the written plan are worst. */
  readonly variation: (plan: Plan) => SimulationTask<Linted>;
  /** Simulates a plan with other steps, at its likely and extreme durations. */
  readonly other: (plan: Plan) => SimulationTask<Linted>;
}

/** A mistake, and the effects that its repair removes or shrinks. */
interface Cause {
  readonly found: Diagnosed;
  readonly consequences: ReadonlyMap<Effect, Attribution>;
}

/** Each further suspect costs a lint for every other one. The project's own limit. */
const MAX_SUSPECTS = 8;

/** The steps of a drill or of a failure cannot be edited, nor can those that have run already. */
const isEditable = (plan: Plan): boolean => plan.kind === 'ChangePlan' && !plan.course && !isOnlyFailures(plan);

function unexplainedOf(effects: readonly Effect[], { timeline }: Linted): Unexplained[] {
  return [...Map.groupBy(effects, ({ finding }) => finding)].map(([finding, own]) => {
    const targets = new Set(own.map(({ target }) => target));
    const impacts = (finding.impacts ?? []).map((index) => timeline.impacts[index]!);
    return { finding, impacts: impacts.filter(({ covered, target = '' }) => !covered && targets.has(target)) };
  });
}

function causesOf(effects: readonly Effect[], { confirmed, repaired }: Confirmation, subject: Subject): Cause[] {
  const suspects = confirmed.map(({ suspect }) => suspect);
  const isOpenError = (left: Effect): boolean => !isStanding(left, subject.careful) && left.finding.severity === 'error';
  const causes = confirmed.map((one): Cause => {
    const plain = diagnosed(one, subject, suspects);
    const gained = effects.filter((effect) => one.gains.has(effect.topic) && exceedsThatOf(effect, repaired));
    // Advice, such as that about the end of the plan, fails no run.
    const isHarmless = gained.every(({ finding }) => finding.meaning === 'advice' && finding.severity !== 'error');
    const found = isHarmless && one.suspect.reach === 'any' ? standingAlone(plain, one.suspect, subject) : plain;
    const attributionOf = (effect: Effect): Attribution => ({
      target: effect.target,
      cause: found.mistake.key,
      ...(counterparts(effect, repaired).some(isOpenError) && { isPartial: true }),
    });
    const others = gained.filter(({ finding }) => !found.findings.includes(finding));
    return { found, consequences: new Map(others.map((effect) => [effect, attributionOf(effect)])) };
  });
  return causes.filter(({ found, consequences }) => consequences.size > 0 || found.findings.length > 0);
}

/** The repair of a mistake may remove a harm that an unread wait already prevents. Such waits are judged on the plan as written. */
function maskedWaits(situation: Situation, causes: readonly Cause[]): Suspect[] {
  if (causes.every(({ found }) => found.unread)) return [];
  const isAsked = ({ unread }: Suspect): boolean => causes.some(({ found }) => found.unread && samePlace(found.unread, unread!));
  return unreadWaitsOf(situation).filter((suspect) => !isAsked(suspect));
}

function attributedOf(effects: readonly Effect[], causes: readonly Cause[], { careful }: Subject): Diagnosis['attributed'] {
  const attributionsOf = (effect: Effect): Attribution[] =>
    isStanding(effect, careful)
      ? [{ target: effect.target, cause: STANDING }]
      : causes.flatMap(({ consequences }) => consequences.get(effect) ?? []);
  const byFinding = [...Map.groupBy(effects, ({ finding }) => finding)];
  const all = byFinding.map(([finding, own]) => ({ finding, attributions: own.flatMap(attributionsOf) }));
  return all.filter(({ attributions }) => attributions.length > 0);
}

function* simulatedCauses(
  situation: Situation,
  suspects: readonly Suspect[],
  open: readonly Effect[],
  subject: Subject,
  lint: Linters,
): SimulationTask<Cause[]> {
  const { plan } = situation;
  const simulated = suspects.filter(({ isSimulated }) => isSimulated !== false).slice(0, MAX_SUSPECTS);
  const mayConfirm = open.length > 0 && simulated.length > 0;
  const confirmed = mayConfirm ? causesOf(open, yield* confirm(plan, open, simulated, lint.variation), subject) : [];
  const masked = maskedWaits(situation, confirmed);
  const questions = masked.length > 0 ? causesOf(open, yield* confirm(plan, open, masked, lint.variation), subject) : [];
  return [...confirmed, ...questions];
}

/** Without `linters`, or on an assumed cluster, nothing is simulated again. */
export function* diagnose(pair: Pair, written: Linted, linters: Linters | undefined): SimulationTask<Diagnosis> {
  const { plan, inventory } = pair;
  const lint = inventory.assumed ? undefined : linters;
  const effects = effectsOf(written);
  // Someone who asks about one command wants its harms explained.
  const hasOwners = effects.some(hasOwner) && !isExcerpt(plan);
  const drain = lint && hasOwners ? carefulDrain(pair, written.timeline) : undefined;
  const subject: Subject = { ...pair, written, careful: lint && drain && (yield* lint.other(drain)) };
  if (!isEditable(plan)) return { mistakes: [], attributed: attributedOf(effects, [], subject) };

  const open = effects.filter((effect) => !isStanding(effect, subject.careful));
  const situation = { ...unroll(pair), ...evidenceOf(pair, unexplainedOf(open, written), written.timeline) };
  const paths = checkAllPaths(situation);
  const suspects = suspectsOf(situation).map(paths.settled);
  const causes = lint ? yield* simulatedCauses(situation, suspects, open, subject, lint) : [];
  const confirmed = new Set(causes.map(({ found }) => found.mistake.key.replace(/\?$/, '')));
  const ofPlan = [
    ...suspects.filter((suspect) => standsAlone(suspect, situation)),
    ...suspectsInBranches(pair).map(paths.settled),
    ...suspectsInRollbacks(pair),
  ];
  const ofPaths = paths.suspects([...ofPlan, ...suspects.filter((suspect) => confirmed.has(keyOf(suspect)))]);
  const inText = [...ofPlan, ...ofPaths];
  const others = uniqueBy(inText, keyOf).filter((suspect) => !confirmed.has(keyOf(suspect)));
  const mistakes = [
    ...causes.map(({ found }) => found),
    ...others.map((suspect) => unconfirmed(suspect, subject, inText)),
    ...rebootQuestions(situation, suspects, ofPaths),
  ];
  return {
    mistakes: mistakes.map((one, rank) => ({ ...one, mistake: { ...one.mistake, rank } })),
    attributed: attributedOf(effects, causes, subject),
    unproved: paths.unproved,
  };
}

/** Whether a report explains a finding of a diagnosed plan by itself, and so needs a mitigation for it. */
export function needsOwnFix(finding: Finding, written: Linted, { mistakes, attributed }: Diagnosis): boolean {
  const isError = finding.severity === 'error';
  const hasMistake = mistakes.some(
    ({ mistake, findings }) => !mistake.consequences && findings.every(({ meaning }) => meaning !== 'advice'),
  );
  if (finding.impacts === undefined || finding.severity === 'info' || (hasMistake && !isError)) return false;
  const own = attributed.find((one) => one.finding === finding)?.attributions ?? [];
  const isExplained = ({ target }: Effect): boolean =>
    own.some((one) => one.target === target && !one.isPartial && (one.cause !== STANDING || hasMistake || !isError));
  return !effectsOf(written).every((effect) => effect.finding !== finding || isExplained(effect));
}
