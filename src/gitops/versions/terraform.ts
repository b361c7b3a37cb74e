/** EKS, AKS and GKE in a plan or state from `terraform show -json` (developer.hashicorp.com/terraform/internals/json-format). */
import { compareVersions, parseVersion } from '../../kubernetes/versions.js';
import { changedValues, type ValueChange } from '../desired/values.js';
import { type Json, listAt, textAt, textsAt, valueAt } from '../../model/values.js';
import type { Declaration, VersionSource } from './declaration.js';
import { eksMaxUnavailable, mayBeManagedBy, type Provider, upgradeManagedPool } from './managed.js';
import { amountAt, durationAt, rolloutOf, upgradeControlPlane } from './steps.js';

interface Resource {
  readonly entry: unknown;
  /** The path of `after` in the document. */
  readonly path: string;
  readonly before?: unknown;
  readonly after: unknown;
  /** The document has no other node pool. */
  readonly isOnlyPool?: boolean;
}

/** The resource types and attribute names of a Terraform provider. */
interface ProviderSchema {
  readonly provider: Provider;
  readonly cluster: { readonly type: string; readonly version: string; readonly running?: string; readonly pools?: string };
  readonly pool: {
    readonly type: string;
    readonly version: string;
    readonly name: string;
    readonly cluster: string;
    readonly image?: string;
  };
  readonly settings: (pool: unknown) => Json;
}

function upgradeSettings(pool: unknown): Json {
  const [settings] = listAt(pool, 'upgrade_settings');
  const minutes = (field: string): string | undefined => (valueAt(settings, field) ? durationAt(settings, field, 'm') : undefined);
  if (textAt(settings, 'strategy') === 'BLUE_GREEN') return { strategy: 'blue-green' };
  const maxUnavailable = amountAt(settings, 'max_unavailable');
  return {
    maxSurge: amountAt(settings, 'max_surge') ?? (maxUnavailable ? 0 : undefined),
    maxUnavailable,
    drainTimeout: minutes('drain_timeout_in_minutes'),
    soak: minutes('node_soak_duration_in_minutes'),
  };
}

function updateConfig(pool: unknown): Json {
  const [config] = listAt(pool, 'update_config');
  return {
    maxUnavailable: eksMaxUnavailable(config, 'max_unavailable', 'max_unavailable_percentage'),
    ...(textAt(config, 'update_strategy') === 'MINIMAL' && { maxSurge: 0 }),
    ...(valueAt(pool, 'force_update_version') === true && { onDrainTimeout: 'continue' }),
  };
}

const SCHEMAS: readonly ProviderSchema[] = [
  {
    provider: 'eks',
    cluster: { type: 'aws_eks_cluster', version: 'version' },
    pool: { type: 'aws_eks_node_group', version: 'version', name: 'node_group_name', cluster: 'cluster_name', image: 'release_version' },
    settings: updateConfig,
  },
  {
    provider: 'aks',
    cluster: {
      type: 'azurerm_kubernetes_cluster',
      version: 'kubernetes_version',
      running: 'current_kubernetes_version',
      pools: 'default_node_pool',
    },
    pool: { type: 'azurerm_kubernetes_cluster_node_pool', version: 'orchestrator_version', name: 'name', cluster: 'kubernetes_cluster_id' },
    settings: upgradeSettings,
  },
  {
    provider: 'gke',
    cluster: { type: 'google_container_cluster', version: 'min_master_version', running: 'master_version', pools: 'node_pool' },
    pool: { type: 'google_container_node_pool', version: 'version', name: 'name', cluster: 'cluster' },
    settings: upgradeSettings,
  },
];

export const terraform: VersionSource = ({ value }) => {
  const resources = [...plannedResources(value), ...storedResources(valueAt(value, 'values.root_module'), 'values.root_module')];
  const managed = resources.filter(({ entry }) => textAt(entry, 'mode') !== 'data');
  const declarations = (isOnlyPool: boolean): Declaration[] =>
    managed.flatMap((resource) => SCHEMAS.flatMap((schema) => declarationsOf({ ...resource, isOnlyPool }, schema)));
  return declarations(declarations(false).filter(({ scope }) => scope === 'nodes').length === 1);
};

/** A resource that is created or replaced is not upgraded. */
const plannedResources = (plan: Json): Resource[] =>
  listAt(plan, 'resource_changes')
    .map((entry, index) => ({
      entry,
      path: `resource_changes.${index}.change.after`,
      before: valueAt(entry, 'change.before'),
      after: valueAt(entry, 'change.after'),
    }))
    .filter(({ entry }) => textsAt(entry, 'change.actions').every((action) => action === 'update' || action === 'no-op'));

