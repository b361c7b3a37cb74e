/** Order and defaults: kubernetes-sigs/kubespray `playbooks/upgrade_cluster.yml` and `roles/upgrade/pre-upgrade`. */
import { countOf, type Inventory, type Node } from '../../../model/inventory.js';
import type {
  VersionDeclaration,
  Rollout,
  SourceDocument,
  VersionSource,
  VersionSources,
} from '../../../input/runbooks/version-declaration.js';
import { controlPlaneOf, durationAt, namesOf, rolloutOf, workersOf } from '../../../gitops/versions/steps.js';
import { type Json, numberAt, textAt, valueAt } from '../../../model/values.js';

const WORKER_BATCH_SHARE = 0.2;
const DRAIN_TIMEOUT = '360s';
const DRAIN_GRACE_SECONDS = 300;

/** Where a variables file or a YAML inventory sets a variable. */
const PREFIXES = ['', 'all.vars.', 'k8s_cluster.vars.', 'all.children.k8s_cluster.vars.'];

const inventoryFolderOf = (file: string): string => file.replace(/(?:^|\/)(?:group_vars\/.*|[^/]*)$/, '');

const kubespray: VersionSource = (document) =>
  PREFIXES.filter((prefix) => valueAt(document.value, `${prefix}kube_version`) !== undefined).map(
    (prefix): VersionDeclaration => ({
      tool: 'kubespray',
      subject: 'kube_version',
      scope: 'cluster',
      field: `${prefix}kube_version`,
      cluster: inventoryFolderOf(document.file).split('/').at(-1) || undefined,
      drainsWorkers: drainsNodes(variablesOf(document, prefix)),
      fits: ({ inventory }) => controlPlaneOf(inventory).length > 0,
      rollout: (to, { inventory }) => upgradeCluster(variablesOf(document, prefix), to, inventory),
    }),
  );

const drainsNodes = (variables: Json): boolean => !/^(?:false|no)$/i.test(String(variables.drain_nodes));

function variablesOf({ file, value, others }: SourceDocument, prefix: string): Json {
  const shared = others().filter(
    (other) => /group_vars\/(?:all|k8s.cluster)\b/.test(other.file) && inventoryFolderOf(other.file) === inventoryFolderOf(file),
  );
  return Object.assign({}, ...shared.map((other) => other.value), valueAt(value, prefix.slice(0, -1)));
}

function upgradeCluster(variables: Json, to: string, inventory: Inventory): Rollout {
  const flags = {
    force: true,
    ignoreDaemonsets: true,
    deleteEmptydirData: true,
    gracePeriod: Math.floor(numberAt(variables, 'drain_grace_period') ?? DRAIN_GRACE_SECONDS),
    timeout: durationAt(variables, 'drain_timeout') ?? DRAIN_TIMEOUT,
    // A template is not rendered here, and may select any pod.
    podSelector: textAt(variables, 'drain_pod_selector')?.replace(/^.*\{[{%].*/s, ''),
  };
  const drains = drainsNodes(variables);
  const play = (id: string, nodes: readonly Node[], batch: number, gate: readonly string[]): Json[] => {
    const steps = [
      drains ? { id: `drain-${id}`, action: 'drain', flags } : { id: `cordon-${id}`, action: 'cordon' },
      { id: `upgrade-${id}`, action: 'upgrade', component: 'kubernetes', to, gate },
      { id: `uncordon-${id}`, action: 'uncordon' },
    ];
    return nodes.length === 0 ? [] : [{ id, each: { nodes: namesOf(nodes), batch }, steps }];
  };
  const workers = workersOf(inventory);
  const batch = Math.max(1, Math.floor(workers.reduce((sum, node) => sum + countOf(node), 0) * WORKER_BATCH_SHARE));
  return rolloutOf([...play('control-plane', controlPlaneOf(inventory), 1, ['apiserver-ready']), ...play('workers', workers, batch, [])]);
}

export const versions: VersionSources = { files: [kubespray] };
