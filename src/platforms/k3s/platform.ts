import type { Platform } from '../platform.js';

/** RKE2 is built on the code of k3s. */
export const SHARED_WITH_RKE2 = {
  // k3s-io/k3s `pkg/cli/server/server.go`
  bundlesKubelet: true,
  // `pkg/daemons/control/deps/deps.go`, genClientCerts.
  localControllersSince: '1.20.0',
  // https://docs.k3s.io/architecture, "Fixed Registration Address"
  balancesOnEachNode: true,
  // https://docs.k3s.io/datastore/ha, https://docs.rke2.io/install/ha
  hasUntaintedServers: true,
  // https://docs.k3s.io/cli/certificate
  renewsCertificatesOnStart: true,
  // `pkg/etcd/member_controller.go`
  etcdMemberOfLostNode: 'leaves-with-node',
} as const satisfies Partial<Platform>;

export const k3s: Platform = {
  name: 'k3s',
  title: 'k3s',
  ...SHARED_WITH_RKE2,
  signs: { version: '+k3s' },
  // A server runs the API server, etcd, the controllers, kubelet and kube-proxy, and an agent the last two (https://docs.k3s.io/architecture).
  services: { k3s: 'both', 'k3s-server': 'servers', 'k3s-agent': 'agents' },
  bundlesKubeProxy: true,
  // https://docs.k3s.io/architecture, https://docs.k3s.io/cli/etcd-snapshot. The installer needs the options of the original
  // installation, so an upgrade is left to the operator.
  commands: {
    name: 'k3s',
    units: { server: 'k3s', agent: 'k3s-agent', embedsControlPlane: true },
    localKubectl: 'k3s kubectl',
    etcdSnapshot: 'k3s etcd-snapshot save',
  },
};
