/** Finds where a `premortem:` comment would answer a question. */
import { findResult } from '../../../model/collections.js';
import type { CommentPosition, CommentPositions } from '../../../model/question.js';
import { definedFields } from '../../../model/values.js';
import type { Syntax } from '../../../source/shell.js';
import type { Location, Span } from '../../../source/source.js';
import { endOf, isLoopOnCondition, statementForWait, statementsAt, statementsForEffect } from './asked-statements.js';
import type { Functions } from './covered-calls.js';
import { type Passage, passageAt } from './shell-passages.js';

export interface Commentable extends CommentPosition {
  /** The lines of the statement or task to which the comment applies. */
  readonly firstLine: number;
  readonly lastLine: number;
  /** Other statements are on these lines too. */
  readonly sharesLines?: boolean;
  /** It is a `while` or `until` loop. */
  readonly isPoll?: boolean;
}

export interface Commentables extends CommentPositions<Commentable> {
  /** A comment about the unknown command would cover another one too. */
  readonly coversOthers?: true;
  /** `waits for` would replace another command too. */
  readonly replacesOthers?: true;
}

export interface AskedCommand {
  readonly location: Location;
  /** The text of its file. */
  readonly text: string;
  /** The unknown programs of its line. */
  readonly programs: readonly string[];
  readonly functions: Functions;
}

