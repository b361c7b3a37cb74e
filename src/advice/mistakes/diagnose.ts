/** Sorts the harms of a linted plan into the consequences of its mistakes, standing risks, and the rest. See docs/reference/mistakes.md. */
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { groupBy } from '../../model/collections.js';
import { counts } from '../../model/decision.js';
import { type Finding, isMoreSevere } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import { type Attribution, type Repair, STANDING } from '../../model/mistake.js';
import { DRAIN_REFUSED, WRONG_WAIT } from '../../model/mistake-rules.js';
import { type Place, samePlace } from '../../model/place.js';
import { actionsOf, isExcerpt, isOnlyFailures, type Pair, type Plan } from '../../model/plan.js';
import { briefClause } from '../../model/wording.js';
import { omit } from '../../model/values.js';
import { replaceSteps } from '../catalogue/mitigation.js';
import type { Linted } from '../mitigations/rechecked.js';
import { type Confirmed, confirm } from './confirm.js';
import { counterparts, type Effect, effectsOf, exceedsThatOf } from './harms.js';
import { carefulDrain, hasOwner, isStanding } from './standing-risks.js';
import { keyOf, withRepairs } from './suspect.js';
import { suspectsOf, type Unexplained } from './suspects.js';

/** A confirmed mistake. */
export interface Diagnosed extends Repair {
  readonly rule: string;
  readonly message: string;
  readonly step: string;
  /** The findings of a rule file that report it. */
  readonly findings: readonly Finding[];
  /** The line that may make up for it. */
  readonly unread: Place | undefined;
}

/** Plain data: a thread may send it to another. */
export interface Diagnosis {
  readonly mistakes: readonly Diagnosed[];
  readonly attributed: readonly { readonly finding: Finding; readonly attributions: readonly Attribution[] }[];
}

export interface Linters {
  /** Simulates the scenarios in which the harms of the written plan are worst. */
  readonly variation: (plan: Plan) => SimulationTask<Linted>;
  /** Simulates a plan with other steps, at its likely and extreme durations. */
  readonly other: (plan: Plan) => SimulationTask<Linted>;
}

/** Each further suspect costs a lint for every other one. The project's own limit. */
const MAX_SUSPECTS = 8;
const MAX_NAMED = 3;

/** Nobody can edit the steps of a drill or of a failure, or those that have run already. */
const isEditable = (plan: Plan): boolean => plan.kind === 'ChangePlan' && !plan.course && !isOnlyFailures(plan);

function unexplainedOf(effects: readonly Effect[], { timeline }: Linted): Unexplained[] {
  return [...groupBy(effects, ({ finding }) => finding)].map(([finding, own]) => {
    const targets = new Set(own.map(({ target }) => target));
    const impacts = (finding.impacts ?? []).map((index) => timeline.impacts[index]!);
    return { finding, impacts: impacts.filter(({ covered, target = '' }) => !covered && targets.has(target)) };
  });
}

/** kubectl then refuses the drain of a node with such data, and the plan stops there. */
function keepingEmptyDirs(written: Plan, repaired: Plan): Plan {
  const ids = new Set(actionsOf(written.steps).map(({ id }) => id));
  const inserted = actionsOf(repaired.steps).filter(({ id, action }) => action === 'drain' && !ids.has(id));
  return replaceSteps(repaired, inserted, (drain) => [{ ...drain, flags: omit(drain.flags ?? {}, ['deleteEmptydirData']) }]);
}

function diagnosed({ suspect, added }: Confirmed, plan: Plan, written: Linted, careful: Linted | undefined): Diagnosed {
  const { rule, message, place, fault, repair, finding, unread, option } = suspect;
  const harms = added.flatMap((effect) => (effect.harm && counts(effect.harm) ? { ...effect, harm: effect.harm } : []));
  const losses = harms.filter(({ harm }) => harm.result === 'data loss' && harm.kind !== 'protected-pod');
  const others = harms.filter((effect) => !losses.includes(effect) && !isStanding(effect, careful));
  const needsConsent = losses.length > 0 && rule === DRAIN_REFUSED;
  const keepsData = losses.some(({ harm }) => !harm.isPossible && harm.isEmptyDir);
  const clauses = (effects: typeof harms): string => firstOf([...new Set(effects.map(({ harm }) => briefClause(harm.message)))], MAX_NAMED);
  const ofLosses = keepsData && !needsConsent ? 'With --delete-emptydir-data, which kubectl will ask for,' : 'Then';
  const caveats = [
    ...(losses.length > 0 ? [`${ofLosses} ${clauses(losses)}`] : []),
    ...(others.length > 0 ? [`Then ${clauses(others)}`] : []),
  ];
  const repaired = withRepairs(plan, [suspect]);
  const isSameLine = (other: Finding): boolean => other.rule === rule && samePlace(other.evidence[0].place, place);
  return {
    rule,
    message,
    step: suspect.step.id,
    mistake: { key: `${keyOf(suspect)}${unread ? '?' : ''}`, rank: 0, place, fault, repair, caveats, isVerified: caveats.length === 0 },
    findings: finding ? written.findings.filter(isSameLine) : [],
    unread,
    needsConsent,
    repaired: keepsData ? keepingEmptyDirs(plan, repaired) : repaired,
    option,
  };
}

