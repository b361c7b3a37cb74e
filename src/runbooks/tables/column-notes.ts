/** Tells the user how the columns of a table were read. */
import { list } from '../../model/list.js';
import type { RunbookContext } from '../runbook.js';
import type { Row } from './columns.js';
import type { Layout } from './layout.js';

/** Names each column that was identified by its cells, and each one that is not used. */
export function reportColumns(context: RunbookContext, { header, columns, inferred }: Layout, body: readonly Row[]): void {
  const { at, cells } = header ?? body[0]!;
  const nameOf = (index: number): string =>
    header?.cells[index]?.text ? `"${cells[index]!.text.replaceAll(/\s+/g, ' ')}"` : `${index + 1}`;
  if (inferred.length > 0)
    context.report({
      at,
      severity: 'info',
      message: `identified by their cells: ${list(inferred.map((column) => `column ${nameOf(columns[column]!)} as ${column}`))}`,
      advice: 'if that is wrong, use the column titles in docs/step-tables.md',
    });
  const { description: _description, step: _step, ...used } = columns;
  const indices = new Set(Object.values(used));
  const hasContent = (index: number): boolean => body.some((row) => row.cells[index]?.text);
  const unused = [...cells.keys()].filter((index) => !indices.has(index) && (cells[index]!.text || hasContent(index)));
  if (unused.length > 0)
    context.report({
      at,
      severity: 'info',
      message: `${unused.length === 1 ? 'column' : 'columns'} ${list(unused.map(nameOf))} ${unused.length === 1 ? 'is' : 'are'} not used`,
      advice: 'only a pace, an overlap or a disruption is noticed there; see the column titles in docs/step-tables.md',
    });
}
