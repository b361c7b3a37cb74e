/** Upgrades, where the platform has one way to do them. */
import { isAllOfKubernetes } from '../platforms/components.js';
import type { ActionStep } from '../model/plan.js';
import type { Site } from '../model/site.js';
import { byHand, type Command, NODE, shellWord } from './command.js';
import { nodeReady } from './hosts.js';
import { systemctl, unitOf } from './services.js';
import { addressOf } from './site.js';

const onNode = (title: string, text: string): Command => ({ title: `${title} on ${NODE}`, text, host: NODE });

type Packages = NonNullable<Site['packages']>;

/** pkgs.k8s.io has a repository for each minor version. */
function repository(packages: Packages, version: string): Command[] {
  const minor = version.replace(/\.\d+$/, '');
  const file = packages === 'apt' ? '/etc/apt/sources.list.d/kubernetes.list' : '/etc/yum.repos.d/kubernetes.repo';
  const select = onNode(`Select the packages of ${minor}`, `sed -i 's,/v1[.][0-9]*/,/v${minor}/,' ${file}`);
  return packages === 'apt' ? [select, onNode('Update the package lists', 'apt-get update')] : [select];
}

/** https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-linux-nodes */
function install(packages: Packages, name: string, version: string): Command[] {
  const title = `Install ${name} ${version}`;
  if (packages === 'dnf') return [onNode(title, `yum install -y '${name}-${version}-*' --disableexcludes=kubernetes`)];
  return [
    onNode(title, `apt-get install -y --allow-change-held-packages '${name}=${version}-*'`),
    onNode(`Hold ${name}`, `apt-mark hold ${name}`),
  ];
}

/** https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade */
function withKubeadm(step: ActionStep, site: Site, node: string, version: string): Command[] | undefined {
  const [{ component }, { packages }] = [step, site];
  const isWhole = isAllOfKubernetes(component);
  if (packages === undefined || node === '' || !(isWhole || component === 'control-plane' || component === 'kubelet')) return undefined;
  const upgrade = node === site.firstUpgraded ? `kubeadm upgrade apply -y v${version}` : 'kubeadm upgrade node';
  const kubeadm = [...install(packages, 'kubeadm', version), onNode('Run kubeadm upgrade', upgrade)];
  const restart = [onNode('Reload systemd', 'systemctl daemon-reload'), systemctl('restart', 'kubelet'), nodeReady(step)];
  return [
    ...repository(packages, version),
    // On a control-plane node, kubeadm would upgrade the control plane too.
    ...(component === 'kubelet' && site.servers.includes(node) ? [] : kubeadm),
    ...(component === 'control-plane' ? [] : [...install(packages, 'kubelet', version), ...restart]),
  ];
}

function withRke2(step: ActionStep, site: Site, node: string, release: string): Command[] {
  const isServer = site.servers.includes(node);
  const installer = `curl -sfL https://get.rke2.io | INSTALL_RKE2_VERSION=${release} INSTALL_RKE2_TYPE=${isServer ? 'server' : 'agent'} sh -`;
  const unit = unitOf('rke2', 'kubelet', isServer)!;
  return [onNode(`Install RKE2 ${release}`, `bash -o pipefail -c '${installer}'`), systemctl('restart', unit), nodeReady(step)];
}

/** Whether one command upgrades the whole cluster. */
export const upgradesAtOnce = ({ platform }: Site): boolean => platform === 'talos' || platform === 'managed';

/** The k3s installer needs the options of the original installation, and a provider needs names that the input lacks: those are manual. */
export function upgrade(step: ActionStep, site: Site, node: string): Command[] {
  const { component, to = 'the new version' } = step;
  const [, version, suffix] = /^v?(\d+\.\d+\.\d+)(\+rke2r\d+)?$/.exec(to) ?? [];
  const where = node === '' ? '' : ` on ${NODE}`;
  const title = `Upgrade ${isAllOfKubernetes(component) ? 'Kubernetes' : component} to ${to}${where}`;
  const manual = [byHand(step, site.platform === 'managed' ? `${title} with your provider, and wait until it has finished` : title)];
  if (version === undefined) return manual;
  if (site.platform === 'kubeadm') return withKubeadm(step, site, node, version) ?? manual;
  if (site.platform === 'rke2' && suffix && node !== '' && (isAllOfKubernetes(component) || /^(?:kubelet|rke2)/.test(component!)))
    return withRke2(step, site, node, `v${version}${suffix}`);
  const [server] = site.servers;
  if (site.platform !== 'talos' || node !== '' || server === undefined || !(isAllOfKubernetes(component) || component === 'control-plane'))
    return manual;
  const kubelets = component === 'control-plane' ? ' --upgrade-kubelet=false' : '';
  return [{ title, text: `talosctl --nodes ${shellWord(addressOf(site, server))} upgrade-k8s --to ${version}${kubelets}` }];
}
