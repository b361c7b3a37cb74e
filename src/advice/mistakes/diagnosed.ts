/** Turns a confirmed suspect into a mistake, with its repair and with what else that repair causes. */
import { phraseOfGates } from '../../kubernetes/addons/wait-phrases.js';
import { counts, type Harm } from '../../model/decision.js';
import type { Finding } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import { NO_DRAIN, TOO_MANY } from '../../model/mistake-rules.js';
import type { Repair } from '../../model/mistake.js';
import { describeUnconfirmed } from '../../model/declaration.js';
import { qualifiedName } from '../../model/resource.js';
import { type Place, samePlace } from '../../model/place.js';
import { actionsOf, type Pair, type Plan } from '../../model/plan.js';
import { definedFields } from '../../model/values.js';
import { briefClause } from '../../model/wording.js';
import { addedByDrains, describeStranded, insertsDrain, isToleratedLoss, withoutNewDeletions } from '../drain-consent.js';
import { withoutReportedLosses } from '../unconfirmed-volumes.js';
import type { Linted } from '../mitigations/rechecked.js';
import type { Confirmed } from './confirm.js';
import { isStanding } from './standing-risks.js';
import { keyOf, type Suspect, withRepairs } from './suspect.js';
import { hasEmptyDir } from '../../kubernetes/software/disposable-volumes.js';

export interface Diagnosed extends Repair {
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
const WITH_FLAG = 'With --delete-emptydir-data, which kubectl will ask for,';

const losesData = ({ result, kind }: Harm): boolean => result === 'data loss' && kind !== 'protected-pod';

const clausesOf = (harms: readonly Harm[]): string[] => [...new Set(harms.map(({ message }) => briefClause(message)))];

const sentence = (start: string, clauses: readonly string[]): string[] =>
  clauses.length > 0 ? [`${start} ${firstOf(clauses, MAX_NAMED)}`] : [];

interface SideEffects {
  readonly caveats: readonly string[];
  /** The repair loses data in a way that no flag prevents. */
  readonly needsConsent: boolean;
  /** Its new drains must not delete emptyDir volumes. */
  readonly keepsEmptyDirs: boolean;
}

/** `repaired` is the plan with the repair at every line that has the mistake. */
function sideEffectsOf({ suspect, added }: Confirmed, subject: Subject, repaired: Plan): SideEffects {
  const { inventory, plan, careful } = subject;
  const counted = added.filter(({ harm }) => harm && counts(harm));
  const losses = counted.map(({ harm }) => harm!).filter((harm) => losesData(harm) && !isToleratedLoss(inventory, harm));
  const others = counted.filter((effect) => !losesData(effect.harm!) && !isStanding(effect, careful)).map(({ harm }) => harm!);
  const { byNewDrains, byNewFlags, stranded } = addedByDrains(subject, repaired);
  // The edit of an option leaves the other flags of its command as they are.
  const writesDrain = !suspect.option && insertsDrain(plan, repaired);
  const isPrevented = ({ isEmptyDir }: Harm): boolean => isEmptyDir === true && writesDrain;
  const deleted = [...(writesDrain ? byNewDrains : []), ...byNewFlags];
  const needsConsent = byNewFlags.length + stranded.length > 0 || !losses.every(isPrevented);
  const keepsEmptyDirs = (writesDrain && byNewDrains.length > 0) || losses.some(isPrevented);
  const volumes = withoutReportedLosses(deleted, losses);
  const unreported = stranded.filter((workload) => !losses.some(({ target }) => target === qualifiedName(workload)));
  const lost = [...clausesOf(losses), ...unreported.map(describeStranded)];
  const lacksFlag = keepsEmptyDirs && !needsConsent;
  const condition = lacksFlag ? WITH_FLAG : 'Then';
  const caveats = [
    ...sentence(condition, lost),
    ...sentence(lost.length > 0 ? 'Also,' : condition, volumes.length > 0 ? [describeUnconfirmed(volumes)] : []),
    ...(needsConsent || keepsEmptyDirs
      ? [`premortem writes ${lacksFlag ? 'the flag' : 'this edit'} once that is tolerated or confirmed`]
      : []),
    ...sentence('Then', clausesOf(others)),
  ];
  return { caveats, needsConsent, keepsEmptyDirs };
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

/** `all` are the mistakes of the plan. */
export function diagnosed(confirmed: Confirmed, subject: Subject, all: readonly Suspect[] = []): Diagnosed {
  const { suspect } = confirmed;
  const { rule, message, place, fault, finding, unread, option, alternative } = suspect;
  const { plan, written } = subject;
  const repeats = all.filter((other) => isRepeat(suspect, other));
  // Without these, a new drain would empty all nodes at once.
  const first = rule === NO_DRAIN ? all.filter((other) => other.rule === TOO_MANY) : [];
  const repair = [...new Set([first[0]?.repair ?? suspect.repair, suspect.repair])].join(', and ');
  const { caveats, needsConsent, keepsEmptyDirs } = sideEffectsOf(confirmed, subject, withRepairs(plan, [...first, suspect, ...repeats]));
  const mayDelete = !keepsEmptyDirs && hasEmptyDir(subject.inventory);
  const repairing = (some: readonly Suspect[]): Plan =>
    mayDelete ? withRepairs(plan, [...first, ...some]) : withoutNewDeletions(plan, withRepairs(plan, [...first, ...some]));
  const answer = unread && (suspect.answer ?? answerFor(subject, suspect));
  const isSameLine = (other: Finding): boolean => other.rule === rule && samePlace(other.evidence[0].place, finding!.evidence[0].place);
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
    waitFault: suspect.waitFault,
  };
}

/** A mistake that counts although no simulated harm is its consequence. */
export function standingAlone(found: Diagnosed, { consequence, finding }: Suspect, { inventory }: Subject): Diagnosed {
  if (!consequence || (finding && !inventory.assumed)) return found;
  // Only a simulation that shows the harm makes it an error on a real cluster.
  const severity = inventory.assumed ? consequence.severity : 'warning';
  return { ...found, mistake: { ...found.mistake, consequences: [{ ...consequence, severity }] } };
}

export function unconfirmed(suspect: Suspect, subject: Subject, all: readonly Suspect[]): Diagnosed {
  const found = diagnosed({ suspect, gains: new Set(), added: [] }, subject, all);
  return standingAlone({ ...found, mistake: { ...found.mistake, isVerified: false } }, suspect, subject);
}
