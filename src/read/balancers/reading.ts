import type { LoadBalancer } from '../../model/inventory.js';
import type { Place } from '../../model/place.js';
import type { Json } from '../../model/values.js';
import type { Adapter, Fragment, Reading } from '../fragment.js';
import type { Cursor } from '../../model/cursor.js';
import type { Draft } from '../kubectl/draft.js';
import type { Notes } from '../notes.js';

/** What the `reader.ts` of a balancer exports. */
export interface BalancerReader {
  readonly adapters: readonly Adapter[];
  /** Rebuilds the fragments of its files that form one configuration, and returns the others unchanged. */
  readonly combine?: (fragments: readonly Fragment[]) => readonly Fragment[];
  /** Matches the API group of the custom resources that an adapter accepts. */
  readonly apiGroup?: RegExp;
}

/** What the `pods.ts` of a balancer exports. */
export interface PodBalancer {
  readonly vendor: string;
  /** Adds the instance that a pod spec runs, if any. */
  readonly read: (spec: Cursor, draft: Draft) => void;
  /** Combines the instances into balancers. */
  readonly join: (instances: readonly LoadBalancer[], controlPlane: ReadonlySet<string>) => LoadBalancer[];
  /** As for an add-on. */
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
