/** Fills Ansible groups with the nodes of the cluster, for a project whose inventory is missing, dynamic or only an example. */
import { registered } from '../../../model/registry.js';
import { lazy } from '../../../model/memoize.js';
import { lazyRegexWith } from '../../../model/regex.js';
import { systemdDistributions } from '../../../kubernetes/platforms/names.js';
import { baseName } from '../../../source/paths.js';
import { type Inventory, isControlPlane } from '../../../model/inventory.js';
import { nodesOf } from '../hosts.js';
import type { RunbookContext } from '../runbook.js';
import { joinPath, type Located } from './documents.js';
import { type Members, membersByName, qualifierOf } from './group-names.js';
import { HostInventory, isLocalhost } from './inventory.js';
import { listOf, mappingOf, textOf, wordSet } from './jinja/values.js';

/** Defined even if no file names them, because scripts, options and well-known roles may. */
const conventionalGroups = lazy(() =>
  wordSet(`master masters server control_plane controlplane controllers kube_control_plane worker workers agent
  agents cluster kubernetes k8s k8s_cluster ${registered('platformGalaxy')
    .flatMap(({ groups = [] }) => groups)
    .join(' ')} etcd`),
);

/** A group for the hosts that are to be added, removed or maintained does not stand for the cluster. */
const FEW_HOSTS = /(?:^|[-_])(?:del|delete|remove|decom\w*|replace|add|new|old|none)(?:[-_]|$)/i;
/** These are machines of any kind, unless the playbook speaks of node roles or of a distribution that has servers and agents. */
const ANY_SERVERS = /^(?:all[-_])?servers$/;
const nodeRolesPattern = lazyRegexWith('i')`agent|worker|master|control[-_ ]?plane|${systemdDistributions}`;
export const CREATES_GROUPS = /add_host|group_by/;
const MAX_NAMES = 200;

type Hosts = Readonly<Record<Exclude<Members, 'nodes'>, readonly string[]>>;

function hostsByRole(cluster: Inventory | undefined): Hosts {
  const nodes = cluster ? nodesOf(cluster) : [];
  const controlPlane = nodes.flatMap(({ name, node }) => (isControlPlane(node) ? name : []));
  const etcd = nodes.flatMap(({ name, node }) => (node.roles?.includes('etcd') ? name : []));
  return {
    all: nodes.map(({ name }) => name),
    workers: nodes.flatMap(({ name, node }) => (isControlPlane(node) || node.roles?.includes('etcd') ? [] : name)),
    etcd: etcd.length > 0 ? etcd : controlPlane,
    'control-plane': controlPlane,
    'first-control-plane': controlPlane.slice(0, 1),
    'other-control-plane': controlPlane.slice(1),
  };
}

function fill(inventory: HostInventory, group: string, hosts: readonly string[]): void {
  inventory.group(group);
  inventory.derivedGroups.add(group);
  for (const host of hosts) inventory.addHost(group, host);
}

/** In an example, a group has the role of its name. Otherwise it stands for all nodes if it has every host of such groups. */
function copyExample(inventory: HostInventory, example: HostInventory, hosts: Hosts): void {
  const names = [...example.groups.keys()];
  const hostsOf = (...roles: readonly Members[]): string[] =>
    names.filter((name) => roles.some((role) => membersByName(name) === role)).flatMap((name) => example.membersOf(name));
  const controlPlane = hostsOf('control-plane', 'first-control-plane', 'other-control-plane');
  const nodes = [...controlPlane, ...hostsOf('workers', 'nodes')];
  for (const [name, { variables }] of example.groups) {
    const members = example.membersOf(name);
    const role = membersByName(name) ?? (nodes.length > 0 && nodes.every((host) => members.includes(host)) ? 'all' : undefined);
    const isWorkers = controlPlane.length > 0 && !members.some((host) => controlPlane.includes(host));
    if (role !== undefined && name !== 'all') fill(inventory, name, hosts[role === 'nodes' ? (isWorkers ? 'workers' : 'all') : role]);
    if (inventory.groups.has(name)) inventory.group(name).variables = variables;
  }
  for (const name of inventory.derivedGroups)
    for (const parent of example.groups.get(name)!.parents) if (inventory.groups.has(parent)) inventory.addChild(parent, name);
}

/** Keeps the variables of an example's groups, but not those of its hosts. */
export function deriveInventory(cluster: Inventory | undefined, example: HostInventory | undefined): HostInventory {
  const inventory = new HostInventory();
  const hosts = hostsByRole(cluster);
  inventory.isDerived = true;
  for (const host of hosts.all) inventory.addHost('all', host);
  if (example) copyExample(inventory, example, hosts);
  deriveGroups(inventory, cluster, [], [...conventionalGroups()]);
  return inventory;
}

export const isControlPlaneRole = (role: Members | undefined): boolean => role?.endsWith('control-plane') === true;

