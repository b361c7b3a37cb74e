/** What the name of a placeholder or a variable says about the node that it stands for. Names are in upper case. */
import type { Inventory } from '../../model/inventory.js';
import { nodeNamed, targetOf } from './prose/targets.js';

export type NodeRole = 'control plane' | 'workers';

const CONTROL_PLANE = /MASTER|CONTROL_?PLANE|(?:^|_)CP(?:_|\d|$)|(?:^|_)SERVER_NODE/;
const WORKER = /WORKER|AGENT/;
const NODE =
  /NODE|HOST|^(?:(?:TARGET|SERVER|VM)_)?IP(?:_ADDR\w*)?$|NODO|NOEUD|NŒUD|KNOTEN|(?:^|_)NÓ$|УЗ[ЕЛ]|НОД|节点|節點|主机|ノード|노드/;
const NO_NODE =
  /S$|POOL|GROUP|PORT|VERSION|LABEL|LIST|COUNT|NEW|OTHER|POD|TOKEN|CONFIG|FILE|REPLICA|IMAGE|TYPE|ROLE|USER|(?:^|_)(?:NOT|ID|VIP)(?:_|$)|PROXMOX|PVE|HYPERVISOR|BASTION|JUMP|\d/;

export const variableName = (placeholder: string): string => placeholder.toUpperCase().replaceAll(/[ ./+-]/g, '_');

export function roleOfName(name: string): NodeRole | undefined {
  if (WORKER.test(name)) return CONTROL_PLANE.test(name) ? undefined : 'workers';
  return CONTROL_PLANE.test(name) ? 'control plane' : undefined;
}

export const isNodeName = (name: string): boolean =>
  [NODE, WORKER, CONTROL_PLANE].some((words) => words.test(name)) && !NO_NODE.test(name.replace(/ADDRESS$/, ''));

export const isNodeList = (name: string): boolean => /(?<!S)S$/.test(name) && isNodeName(name.slice(0, -1));

/** Whether a name that stands where a node is expected may be the current node. */
export const mayBeCurrentNode = (name: string): boolean => !/(?<!S)S$|NEW|OTHER|LIST|COUNT|NUM|SIZE|DESIRED|\d/.test(name);

/** `WORKER_2_IP` and `SECOND_MASTER`: the node of that name, or else at that position among those of the role. */
export function numberedNode(name: string, inventory: Inventory): string | undefined {
  const stem = name.replace(/(?:_(?:NODE|NAME|HOST(?:NAME)?|PRIVATE|PUBLIC|IP|ADDR(?:ESS)?))+$/, '');
  const [, prefix = stem, digits] = /^(.*?)_?(\d{1,3})$/.exec(stem) ?? [];
  if (!isNodeName(prefix)) return undefined;
  const role = roleOfName(prefix);
  const position = digits === undefined ? ['FIRST', 'SECOND', 'THIRD'].findIndex((word) => stem.includes(word)) : Number(digits) - 1;
  const named = digits === undefined ? undefined : nodeNamed(inventory, stem.toLowerCase().replaceAll('_', '-'));
  return named ?? (role && targetOf(role, inventory)!.nodes[position]);
}
