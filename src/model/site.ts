import type { LoadBalancer, Member } from './inventory.js';

export type SiteMember = Pick<Member, 'name' | 'node' | 'address' | 'port' | 'state' | 'fullPath' | 'routeDomain'>;
export type SiteBalancer = Pick<LoadBalancer, 'name' | 'vendor' | 'fronts' | 'pool' | 'hosts' | 'adminSocket' | 'managedBy'> & {
  readonly members: readonly SiteMember[];
};

/** A workload or one of its pods. */
export interface SiteWorkload {
  /** Its name in the plan. */
  readonly reference: string;
  readonly namespace: string;
  /** As kubectl takes it: `deployment/web`. */
  readonly object: string;
  /** Set if the plan names one of its pods. */
  readonly pod?: string;
  /** A label selector for its pods. */
  readonly selector?: string;
  readonly replicas?: number;
  /** Its update strategy is OnDelete. */
  readonly isOnDelete?: true;
  /** The flags that `kubectl rollout restart` needs, each after a space. */
  readonly restartFlags?: string;
  /** The least timeout of a wait for its rollout. */
  readonly rolloutMinutes?: number;
}

/** What the commands of a plan depend on. Plain data, so that a timeline can carry it. */
export interface Site {
  /** The name of the platform whose commands operate the nodes, `managed`, or `other` for only kubectl and ssh. */
  readonly platform: string;
  /** The control-plane nodes. */
  readonly servers: readonly string[];
  readonly apiPort: string;
  /** The API servers may answer `/readyz` only with credentials. */
  readonly refusesAnonymous?: true;
  /** `pods`: static Pods named `etcd-NODE`. `external`: services on `etcdHosts`. `embedded`: reached only through each API server. */
  readonly etcd: 'pods' | 'external' | 'embedded';
  /** Nothing shows whether etcd runs in Pods or as a service, or where its certificates are. */
  readonly isEtcdAssumed?: true;
  readonly etcdHosts: readonly string[];
  /** The machines that are not nodes: those of etcd and of load balancers. */
  readonly otherHosts: readonly string[];
  /** Of the nodes that are reached by address. */
  readonly addresses: readonly (readonly [node: string, address: string])[];
  /** The nodes that were cordoned before the plan, which a rollback leaves so. */
  readonly cordoned: readonly string[];
  /** For a drain step without flags. */
  readonly drainFlags: Readonly<Record<string, true>>;
  /** The API version of an Eviction. */
  readonly evictionVersion: string;
  /** The package manager, if all nodes have the same and the installer uses it. */
  readonly packages?: 'apt' | 'dnf';
  /** The control-plane node that the plan upgrades first. */
  readonly firstUpgraded?: string;
  readonly kubeProxyMode?: string;
  readonly balancers: readonly SiteBalancer[];
  /** The ids of the steps whose own command runs on the operator's machine, and not on their nodes. */
  readonly localSteps: readonly string[];
  /** Those that the plan names. */
  readonly workloads: readonly SiteWorkload[];
}

/** An object whose uid tells a cluster from any other. */
export interface ClusterIdentity {
  /** As `KIND/NAME`. */
  readonly object: string;
  readonly uid: string;
}
