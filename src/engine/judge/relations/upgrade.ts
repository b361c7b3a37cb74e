import { bundledEtcd } from '../../../kubernetes/bundles/changes.js';
import { etcdRemedy } from '../../../kubernetes/bundles/hazards.js';
import { isAllOfKubernetes } from '../../../kubernetes/platforms/components.js';
import { platformInPlan } from '../../../kubernetes/platforms/detect.js';
import { isPreviousMinor, providerWithRollback } from '../../../kubernetes/platforms/rollbacks.js';
import { setupTools } from '../../../kubernetes/platforms/names.js';
import { registered } from '../../../model/registry.js';
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { NodeSet } from '../../../model/node-set.js';
import { compareMinors, isSince, parseVersion } from '../../../kubernetes/versions.js';
import { emptiesNodes } from '../facts/empties-nodes.js';
import { relation } from '../relation.js';
import { isNetworkPlugin, versionOfPlugin } from '../facts/network-plugin.js';
import { partsOf } from '../facts/targets.js';
import { type Component, isClusterUpgrade, versionSnapshots, upgradedComponents, versionSpan } from '../facts/upgrades.js';
import { hostNamesOf } from '../facts/control-plane.js';

/** The kubelet's flag or field, with the socket of a runtime that needs no dockershim. */
const CRI_SOCKET = /container-?runtime-?endpoint\W{1,4}(?:unix:)?\S{0,60}(?:containerd|crio|cri-dockerd)\.sock/i;

