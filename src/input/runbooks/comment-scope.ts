/** Decides which commands a wait or a step in a `premortem:` comment stands for. It never stands for a command that is known to do other work. */
import { uniqueBy } from '../../model/collections.js';
import { describeRisks } from '../../model/footprint.js';
import { findNode, type Inventory } from '../../model/inventory.js';
import { machinesOf } from '../../model/machines.js';
import { hasUnknown } from '../../source/shell.js';
import { isKnownCommand, risksOfCommand } from './commands/steps.js';
import { hasTarget, namedNodes, onlyWaits } from './groups.js';
import type { CoveredWork, FileSpan, RunbookProblem, RunbookStep } from './runbook.js';
import type { StepDocument } from '../../model/step-document.js';
import { actingCalls, callsInfrastructure, isSuspect, isUnexplained } from './stated-effects.js';

/** What a comment declares. `isShort`: it is written in words, and not as a step. */
export interface Declared {
  readonly steps: readonly RunbookStep[];
  readonly isShort: boolean;
}

/** `all`: the comment replaces the text. `one`: the text is read as usual, but for the command with this key. `none`: it does not apply. */
export type CommentScope =
  | { readonly covers: 'all' }
  | { readonly covers: 'one'; readonly key: string }
  | { readonly covers: 'none'; readonly reason: string | undefined };

/** The prompts, the unread waits and the probes of polling loops count as one wait. */
export const UNREAD_WAIT: CoveredWork = { kind: 'unknown', key: 'wait' };

export const keyOfWork = ({ file, start }: FileSpan, name: string): string => `${file}:${start}:${name}`;

function kindOfCommand(document: StepDocument, inventory: Inventory | undefined): CoveredWork['kind'] | undefined {
  const { affects, command } = document;
  if (affects !== undefined) return Object.keys(affects).length > 0 ? 'simulated' : undefined;
  if (isKnownCommand(document, hasTarget(document))) return 'simulated';
  const risks = risksOfCommand(String(command), { hosts: hasTarget(document) ? namedNodes(document) : undefined, inventory });
  const calls = actingCalls(command);
  if (describeRisks(risks) !== undefined || !calls.every(isUnexplained)) return 'unsimulated';
  if (calls.some(isSuspect)) return 'suspect';
  return risks.length > 0 ? 'unknown' : undefined;
}

function isOutside(host: string, inventory: Inventory | undefined): boolean {
  if (hasUnknown(host)) return false;
  return inventory !== undefined && !findNode(inventory, host) && !machinesOf(inventory).has(host);
}

/** What a step means for a comment above it. Undefined for a wait that is understood, and for harmless work. */
export function workOfStep(step: Pick<RunbookStep, 'at' | 'document'>, inventory: Inventory | undefined): CoveredWork | undefined {
  const { at, document } = step;
  if (onlyWaits(step)) return typeof document.gate === 'object' && !Array.isArray(document.gate) ? UNREAD_WAIT : undefined;
  if (document.action === 'run') {
    const kind = kindOfCommand(document, inventory);
    const calls = actingCalls(document.command);
    return kind && { kind, key: keyOfWork(at, calls[0]?.program ?? ''), document, isTool: calls.some(callsInfrastructure) };
  }
  const kind = namedNodes(document).some((host) => isOutside(host, inventory)) ? 'unsimulated' : 'simulated';
  return { kind, key: keyOfWork(at, String(document.action)), document };
}

/** What a reader could not simulate, and has reported without a command that explains it. */
export function workOfProblems(problems: readonly RunbookProblem[], known: readonly CoveredWork[]): CoveredWork[] {
  const isExplained = ({ at }: RunbookProblem): boolean => known.some(({ key }) => key.startsWith(keyOfWork(at, '')));
  return problems.filter((problem) => !isExplained(problem)).map(({ at }) => ({ kind: 'suspect', key: keyOfWork(at, '') }));
}

/** Whether a declared step has the action and all the nodes of a step that was read. */
function repeats({ document: declared }: RunbookStep, { document, kind }: CoveredWork): boolean {
  if (!document || document.action === 'run' || document.action !== declared.action) return false;
  const nodes = namedNodes(declared);
  return kind === 'unsimulated' || namedNodes(document).every((node) => hasUnknown(node) || nodes.includes(node));
}

