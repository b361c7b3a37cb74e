import { exactDuration } from '../../../model/duration.js';
import { findNode, type Inventory, isControlPlane, isDns } from '../../../model/inventory.js';
import { namesOfPart } from '../../../model/node-set.js';
import type { ActionStep } from '../../../model/plan.js';
import { insertedStep, predicts, propose, type Proposer } from '../mitigation.js';

/** DNS pods of a DaemonSet, as on OpenShift, cannot be moved or scaled. */
export const isDnsDaemonSet = ({ dns, workloads }: Inventory): boolean =>
  dns !== undefined &&
  (dns.workload?.split('/')[1] === 'DaemonSet' || workloads.some((one) => one.kind === 'DaemonSet' && isDns(one, dns)));

/** DNS pods on workers need not move while watches are stale. */
export const moveDns: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const pods = inventory.dns?.pods ?? [];
  const first = plan.steps[0];
  if (!first || inventory.nodes.every(isControlPlane) || isDnsDaemonSet(inventory) || !predicts(situation, 'dns-resolution')) return [];
  const stays = pods.filter((pod) => {
    const node = pod.node === undefined ? undefined : findNode(inventory, pod.node);
    return node && isControlPlane(node);
  });
  if (stays.length === 0) return [];
  const moves = stays.map((pod, index) =>
    insertedStep(first, {
      id: `move-dns-${index + 1}`,
      action: 'evict',
      pods: [pod.name],
      duration: exactDuration(30_000),
      gates: ['endpoints-on-nodes'],
    }),
  );
  // DNS pods tolerate the control plane's taint, so only a cordon keeps their replacements off it.
  const nodes = { names: inventory.nodes.filter((node) => isControlPlane(node) && node.unschedulable !== true).map(({ name }) => name) };
  const onControlPlane = (action: 'cordon' | 'uncordon'): ActionStep[] =>
    nodes.names.length === 0 ? [] : [insertedStep(first, { id: `${action}-for-dns`, action, nodes })];
  return propose(situation, {
    change: `move CoreDNS to workers before ${first.id}, one pod at a time`,
    now: 'move CoreDNS to workers',
    kind: 'step',
    plan: { ...plan, steps: [...onControlPlane('cordon'), ...moves, ...onControlPlane('uncordon'), ...plan.steps] },
  });
};

/** An obvious idea: doubles the replicas on the control plane. It does not help nodes that receive no endpoint updates. */
export const moreDnsReplicas: Proposer = (situation) => {
  const { inventory } = situation;
  const pods = inventory.dns?.pods ?? [];
  const masters = inventory.nodes
    .filter(isControlPlane)
    .flatMap(({ name, count }) => namesOfPart({ entry: name, ...(count !== undefined && { first: 1, last: count }) }));
  const control = pods.filter(({ node }) => node !== undefined && masters.includes(node));
  if (control.length === 0 || !inventory.dns || isDnsDaemonSet(inventory) || !predicts(situation, 'dns-resolution')) return [];
  const load = new Map(masters.map((name) => [name, pods.filter(({ node }) => node === name).length]));
  const extra = control.map((pod, index) => {
    const node = masters.reduce((least, name) => (load.get(name)! < load.get(least)! ? name : least));
    load.set(node, load.get(node)! + 1);
    return { ...pod, node, name: `${pod.name}-more`, ip: `one more address ${index + 1}` };
  });
  return propose(situation, {
    change: 'more CoreDNS replicas on the control plane',
    kind: 'setting',
    inventory: { ...inventory, dns: { ...inventory.dns, pods: [...pods, ...extra] } },
  });
};
