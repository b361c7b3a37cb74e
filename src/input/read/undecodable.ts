/** Finds the undecodable bytes of a file that matter, which are those outside comments. */
import { lazy } from '../../model/memoize.js';
import { isDocument } from '../../source/file-names.js';
import { runbookTooLarge } from '../../source/limits.js';
import { withLineFeeds } from '../../source/lines.js';
import { shellComments } from '../../source/shell.js';
import type { Comment } from '../../source/source.js';
import type { Input } from './fragment.js';
import { parseInput } from './parse.js';

/** Pages, tables and their templates. Any of their text may be a step, even a comment in a code block. */
const PROSE = /\.(?:mdx?|markdown|csv|tsv)(?:\.\w+)?$/i;

/** Scripts, Makefiles and most other files that a runbook reads have the comments of the shell. */
function commentsIn(input: Input): readonly Comment[] {
  const { source, syntax } = parseInput(input);
  const mayBeShell = !isDocument(input.file) && syntax === 'yaml' && runbookTooLarge(input.text) === undefined;
  return mayBeShell ? shellComments(input.text) : source.comments();
}

/** The offset of the first U+FFFD outside a comment. A line of a block scalar or a here-document can be a comment too. */
export function firstUndecodable({ file, text: decoded }: Input): number | undefined {
  const text = withLineFeeds(decoded);
  const comments = lazy(() => commentsIn({ file, text }));
  const commentLine = /\.(?:ini|cfg)$/.test(file) ? /^\s*[#;]/ : /^\s*#/;
  for (const { index } of text.matchAll(/\uFFFD[^\n]*/g)) {
    const before = text.slice(text.lastIndexOf('\n', index) + 1, index);
    if (PROSE.test(file) || /#\s*premortem:/.test(before)) return index;
    if (commentLine.test(before)) continue;
    if (!/[#!]/.test(before) || !comments().some(({ span }) => span.start <= index && index < span.end)) return index;
  }
  return undefined;
}
