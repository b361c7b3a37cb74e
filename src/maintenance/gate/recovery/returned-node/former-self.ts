/** A returned node and the objects about it, compared with the earlier state. */
import { REDACTED } from '../../../../kubernetes/kept-fields.js';
import { timeOf } from '../../../../input/read/kubectl/pod-start.js';
import type { NodeState } from '../../node-state.js';
import type { Comparison, Difference } from '../difference.js';
import { type Description, descriptionsIn, hasNodeDetails, NODE_ROLE } from './descriptions.js';
import { ANNOTATION, type Fact, type Facts, factsOf } from './facts.js';
import { isTouched, peersOf } from './peers.js';
import { describeFact, differenceAbout, shownValue } from './phrases.js';
import { isFault, isWorse } from './worse.js';

const formerOf = ({ node, role }: Description, { before }: Comparison): Description | undefined =>
  descriptionsIn(before).get(node)?.get(role);

/** The facts that report a fault now. Where the earlier state lacks the details, only a condition's own time shows whether it is new. */
export function faults(description: Description, node: NodeState, comparison: Comparison): Difference[] {
  const { before } = comparison;
  const former = formerOf(description, comparison);
  function outcomeOf({ path, value, condition, item }: Fact): Difference['outcome'] {
    const was = former && factsOf(former.object.content).get(path);
    if (was) return isFault(was) ? 'there-before' : 'blocks';
    const usual = peersOf(node, comparison).usualIn(description.role).get(path);
    if (timeOf(condition?.lastTransitionTime) < before.time || (usual?.hasSameValue && usual.value === value)) return 'there-before';
    // A new item without conditions, such as a virtual interface that is down, may never have been meant to work.
    if (!condition && item !== undefined && !(former && factsOf(former.object.content).has(item))) return 'listed';
    const isKnown = hasNodeDetails(before) && before.lists(description.object.kind);
    const isNew = [condition?.lastTransitionTime, description.object.metadata.creationTimestamp].some(
      (time) => timeOf(time) >= before.time,
    );
    return isKnown || isNew ? 'blocks' : 'listed';
  }
  return [...factsOf(description.object.content).values()]
    .filter(isFault)
    .map((fact) => differenceAbout(description, fact.path, `has ${describeFact(fact)}`, outcomeOf(fact)));
}

/** The facts of an item go with it, and those below a value that was too large to keep are unknown. */
const isLostByItself = ({ path, item }: Fact, current: Facts): boolean =>
  (item === undefined || current.has(item)) &&
  ![...current.values()].some(
    (other) => other.value === REDACTED && /^[ .[]/.test(path.slice(other.path.length)) && path.startsWith(other.path),
  );

/** The facts that have changed for the worse on a touched node. Other changes of any node's annotations are listed. */
export function changes(description: Description, node: NodeState, comparison: Comparison): Difference[] {
  const former = formerOf(description, comparison);
  const earlier = comparison.before.nodes.get(node.name);
  if (!former || !earlier || !description.isOwn) return [];
  const [had, has] = [former, description].map(({ object }) => factsOf(object.content)) as [Facts, Facts];
  const isJudged = isTouched(node, comparison);
  const isPart = ({ path }: Fact): boolean =>
    description.role === NODE_ROLE
      ? !path.startsWith(ANNOTATION)
      : node.uid === earlier.uid &&
        !former.object.metadata.deletionTimestamp &&
        [...had.values()].some((one) => one.form === 'condition' && one.item === path);
  return [...had.values()].flatMap((from) => {
    const to = has.get(from.path);
    if (to ? to.value === from.value || (isJudged && isFault(to)) : !isLostByItself(from, has)) return [];
    const usual = isJudged ? peersOf(node, comparison).usualIn(description.role).get(from.path) : undefined;
    const blocks = isJudged && isWorse({ from, to, usual, earlier, node, isPart: from.form === 'item' && isPart(from) });
    if (!blocks && !from.path.startsWith(ANNOTATION)) return [];
    const predicate = to ? `has ${describeFact(to)} instead of ${shownValue(from)}` : `lost ${describeFact(from)}`;
    return differenceAbout(description, from.path, predicate, blocks ? 'blocks' : 'listed');
  });
}
