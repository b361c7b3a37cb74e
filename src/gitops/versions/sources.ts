import { upgradePlanGroups } from '../../kubernetes/platforms/names.js';
import { registered } from '../../model/registry.js';
import { lazy } from '../../model/memoize.js';
import { isKind, objectsIn } from '../../input/read/desired-object.js';
import type { Tree } from '../tree.js';
import type { VersionSource } from '../../input/runbooks/version-declaration.js';
import { terraformSource } from './terraform.js';

export const objectSources = lazy((): readonly VersionSource[] => registered('platformVersions').flatMap(({ objects = [] }) => objects));

const providerSchemas = lazy(() => registered('platformVersions').flatMap(({ terraform }) => terraform ?? []));

export const fileSources = lazy((): readonly VersionSource[] => [
  ...registered('platformVersions').flatMap(({ files = [] }) => files),
  terraformSource(providerSchemas()),
]);

/** Whether a text that looks like a manifest may be one of those files. */
export const mayBeFileSource = (text: string): boolean =>
  registered('platformVersions').some(({ fileGroup }) => fileGroup && text.includes(fileGroup));

/** Whether a Terraform file has a resource of a managed service, or a variable for its version. */
export const mayDeclareCluster = (text: string): boolean =>
  /(?:cluster|kubernetes)_version/.test(text) ||
  providerSchemas().some(({ cluster }) => text.includes(cluster.type.replace(/cluster$/, '')));

export const holdsUpgradePlan = (tree: Tree, file: string): boolean =>
  upgradePlanGroups().some(
    (group) =>
      tree.text(file)?.includes(group) &&
      tree.role(file) === 'manifest' &&
      objectsIn(tree.parsed(file)).some((one) => isKind(one, group, 'Plan')),
  );
