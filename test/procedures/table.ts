/** Documented procedures on healthy clusters, with all that may keep them from a clean verdict. The labels are model-labelled. */
import type { Cluster } from './files.js';
import { allAtOnce, replacing, type Twin, withoutLines } from './twins.js';

/** The warnings and errors that remain, as the reason for each rule. */
export interface Remaining {
  readonly harms?: Readonly<Record<string, string>>;
  /** Known failures: harms that are reported, and are not real. */
  readonly falseAlarms?: Readonly<Record<string, string>>;
  readonly doubts?: Readonly<Record<string, string>>;
}

export interface Procedure extends Remaining {
  /** A file in `scripts/`, which cites its source. */
  readonly script: string;
  readonly cluster: Cluster;
  readonly twin: Twin;
}

const NO_QUORUM = 'outage/etcd-no-quorum';
const NO_API = 'outage/api-unavailable';

const SLOW_BALANCER = {
  [NO_API]: 'The documented HAProxy needs three checks, 10s apart, to notice a stopped server, and does not redispatch.',
};
const ONE_DNS_POD = {
  'outage/dns-resolution': 'The cluster has one CoreDNS pod, which the drain evicts before its replacement is Ready.',
  'dns/no-lameduck': 'That pod stops answering before it has left the Service rules.',
};
const AGENT_BALANCER = {
  'outage/node-not-ready':
    'If a server stops abruptly, a kubelet needs 45s to notice, and the load balancer of its agent then tries that server for 10s (rancher/rke2#6376).',
};

const UNCHECKED = { 'plan/no-wait': 'The source is written for a person. As a loop, it goes on after a kubelet that does not start.' };

export const PROCEDURES: readonly Procedure[] = [
  {
    script: 'kubeadm-minor-upgrade',
    cluster: 'kubeadm',
    harms: UNCHECKED,
    twin: withoutLines('kubectl drain', 'upgrade/kubelet-in-place'),
  },
  { script: 'kubeadm-patch-upgrade', cluster: 'kubeadm', harms: UNCHECKED, twin: withoutLines('kubectl uncordon', 'outage/drain-blocked') },
  {
    script: 'kubeadm-upgrade-by-node',
    cluster: 'kubeadm',
    harms: UNCHECKED,
    twin: replacing('a worker before the last servers', 'cp-2 cp-3 worker-1', 'worker-1 cp-2 cp-3', 'kubelet/newer-than-apiserver'),
  },
  {
    script: 'kubespray-order',
    cluster: 'kubeadm',
    twin: withoutLines('kubectl drain', 'upgrade/kubelet-in-place'),
    harms: {
      'kubelet/newer-than-apiserver': 'Each new kubelet of a server reaches an older API server, as in kubernetes#127316.',
      'plan/wrong-order': 'That order is the cause.',
      'plan/no-wait': 'Nothing checks a node after its kubelet is upgraded.',
    },
  },
  { script: 'kubeadm-certificates', cluster: 'kubeadm', twin: withoutLines('sudo mv', 'certificate/renewed-not-loaded') },
  {
    script: 'kubeadm-replace-server',
    cluster: 'kubeadm',
    twin: replacing('no reset', 'kubeadm reset --force', 'poweroff', 'etcd/dead-member-listed'),
  },
  { script: 'reboot', cluster: 'kubeadm', twin: withoutLines('kubectl drain', 'outage/service-unreachable') },
  {
    script: 'reboot',
    cluster: 'k3s',
    twin: allAtOnce(NO_QUORUM),
    harms: { ...SLOW_BALANCER, ...ONE_DNS_POD, ...AGENT_BALANCER },
  },
  {
    script: 'reboot',
    cluster: 'rke2',
    twin: withoutLines('while|until|kubectl wait', NO_QUORUM),
    harms: { ...SLOW_BALANCER, ...AGENT_BALANCER },
  },
  {
    script: 'k3s-upgrade',
    cluster: 'k3s',
    twin: allAtOnce(NO_QUORUM),
    harms: { 'upgrade/regression': 'The kubelet of 1.36.2 leaks memory, and the version data has no later k3s.' },
  },
  {
    script: 'k3s-certificates',
    cluster: 'k3s',
    twin: allAtOnce(NO_QUORUM),
    harms: {
      ...SLOW_BALANCER,
      'outage/node-not-ready': 'The undrained node of the only CoreDNS pod is NotReady if k3s stays down for the grace period.',
      'outage/dns-resolution': 'That pod then leaves the endpoints.',
    },
  },
  {
    script: 'rke2-upgrade',
    cluster: 'rke2',
    twin: replacing('agents first', /^(for node in cp[\s\S]*?^done\n)([\s\S]*)/m, '$2$1', 'kubelet/newer-than-apiserver'),
  },
  {
    script: 'rke2-certificates',
    cluster: 'rke2',
    twin: withoutLines('systemctl start', 'outage/node-not-ready'),
  },
  { script: 'talos-upgrade', cluster: 'talos', twin: allAtOnce(NO_QUORUM) },
  {
    script: 'talos-kubernetes-upgrade',
    cluster: 'talos',
    twin: replacing('a skipped minor version', '1.36.3', '1.37.3', 'control-plane/skipped-minor'),
  },
  { script: 'talos-reboot', cluster: 'talos', twin: replacing('no drain and no wait', /--drain\n.*/, '--wait=false', NO_QUORUM) },
  { script: 'talos-defragment', cluster: 'talos', twin: allAtOnce(NO_API) },
  {
    script: 'talos-replace-server',
    cluster: 'talos',
    twin: replacing('the member does not leave', ' reset', ' reset --graceful=false', 'plan/gate-never-holds'),
  },
  { script: 'etcd-defragment-stacked', cluster: 'kubeadm', twin: allAtOnce(NO_API) },
  {
    script: 'etcd-defragment-cluster',
    cluster: 'external-etcd',
    twin: replacing(
      'all hosts at once',
      'ssh etcd-1 etcdctl defrag --cluster',
      'for i in 1 2 3; do ssh etcd-$i etcdctl defrag & done; wait',
      NO_API,
    ),
  },
  {
    script: 'etcd-upgrade',
    cluster: 'external-etcd',
    twin: allAtOnce(NO_QUORUM),
  },
  {
    script: 'etcd-replace-member',
    cluster: 'external-etcd',
    twin: replacing('another member is stopped', 'etcd-3 sudo systemctl stop', 'etcd-2 sudo systemctl stop', NO_QUORUM),
  },
];

export interface Maintenance extends Remaining {
  readonly cluster: Cluster;
  /** The arguments of `waves`. */
  readonly work: readonly string[];
  /** The order fails `lint`, so no plan or script is emitted. */
  readonly isRefused?: true;
}

export const MAINTENANCES: readonly Maintenance[] = [
  { cluster: 'kubeadm', work: ['--reboot'] },
  { cluster: 'kubeadm', work: ['--run-on-node', 'apt-get -y upgrade', '--reboot'] },
  { cluster: 'kubeadm', work: ['--to', '1.36.3'] },
  { cluster: 'external-etcd', work: ['--reboot'] },
  { cluster: 'k3s', work: ['--reboot'], harms: { ...SLOW_BALANCER, ...ONE_DNS_POD }, isRefused: true },
  { cluster: 'rke2', work: ['--reboot'], harms: { ...SLOW_BALANCER, ...AGENT_BALANCER } },
  { cluster: 'rke2', work: ['--to', '1.36.3+rke2r1'] },
  { cluster: 'talos', work: ['--reboot'] },
];
