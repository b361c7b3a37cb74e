/** The answers that a question about a line of a runbook can get, each as an edit. */
import type { Place } from './place.js';
import type { RowEntry } from './command-row.js';

/** The words of `premortem:` comments. */
export const CHANGES_NOTHING = 'changes nothing in the cluster';
export const OWN_NODE = 'the node';

/** What a comment can say about an unknown command. */
export type EffectKind = 'nothing' | 'stops';

export const commentOf = (phrase: string): string => `# premortem: ${phrase}`;

/** Text to insert before a position. Lines and columns count from 1. A file that does not exist is empty. */
export interface Insertion {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly text: string;
}

/** Where a comment applies to a command or task, with the line breaks and blanks that it needs there. */
export interface CommentPosition extends Omit<Insertion, 'text'> {
  readonly before: string;
  readonly after: string;
}

/** A position for each kind of comment that can answer a question. */
export type CommentPositions<Position = CommentPosition> = Readonly<Partial<Record<EffectKind | 'waits', Position>>>;

export interface PossibleAnswer {
  /** `confirm`, `skip` and `run` answer a guess. */
  readonly kind: EffectKind | 'waits' | 'confirm' | 'skip' | 'run';
  /** The phrase of the comment, or what the answer to a guess means. */
  readonly words: string;
  readonly edit: Insertion;
}

/** The answers to one question about a line, the likeliest first. */
export interface LineAnswers {
  readonly file: string;
  readonly line: number;
  /** What the finding asks about. */
  readonly place: Place;
  /** A comment can also have other words than those of `answers`. */
  readonly comments: CommentPositions;
  readonly answers: readonly PossibleAnswer[];
  /** The same answers as rows of `commands`, for all runbooks. */
  readonly rows?: readonly RowEntry[];
  /** Why there is no comment. `harm`: the work can harm. `shared`: it would cover another command. `syntax`: none can stand there. */
  readonly obstacle?: 'harm' | 'shared' | 'syntax';
}

export const commentEdit = ({ file, line, column, before, after }: CommentPosition, phrase: string): Insertion => ({
  file,
  line,
  column,
  text: `${before}${commentOf(phrase)}${after}`,
});

export function withInsertion(text: string, { line, column, text: inserted }: Insertion): string {
  const before = text.split('\n').slice(0, line - 1);
  const lineStart = before.reduce((sum, { length }) => sum + length + 1, 0);
  const offset = lineStart + column - 1;
  return text.slice(0, offset) + inserted + text.slice(offset);
}

export const SEE_DRAINABLE = 'If it drains nodes, see `premortem drainable`';
