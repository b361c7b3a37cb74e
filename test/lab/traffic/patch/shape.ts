/** The seeded clusters of the lab for patching. */
import { EDGE_NODES, NODES, SERVERS } from '../network.js';
import { wellBuiltOf, type Workload, workloadOf } from '../workloads.js';

export const PROGRAMS = ['kubeadm', 'etcdctl', 'coredns', 'traefik', 'haproxy', 'socat', 'curl', 'pkill', 'xtables-nft-multi'];

export interface Shape {
  readonly servers: readonly string[];
  readonly workers: readonly string[];
  /** Tainted nodes for the ingress. Without any, the ingress shares the workers. */
  readonly edge: readonly string[];
  readonly ingress: 'Deployment' | 'DaemonSet';
  readonly port: 'node port' | 'host port';
  readonly reboot: 'orderly' | 'power cut';
  /** The input lets the script take a control-plane node out of HAProxy too. */
  readonly leavesApiBalancer?: boolean;
  readonly workloads: readonly Workload[];
  /** The path of kube-proxy 1.18, for the published incident. The load balancer then keeps dead connections. */
  readonly oldKubeProxy?: string;
}

/** A plain loop, the script of `waves --prepare`, that script after the patches of `fix`, or the steps of `examples/master-reboot`. */
export type Way = 'plain' | 'script' | 'fix' | 'original';

export interface Job {
  readonly shape: Shape;
  readonly way: Way;
  /** The nodes to patch. */
  readonly nodes: readonly string[];
  readonly folder: string;
}

export const nodesOf = ({ workers, edge, servers }: Shape) => [...workers, ...edge, ...servers];
export const membersOf = ({ workers, edge }: Shape) => (edge.length > 0 ? edge : workers);

/** The slow requests of the clients take this long. A clean shutdown finishes them. */
export const SLOW_SECONDS = 8;

/** A probe's default timeout of one second would measure the load of this machine. */
const adapted = ({ probe, ...workload }: Workload): Workload => ({
  ...workload,
  policy: 'Cluster',
  probe: probe && { ...probe, timeoutSeconds: 5 },
});

export const cleanWorkloadOf = (seed: number): Workload =>
  adapted({ ...wellBuiltOf(seed), replicas: 2, budget: { maxUnavailable: 1 }, stopSeconds: SLOW_SECONDS + 2, graceSeconds: undefined });

/** Any four consecutive seeds have each kind of ingress, and any six each pair of placement and reboot. */
export const shapeOf = (seed: number): Shape => ({
  servers: SERVERS,
  workers: NODES,
  edge: seed % 3 === 0 ? EDGE_NODES : [],
  ingress: seed & 2 ? 'DaemonSet' : 'Deployment',
  port: (seed + 1) & 2 ? 'host port' : 'node port',
  reboot: seed & 1 ? 'orderly' : 'power cut',
  leavesApiBalancer: seed % 3 === 2,
  workloads: [cleanWorkloadOf(seed * 100), ...[1, 2, 3].map((index) => adapted(workloadOf(seed * 100 + index)))],
});

export const incidentWith = (oldKubeProxy: string): Shape => ({
  ...shapeOf(4),
  workers: NODES.slice(0, 2),
  workloads: [cleanWorkloadOf(400)],
  oldKubeProxy,
});
