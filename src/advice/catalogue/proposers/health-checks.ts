/** Proposes the health checks with which clients and load balancers notice a failed API server. */
import { HEALTH_CHECK_SWITCHES } from '../../../kubernetes/client-go-environment.js';
import { readyzPanics } from '../../../kubernetes/versions/defects.js';
import type { LoadBalancer, Node } from '../../../model/inventory.js';
import { actionsOf } from '../../../model/plan.js';
import { probesReadiness } from '../../../engine/simulate/balancer/monitor-kind.js';
import { kubeProxyTraits } from '../../../engine/simulate/connections/clients/kube-proxy.js';
import { kubeletTraits } from '../../../engine/simulate/connections/clients/kubelet.js';
import { predicts, propose, type Proposer, stepsCausingStaleWatches, withBalancer } from '../mitigation.js';

const unset = (environment: Readonly<Record<string, string>> | undefined): Record<string, string> =>
  Object.fromEntries(Object.entries(environment ?? {}).filter(([name]) => !HEALTH_CHECK_SWITCHES.has(name)));

/** Removes the environment variables that disable the HTTP/2 health check of client-go. */
export const enableHealthCheck: Proposer = (situation) => {
  const { inventory } = situation;
  if (stepsCausingStaleWatches(situation).length === 0) return [];
  const parts = [
    {
      name: 'kube-proxy',
      isOff: (node: Node) => node.kubeProxy?.environment !== undefined && kubeProxyTraits(node, inventory).checkOff,
      on: (node: Node): Node => ({ ...node, kubeProxy: { ...node.kubeProxy!, environment: unset(node.kubeProxy?.environment) } }),
    },
    {
      name: 'kubelet',
      isOff: (node: Node) => node.kubelet?.environment !== undefined && kubeletTraits(node, inventory).checkOff,
      on: (node: Node): Node => ({ ...node, kubelet: { ...node.kubelet!, environment: unset(node.kubelet?.environment) } }),
    },
  ];
  const disabled = parts.filter(({ isOff }) => inventory.nodes.some(isOff));
  return disabled.flatMap(({ name, isOff, on }) =>
    propose(situation, {
      change: `first unset HTTP2_READ_IDLE_TIMEOUT_SECONDS and DISABLE_HTTP2 for ${name}`,
      kind: 'setting',
      who: 'platform',
      inventory: { ...inventory, nodes: inventory.nodes.map((node) => (isOff(node) ? on(node) : node)) },
      isSeparateChange: true,
      cost: `${name} must restart on every affected node`,
    }),
  );
};

const instead = (text: string | undefined) => text?.replace(/\/readyz\b/g, '/livez');

/** On releases whose `/readyz` panics (kubernetes#93599), `/livez` still works, so checking it keeps working members in rotation. */
export const probeLivez: Proposer = (situation) => {
  const { inventory, plan } = situation;
  if (!predicts(situation, 'api-unavailable')) return [];
  const runs = inventory.controlPlane?.apiserver?.version ?? inventory.kubernetesVersion;
  if (![runs, ...actionsOf(plan.steps).map(({ to }) => to)].some(readyzPanics)) return [];
  const asked = (one: LoadBalancer) => one.fronts === 'kube-apiserver' && probesReadiness(one);
  return inventory.loadBalancers.filter(asked).flatMap((balancer) => {
    const { monitor } = balancer;
    if (monitor === undefined || monitor === 'none') return [];
    const [path, send] = [instead(monitor.path), instead(monitor.send)];
    const changed = { ...monitor, ...(path !== undefined && { path }), ...(send !== undefined && { send }) };
    return propose(situation, {
      change: `change ${balancer.name}'s health check from /readyz to /livez`,
      kind: 'setting',
      who: 'network',
      inventory: withBalancer(inventory, balancer, { monitor: changed }),
      cost: 'members receive traffic while starting or stopping; return to /readyz once all run a later patch release',
    });
  });
};