const DIRECTIVE = /#\s*premortem:/;
const ENDS_LINE = /^[\s;&]*(#.*)?\r?$/;
const ASSIGNED = /\b(?:for|select) +(\w+)|\b(\w+)\+?=|\bread\b([^;&|]*)/g;

const indentOf = (line: string): string => /^([ \t]*)/.exec(line)![1]!;
const eolOf = (text: string): string => (/^[^\n]*\r\n/.test(text) ? '\r\n' : '\n');
const lineStartOf = (text: string, offset: number): number => text.slice(0, offset).lastIndexOf('\n') + 1;
const restOfLine = (text: string, offset: number): string => text.slice(offset).split('\n', 1)[0]!;
const lineOf = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;
function hasDirectiveAbove(linesAbove: readonly string[]): boolean {
  const first = linesAbove.findLastIndex((line) => !/^\s*(?:#|$)/.test(line)) + 1;
  return linesAbove.slice(first).some((line) => DIRECTIVE.test(line));
}

/** A task is located at the key of its module, and begins at the dash to the left of that key. */
function positionsOfTask({ location: { file, line }, text }: AskedCommand): Commentables {
  const lines = text.split('\n').slice(0, line);
  const column = /^\s*(?:- +)?/.exec(lines.at(-1)!)![0].length;
  const first = lines.findLastIndex((one) => /^\s*[^\s#]/.test(one) && indentOf(one).length < column);
  if (!/^\s*- +[^\s{]/.test(lines[first] ?? '')) return {};
  if (hasDirectiveAbove(lines.slice(0, first)) || lines.slice(first).some((one) => DIRECTIVE.test(one))) return {};
  const extent = { firstLine: first + 1, lastLine: line };
  const position = { file, line: first + 1, column: 1, before: indentOf(lines[first]!), after: eolOf(text), ...extent };
  return { nothing: position, stops: position, waits: position };
}

type Placement = 'above' | 'behind' | 'between';

/** The best first. Only in a script may a line be broken `between` two statements, because prose is read line by line. */
const PLACEMENTS: Readonly<Record<Passage['kind'], readonly Placement[]>> = {
  script: ['above', 'behind', 'between'],
  block: ['above', 'behind'],
  transcript: ['behind', 'above'],
  cell: ['behind'],
};

/** Undefined if the comment cannot stand there, or if the statement has one already. */
function positionAt(placement: Placement, statement: Syntax.Statement, passage: Passage, asked: AskedCommand): Commentable | undefined {
  const { text: shell, start } = passage;
  const { text, location } = asked;
  const { pos, end } = statement;
  const lineStart = lineStartOf(shell, pos);
  const lead = shell.slice(lineStart, pos);
  const rest = restOfLine(shell, end);
  const ending = ENDS_LINE.exec(rest);
  const startsLine = lead.trim() === '';
  if (DIRECTIVE.test(shell.slice(pos, end) + (ending?.[1] ?? ''))) return undefined;
  if (startsLine && hasDirectiveAbove(shell.slice(0, lineStart).split('\n'))) return undefined;

  const eol = eolOf(text);
  const indent = indentOf(restOfLine(text, lineStartOf(text, start + pos)));
  const insertedAt = (offset: number, before: string, after: string): Commentable => ({
    file: location.file,
    line: lineOf(text, start + offset),
    column: Math.max(0, start + offset - lineStartOf(text, start + offset)) + 1,
    before,
    after,
    firstLine: lineOf(text, start + pos),
    lastLine: lineOf(text, start + endOf(statement, shell) - 1),
    sharesLines: !startsLine || !ending,
    isPoll: isLoopOnCondition(statement),
  });
  switch (placement) {
    case 'above':
      return startsLine ? insertedAt(lineStart, indent, eol) : undefined;
    case 'behind':
      return ending && ending[1] === undefined ? insertedAt(end + rest.trimEnd().length, ' ', '') : undefined;
    case 'between': {
      // A line break would start a here-document that is pending.
      const isPossible = !startsLine && !lead.includes('<<');
      return isPossible ? insertedAt(lineStart + lead.trimEnd().length, `${eol}${indent}  `, `${eol}${indent} `) : undefined;
    }
  }
}

/** The variables in `stops $node` have the values from before the statement. */
function usesOwnVariable({ pos, end }: Syntax.Statement, shell: string): boolean {
  const source = shell.slice(pos, end);
  const assigned = [...source.matchAll(ASSIGNED)].flatMap((match) => match.slice(1).join(' ').match(/\w+/g) ?? []);
  return assigned.some((name) => new RegExp(`\\$\\{?${name}\\b`).test(source));
}

function spanInPassage({ location: { line, column, endLine, endColumn }, text }: AskedCommand, passage: Passage): [Span, Span] {
  const lines = text.split('\n', line);
  const offset = lines.slice(0, -1).reduce((sum, { length }) => sum + length + 1, 0);
  const whole = { start: offset - passage.start, end: offset + lines.at(-1)!.length - passage.start };
  const origin = offset - passage.start - 1;
  return [{ start: origin + column, end: endLine === line ? origin + endColumn : whole.end }, whole];
}

function positionsInShell(asked: AskedCommand, passage: Passage): Commentables {
  const [span, line] = spanInPassage(asked, passage);
  // The columns of a table row do not say where its command is.
  const all = statementsAt(passage.text, passage.kind === 'cell' ? line : span);
  const bestOf = (statements: readonly Syntax.Statement[]): Commentable | undefined =>
    findResult(PLACEMENTS[passage.kind], (placement) => findResult(statements, (one) => positionAt(placement, one, passage, asked)));
  const forEffect = statementsForEffect(all, passage.text, asked.functions);
  const forWait = statementForWait(all, line, asked.functions);
  return definedFields({
    nothing: bestOf(forEffect ?? []),
    stops: bestOf((forEffect ?? []).filter((statement) => !usesOwnVariable(statement, passage.text))),
    waits: forWait && bestOf([forWait]),
    coversOthers: forEffect ? undefined : (true as const),
    replacesOthers: forWait ? undefined : (true as const),
  });
}

export function commentPositions(asked: AskedCommand): Commentables {
  const { location, text, programs } = asked;
  if (/\.ya?ml$/i.test(location.file)) return /(?:^|\/)Taskfile/i.test(location.file) ? {} : positionsOfTask(asked);
  const passage = passageAt(location.file, text, location.line, programs);
  return passage ? positionsInShell(asked, passage) : {};
}
