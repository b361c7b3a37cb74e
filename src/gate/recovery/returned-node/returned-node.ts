/** All that describes a returned node, compared with its former self and with its peers. */
import { blocks, type Comparison, type Difference } from '../difference.js';
import { descriptionsIn, hasNodeDetails, NODE_ROLE } from './descriptions.js';
import { failedRuns } from './failed-runs.js';
import { changes, faults } from './former-self.js';
import { isJustAdded, isTouched } from './peers.js';
import { signingRequestDifferences } from './signing-requests.js';
import { missingObjects, unusualFacts } from './unlike-peers.js';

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
