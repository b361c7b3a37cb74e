import type { Input } from '../../read/fragment.js';
import type { Comment } from '../../../source/source.js';
import type { RunbookReader, RunbookStep } from '../runbook.js';
import { readAccounted } from './accounting/account.js';
import { deferAnswered, withAnswers } from './accounting/guesses.js';
import { type Block, blocksOf, frontMatterOf, isMarkdown } from './blocks.js';
import { readBlocks } from './document.js';
import { withRollback } from './exclusions.js';
import { withImpliedScopes } from './implied-scopes.js';
import { firstRole, listedNodes } from './order.js';
import type { Outline } from './outline.js';
import { selectSections } from './procedures.js';
import { schedule } from './schedule.js';
import { setAside } from './session.js';
import { hasCommands } from './surroundings.js';

/** HTML comments, and shell comments in code. */
function comments({ text }: Input): Comment[] {
  return [...text.matchAll(/<!--( ?premortem-.{0,1000}?) ?-->|(?<!\S)#( ?premortem-.*)/g)].map((match) => ({
    span: { start: match.index, end: match.index + match[0].length },
    text: match[1] ?? match[2]!,
    ownLine: text.slice(text.lastIndexOf('\n', match.index) + 1, match.index).trim() === '',
  }));
}

function readPassage(outline: Outline, blocks: readonly Block[]): RunbookStep[] {
  readBlocks(outline, blocks);
  return schedule(outline.session, withImpliedScopes(outline.session, outline.instructions, []));
}

export const markdownReader: RunbookReader = {
  format: 'markdown',
  isProse: true,
  accepts: ({ file }) => isMarkdown(file),
  comments,
  read(input, context) {
    const all = blocksOf(input);
    const section = context.variables.get('SECTION');
    const blocks = section === undefined ? all : selectSections(all, section, input.file);
    const listed = listedNodes(blocks, context.inventory!);
    const frontMatter = { file: input.file, start: 0, end: frontMatterOf(input.text).length };
    const readPlan = (outline: Outline): RunbookStep[] => {
      const { session } = outline;
      session.hasCommands = hasCommands(blocks);
      const selected = new Set(blocks);
      setAside(session, frontMatter, 'front matter, comment or struck-through text');
      for (const block of all) if (!selected.has(block)) setAside(session, block.at, 'section that is not selected');
      session.order = listed.length > 0 ? listed : firstRole(blocks, session.inventory);
      deferAnswered(outline);
      readBlocks(outline, blocks);
      return schedule(session, withAnswers(session, withImpliedScopes(session, outline.instructions, listed)));
    };
    return withRollback(readAccounted(input, context, readPlan, readPassage), all, context.inventory!);
  },
};
