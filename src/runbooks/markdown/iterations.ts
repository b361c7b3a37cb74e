/** Commands that select their own nodes give the same steps in every iteration of a loop, and count once. */
import { isReadOnlyCommand } from '../commands/steps.js';
import { namedNodes, onlyWaits } from '../groups.js';
import type { RunbookStep } from '../runbook.js';
import { isRemoteTool } from './hosts.js';

const selectsOwnNodes = (step: RunbookStep): boolean =>
  step.steps !== undefined ||
  (isRemoteTool(step.document) && !isReadOnlyCommand(String(step.document['command']))) ||
  (namedNodes(step.document).length > 0 && !onlyWaits(step));

/** Such a step stays in the first iteration, or in the last one if it is written below the steps for one node. */
export function withoutRepetitions(iterations: readonly (readonly RunbookStep[])[]): RunbookStep[][] {
  const keys = iterations.map((all) => all.map((step) => (selectsOwnNodes(step) ? JSON.stringify(step) : '')));
  const isShared = (key: string): boolean => key !== '' && keys[0]!.includes(key) && keys.at(-1)!.includes(key);
  const lastOwn = keys[0]?.findLastIndex((key) => key !== '' && !isShared(key)) ?? -1;
  return iterations.map((all, index) => {
    const home = (key: string): number => (lastOwn >= 0 && keys[0]!.indexOf(key) > lastOwn ? iterations.length - 1 : 0);
    const steps = all.filter((_, position) => !isShared(keys[index]![position]!) || home(keys[index]![position]!) === index);
    return steps.length < all.length && steps.every(onlyWaits) ? [] : steps;
  });
}
