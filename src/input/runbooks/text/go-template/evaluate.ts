/** Evaluates parsed Go templates (https://pkg.go.dev/text/template). */
import { hasUnknown } from '../../../../source/shell.js';
import type { Span } from '../../../../source/source.js';
import type { Spend } from '../evaluation.js';
import type { Block, Node, Operand, Pipeline } from './parse.js';

/** The values and functions of a program that uses templates. */
export interface Dialect {
  /** The initial value of `.`. */
  readonly root: unknown;
  readonly spend: Spend;
  readonly field: (value: unknown, key: unknown) => unknown;
  /** Any function but `and`, `or` and `index`. */
  readonly call: (name: string, args: readonly unknown[]) => unknown;
  readonly show: (value: unknown) => string;
  readonly isTrue: (value: unknown) => boolean;
  /** The keys and items that `range` goes through. */
  readonly entries: (value: unknown) => readonly (readonly [unknown, unknown])[];
  /** The text that stands for a block whose condition is unknown. */
  readonly undecided: (condition: string, source: string) => string;
  /** The value of `or VALUE (fail ...)`, if that is assumed not to fail. */
  readonly required?: (value: unknown) => unknown;
}

/** Output, and the part of the template that it comes from. */
type Piece = Span & { readonly text: string };

interface Frame {
  readonly dialect: Dialect;
  readonly text: string;
  readonly dot: unknown;
  readonly locals: Map<string, { value: unknown }>;
}

export const isUnknown = (value: unknown): value is string => typeof value === 'string' && hasUnknown(value);

function operandValue(frame: Frame, operand: Operand): unknown {
  if ('literal' in operand) return operand.literal;
  const { dialect } = frame;
  const { root, fields } = operand;
  const base = (): unknown => {
    if (typeof root !== 'string') return pipelineValue(frame, root);
    if (root === '.' || root === '$') return root === '.' ? frame.dot : dialect.root;
    return root.startsWith('$') ? frame.locals.get(root)?.value : dialect.call(root, []);
  };
  return fields.reduce((value, field) => dialect.field(value, field), base());
}

const functionName = (operand: Operand | undefined): string | undefined =>
  operand && 'root' in operand && typeof operand.root === 'string' && /^\w/.test(operand.root) ? operand.root : undefined;
const fails = (operand: Operand): boolean =>
  'root' in operand && typeof operand.root !== 'string' && functionName(operand.root.commands[0]![0]) === 'fail';

function commandValue(frame: Frame, [first, ...operands]: readonly Operand[], piped: readonly unknown[]): unknown {
  const { dialect } = frame;
  dialect.spend(0.1 + operands.length / 20);
  const name = functionName(first);
  if (name === undefined) return operandValue(frame, first!);
  if (name === 'and' || name === 'or') {
    let value: unknown;
    for (const operand of [...operands, ...piped.map((literal) => ({ literal }))]) {
      const assumed = fails(operand) ? dialect.required?.(value) : undefined;
      if (assumed !== undefined) return assumed;
      value = operandValue(frame, operand);
      if (isUnknown(value) || dialect.isTrue(value) === (name === 'or')) break;
    }
    return value;
  }
  const args = [...operands.map((operand) => operandValue(frame, operand)), ...piped];
  return name === 'index' ? args.reduce((value, key) => dialect.field(value, key)) : dialect.call(name, args);
}

const pipelineValue = (frame: Frame, { commands }: Pipeline): unknown =>
  commands.reduce((piped: unknown[], command) => [commandValue(frame, command, piped)], [])[0];

function assign({ locals }: Frame, { variables, reassigns }: Pipeline, values: readonly unknown[]): void {
  for (const [index, name] of variables.entries()) {
    const value = values.at(index - variables.length);
    const existing = reassigns ? locals.get(name) : undefined;
    if (existing) existing.value = value;
    else locals.set(name, { value });
  }
}

function renderBlock(outer: Frame, { kind, pipeline, body, otherwise, start, end }: Block, pieces: Piece[]): void {
  const { dialect, text } = outer;
  const frame = { ...outer, locals: new Map(outer.locals) };
  dialect.spend(outer.locals.size / 50);
  const value = pipelineValue(frame, pipeline);
  if (kind === 'range') {
    const entries = dialect.entries(value);
    for (const entry of entries) {
      assign(frame, pipeline, entry);
      renderNodes({ ...frame, dot: entry[1] }, body, pieces);
    }
    return renderNodes(frame, entries.length === 0 ? otherwise : [], pieces);
  }
  if (isUnknown(value)) return void pieces.push({ text: dialect.undecided(value, text.slice(start, end)), start, end });
  assign(frame, pipeline, [value]);
  if (dialect.isTrue(value)) renderNodes(kind === 'with' ? { ...frame, dot: value } : frame, body, pieces);
  else renderNodes(frame, otherwise, pieces);
}

function renderNodes(frame: Frame, nodes: readonly Node[], pieces: Piece[]): void {
  const { dialect, text } = frame;
  dialect.spend(1 + nodes.length / 5);
  for (const node of nodes) {
    const { start, end } = node;
    if (node.kind === 'text') pieces.push({ text: dialect.show(text.slice(start, end)), start, end });
    else if (node.kind !== 'action') renderBlock(frame, node, pieces);
    else if (node.pipeline.variables.length > 0) assign(frame, node.pipeline, [pipelineValue(frame, node.pipeline)]);
    else pieces.push({ text: dialect.show(pipelineValue(frame, node.pipeline)), start, end });
  }
}

const frameOf = (dialect: Dialect, text: string): Frame => ({ dialect, text, dot: dialect.root, locals: new Map() });

/** `nodes` were parsed from `text`. */
export function renderTemplate(dialect: Dialect, text: string, nodes: readonly Node[]): Piece[] {
  const pieces: Piece[] = [];
  renderNodes(frameOf(dialect, text), nodes, pieces);
  return pieces;
}

export const evaluatePipeline = (dialect: Dialect, pipeline: Pipeline): unknown => pipelineValue(frameOf(dialect, ''), pipeline);
