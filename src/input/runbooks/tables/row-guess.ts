/** Shows the user what was inferred for a row, and applies the answer. */
import { firstOf } from '../../../model/list.js';
import { workOf } from '../../../model/stand-ins.js';
import { changesCluster, type Clause } from '../markdown/prose/clauses.js';
import { definiteTarget } from '../markdown/prose/steps.js';
import type { Target } from '../markdown/prose/targets.js';
import { hasDisruptiveLine } from '../markdown/transcript.js';
import type { Answer } from '../../../model/reading.js';
import type { StepRow } from './row-details.js';
import { declaredSteps } from '../documents.js';

export interface RowReading {
  /** The instructions in words that its commands do not carry out. */
  readonly clauses: readonly Clause[];
  readonly commands: string;
  /** Absent if the row names no nodes, or different ones for each clause. */
  readonly target: Target | undefined;
  /** How many nodes at a time, if the row says so. */
  readonly batch: number | undefined;
  /** False if the row changes nothing, or its commands select the nodes themselves. */
  readonly isPerNode: boolean;
  readonly commandsFirst: boolean;
  readonly isWait: boolean;
}

function describeActions({ clauses, commands }: RowReading): string {
  const actions = clauses
    .filter(changesCluster)
    .flatMap(({ documents = [] }) => documents)
    .map(({ action, operation, command, component, pods, workload }) =>
      [workOf(String(command)) ?? operation ?? action, component, pods, workload].filter((part) => typeof part === 'string').join(' '),
    );
  return [...(commands ? ['run the command'] : []), ...actions].join(', ');
}

function corrected(reading: RowReading, { action, nodes, batch }: Extract<Answer, { kind: 'correct' }>): RowReading {
  const own = reading.clauses.flatMap((clause) => definiteTarget(clause)?.nodes ?? []);
  const chosen = nodes ?? reading.target?.nodes ?? (own.length > 0 ? [...new Set(own)] : undefined);
  const verb = { action: action ?? '', words: /$^/, command: /$^/ };
  return {
    ...reading,
    ...(action !== undefined && {
      commands: '',
      isPerNode: true,
      clauses: [{ text: '', verb, target: undefined, documents: declaredSteps([{ action }]) }],
    }),
    target: chosen && { nodes: chosen, kind: 'named', rest: '' },
    batch: batch === 'all' ? chosen?.length : (batch ?? reading.batch),
  };
}

function reasonOf(row: StepRow, { clauses, commands, target }: RowReading, assumesPace: boolean): string | undefined {
  const isInWords = clauses.some((clause) => changesCluster(clause) && clause.documents?.length);
  if (!isInWords && !hasDisruptiveLine(commands)) return undefined;
  if (row.hasInferredColumns) return 'columns identified by their cells';
  if (assumesPace) return 'no pace is stated';
  if (isInWords) return 'instruction in words';
  return target && target.kind !== 'named' ? 'nodes described in words' : undefined;
}

/** Records the guess, if the row needs one. Undefined if the user skips the row. */
export function withAnswer(row: StepRow, reading: RowReading, current: string | undefined): RowReading | undefined {
  const { session, at, scope, isRepeated } = row;
  const { target, batch, isPerNode, clauses } = reading;
  const isBatched = isPerNode && target !== undefined && target.nodes.length > 1;
  const reason = reasonOf(row, reading, isBatched && batch === undefined);
  if (!reason) return reading;
  const own = target?.nodes ?? clauses.flatMap((clause) => definiteTarget(clause)?.nodes ?? []);
  const nodes = own.length > 0 ? [...new Set(own)] : (scope ?? (current ? [current] : []));
  const size = batch ?? nodes.length;
  const answer = session.context.guess({
    at,
    action: describeActions(reading),
    ...(nodes.length > 0 && { nodes: firstOf(nodes, 5) }),
    ...(isBatched && { pace: size === 1 ? 'one at a time' : size >= nodes.length ? 'all at once' : `${size} at a time` }),
    reason,
  });
  if (answer?.kind === 'skip') return undefined;
  if (answer?.kind !== 'correct') return reading;
  if (!isRepeated || !answer.nodes) return corrected(reading, answer);
  // Corrected nodes replace the loop around the row, but not those that a later row repeats it for.
  const { nodes: _nodes, ...others } = answer;
  return own.length === 0 && current !== undefined && scope?.includes(current) ? undefined : corrected(reading, others);
}
