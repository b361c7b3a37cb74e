import type { RelationEntry, RuleDescription } from '../../model/rule-description.js';
import { cells, escape, pad, shorten } from '../text/escape.js';
import { type Line, line, paint, type Style } from '../text/paint.js';
import { hanging, paragraph } from '../text/frame.js';
import type { DisplayOptions } from '../reporter.js';
import { columnsOf } from '../text/wrap.js';

export type CatalogueEntry = Pick<RuleDescription, 'id' | 'severity' | 'confidence' | 'what'>;

const STYLES: Readonly<Record<string, Style>> = { error: 'error', warning: 'warning', info: 'info' };

/** One line per rule, truncated to `columns`, which is infinite for a pipe. */
export function catalogue(rules: readonly CatalogueEntry[], look: DisplayOptions, columns = columnsOf(look.columns)): string {
  const mark = look.unicode ? '…' : '...';
  const names = Math.max(0, ...rules.map(({ id }) => cells(escape(id))));
  const grades = Math.max(0, ...rules.map(({ severity }) => Math.min(columns === Infinity ? Infinity : 12, cells(escape(severity)))));
  return paint(
    rules.map(({ id, severity, what }): Line => {
      const grade = shorten(escape(severity), grades, mark);
      const lead = pad(escape(id), names);
      const style = STYLES[severity];
      return [
        { text: `${lead}  ` },
        { text: pad(grade, grades), ...(style && { style }) },
        { text: `  ${shorten(escape(what), Math.max(16, columns - cells(lead) - grades - 4), mark)}` },
      ];
    }),
    look.colour,
  );
}

export function relations(entries: readonly RelationEntry[], look: DisplayOptions): string {
  const columns = columnsOf(look.columns);
  return paint(
    entries.flatMap(({ name, what, example, fields }, i) => {
      const width = Math.min(24, Math.max(0, ...Object.keys(fields).map((field) => cells(escape(field)))));
      return [
        ...(i === 0 ? [] : [line('')]),
        line(escape(name), 'bold'),
        ...paragraph(what, 2, columns),
        ...(example === undefined ? [] : hanging('  example  ', example, columns, 11)),
        ...Object.entries(fields).flatMap(([field, meaning]) => hanging(`  ${pad(escape(field), width)}  `, meaning, columns, width + 4)),
      ];
    }),
    look.colour,
  );
}
