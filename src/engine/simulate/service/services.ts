import type { PodSet } from '../workload/pod-set.js';
import type { SelectedEndpoints } from './selected-endpoints.js';
import type { ServiceFacts } from './service-facts.js';

/** A Service and its pod sets in one run. */
export interface RunningService {
  readonly facts: ServiceFacts;
  readonly sets: readonly PodSet[];
  /** For the sets of which it selects only some pods. */
  readonly selected: ReadonlyMap<PodSet, SelectedEndpoints> | undefined;
}

/** The endpoints of each workload, as a client last saw them. */
export type EndpointsView = ReadonlyMap<PodSet, readonly string[]>;
