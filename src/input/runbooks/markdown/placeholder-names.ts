/** The many ways to write a placeholder, and what its name says about the node that it stands for. Names are in upper case. */
import type { Inventory } from '../../../model/inventory.js';
import { lazyRegex } from '../../../model/regex.js';
import { nodeApiClients } from '../../../kubernetes/platforms/names.js';
import { nodeNamed, targetOf } from './prose/targets.js';

export type NodeRole = 'control plane' | 'workers';

const CONTROL_PLANE = /MASTER|CONTROL_?PLANE|(?:^|_)CP(?:_|\d|$)|(?:^|_)SERVER_NODE/;
const WORKER = /WORKER|AGENT/;
const NODE =
  /NODE|HOST|^(?:(?:TARGET|SERVER|VM)_)?IP(?:_ADDR\w*)?$|NODO|NOEUD|NŒUD|KNOTEN|(?:^|_)NÓ$|УЗ[ЕЛ]|НОД|节点|節點|主机|ノード|노드/;
const NO_NODE =
  /S$|POOL|GROUP|PORT|VERSION|LABEL|LIST|COUNT|NEW|OTHER|POD|TOKEN|CONFIG|FILE|REPLICA|IMAGE|TYPE|ROLE|USER|(?:^|_)(?:NOT|ID|VIP)(?:_|$)|PROXMOX|PVE|HYPERVISOR|BASTION|JUMP|FIRST|SECOND|THIRD|\d/;

export const variableName = (placeholder: string): string => placeholder.toUpperCase().replaceAll(/[ ./+-]/g, '_');

export function roleOfName(name: string): NodeRole | undefined {
  if (WORKER.test(name)) return CONTROL_PLANE.test(name) ? undefined : 'workers';
  return CONTROL_PLANE.test(name) ? 'control plane' : undefined;
}

export const isNodeName = (name: string): boolean =>
  [NODE, WORKER, CONTROL_PLANE].some((words) => words.test(name)) && !NO_NODE.test(name.replace(/ADDRESS$/, ''));

export const isNodeList = (name: string): boolean => /(?<!S)S$/.test(name) && isNodeName(name.slice(0, -1));

/** Whether a name that stands where a node is expected may be the current node. */
export const mayBeCurrentNode = (name: string): boolean =>
  !/(?<!S)S$|NEW|OTHER|FIRST|SECOND|THIRD|LIST|COUNT|NUM|SIZE|DESIRED|\d/.test(name);

/** `WORKER_2_IP`: the node of that name, or else at that position among those of the role. */
export function numberedNode(name: string, inventory: Inventory): string | undefined {
  const stem = name.replace(/(?:_(?:NODE|NAME|HOST(?:NAME)?|PRIVATE|PUBLIC|IP|ADDR(?:ESS)?))+$/, '');
  const [, prefix = '', digits] = /^(.*?)_?(\d{1,3})$/.exec(stem) ?? [];
  if (!isNodeName(prefix)) return undefined;
  const role = roleOfName(prefix);
  return nodeNamed(inventory, stem.toLowerCase().replaceAll('_', '-')) ?? (role && targetOf(role, inventory)!.nodes[Number(digits) - 1]);
}

export const isPoolName = (name: string): boolean =>
  /^(?:(?:YOUR|MY|MANAGED|WORKER|TARGET)_)?(?:(?:NODE_?|AGENT_?)?POOL|NODE_?GROUP|NG)(?:_?NAME)?$/.test(name);

/** The text before an operand that can only be a node. */
const nodeOperandPattern = lazyRegex`(?:\b(?:(?:un)?cordon|drain|(?:delete|describe|get) nodes?)(?: --[\w-]+=\S+| --(?:force|ignore-daemonsets|delete-\w+-data))* +(?:nodes?/)?|(?:\b${nodeApiClients}\b.* -n|(?:\b${nodeApiClients}\b.* |^\s*)--nodes)[ =])["']?$`;
/** The text before a machine that is usually a node. */
const HOST_OPERAND = /(?:\bssh |\bssh .*@|\b(?:task|just|make) .*\b(?:IP|NODE|HOST(?:NAME)?)=)["']?$/i;

const before = (text: string, offset: number): string => text.slice(Math.max(0, offset - 200), offset);
export const isNodeOperand = (text: string, offset: number): boolean => nodeOperandPattern().test(before(text, offset));
const expectsMachine = (text: string, offset: number): boolean => isNodeOperand(text, offset) || HOST_OPERAND.test(before(text, offset));

const OPERAND = /(?<=[ @=/"'])[^\s"';&|@=/]{1,80}(?=[\s"';]|$)/g;
/** Invented names and addresses, such as `worker-0X` and `10.0.0.x`. */
const INVENTED =
  /^(?:[\w-]*(?:worker|master|node|cp|agent)(?:-node|[-_]?(?:name|ip)|[-_]?0?(?:[xn]{1,3}|<\w{1,6}>))|(?:(?:\d{1,3}|x+)\.){3}\d*x+)$/i;
/** `[node]`, `{node}` and `< node >`. */
const BRACKETED = /(?<=[ @=/"'])(?:\[(\p{L}[\p{L}\d_ -]{1,40})\]|\{(\p{L}[\p{L}\d_-]{1,40})\}|< (\p{L}[\p{L}\d_ -]{1,40}) >)/gu;

/** Brings them into the form `<name>`. */
export function withPlaceholders(line: string, inventory?: Inventory): string {
  const text = line.replaceAll(BRACKETED, (whole, square?: string, curly?: string, spaced?: string, offset = 0) =>
    expectsMachine(line, offset) || /version/i.test(whole) ? `<${square ?? curly ?? spaced}>` : whole,
  );
  const isInvented = (word: string): boolean => INVENTED.test(word) && !(inventory && nodeNamed(inventory, word));
  return text.replaceAll(OPERAND, (word, offset: number) => (isInvented(word) && expectsMachine(text, offset) ? '<node>' : word));
}