/** The qualifier of a pair such as `pi_masters` and `pi_workers`, which names the cluster. */
export function sharedQualifier(names: readonly string[]): string {
  const withRole = (matches: (role: Members | undefined) => boolean): string[] =>
    names.filter((name) => matches(membersByName(name, qualifierOf(name)))).map(qualifierOf);
  const ofWorkers = withRole((role) => role === 'workers' || role === 'nodes');
  const ofControlPlane = withRole(isControlPlaneRole);
  const shared = new Set(ofControlPlane.filter((qualifier) => ofWorkers.includes(qualifier)));
  return shared.size === 1 && !ofControlPlane.includes('') ? [...shared][0]! : '';
}

const wordsOf = (value: unknown): string[] => [...new Set(textOf(value).match(/[\w-]+/g) ?? [])];

/** The host patterns of a playbook's plays. */
const patternsOf = ({ value }: Located): unknown[] => listOf(value).flatMap((play) => mappingOf(play)['hosts'] ?? []);

/** The groups of nodes that a playbook addresses, as far as their names tell. */
export function nodeGroupsOf(playbook: Located): string[] {
  const names = wordsOf(patternsOf(playbook)).slice(0, MAX_NAMES);
  const qualifier = sharedQualifier(names);
  return names.filter((name) => membersByName(name, qualifier));
}

/** Adds the groups of the whole cluster that have a file in group_vars. */
export function deriveVariableGroups(inventory: HostInventory, folders: readonly string[], context: RunbookContext): void {
  const files = folders.flatMap((folder) => context.files.list(joinPath(folder, 'group_vars')));
  const names = files.map((file) => file.replace(/(?:\.ya?ml|\/)$/, '')).filter((name) => membersByName(name) === 'all');
  deriveGroups(inventory, context.inventory, [], names);
}

/** Adds the groups that a file addresses, or names on a line about groups. */
export function deriveGroupsOf(inventory: HostInventory, cluster: Inventory | undefined, document: Located): void {
  const lines = document.source.text.split('\n').filter((line) => line.includes('group'));
  deriveGroups(inventory, cluster, patternsOf(document), wordsOf(lines.join(' ')));
}

/** `nodes` are the workers if the patterns address the control plane, but no workers by another name. */
export function deriveGroups(
  inventory: HostInventory,
  cluster: Inventory | undefined,
  patterns: unknown,
  mentioned: readonly string[] = [],
): void {
  const addressed = wordsOf(patterns);
  const qualifier = sharedQualifier(addressed.slice(0, MAX_NAMES)) || sharedQualifier([...addressed, ...mentioned].slice(0, MAX_NAMES));
  const roleOf = (name: string): Members | undefined => membersByName(name, qualifier);
  const roles = addressed.map(roleOf);
  const nodes = roles.some(isControlPlaneRole) && !roles.includes('workers') ? 'workers' : 'all';
  const hosts = hostsByRole(cluster);
  for (const name of [...addressed, ...mentioned]) {
    const role = inventory.groups.has(name) || inventory.hosts.has(name) || inventory.groups.size > MAX_NAMES ? undefined : roleOf(name);
    // Kubespray has a group of its own for the whole cluster.
    if (role) fill(inventory, name, hosts[role === 'nodes' ? (/^kube[-_]node$/.test(name) ? 'workers' : nodes) : role]);
  }
  inventory.reconcile();
}

function roleInName(name: string): 'control-plane' | 'workers' | undefined {
  const [isForServers, isForWorkers] = [/master|control[-_]?plane/i.test(name), /worker|agent/i.test(name)];
  return isForServers === isForWorkers ? undefined : isForServers ? 'control-plane' : 'workers';
}

/** The default of a pattern such as `{{ target | default('lab') }}`, unless the command line names the variable. */
function withDefault(pattern: unknown, { variables, args }: RunbookContext): unknown {
  const [, variable, group] = /^\{\{ *(\w+) *\| *d(?:efault)?\(['"]([\w-]+)['"](?:, *true)?\) *\}\}$/.exec(textOf(pattern)) ?? [];
  return variable && !variables.has(variable) && !args.some((arg) => arg.includes(variable)) ? group : pattern;
}

/**
 * A playbook that is linted for a cluster and addresses a single group is taken to address that cluster, or the role in the name of the
 * group or file.
 */
export function deriveSoleGroup(
  inventory: HostInventory,
  context: RunbookContext,
  playbook: Located,
): { name: string; members: string } | undefined {
  const patterns = patternsOf(playbook).map((pattern) => withDefault(pattern, context));
  const [name, other] = wordsOf(patterns).filter((word) => !isLocalhost(word));
  if (name === undefined || other !== undefined || inventory.groups.has(name) || inventory.hosts.has(name)) return undefined;
  if (
    membersByName(name) &&
    (!ANY_SERVERS.test(name) || nodeRolesPattern().test(playbook.source.file + playbook.source.text + textOf(playbook.value)))
  )
    return undefined;
  if (FEW_HOSTS.test(name) || /[{*!]/.test(textOf(patterns)) || CREATES_GROUPS.test(playbook.source.text)) return undefined;
  const role = roleInName(name) ?? roleInName(baseName(playbook.source.file)) ?? 'all';
  fill(inventory, name, hostsByRole(context.inventory)[role]);
  inventory.reconcile();
  return { name, members: { all: 'all nodes', 'control-plane': 'the control plane nodes', workers: 'the workers' }[role] };
}
