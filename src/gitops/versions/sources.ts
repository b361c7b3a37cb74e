import { PLATFORM_VERSIONS } from '../../registry/platforms/versions.js';
import { UPGRADE_PLAN_GROUPS } from '../../kubernetes/platforms/names.js';
import { isKind, objectsIn } from '../../read/desired-object.js';
import type { Tree } from '../tree.js';
import type { VersionSource } from '../../runbooks/version-declaration.js';
import { terraformSource } from './terraform.js';

export const OBJECT_SOURCES: readonly VersionSource[] = PLATFORM_VERSIONS.flatMap(({ objects = [] }) => objects);

const SCHEMAS = PLATFORM_VERSIONS.flatMap(({ terraform }) => terraform ?? []);

export const FILE_SOURCES: readonly VersionSource[] = [...PLATFORM_VERSIONS.flatMap(({ files = [] }) => files), terraformSource(SCHEMAS)];

/** Whether a text that looks like a manifest may be one of those files. */
export const mayBeFileSource = (text: string): boolean => PLATFORM_VERSIONS.some(({ fileGroup }) => fileGroup && text.includes(fileGroup));

/** Whether a Terraform file has a resource of a managed service, or a variable for its version. */
export const mayDeclareCluster = (text: string): boolean =>
  /(?:cluster|kubernetes)_version/.test(text) || SCHEMAS.some(({ cluster }) => text.includes(cluster.type.replace(/cluster$/, '')));

export const holdsUpgradePlan = (tree: Tree, file: string): boolean =>
  UPGRADE_PLAN_GROUPS.some(
    (group) =>
      tree.text(file)?.includes(group) &&
      tree.role(file) === 'manifest' &&
      objectsIn(tree.parsed(file)).some((one) => isKind(one, group, 'Plan')),
  );
