/** The steps of one table row. */
import { directiveSteps } from '../directive.js';
import { inBatches, leavesOf, onlyWaits } from '../groups.js';
import { runCommands } from '../markdown/commands.js';
import { hasNodePlaceholder } from '../markdown/placeholders.js';
import { changesCluster, type Clause, clausesOf } from '../markdown/prose/clauses.js';
import { durationOf, withoutPace } from '../markdown/prose/quantities.js';
import { batchOf, clauseSteps, definiteTarget, stepsOn } from '../markdown/prose/steps.js';
import { namedTarget, type Target, targetOf } from '../markdown/prose/targets.js';
import { DISRUPTION, gatesIn, isFiller } from '../markdown/prose/vocabulary.js';
import { COMMAND, sentenceOf } from '../markdown/sentences.js';
import { remember, type Session } from '../markdown/session.js';
import { splitTranscript, textOf } from '../markdown/transcript.js';
import type { FileSpan, RunbookStep } from '../runbook.js';
import { isDisruptive } from '../shell/steps.js';
import type { Column } from './columns.js';

/** The cells of a row. `unit` is that of the duration column, and `notes` holds the cells that are not simulated. */
export type Fields = Readonly<Record<Exclude<Column, 'description' | 'step'> | 'unit' | 'notes' | 'directive', string>>;

interface StepRow {
  readonly session: Session;
  readonly fields: Fields;
  readonly at: FileSpan;
  readonly visited: readonly string[];
}

const NOT_A_NODE = /^(?:bastion|jump ?(?:host|box)?|workstation|local(?:host)?|cluster|etcd|跳板机|堡垒机|集群)$/i;

function report({ session, at }: StepRow, severity: 'error' | 'warning' | 'info', message: string): [] {
  session.context.report({
    at,
    severity,
    message,
    advice: 'use the words in docs/markdown-and-tables.md, or add a cell such as "premortem: skip"',
  });
  return [];
}

function commandsIn(text: string, at: FileSpan): string {
  if (/^(?:kubectl|kubeadm|etcdctl|systemctl|sudo|ssh|curl) (?!ok|up)/.test(text)) return text;
  return textOf(sentenceOf({ text, at }).commands);
}

function run({ session, at }: StepRow, commands: string, node: string | undefined): RunbookStep[] {
  const lines = commands
    .split('\n')
    .filter(Boolean)
    .map((text) => ({ at, text: text.replace(/^\$ /, '') }));
  session.login = undefined;
  return splitTranscript(lines, true).typed.flatMap((typed) => runCommands(session, typed.lines, { node, host: typed.host ?? node }));
}

function checkSteps(row: StepRow, node: string | undefined): RunbookStep[] {
  const {
    session,
    at,
    fields: { check },
  } = row;
  if (!check) return [];
  const commands = commandsIn(check, at);
  const words = commands === check ? '' : check.replaceAll(/`[^` ]+ [^`]*`|^(?:wait|verify|check|confirm|确认|检查|等待)/gi, '');
  const target = definiteTarget({ target: targetOf(words, session.inventory) });
  const gates = gatesIn(target?.rest ?? words).map((gate) => ({ action: 'gate', gate }));
  const steps = [...run(row, commands, node), ...stepsOn(session, gates, target?.nodes ?? (node ? [node] : session.latest), at)];
  return steps.length > 0 ? steps : report(row, 'info', 'the check of this row is not understood and is not waited for');
}

function waitSteps(row: StepRow, node: string | undefined): RunbookStep[] {
  const { wait } = row.fields;
  const duration = durationOf(wait.normalize('NFKC'));
  if (duration) return duration === '0m' ? [] : [{ at: row.at, document: { action: 'wait', duration } }];
  return wait === '0' ? [] : checkSteps({ ...row, fields: { ...row.fields, check: wait } }, node);
}

function durationIn(row: StepRow): string | undefined {
  const { duration, unit } = row.fields;
  const written = duration
    .normalize('NFKC')
    .replace(/^(\d+),(\d\d?)\b/, '$1.$2')
    .replace(/^(\d+):(\d\d):(\d\d)$/, '$1h $2m $3s');
  const parsed = durationOf(/^[\d.~-]+$/.test(written) ? written + unit : written);
  if (duration && !parsed) report(row, 'warning', `the duration "${duration}" is not understood; write it with a unit, such as 5 min`);
  return parsed;
}

/** Gives the row's duration and rollback to its main step. */
function withDetails(row: StepRow, steps: readonly RunbookStep[], isWait: boolean, batches: number): readonly RunbookStep[] {
  const { rollback } = row.fields;
  const duration = durationIn(row);
  const main = steps.findLast(isDisruptive) ?? steps.findLast((step) => !onlyWaits(step) && !step.steps);
  if (isWait && !main && steps.length === 0)
    return duration ? [{ at: row.at, document: { action: 'wait', duration } }] : report(row, 'info', 'this wait has no duration');
  // The time of a row with several batches or disruptions is not that of any one of them.
  const isWhole = batches === 1 && leavesOf(steps).filter(isDisruptive).length <= 1;
  return steps.map((step) =>
    step === main
      ? { ...step, document: { ...step.document, ...(duration && isWhole && { duration }), ...(rollback && { rollback }) } }
      : step,
  );
}

