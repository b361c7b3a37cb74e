/** The includes of MkDocs, as in RE_ALL_SNIPPETS of `pymdownx/snippets.py` in facelessuser/pymdown-extensions. */
import { quoteWord } from '../../../source/shell.js';
import type { Block } from './blocks.js';
import type { Excerpt } from './session.js';

const INLINE = /^\s*-+8<-+[ \t]+(["'])(.+)\1\s*$/;
/** Stands above and below a list of files. */
const MARKER = /^\s*-+8<-+\s*$/;
/** A suffix selects some lines or a section. No file has that name, so the call stays unread. */
const SCRIPT = /^[^;].*\.(?:ba)?sh(?::[\w:,-]*)?$/;

/** Replaces each include of a shell script in a code block by a call of that script. */
export function withSnippetCalls(block: Block): Block {
  if (block.kind !== 'code' || !block.text.includes('8<')) return block;
  let isInList = false;
  const lines = block.lines.map((line): Excerpt => {
    if (MARKER.test(line.text)) isInList = !isInList;
    const path = isInList ? line.text.trim() : (INLINE.exec(line.text)?.[2] ?? '');
    return SCRIPT.test(path) ? { ...line, text: `bash ${quoteWord(path)}` } : line;
  });
  return { ...block, lines };
}
