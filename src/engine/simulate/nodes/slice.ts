/** Which workloads a simulation needs. The pods of the others stay where they are: they keep their resources, and count for constraints and preemption. */
import { installationsByWorkload } from '../../../kubernetes/addons/installations.js';
import { dependencyWorkloads } from '../../../kubernetes/dependencies/detect.js';
import { needsOf } from '../../../kubernetes/dependencies/needs.js';
import { entranceWorkloads } from '../../../kubernetes/entrances.js';
import { conflictingHostPort } from '../../../kubernetes/host-ports.js';
import { withDependencies } from '../../../kubernetes/scheduler/constraints.js';
import { append } from '../../../model/collections.js';
import { findNode, type Inventory, workloadPath } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { Plan, Step } from '../../../model/plan.js';
import { allWorkloads } from '../scheduler/constrained-workloads.js';
import type { ServiceFacts } from '../service/service-facts.js';
import { affectedWorkloads } from '../workload/affected-workloads.js';
import type { WorkloadFacts } from '../workload/facts.js';
import type { Population } from './population.js';

/** The nodes of a step that stops no host, and moves only the pods of the nodes and workloads that it names. Undefined for any other step. */
function nodesEmptiedBy(inventory: Inventory, step: Step): readonly string[] | undefined {
  if (step.kind !== 'action' || step.gates.length > 0 || !step.nodes) return undefined;
  const { action, flags, nodes } = step;
  const movesOnlyPods = action === 'cordon' || action === 'surge' || (action === 'drain' && flags?.ignoreDaemonsets === true);
  const isGroup = (name: string): boolean => findNode(inventory, name)?.name === name && findNode(inventory, name)!.count !== undefined;
  return movesOnlyPods && (nodes.role ?? nodes.labels) === undefined && !nodes.names.some(isGroup) ? nodes.names : undefined;
}

const keysWithNeeds = memoize(
  (inventory: Inventory): ReadonlySet<string> =>
    new Set(
      needsOf(inventory)
        .flatMap(({ providers, users }) => [...users, ...providers.flatMap((one) => ('workload' in one ? one.workload : []))])
        .map(workloadPath),
    ),
);

/** The part of a population that a plan of drains reaches. Any other plan gets all of it. */
export function sliceOf(whole: Population, plan: Plan): Population {
  const { inventory, workloads } = whole;
  const emptied = plan.steps.map((step) => nodesEmptiedBy(inventory, step));
  if (plan.course || !emptied.every((nodes) => nodes !== undefined)) return whole;
  const onNodes = affectedWorkloads(inventory, plan, new Map(emptied.flat().map((node) => [node, node])));
  return restrictToWorkloads(whole, [
    ...coreWorkloads(whole, plan),
    ...workloads.filter(({ key }) => keysWithNeeds(inventory).has(key)),
    ...onNodes.filter(({ ignoredByDrain, hostPorts }) => !ignoredByDrain || hostPorts !== undefined),
  ]);
}

/** Cluster DNS, webhook backends, add-ons, and the workloads that the plan names or whose placement is unknown. */
export function coreWorkloads({ inventory, workloads, services }: Population, plan: Plan): readonly WorkloadFacts[] {
  const webhookServices = new Set(inventory.webhooks?.map(({ service }) => service));
  const keys = new Set([
    ...installationsByWorkload(inventory).keys(),
    ...dependencyWorkloads(inventory),
    ...entranceWorkloads(inventory).map(workloadPath),
    ...affectedWorkloads(inventory, plan, new Map()).map(({ key }) => key),
    ...services.filter(({ key }) => webhookServices.has(key)).flatMap(({ behind }) => behind),
  ]);
  return workloads.filter(({ key, label }) => keys.has(key) || webhookServices.has(label));
}

export const servicesByWorkload = memoize((services: readonly ServiceFacts[]): ReadonlyMap<string, readonly ServiceFacts[]> => {
  const found = new Map<string, ServiceFacts[]>();
  for (const service of services) for (const key of service.behind) append(found, key, service);
  return found;
});

/** Keeps the wanted workloads, those their scheduling depends on, and those that share a Service, budget or host port with them. */
export function restrictToWorkloads(population: Population, wanted: readonly WorkloadFacts[]): Population {
  const chosen = withDependencies(allWorkloads(population.inventory), wanted);
  const services = new Set(chosen.flatMap(({ key }) => servicesByWorkload(population.services).get(key) ?? []));
  const keys = new Set([...chosen.map(({ key }) => key), ...[...services].flatMap(({ behind }) => behind)]);
  const budgets = new Set(population.workloads.filter(({ key }) => keys.has(key)).flatMap(({ budget }) => budget ?? []));
  const workloads = population.workloads.filter(
    ({ key, budget, hostPorts }) =>
      keys.has(key) ||
      (budget && budgets.has(budget)) ||
      (hostPorts && chosen.some((other) => conflictingHostPort(hostPorts, other.hostPorts))),
  );
  return { ...population, workloads, services: population.services.filter((service) => services.has(service)) };
}
