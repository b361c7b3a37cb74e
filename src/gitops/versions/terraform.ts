/** Managed clusters in a plan or state from `terraform show -json` (developer.hashicorp.com/terraform/internals/json-format). */
import { isSince } from '../../kubernetes/versions.js';
import { type Json, listAt, textAt, textsAt, valueAt } from '../../model/values.js';
import { withoutMarked } from '../../input/runbooks/terraform/values.js';
import type { VersionDeclaration, ProviderSchema, VersionSource } from '../../input/runbooks/version-declaration.js';
import { mayBeManagedBy } from '../../kubernetes/platforms/rollouts.js';
import { rolloutOf, upgradeControlPlane, upgradeManagedPool } from './steps.js';

interface Resource {
  readonly entry: unknown;
  /** The path of `after` in the document. */
  readonly path: string;
  /** Neither has the sensitive values. */
  readonly before?: unknown;
  readonly after: unknown;
  /** The document has no other node pool. */
  readonly isOnlyPool?: boolean;
}

export const terraformSource =
  (schemas: readonly ProviderSchema[]): VersionSource =>
  ({ value }) => {
    const resources = [...plannedResources(value), ...storedResources(valueAt(value, 'values.root_module'), 'values.root_module')];
    const managed = resources.filter(({ entry }) => textAt(entry, 'mode') !== 'data');
    const declarations = (isOnlyPool: boolean): VersionDeclaration[] =>
      managed.flatMap((resource) => schemas.flatMap((schema) => declarationsOf({ ...resource, isOnlyPool }, schema)));
    return declarations(declarations(false).filter(({ scope }) => scope === 'nodes').length === 1);
  };

/** A resource that is created or replaced is not upgraded. */
const plannedResources = (plan: Json): Resource[] =>
  listAt(plan, 'resource_changes')
    .map((entry, index) => ({
      entry,
      path: `resource_changes.${index}.change.after`,
      before: withoutMarked(valueAt(entry, 'change.before'), valueAt(entry, 'change.before_sensitive')),
      after: withoutMarked(valueAt(entry, 'change.after'), valueAt(entry, 'change.after_sensitive')),
    }))
    .filter(({ entry }) => textsAt(entry, 'change.actions').every((action) => action === 'update' || action === 'no-op'));

const storedResources = (module: unknown, path: string): Resource[] => [
  ...listAt(module, 'resources').map((entry, index) => ({
    entry,
    path: `${path}.resources.${index}.values`,
    after: withoutMarked(valueAt(entry, 'values'), valueAt(entry, 'sensitive_values')),
  })),
  ...listAt(module, 'child_modules').flatMap((child, index) => storedResources(child, `${path}.child_modules.${index}`)),
];

function declarationsOf(resource: Resource, schema: ProviderSchema): VersionDeclaration[] {
  const { entry, path, before, after } = resource;
  const type = textAt(entry, 'type');
  if (type === schema.pool.type) return [nodePool(resource, schema, textAt(after, schema.pool.cluster)?.split('/').at(-1))];
  if (type !== schema.cluster.type) return [];
  const { pools = '' } = schema.cluster;
  const inline = listAt(after, pools).map((pool, index): VersionDeclaration => {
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
  provider: string,
): Omit<VersionDeclaration, 'scope' | 'rollout'> => ({
  tool: 'Terraform',
  provider,
  subject: textAt(entry, 'address') ?? provider,
  field: `${path}.${attribute}`,
  version: valueAt(entry, `change.after_unknown.${attribute}`) === true ? 'a version known after apply' : (textAt(after, attribute) ?? ''),
  previous: textAt(before, attribute),
  fits: ({ inventory }) => mayBeManagedBy(provider, inventory),
});

function controlPlane(resource: Resource, { provider, cluster, isMinimumVersion }: ProviderSchema): VersionDeclaration {
  const declared = versionAttribute(resource, cluster.version, provider);
  // Automatic upgrades move a cluster past its configured version, which may be only a minimum.
  const running = textAt(resource.before, cluster.running ?? cluster.version) ?? declared.previous;
  const isSatisfied = declared.version === declared.previous || (isMinimumVersion && isSince(running, declared.version));
  return {
    ...declared,
    previous: running,
    version: isSatisfied ? running : declared.version,
    scope: 'control-plane',
    cluster: textAt(resource.after, 'name'),
    rollout: (to) => ({ steps: [upgradeControlPlane(to)] }),
  };
}

const nodePool = (resource: Resource, { provider, pool, settings }: ProviderSchema, cluster: string | undefined): VersionDeclaration => ({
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