export const upgrade = relation({
  name: 'upgrade',
  what: 'A step or batch that upgrades a component or the cluster.',
  example: '"kubelet" in upgrade.reaches && upgrade.from.olderThan("1.24") && upgrade.to.atLeast("1.24")',
  fields: {
    step: { type: 'string', what: "the step's id" },
    planStep: { type: 'string', what: 'id of the plan step that contains this batch, or its own id' },
    component: {
      type: 'string',
      what: 'what is upgraded: a component, or cluster; kubelet if all of Kubernetes is upgraded on workers alone',
    },
    reaches: {
      type: 'list<string>',
      what: 'the components that it changes; for cluster, all except kubelets that other steps upgrade',
    },
    programs: {
      type: 'list<string>',
      what: 'the programs whose defects it can bring: reaches, etcd, and kubeadm unless another installer is known',
    },
    from: {
      type: 'string',
      what: 'the oldest version being replaced, or that of kube-apiserver if it is included',
      fact: 'kubernetesVersion',
    },
    to: { type: 'string', what: 'the version that it upgrades to', fact: 'to' },
    minors: { type: 'int', what: 'the difference in minor versions, negative for a downgrade', fact: 'kubernetesVersion' },
    nodes: { type: 'list<string>', what: 'names of its nodes, the first few dozen; empty if it names none' },
    drained: { type: 'bool', what: 'whether its nodes were drained before and not uncordoned since' },
    runtimeSwitched: { type: 'bool', what: 'whether an earlier command has pointed the kubelet of its nodes at a CRI socket' },
    restoresEtcd: { type: 'bool', what: 'whether the plan also restores an etcd snapshot' },
    providerRollback: { type: 'bool', what: 'whether it goes back one minor version, on a managed service that supports this' },
    replaced: { type: 'list<string>', what: 'osImage of the nodes that later steps of the plan replace, each once' },
    etcd: {
      type: 'string',
      what: 'the etcd version before this step, including earlier upgrades of all members',
      fact: 'etcd/version',
    },
  },
  rows({ whole, ...own }) {
    const { inventory, timeline } = whole ?? own;
    const here = new Set(own.timeline.steps);
    const reached = reachesOf(timeline.steps, inventory);
    const all = versionSnapshots(inventory, timeline.steps);
    const platform = platformInPlan(inventory, timeline.steps);
    const installer = platform?.name ?? inventory.controlPlane?.installer ?? registered('defaultPlatform').name;
    const tools = setupTools().includes(installer) && !inventory.controlPlane?.managed ? [installer] : [];
    const restoresEtcd = timeline.steps.some(({ action }) => action === 'restore');
    const drained = new NodeSet();
    const switched = new NodeSet();
    const otherVersions = versionTracker(inventory);
    let hasGoneBack = false;
    return timeline.steps.flatMap((execution) => {
      const { step, id, nodes } = execution;
      const emptied = emptiesNodes(step);
      if (emptied === true) drained.add(partsOf(execution, inventory));
      if (emptied === false) drained.remove(partsOf(execution, inventory));
      if (CRI_SOCKET.test(step.command ?? '')) switched.add(partsOf(execution, inventory));
      if (step.action !== 'upgrade') return [];
      const index = all.findIndex((moment) => moment.execution === execution);
      const before = index > 0 ? all[index - 1]!.running : [];
      const after = new Set(index > 0 ? all[index]!.running : []);
      const upgraded = before.filter((one) => !after.has(one));
      const changed = upgraded.length > 0 || index <= 0 ? upgraded : all[index]!.reached;
      const servers = changed.filter(({ component }) => component === 'kube-apiserver');
      // If the API server version is unknown, do not substitute that of kube-proxy.
      const unseen =
        upgradedComponents(execution, inventory).includes('kube-apiserver') &&
        !before.some(({ component }) => component === 'kube-apiserver');
      const known = servers.length > 0 ? servers : unseen ? [] : changed;
      const from = versionSpan(known.map(({ version }) => version))?.oldest ?? otherVersions.version(step.component);
      const release = platform?.bundlesKubelet && servers.length > 0 ? { platform, from: from!, to: step.to!, inventory } : undefined;
      const [seen, bundled] = [otherVersions.version('etcd'), release && bundledEtcd(release)];
      const etcd = servers.some((one) => all[0]!.running.includes(one)) ? (seen ?? bundled) : (bundled ?? seen);
      otherVersions.record(execution);
      const goesBack = servers.length > 0 && isPreviousMinor(from, step.to);
      // The provider only undoes the last upgrade, so a second step back is no rollback.
      const isRollback = goesBack && !hasGoneBack && providerWithRollback(inventory) !== undefined;
      if (servers.length > 0 && isOtherMinor(from, step.to)) hasGoneBack = goesBack;
      if (!here.has(execution)) return [];
      const [a, b] = [from, step.to].map((text) => (text === undefined ? undefined : parseVersion(text)));
      const component = isClusterUpgrade(execution, inventory)
        ? 'cluster'
        : isAllOfKubernetes(step.component)
          ? 'kubelet'
          : step.component!;
      const etcdFix = release && etcd && etcdRemedy(release, etcd);
      const fact = FACTS[component] ?? (isNetworkPlugin(component) ? 'images' : undefined);
      return [
        {
          values: {
            step: id,
            planStep: step.id,
            component,
            reaches: reached(execution),
            programs: component === 'etcd' ? [component] : [...reached(execution), ...(component === 'cluster' ? tools : [])],
            from,
            to: step.to,
            minors: a && b ? compareMinors(b, a) : undefined,
            nodes: step.nodes ? nodes : [],
            replaced: replacedAfter(timeline.steps, execution, inventory),
            drained: nodes.length > 0 && drained.hasAll(partsOf(execution, inventory)),
            runtimeSwitched: nodes.length > 0 && switched.hasAll(partsOf(execution, inventory)),
            restoresEtcd,
            providerRollback: isRollback,
            etcd,
          },
          place: placeOf(step, 'to'),
          places: { step: placeOf(step, 'action'), component: placeOf(step, 'component'), nodes: placeOf(step, 'nodes') },
          facts: { ...(fact !== undefined && { from: fact, minors: fact }), etcd: 'etcd/version' },
          remedies: { 'etcd/upgraded-along': etcdFix, 'etcd/members-do-not-mix': etcd && isSince(etcd, '3.6') ? etcdFix : undefined },
          of: id,
          steps: [id],
        },
      ];
    });
  },
});

