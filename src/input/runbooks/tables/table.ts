/** Decides which rows of a table are steps. */
import { firstOf, list } from '../../../model/list.js';
import { addInstruction, frameOf, type Outline } from '../markdown/outline.js';
import { namedTarget, targetOf, withoutPace } from '../markdown/prose/targets.js';
import { DISRUPTION, isRollback, PROHIBITION } from '../markdown/prose/vocabulary.js';
import { doNotAwait, NO_WAIT } from '../markdown/reboots.js';
import { applyRepeat, isRepeat } from '../markdown/repeat.js';
import { DESCRIBE, spendOnPhrase } from '../markdown/session.js';
import type { RunbookContext } from '../runbook.js';
import { mentionsDisruption } from './cells.js';
import { filledCells, headerWidth, type Row, textOfRow } from './columns.js';
import { commandCellsOf } from './command-places.js';
import { type Fields, fieldsOf } from './fields.js';
import { findLayout, type Layout, layoutBelow } from './layout.js';
import { caveatOf, readOtherRows, reportOtherNodes, setAside } from './other-rows.js';
import { overlapOf } from './overlap.js';
import { rowSteps } from './row.js';
import { nodesInEnglish } from './translation.js';

const PHASE =
  /^(?:(?:phase|stage) \d+|preparation|(?:pre|post)-?checks?|implementation|execution|verification|(?:准备|实施|验证)(?:阶段|步骤|工作)?)$/i;

/** Makes the latest row run at the same time as the row above it. */
function joinRows({ instructions, session }: Outline, { action, command }: Fields): void {
  const [above, row] = instructions.slice(-2);
  if (!above || !row) return;
  const together = above.together ?? above.at;
  instructions.splice(-2, 2, { ...above, together }, { ...row, together });
  if (DISRUPTION.test(action + command))
    session.context.report({
      at: row.at,
      severity: 'info',
      message: 'this row is simulated at the same time as the row above, unless both act on the same node',
      advice: 'if it follows that row, give it a later time or wave',
    });
}

function addRow(outline: Outline, fields: Fields, row: Row, layout: Layout): void {
  const { session, visited } = outline;
  const { at } = row;
  const { inferred } = layout;
  const cells = commandCellsOf(row, layout, fields);
  const text = [fields.action, fields.target, fields.command, fields.directive].join(' ');
  const before = [...new Set(visited)];
  if (DISRUPTION.test(text) || /upgrade|升级/i.test(text)) visited.push(...(namedTarget(text, session.inventory)?.nodes ?? []));
  const hasNodes = targetOf(`${fields.action} ${fields.target}`, session.inventory) !== undefined;
  const enclosing = frameOf(outline).scope;
  const continuesLoop = outline.instructions.at(-1)?.scope === enclosing || !/^(?:wait|check|verify|等待|观察|检查)/i.test(fields.action);
  const scope = !hasNodes && continuesLoop ? enclosing : undefined;
  const shared = {
    session,
    at,
    cells,
    visited: before,
    scope: scope?.nodes,
    hasInferredColumns: inferred.some((column) => column !== 'number'),
  };
  let readings = 0;
  addInstruction(
    outline,
    { text, at },
    ({ node, rename = (same) => same }) => {
      const renamed = Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, rename(value)])) as Fields;
      return rowSteps({ ...shared, fields: renamed, isRepeated: readings++ > 0 }, node);
    },
    { numbers: [Number(fields.number)], scope },
  );
}

function readStep(outline: Outline, row: Row, layout: Layout, fields: Fields, previous: Fields | undefined): void {
  const { context, inventory } = outline.session;
  const nodes = targetOf(`${fields.target} ${fields.action} ${fields.command}`, inventory)?.nodes;
  const overlap = overlapOf(fields, previous, (nodes?.length ?? 1) === 1);
  const message =
    caveatOf(row, layout, fields, inventory) ??
    (overlap === 'possible' ? 'this row may overlap with another, but rows are simulated in order' : undefined);
  if (message && !fields.directive) context.report({ at: row.at, severity: 'warning', message, advice: DESCRIBE });
  if (!fields.directive) reportOtherNodes(outline.session, row, layout, fields);
  addRow(outline, { ...fields, action: fields.action.replace(NO_WAIT, '') }, row, layout);
  if (NO_WAIT.test(`${fields.action}; ${fields.notes}; ${fields.check}`)) doNotAwait(outline);
  if (overlap === 'stated') joinRows(outline, fields);
}

