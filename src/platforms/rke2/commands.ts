import type { Site } from '../../model/site.js';
import type { Command } from '../../kubernetes/platforms/command.js';
import { nodeReady, onNode, systemctl } from '../../procedure/node-commands.js';
import { etcdctlWithCertificates, type PlatformCommands, type UpgradeRequest } from '../../kubernetes/platforms/commands.js';

const UNITS = { server: 'rke2-server', agent: 'rke2-agent' };

/** https://docs.rke2.io/upgrades/manual_upgrade */
function upgrade({ step, node, target, version, build }: UpgradeRequest, site: Site): Command[] | undefined {
  if (!/^\+rke2r\d+$/.test(build) || node === '' || !/^(?:kubernetes$|kubelet|rke2)/.test(target)) return undefined;
  const [release, type] = [`v${version}${build}`, site.servers.includes(node) ? 'server' : 'agent'] as const;
  const installer = `curl -sfL https://get.rke2.io | INSTALL_RKE2_VERSION=${release} INSTALL_RKE2_TYPE=${type} sh -`;
  return [onNode(`Install RKE2 ${release}`, `bash -o pipefail -c '${installer}'`), systemctl('restart', UNITS[type]), nodeReady(step)];
}

export const rke2Commands: PlatformCommands = {
  name: 'rke2',
  units: UNITS,
  localKubectl: '/var/lib/rancher/rke2/bin/kubectl --kubeconfig=/etc/rancher/rke2/rke2.yaml',
  hasEtcdPods: true,
  // k3s-io/k3s `pkg/daemons/control/deps/deps.go`, CreateRuntimeCertFiles, in the data directory of RKE2
  etcdctl: etcdctlWithCertificates('/var/lib/rancher/rke2/server/tls/etcd', 'server-ca', 'server-client'),
  // https://docs.rke2.io/datastore/backup_restore
  etcdSnapshot: 'rke2 etcd-snapshot save',
  upgrade,
};
