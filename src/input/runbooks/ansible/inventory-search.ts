/** Chooses the inventory of an Ansible run. */
import { listHosts } from './listed-hosts.js';
import { showUnknown } from '../../../source/shell.js';
import { type FileSpan, type RunbookContext, RunbookError } from '../runbook.js';
import { deriveInventory, deriveVariableGroups } from './derived-groups.js';
import { joinPath } from './documents.js';
import { membersByName } from './group-names.js';
import { type Candidate, countNodes, EXAMPLE, filesOf, load, rank, search } from './inventory-candidates.js';
import { isDynamic } from './inventory-files.js';
import type { HostInventory } from './inventory.js';
import { namesOf } from './jinja/values.js';
import { dirName } from '../../../source/paths.js';

export interface InventorySources {
  /** From `-i`. */
  readonly named: readonly string[];
  /** From ansible.cfg. */
  readonly configured: readonly string[];
  /** Where to look, in order. */
  readonly folders: readonly string[];
  /** A script may name an inventory that is generated or ignored by git. */
  readonly mayBeMissing: boolean;
  /** The groups of nodes that the playbook addresses. An inventory without nodes and without these is for other machines. */
  readonly nodeGroups: readonly string[];
}

const DEFAULT_NAMES = ['hosts', 'inventory'].flatMap((name) => ['.ini', '.yml', '.yaml', ''].map((extension) => name + extension));
const SAVE_ADVICE = 'save the output of "ansible-inventory --list --yaml" and pass it with -- -i FILE';
const NOT_FOUND = 'no Ansible inventory was found';

function derive(
  cause: string,
  folders: readonly string[],
  example: Candidate | undefined,
  at: FileSpan,
  context: RunbookContext,
): HostInventory {
  const inventory = deriveInventory(context.inventory, example?.inventory);
  inventory.folders.push(...new Set([...(example?.inventory.folders ?? []), ...folders]));
  deriveVariableGroups(inventory, [...inventory.folders, dirName(at.file)], context);
  context.report({
    at,
    severity: 'warning',
    message: `${cause}, so groups and host order are derived from the nodes of the cluster${example ? `, with the group variables of ${example.file}` : ''}`,
    advice: 'name the inventory after the files: -- -i FILE',
    lacksInventory: true,
    guessesHosts: true,
  });
  return inventory;
}

/** A folder that nothing names may hold the inventories of several clusters, and examples. */
function withoutOtherClusters(files: readonly string[], at: FileSpan, context: RunbookContext): readonly string[] {
  const candidates = files.length > 1 ? rank(files, at, context) : [];
  const [best] = candidates;
  if (!best?.nodes) return files;
  const isOther = ({ file, inventory, nodes }: Candidate): boolean =>
    EXAMPLE.test(file) || (nodes === 0 && [...inventory.groups].some(([name, { hosts }]) => hosts.size > 0 && membersByName(name)));
  const others = candidates.slice(1).filter(isOther);
  if (others.length > 0)
    context.report({
      at,
      severity: 'info',
      message: `assuming that these Ansible inventories are not for this cluster: ${others.map(({ file }) => file).join(', ')}`,
      advice: 'name the inventory after the files: -- -i FILE',
    });
  return files.filter((file) => !others.some((other) => other.file === file));
}

const layoutOf = ({ inventory }: Candidate): string =>
  JSON.stringify([...inventory.groups.keys()].sort().map((name) => [name, inventory.membersOf(name)]));

