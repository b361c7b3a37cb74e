import { isBoundToContainerd, isDocker } from '../../../kubernetes/platforms/components.js';
import { findNode, type Inventory, type Node, workloadPath } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { type ActionStep, actionsOf, type NodeTarget, type Plan, type Step } from '../../../model/plan.js';
import { EVERY_NODE, targetMatchesNode } from '../../../model/targets.js';
import { entrancesOf, entranceWorkloads } from '../../../kubernetes/entrances.js';
import { affectedServices } from '../service/affected-services.js';
import { type WorkloadFacts, workloadFacts } from './facts.js';
import { possibleVolumeNodes } from '../scheduler/volume-locations.js';
import { startRisksOf } from './start-risks.js';
import { restartsKubelets, disruptsNodesOrPods } from './disruptive-steps.js';
import { installationsByWorkload } from '../../../kubernetes/addons/installations.js';
import { EXCLUDE_LABEL } from '../../../kubernetes/external-load-balancers.js';
import { needsOf } from '../../../kubernetes/dependencies/needs.js';
import { loopingAgentsOf } from '../../../kubernetes/dependencies/detect.js';
import { registeredNodesOf } from '../../../kubernetes/registered-nodes.js';
import { addressHolders } from '../../../kubernetes/exposed-addresses.js';

/**
 * The nodes with relevant pods that a plan disrupts, in the order of the workloads, and those that it names for replacements. `fewestFirst`
 * starts with the smallest workloads. DaemonSet pods only count if something depends on them, or if they may not start again.
 */
export function affectedPodNodes(inventory: Inventory, plan: Plan, fewestFirst = false): Map<string, Node> {
  const targets = nodeTargetsOf(
    [...plan.steps, ...(plan.course?.lost ?? []).map(({ step }) => step), ...(plan.course?.now ?? [])],
    (step) =>
      disruptsNodesOrPods(step) ||
      restartsKubelets(step) ||
      step.operation?.includes(EXCLUDE_LABEL) ||
      (step.component === 'containerd' && inventory.nodes.some(isBoundToContainerd)),
  );
  const found = new Map<string, Node>();
  if (targets.length === 0) return found;
  const names = new Set(targets.flatMap((target) => target.names));
  const broad = targets.filter((target) => target.role !== undefined || target.labels !== undefined);
  const entries = new Map<Node, boolean>();
  const isTargeted = (name: string, node: Node): boolean =>
    names.has(name) ||
    names.has(node.name) ||
    entries.getOrInsertComputed(node, () => broad.some((target) => targetMatchesNode(target, node)));
  const replacements = actionsOf(plan.steps).flatMap(({ replacement }) => (replacement?.node === undefined ? [] : [replacement]));
  const hosting = fewestFirst
    ? nodesRunning(
        inventory,
        workloadFacts(inventory).toSorted((a, b) => a.pods.length - b.pods.length),
      )
    : nodesWithPods(inventory);
  const [only] = names;
  const isOneNode = broad.length === 0 && names.size === 1 && findNode(inventory, only!)?.count === undefined;
  for (const name of [
    ...(isOneNode ? [only].filter((one) => hosting.has(one)) : hosting),
    ...possibleVolumeNodes(inventory, plan.steps, workloadFacts(inventory)),
    ...replacements.map(({ node }) => node),
  ]) {
    if (name === undefined || found.has(name)) continue;
    const node = findNode(inventory, name);
    // The name of a group is not a node.
    if (node && (node.count === undefined || node.name !== name) && isTargeted(name, node)) found.set(name, node);
  }
  return found;
}

/** The nodes of the workloads' pods and of the Services' endpoints, the nodes that workloads need, and the members of load balancers, in that order. */
function nodesRunning(inventory: Inventory, workloads: readonly WorkloadFacts[]): ReadonlySet<string | undefined> {
  const services = affectedServices(inventory, workloadFacts(inventory));
  const providers = needsOf(inventory).flatMap((need) => need.providers);
  const needed = providers.flatMap((one) => ('workload' in one ? workloadPath(one.workload) : []));
  const served = new Set([
    ...services.flatMap(({ behind }) => behind),
    ...needed,
    ...entranceWorkloads(inventory).map(workloadPath),
    ...startRisksOf(inventory).keys(),
  ]);
  const nodes = new Set<string | undefined>();
  for (const { ignoredByDrain, key, pods } of workloads)
    if (!ignoredByDrain || served.has(key) || loopingAgentsOf(inventory).includes(key) || installationsByWorkload(inventory).has(key))
      for (const { node } of pods) nodes.add(node);
  for (const { service } of services) for (const { node } of service.endpoints ?? []) nodes.add(node);
  for (const one of providers) if ('node' in one) nodes.add(one.node);
  for (const entrance of entrancesOf(inventory)) for (const node of entrance.nodes) nodes.add(node);
  for (const targets of new Set(registeredNodesOf(inventory).map((group) => group.nodes))) for (const node of targets) nodes.add(node);
  for (const host of addressHolders(inventory)) nodes.add(host);
  return nodes;
}

const nodesWithPods = memoize((inventory: Inventory) => nodesRunning(inventory, workloadFacts(inventory)));

/**
 * The targets of the steps that `matches`. Stopping Docker without a target affects every node. `inEach`: the steps are inside an `each`.
 */
export function nodeTargetsOf(steps: readonly Step[], matches: (step: ActionStep) => boolean, inEach = false): NodeTarget[] {
  return steps.flatMap((step): NodeTarget[] => {
    if (step.kind === 'action') {
      if (!matches(step)) return [];
      const everywhere = !inEach && isDocker(step.component) ? [EVERY_NODE] : [];
      return [...(step.nodes ? [step.nodes] : everywhere), ...(step.affects?.nodes ? [{ names: step.affects.nodes }] : [])];
    }
    return [...(step.kind === 'each' ? [step.nodes] : []), ...nodeTargetsOf(step.steps, matches, inEach || step.kind === 'each')];
  });
}
