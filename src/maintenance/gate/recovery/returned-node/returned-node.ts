/** All that describes a returned node, compared with its former self and with its peers. */
import type { NodeState } from '../../node-state.js';
import { blocks, type Comparison, type Difference } from '../difference.js';
import { addressTypesOf } from './addresses.js';
import { descriptionsIn, hasNodeDetails, NODE_ROLE } from './descriptions.js';
import { ANNOTATION, factsOf } from './facts.js';
import { failedRuns } from './failed-runs.js';
import { changes, faults } from './former-self.js';
import { isJustAdded, isTouched, peersOf } from './peers.js';
import { describeFact, differenceAbout } from './phrases.js';
import { signingRequestDifferences } from './signing-requests.js';

/** A node that was there before may always have differed from its peers. */
const outcomeFor = (node: NodeState, { before }: Comparison): Difference['outcome'] => (before.nodes.has(node.name) ? 'listed' : 'blocks');

/** The objects that every peer has of its own, and that the node has lost or never got. */
export function missingObjects(node: NodeState, comparison: Comparison): Difference[] {
  const { before, now } = comparison;
  const own = descriptionsIn(now).get(node.name)!;
  return [...peersOf(node, comparison).objects].flatMap(([role, { object }]) => {
    // A kind without any objects may have been uninstalled.
    if (own.has(role) || now.objects(object.kind).length === 0) return [];
    const hadOne = descriptionsIn(before).get(node.name)?.has(role) === true;
    const predicate = `${hadOne ? 'no longer has its' : 'has no'} ${object.kind}, unlike its peers`;
    return differenceAbout(own.get(NODE_ROLE)!, role, predicate, hadOne ? 'blocks' : outcomeFor(node, comparison));
  });
}

/** For a node without a former self to compare with: the items of its status, and the places where its peers have their own addresses. */
export function unusualFacts(node: NodeState, comparison: Comparison): Difference[] {
  const { before, now } = comparison;
  if (before.nodes.has(node.name) && (hasNodeDetails(before) || !hasNodeDetails(now))) return [];
  return [...descriptionsIn(now).get(node.name)!.values()].flatMap((description) => {
    const facts = factsOf(description.object.content);
    return [...peersOf(node, comparison).usualIn(description.role).values()].flatMap((usual) => {
      const fact = facts.get(usual.path);
      const report = (predicate: string): Difference => differenceAbout(description, usual.path, predicate, outcomeFor(node, comparison));
      const isPart = usual.form === 'item' && description.role === NODE_ROLE && !usual.path.startsWith(ANNOTATION);
      // Another machine may have other names for its interfaces and disks.
      const isAddress = usual.isOwnAddress && (usual.item === undefined || facts.has(usual.item));
      if (!fact) return isPart || isAddress ? report(`lacks ${usual.path}, which its peers have`) : [];
      const isForeign = isAddress && addressTypesOf(fact.value, node).length === 0;
      return isForeign ? report(`has ${describeFact(fact)}, where its peers have their own addresses`) : [];
    });
  });
}

/** A node that is not Ready is reported as such, and what describes it is stale. */
function descriptionDifferences(comparison: Comparison): Difference[] {
  const { before, now, next } = comparison;
  if (hasNodeDetails(before) && !hasNodeDetails(now)) return [];
  return [...now.nodes.values()].flatMap((node) => {
    const described = descriptionsIn(now).get(node.name)!;
    if (!isTouched(node, comparison)) return changes(described.get(NODE_ROLE)!, node, comparison);
    if (!node.isReady || node.isLeaving) return [];
    const current = [...described.values()].filter(({ object }) => object.metadata.deletionTimestamp == null);
    const found = [
      ...current.flatMap((description) => [...faults(description, node, comparison), ...changes(description, node, comparison)]),
      ...missingObjects(node, comparison),
      ...unusualFacts(node, comparison),
    ];
    const excuse = node.name === next && node.isCordoned ? 'next-node' : isJustAdded(node, comparison) ? 'starting' : undefined;
    return found.map((one): Difference => (excuse && blocks(one) ? { ...one, outcome: excuse } : one));
  });
}

/** Each difference has its node in `node`. */
export const returnedNodeDifferences = (comparison: Comparison): Difference[] =>
  [descriptionDifferences, signingRequestDifferences, failedRuns].flatMap((check) => check(comparison));
