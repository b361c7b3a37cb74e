import type { Service } from '../../../model/inventory.js';
import type { Place } from '../../../model/place.js';
import type { Selection } from './selection.js';

/** A Service whose pods the plan can affect. Cluster DNS is simulated separately. */
export interface ServiceFacts {
  /** namespace/name. */
  readonly key: string;
  readonly service: Service;
  /** The keys of its workloads. */
  readonly behind: readonly string[];
  readonly udp: boolean;
  /** externalTrafficPolicy Local. */
  readonly local: boolean;
  /** By the key of each workload of which it selects only some pods, such as a database's primary. */
  readonly selections: ReadonlyMap<string, Selection> | undefined;
  readonly place: Place;
}
