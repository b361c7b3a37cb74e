/** Doubts about nodes on which the simulation relies, although they report a maintenance of their own. */
import { installationsOf } from '../../../../kubernetes/addons/installations.js';
import type { Finding } from '../../../../model/finding.js';
import { type Inventory, isControlPlane, type Node } from '../../../../model/inventory.js';
import { firstOf } from '../../../../model/list.js';
import { placeOf } from '../../../../model/place.js';
import { identified } from '../../../../model/wording.js';
import { unusedInput } from '../../../read/explain/problem.js';

const MAX_NAMED = 3;

/** Whether the loss of a node could change a result: it accepts pods, or runs something that the simulation counts as available. */
function isReliedOn(inventory: Inventory, node: Node): boolean {
  if (node.ready === false) return false;
  if (!node.unschedulable || isControlPlane(node)) return true;
  const isServingHere = (pod: { readonly node?: string | undefined; readonly ready?: boolean }): boolean =>
    pod.node === node.name && pod.ready !== false;
  if (inventory.workloads.some(({ kind, pods }) => kind !== 'DaemonSet' && pods?.some(isServingHere))) return true;
  return installationsOf(inventory).some(({ members }) => members.some(isServingHere));
}

/** If only one node reports a maintenance, a plan that disrupts no other node is taken to be that maintenance. */
export function otherMaintenanceDoubts(inventory: Inventory): Finding[] {
  const [first, ...more] = inventory.nodes.filter((node) => node.maintenanceCondition !== undefined && isReliedOn(inventory, node));
  if (!first) return [];
  const scope = inventory.nodes.filter((node) => node !== first || more.length > 0).map(({ name }) => name);
  if (scope.length === 0) return [];
  const names = [first, ...more].map(({ name }) => name);
  const [report, are] = more.length === 0 ? ['reports', 'is'] : ['report', 'are'];
  const text = `${firstOf(names, MAX_NAMED)} ${report} a maintenance (${first.maintenanceCondition}) and may go down, but ${are} simulated as available`;
  const message = identified(text, 'nodes/other-maintenance', names.join());
  return [
    unusedInput('input/ignored', placeOf(first, 'maintenanceCondition'), message, 'a maintenance is in progress', {
      doubt: { nodes: scope, through: 'disruption' },
      remediation: 'wait until that maintenance has ended, and collect the cluster again. If it has ended, set the condition to False',
    }),
  ];
}
