/** The steps of one table row. */
import { directiveSteps } from '../directive.js';
import { inBatches } from '../groups.js';
import { isMarkdown } from '../markdown/blocks.js';
import { hasNodePlaceholder } from '../markdown/placeholders.js';
import { changesCluster, type Clause } from '../markdown/prose/clauses.js';
import { clauseSteps, definiteTarget, paceIn } from '../markdown/prose/steps.js';
import { namedTarget, type Target, targetOf, withoutPace } from '../markdown/prose/targets.js';
import { DISRUPTION, isFiller } from '../markdown/prose/vocabulary.js';
import { remember } from '../markdown/session.js';
import type { FileSpan, RunbookStep } from '../runbook.js';
import { clausesIn, commandsIn, mentionsDisruption } from './cells.js';
import { checkSteps, commandLines, commandSteps, reportRow, type StepRow, waitSteps, withDetails } from './row-details.js';
import { type RowReading, withAnswer } from './row-guess.js';
import { type Commented, replacesText } from '../markdown/comment-scope.js';
import { splitTranscript } from '../markdown/transcript.js';

const NOT_A_NODE = /^(?:bastion|jump ?(?:host|box)?|workstation|local(?:host)?|cluster|etcd|跳板机|堡垒机|集群)$/i;

function isUnderstood(clause: Clause): boolean {
  if (!clause.verb) return isFiller(clause.target?.rest ?? withoutPace(clause.text));
  return clause.documents !== undefined && !(clause.verb.action === 'backup' && DISRUPTION.test(clause.text));
}

const commandsOf = (command: string, action: string, at: FileSpan): string =>
  command.replaceAll(/`\s*(?:,|then|and)?\s*`/g, '\n').replaceAll(/^`|`$/gm, '') || commandsIn(action, at);

/** What the row asks for. Undefined if it is not understood, which is then reported. */
function readingOf(row: StepRow, listed: Target | undefined): RowReading | undefined {
  const { session, fields, at, visited } = row;
  const refuse = (severity: 'error' | 'warning', message: string): undefined => void reportRow(row, severity, message);
  const commands = commandsOf(fields.command, fields.action, at);
  const all = clausesIn(fields.action, session.inventory, visited);
  const clauses = commands
    ? all.filter((clause) => changesCluster(clause) && DISRUPTION.test(clause.text) && !clause.verb!.command.test(commands))
    : all;
  const changes = commands !== '' || clauses.some(changesCluster);
  // A table of events, such as the timeline of a post-mortem, has rows that only describe.
  if (!changes && row.hasInferredColumns && isMarkdown(at.file) && !all.some(({ verb }) => verb)) {
    const answer = session.context.guess({ at, action: 'unknown', reason: 'a description', setAside: true });
    if (answer?.kind !== 'run' && answer?.kind !== 'correct') return undefined;
  }
  if (
    changes &&
    !NOT_A_NODE.test(fields.target) &&
    !isFiller(listed?.rest ?? fields.target) &&
    !(/^kubectl [^\n;&]*$/.test(commands) && !hasNodePlaceholder(commands))
  )
    return refuse('error', `"${fields.target}" is not a list of nodes of this cluster, so this row is not simulated`);
  if (!clauses.every(isUnderstood) || !(commands || clauses.some(({ verb }) => verb)))
    return refuse(
      changes || listed || [fields.action, fields.notes].some(mentionsDisruption) || all.some(definiteTarget) ? 'error' : 'warning',
      'this row is not understood and is not simulated',
    );
  // A sentence in the column of commands would be dropped as their output.
  if (!fields.action && splitTranscript(commandLines(commands, row.cells.command), true).typed.length === 0)
    return refuse(mentionsDisruption(commands) ? 'error' : 'warning', 'this row is not understood and is not simulated');
  const isUncovered = commands ? all.some(({ verb, text }) => !verb && DISRUPTION.test(text)) && !DISRUPTION.test(commands) : !changes;
  if (isUncovered && DISRUPTION.test(fields.action))
    reportRow(
      row,
      /完成|后|after|complete|finish/i.test(fields.action) ? 'info' : 'warning',
      'this row mentions a disruption that is not simulated',
    );

  const own = all.flatMap((clause) => definiteTarget(clause) ?? []).filter(({ kind }) => !listed || kind === 'named');
  const target = own.length > 1 ? undefined : (own[0] ?? listed);
  if (!commands && listed && own.some(({ nodes }) => nodes.some((node) => !listed.nodes.includes(node))))
    return refuse('error', 'the action and the target of this row name different nodes, so it is not simulated');
  const named = namedTarget(commands, session.inventory)?.nodes;
  if (named && target && target.nodes.length > 1 && target.kind !== 'any' && target.nodes.some((node) => !named.includes(node)))
    reportRow(row, 'warning', 'the command names only some nodes of this row, and is simulated as written');
  const words = [fields.action, ...all.map(({ text }) => text), fields.target, fields.pace, fields.notes].join(' ');
  return {
    clauses,
    commands: fields.commented ? commandsOf(fields.command && fields.commented, fields.commented, at) : commands,
    target,
    batch: target && paceIn(words, target),
    isPerNode: changes && !named && !/\bfor \w+ in\b|^ansible/.test(commands),
    // An action that the command leaves out keeps its position in the cell.
    commandsFirst: clauses[0] !== all.find(changesCluster),
    isWait: all.some(({ verb }) => verb?.action === 'wait'),
  };
}

