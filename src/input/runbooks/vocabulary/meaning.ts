/** What a row says about one call, and whether it may say that. It has the limits of a comment, and describes only unknown work. */
import { type CommandRow, describeSubject } from '../../../model/command-row.js';
import type { Inventory } from '../../../model/inventory.js';
import { isRecord } from '../../../model/values.js';
import { type CommentScope, type Declared, scopeOfComment, stopsNothing } from '../comment-scope.js';
import { declaredIn, effectIn } from '../directive.js';
import { onlyWaits } from '../groups.js';
import { resolveHost } from '../hosts.js';
import type { CoveredWork, FileSpan, RunbookProblem, RunbookStep } from '../runbook.js';
import { type StatedEffect, stopsSomething } from '../stated-effects.js';

const VARIABLE = /\$(?:\{(\w+)\}|(\w+))/g;

export const variablesOf = ({ does }: CommandRow): string[] => [...does.matchAll(VARIABLE)].map((match) => (match[1] ?? match[2])!);

export interface RowCall {
  readonly row: CommandRow;
  readonly at: FileSpan;
  /** Has all variables of the row. */
  readonly values: ReadonlyMap<string, string>;
  readonly hosts: readonly string[] | undefined;
  readonly inventory: Inventory | undefined;
}

/** The values are filled in after the row has been parsed, so none of them can change what it says. */
function filled<T>(value: T, call: RowCall): T {
  if (Array.isArray(value)) return value.map((item: unknown) => filled(item, call)) as T;
  if (isRecord(value)) return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, filled(item, call)])) as T;
  if (typeof value !== 'string' || !value.includes('$')) return value;
  const text = value.replaceAll(VARIABLE, (_, braced?: string, plain?: string) => call.values.get((braced ?? plain)!)!);
  return (resolveHost(call.inventory, text) ?? text) as T;
}

const commentOf = ({ does }: CommandRow): string => `premortem: ${does}`;

/** Undefined for a row with a wait or a step. */
export function effectOfRow(call: RowCall): StatedEffect | undefined {
  const effect = effectIn(commentOf(call.row), call.at);
  return effect && { ...effect, affects: filled(effect.affects, call) };
}

export function stepsOfRow(call: RowCall): Declared {
  const { steps, isShort } = declaredIn(commentOf(call.row), call.at, call.hosts, call.inventory);
  return { steps: steps.map((step) => ({ ...step, document: filled(step.document, call) })), isShort };
}

/** A comment is nearer than a row. But `changes nothing` may stand above a whole loop, so it does not hide what a row says happens there. */
export function yieldsToComment(call: RowCall, comment: StatedEffect | undefined): boolean {
  if (!comment) return false;
  return stopsSomething(comment) || stepsOfRow(call).steps.every(isHarmless);
}

const isHarmless = (step: RunbookStep): boolean => onlyWaits(step) || stopsNothing(step);
const isUnknown = ({ kind }: CoveredWork): boolean => kind === 'unknown' || kind === 'suspect';

const refusal = (reason: string | undefined): CommentScope => ({ covers: 'none', reason });

/** `work` is all that the command or module may do. A refusal without a reason needs no message, because no question remains. */
export function scopeOfRow(declared: Declared, work: readonly CoveredWork[]): CommentScope {
  if (!work.some(isUnknown))
    return refusal(work.some(({ kind }) => kind === 'unsimulated') ? 'premortem knows what it changes' : undefined);
  if (declared.steps.every(isHarmless) && work.some(({ kind }) => kind === 'suspect')) return refusal('its words suggest a disruption');
  return scopeOfComment(declared, work);
}

/** The question about the command remains, and this note says why. */
export const unappliedRow = ({ row, at }: RowCall, reason: string): RunbookProblem => ({
  at,
  severity: 'info',
  message: `the row for ${describeSubject(row)} in ${row.place.file} is not applied, because ${reason}`,
  advice: 'say what the command stops, or review it and accept it',
});
