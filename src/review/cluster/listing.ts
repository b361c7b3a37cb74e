/** What the tables about a cluster have in common: rows that can be filtered in the syntax of k9s, and sorted by a column. */
import { isSelectorString } from '../../kubernetes/selector.js';
import { compareNames } from '../../model/compare-text.js';
import { memoize } from '../../model/memoize.js';
import type { Obstacle, Offer } from '../../model/staging.js';
import { type Column, type Row, textOfCell } from '../../report/text/table.js';
import { searchWords } from '../list.js';
import type { State } from '../state.js';
import { selectedCluster } from './answers.js';
import type { TableScreen } from './state.js';
import type { Style } from '../../report/text/paint.js';

export interface ListedRow extends Row {
  readonly key: string;
  /** By the index of a column: what sorts the row in place of its text. */
  readonly numbers?: Readonly<Record<number, number>>;
  /** The whole row as a sentence without its full stop. */
  readonly text: string;
  readonly nodes: readonly string[];
  /** What a filter finds beside `text`. */
  readonly pods?: readonly string[];
  /** The open harms of a workload, and the recommended choice if that needs no answer. */
  readonly open?: readonly Obstacle[];
  readonly offer?: Offer | undefined;
}

export interface Listing {
  /** What a row is. */
  readonly noun: string;
  /** A narrow terminal leaves the `isOptional` columns out. */
  readonly columns: readonly (Column & { readonly isOptional?: true })[];
  readonly rows: readonly ListedRow[];
  /** Why there are no rows. */
  readonly empty: string;
  /** The conclusion, and what limits it, as sentences. */
  readonly verdict?: string | undefined;
  /** The totals, which stand below the table. */
  readonly summary?: string;
  /** The colour of the verdict. */
  readonly style?: Style | undefined;
  readonly remarks: readonly string[];
}

const searchedText = memoize(({ text, cells, pods = [] }: ListedRow) => [text, ...cells.map(textOfCell), ...pods].join('\n').toLowerCase());

const selectorIn = (query: string): string | undefined => /^\s*-l(?:\s+(.*))?$/.exec(query)?.[1]?.trim();

/** The rows that contain all words of the query, after `!` the other rows, and after `-l` those with a node that matches a label selector. */
function filtered(state: State, rows: readonly ListedRow[], query: string): readonly ListedRow[] {
  if (['', '!', '-l'].includes(query.trim())) return rows;
  const selector = selectorIn(query);
  if (selector !== undefined) {
    const names = new Set(isSelectorString(selector) ? selectedCluster(state)?.select(selector) : []);
    return rows.filter(({ nodes }) => nodes.some((name) => names.has(name)));
  }
  const isInverted = query.trim().startsWith('!');
  const words = searchWords(query.trim().replace(/^!/, ''));
  return rows.filter((row) => words.every((word) => searchedText(row).includes(word)) !== isInverted);
}

export function visibleRows(state: State, listing: Listing, { query, sort, isReversed }: TableScreen): readonly ListedRow[] {
  const rows = filtered(state, listing.rows, query);
  const compare = (a: ListedRow, b: ListedRow, column: number): number =>
    a.numbers?.[column] === undefined
      ? compareNames(textOfCell(a.cells[column]!), textOfCell(b.cells[column]!))
      : a.numbers[column] - b.numbers![column]!;
  const sorted = sort === undefined ? rows : rows.toSorted((a, b) => compare(a, b, sort));
  return isReversed ? sorted.toReversed() : sorted;
}

/** The row, after the pods by which the filter has found it. */
export function describeRow({ text, pods = [] }: ListedRow, query: string): string {
  const words = /^\s*[!-]/.test(query) ? [] : searchWords(query).filter((word) => !text.toLowerCase().includes(word));
  const found = pods.filter((pod) => words.some((word) => pod.toLowerCase().includes(word)));
  return found.length > 0 ? `${text}; runs ${found.join(', ')}` : text;
}

/** Why no row is visible, as a clause. */
export function describeNoRows({ rows, noun, empty }: Listing, query: string): string {
  if (rows.length === 0) return empty;
  const selector = selectorIn(query);
  return selector && !isSelectorString(selector) ? '-l takes a label selector such as pool=general' : `no ${noun} matches the filter`;
}
