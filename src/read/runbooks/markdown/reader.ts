import type { Comment } from '../../../source/source.js';
import type { Input } from '../../fragment.js';
import type { RunbookReader } from '../runbook.js';
import { decodeLegacy } from '../tables/encodings.js';
import { blocksOf } from './blocks.js';
import { readBlocks } from './document.js';
import { withImpliedScopes } from './implied-scopes.js';
import { firstRole, listedNodes } from './order.js';
import { openOutline } from './outline.js';
import { schedule } from './schedule.js';
import { selectSections } from './sections.js';

const isMarkdown = (file: string): boolean => /\.(?:md|markdown|mdx)$/i.test(file);

/** HTML comments, and shell comments in code. */
function comments({ text }: Input): Comment[] {
  return [...text.matchAll(/<!--( ?premortem-.{0,1000}?) ?-->|(?<!\S)#( ?premortem-.*)/g)].map((match) => ({
    span: { start: match.index, end: match.index + match[0].length },
    text: match[1] ?? match[2]!,
    ownLine: text.slice(text.lastIndexOf('\n', match.index) + 1, match.index).trim() === '',
  }));
}

export const markdownReader: RunbookReader = {
  format: 'markdown',
  accepts: ({ file }) => isMarkdown(file),
  decode: (file, bytes) => (isMarkdown(file) ? decodeLegacy(bytes) : undefined),
  comments,
  read(input, context) {
    const outline = openOutline(context, input.file);
    const section = context.variables.get('SECTION');
    const blocks = section === undefined ? blocksOf(input) : selectSections(blocksOf(input), section, input.file);
    const { session } = outline;
    const listed = listedNodes(blocks, session.inventory);
    session.order = listed.length > 0 ? listed : firstRole(blocks, session.inventory);
    readBlocks(outline, blocks);
    return schedule(session, withImpliedScopes(session, outline.instructions, listed));
  },
};
