import { append, uniqueBy } from '../../../model/collections.js';
import { placeOf } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import { isSystemNamespace } from '../../../kubernetes/platforms/detect.js';
import type { Fragment, ListedBudget, ListedPod } from '../fragment.js';
import { matchesLabelSelector } from '../../../kubernetes/selector.js';
import { TABLE_FORMAT } from '../tables/tables.js';
import { evidence, type Remarks } from '../../../model/remarks.js';
import { TERMINAL_PHASES, type Workload } from '../../../model/inventory.js';

type Named = Pick<Workload, 'namespace' | 'name' | 'kind'>;
const keyOf = ({ namespace, kind, name }: Named): string => `${namespace}/${kind ?? ''}/${name}`;

/** The alphabet of generated names (kubernetes `apimachinery/pkg/util/rand`). */
const RANDOM = '[bcdfghjklmnpqrstvwxz2456789]';
const POD_NAMES = {
  Deployment: new RegExp(`^(.+)-${RANDOM}{6,10}-${RANDOM}{5}$`),
  DaemonSet: new RegExp(`^(.+)-${RANDOM}{5}$`),
  StatefulSet: /^(.+)-\d{1,4}$/,
};

/** Relates table rows by their names, since tables show neither owners nor the selectors of budgets. A full object replaces its row. */
export function joinTables(fragments: readonly Fragment[], remarks: Remarks): readonly Fragment[] {
  const tables = fragments.filter(({ format }) => format === TABLE_FORMAT);
  if (tables.length === 0) return fragments;
  const dumps = fragments.filter(({ format, authority }) => format !== TABLE_FORMAT && authority === 'dumped');
  const rowsOf = <T extends Named>(list: (fragment: Fragment) => readonly T[] | undefined): T[] => {
    const full = new Set(dumps.flatMap((dump) => list(dump) ?? []).map(keyOf));
    const rows = tables.flatMap((table) => list(table) ?? []);
    return uniqueBy(rows, keyOf).filter((row) => !full.has(keyOf(row)));
  };
  const listed = fragments.flatMap(({ workloads }) => workloads ?? []);
  const pods = withOwners(
    rowsOf((fragment) => fragment.pods),
    listed,
  );
  // Without a kind, such a pod is not mistaken for one that has no controller.
  const unowned = pods.filter((pod) => !pod.owner && !pod.static && !TERMINAL_PHASES.has(pod.phase ?? ''));
  const owners = pods.flatMap(({ owner, namespace, at }) => (owner ? [{ ...owner, namespace, at }] : []));
  const candidates = uniqueBy<Workload>([...owners, ...listed], keyOf);
  const workloads: Workload[] = [
    ...rowsOf((fragment) => fragment.workloads),
    ...unowned.map((pod) => ({ name: pod.name, namespace: pod.namespace, pods: [pod], at: pod.at })),
    ...rowsOf((fragment) => fragment.budgets).flatMap((budget) => protectedBy(budget, candidates, remarks)),
  ];
  for (const budget of dumps.flatMap(({ budgets }) => budgets ?? [])) reportUnknownLabels(budget, pods, listed, remarks);
  return fragments.map((fragment) => {
    if (fragment.format !== TABLE_FORMAT) return fragment;
    const { pods: _pods, workloads: _workloads, budgets: _budgets, ...rest } = fragment;
    if (fragment !== tables[0]) return rest;
    return {
      ...rest,
      ...(pods.length > 0 && { pods: pods.filter((pod) => pod.owner || pod.static) }),
      ...(workloads.length > 0 && { workloads }),
    };
  });
}

