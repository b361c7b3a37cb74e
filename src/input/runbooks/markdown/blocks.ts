/** The blocks of a Markdown file, in order. */
import { withoutEscapes } from '../../../source/terminal.js';
import type { Input } from '../../read/fragment.js';
import { RunbookError } from '../runbook.js';
import type { Cell, Row } from '../tables/columns.js';
import { type Excerpt, slice } from './session.js';
import tokenize from './micromark.js';
import { withSnippetCalls } from './snippets.js';
import { withUnfencedCommands } from './unfenced.js';

export interface ListItem {
  /** As rendered; absent in a bullet list. */
  readonly number: number | undefined;
}

export interface Block extends Excerpt {
  readonly kind: 'heading' | 'paragraph' | 'code' | 'table' | 'comment';
  /** The enclosing list items, outermost first. */
  readonly items: readonly ListItem[];
  /** Of a heading. */
  readonly level: number;
  /** Of code. */
  language: string;
  readonly lines: Excerpt[];
  /** Of a line of an indented block, in which commands have no backticks. */
  readonly isPlain?: boolean;
  /** Of a table. */
  readonly rows: (Row & { cells: Cell[] })[];
}

const KINDS: Readonly<Record<string, Block['kind']>> = {
  atxHeading: 'heading',
  setextHeading: 'heading',
  paragraph: 'paragraph',
  codeFenced: 'code',
  codeIndented: 'code',
  table: 'table',
};
/** Our own limits. */
const MAX_LINES = 10_000;
const MAX_CHARACTERS = 300_000;
const TOO_DEEP = /^(?:[ \t]*(?:>|[-+*][ \t]|\d+[.)][ \t])){41}|^[ \t]{200,}[-+*\d]|^(?:[^|\n]*\|){202}/m;

export const isMarkdown = (file: string): boolean => /\.(?:md|markdown|mdx)$/i.test(file);
export const blank = (text: string): string => text.replaceAll(/[^\r\n]/g, ' ');

function blockOf(kind: Block['kind'], { text, at }: Excerpt, items: readonly ListItem[]): Block {
  const level = /^#+/.exec(text)?.[0].length ?? (text.trimEnd().endsWith('=') ? 1 : 2);
  return { text, at, kind, items: [...items], level, language: '', lines: [], rows: [] };
}

/** HTML other than a comment, such as `<details>`, is read as the Markdown inside it. */
function htmlBlocks(html: Excerpt, items: readonly ListItem[]): Block[] {
  const start = html.text.search(/\S/);
  if (!html.text.startsWith('<!--', start)) return parseBlocks(html, items, false);
  const end = html.text.indexOf('-->');
  if (end < 0) throw new RunbookError(slice(html, start, start + 4).at, 'this comment is not closed');
  return [blockOf('comment', slice(html, start, end + 3), items), ...parseBlocks(slice(html, end + 3), items, false)];
}

function parseBlocks(source: Excerpt, outer: readonly ListItem[], html: boolean): Block[] {
  const blocks: Block[] = [];
  const items = [...outer];
  for (const [event, { type, start, end }] of tokenize(source.text, html)) {
    const isList = type === 'listOrdered' || type === 'listUnordered';
    if (event === 'exit') {
      if (isList) items.pop();
      continue;
    }
    const excerpt = slice(source, start.offset, end.offset);
    const block = blocks.at(-1);
    const kind = KINDS[type];
    if (kind) blocks.push(blockOf(kind, excerpt, items));
    else if (isList) items.push({ number: type === 'listOrdered' ? Number.parseInt(excerpt.text, 10) - 1 : undefined });
    else if (type === 'listItemPrefix') {
      const { number } = items.pop()!;
      items.push({ number: number === undefined ? undefined : number + 1 });
    } else if (type === 'htmlFlow') blocks.push(...htmlBlocks(excerpt, items));
    else if (block) addPart(block, type, excerpt);
  }
  return blocks;
}

function withoutDividers(cell: Excerpt): Excerpt {
  const start = /^\s*\|?\s*/.exec(cell.text)![0].length;
  const rest = cell.text.slice(start).trimEnd();
  return slice(cell, start, start + rest.replace(/(?<!\\)\|$/, '').trimEnd().length);
}

function addPart(block: Block, type: string, excerpt: Excerpt): void {
  if (type === 'codeFencedFenceInfo') block.language = /\w[\w-]*/.exec(excerpt.text.toLowerCase())?.[0] ?? '';
  if (type === 'codeFlowValue') block.lines.push(excerpt);
  if (type === 'tableRow') block.rows.push({ at: excerpt.at, cells: [] });
  if (type !== 'tableHeader' && type !== 'tableData') return;
  const content = withoutDividers(excerpt);
  const text = content.text
    .replaceAll(/\*\*|~~[^~]*~~/g, '')
    .replaceAll('\\|', '|')
    .replaceAll(/<br ?\/?>/gi, '\n');
  block.rows.at(-1)!.cells.push({ at: content.at, written: content.text, text: text.trim() });
}

/** Lines that open or close a tab or a note in Hugo, MkDocs and Docusaurus. */
const SITE_MARKUP = /^[ \t]*(?:\{\{[<%][^{}\n]*\}\}|=== "[^"\n]*"|(?:!!!|:::) ?\w*)[ \t]*$/gm;
const isIndentedMarkdown = ({ kind, text }: Block): boolean => kind === 'code' && /^\s/.test(text) && text.includes('```');

/** The line keeps its length, so that the offsets of other lines stay the same. */
function withoutColors(line: string): string {
  const plain = withoutEscapes(line);
  const end = plain.endsWith('\\') ? plain.length - 1 : plain.length;
  return plain.slice(0, end) + ' '.repeat(line.length - plain.length) + plain.slice(end);
}

export const plainText = (text: string): string => text.replaceAll(/[^\r\n]+/g, withoutColors);
export const frontMatterOf = (text: string): string => /^(?:---\r?\n[\w-]+:[^]*?\n---(?=\s|$))?/.exec(text)![0];

export function blocksOf({ file, text: written }: Input): Block[] {
  const text = plainText(written);
  const source = { text, at: { file, start: 0, end: text.length } };
  if (text.length > MAX_CHARACTERS || text.split(/\r\n?|\n/).length > MAX_LINES)
    throw new RunbookError(
      slice(source, 0, 0).at,
      `a Markdown runbook may have at most ${MAX_LINES} lines and ${MAX_CHARACTERS} characters`,
    );
  const deep = text.search(TOO_DEEP);
  if (deep >= 0) throw new RunbookError(slice(source, deep, deep + 1).at, 'this line is nested too deeply or has more than 200 columns');
  const body = slice({ ...source, text: text.replaceAll(SITE_MARKUP, blank) }, frontMatterOf(text).length);
  const blocks = parseBlocks(body, [], true);
  const parsed = blocks.flatMap((block) => (isIndentedMarkdown(block) ? parseBlocks(block, block.items, false) : block));
  return withUnfencedCommands(parsed.map(withSnippetCalls));
}
