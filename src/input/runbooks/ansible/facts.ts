/** What the cluster data says about a host. Every other fact is unknown. */
import { findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { unknownValue } from '../../../source/shell.js';
import { isInstalledByRole, type NodeRole, roleOf, runsUnit } from '../cluster/roles.js';
import { Missing, OpenMapping, partlyKnown, textOf } from './jinja/values.js';

/** The start of a node's osImage, its distribution, and its family (OS_FAMILY_MAP in ansible-core's facts/system/distribution.py). */
const SYSTEMS = [
  ['Ubuntu', 'Ubuntu', 'Debian'],
  ['Debian', 'Debian', 'Debian'],
  ['Red Hat', 'RedHat', 'RedHat'],
  ['CentOS', 'CentOS', 'RedHat'],
  ['Rocky', 'Rocky', 'RedHat'],
  ['AlmaLinux', 'AlmaLinux', 'RedHat'],
  ['Amazon', 'Amazon', 'RedHat'],
] as const;

type Variable = (name: string) => unknown;

/** The unit of a node's container runtime; if the cluster data lacks it, the one in Kubespray's `container_manager`. */
export function runtimeOf(node: Node | undefined, variable: Variable): string | undefined {
  const written = node?.containerRuntimeVersion ?? textOf(variable('container_manager'));
  return /^(?:containerd|docker|cri-?o)/.exec(written)?.[0].replace('-', '');
}

/** A node is assumed to run one container runtime. */
function serviceFact(unit: string, node: Node, role: NodeRole | undefined, variable: Variable): unknown {
  const runs = runsUnit(role, unit);
  if (runs === false && isInstalledByRole(unit)) return new Missing(unit);
  if (runs !== undefined) return partlyKnown('ansible_services', { state: runs ? 'running' : 'stopped' });
  const [, name] = /^(docker|crio)\.service$/.exec(unit) ?? [];
  const runtime = name && runtimeOf(node, variable);
  return runtime ? partlyKnown('ansible_services', { state: runtime === name ? 'running' : 'stopped' }) : unknownValue('ansible_services');
}

export function factOf(name: string, nodeName: string, cluster: Inventory | undefined, variable: Variable): unknown {
  const node = cluster && findNode(cluster, nodeName);
  const [, distribution, family] = SYSTEMS.find(([start]) => node?.osImage?.startsWith(start)) ?? [];
  switch (name) {
    case 'ansible_hostname':
    case 'ansible_nodename':
    case 'ansible_fqdn':
      return nodeName;
    case 'ansible_connection':
    case 'ansible_port':
    case 'ansible_ssh_port':
      return new Missing(name);
    case 'ansible_ssh_host':
      return variable('ansible_host');
    case 'ansible_playbook_python':
      return 'python3';
    case 'ansible_default_ipv4':
      return partlyKnown(name, { address: node?.internalIP });
    case 'ansible_distribution':
      return distribution;
    case 'ansible_os_family':
      return family;
    case 'ansible_service_mgr':
      return family && 'systemd';
    case 'ansible_system':
      return family && 'Linux';
    case 'ansible_pkg_mgr':
      return family === 'Debian' ? 'apt' : undefined;
    case 'ansible_services':
      return node && new OpenMapping(name, (unit) => serviceFact(unit, node, roleOf(cluster, nodeName), variable));
    default:
      return undefined;
  }
}
