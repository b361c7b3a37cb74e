/** Brings the many ways to write a placeholder into the form `<name>`. */
import type { Inventory } from '../../model/inventory.js';
import { regex } from '../../model/regex.js';
import { NODE_API_CLIENTS } from '../../platforms/names.js';
import { nodeNamed } from './prose/targets.js';

/** The text before an operand that can only be a node. */
const NODE_OPERAND = regex`(?:\b(?:(?:un)?cordon|drain|(?:delete|describe|get) nodes?)(?: --[\w-]+=\S+| --(?:force|ignore-daemonsets|delete-\w+-data))* +(?:nodes?/)?|(?:\b${NODE_API_CLIENTS}\b.* -n|(?:\b${NODE_API_CLIENTS}\b.* |^\s*)--nodes)[ =])["']?$`;
/** The text before a machine that is usually a node. */
const HOST_OPERAND = /(?:\bssh |\bssh .*@|\b(?:task|just|make) .*\b(?:IP|NODE|HOST(?:NAME)?)=)["']?$/i;

const before = (text: string, offset: number): string => text.slice(Math.max(0, offset - 200), offset);
export const isNodeOperand = (text: string, offset: number): boolean => NODE_OPERAND.test(before(text, offset));
const expectsMachine = (text: string, offset: number): boolean => isNodeOperand(text, offset) || HOST_OPERAND.test(before(text, offset));

const OPERAND = /(?<=[ @=/"'])[^\s"';&|@=/]{1,80}(?=[\s"';]|$)/g;
/** Invented names and addresses, such as `worker-0X` and `10.0.0.x`. */
const INVENTED =
  /^(?:[\w-]*(?:worker|master|node|cp|agent)(?:-node|[-_]?(?:name|ip)|[-_]?0?(?:[xn]{1,3}|<\w{1,6}>))|(?:(?:\d{1,3}|x+)\.){3}\d*x+)$/i;
/** `[node]`, `{node}` and `< node >`. */
const BRACKETED = /(?<=[ @=/"'])(?:\[(\p{L}[\p{L}\d_ -]{1,40})\]|\{(\p{L}[\p{L}\d_-]{1,40})\}|< (\p{L}[\p{L}\d_ -]{1,40}) >)/gu;

export function withPlaceholders(line: string, inventory?: Inventory): string {
  const text = line.replaceAll(BRACKETED, (whole, square?: string, curly?: string, spaced?: string, offset = 0) =>
    expectsMachine(line, offset) || /version/i.test(whole) ? `<${square ?? curly ?? spaced}>` : whole,
  );
  const isInvented = (word: string): boolean => INVENTED.test(word) && !(inventory && nodeNamed(inventory, word));
  return text.replaceAll(OPERAND, (word, offset: number) => (isInvented(word) && expectsMachine(text, offset) ? '<node>' : word));
}
