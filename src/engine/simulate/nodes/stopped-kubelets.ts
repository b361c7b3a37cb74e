import { memoize } from '../../../model/memoize.js';
import type { Place } from '../../../model/place.js';
import { RUNTIME_DOWN_THRESHOLD } from '../engine/timing.js';
import type { Batch } from '../plan/batches.js';

/** Kubelets that are stopped, or whose container runtime is, on nodes that stay up. Containers keep running unmanaged. */
export interface StoppedKubelets {
  readonly step: string;
  readonly at: number;
  readonly batch: Batch;
  /** The nodes on which they are still stopped: hosts by name, and group nodes as counts per class. */
  hosts: readonly string[];
  classes: Batch['classes'];
  /** How many are down at the same time, and for how many milliseconds each. */
  concurrent: number;
  readonly downtime: number;
  readonly place: Place;
  /** Set if this container runtime is down instead. The kubelets then report NotReady themselves. */
  readonly runtime?: string;
}

/** How long after the stop the nodes are NotReady, milliseconds. `grace`: the delay for missing heartbeats. */
export const notReadyAfter = ({ runtime }: StoppedKubelets, grace: number): number =>
  runtime === undefined ? grace : RUNTIME_DOWN_THRESHOLD;

const namesOf = memoize((hosts: readonly string[]): ReadonlySet<string> => new Set(hosts));

/** Whether the kubelet of a host cannot terminate pods now. */
export const isKubeletStopped = (stops: readonly StoppedKubelets[], host: string): boolean =>
  stops.some(({ hosts }) => namesOf(hosts).has(host));