function withOwners(pods: readonly ListedPod[], workloads: readonly Workload[]): ListedPod[] {
  const listed = new Set(workloads.map(keyOf));
  const daemonSets = likelyDaemonSets(pods);
  return pods.map((pod) => {
    const { namespace } = pod;
    const owners = Object.entries(POD_NAMES).flatMap(([kind, pattern]) => {
      const name = pattern.exec(pod.name)?.[1];
      return name === undefined ? [] : [{ kind, name }];
    });
    const confirmed = owners.find((owner) => listed.has(keyOf({ ...owner, namespace })));
    if (!confirmed && isStatic(pod)) return { ...pod, static: true };
    const owner = confirmed ?? owners.find(({ kind, name }) => kind !== 'DaemonSet' || daemonSets.has(keyOf({ namespace, name })));
    return owner ? { ...pod, owner } : pod;
  });
}

/** A mirror pod is named after its node. Outside system namespaces that may be chance: queue-worker-1 on worker-1. */
const isStatic = ({ name, namespace, node }: ListedPod): boolean =>
  node !== undefined && name.endsWith(`-${node}`) && isSystemNamespace(namespace);

/** Jobs and ReplicaSets name their pods as DaemonSets do. Only a group with one pod each on most nodes counts as a DaemonSet. */
function likelyDaemonSets(pods: readonly ListedPod[]): Set<string> {
  const groups = new Map<string, string[]>();
  for (const { name: podName, namespace, node } of pods) {
    const name = POD_NAMES.DaemonSet.exec(podName)?.[1];
    if (name === undefined || node === undefined) continue;
    const key = keyOf({ namespace, name });
    append(groups, key, node);
  }
  const nodeCount = new Set(pods.flatMap(({ node }) => node ?? [])).size;
  const spread = [...groups].filter(([, nodes]) => nodes.length > nodeCount / 2 && new Set(nodes).size === nodes.length);
  return new Set(spread.map(([key]) => key));
}

/** A selector that matches no known workload may still match pods whose labels the table does not show. */
function reportUnknownLabels(budget: ListedBudget, pods: readonly ListedPod[], workloads: readonly Workload[], remarks: Remarks): void {
  const { namespace, name, selector } = budget;
  if (!selector || !pods.some((pod) => pod.namespace === namespace && !pod.labels)) return;
  if (workloads.some((one) => one.namespace === namespace && one.labels && matchesLabelSelector(one.labels, selector))) return;
  remarks.add({
    rule: 'input/ignored',
    severity: 'warning',
    key: 'unknown pod labels',
    doubt: { namespaces: [namespace] },
    message: identified(
      `PodDisruptionBudget ${namespace}/${name} may select pods whose labels are unknown: add --show-labels or use -o json`,
      'unknown-pod-labels',
      namespace,
      name,
    ),
    evidence: [evidence(placeOf(budget, 'selector'), 'cannot be matched')],
  });
}

/** The one workload that a budget is named after. */
function protectedBy({ namespace, ...budget }: ListedBudget, workloads: readonly Workload[], remarks: Remarks): Workload[] {
  const names = [budget.name, budget.name.replace(/^pdb-|-(?:pdb|budget)$/, '')];
  const matches = workloads.filter((workload) => workload.namespace === namespace && names.includes(workload.name));
  const match = matches.length === 1 ? matches[0] : undefined;
  const outcome = match ? 'assumed to select the workload of the same name' : 'not simulated, and may block a drain';
  const subject = `${namespace}/${budget.name}`;
  const limit = 'a table does not show selectors';
  remarks.add({
    rule: 'input/ignored',
    severity: 'warning',
    key: outcome,
    doubt: { namespaces: [namespace] },
    subject,
    message: identified(`${limit}: PodDisruptionBudget ${subject} is ${outcome}`, 'unknown-selector', subject, outcome),
    many: (count, subjects) =>
      identified(`${limit}: ${count} PodDisruptionBudgets (${subjects}) are ${outcome}`, 'unknown-selectors', count, subjects, outcome),
    evidence: [evidence(placeOf(budget), 'selector unknown')],
    remediation: 'kubectl get pods,poddisruptionbudgets --all-namespaces -o json',
  });
  return match ? [{ name: match.name, namespace, ...(match.kind && { kind: match.kind }), budget, at: budget.at }] : [];
}
