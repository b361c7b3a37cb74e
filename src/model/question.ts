/** The answers that a question about a line of a runbook can get, each as an edit. */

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

/** Where a comment applies to a command or task: on a new line above this one. */
export interface CommentPosition {
  readonly file: string;
  readonly line: number;
  readonly indent: string;
  readonly eol: string;
}

export interface PossibleAnswer {
  /** `confirm`, `skip` and `run` answer a guess. */
  readonly kind: EffectKind | 'waits' | 'confirm' | 'skip' | 'run';
  /** The phrase of the comment, or what the answer to a guess means. */
  readonly words: string;
  readonly edit: Insertion;
}

/** The answers for one line, the likeliest first. */
export interface LineAnswers {
  readonly file: string;
  readonly line: number;
  readonly comment?: CommentPosition;
  /** The comment can say what the line stops, also in other words than those of `answers`. */
  readonly canStop: boolean;
  readonly answers: readonly PossibleAnswer[];
}

export const commentEdit = ({ file, line, indent, eol }: CommentPosition, phrase: string): Insertion => ({
  file,
  line,
  column: 1,
  text: `${indent}${commentOf(phrase)}${eol}`,
});

export function withInsertion(text: string, { line, column, text: inserted }: Insertion): string {
  const before = text.split('\n').slice(0, line - 1);
  const lineStart = before.reduce((sum, { length }) => sum + length + 1, 0);
  const offset = (line === 1 && text.startsWith('\uFEFF') ? 1 : lineStart) + column - 1;
  return text.slice(0, offset) + inserted + text.slice(offset);
}
