/** Parses Go templates (the documentation of Go's text/template package). */
import type { Span } from '../../../../source/source.js';
import { giveUp, Tokens, unescape } from '../evaluation.js';

/** `root` is `.`, a `$variable`, the name of a function, or a pipeline in parentheses. */
export type Operand = { readonly literal: unknown } | { readonly root: string | Pipeline; readonly fields: readonly string[] };

export interface Pipeline {
  readonly variables: readonly string[];
  /** `=` instead of `:=`. */
  readonly reassigns: boolean;
  readonly commands: readonly (readonly Operand[])[];
}

export interface Block extends Span {
  readonly kind: 'if' | 'with' | 'range';
  readonly pipeline: Pipeline;
  readonly body: readonly Node[];
  readonly otherwise: readonly Node[];
}

export type Node = Block | (Span & { readonly kind: 'text' }) | (Span & { readonly kind: 'action'; readonly pipeline: Pipeline });

const MAX_DEPTH = 40;
const MAX_ACTION_LENGTH = 2000;
const ACTION = /^\{\{(?:(?:- )?\/\*[^]*?\*\/(?: -)?|(?:"(?:[^"\\\n]|\\.)*"|`[^`]*`|[^"`}]|\}(?!\}))*)\}\}/;
const TOKEN = /"(?:[^"\\]|\\.)*"|`[^`]*`|-?\d+(?:\.\d+)?|\)(?:\.\w+)*|[$\w]*(?:\.\w+)+|[$\w]+|:=|\S/g;
const LITERALS = new Map<string, unknown>([
  ['true', true],
  ['false', false],
  ['nil', null],
]);

function operandOf(tokens: Tokens, depth: number): Operand {
  const token = tokens.next();
  if (/^["`]./s.test(token)) return { literal: token.startsWith('"') ? unescape(token.slice(1, -1)) : token.slice(1, -1) };
  if (/^-?\d/.test(token)) return { literal: Number(token) };
  if (LITERALS.has(token)) return { literal: LITERALS.get(token) };
  if (token === '(') {
    const root = pipelineOf(tokens, depth + 1);
    return { root, fields: tokens.next().split('.').slice(1) };
  }
  const [root, ...fields] = /^[$\w.]/.test(token) ? token.split('.') : giveUp();
  return { root: root || '.', fields: fields.filter(Boolean) };
}

function pipelineOf(tokens: Tokens, depth: number): Pipeline {
  const commands: Operand[][] = [[]];
  if (depth > MAX_DEPTH) giveUp();
  while (tokens.peek() !== '' && !tokens.peek().startsWith(')'))
    if (tokens.accept('|')) commands.push([]);
    else commands.at(-1)!.push(operandOf(tokens, depth));
  return commands.some(({ length }) => length === 0) ? giveUp() : { variables: [], reassigns: false, commands };
}

function parsePipeline(text: string): Pipeline {
  const [declaration = '', names = '', operator] = /^(\$\w+(?:, *\$\w+)?) *(:?=)/.exec(text) ?? [];
  const tokens = new Tokens(text.slice(declaration.length), TOKEN);
  const { commands } = pipelineOf(tokens, 0);
  return tokens.peek() === '' ? { variables: names.match(/\$\w+/g) ?? [], reassigns: operator === '=', commands } : giveUp();
}

/** A pipeline without braces, as in `ref:`. */
export const parseReference = (text: string): Pipeline => parsePipeline(text.trim());

type Item = Span & { readonly action?: string };

function itemsOf(text: string): Item[] {
  const items: Item[] = [];
  let position = 0;
  for (let start = text.indexOf('{{'); start >= 0; start = text.indexOf('{{', position)) {
    const end = start + (ACTION.exec(text.slice(start, start + MAX_ACTION_LENGTH)) ?? giveUp())[0].length;
    const inner = text.slice(start + 2, end - 2);
    const [trimsBefore, trimsAfter] = [/^-\s/.test(inner), /\s-$/.test(inner)];
    items.push({ start: position, end: trimsBefore ? position + text.slice(position, start).trimEnd().length : start });
    const action = inner.slice(Number(trimsBefore), inner.length - Number(trimsAfter)).trim();
    if (!action.startsWith('/*')) items.push({ start, end, action });
    position = end;
    if (trimsAfter) while (/\s/.test(text[position] ?? '')) position++;
  }
  return [...items, { start: position, end: text.length }];
}

/** Gives up on invalid syntax, and on `define`, `template`, `break` and `continue`. */
export function parseTemplate(text: string): Node[] {
  const pending = itemsOf(text).reverse();
  function blockOf(action: string, start: number, depth: number): Block {
    const kind = /^\w+/.exec(action)![0] as Block['kind'];
    const pipeline = parsePipeline(action.slice(kind.length).trim());
    const body = nodesOf(depth + 1);
    const next = pending.pop() ?? giveUp();
    const chained = next.action!.replace(/^else\s*/, '');
    if (/^(?:if|with)\b/.test(chained)) {
      const alternative = blockOf(chained, next.start, depth + 1);
      return { kind, pipeline, body, otherwise: [alternative], start, end: alternative.end };
    }
    const otherwise = next.action === 'else' ? nodesOf(depth + 1) : [];
    const last = next.action === 'else' ? pending.pop() : next;
    return last?.action === 'end' ? { kind, pipeline, body, otherwise, start, end: last.end } : giveUp();
  }
  function nodesOf(depth: number): Node[] {
    const nodes: Node[] = [];
    if (depth > MAX_DEPTH) giveUp();
    while (pending.length > 0 && !/^(?:end|else)\b/.test(pending.at(-1)!.action ?? '')) {
      const { action, start, end } = pending.pop()!;
      if (action === undefined) nodes.push({ kind: 'text', start, end });
      else if (/^(?:if|with|range)\b/.test(action)) nodes.push(blockOf(action, start, depth));
      else if (/^(?:define|template|block|break|continue)\b/.test(action)) giveUp();
      else nodes.push({ kind: 'action', pipeline: parsePipeline(action), start, end });
    }
    return nodes;
  }
  const nodes = nodesOf(0);
  return pending.length === 0 ? nodes : giveUp();
}