/** For a project that has no static inventory where Ansible would look for it. `variableFolders` may have its group_vars. */
function substitute(
  cause: string,
  folders: readonly string[],
  variableFolders: readonly string[],
  at: FileSpan,
  context: RunbookContext,
): HostInventory {
  const candidates = search(folders, at, context);
  const [best, second] = candidates;
  const hasRoles = ({ inventory }: Candidate): boolean => [...inventory.groups.keys()].some((name) => membersByName(name));
  const real = best?.nodes ? best : candidates.find((candidate) => !EXAMPLE.test(candidate.file) && hasRoles(candidate));
  if (real) listHosts(real.file, real.inventory, at, context);
  if (!best?.nodes) {
    const example = candidates.find((candidate) => EXAMPLE.test(candidate.file) && hasRoles(candidate));
    return derive(cause, variableFolders, example, at, context);
  }
  const isAmbiguous =
    second?.nodes === best.nodes && EXAMPLE.test(second.file) === EXAMPLE.test(best.file) && layoutOf(second) !== layoutOf(best);
  context.report({
    at,
    severity: isAmbiguous || cause !== NOT_FOUND ? 'warning' : 'info',
    message: `${cause === NOT_FOUND ? '' : `${cause}; `}assuming the Ansible inventory ${best.file}, which lists nodes of this cluster${isAmbiguous ? `, as ${second.file} does` : ''}`,
    advice: 'name the inventory after the files: -- -i FILE',
  });
  return best.inventory;
}

export function findInventory(
  { named, configured, folders, mayBeMissing, nodeGroups }: InventorySources,
  at: FileSpan,
  context: RunbookContext,
): HostInventory {
  const first = (paths: readonly string[]): string[] => paths.map((path) => filesOf(path, context)).find((files) => files.length > 0) ?? [];
  const paths = named.filter((source) => !source.includes(','));
  const given = paths.map((source) => first(folders.map((folder) => joinPath(folder, source))));
  const missing = paths.find((_, index) => given[index]!.length === 0);
  if (missing !== undefined && !mayBeMissing)
    throw new RunbookError(at, `cannot find the Ansible inventory ${showUnknown(missing)} in the repository`);
  const expected = named.length > 0 ? folders.flatMap((folder) => paths.map((source) => joinPath(folder, source))) : configured;
  const variableFolders = [...expected, ...expected.map(dirName), ...folders.map((folder) => joinPath(folder, 'inventory'))]
    .filter((folder) => context.files.list(folder).includes('group_vars/'))
    .slice(0, 1);
  const replace = (cause: string): HostInventory => substitute(cause, folders, variableFolders, at, context);
  if (missing !== undefined) return replace(`the Ansible inventory ${showUnknown(missing)} is not in the repository`);

  const fromConfiguration = configured.map((path) => filesOf(path, context)).filter((files) => files.length > 0);
  const beside = (): string[] => first(folders.flatMap((folder) => DEFAULT_NAMES.map((name) => joinPath(folder, name))));
  const sources =
    named.length > 0 ? given : fromConfiguration.length > 0 ? fromConfiguration : [withoutOtherClusters(beside(), at, context)];
  const files = sources.flat();
  if (named.length + files.length === 0) return replace(NOT_FOUND);
  const dynamic = files.find((file) => isDynamic(context.files.read(file)!));
  if (dynamic !== undefined) {
    const cause = `the dynamic inventory ${dynamic} is not run`;
    const others = load(sources, context);
    if (countNodes(others, at, context) === 0) return derive(cause, [dirName(dynamic)], undefined, at, context);
    context.report({ at, severity: 'error', message: `${cause}, so its hosts are not simulated`, advice: SAVE_ADVICE });
    return others;
  }
  const inventory = load(sources, context);
  for (const host of named.flatMap((source) => (source.includes(',') ? namesOf(source) : []))) inventory.addHost('ungrouped', host);
  inventory.reconcile();
  const isPlaceholder = inventory.hosts.size === 0 || files.every((file) => EXAMPLE.test(file));
  const isForOthers = nodeGroups.length > 0 && !nodeGroups.some((name) => inventory.groups.has(name) || inventory.hosts.has(name));
  if (named.length > 0 || !(isPlaceholder || isForOthers)) listHosts(files[0] ?? '-i', inventory, at, context);
  if (named.length > 0 || !context.inventory || countNodes(inventory, at, context) > 0) return inventory;
  const cause = `${files[0]} lists no node of this cluster`;
  if (isPlaceholder || isForOthers || search(folders, at, context)[0]?.nodes) return replace(cause);
  context.report({ at, severity: 'warning', message: cause, advice: 'check the names and addresses of the nodes, or pass -- -i FILE' });
  return inventory;
}