const storedResources = (module: unknown, path: string): Resource[] => [
  ...listAt(module, 'resources').map((entry, index) => ({
    entry,
    path: `${path}.resources.${index}.values`,
    after: valueAt(entry, 'values'),
  })),
  ...listAt(module, 'child_modules').flatMap((child, index) => storedResources(child, `${path}.child_modules.${index}`)),
];

function declarationsOf(resource: Resource, schema: ProviderSchema): Declaration[] {
  const { entry, path, before, after } = resource;
  const type = textAt(entry, 'type');
  if (type === schema.pool.type) return [nodePool(resource, schema, textAt(after, schema.pool.cluster)?.split('/').at(-1))];
  if (type !== schema.cluster.type) return [];
  const { pools = '' } = schema.cluster;
  const inline = listAt(after, pools).map((pool, index): Declaration => {
    const name = textAt(pool, 'name');
    const old = listAt(before, pools).find((other) => textAt(other, 'name') === name);
    const declaration = nodePool(
      { ...resource, path: `${path}.${pools}.${index}`, before: old, after: pool },
      schema,
      textAt(after, 'name'),
    );
    return { ...declaration, subject: `pool ${name} of ${declaration.subject}` };
  });
  return [controlPlane(resource, schema), ...inline];
}

const versionAttribute = (
  { entry, path, before, after }: Resource,
  attribute: string,
  provider: Provider,
): Omit<Declaration, 'scope' | 'rollout'> => ({
  tool: 'Terraform',
  subject: textAt(entry, 'address') ?? provider,
  field: `${path}.${attribute}`,
  version: valueAt(entry, `change.after_unknown.${attribute}`) === true ? 'a version known after apply' : textAt(after, attribute),
  previous: textAt(before, attribute),
  fits: ({ inventory }) => mayBeManagedBy(provider, inventory),
});

function controlPlane(resource: Resource, { provider, cluster }: ProviderSchema): Declaration {
  const declared = versionAttribute(resource, cluster.version, provider);
  // Automatic upgrades move a cluster past its configured version, which on GKE is only a minimum.
  const running = textAt(resource.before, cluster.running ?? cluster.version) ?? declared.previous;
  const isSatisfied = declared.version === declared.previous || (provider === 'gke' && isAtLeast(running, declared.version));
  return {
    ...declared,
    previous: running,
    version: isSatisfied ? running : declared.version,
    scope: 'control-plane',
    cluster: textAt(resource.after, 'name'),
    rollout: (to) => ({ steps: [upgradeControlPlane(to)] }),
  };
}

function isAtLeast(version = '', minimum = ''): boolean {
  const [actual, required] = [parseVersion(version), parseVersion(minimum)];
  return actual !== undefined && required !== undefined && compareVersions(actual, required) >= 0;
}

const nodePool = (resource: Resource, { provider, pool, settings }: ProviderSchema, cluster: string | undefined): Declaration => ({
  ...versionAttribute(resource, pool.version, provider),
  scope: 'nodes',
  cluster,
  drainsWorkers: true,
  ...(pool.image && {
    image: {
      field: `${resource.path}.${pool.image}`,
      name: textAt(resource.after, pool.image),
      previous: textAt(resource.before, pool.image),
    },
  }),
  rollout: (to, { inventory }) =>
    rolloutOf(
      upgradeManagedPool(
        provider,
        { name: textAt(resource.after, pool.name), isOnly: resource.isOnlyPool === true },
        to,
        settings(resource.after),
        inventory,
      ),
    ),
});

/** The attribute values that a plan sets or changes. Those that are known only after the apply are left out. */
export const plannedValues = (plan: unknown): ValueChange[] =>
  listAt(plan, 'resource_changes').flatMap((entry) =>
    changedValues(valueAt(entry, 'change.before'), valueAt(entry, 'change.after')).filter(
      ({ after }) => after !== undefined || valueAt(entry, 'change.after') === undefined,
    ),
  );

/**
 * Terraform prints secrets in plain text, and reports quote their sources. This hides every string value but the given ones, and keeps all
 * offsets.
 */
export const maskStrings = (json: string, visible: readonly (string | undefined)[]): string =>
  json.replace(/"([^"\\]*(?:\\.[^"\\]*)*)"(\s*:)?/g, (whole, content: string, colon?: string) =>
    colon !== undefined || visible.includes(content) ? whole : `"${'*'.repeat(content.length)}"`,
  );
