import { registered } from '../../../../../model/registry.js';
import { lazyRegexWith } from '../../../../../model/regex.js';
import { upgradePlanGroups } from '../../../../../kubernetes/platforms/names.js';
import { hasUnknown } from '../../../../../source/shell.js';
import type { Arguments } from '../../flags.js';
import { clusterStep, described, INERT, type Reading, type Subcommand, tagged, UNKNOWN } from '../../program.js';
import { isWorkloadKind, nodesOf, type Objects, objectsOf, queryOf } from './objects.js';

/** The API refuses to delete these (kubernetes `staging/src/k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go`). */
const PROTECTED_NAMESPACES: ReadonlySet<string> = new Set(['default', 'kube-system', 'kube-public']);

/** The labels of kubeadm's add-ons, and their names in plans. */
const ADDONS: ReadonlyMap<string | undefined, string> = new Map([
  ['k8s-app=kube-dns', 'coredns'],
  ['k8s-app=kube-proxy', 'kube-proxy'],
]);

/** Kinds whose deletion stops no long-running pod and removes no route to one. */
const withoutPodsPattern = lazyRegexWith(
  'i',
)`^(?:(?:cluster)?role(?:binding)?s?|(?:cron)?jobs?|secrets?|configmaps?|cm|events?|csr|certificatesigningrequests?|plans?\.${upgradePlanGroups})$`;

export const deleteObjects: Subcommand = {
  modelled: 'l|selector= field-selector= all A|all-namespaces cascade f|filename= k|kustomize=',
  irrelevant: 'grace-period= force now wait timeout= ignore-not-found i|interactive R|recursive',
  read(args) {
    const objects = objectsOf(args.operands);
    const nodes = nodesOf(objects, args);
    if (nodes) return { effect: { kind: 'delete-nodes', nodes } };
    const [ofAddon] = registered('addonCommands').flatMap((addon) => addon.delete?.(objects) ?? []);
    if (ofAddon) return ofAddon;
    const deleted = { objects: { verb: 'delete', namespace: args.value('namespace'), named: objects.named } } as const;
    const mayBeVital = args.has('all', 'all-namespaces') || args.value('namespace') === 'kube-system';
    if (!mayBeVital && objects.kinds.length > 0 && objects.kinds.every((kind) => withoutPodsPattern().test(kind)))
      return { ...described('deletes objects', false), ...deleted };
    return tagged(objects.kinds.join() === 'Pod' ? deletePods(objects, args) : { ...deleteOwners(objects, args), ...deleted }, {
      'deletes-volume-claims': objects.kinds.includes('PersistentVolumeClaim'),
      // Cluster API removes the member of a Machine.
      'may-remove-etcd-member': objects.kinds.some((kind) => /^machines?\b/i.test(kind)),
    });
  },
};

/** The phases other than Succeeded and Failed (`PodPhase` in kubernetes/api `core/v1/types.go`). */
const UNFINISHED_PHASES = ['Pending', 'Running', 'Unknown'];

function selectsFinishedPods(selector = ''): boolean {
  const fields = selector.split(',');
  const excludesOthers = UNFINISHED_PHASES.every((phase) => fields.includes(`status.phase!=${phase}`));
  return excludesOthers || fields.some((field) => /^status\.phase==?(?:Succeeded|Failed)$/.test(field));
}

function deletePods(objects: Objects, args: Arguments): Reading {
  if (selectsFinishedPods(args.value('field-selector'))) return INERT;
  const query = queryOf(objects, args);
  const node = /^spec\.nodeName==?([^,]+)$/.exec(args.value('field-selector') ?? '')?.[1];
  if (!query || (args.has('field-selector') && node === undefined)) return UNKNOWN;
  const returns = args.value('wait') === 'false' && { async: true as const };
  if (query.references.length > 0) return clusterStep({ action: 'delete', pods: query.references, ...returns });
  const addon = query.namespace === 'kube-system' || query.namespace === '*' ? ADDONS.get(query.selector) : undefined;
  if (addon !== undefined) return clusterStep({ action: 'delete', pods: addon, ...(node && { nodes: [node] }), ...returns });
  return hasUnknown(node ?? '') ? UNKNOWN : { effect: { kind: 'workloads', action: 'delete', query, ...(node && { node }), ...returns } };
}

/** Deleted pods are recreated, unless their workload or namespace is deleted. */
function deleteOwners({ kinds, named }: Objects, args: Arguments): Reading {
  if (['orphan', 'false'].includes(args.value('cascade') ?? '')) return UNKNOWN;
  const namespace = args.value('namespace');
  const namespaces = named.filter(({ kind, name }) => kind === 'Namespace' && !PROTECTED_NAMESPACES.has(name)).map(({ name }) => name);
  if (kinds.includes('all') && args.has('all') && !args.has('all-namespaces') && namespace !== undefined) namespaces.push(namespace);
  const workloads = named
    .filter(({ kind }) => isWorkloadKind(kind))
    .map(({ name }) => (namespace === undefined ? name : `${namespace}/${name}`));
  const names = [...namespaces, ...workloads];
  if (names.length > 0 && !names.some(hasUnknown)) return { effect: { kind: 'delete', namespaces, workloads } };
  const mayBeWorkloads = kinds.length === 0 || kinds.some((kind) => kind === 'all' || isWorkloadKind(kind));
  const deletesUnknown = names.length > 0 || (mayBeWorkloads && args.has('selector', 'filename', 'kustomize', 'all'));
  return deletesUnknown ? { effect: { kind: 'delete', namespaces: [], workloads: [] } } : UNKNOWN;
}
