import type { NodeClass } from '../nodes/population.js';
import type { Component } from './clients/traits.js';
import type { StaleEpisode } from './stale-episodes.js';
import type { DetachedClients } from './detached-clients.js';

/** The connections of one component on one class of nodes. */
export interface FlowGroup {
  readonly component: Component;
  readonly nodeClass: NodeClass;
  /** Their path to the API. */
  readonly path: string;
  /** Indices into the flow table, for the clients that the current rolling step has not yet restarted and for those that it has. */
  readonly slots: readonly [fresh: number, restarted: number];
  /** The distribution over backends is an expected value, not a known one. */
  guessed: boolean;
}

/** The backends that new connections are distributed over. */
export interface FlowTargets {
  /** Their number, counting a weighted backend several times. */
  readonly count: number;
  /** Their indices as inclusive ranges, which makes the frequent `spread` fast. */
  readonly ranges: readonly (readonly [first: number, last: number])[];
}

/** Expected node counts below this are treated as zero. */
export const NEGLIGIBLE_NODES = 1e-9;

/** The table of all connections. It holds counts per group, so its cost depends on the numbers of classes and backends, not nodes. */
export interface Flows {
  readonly groups: readonly FlowGroup[];
  readonly groupOf: (slot: number) => FlowGroup;
  /** The groups of an individually simulated host. With undefined, those of group nodes. */
  readonly groupsOn: (host: string | undefined) => readonly FlowGroup[];
  readonly open: (component: Component, nodeClass: NodeClass, path: string) => FlowGroup;
  readonly connect: (slot: number, backend: string, weight: number) => void;
  /** Resolves backends to indices, once for many groups. */
  readonly targets: (backends: readonly string[]) => FlowTargets;
  /** Distributes the clients evenly over the targets, which must not be empty. */
  readonly spread: (clients: DetachedClients, targets: FlowTargets) => void;
  /** Parks clients that have no backend, without an episode. */
  readonly wait: (taken: DetachedClients) => void;
  /** Puts clients on the dead connection of an episode. */
  readonly addDead: (taken: DetachedClients, episode: StaleEpisode) => void;
  /** Removes the live connections to a backend, or to all backends if it is undefined. */
  readonly takeLive: (backend: string | undefined, wanted?: (group: FlowGroup) => boolean) => DetachedClients;
  readonly takeDead: (episode: StaleEpisode) => DetachedClients;
  readonly takeWaiting: () => DetachedClients;
  /** Transfers all live connections to another group. */
  readonly move: (from: FlowGroup, to: FlowGroup) => void;
  /** Removes a fraction of a slot's clients and returns their count. `lost` is called with the count that leaves each episode. */
  readonly takeShare: (slot: number, share: number, lost: (episode: StaleEpisode, weight: number) => void) => number;
  readonly size: (slot: number) => number;
  /** The size of both slots. */
  readonly total: (group: FlowGroup) => number;
  readonly isEmpty: (group: FlowGroup) => boolean;
  /** Moves all restarted clients back to the fresh slot. */
  readonly renew: (group: FlowGroup) => void;
  /** Expected node counts by backend, including dead connections. */
  readonly shares: (component: Component) => Map<string, number>;
  /** The backend with the most live connections of a component. Ties go to the first. */
  readonly fullest: (component: Component) => { readonly backend: string; readonly weight: number } | undefined;
}

/** The storage behind `Flows`. Group `i` has the slots `2i` and `2i + 1`. */
export interface FlowTable {
  readonly groups: FlowGroup[];
  readonly backends: string[];
  /** Live connections by slot and backend index. A row grows when backends are added. */
  readonly live: Float64Array[];
  /** Nodes without a connection, by slot. */
  readonly waiting: number[];
  /** Nodes on dead connections, by slot. A list is enough, because few episodes are open at once. */
  readonly dead: { readonly episode: StaleEpisode; nodes: Float64Array }[];
}
