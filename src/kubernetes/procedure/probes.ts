/** The commands that show an outage during a rehearsal. They are for a test cluster, so they change nothing and name no node. */
import type { ActionStep } from '../../model/plan.js';
import type { Site } from '../../model/site.js';
import type { ImpactKind } from '../../model/impacts/kinds.js';
import { readyz } from './api-server.js';
import { drain } from './kubectl.js';
import { platformCommands } from './platform.js';
import { proxyRulesCommand } from './proxy-rules.js';
import { unitOf } from './services.js';
import { withWords } from './shell.js';

/** An impact kind, or a hazard with its own experiment. */
export type Probed = ImpactKind | 'kube-proxy/dead-watch' | 'kubelet/dead-connection-pool';

/** `step` is the last one that causes the outage. */
type Probe = (site: Site, step: ActionStep | undefined) => readonly string[];

const everySecond = (check: string): string => `while sleep 1; do ${check} || date; done`;
const always =
  (...commands: string[]): Probe =>
  () =>
    commands;

/** Talos has no shell. */
const onNode = (site: Site, ...commands: (string | undefined)[]): string[] =>
  platformCommands(site).nodeApi ? [] : commands.filter((command) => command !== undefined);

const connections = ({ apiPort }: Site): string => `ss -tnpo state established '( dport = :${apiPort} )'`;
const PODS = always('kubectl get pods --all-namespaces --watch');

function dryRun(site: Site, step: ActionStep | undefined): string[] {
  const [command] = step?.action === 'drain' ? drain(step, site, '') : [];
  return command ? [`${withWords(command.text, { node: 'NODE', address: '' })} --dry-run=server`] : [];
}

const PROBES: Readonly<Record<Probed, Probe>> = {
  'kube-proxy/dead-watch': (site) => onNode(site, connections(site), proxyRulesCommand(site.kubeProxyMode, "grep -F ':53'")),
  'kubelet/dead-connection-pool': (site) =>
    onNode(
      site,
      `journalctl -u ${unitOf(platformCommands(site), 'kubelet', false) ?? 'kubelet'} --since -5min | grep -c 'use of closed network connection'`,
    ),
  'dns-resolution': always(everySecond('nslookup -timeout=2 kubernetes.default.svc.cluster.local')),
  'service-routing-stale': (site) => {
    const mode = site.kubeProxyMode;
    return onNode(site, proxyRulesCommand(mode, mode === 'ipvs' || mode === 'nftables' ? 'wc -l' : 'grep -c KUBE-SEP'));
  },
  'api-unavailable': (site) => [everySecond(readyz(site, undefined).text)],
  'api-overloaded': always(
    'kubectl get --raw /metrics | grep -E "apiserver_(current_inflight_requests|flowcontrol_rejected_requests_total)"',
  ),
  'etcd-no-quorum': (site) => [everySecond(readyz(site, undefined, '/etcd').text)],
  'node-not-ready': always('kubectl get nodes --watch'),
  'pod-eviction': always('kubectl get events --all-namespaces --watch --field-selector reason=TaintManagerEviction'),
  'workload-below-budget': always('kubectl get poddisruptionbudgets --all-namespaces --watch'),
  'data-unavailable': always(),
  'workload-no-majority': always('kubectl get pods --all-namespaces -o wide --watch'),
  'pod-network': (site) => onNode(site, 'calicoctl node status', 'ip route show proto bird'),
  'client-stale': (site) => onNode(site, connections(site)),
  'service-unreachable': always(everySecond('curl -sS -m 2 -o /dev/null http://SERVICE.NAMESPACE.svc.cluster.local')),
  'admission-refused': always(
    'kubectl get events --all-namespaces --field-selector reason=FailedCreate',
    'kubectl run probe --image=registry.k8s.io/pause:3.9 --dry-run=server',
  ),
  'dependency-unavailable': PODS,
  'client-disconnected': always('kubectl get events --all-namespaces --watch'),
  'dependency-down': PODS,
  'irreversible-loss': always('kubectl get jobs,pods --all-namespaces'),
  'pods-pending': always('kubectl get events --all-namespaces --field-selector reason=FailedScheduling', 'kubectl describe nodes'),
  'drain-failed': dryRun,
  'drain-blocked': always('kubectl get poddisruptionbudgets --all-namespaces'),
};

export const probeCommands = (probed: Probed, site: Site, step: ActionStep | undefined): readonly string[] => PROBES[probed](site, step);
