/** The versions that a step finds on its nodes, after the earlier steps of the plan. */
import { parseVersion } from '../../../kubernetes/versions.js';
import { hasTrait } from '../../../model/actions.js';
import { uniqueBy } from '../../../model/collections.js';
import { countOf, findNode, type Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { ActionStep } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import type { World } from '../relation.js';
import { type Counted, type Reach, type Reaching, reachOfStep } from './reach.js';

const COMPONENTS: ReadonlySet<string | undefined> = new Set(['kubelet', 'containerd', 'kernel']);

const installsVersion = ({ action, component, to = '' }: ActionStep): boolean =>
  action === 'upgrade' && COMPONENTS.has(component) && parseVersion(to) !== undefined;

const firstBatches = memoize((executions: readonly TimelineStep[]) => uniqueBy(executions, ({ step }) => step.id));

const countsOf = memoize(({ entries }: Reach) => new Map(entries.map(({ node, count }) => [node, count])));

/** The nodes of an upgrade step. A node group keeps its old version unless one step has upgraded all the members in question. */
export function upgradedEntries(world: World, { step, reach }: Reaching): readonly Counted[] {
  if (step.action !== 'upgrade') return reach.entries;
  const batches = firstBatches((world.whole ?? world).timeline.steps);
  const start = batches.find((batch) => batch.step.id === step.id)?.from ?? 0;
  const earlier = batches.filter((batch) => batch.to <= start && batch.step.component !== step.component).map((batch) => batch.step);
  if (!earlier.some(installsVersion)) return reach.entries;
  const relevant = earlier.filter((one) => installsVersion(one) || hasTrait(one.action, 'bootsHost'));

  function covers(other: Reach, { node, count }: Counted): boolean {
    if (other === reach || countsOf(other).get(node) === countOf(node)) return true;
    if (node.count === undefined) return false;
    const members = step.nodes?.names.filter((name) => findNode(world.inventory, name) === node && other.has(name));
    return new Set(members).size === count;
  }

  return reach.entries.map((entry) => {
    const steps = relevant.filter((one) => covers(reachOfStep(world, one), entry));
    return { ...entry, node: afterSteps(entry.node, steps) };
  });
}

/** A kernel takes effect at the next boot. Upgrading containerd does not move a node from another runtime to containerd. */
function afterSteps(original: Node, steps: readonly ActionStep[]): Node {
  let node = original;
  let installedKernel: string | undefined;
  for (const { action, component, to = '' } of steps) {
    if (action !== 'upgrade' && installedKernel) node = { ...node, kernelVersion: installedKernel };
    if (component === 'kernel') installedKernel = to;
    if (component === 'kubelet') node = { ...node, kubeletVersion: to };
    if (component === 'containerd' && node.containerRuntimeVersion?.startsWith('containerd:'))
      node = { ...node, containerRuntimeVersion: `containerd://${to}` };
  }
  return node;
}
