import { serviceAudience } from '../../../kubernetes/dependencies/audience.js';
import { nodeHelpersOf } from '../../../kubernetes/dependencies/node-helpers.js';
import { workloadsNamed } from '../../../kubernetes/dependencies/selected-pods.js';
import { workloadRole } from '../../../kubernetes/dependencies/workload-role.js';
import { isBackground } from '../../../model/impacts/audience.js';
import type { Inventory } from '../../../model/inventory.js';
import { type Impact, OUTSIDE } from '../../../model/timeline.js';

/** A gap that no user feels is short if it ends before kube-prometheus raises TargetDown (`for: 10m` in its `general.rules`). */
const SHORT_GAP = 600_000;

const servesOnlyItsNode = (inventory: Inventory, label: string): boolean =>
  workloadsNamed(inventory, label).some(
    (workload) => nodeHelpersOf(inventory).has(workload) && workloadRole(inventory, workload) === 'own-node',
  );

/** Adds who uses the Service of an impact. A gap that no user feels is covered if it is short, and ends in every scenario. So is a helper that waits for its own node. */
export function withAudience(inventory: Inventory, impact: Impact): Impact {
  const { kind, target, covered, from, to, worst } = impact;
  if (kind === 'pods-pending' && target !== undefined && servesOnlyItsNode(inventory, target)) return { ...impact, covered: true };
  if (kind !== 'service-unreachable' || target === undefined || covered) return impact;
  const audience = target.endsWith(OUTSIDE) ? 'external' : serviceAudience(inventory, target);
  if (audience === undefined) return impact;
  const isShort = to !== null && worst.to !== null && to - from <= SHORT_GAP;
  return { ...impact, audience, ...(isShort && isBackground({ kind, audience }) && { covered: true }) };
}
