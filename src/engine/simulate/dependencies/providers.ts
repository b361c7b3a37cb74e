/** Whether the nodes or pods behind a need are down. */
import type { When } from '../../../model/edge.js';
import { nodeId, nameOfEntity } from '../../../kubernetes/dependencies/entity.js';
import type { Provider, ResolvedNeed } from '../../../kubernetes/dependencies/needs.js';
import { workloadKey } from '../../../kubernetes/dependencies/start-dependency.js';
import type { Inventory } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import type { Cause } from '../../../model/timeline.js';
import { type Machine, type Machines, describeStop } from '../nodes/machines.js';
import type { ServiceFacts } from '../service/service-facts.js';
import { originalPodName } from '../workload/pod-names.js';
import type { PodSet, Workloads } from '../workload/pod-set.js';

export interface ProviderContext {
  readonly inventory: Inventory;
  readonly workloads: Workloads;
  readonly services: readonly ServiceFacts[];
  readonly machines: Machines;
}

export interface ProviderState {
  /** What is needed, in messages. */
  readonly name: string;
  readonly sets: readonly PodSet[];
  readonly isDown: () => boolean;
  readonly causes: () => readonly Cause[];
  /** Marks the downtime of a single node or pod, which no plan avoids. */
  readonly alone: () => { readonly alone?: true };
}

interface One extends Pick<ProviderState, 'isDown' | 'causes'> {
  readonly set?: PodSet;
  readonly copies: () => number;
}

/** What running pods need of a retired node is reported as a stale reference instead. */
function ofMachine(machine: Machine, when: When): One {
  const { name, isServer } = machine.host;
  return {
    isDown: () =>
      !machine.up && !!machine.stop && machine.stop.process === undefined && !(when === 'run' && machine.stop.gone && !isServer),
    causes: () => [
      {
        at: machine.stop!.at,
        ...(isServer && { code: 'external-server' as const }),
        event: describeStop(name, machine.stop!),
        nodes: [name],
        place: machine.stop!.place,
      },
    ],
    copies: () => 1,
  };
}

function ofPods(set: PodSet, names: readonly string[] | undefined): One {
  const hasNamedPod = (): boolean => set.pods.some((pod) => pod.alive && !pod.terminating && names!.includes(originalPodName(pod)));
  return {
    set,
    isDown: () => (names ? !hasNamedPod() : set.healthy() === 0),
    causes: () => [...set.losses(), ...set.waits()],
    copies: () => names?.length ?? set.facts.replicas,
  };
}

/** The outage of a workload's own Service already names what relies on the workload. */
function hasOwnService({ inventory, services }: ProviderContext, provider: Provider): boolean {
  if ('node' in provider || provider.pods) return false;
  const key = workloadKey(inventory, provider.workload);
  return services.some(({ behind, selections }) => !selections && behind.length === 1 && behind[0] === key);
}

function nameOf({ target, providers }: ResolvedNeed): string {
  const nodes = providers.flatMap((one) => ('node' in one ? one.node : []));
  if (target.startsWith('Address ')) return nameOfEntity(target).name;
  if (nodes.length > 0) return nodeId(firstOf(nodes, 3));
  const pods = providers.flatMap((one) => ('pods' in one ? (one.pods ?? []) : []));
  return pods.length > 0 ? `${firstOf(pods, 3)} of ${target}` : target;
}

/** Undefined if the plan does not reach one of the providers, or if they are down before it begins. */
export function watchProviders(context: ProviderContext, sets: ReadonlyMap<string, PodSet>, need: ResolvedNeed): ProviderState | undefined {
  const { inventory, machines } = context;
  if (need.edge.when === 'run' && need.providers.every((provider) => hasOwnService(context, provider))) return undefined;
  const all = need.providers.flatMap((provider): One[] => {
    const machine = 'node' in provider && machines.get(provider.node);
    if (machine) return [ofMachine(machine, need.edge.when)];
    const set = 'workload' in provider && sets.get(workloadKey(inventory, provider.workload));
    return set ? [ofPods(set, provider.pods)] : [];
  });
  const isDown = (): boolean => all.every((one) => one.isDown());
  if (all.length < need.providers.length || isDown()) return undefined;
  return {
    name: nameOf(need),
    sets: all.flatMap(({ set }) => set ?? []),
    isDown,
    causes: () => all.flatMap(({ causes }) => causes()),
    alone: () => (all.length === 1 && all[0]!.copies() === 1 ? { alone: true } : {}),
  };
}
