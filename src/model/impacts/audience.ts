/** Who feels an outage. Findings of one severity are read in this order. */
import { list } from '../list.js';
import type { ImpactKind } from './kinds.js';

/**
 * Who uses a Service. `external`: clients outside the cluster, cluster DNS or the API, directly or through other workloads. `dependents`:
 * something is known to rely on it, or it holds data. `internal`: unknown clients in the cluster. No user feels the rest: `metrics` serves
 * only scrapers, `controller` belongs to a controller, and `peers` lets replicas find one of their own.
 */
export type Audience = 'external' | 'dependents' | 'internal' | 'metrics' | 'controller' | 'peers';

interface Felt {
  readonly kind: ImpactKind;
  readonly audience?: Audience;
}

const [LOSS, PUBLIC, RELIED_ON, OTHER, BACKGROUND] = [0, 1, 2, 3, 4];

const BY_AUDIENCE: Readonly<Record<Audience, number>> = {
  external: PUBLIC,
  dependents: RELIED_ON,
  internal: OTHER,
  metrics: BACKGROUND,
  controller: BACKGROUND,
  peers: BACKGROUND,
};

const BY_KIND: Readonly<Record<ImpactKind, number>> = {
  'irreversible-loss': LOSS,
  'dns-resolution': PUBLIC,
  'pod-network': PUBLIC,
  'api-unavailable': PUBLIC,
  'api-overloaded': PUBLIC,
  'etcd-no-quorum': PUBLIC,
  'admission-refused': PUBLIC,
  'service-unreachable': RELIED_ON,
  'service-routing-stale': RELIED_ON,
  'data-unavailable': RELIED_ON,
  'dependency-down': RELIED_ON,
  'dependency-unavailable': RELIED_ON,
  'workload-no-majority': RELIED_ON,
  'node-not-ready': RELIED_ON,
  'client-disconnected': RELIED_ON,
  'client-stale': OTHER,
  'pod-eviction': OTHER,
  'pods-pending': OTHER,
  'workload-below-budget': OTHER,
  'drain-blocked': OTHER,
  'drain-failed': OTHER,
};

const rankOf = ({ kind, audience }: Felt): number => (audience ? BY_AUDIENCE[audience] : BY_KIND[kind]);

/** The rank of the most widely felt impact, lowest first: irreversible loss; external clients, DNS and the API; what others rely on. */
export const feltRank = (impacts: readonly Felt[]): number => impacts.reduce((best, one) => Math.min(best, rankOf(one)), BACKGROUND);

/** Whether a `feltRank` is that of clients outside the cluster, of DNS or of the API. */
export const isWidelyFelt = (rank: number): boolean => rank <= PUBLIC;

type Harm = Felt & { readonly fraction: number; readonly alone?: true };

/** A Service that keeps some endpoints comes after those that are relied on and lose all. Among equals, avoidable harm comes first. */
const harmOf = (one: Harm): number =>
  rankOf(one) + (one.kind === 'service-unreachable' && one.fraction < 1 ? 1.5 : 0) + (one.alone ? 0.1 : 0);

/** Orders the victims of an outage, lowest first. */
export const harmRank = (impacts: readonly Harm[]): number => impacts.reduce((best, one) => Math.min(best, harmOf(one)), 2 * BACKGROUND);

/** Whether no user feels it. */
export const isBackground = (impact: Felt): boolean => rankOf(impact) === BACKGROUND;

const BACKGROUND_USES = [
  ['metrics', 'metrics'],
  ['controller', 'a background controller'],
  ['peers', 'peer discovery'],
] as const;

/** What the Services are for whose outages no user feels, as a noun phrase. */
export const backgroundUses = (impacts: readonly Felt[]): string =>
  list(
    BACKGROUND_USES.flatMap(([use, words]) => (impacts.some(({ audience }) => audience === use) ? words : [])),
    'or',
  );
