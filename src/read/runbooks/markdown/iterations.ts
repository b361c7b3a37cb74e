/** Commands that select their own nodes give the same steps in every iteration of a loop, and count once. */
import { isReadOnlyCommand } from '../../commands/steps.js';
import { namedNodes, onlyWaits } from '../groups.js';
import type { RunbookStep } from '../runbook.js';
import { isDisruptive } from '../shell/steps.js';
import { isRemoteTool } from './hosts.js';

export interface Iterations {
  readonly iterations: RunbookStep[][];
  /** Disruptions such as `talosctl upgrade-k8s` that are written below the steps for one node, and so follow those of all nodes. */
  readonly after: RunbookStep[];
}

const selectsOwnNodes = (step: RunbookStep): boolean =>
  step.steps !== undefined ||
  (isRemoteTool(step.document) && !isReadOnlyCommand(String(step.document['command']))) ||
  (namedNodes(step.document).length > 0 && !onlyWaits(step));

const keyOf = (step: RunbookStep): string => JSON.stringify(step);

function commonEnd([first = [], second = []]: readonly (readonly RunbookStep[])[]): RunbookStep[] {
  const repeated = new Set(second.map(keyOf));
  const lastOwn = first.findLastIndex((step) => !repeated.has(keyOf(step)) && !onlyWaits(step) && selectsOwnNodes(step));
  const end = first.slice(lastOwn + 1);
  return lastOwn < 0 ? [] : end.filter((step) => repeated.has(keyOf(step)) && selectsOwnNodes(step) && isDisruptive(step));
}

export function withoutRepetitions(written: readonly (readonly RunbookStep[])[]): Iterations {
  const after = commonEnd(written);
  const earlier = new Set(after.map(keyOf));
  const iterations = written.map((all) => {
    const steps = all.filter((step) => !earlier.has(keyOf(step)));
    for (const step of steps) if (selectsOwnNodes(step)) earlier.add(keyOf(step));
    return steps.length < all.length && steps.every(onlyWaits) ? [] : steps;
  });
  return { iterations, after };
}