function isUnderstood(clause: Clause): boolean {
  if (!clause.verb) return isFiller(clause.target?.rest ?? withoutPace(clause.text));
  return clause.documents !== undefined && !(clause.verb.action === 'backup' && DISRUPTION.test(clause.text));
}

function clausesIn({ session, fields, at, visited }: StepRow): Clause[] {
  if (commandsIn(fields.action, at) === fields.action) return [];
  const words = fields.action
    .split('\n')
    .map((text) => sentenceOf({ text, at }).words)
    .join('\n');
  return clausesOf(words.replaceAll(COMMAND, '').normalize('NFKC'), session.inventory, visited);
}

export function rowSteps(row: StepRow, current: string | undefined): readonly RunbookStep[] {
  const { session, fields, at, visited } = row;
  const listed = targetOf(withoutPace(fields.target.normalize('NFKC')), session.inventory, visited);
  if (fields.directive) return directiveSteps(fields.directive, at, listed?.nodes ?? (current ? [current] : undefined))!;
  const commands = fields.command.replaceAll(/`\s*(?:,|then|and)?\s*`/g, '\n').replaceAll(/^`|`$/gm, '') || commandsIn(fields.action, at);
  const all = clausesIn(row);
  const clauses = commands
    ? all.filter((clause) => changesCluster(clause) && DISRUPTION.test(clause.text) && !clause.verb!.command.test(commands))
    : all;
  const changes = commands !== '' || clauses.some(changesCluster);
  if (
    changes &&
    !NOT_A_NODE.test(fields.target) &&
    !isFiller(listed?.rest ?? fields.target) &&
    !(/^kubectl [^\n;&]*$/.test(commands) && !hasNodePlaceholder(commands))
  )
    return report(row, 'error', `"${fields.target}" is not a list of nodes of this cluster, so this row is not simulated`);
  if (!clauses.every(isUnderstood) || !(commands || clauses.some(({ verb }) => verb)))
    return report(
      row,
      changes || listed || DISRUPTION.test(fields.action + fields.notes) || all.some(definiteTarget) ? 'error' : 'warning',
      'this row is not understood and is not simulated',
    );
  const isUncovered = commands ? all.some(({ verb, text }) => !verb && DISRUPTION.test(text)) && !DISRUPTION.test(commands) : !changes;
  if (isUncovered && DISRUPTION.test(fields.action))
    report(
      row,
      /完成|后|after|complete|finish/i.test(fields.action) ? 'info' : 'warning',
      'this row mentions a disruption that is not simulated',
    );

  const own = all.flatMap((clause) => definiteTarget(clause) ?? []).filter(({ kind }) => !listed || kind === 'named');
  const target: Target | undefined = own.length > 1 ? undefined : (own[0] ?? listed);
  if (!commands && listed && own.some(({ nodes }) => nodes.some((node) => !listed.nodes.includes(node))))
    return report(row, 'error', 'the action and the target of this row name different nodes, so it is not simulated');
  // An action that the command leaves out keeps its position in the cell.
  const commandsFirst = clauses[0] !== all.find(changesCluster);
  const shared = target ? clauses.map((clause) => ({ ...clause, target: undefined })) : clauses;
  const isWait = all.some(({ verb }) => verb?.action === 'wait');
  const stepsFor = (node: string | undefined, batches = 1): RunbookStep[] => {
    if (changes) session.latest = undefined;
    const nodes = node ? [node] : (target?.nodes ?? session.latest);
    const parts = [clauseSteps(session, shared, nodes, at), run(row, commands, node)];
    const steps = remember(session, (commandsFirst ? parts.toReversed() : parts).flat());
    return [...withDetails(row, steps, isWait, batches), ...checkSteps(row, node), ...waitSteps(row, node)];
  };
  if (!target?.nodes.length) return stepsFor(target ? undefined : current);
  if (target.nodes.length === 1) return stepsFor(target.nodes[0]);
  const named = namedTarget(commands, session.inventory)?.nodes;
  if (named && target.kind !== 'any' && target.nodes.some((node) => !named.includes(node)))
    report(row, 'warning', 'the command names only some nodes of this row, and is simulated as written');
  if (!changes || named || /\bfor \w+ in\b|^ansible/.test(commands)) return stepsFor(undefined);
  const batch = batchOf(
    session,
    [fields.action, ...all.map(({ text }) => text), fields.target, fields.pace, fields.notes].join(' '),
    target,
    at,
  );
  return inBatches(
    target.nodes.map((node) => stepsFor(node, Math.ceil(target.nodes.length / batch))),
    batch,
    at,
  );
}
