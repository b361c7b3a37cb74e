/** Runs printed kubectl commands on the items of a snapshot, as the API server and the controllers would. Shares no code with src. */
import { spawnSync } from 'node:child_process';
import type { Item } from '../../maintenance/gate/cluster.js';

/** The arguments of each kubectl call of a script, as bash passes them. */
export function kubectlCalls(script: string): string[][] {
  const input = `kubectl() { printf '%s\\t' "$@"; echo; }\n${script}`;
  const { status, stdout, stderr } = spawnSync('bash', ['-e'], { input, encoding: 'utf8' });
  if (status !== 0) throw new Error(stderr);
  return stdout
    .split('\n')
    .slice(0, -1)
    .map((line) => line.split('\t').slice(0, -1));
}

function merge(target: Item, patch: Item): void {
  for (const [key, value] of Object.entries<Item>(patch)) {
    if (value === null) delete target[key];
    else if (key === 'containers')
      for (const one of value)
        merge(
          target[key].find(({ name }: Item) => name === one.name),
          one,
        );
    else if (typeof value === 'object' && !Array.isArray(value)) merge((target[key] ??= {}), value);
    else target[key] = value;
  }
}

function parseSelector(text: string): Item {
  const matchExpressions = text.split(/,(?![^(]*\))/).map((part) => {
    const [, key, value, values] = /^([\w./-]+)(?:=(.*)| in \((.*)\))$/.exec(part)!;
    return { key, operator: 'In', values: value === undefined ? values!.split(',') : [value] };
  });
  return { matchExpressions };
}

/** `choose` is the scheduler: it picks one of the nodes that the constraints allow. Capacity is not modelled. */
export function applyCalls(
  given: readonly Item[],
  calls: readonly string[][],
  choose: (nodes: string[], used: string[]) => string,
): Item[] {
  let items: Item[] = JSON.parse(JSON.stringify(given));
  const nodes = items.filter(({ kind }) => kind === 'Node').map(({ metadata }) => metadata.name);
  const find = (namespace: string, kind: string, name: string) =>
    items.find(
      (one) => one.kind.toLowerCase() === kind.toLowerCase() && one.metadata.namespace === namespace && one.metadata.name === name,
    );

  function reconcile(workload: Item, isRolledOut: boolean): void {
    const { name, namespace } = workload.metadata;
    const { spec } = workload.spec.template;
    const isOwn = ({ kind, metadata }: Item) =>
      kind === 'Pod' && metadata.namespace === namespace && [name, `${name}-5d8`].includes(metadata.ownerReferences?.[0].name);
    const old = items.filter(isOwn);
    const pods = isRolledOut ? [] : [...old];
    while (pods.length < workload.spec.replicas) {
      const used = pods.map((pod) => pod.spec.nodeName);
      const allowed = nodes.filter((node) => (spec.nodeSelector?.['kubernetes.io/hostname'] ?? node) === node);
      const isApart = spec.affinity !== undefined || spec.topologySpreadConstraints !== undefined;
      const nodeName = choose(isApart ? allowed.filter((node) => !used.includes(node)) : allowed, used);
      const metadata = { ...old[0].metadata, name: `${name}-${pods.length}` };
      const status = { ...old[0].status, podIP: `10.9.${items.indexOf(workload)}.${pods.length + 1}` };
      pods.push({ ...old[0], metadata, spec: { ...structuredClone(spec), nodeName }, status });
    }
    items = [...items.filter((item) => !isOwn(item)), ...pods];
  }

  for (const [, namespace, verb, what, ...rest] of calls as [string, string, string, string, ...string[]][]) {
    const flag = (name: string) => rest.find((word) => word.startsWith(`--${name}=`))!.slice(name.length + 3);
    if (verb === 'rollout' || verb === 'wait') continue;
    if (verb === 'create') {
      if (find(namespace, what, rest[0]!)) throw new Error(`${what} ${rest[0]} exists`);
      const spec = { maxUnavailable: Number(flag('max-unavailable')), selector: parseSelector(flag('selector')) };
      items.push({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { namespace, name: rest[0] }, spec });
      continue;
    }
    const object = find(namespace, ...(what.split('/') as [string, string]));
    const before = JSON.stringify(object);
    merge(object, verb === 'scale' ? { spec: { replicas: Number(flag('replicas')) } } : JSON.parse(rest[1]!));
    if (JSON.stringify(object) === before) throw new Error(`${verb} ${what} asks for what the cluster has`);
    if (object.spec.template) reconcile(object, verb === 'patch');
    if (object.kind !== 'HorizontalPodAutoscaler') continue;
    const scaled = find(namespace, object.spec.scaleTargetRef.kind, object.spec.scaleTargetRef.name);
    scaled.spec.replicas = Math.max(scaled.spec.replicas, object.spec.minReplicas);
    reconcile(scaled, false);
  }
  return items;
}
