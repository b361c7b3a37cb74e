import { tokens } from '../../model/place.js';
import type { Comment, Source, Span, SyntaxProblem } from '../source.js';

/** A word's value without quotes and escapes, and its span including them. */
export interface Word extends Span {
  readonly value: string;
}

/**
 * A line or directive, with its body if it is a section or block. `name` is unique among its siblings and is used in pointers: `/0/backend
 * api/server c01/3` is the fourth word of that line.
 */
export interface Statement extends Span {
  readonly name: string;
  readonly words: readonly [Word, ...Word[]];
  /** The span of the words in `name`. */
  readonly head: Span;
  readonly body?: readonly Statement[];
}

/** Makes the names of siblings unique by numbering repeats. */
export class Names {
  private readonly seen = new Map<string, number>();

  /** The name of the statement that begins with these words. */
  of(words: readonly Word[]): string {
    const name = words.map(({ value }) => value).join(' ');
    const count = (this.seen.get(name) ?? 0) + 1;
    this.seen.set(name, count);
    return count === 1 ? name : `${name} #${count}`;
  }
}

/** Locates a statement, its name (with `key`) or one of its words. */
export function statementSource(file: string, text: string, statements: readonly Statement[], comments: readonly Comment[]): Source {
  const find = (pointer: string): { readonly statement?: Statement; readonly word?: Word } => {
    let found: Statement | undefined;
    for (const part of tokens(pointer).slice(1)) {
      const next: Statement | undefined = (found ? found.body : statements)?.find(({ name }) => name === part);
      if (next) found = next;
      else return { ...(found && { statement: found }), ...(found && /^\d+$/.test(part) && { word: found.words[Number(part)] }) };
    }
    return found ? { statement: found } : {};
  };
  return {
    file,
    text,
    comments: () => comments,
    raw: (pointer) => {
      const { word } = find(pointer);
      return word && text.slice(word.start, word.end);
    },
    locate: (pointer, key) => {
      const { statement, word } = find(pointer);
      const { start, end } = word ?? (key ? statement?.head : statement) ?? { start: 0, end: text.length };
      return { start, end };
    },
  };
}

/** The comment between its mark and the end of its line. */
export function commentOf(text: string, mark: number, end: number): Comment {
  const stop = text[end - 1] === '\r' ? end - 1 : end;
  const lineStart = mark === 0 ? 0 : text.lastIndexOf('\n', mark - 1) + 1;
  return {
    span: { start: mark, end: stop },
    text: text.slice(mark + 1, stop).trimEnd(),
    ownLine: text.slice(lineStart, mark).trim() === '',
  };
}

const RUN = /[\w.:/*+=,@%-]+/y;

/** The end of the run of characters from `at` that have no special meaning in any of these formats, quoted or not. */
export function runAt(text: string, at: number): number {
  RUN.lastIndex = at;
  return RUN.test(text) ? RUN.lastIndex : at;
}

const MAX_PROBLEMS = 100;

/** Replaces the problems beyond the limit with their count. */
export function truncateProblems(problems: SyntaxProblem[]): void {
  const more = problems.length - MAX_PROBLEMS;
  if (more > 0) problems.splice(MAX_PROBLEMS, more, { message: `${more} more problems like these`, span: problems[MAX_PROBLEMS]!.span });
}
