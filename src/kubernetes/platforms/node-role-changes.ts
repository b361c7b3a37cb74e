import { registered } from '../../model/registry.js';
import { parseVersion } from '../versions.js';
import type { RoleRename } from './platform.js';

/** The node roles that an upgrade renames, each with the installer that does so. Undefined if a version is invalid. */
export function roleRenamesBetween(from = '', to = ''): (RoleRename & { readonly by: string })[] | undefined {
  const [before, after] = [parseVersion(from), parseVersion(to)];
  if (!before || !after) return undefined;
  return registered('platforms').flatMap(
    ({ name, renamedRoles }) => renamedRoles?.(before, after).map((one) => ({ ...one, by: name })) ?? [],
  );
}
