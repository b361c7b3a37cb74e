import { matchesRequirement, requirementsOf } from '../../kubernetes/selector.js';
import { type Requirement } from '../../model/cluster-object.js';
import { type Inventory, isControlPlane, labelOf, type Node } from '../../model/inventory.js';
import { quietCursor } from '../../model/cursor.js';
import type { Json } from '../../model/values.js';
import { selectorOf } from '../../input/read/kubectl/selector.js';
import type { VersionDeclaration } from '../../input/runbooks/version-declaration.js';
import { describeSelector } from '../render/generators/clusters.js';

const CONTROL_PLANE_ROLE = /^node-role\.kubernetes\.io\/(?:control-?plane|master)$/;

const requirementsIn = (selector: Json): Requirement[] => requirementsOf(selectorOf(quietCursor(selector)));

const isNegative = ({ operator }: Requirement): boolean => operator === 'DoesNotExist' || operator === 'NotIn';

export const mayTargetControlPlane = (selector: Json): boolean =>
  !requirementsIn(selector).some((requirement) =>
    isNegative(requirement) ? CONTROL_PLANE_ROLE.test(requirement.key) : requirement.key === 'node-role.kubernetes.io/worker',
  );

/** Other labels are ignored, since they may be set only when the upgrade starts. */
export function hasNodeOfSelectedRole(inventory: Inventory, selector: Json): boolean {
  const matchExpressions = requirementsIn(selector).filter(({ key }) => CONTROL_PLANE_ROLE.test(key));
  return selectedNodes(inventory, { matchExpressions }).length > 0;
}

export function selectedNodes({ nodes }: Inventory, selector: Json): Node[] {
  const requirements = requirementsIn(selector);
  const meets = (node: Node, requirement: Requirement): boolean =>
    CONTROL_PLANE_ROLE.test(requirement.key)
      ? isControlPlane(node) !== isNegative(requirement)
      : matchesRequirement(labelOf(node, requirement.key), requirement) === true;
  return nodes.filter((node) => requirements.every((requirement) => meets(node, requirement)));
}

/** `predicate` says what happens to each selected node. */
export function restartOfNodes(selector: Json, predicate: string, atOnce = 1): VersionDeclaration['onNodes'] {
  const labels = describeSelector(selector);
  return { action: 'restart', text: `every node${labels && ` with ${labels}`} ${predicate}, ${Math.max(1, atOnce)} at a time` };
}