function stepsOf(row: StepRow, reading: RowReading, current: string | undefined): readonly RunbookStep[] {
  const { session, at } = row;
  const { clauses, commands, target, isPerNode, commandsFirst, isWait } = reading;
  const shared = target ? clauses.map((clause) => ({ ...clause, target: undefined })) : clauses;
  const stepsFor = (node: string | undefined, batches = 1): RunbookStep[] => {
    if (commands !== '' || clauses.some(changesCluster)) session.latest = undefined;
    const nodes = node ? [node] : (target?.nodes ?? session.latest);
    const parts = [clauseSteps(session, shared, nodes, at), commandSteps(row, commands, row.cells.command, node)];
    const steps = remember(session, (commandsFirst ? parts.toReversed() : parts).flat());
    return [...withDetails(row, steps, isWait, batches), ...checkSteps(row, node), ...waitSteps(row, node)];
  };
  if (!target?.nodes.length) return stepsFor(target ? undefined : current);
  if (target.nodes.length === 1) return stepsFor(target.nodes[0]);
  if (!isPerNode) return stepsFor(undefined);
  // Without a stated pace, the more disruptive one counts.
  const batch = reading.batch ?? target.nodes.length;
  return inBatches(
    target.nodes.map((node) => stepsFor(node, Math.ceil(target.nodes.length / batch))),
    batch,
    at,
  );
}

function commentedRow({ session, fields, at, cells, visited }: StepRow): Commented {
  const lines = commandLines(commandsOf(fields.command, fields.action, at), cells.command);
  return { at, clauses: clausesIn(fields.action, session.inventory, visited), commands: [lines] };
}

/** `current`: the node of the enclosing heading or loop. */
export function rowSteps(row: StepRow, current: string | undefined): readonly RunbookStep[] {
  const { session, fields, at, visited } = row;
  const listed = targetOf(withoutPace(fields.target.normalize('NFKC')), session.inventory, visited);
  const hosts = listed?.nodes ?? (current ? [current] : undefined);
  if (fields.directive && replacesText(session, { text: fields.directive, at }, commentedRow(row), hosts)) {
    const steps = directiveSteps(fields.directive, at, hosts, session.inventory)!;
    session.context.noteRole(at, 'declaration');
    if (steps.length === 0) session.context.skip(at, 'premortem: skip');
    return steps;
  }
  const written = readingOf(row, listed);
  const reading = written && withAnswer(row, written, current);
  if (!reading) return [];
  session.context.interpreted(at);
  return stepsOf(row, reading, current);
}
