/** A table followed by paragraphs, for a terminal or as Markdown. */
import { firstOf } from '../../model/list.js';
import type { ClusterAnswer, ClusterNote } from '../../model/maintenance.js';
import { cells, escape, pad, shorten } from '../text/escape.js';
import { hanging } from '../text/frame.js';
import { inline } from '../text/markdown.js';
import { type Line, line, type Style } from '../text/paint.js';
import { firstClauses } from '../text/phrases.js';
import { wrap } from '../text/wrap.js';

interface Row {
  readonly cells: readonly string[];
  /** Lines that follow the last cell. They are never wrapped, so that they can be pasted. */
  readonly below?: readonly string[];
  readonly style?: Style | undefined;
}

export interface Table {
  readonly head: readonly string[];
  readonly rows: readonly Row[];
  /** The columns that give way on a narrow terminal, by wrapping. */
  readonly wraps: readonly number[];
}

const GAP = 2;
const MIN_WRAPPED = 24;
const MAX_CELL = 2000;

/** The style of a row applies to its second cell. With `maxLines`, the rest of a longer cell is cut off. */
export function tableLines({ head, rows, wraps }: Table, columns: number, maxLines = Number.POSITIVE_INFINITY): Line[] {
  const all: Row[] = [{ cells: head }, ...rows];
  const widths = head.map((_, index) => all.reduce((most, row) => Math.max(most, cells(escape(row.cells[index]!))), 0));
  let room = columns - widths.reduce((sum, width, index) => sum + GAP + (wraps.includes(index) ? 0 : width), -GAP);
  for (const [position, index] of wraps.toSorted((a, b) => widths[a]! - widths[b]!).entries()) {
    widths[index] = Math.min(widths[index]!, Math.max(MIN_WRAPPED, Math.floor(room / (wraps.length - position))));
    room -= widths[index];
  }
  const lastColumn = widths.slice(0, -1).reduce((sum, width) => sum + width + GAP, 0);
  const lineBelow = (text: string): Line => line(pad('', Math.max(GAP, Math.min(lastColumn, columns - cells(text)))) + text, 'dim');
  return all.flatMap((row, number) => {
    const parts = row.cells.map((text, index) => {
      const lines = wraps.includes(index) ? wrap(text, widths[index]!) : [escape(text)];
      return lines.length > maxLines
        ? [...lines.slice(0, maxLines - 1), shorten(lines.slice(maxLines - 1).join(' '), widths[index]!, '...')]
        : lines;
    });
    const own = Array.from({ length: Math.max(...parts.map(({ length }) => length)) }, (_, at): Line => {
      const last = parts.findLastIndex((lines) => lines[at]);
      return parts.slice(0, last + 1).map((lines, index) => {
        const text = index === last ? lines[at]! : pad(lines[at] ?? '', widths[index]! + GAP);
        return line(text, number === 0 ? 'bold' : index === 1 ? row.style : undefined)[0]!;
      });
    });
    return [...own, ...(row.below ?? []).map((text) => lineBelow(escape(text)))];
  });
}

export const paragraphLines = (texts: readonly string[], columns: number): Line[] => texts.flatMap((text) => hanging('', text, columns, 2));

const markdownRow = (texts: readonly string[]): string => `| ${texts.map((text) => inline(text, MAX_CELL)).join(' | ')} |`;

/** What a terminal shows below a row ends its last cell. */
const cellsOf = ({ cells: texts, below = [] }: Row): readonly string[] =>
  below.length === 0 ? texts : texts.with(-1, `${texts.at(-1)} (${below.join(' ')})`);

export const markdownTable = ({ head, rows }: Table): string =>
  [markdownRow(head), `|${'---|'.repeat(head.length)}`, ...rows.map((row) => markdownRow(cellsOf(row)))].join('\n');

export const markdownParagraphs = (texts: readonly string[]): string[] => texts.map((text) => inline(text, MAX_CELL));

const NOTES: Readonly<Record<ClusterNote['kind'], (workloads: string, webhook?: string) => string>> = {
  'eviction-webhook': (workloads, webhook) => `Note: webhook ${webhook} sees evictions, and can stop a drain: ${workloads}.`,
  'api-endpoint': (service) => `Note: when an API server stops, some new connections of pods to ${service} may fail.`,
  'unchecked-host-port': (workloads) =>
    `Note: a host port gets requests before its new pod is Ready, unless the load balancer checks the readiness endpoint: ${workloads}.`,
  'unseen-balancer': (workloads) =>
    `Note: requests from outside may fail when a node stops, because no load balancer is known for ${workloads}. Add its configuration, or pass --leave-balancer and --join-balancer.`,
  'stays-in-balancer': (workloads) =>
    `Note: each node stops while a load balancer sends it requests for ${workloads}. --prepare takes the node out first.`,
  'open-connections': (workloads) =>
    `Note: no step saves a stream, a busy keep-alive connection, or a request that a stopping pod does not finish. Such requests enter at ${workloads}.`,
  'no-readiness-probe': (workloads) => `Note: without a readinessProbe, requests may fail while a pod starts: ${workloads}.`,
  'no-prestop-sleep': (workloads) => `Note: without a preStop sleep, a few requests fail when a pod stops: ${workloads}.`,
};

export function clusterRemarks({ notes, alreadyBroken, assumed, notChecked }: ClusterAnswer, most: number): string[] {
  return [
    ...notes.map(({ kind, workloads, webhook }) => NOTES[kind](firstOf(workloads, most), webhook)),
    ...(alreadyBroken.length > 0 ? [`Already broken, whatever you do: ${firstClauses(alreadyBroken, most)}.`] : []),
    ...assumed.map((clause) => `Note: ${clause}.`),
    ...(notChecked.length > 0 ? [`Not checked: ${notChecked.join('; ')}. Run premortem collect.`] : []),
  ];
}
