/** Decides whether a table in a Markdown runbook holds steps. */
import { readTable } from '../tables/table.js';
import type { Block } from './blocks.js';
import { kindsNamed } from './disruptions.js';
import { frameOf, type Outline } from './outline.js';
import { namedTarget, targetOf } from './prose/targets.js';
import { DISRUPTION } from './prose/vocabulary.js';
import { DESCRIBE, reportSkipped, type Session } from './session.js';
import { isDisruptiveLine } from './transcript.js';

const OTHER_STEP = /cordon|\bwait\b|premortem:|\p{Script=Han}/iu;
const CHANGE = /\b(?:upgrade|patch|stop|delete|scale|remove|replace)\b/i;

const hasDisruptiveCode = (row: string): boolean =>
  (row.match(/`[^`]+`/g) ?? []).some((code) => isDisruptiveLine({ text: code.slice(1, -1).replaceAll('\\|', '|') }));

const mayBeStep = (row: string, { inventory }: Session): boolean =>
  DISRUPTION.test(row) ||
  hasDisruptiveCode(row) ||
  OTHER_STEP.test(row) ||
  (CHANGE.test(row) && (row.includes('`') || targetOf(row, inventory) !== undefined));

/** `hasCommands`: the procedure is in code blocks, so a table beside it may be a list of versions or durations. */
export function readTableBlock(outline: Outline, { text, at, rows }: Block, hasCommands: boolean): void {
  const { session } = outline;
  if (!hasCommands) return readTable(outline, rows);
  session.context.spend(at, text.length / 20);
  const steps = text.split('\n').filter((row) => mayBeStep(row, session));
  if (steps.length === 0) return reportSkipped(session, at, 'a table without steps');
  if (frameOf(outline).role === undefined || steps.some((row) => namedTarget(row, session.inventory))) return readTable(outline, rows);
  const kinds = kindsNamed(text);
  if (kinds.length === 0) return reportSkipped(session, at, 'a description');
  session.mentions.push({
    at,
    kinds,
    severity: 'warning',
    message: 'this table mentions a disruption that is not simulated',
    advice: DESCRIBE,
  });
}

export function reportBrokenTable({ session }: Outline, { text, at }: Block): void {
  session.context.report({
    at,
    severity: DISRUPTION.test(text) ? 'error' : 'warning',
    message: 'these rows are not a valid Markdown table and are not simulated',
    advice: 'put a row such as |---|---| below the header, with as many cells as the header',
  });
}
