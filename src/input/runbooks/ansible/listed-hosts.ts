/** The hosts of an Ansible inventory with the roles that their groups show, for a runbook that has no cluster. */
import { roleInHostName } from '../host-roles.js';
import type { FileSpan, HostRole, ListedHost, RunbookContext } from '../runbook.js';
import { isControlPlaneRole, sharedQualifier } from './derived-groups.js';
import { joinPath, merge, openDocuments } from './documents.js';
import { membersByName } from './group-names.js';
import { type HostInventory, isLocalhost } from './inventory.js';
import { textOf } from './jinja/values.js';
import { aliasesOfHost } from './node-names.js';

const ADDRESS = /^\d+\.\d+\.\d+\.\d+$/;

/** `servers` are machines of any kind, unless the inventory also has agents. */
const isAnyServer = (group: string, all: readonly string[]): boolean =>
  /^(?:all[-_])?servers$/.test(group) && !all.some((other) => roleInHostName(other) === 'worker');

/** Its groups only show that it is a node, and no host of the inventory is known as a server. */
interface GuessedWorker extends ListedHost {
  readonly isGuess: true;
}

export const hasGuessedRole = (host: ListedHost): host is GuessedWorker => 'isGuess' in host;

/** `db_masters` is no group of nodes, but `gpu_workers` usually is. */
function roleOf(host: string, inventory: HostInventory, qualifier: string): HostRole | 'node' | undefined {
  const groups = inventory.groupsOf(host).filter((group) => !isAnyServer(group, [...inventory.groups.keys()]));
  const members = groups.map((group) => membersByName(group, qualifier));
  const named = groups.map(roleInHostName);
  const isOfCluster = members.includes('all') || members.includes('nodes') || groups.some((group) => /k8s|kube/.test(group));
  if (members.some(isControlPlaneRole) || (isOfCluster && named.includes('control-plane'))) return 'control-plane';
  if (members.includes('workers') || named.includes('worker')) return 'worker';
  if (named.includes('balancer')) return 'balancer';
  if (members.includes('etcd')) return 'etcd';
  const own = roleInHostName(host);
  if (isOfCluster) return own ?? 'node';
  return groups.every((group) => group === 'all' || group === 'ungrouped') ? own : undefined;
}

/** Tells the caller of the reader about an inventory, if it has asked. */
export function listHosts(file: string, inventory: HostInventory, at: FileSpan, context: RunbookContext): void {
  if (!context.listHosts) return;
  const { variables } = openDocuments({ ...context, report: () => {} }, at);
  const qualifier = sharedQualifier([...inventory.groups.keys()]);
  const roles = new Map(inventory.hosts.keys().map((host) => [host, roleOf(host, inventory, qualifier)]));
  const hasServer = roles.values().some((role) => role === 'control-plane');
  const hosts = [...inventory.hosts].flatMap(([host, written]): ListedHost | GuessedWorker | [] => {
    if (isLocalhost(host)) return [];
    const own = merge([written, ...inventory.folders.map((folder) => variables(joinPath(folder, `host_vars/${host}`)))]);
    const aliases = aliasesOfHost(own);
    const name = aliases.find(([variable, value]) => variable.endsWith('name') && /^[\w.-]+$/.test(textOf(value)))?.[1] ?? host;
    const address = aliases.map(([, value]) => textOf(value)).find((value) => ADDRESS.test(value));
    const role = roles.get(host);
    return { name: textOf(name), address, ...(role === 'node' ? { role: 'worker', ...(!hasServer && { isGuess: true }) } : { role }) };
  });
  context.listHosts(file, hosts);
}
