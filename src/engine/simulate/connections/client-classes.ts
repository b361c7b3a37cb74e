import type { Balancer } from '../balancer/balancers.js';
import type { NodeClass } from '../nodes/population.js';
import type { ClientTraits, Component } from './clients/traits.js';
import { clientSignature } from './stale-episodes.js';
import type { FlowGroup } from './flows.js';
import type { Reloads } from '../balancer/reloads.js';
import type { Rotation } from '../balancer/rotation.js';
import { addDetached, type DetachedClients, noDetachedClients, type DetachedClientsBuilder } from './detached-clients.js';

/** Clients with the same behavior behind the same balancer process. */
export interface ClientClass {
  /** Undefined if their path has no balancer. */
  readonly balancer: Balancer | undefined;
  readonly client: ClientTraits;
  readonly clients: DetachedClients;
}

/** Groups clients by how they react to a lost connection. */
export interface ClientClassifier {
  readonly classify: (broken: DetachedClients) => readonly ClientClass[];
  /** Clears the cache after an upgrade or a reload. Clients are classified at every stop, but rarely change. */
  readonly invalidate: () => void;
}

/** `clientOf` returns the current traits of a node class's client. */
export function createClientClassifier(
  rotation: Rotation,
  reloads: Reloads,
  clientOf: (nodeClass: NodeClass, component: Component) => ClientTraits,
  groupOf: (slot: number) => FlowGroup,
): ClientClassifier {
  /** The signature of each class, by class index. */
  const signatures: string[] = [];
  const oldProcessIds = new Map<Balancer, number>();
  /** By slot. */
  let cache: { readonly client: ClientTraits; readonly old: Balancer | undefined; readonly kind: number }[] = [];
  function classOf(slot: number) {
    const group = groupOf(slot);
    const client = clientOf(group.nodeClass, group.component);
    const old = reloads.oldProcessOf(group);
    if (old && !oldProcessIds.has(old)) oldProcessIds.set(old, oldProcessIds.size);
    const id = `${group.path}|${old ? oldProcessIds.get(old) : ''}|${clientSignature(client)}`;
    const kind = signatures.indexOf(id);
    return (cache[slot] = { client, old, kind: kind < 0 ? signatures.push(id) - 1 : kind });
  }

  return {
    invalidate() {
      cache = [];
    },
    classify({ slots, weights }) {
      const grouped: (ClientClass & { readonly clients: DetachedClientsBuilder })[] = [];
      const byKind: (typeof grouped)[number][] = [];
      for (let at = 0; at < slots.length; at++) {
        const slot = slots[at]!;
        const { client, old, kind } = cache[slot] ?? classOf(slot);
        if (!byKind[kind])
          grouped.push((byKind[kind] = { balancer: old ?? rotation.named(groupOf(slot).path), client, clients: noDetachedClients() }));
        addDetached(byKind[kind].clients, slot, weights[at]!);
      }
      return grouped;
    },
  };
}
