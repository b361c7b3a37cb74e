/** Matches Ansible hosts to the nodes of the cluster. */
import type { Inventory } from '../../../model/inventory.js';
import { lazyRegex } from '../../../model/regex.js';
import { distributionNames } from '../../../kubernetes/platforms/names.js';
import { resolveHost } from '../hosts.js';
import type { HostInventory } from './inventory.js';
import { type Mapping, textOf } from './jinja/values.js';

const ALIASES = ['kube_override_hostname', 'ansible_host', 'ansible_ssh_host', 'ip'];
/** Variables by which projects give a host its node name or internal address. */
const namingPattern = lazyRegex`^(?:(?:k8s|${distributionNames}|kube|kubernetes|host|new|ansible)_)?(?:node_?name|hostname|node_ip|(?:private|internal)_ip)$`;

/** The variables that may name the node of a host, with their values. `own` are those of the host itself, and not of its groups. */
export function aliasesOfHost(own: Mapping): (readonly [variable: string, value: unknown])[] {
  const names = [...ALIASES, ...Object.keys(own).filter((name) => namingPattern().test(name))];
  return names.flatMap((name) => [own[name] ?? []].flat().map((value) => [name, value] as const));
}

export function nodeByAlias(cluster: Inventory | undefined, host: string, own: Mapping): string | undefined {
  for (const alias of [host, ...aliasesOfHost(own).map(([, value]) => value), host.replaceAll('_', '-')]) {
    const node = resolveHost(cluster, textOf(alias));
    if (node !== undefined) return node;
  }
  return undefined;
}

/** A `--var` may name a node of the cluster where the playbook needs its Ansible host. */
export function hostsForNodes(inventory: HostInventory, cluster: Inventory | undefined, pattern: string): string {
  const hostOf = (name: string): string =>
    inventory.hosts.has(name) || inventory.groups.has(name)
      ? name
      : ([...inventory.hosts].find(([host, own]) => nodeByAlias(cluster, host, own) === name)?.[0] ?? name);
  return pattern.split(',').map(hostOf).join(',');
}
