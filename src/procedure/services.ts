/** Stopping, starting and restarting the components on a host. */
import { distributionOn, SIMULATED_COMPONENTS } from '../platforms/components.js';
import type { ActionStep } from '../model/plan.js';
import type { Platform, Site } from '../model/site.js';
import { ADDRESS, byHand, type Command, NODE, shellWord } from './command.js';
import { deletion, rollOut, rollout, rolloutStatus } from './kubectl.js';

const CONTROL_PLANE: ReadonlySet<string> = new Set(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd']);
export const isControlPlaneComponent = (component = ''): boolean => CONTROL_PLANE.has(component);

const UNIT_NAMES: ReadonlyMap<string, string> = new Map(
  Object.entries({ 'cri-o': 'crio', 'cri-dockerd': 'cri-docker', dockerd: 'docker' }),
);

/** The systemd unit that runs a component, if there is one (https://docs.k3s.io/architecture, https://docs.rke2.io/architecture). */
export function unitOf(platform: Platform, component: string, isServer: boolean): string | undefined {
  const isOfNode = component === 'kubelet' || component === 'containerd' || distributionOn(component) !== undefined;
  const isPod = component === 'kube-proxy' || component === 'kube-vip' || CONTROL_PLANE.has(component);
  if (platform === 'k3s' && (isOfNode || (isPod && component !== 'kube-vip'))) return isServer ? 'k3s' : 'k3s-agent';
  if (platform === 'rke2' && isOfNode) return isServer ? 'rke2-server' : 'rke2-agent';
  if (isPod || platform === 'talos' || (platform === 'other' && isOfNode) || !SIMULATED_COMPONENTS.has(component)) return undefined;
  return UNIT_NAMES.get(component) ?? component;
}

const capitalized = (verb: string): string => verb[0]!.toUpperCase() + verb.slice(1);

/** `run` is the command for a verb. A stop holds until the component or its host starts again. */
function operate(verb: string, name: string, run: (verb: string) => Pick<Command, 'text' | 'host'>): Command {
  const command = { title: `${capitalized(verb)} ${name} on ${NODE}`, ...run(verb) };
  const stopped = `stopped ${name} `;
  return verb === 'stop' ? { ...command, undo: operate('start', name, run), holds: stopped } : { ...command, releases: stopped };
}

export const systemctl = (verb: string, unit: string): Command =>
  operate(verb, unit, (own) => ({ text: `systemctl ${own} ${shellWord(unit)}`, host: NODE }));

export const stopUnit = (unit: string): Command => systemctl('stop', unit);

/** The name of a process has at most 15 characters (pgrep(1)). The three minutes are our own choice. */
export const exitOf = (component: string): Command => ({
  title: `Wait until ${component} has exited on ${NODE}`,
  text: `timeout 180 sh -c 'while pgrep -x ${component.slice(0, 15)}; do sleep 1; done'`,
  host: NODE,
});

/** The kubelet stops a static Pod whose manifest is moved away (https://kubernetes.io/docs/tasks/configure-pod-container/static-pod). */
function staticPod(operation: string, component: string): Command[] {
  const [inside, outside] = [`/etc/kubernetes/manifests/${component}.yaml`, `/etc/kubernetes/${component}.yaml`];
  const start: Command = { title: `Start ${component} on ${NODE}`, text: `mv ${outside} ${inside}`, host: NODE };
  const undo = { ...start, text: `test -e ${inside} || ${start.text}` };
  const holds = `manifest ${component} `;
  const stop: Command = { title: `Stop ${component} on ${NODE}`, text: `mv ${inside} ${outside}`, host: NODE, undo, holds };
  return [...(operation === 'start' ? [] : [stop, exitOf(component)]), ...(operation === 'stop' ? [] : [{ ...start, releases: holds }])];
}

const KUBE_PROXY = { namespace: 'kube-system', object: 'daemonset/kube-proxy', selector: 'k8s-app=kube-proxy' };

/** Whether one rollout restarts a component on all nodes. */
export const isRolledOut = ({ component, operation }: ActionStep, { platform, kubeProxyMode }: Site): boolean =>
  operation === undefined &&
  (component === 'kube-proxy'
    ? kubeProxyMode !== 'none' && platform !== 'k3s' && platform !== 'rke2'
    : component === 'coredns' || component === 'kube-dns');

export function restart(step: ActionStep, site: Site, node: string): Command[] {
  const { component = '', operation = 'restart' } = step;
  const { platform } = site;
  if (isRolledOut(step, site)) {
    if (component !== 'kube-proxy') return rollout(step, site);
    const onNode = { title: `Restart kube-proxy on ${NODE}`, text: deletion(step, KUBE_PROXY, true) };
    return node === '' ? rollOut(step, KUBE_PROXY) : [onNode, rolloutStatus(step, KUBE_PROXY)];
  }
  const isAbsent = component === 'kube-proxy' && site.kubeProxyMode === 'none';
  const manual = [
    byHand(step, `${capitalized(operation)} ${isAbsent ? 'the network agent' : component} on ${node === '' ? 'every node' : NODE}`),
  ];
  if (node === '' || isAbsent || platform === 'managed') return manual;
  if (platform === 'talos' && (component === 'kubelet' || component === 'etcd'))
    return [operate(operation, component, (verb) => ({ text: `talosctl --nodes ${ADDRESS} service ${component} ${verb}` }))];
  const unit = site.etcdHosts.includes(node) && component === 'etcd' ? 'etcd' : unitOf(platform, component, site.servers.includes(node));
  if (unit !== undefined) return [systemctl(operation, unit)];
  return platform === 'kubeadm' && site.etcd === 'pods' && CONTROL_PLANE.has(component) ? staticPod(operation, component) : manual;
}
