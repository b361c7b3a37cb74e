/** The cells of a row, by what their columns mean. */
import type { Inventory } from '../../../model/inventory.js';
import { isDirective } from '../directive.js';
import { directiveIn, withoutComments } from '../markdown/sentences.js';
import { isDitto, withoutPlaceholder, withoutShellDirectives } from './cells.js';
import type { Column, Row } from './columns.js';
import type { Layout } from './layout.js';
import { actionInEnglish, nodesInEnglish } from './translation.js';

/**
 * `unit` is that of the duration column, and `notes` holds the cells that are not simulated. `commented` is the cell with the commands, if
 * one of them ends in a `premortem:` comment.
 */
export type Fields = Readonly<Record<Exclude<Column, 'description' | 'step'> | 'unit' | 'notes' | 'directive' | 'commented', string>>;

export function fieldsOf({ cells }: Row, { header, columns }: Layout, inventory: Inventory, previous: Fields | undefined): Fields {
  const cell = (column: Column & keyof Fields): string => {
    const text = withoutComments(cells[columns[column] ?? -1]?.text ?? '').trim();
    return isDitto(text) ? (previous?.[column] ?? text) : withoutPlaceholder(text);
  };
  const unitOf = (column: Column): string =>
    /\b(?:min|sec|hour|[hms]\b)|分|秒|小时/i.exec(header?.cells[columns[column] ?? -1]?.text.replaceAll('_', ' ') ?? '')?.[0] ?? '';
  const read = [columns.action, columns.target, columns.command, columns.check, columns.rollback, columns.phase];
  const withCommands = cell('command') || cell('action');
  return {
    number: cell('number'),
    action: actionInEnglish(withoutShellDirectives(cell('action')).replace(/^[\d.]+$/, ''), inventory),
    target: nodesInEnglish(cell('target')),
    command: withoutShellDirectives(cell('command')),
    commented: withoutShellDirectives(withCommands) === withCommands ? '' : withCommands,
    duration: cell('duration'),
    check: cell('check'),
    rollback: cell('rollback'),
    date: cell('date') || (previous?.date ?? ''),
    start: cell('start'),
    end: cell('end'),
    wait: cell('wait').replace(/^\d+$/, (amount) => amount + unitOf('wait')),
    wave: cell('wave'),
    parallel: cell('parallel'),
    after: columns.after === undefined ? '' : cell('after') || 'none',
    phase: cell('phase') || (previous?.phase ?? ''),
    pace: /^batch$/i.test(header?.cells[columns.pace ?? -1]?.text ?? '') ? cell('pace') : cell('pace').replace(/^\d+%?$/, '$& at a time'),
    unit: unitOf('duration'),
    notes: cells
      .filter((_, index) => !read.includes(index))
      .map(({ text }) => text)
      .join(' '),
    directive: cells.map((one) => (isDirective(one.text) ? one : directiveIn(one))).find(Boolean)?.text ?? '',
  };
}