export function* diagnose(pair: Pair, written: Linted, lint: Linters): SimulationTask<Diagnosis> {
  const effects = effectsOf(written);
  // Someone who asks about one command wants its harms explained.
  const drain = effects.some(hasOwner) && !isExcerpt(pair.plan) ? carefulDrain(pair, written.timeline) : undefined;
  const careful = drain && (yield* lint.other(drain));
  const attributions = new Map(effects.map((effect): [Effect, Attribution[]] => [effect, []]));
  const open = effects.filter((effect) => !isStanding(effect, careful));
  for (const [effect, own] of attributions) if (isStanding(effect, careful)) own.push({ target: effect.target, cause: STANDING });

  const suspects = isEditable(pair.plan) ? suspectsOf(pair, unexplainedOf(open, written)) : [];
  const simulated = open.length === 0 ? [] : suspects.filter(({ isSimulated }) => isSimulated !== false).slice(0, MAX_SUSPECTS);
  const result = simulated.length > 0 ? yield* confirm(pair.plan, open, simulated, lint.variation) : undefined;
  const mistakes: Diagnosed[] = [];
  for (const one of result?.confirmed ?? []) {
    const mistake = diagnosed(one, pair.plan, written, careful);
    const isOwn = (effect: Effect): boolean => one.gains.has(effect.topic) && !mistake.findings.includes(effect.finding);
    const consequences = open.filter((effect) => isOwn(effect) && exceedsThatOf(effect, result!.repaired));
    for (const effect of consequences) {
      const isAsSevere = (left: Effect): boolean => !isStanding(left, careful) && isMoreSevere(left.finding.severity, 'warning');
      const isPartial = counterparts(effect, result!.repaired).some(isAsSevere);
      attributions.get(effect)!.push({ target: effect.target, cause: mistake.mistake.key, ...(isPartial && { isPartial }) });
    }
    if (consequences.length > 0 || mistake.findings.length > 0) mistakes.push(mistake);
  }

  for (const suspect of suspects) {
    // A wait that passes at once is wrong even if an unread line makes up for it.
    const isCertain = suspect.isEvident === true && (!suspect.unread || suspect.rule === WRONG_WAIT);
    const isReported = mistakes.some(({ mistake }) => mistake.key === keyOf(suspect));
    if (isReported || !(isCertain || suspect.finding)) continue;
    const { mistake, ...rest } = diagnosed(
      { suspect: { ...suspect, unread: undefined }, gains: new Set(), added: [] },
      pair.plan,
      written,
      careful,
    );
    mistakes.push({ ...rest, mistake: { ...mistake, isVerified: false, ...(!suspect.finding && { isAdvice: true }) } });
  }

  const byFinding = groupBy(effects, ({ finding }) => finding);
  const attributed = [...byFinding].map(([finding, own]) => ({
    finding,
    attributions: own.flatMap((effect) => attributions.get(effect)!),
  }));
  const ranked = mistakes.map((one, rank) => ({ ...one, mistake: { ...one.mistake, rank } }));
  return { mistakes: ranked, attributed: attributed.filter((one) => one.attributions.length > 0) };
}

/** Whether a report explains a finding of a diagnosed plan by itself, and so needs a mitigation for it. */
export function needsOwnFix(finding: Finding, written: Linted, { mistakes, attributed }: Diagnosis): boolean {
  const isError = finding.severity === 'error';
  const hasMistake = mistakes.some(({ mistake, findings }) => !mistake.isAdvice && findings.every(({ meaning }) => meaning !== 'advice'));
  if (finding.impacts === undefined || finding.severity === 'info' || (hasMistake && !isError)) return false;
  const own = attributed.find((one) => one.finding === finding)?.attributions ?? [];
  const isExplained = ({ target }: Effect): boolean =>
    own.some((one) => one.target === target && !one.isPartial && (one.cause !== STANDING || hasMistake || !isError));
  return !effectsOf(written).every((effect) => effect.finding !== finding || isExplained(effect));
}
