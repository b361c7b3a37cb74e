/** Turns a confirmed suspect into a mistake, with its repair and with what else that repair causes. */
import { phraseOfGates } from '../../kubernetes/addons/wait-phrases.js';
import { counts, type Harm } from '../../model/decision.js';
import type { Finding } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import type { Repair } from '../../model/mistake.js';
import { DRAIN_REFUSED } from '../../model/mistake-rules.js';
import { type Place, samePlace } from '../../model/place.js';
import { actionsOf, type Pair, type Plan } from '../../model/plan.js';
import { definedFields, omit } from '../../model/values.js';
import { briefClause } from '../../model/wording.js';
import { replaceSteps } from '../catalogue/mitigation.js';
import type { Linted } from '../mitigations/rechecked.js';
import type { Confirmed } from './confirm.js';
import { isStanding } from './standing-risks.js';
import { keyOf, type Suspect, withRepairs } from './suspect.js';

export interface Diagnosed extends Repair {
  readonly rule: string;
  readonly message: string;
  readonly step: string;
  /** The findings of a rule file that report it. */
  readonly findings: readonly Finding[];
  /** The line that may make up for it. */
  readonly unread: Place | undefined;
}

/** A plan as written, its lint, and that of a careful drain of its nodes. */
export interface Subject extends Pair {
  readonly written: Linted;
  readonly careful: Linted | undefined;
}

const MAX_NAMED = 3;

const losesData = ({ result, kind }: Harm): boolean => result === 'data loss' && kind !== 'protected-pod';

function sentence(start: string, harms: readonly Harm[]): string[] {
  const clauses = [...new Set(harms.map(({ message }) => briefClause(message)))];
  return clauses.length > 0 ? [`${start} ${firstOf(clauses, MAX_NAMED)}`] : [];
}

/** kubectl then refuses the drain of a node with such data, and the plan stops there. */
function keepingEmptyDirs(written: Plan, repaired: Plan): Plan {
  const ids = new Set(actionsOf(written.steps).map(({ id }) => id));
  const inserted = actionsOf(repaired.steps).filter(({ id, action }) => action === 'drain' && !ids.has(id));
  return replaceSteps(repaired, inserted, (drain) => [{ ...drain, flags: omit(drain.flags ?? {}, ['deleteEmptydirData']) }]);
}

/** Otherwise nothing says what the real pods keep in their emptyDir volumes. */
const showsPods = ({ assumed, workloads }: Pair['inventory']): boolean => !assumed && workloads.length > 0;

function sideEffectsOf(
  { suspect, added }: Confirmed,
  { careful }: Subject,
): { caveats: string[]; needsConsent: boolean; keepsData: boolean } {
  const counted = added.filter(({ harm }) => harm && counts(harm));
  const losses = counted.map(({ harm }) => harm!).filter(losesData);
  const others = counted.filter((effect) => !losesData(effect.harm!) && !isStanding(effect, careful)).map(({ harm }) => harm!);
  const needsConsent = losses.length > 0 && suspect.rule === DRAIN_REFUSED;
  const keepsData = losses.some(({ isPossible, isEmptyDir }) => !isPossible && isEmptyDir);
  const condition = keepsData && !needsConsent ? 'With --delete-emptydir-data, which kubectl will ask for,' : 'Then';
  return { caveats: [...sentence(condition, losses), ...sentence('Then', others)], needsConsent, keepsData };
}

/** The same repair of other lines. An option is edited in the text, one line at a time. */
const isRepeat = (one: Suspect, other: Suspect): boolean =>
  other !== one && other.rule === one.rule && other.repair === one.repair && !(one.option || other.option || other.unread);

/** The comment that declares the waits which a repair adds. Undefined if it adds other steps, or if no phrase stands for them. */
function answerFor({ plan, inventory }: Pair, suspect: Suspect): string | undefined {
  const written = new Map(actionsOf(plan.steps).map(({ id, gates }) => [id, gates]));
  const repaired = actionsOf(withRepairs(plan, [suspect]).steps);
  if (repaired.some(({ id, action }) => !written.has(id) && action !== 'gate')) return undefined;
  const added = repaired.flatMap(({ id, gates }) => gates.filter((gate) => !written.get(id)?.includes(gate)));
  const phrase = phraseOfGates(added, inventory);
  return phrase && `waits for ${phrase}`;
}

/** `all` are the confirmed suspects of the plan. */
export function diagnosed(confirmed: Confirmed, subject: Subject, all: readonly Suspect[] = []): Diagnosed {
  const { suspect } = confirmed;
  const { rule, message, place, fault, repair, finding, unread, option, alternative } = suspect;
  const { plan, written } = subject;
  const { caveats, needsConsent, keepsData } = sideEffectsOf(confirmed, subject);
  const keepsEmptyDirs = keepsData || !showsPods(subject.inventory);
  const repairing = (some: readonly Suspect[]): Plan =>
    keepsEmptyDirs ? keepingEmptyDirs(plan, withRepairs(plan, some)) : withRepairs(plan, some);
  const answer = unread && (suspect.answer ?? answerFor(subject, suspect));
  const repeats = all.filter((other) => isRepeat(suspect, other));
  const isSameLine = (other: Finding): boolean => other.rule === rule && samePlace(other.evidence[0].place, place);
  return {
    rule,
    message,
    step: suspect.step.id,
    mistake: {
      key: `${keyOf(suspect)}${unread ? '?' : ''}`,
      rank: 0,
      place,
      fault,
      repair,
      caveats,
      isVerified: caveats.length === 0,
      ...definedFields({ alternative, answer }),
    },
    findings: finding ? written.findings.filter(isSameLine) : [],
    unread,
    needsConsent,
    repaired: repairing([suspect]),
    repairedEverywhere: repeats.length > 0 ? repairing([suspect, ...repeats]) : undefined,
    option,
  };
}

/** A mistake that the text or a rule file shows, and that the simulation has not confirmed. */
export function unconfirmed(suspect: Suspect, subject: Subject): Diagnosed {
  const { mistake, ...rest } = diagnosed({ suspect: { ...suspect, unread: undefined }, gains: new Set(), added: [] }, subject);
  return { ...rest, mistake: { ...mistake, isVerified: false, ...(!suspect.finding && { isAdvice: true }) } };
}
