/** File name patterns, as far as they match files of the repository. */
import { hasUnknown, type Syntax } from '../../../source/shell.js';
import { attempt } from '../text/evaluation.js';
import { matchesShellGlob } from '../text/patterns.js';
import { expandWords } from './expand.js';
import { givenNodeList } from './input-names.js';
import { pathIn } from './script.js';
import { spender, type State } from './state.js';

/** The names in a folder of the repository. Those of folders end with a slash. */
export const listFolder = ({ directory, session }: State, path: string): readonly string[] =>
  session.context.files.list(pathIn(directory, path) || '.');

function matches(state: State, pattern: string): string[] {
  const [, prefix = '', name = '', slash, rest = ''] = /^((?:[^*?/]*\/)*)([^/]*)(\/?)(.*)$/s.exec(pattern)!;
  spender(state)(1);
  return listFolder(state, prefix).flatMap((entry) => {
    const bare = entry.replace(/\/$/, '');
    if (entry.startsWith('.') || (slash && bare === entry) || !matchesShellGlob(bare, name, spender(state))) return [];
    return rest === '' ? prefix + bare + slash : matches(state, prefix + entry + rest);
  });
}

/** Expands a word and the patterns in it. A pattern without matches stays as it is written. */
export function matchingFiles(state: State, word: Syntax.Word): string[] {
  const words = expandWords(state, [word]).flatMap((item) => (item.includes(',') && givenNodeList(state, item)) || item);
  if (state.hosts || !/[*?]/.test(word.text.replaceAll(/"[^"]*"|'[^']*'/g, ''))) return words;
  return words.flatMap((pattern) => {
    const found = /[*?]/.test(pattern) && !hasUnknown(pattern) ? attempt(() => matches(state, pattern)) : undefined;
    return found?.length ? found : pattern;
  });
}