const isOtherMinor = (from = '', to = ''): boolean => parseVersion(from)?.minor !== parseVersion(to)?.minor;

/** The OS images of the nodes that are replaced during or after an execution. */
function replacedAfter(steps: readonly TimelineStep[], { from }: TimelineStep, inventory: Inventory): readonly string[] {
  const executions = steps.filter((execution) => execution.action === 'replace' && execution.from >= from);
  const entries = new Set(executions.flatMap((execution) => partsOf(execution, inventory).map(({ entry }) => entry)));
  return [...new Set([...entries].flatMap((entry) => findNode(inventory, entry)?.osImage ?? []))];
}

/** The components that an upgrade changes. A cluster upgrade without nodes excludes kubelets if other steps upgrade them. */
function reachesOf(steps: readonly TimelineStep[], inventory: Inventory): (execution: TimelineStep) => readonly Component[] {
  const kubelets = steps.filter(
    (execution) =>
      execution.action === 'upgrade' && execution.nodes.length > 0 && upgradedComponents(execution, inventory).includes('kubelet'),
  );
  return (execution) => {
    const own = upgradedComponents(execution, inventory);
    if (execution.nodes.length > 0 || !isClusterUpgrade(execution, inventory)) return own;
    const to = parseVersion(execution.step.to ?? '');
    const later = kubelets.some(({ step }) => {
      const other = parseVersion(step.to ?? '');
      return to !== undefined && other !== undefined && compareMinors(other, to) >= 0;
    });
    return later ? own.filter((component) => component !== 'kubelet') : own;
  };
}

const FACTS: Readonly<Record<string, string>> = {
  etcd: 'etcd/version',
  coredns: 'dns/version',
  kubelet: 'kubeletVersion',
  'kube-proxy': 'kubeProxyVersion',
};

/** Tracks the versions of etcd, CoreDNS and network plugins. A version changes once all its instances are upgraded. */
function versionTracker(inventory: Inventory): {
  readonly version: (component: string | undefined) => string | undefined;
  readonly record: (execution: TimelineStep) => void;
} {
  const now = new Map<string, string>();
  const done = new Map<string, Map<string, string>>();
  const hosts = inventory.nodes.filter(isControlPlane).flatMap(hostNamesOf);
  return {
    version: (component) => now.get(component ?? 'cluster') ?? versionOf(component, inventory),
    record({ step: { component, to, nodes: target }, nodes }) {
      if (to === undefined || component === undefined) return;
      if (component !== 'etcd' && component !== 'coredns' && !isNetworkPlugin(component)) return;
      if (target === undefined) return void now.set(component, to);
      const own = done.get(component) ?? new Map<string, string>();
      done.set(component, own);
      for (const name of nodes) own.set(name, to);
      const oldest = hosts.every((name) => own.has(name)) ? versionSpan(hosts.map((name) => own.get(name)!))?.oldest : undefined;
      if (oldest !== undefined) now.set(component, oldest);
    },
  };
}

/** The version of etcd, DNS, the container runtime, a network plugin or the cluster, according to the inventory. */
function versionOf(component: string | undefined, inventory: Inventory): string | undefined {
  const { etcd, dns, nodes, kubernetesVersion } = inventory;
  switch (component ?? 'cluster') {
    case 'etcd':
      return etcd?.version ?? versionSpan((etcd?.members ?? []).flatMap(({ version }) => version ?? []))?.oldest;
    case 'coredns':
    case 'kube-dns':
      return dns?.version;
    case 'containerd':
    case 'docker':
      return nodes[0]?.containerRuntimeVersion?.replace(/^\w+:\/\//, '');
    case 'cluster':
      return kubernetesVersion;
    default:
      return versionOfPlugin(component!, inventory);
  }
}
