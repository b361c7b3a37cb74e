/** What a template changes while it is rendered: its own variables, and the lists and namespaces that it has created. */
import { isList } from '../../../../model/values.js';
import type { Expression } from './parse.js';
import { candidatesOf, checkSize, isMapping, someOf, textOf } from './values.js';

/** Thrown where it is unknown what a template assigns, which makes its whole result unknown. */
export class UnknownAssignment extends Error {}

const MUTATING_METHOD = /^(?:append|extend|update|pop|insert|remove|add|setdefault|sort|reverse|clear)$/;
const created = new WeakSet<object>();
/** Lists that have grown under an unknown condition, and that condition. */
const doubted = new WeakMap<object, unknown>();

export const withDoubt = (value: unknown): unknown => (isList(value) && doubted.has(value) ? someOf(value, doubted.get(value)) : value);

/** Marks a value that the template may change. Any other belongs to a variable that outlives the template. */
export function mutable<T extends object>(value: T): T {
  created.add(value);
  return value;
}

export const isMutatingMethod = (name: string): boolean => MUTATING_METHOD.test(name);

/** Whether a statement assigns a variable or calls a method that changes a list. */
export function hasEffect(node: Expression): boolean {
  if (node.type === 'If') return [...node.body, ...node.alternate].some(hasEffect);
  if (node.type === 'For') return node.body.some(hasEffect);
  if (node.type === 'Ternary' || node.type === 'SelectExpression') return hasEffect(node.type === 'Ternary' ? node.trueExpr : node.lhs);
  if (node.type === 'FilterExpression') return hasEffect(node.operand);
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return node.type === 'Set';
  return 'value' in node.callee.property && isMutatingMethod(textOf(node.callee.property.value));
}

/** A copy, so that a value never contains itself. */
const snapshot = (value: unknown): unknown => (isList(value) || isMapping(value) ? mutable(JSON.parse(textOf(value)) as object) : value);

export function setAttribute(target: unknown, name: string, value: unknown): void {
  if (!isMapping(target) || !created.has(target)) throw new UnknownAssignment();
  Object.defineProperty(target, name, { value: snapshot(value), enumerable: true, writable: true, configurable: true });
}

/** Like Python's methods, it returns None. `doubt`: the unknown condition of the call, if any. */
export function mutate(method: string, receiver: unknown, argument: unknown, doubt: unknown): null {
  const target = candidatesOf(receiver);
  const items = method === 'append' ? [argument] : method === 'extend' ? argument : undefined;
  if (!Array.isArray(target) || !created.has(target) || !isList(items)) throw new UnknownAssignment();
  checkSize(textOf(target).length + textOf(items).length);
  for (const item of items.map(snapshot)) target.push(item);
  if (doubt !== undefined) doubted.set(target, doubt);
  return null;
}
