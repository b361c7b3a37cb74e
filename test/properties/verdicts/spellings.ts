/** The ways to write one cluster and one plan. */
import { NO_BUDGETS } from '../../input/read/no-budgets.js';
import { app } from '../../engine/decision/cluster.js';
import { node, pod, workload } from '../../maintenance/gate/cluster.js';
import { SERVERS } from './world.js';

export const addressOf = (name) => `10.0.${name.startsWith('master') ? 0 : 1}.${name.at(-1)}`;

const native = (kind, name, spec) => JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name }, spec }, undefined, 1);
export const inventoryText = (spec) => native('ClusterInventory', 'prod', spec);
export const planText = (steps) => native('ChangePlan', 'change', { steps });
export const dumpDocuments = (items) => [JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, undefined, 1), NO_BUDGETS];
export const dumpText = (items) => dumpDocuments(items).join('\n');

const TAINTS = [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }];

const budgetOf = ({ maxUnavailable }) => (maxUnavailable === undefined ? undefined : { maxUnavailable });

export function inventoryOf(
  { version, workers, closesSessions, dns, apps },
  { groups = false, byAddress = false, withTaints = false } = {},
) {
  const common = { kubeletVersion: version, kubeProxyVersion: version };
  const entries = (names, fields) =>
    groups
      ? [{ name: names[0].slice(0, -2), count: names.length, ...fields }]
      : names.map((name) => ({ name, internalIP: addressOf(name), ...fields }));
  const podsOf = (name, nodes) => nodes.map((host, index) => ({ name: `${name}-${index}`, node: host }));
  return {
    kubernetesVersion: version,
    nodes: [
      ...entries(SERVERS, { roles: ['control-plane'], ...(withTaints && { taints: TAINTS }), ...common }),
      ...entries(workers, common),
    ],
    etcd: { topology: 'stacked' },
    loadBalancers: [
      {
        name: 'api',
        vendor: 'haproxy',
        members: SERVERS.map((name) => (byAddress ? { address: addressOf(name), port: 6443 } : name)),
        onMarkedDown: closesSessions ? 'shutdown-sessions' : 'none',
        monitor: { type: 'tcp', interval: '2s', fall: 3, rise: 2 },
      },
    ],
    dns: { provider: 'coredns', pods: podsOf('coredns', dns), ...(withTaints && { tolerations: [] }) },
    services: apps.map(({ name }) => ({ name, namespace: 'shop', selector: { app: name } })),
    workloads: [
      ...apps.map((one) => ({
        name: one.name,
        namespace: 'shop',
        kind: 'Deployment',
        replicas: one.nodes.length,
        labels: { app: one.name },
        budget: budgetOf(one),
        pods: podsOf(one.name, one.nodes),
      })),
    ],
  };
}

export function itemsOf({ version, workers, dns, apps }) {
  const names = [...SERVERS, ...workers];
  const nodes = names.map((name) => {
    const item = node(name, version);
    item.status.addresses = [{ type: 'InternalIP', address: addressOf(name) }];
    if (SERVERS.includes(name)) item.spec.taints = TAINTS;
    return item;
  });
  const staticPod = (component, tag, name) =>
    pod(`kube-system/${component}-${name}`, name, `Node/${name}`, { component }, `registry.k8s.io/${component}:${tag}`);
  const numbers = (one) => one.nodes.map((name) => Number(name.at(-1)));
  return [
    ...nodes,
    ...SERVERS.flatMap((name) => [staticPod('kube-apiserver', version, name), staticPod('etcd', '3.5.21-0', name)]),
    ...workload('DaemonSet', 'kube-system/kube-proxy', names, { 'k8s-app': 'kube-proxy' }, `registry.k8s.io/kube-proxy:${version}`),
    ...workload('Deployment', 'kube-system/coredns', dns, { 'k8s-app': 'kube-dns' }, 'registry.k8s.io/coredns:1.11.1'),
    ...apps.flatMap((one) => app(`shop/${one.name}`, numbers(one), { ...one, budget: budgetOf(one) })),
  ];
}

export const balancerText = (cluster) => inventoryText({ loadBalancers: inventoryOf(cluster).loadBalancers });

export const haproxyText = (name, port, members, options = '') =>
  `defaults\n  mode tcp\n  timeout connect 5s\n  timeout client 1h\n  timeout server 1h\nlisten ${name}\n  bind :${port}\n` +
  members.map((host, index) => `  server s${index} ${host}:${port} check ${options}\n`).join('');

/** Each step as an action and as a command. */
export const stepsOf = (rounds) =>
  rounds.flatMap(({ nodes, drains, reboots }) => {
    const each = (isWanted, action, fields, command) =>
      isWanted ? nodes.map((name) => ({ action: { action, node: name, ...fields }, command: command(name) })) : [];
    return [
      ...each(drains, 'drain', { flags: { ignoreDaemonsets: true } }, (name) => `kubectl drain ${name} --ignore-daemonsets`),
      ...each(reboots, 'reboot', { async: true }, (name) => `ssh ${name} sudo systemctl reboot`),
      { action: { action: 'wait', duration: '20m' }, command: 'sleep 1200' },
      ...each(drains, 'uncordon', {}, (name) => `kubectl uncordon ${name}`),
    ];
  });

export const actionsOf = (rounds) => stepsOf(rounds).map(({ action }) => action);
export const commandsOf = (rounds) => stepsOf(rounds).map(({ command }) => command);
export const scriptText = (commands) => `#!/bin/bash\nset -e\n${commands.join('\n')}\n`;
