/** Detects clients whose watches are stale. */
import type { Inventory } from '../../../model/inventory.js';
import type { Cause } from '../../../model/timeline.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import type { Component } from '../connections/clients/traits.js';
import type { Connections } from '../connections/connections.js';
import type { StaleEpisode } from '../connections/stale-episodes.js';
import { usesLocalApiserver } from '../control-plane/local-apiserver.js';
import type { World } from '../engine/world.js';
import type { Population } from '../nodes/population.js';
import type { Observer } from './observer.js';
import { type StaleKubelets, watchStaleKubelets } from './stale-kubelets.js';
import { type StaleServiceRules, watchStaleServiceRules } from './stale-service-rules.js';
import { type StaleWatchClass, staleWatchClass } from './stale-watch-class.js';

/** The impacts of clients on a dead connection, from the start of an episode to its end. */
export interface StaleClients {
  readonly of: StaleWatchClass;
  readonly kubelets: StaleKubelets;
  readonly rules: StaleServiceRules;
  readonly onStale: (episode: StaleEpisode) => void;
  readonly recovered: (episode: StaleEpisode, why: Cause) => void;
}

/** The impacts that end when a client of this component recovers. */
const kindsOf = (component: Component): readonly ImpactKind[] =>
  component === 'kube-proxy'
    ? ['dns-resolution', 'service-routing-stale']
    : component === 'kubelet'
      ? ['node-not-ready', 'pod-eviction']
      : ['client-stale'];

/** The parts of the world that exist before its connections, which report to these watchers. */
type ClusterParts = Pick<
  World,
  'before' | 'inventory' | 'population' | 'rotation' | 'clock' | 'lifecycle' | 'workloads' | 'services' | 'ledger' | 'assume'
>;

export function watchStaleClients(world: ClusterParts, connections: () => Connections): StaleClients {
  const { before, inventory, population, rotation, clock, lifecycle, workloads, services, ledger, assume } = world;
  const of = staleWatchClass(population, rotation);
  const kubelets = watchStaleKubelets(connections, of, clock, ledger, lifecycle, population.classes);
  const rules = watchStaleServiceRules(connections, of, workloads, services, inventory, ledger);
  return {
    of,
    kubelets,
    rules,
    onStale(episode) {
      kubelets.onStale(episode);
      const { client } = episode;
      if (client.component === 'kubelet' && episode.backend === episode.balancer)
        assumeThroughBalancer(before, population, episode.balancer, assume);
      // A kubelet that closes its connections after a failed heartbeat does not depend on the health check.
      if (client.checkMayHang && !client.closeAll && !episode.disconnected)
        assume({
          fact: `whether the health check of ${client.name} ${client.version ?? ''} can hang`,
          assumed: 'it cannot: that requires a full send buffer, which a read-only client never has',
          why: 'golang/go#48810, fixed in 1.21.8, 1.22.5 and 1.23.1, makes it possible',
          place: client.place,
        });
    },
    recovered(episode, why) {
      for (const kind of kindsOf(episode.component)) ledger.state(kind, of.keyOf(episode), null, why);
      kubelets.recovered(episode, why);
      rules.recovered(episode, why);
    },
  };
}

/** Reports the assumption that control-plane kubelets depend on a failed load balancer, if that is unknown. */
function assumeThroughBalancer(inventory: Inventory, { hosts }: Population, balancer: string, assume: World['assume']): void {
  if (![...hosts.values()].some(({ controlPlane, node }) => controlPlane && usesLocalApiserver(inventory, node) === undefined)) return;
  assume({
    fact: `whether control-plane kubelets depend on ${balancer} to reach the API`,
    assumed: 'they do, like the other kubelets',
    why: 'ControlPlaneKubeletLocalMode is not specified; kubeadm enables it since 1.33, and such nodes stay Ready without the load balancer',
    place: { file: inventory.at.file, pointer: `${inventory.at.pointer}/spec/controlPlane` },
  });
}

/** The inventory's other API clients that are on a stale watch. */
export function observeWatchers({ population, connections, ledger }: World, of: StaleWatchClass): Observer | undefined {
  if (population.classes.every(({ others }) => others.length === 0)) return undefined;
  return () => {
    for (const episode of connections.episodes()) {
      if (!episode.component.startsWith('client/')) continue;
      ledger.state('client-stale', of.keyOf(episode), {
        class: of.classOf(episode),
        nodes: episode.weight,
        exact: episode.exact,
        exposure: episode.client.guessed,
        target: episode.client.name,
        causes: episode.causes,
      });
    }
  };
}
