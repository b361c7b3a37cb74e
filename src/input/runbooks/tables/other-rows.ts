/** Accounts for the rows and cells of a table that are not steps. */
import type { Inventory } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { isMarkdown } from '../markdown/blocks.js';
import { kindsNamed } from '../markdown/disruptions.js';
import { kindsInOtherLanguages } from '../markdown/languages.js';
import { addInstruction, type Outline } from '../markdown/outline.js';
import { definiteTarget } from '../markdown/prose/steps.js';
import { namedTarget, targetOf } from '../markdown/prose/targets.js';
import { DISRUPTION, PROHIBITION } from '../markdown/prose/vocabulary.js';
import type { Session } from '../markdown/session.js';
import { changesIn, hasDisruptiveCommand, kindOfCell, mentionsDisruption, withoutPlaceholder } from './cells.js';
import { filledCells, type Row, textOfRow, titlesOf } from './columns.js';
import { commandCellsOf } from './command-places.js';
import { type Fields, fieldsOf } from './fields.js';
import type { Layout } from './layout.js';
import { rowSteps } from './row.js';

/** A cell that starts with a disruptive verb, other than a title such as "Reboot time". */
const INSTRUCTION = /^\W*(?:(?:reboot|restart|drain|shut ?down|power off)(?: (?:the|it|all|each|\S+\d)\b|\W*$)|重启|关机|排空|驱逐)/i;

/** Records a row that is taken for something other than a step. Returns whether the user wants it simulated nevertheless. */
export function setAside({ session: { context, inventory } }: Outline, row: Row, reason: string, fields?: Fields): boolean {
  const cells = fields ? [fields.action, fields.command] : filledCells(row);
  if (fields?.directive || !cells.some((text) => mentionsDisruption(text) || changesIn(text, inventory).length > 0)) {
    context.skip(row.at, reason);
    return false;
  }
  const text = cells.join(' ');
  const nodes = namedTarget(`${text} ${fields?.target ?? ''}`, inventory)?.nodes;
  const answer = context.guess({
    at: row.at,
    action: [...new Set([...kindsNamed(text), ...kindsInOtherLanguages(text)])].join(', ') || 'change',
    ...(nodes && { nodes: firstOf(nodes, 5) }),
    reason,
    setAside: true,
  });
  return answer?.kind === 'run' || answer?.kind === 'correct';
}

/** Makes a step of a row without known columns, from its cell that mentions the disruption. */
function addLooseRow(outline: Outline, row: Row): void {
  const { session } = outline;
  const action = row.cells.findLastIndex(({ text }) => mentionsDisruption(text));
  const fields = fieldsOf(row, { header: undefined, columns: { action }, inferred: [] }, session.inventory, undefined);
  const cells = commandCellsOf(row, { columns: { action } }, fields);
  const stepRow = { session, fields, at: row.at, cells, visited: [], scope: undefined, isRepeated: false, hasInferredColumns: true };
  addInstruction(outline, { text: fields.action, at: row.at }, () => rowSteps(stepRow, undefined), { scope: undefined });
}

/** The rows above the header of a step table, or all rows of a table that holds no steps. */
export function readOtherRows(outline: Outline, rows: readonly Row[], isAboveSteps: boolean): void {
  const { context, inventory } = outline.session;
  for (const row of rows) {
    const cells = filledCells(row);
    if (!cells.some(mentionsDisruption)) continue;
    const text = textOfRow(row);
    const hasCommand = cells.some(hasDisruptiveCommand);
    const isParticular = row.cells.length === 2 && !/^\d|\d$/.test(row.cells[0]!.text) && row !== rows[0];
    if (isAboveSteps || isParticular || row.isHidden) {
      const reason = isAboveSteps ? 'text above the header' : 'a description';
      if (!hasCommand && !targetOf(text, inventory)) context.skip(row.at, reason);
      else if (setAside(outline, row, reason)) addLooseRow(outline, row);
    } else if (hasCommand || cells.some((cell) => INSTRUCTION.test(cell)) || !isMarkdown(row.at.file))
      // In Markdown, the accounting of lines decides about other rows.
      context.report({
        at: row.at,
        severity: 'warning',
        message: 'this row is not simulated, because its table has no action column',
        advice: 'name that column Action or 操作',
      });
  }
}

/** Reports nodes that stand in another column than that of the targets. Under a title for targets, that is an error. */
export function reportOtherNodes({ context, inventory }: Session, row: Row, { header, columns }: Layout, fields: Fields): void {
  const nodes = targetOf(`${fields.target} ${fields.action} ${fields.command}`, inventory)?.nodes ?? [];
  const titleOf = (index: number | undefined): string | undefined => header?.cells[index ?? -1]?.text.toLowerCase();
  for (const [index, { text }] of row.cells.slice(0, header?.cells.length).entries()) {
    if (columns.target === undefined || Object.values(columns).includes(index) || withoutPlaceholder(text) === '') continue;
    const named = kindOfCell(text, inventory) === 'nodes' ? namedTarget(text, inventory)?.nodes : undefined;
    const isRepeatedTitle = header !== undefined && titleOf(index) === titleOf(columns.target);
    if (!(named?.some((node) => !nodes.includes(node)) ?? isRepeatedTitle)) continue;
    const isTarget = header && titlesOf({ ...header, cells: header.cells.slice(index, index + 1) }).target !== undefined;
    context.report({
      at: row.at,
      severity: isTarget ? 'error' : 'warning',
      message: `column ${index + 1} of this row names other nodes, which are not simulated`,
      advice: 'list all nodes of a row in one cell',
    });
  }
}

/** What a row of steps says outside the cells that are simulated. */
export function caveatOf(row: Row, { header, columns }: Layout, fields: Fields, inventory: Inventory): string | undefined {
  if (header && row.cells.slice(header.cells.length).some(({ text }) => text)) return 'this row has more cells than the header';
  const simulated = `${fields.action} ${fields.command}`.toLowerCase();
  const nodes = targetOf(`${fields.target} ${fields.action} ${fields.command}`, inventory)?.nodes ?? [];
  const isLeftOut = (text: string): boolean => {
    if (!mentionsDisruption(text) || PROHIBITION.test(text)) return false;
    const isElsewhere = changesIn(text, inventory).some((clause) => definiteTarget(clause)?.nodes.some((node) => !nodes.includes(node)));
    const mention = DISRUPTION.exec(text)?.[0].toLowerCase();
    const isCovered =
      /reboot|restart|重启/.test(simulated) || (mention !== undefined && (simulated.includes(mention) || mention === 'evict'));
    return isElsewhere || !isCovered || (hasDisruptiveCommand(text) && !mention);
  };
  const read = [columns.action, columns.target, columns.command, columns.check, columns.rollback, columns.phase];
  return row.cells.some(({ text }, index) => !read.includes(index) && isLeftOut(text))
    ? 'another cell of this row mentions a disruption that is not simulated'
    : undefined;
}