function readRepetition(outline: Outline, { at }: Row, { action, target, pace }: Fields): void {
  const { context, inventory } = outline.session;
  const stated = targetOf(`${action} ${target}`, inventory, outline.visited);
  const answer = stated && context.guess({ at, action: 'repeat', nodes: firstOf(stated.nodes, 5), reason: 'instruction in words' });
  if (answer?.kind === 'skip') return;
  const { nodes, batch } = answer?.kind === 'correct' ? answer : {};
  const request = nodes ? `${stated!.rest} ${nodes.join(' ')}` : `${action} ${target}`;
  const words =
    batch === undefined ? `${request} ${pace}` : `${withoutPace(request)} ${batch === 'all' ? 'all at once' : `${batch} at a time`}`;
  applyRepeat(outline, { words, at });
}

/**
 * Tells the user how the columns of a table were read.
 * Names each column that was identified by its cells, and each one that is not used.
 */
function reportColumns(context: RunbookContext, { header, columns, inferred }: Layout, body: readonly Row[]): void {
  const { at, cells } = header ?? body[0]!;
  const nameOf = (index: number): string =>
    header?.cells[index]?.text ? `"${cells[index]!.text.replaceAll(/\s+/g, ' ')}"` : `${index + 1}`;
  if (inferred.length > 0)
    context.report({
      at,
      severity: 'info',
      message: `identified by their cells: ${list(inferred.map((column) => `column ${nameOf(columns[column]!)} as ${column}`))}`,
      advice: 'if that is wrong, use the column titles in docs/reference/step-tables.md',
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
      advice: 'only a pace, an overlap or a disruption is noticed there; see the column titles in docs/reference/step-tables.md',
    });
}

/** Reads the rows below one header. Returns whether they end within a rollback. */
function readBody(outline: Outline, layout: Layout, body: readonly Row[], startsInRollback: boolean): boolean {
  const { context, inventory } = outline.session;
  const isRollbackTitle = (text: string): boolean => isRollback(nodesInEnglish(text));
  let previous: Fields | undefined;
  let inRollback = startsInRollback;
  if (body.length > 0) reportColumns(context, layout, body);
  for (const row of body) {
    const text = textOfRow(row);
    if (/^[\d\s.]*$/.test(text) || (layout.header && text === textOfRow(layout.header))) continue;
    const fields = fieldsOf(row, layout, inventory, previous);
    const isTitle = filledCells(row).length === 1 && !mentionsDisruption(text);
    const isUndoing = inRollback || isRollbackTitle(fields.phase) || isRollbackTitle(fields.action);
    const reason = isUndoing ? 'a rollback or failure handling' : row.isHidden ? 'a hidden row' : undefined;
    if (isTitle && (isRollbackTitle(text) || PHASE.test(text))) inRollback = isRollbackTitle(text);
    else if (reason) {
      if (setAside(outline, row, reason, fields)) addRow(outline, fields, row, layout);
      if (row.isHidden) continue;
    } else if (fields.action.search(PROHIBITION) === 0 && !/[,，;；]/.test(fields.action) && !fields.command)
      context.skip(row.at, 'a prohibition');
    else if (isRepeat(fields.action) && !fields.directive) readRepetition(outline, row, fields);
    else if (!/^(?:total|合计|总计)[\s\d.:]*$/i.test(text)) readStep(outline, row, layout, fields, previous);
    previous = fields;
  }
  return inRollback;
}

/** Returns whether the table holds steps. `isWholeFile`: the user has named this very table as a plan. `isUndoing`: it is a rollback. */
export function readSteps(outline: Outline, rows: readonly Row[], { isWholeFile = false, isUndoing = false } = {}): boolean {
  const { session } = outline;
  for (const { cells } of rows) for (const cell of cells) if (cell.text) spendOnPhrase(session, cell);
  const [first, start = rows.length] = findLayout(rows, session.inventory, isWholeFile) ?? [];
  readOtherRows(outline, rows.slice(0, first?.header ? start - 1 : start), first !== undefined);
  if (!first) return false;
  const sections: { header: Row | undefined; body: Row[] }[] = [{ header: first.header, body: [] }];
  for (const row of rows.slice(start)) {
    const { header, body } = sections.at(-1)!;
    const isHeader = headerWidth(row) > 1 && headerWidth(row) * 2 > headerWidth(header) && !/\d/.test(textOfRow(row));
    if (isHeader) sections.push({ header: row, body: [] });
    else body.push(row);
  }
  let inRollback = isUndoing;
  for (const [index, { header, body }] of sections.entries())
    inRollback = readBody(outline, index === 0 ? first : layoutBelow(header, body, session.inventory, true)!, body, inRollback);
  return true;
}

/** Reads a table that is part of a document. */
export const readTable = (outline: Outline, rows: readonly Row[]): void => void readSteps(outline, rows);
