import { escape } from './escape.js';
import type { Finding } from './finding.js';
import type { Place } from './place.js';

/** An invalid command. It is printed as one sentence, with exit status 2. */
export class CommandError extends Error {
  // Recognized by name, because the review's bundle has its own copy of this class.
  override readonly name = 'CommandError';
  readonly hint: string | undefined;
  constructor(message: string, hint?: string) {
    super(message);
    this.hint = hint;
  }
}

/** Quotes user input, with control characters escaped. */
export function quoted(word: string): string {
  return `"${escape(word)}"`;
}

export function errorWith(
  message: string,
  findings: readonly Finding[],
  locate: (place: Place) => { readonly file: string; readonly line: number; readonly column: number },
): CommandError {
  const lines = findings.map(({ evidence, message: text }) => {
    const { file, line, column } = locate(evidence[0].place);
    return `${file}:${line}:${column}: ${text}`;
  });
  return new CommandError(message, lines.join('\n'));
}

export const severalClusters = (names: readonly string[]): CommandError =>
  new CommandError(`the files describe several clusters: ${names.join(', ')}`, 'name the files of this cluster with --inventory');
