import type { Place } from './place.js';

/**
 * `Kind namespace/name`, or `Kind name` without a namespace. The kind of a custom resource includes its group. Besides the kinds of
 * Kubernetes there are Address, NodeLabel, LoadBalancer, Registry, Release (Helm), Addon (managed), Component, HostMount and the two
 * webhook kinds.
 */
export type EntityId = string;

export interface EntityName {
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
}

/** When something is needed: to start a pod, while it runs, to stop it, or to serve a request to the Kubernetes API. */
export type When = 'start' | 'run' | 'stop' | 'request';

/** When a starting pod needs a dependency: every time, without a cached image, on another node than before, or on a new machine. */
export type Need = 'always' | 'uncached' | 'moved' | 'new-node';

/**
 * A `reference` needs a ConfigMap, Secret, ServiceAccount or class. A `selection` needs the pods of a Service, and a `route` its Services.
 * An `api-extension` is a webhook, APIService or CustomResourceDefinition, and an `api-endpoint` the client's own address of the API.
 * An `address` is a host that a variable, argument or ConfigMap names. A `policy` is a connection that a NetworkPolicy governs.
 */
export const EDGE_TYPES = [
  'reference',
  'storage',
  'placement',
  'selection',
  'route',
  'api-extension',
  'api-endpoint',
  'address',
  'registry',
  'cni',
  'csi',
  'policy',
  'owner',
  'declared',
] as const;

/** What an edge was derived from. An `owner` edge carries removal and change, but not downtime. */
export type EdgeType = (typeof EDGE_TYPES)[number];

/** `from` needs `to`. */
export interface Edge {
  readonly from: EntityId;
  readonly to: EntityId;
  readonly type: EdgeType;
  readonly when: When;
  /** `stated`: Kubernetes or an operator defines it, or the user declared it. `inferred`: a value matched; at most a warning. */
  readonly basis: 'stated' | 'inferred';
  /** The field or rule that it rests on, such as `env DB_URL`. Never a value. */
  readonly via: string;
  readonly place: Place;
  /** `from` works without `to`. */
  readonly optional?: true;
  /** A number, or the name of a port of `to`. */
  readonly port?: number | string;
  /** Edges with the same `from` and `anyOf` are alternatives: one of them is enough. */
  readonly anyOf?: string;
  /** The names of the pods of `from`, or of `to`, that it is limited to. */
  readonly fromPods?: readonly string[];
  readonly toPods?: readonly string[];
  /** Set on the start edges that the simulation waits for. */
  readonly need?: Need;
  /** Why the need is not met even now: a port that does not exist, a NetworkPolicy that denies it. */
  readonly problem?: string;
}

/** What an edge rests on, for messages. */
export const describeBasis = ({ basis, via }: Edge): string => (basis === 'inferred' ? `inferred from ${via}` : via);
