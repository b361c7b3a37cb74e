/** Divides hosts into batches, and turns what their tasks do into plan steps. */
import { forEachNode, hasTarget, inBatches, inParallel, isClusterGate, gatesOf, namedNodes, needsOwnNodes, onlyWaits } from '../groups.js';
import { type FileSpan, RunbookError, type RunbookStep } from '../runbook.js';
import { listOf, textOf } from './jinja/values.js';
import type { TaskSteps } from './state.js';
import { withSitesOfAll } from '../failures.js';

/** The last size repeats. A percentage is of all hosts, rounded down to at least one (pct_to_int in ansible-core's utils/helpers.py). */
export function serialBatches(hosts: readonly string[], serial: unknown, at: FileSpan): string[][] {
  const sizes = listOf(serial).map((value) => {
    const [, amount, percent] = /^(-?\d+)(?:\.\d+|(%))?$/.exec(textOf(value).trim()) ?? [];
    if (amount === undefined) throw new RunbookError(at, 'serial must be a number, a percentage or a list of these');
    return percent ? Math.trunc((Number(amount) / 100) * hosts.length) || 1 : Number(amount);
  });
  const remaining = [...hosts];
  const batches: string[][] = [];
  while (remaining.length > 0) {
    const size = sizes[batches.length] ?? sizes.at(-1) ?? 0;
    batches.push(remaining.splice(0, size > 0 ? size : remaining.length));
  }
  return batches;
}

function withoutNodes(step: RunbookStep): RunbookStep {
  const { node: _node, nodes: _nodes, ...document } = step.document;
  return { ...step, document };
}

/** What several hosts do at once. Steps that differ only in their nodes become one step. */
function together(branches: readonly (readonly RunbookStep[])[], at: FileSpan): readonly RunbookStep[] {
  const shapes = new Set(branches.map((steps) => JSON.stringify(steps.map(withoutNodes))));
  if (branches.length === 1 || shapes.size > 1) return inParallel(branches, at);
  return withSitesOfAll(branches).map((step, index) => {
    const nodes = [...new Set(branches.flatMap((steps) => namedNodes(steps[index]!.document)))];
    return nodes.length === 0 ? step : { ...step, document: { ...withoutNodes(step).document, nodes } };
  });
}

/** With the linear strategy, every host finishes a task before the next task starts. */
export const linearSteps = (tasks: readonly TaskSteps[]): RunbookStep[] =>
  tasks.flatMap(({ byHost, width, at }) =>
    byHost.size <= width ? together([...byHost.values()], at) : inBatches([...byHost.values()], width, at),
  );

/** With `free` and `host_pinned`, hosts do not wait for each other. A task that not all hosts can run at once keeps them together. */
export function independentSteps(tasks: readonly TaskSteps[], hosts: readonly string[], slots: number, at: FileSpan): RunbookStep[] {
  if (tasks.some(({ byHost, width }) => width < Math.min(slots, byHost.size))) return linearSteps(tasks);
  return inBatches(
    hosts.map((host) => tasks.flatMap(({ byHost }) => byHost.get(host) ?? [])),
    slots,
    at,
  );
}

interface Repetition {
  readonly batches: (readonly RunbookStep[])[];
  readonly nodes: string[];
  readonly size: number;
  /** Undefined if the steps cannot be the body of an `each`. */
  readonly shape: string | undefined;
}

function repetitionOf(steps: readonly RunbookStep[]): Repetition {
  const nodes = [...new Set(steps.flatMap(({ document }) => namedNodes(document)))];
  const fits = (step: RunbookStep): boolean =>
    hasTarget(step.document)
      ? namedNodes(step.document).length === nodes.length && !needsOwnNodes(step.document)
      : onlyWaits(step) && gatesOf(step.document).every(isClusterGate);
  return {
    batches: [steps],
    nodes,
    size: nodes.length,
    shape: nodes.length > 0 && steps.every(fits) ? JSON.stringify(steps.map(withoutNodes)) : undefined,
  };
}

/** Consecutive batches that do the same to their nodes become one `each`. `serialAt` is where the batch size was written. */
export function joinBatches(batches: readonly (readonly RunbookStep[])[], at: FileSpan, serialAt: FileSpan): RunbookStep[] {
  const repetitions: Repetition[] = [];
  for (const next of batches.filter((steps) => steps.length > 0).map(repetitionOf)) {
    const last = repetitions.at(-1);
    const repeats = last?.shape !== undefined && last.shape === next.shape && next.size <= last.size && last.nodes.length % last.size === 0;
    if (repeats && !next.nodes.some((node) => last.nodes.includes(node))) {
      last.batches.push(...next.batches);
      last.nodes.push(...next.nodes);
    } else repetitions.push(next);
  }
  return repetitions.flatMap(({ batches: repeated, nodes, size }) =>
    repeated.length === 1
      ? repeated.flat()
      : { ...forEachNode(nodes, size, withSitesOfAll(repeated).map(withoutNodes), at), fields: { batch: serialAt } },
  );
}
