/** The commands, check, wait, duration and rollback of a table row. */
import { leavesOf, onlyWaits } from '../groups.js';
import { runCommands } from '../markdown/commands.js';
import { definiteTarget, stepsOn } from '../markdown/prose/steps.js';
import { durationOf, targetOf } from '../markdown/prose/targets.js';
import { DISRUPTION, gatesIn } from '../markdown/prose/vocabulary.js';
import type { Excerpt, Session } from '../markdown/session.js';
import { splitTranscript } from '../markdown/transcript.js';
import type { FileSpan, RunbookStep } from '../runbook.js';
import { isDisruptive } from '../shell/steps.js';
import { changesIn, commandsIn } from './cells.js';
import type { Cell } from './columns.js';
import { type CommandCells, commandPlaces } from './command-places.js';
import type { Fields } from './fields.js';

export interface StepRow {
  readonly session: Session;
  readonly fields: Fields;
  readonly at: FileSpan;
  readonly cells: CommandCells;
  /** The nodes that earlier rows disrupted, which "the other nodes" leaves out. */
  readonly visited: readonly string[];
  /** The nodes of the enclosing heading or loop. The row is read once for each. */
  readonly scope: readonly string[] | undefined;
  /** Whether it has been read before, for another node. */
  readonly isRepeated: boolean;
  /** Whether a column of its table was identified by its cells. */
  readonly hasInferredColumns: boolean;
}

export function reportRow({ session, at }: StepRow, severity: 'error' | 'warning' | 'info', message: string): [] {
  session.context.report({
    at,
    severity,
    message,
    advice: 'use the words in docs/reference/step-tables.md, or give its step in a cell such as "premortem: { action: reboot }"',
  });
  return [];
}

/** An acceptance is bound to all commands of a row, so each of its calls has the place of the row. */
function moveCallsToRow({ session, at }: StepRow, first: number): void {
  const { invocations } = session.context;
  const calls = invocations.splice(first);
  for (const call of calls) invocations.push(call.at.file === at.file ? { ...call, at } : call);
}

/** Each command of a cell, at its place. */
export function commandLines(commands: string, cell: Cell): Excerpt[] {
  const texts = commands.split('\n').filter(Boolean);
  const places = commandPlaces(cell, texts.length);
  return texts.map((text, index) => ({ at: places[index]!, text: text.replace(/^\$ /, '') }));
}

export function commandSteps(row: StepRow, commands: string, cell: Cell, node: string | undefined): RunbookStep[] {
  const { session } = row;
  const lines = commandLines(commands, cell);
  const places = lines.map(({ at }) => at);
  session.login = undefined;
  const firstCall = session.context.invocations.length;
  // A transcript takes the length of a line from its text, which may differ from what is written.
  const withPlace = ({ text, at }: Excerpt): Excerpt => ({ text, at: places.findLast(({ start }) => start <= at.start)! });
  const { typed } = splitTranscript(lines, true);
  const steps = typed.flatMap((group) => runCommands(session, group.lines.map(withPlace), { node, host: group.host ?? node }));
  moveCallsToRow(row, firstCall);
  return steps;
}

export function checkSteps(row: StepRow, node: string | undefined): RunbookStep[] {
  const {
    session,
    at,
    fields: { check },
  } = row;
  if (!check) return [];
  const commands = commandsIn(check, at);
  if (!commands && changesIn(check, session.inventory).some(({ text }) => DISRUPTION.test(text)))
    reportRow(row, 'warning', 'the check of this row asks for a disruption that is not simulated');
  const words = commands === check ? '' : check.replaceAll(/`[^` ]+ [^`]*`|^(?:wait|verify|check|confirm|确认|检查|等待)/gi, '');
  const target = definiteTarget({ target: targetOf(words, session.inventory) });
  const gates = gatesIn(target?.rest ?? words).map((gate) => ({ action: 'gate', gate }) as const);
  const steps = [
    ...commandSteps(row, commands, row.cells.check, node),
    ...stepsOn(session, gates, target?.nodes ?? (node ? [node] : session.latest), at),
  ];
  return steps.length > 0 ? steps : reportRow(row, 'info', 'the check of this row is not understood and is not waited for');
}

export function waitSteps(row: StepRow, node: string | undefined): RunbookStep[] {
  const { wait } = row.fields;
  const duration = durationOf(wait.normalize('NFKC'));
  if (duration) return duration === '0m' ? [] : [{ at: row.at, document: { action: 'wait', duration } }];
  return wait === '0'
    ? []
    : checkSteps({ ...row, fields: { ...row.fields, check: wait }, cells: { ...row.cells, check: row.cells.wait } }, node);
}

function durationIn(row: StepRow): string | undefined {
  const { duration, unit } = row.fields;
  const written = duration
    .normalize('NFKC')
    .replace(/^(\d+),(\d\d?)\b/, '$1.$2')
    .replace(/^(\d+):(\d\d):(\d\d)$/, '$1h $2m $3s');
  const parsed = durationOf(/^[\d.~-]+$/.test(written) ? written + unit : written);
  if (duration && !parsed) reportRow(row, 'warning', `the duration "${duration}" is not understood; write it with a unit, such as 5m`);
  return parsed;
}

/** Gives the row's duration and rollback to its main step. */
export function withDetails(row: StepRow, steps: readonly RunbookStep[], isWait: boolean, batches: number): readonly RunbookStep[] {
  const { rollback } = row.fields;
  const duration = durationIn(row);
  const main = steps.findLast(isDisruptive) ?? steps.findLast((step) => !onlyWaits(step) && !step.steps);
  if (isWait && !main && steps.length === 0)
    return duration ? [{ at: row.at, document: { action: 'wait', duration } }] : reportRow(row, 'info', 'this wait has no duration');
  // The time of a row with several batches or disruptions is not that of any one of them.
  const isWhole = batches === 1 && leavesOf(steps).filter(isDisruptive).length <= 1;
  return steps.map((step) =>
    step === main
      ? { ...step, document: { ...step.document, ...(duration && isWhole && { duration }), ...(rollback && { rollback }) } }
      : step,
  );
}
