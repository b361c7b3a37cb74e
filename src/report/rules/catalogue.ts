import type { RelationEntry, RuleDescription } from '../../model/rule-description.js';
import { escape } from '../../model/escape.js';
import { line, paint, type Style } from '../text/paint.js';
import { hanging, paragraph } from '../text/frame.js';
import type { DisplayOptions } from '../reporter.js';
import { columnsOf } from '../text/wrap.js';
import { styled, type Table, tableLines } from '../text/table.js';

export type CatalogueEntry = Pick<RuleDescription, 'id' | 'severity' | 'meaning' | 'confidence' | 'what'>;

const STYLES: Readonly<Record<string, Style>> = { error: 'error', warning: 'warning', info: 'info' };

/** One line per rule, truncated to `columns`, which is infinite for a pipe. */
export function catalogue(rules: readonly CatalogueEntry[], look: DisplayOptions, columns = columnsOf(look.columns)): string {
  const table: Table = {
    columns: [{}, columns === Infinity ? {} : { overflow: 'cut', most: 12 }, { overflow: 'cut', least: 16 }],
    rows: rules.map(({ id, severity, what }) => ({ cells: [id, styled(severity, STYLES[severity]), what] })),
  };
  return paint(tableLines(table, { width: columns, ellipsis: look.unicode ? '…' : '...' }), look.colour);
}

export function relations(entries: readonly RelationEntry[], look: DisplayOptions): string {
  const columns = columnsOf(look.columns);
  return paint(
    entries.flatMap(({ name, what, example, fields }, i) => {
      const rows = Object.entries(fields).map((pair) => ({ cells: pair }));
      return [
        ...(i === 0 ? [] : [line('')]),
        line(escape(name), 'bold'),
        ...paragraph(what, 2, columns),
        ...(example === undefined ? [] : hanging('  example  ', example, columns, 11)),
        ...tableLines({ columns: [{ most: 24 }, { overflow: 'wrap' }], rows }, { width: columns, indent: 2 }),
      ];
    }),
    look.colour,
  );
}
