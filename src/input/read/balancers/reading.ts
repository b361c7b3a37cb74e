import type { LoadBalancer } from '../../../model/inventory.js';
import type { Place } from '../../../model/place.js';
import type { Json } from '../../../model/values.js';
import type { Adapter, Fragment, Reading } from '../fragment.js';
import type { Cursor } from '../../../model/cursor.js';
import type { Draft } from '../kubectl/draft.js';
import type { Notes } from '../notes.js';
import type { AddressLease } from '../../../model/cluster-object.js';
import type { ResourceRequest } from '../../../model/resource.js';

/** What the `reader.ts` of a balancer exports. */
export interface BalancerReader {
  readonly adapters: readonly Adapter[];
  /** Merges the fragments of files that together form one configuration, and returns other fragments unchanged. */
  readonly combine?: (fragments: readonly Fragment[]) => readonly Fragment[];
  /** Matches the API group of the custom resources that an adapter accepts. */
  readonly apiGroup?: RegExp;
}

/** What the `pods.ts` of a balancer exports. */
export interface PodBalancer {
  readonly vendor: string;
  /** Adds the instance that a pod spec runs, if any. */
  readonly read: (spec: Cursor, draft: Draft) => void;
  /** Whether a pod spec runs an instance for the API, or has unknown settings that may make it one. */
  readonly mayFrontApi: (spec: Cursor) => boolean;
  /** The Lease through which a pod spec holds the addresses of Services, if any. */
  readonly addressLease?: (spec: Cursor) => AddressLease | undefined;
  /** The fields of other objects that the balancer reads. */
  readonly requests?: readonly ResourceRequest[];
  /** Combines the instances into balancers. */
  readonly join: (instances: readonly LoadBalancer[], controlPlane: ReadonlySet<string>) => LoadBalancer[];
  /** The `args` and `env` that a snapshot keeps of a container. Undefined for unrelated images. */
  readonly containerSettings: (container: Json, image: string) => Json | undefined;
}

export const balancerFragment = (format: string, at: Place, loadBalancers: readonly LoadBalancer[], notes: Notes): Fragment => ({
  format,
  authority: 'dumped',
  at,
  loadBalancers,
  beliefs: notes.beliefs(),
  problems: notes.findings(),
});

export const readingOf = (fragment: Fragment): Reading => ({ fragments: [fragment], plans: [], problems: [], invalid: false });
