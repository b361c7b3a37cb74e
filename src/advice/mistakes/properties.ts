/** The result of each property of a plan. See docs/reference/mistakes.md. */
import type { Proof } from '../../engine/checker/check.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import { offsetsOf, overlaps } from '../../input/read/explain/problem.js';
import type { Finding } from '../../model/finding.js';
import { propertyOf } from '../../model/mistake-rules.js';
import type { Mistake } from '../../model/mistake.js';
import { type Place, samePlace, tokens } from '../../model/place.js';
import type { Pair } from '../../model/plan.js';
import {
  type NodeEffect,
  PROPERTIES,
  type Procedure,
  type Property,
  type PropertyResult,
  type StepPart,
  stepsIn,
} from '../../model/procedure.js';
import type { Diagnosed } from './diagnosed.js';

/** For each property that is not proved, the first line that is the reason. */
type Reasons = Readonly<Partial<Record<Property, Place>>>;

export interface Unproved extends Reasons {
  /** It was read to its end, and no step is known to take a node out of service. */
  readonly takesNoNode?: true;
}

const LEAVES_NODE_SERVING: ReadonlySet<NodeEffect> = new Set(['uncordon', 'boot', 'start-service', 'change', 'other', 'unknown']);

const reasonsBy = (reasonFor: (property: Property) => Place | undefined): Reasons =>
  Object.fromEntries(PROPERTIES.flatMap((property) => [reasonFor(property) ?? []].flat().map((place) => [property, place])));

/** `isCompared`: the step is on a simulated path. */
export function unprovedIn(
  procedure: Procedure,
  { outcomes, unexplained, unread }: Proof,
  isCompared: (step: StepPart) => boolean,
): Unproved {
  const steps = stepsIn(procedure.parts);
  function leavesOpen(step: StepPart, property: Property): boolean {
    if (step.effect === 'unread') return true;
    if (step.effect === 'unknown') return property === 'in-order' || unexplained.includes(step);
    const movesSomePods = step.effect === 'evict' || step.flags?.['podSelector'] !== undefined;
    if (property === 'drained-first' && movesSomePods) return true;
    return step.alsoNeeds === property && !isCompared(step);
  }
  function firstPlace(property: Property): Place | undefined {
    const first = outcomes.find((one) => one.property === property);
    return first?.undecidedAt ?? first?.place;
  }
  const reasonFor = (property: Property): Place | undefined =>
    firstPlace(property) ?? unread ?? steps.find((step) => leavesOpen(step, property))?.at;
  const takesNoNode = !unread && outcomes.length === 0 && steps.every(({ effect }) => LEAVES_NODE_SERVING.has(effect));
  return { ...reasonsBy(reasonFor), ...(takesNoNode && { takesNoNode }) };
}

type MistakeFinding = Finding & { readonly mistake: Mistake };

/** The reader of a YAML plan reports a mistake without the name of the plan, and a file can have several plans. */
function isInDocument(place: Place, at: Place): boolean {
  return place.file === at.file && (offsetsOf(place) !== undefined || tokens(place.pointer)[0] === tokens(at.pointer)[0]);
}

/** The mistakes and questions of one plan on one cluster. */
function mistakesOf({ plan, inventory }: Pair, findings: readonly Finding[]): MistakeFinding[] {
  return findings.filter((finding): finding is MistakeFinding => {
    if (!finding.mistake || (finding.cluster ?? inventory.name) !== inventory.name) return false;
    return finding.plan === undefined ? isInDocument(finding.mistake.place, plan.at) : finding.plan === plan.name;
  });
}

function resultsOf(reasons: Reasons, mistakes: readonly MistakeFinding[]): PropertyResult[] {
  const isAsked = (key: string | undefined): boolean => mistakes.some(({ mistake }) => mistake.key === key);
  return PROPERTIES.map((property) => {
    const own = mistakes.flatMap(({ rule, mistake }) => (!mistake.isQuestion && propertyOf(rule) === property ? mistake : []));
    const certain = own.find(({ question }) => !isAsked(question));
    if (certain) return { property, result: 'broken', place: certain.place };
    const place = reasons[property] ?? own[0]?.place;
    return place ? { property, result: 'undecided', place } : { property, result: 'holds' };
  });
}

/** What a command needs if it reboots its node. */
const OF_REBOOT: readonly Property[] = ['drained-first', 'one-at-a-time', 'checked-before-next'];

const concerns = ({ rule, mistake }: Diagnosed, property: Property): boolean =>
  mistake.isAboutReboot ? OF_REBOOT.includes(property) : propertyOf(rule) === property;

/**
 * Undefined for the commands of `--run`, which are no whole procedure. Empty for a plan that takes no node out of service and has no mistake.
 * A question leaves the properties undecided that its answer can break.
 */
export function propertyResults(
  pair: Pair,
  unproved: Unproved,
  diagnosed: readonly Diagnosed[],
  findings: readonly Finding[],
): PropertyResult[] | undefined {
  if (!isUserFile(pair.plan.at.file)) return undefined;
  const mistakes = mistakesOf(pair, findings);
  if (unproved.takesNoNode && mistakes.length === 0) return [];
  const asked = mistakes.filter(({ mistake }) => mistake.isQuestion).flatMap(({ evidence }) => evidence.map(({ place }) => place));
  const questions = diagnosed.filter(({ unread }) => unread && asked.some((place) => samePlace(place, unread) || overlaps(place, unread)));
  // The checker takes a name for one node, which is only true within one cluster.
  const onOtherCluster = findings.find((one) => one.plan === pair.plan.name && one.identity?.startsWith('step/other-cluster'));
  const reasons = reasonsBy(
    (property) => unproved[property] ?? onOtherCluster?.evidence[0].place ?? questions.find((one) => concerns(one, property))?.unread,
  );
  return resultsOf(reasons, mistakes);
}

/**
 * The results for the findings that a final report has kept. An accepted mistake still breaks its property, and one that the report has
 * dropped leaves it undecided.
 */
export function settledResults(
  pair: Pair,
  results: readonly PropertyResult[],
  open: readonly Finding[],
  accepted: readonly Finding[],
): PropertyResult[] {
  if (results.length === 0) return [];
  const reasons = Object.fromEntries(results.flatMap((one) => (one.result === 'holds' ? [] : [[one.property, one.place]])));
  return resultsOf(reasons, [...mistakesOf(pair, open), ...mistakesOf(pair, accepted).filter(({ mistake }) => !mistake.isQuestion)]);
}