export const stopsNothing = ({ document: { action, affects } }: RunbookStep): boolean =>
  action === 'run' && Object.keys(affects ?? {}).length === 0;

/** A step may describe the only command of its line in the terms of a plan, as `apply` does for `kubectl apply`. */
function describes(acting: readonly RunbookStep[], { kind, document }: CoveredWork): boolean {
  if (kind !== 'simulated') return true;
  if (document?.action !== 'run') return false;
  return acting.some((step) => !stopsNothing(step) || step.document.command === document.command);
}

const keysOf = (work: readonly CoveredWork[]): string[] => uniqueBy(work, ({ key }) => key).map(({ key }) => key);

const SEVERAL = 'it could mean several commands';
const KNOWN = 'it would hide a command that does other work';
const TOOL = 'a tool for clouds or clusters can do harm with any call';

/** The one command among the candidates. */
function oneOf(candidates: readonly CoveredWork[], others: readonly CoveredWork[]): CommentScope {
  const [key, ...further] = keysOf(candidates);
  if (key === undefined) return { covers: 'none', reason: others.every(({ kind, isTool }) => isTool && kind === 'unknown') ? TOOL : KNOWN };
  if (further.length > 0) return { covers: 'none', reason: SEVERAL };
  if (others.length === 0) return { covers: 'all' };
  return others.some((work) => work.key === key) ? { covers: 'none', reason: KNOWN } : { covers: 'one', key };
}

function scopeOfWait(isShort: boolean, work: readonly CoveredWork[]): CommentScope {
  const mayWait = ({ kind, isTool }: CoveredWork): boolean => kind === 'unknown' && !(isTool && isShort);
  return oneOf(
    work.filter(mayWait),
    work.filter((one) => !mayWait(one)),
  );
}

/** `changes nothing` and `stops` above a passage of Markdown or in a row. */
function scopeOfEffect(effect: RunbookStep, work: readonly CoveredWork[]): CommentScope {
  const isOpen = ({ kind, isTool }: CoveredWork): boolean =>
    !isTool && (kind === 'unknown' || (kind === 'suspect' && !stopsNothing(effect)));
  const others = work.filter((one) => !isOpen(one));
  return others.length === 0 ? { covers: 'all' } : oneOf(work.filter(isOpen), others);
}

function scopeOfWork(acting: readonly RunbookStep[], work: readonly CoveredWork[]): CommentScope {
  const isRepeated = (one: CoveredWork): boolean => acting.some((step) => repeats(step, one));
  const isOpen = ({ kind }: CoveredWork): boolean => kind !== 'simulated' && kind !== 'unsimulated';
  const known = work.filter((one) => !isOpen(one) && !isRepeated(one));
  if (known.length === 0) return { covers: 'all' };
  const commands = work.filter((one) => one !== UNREAD_WAIT);
  if (keysOf(commands).length === 1 && known.every((one) => describes(acting, one))) return { covers: 'all' };
  return oneOf(work.some(isRepeated) ? work.filter(isRepeated) : commands.filter(isOpen), known);
}

/** `work` is all that the text of the comment may do, in any of its branches. */
export function scopeOfComment({ steps, isShort }: Declared, work: readonly CoveredWork[]): CommentScope {
  if (work.length === 0) return { covers: 'all' };
  const acting = steps.filter((step) => !onlyWaits(step));
  if (acting.length === 0) return scopeOfWait(isShort, work);
  return isShort ? scopeOfEffect(acting[0]!, work) : scopeOfWork(acting, work);
}

/** The doubt about a comment that stands for no command. */
export function unappliedComment(at: FileSpan, scope: CommentScope): RunbookProblem {
  const reason = (scope.covers === 'none' ? scope.reason : undefined) ?? KNOWN;
  const advice =
    reason === TOOL
      ? 'remove the comment and accept the command, or write the step that it stands for, as in { action: gate, gate: node-ready }'
      : 'put the command that it describes on a line or in a task of its own, and the comment above that';
  return { at, severity: 'warning', message: `this premortem: comment is not applied, because ${reason}`, advice };
}
