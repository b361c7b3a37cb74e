/** Rollouts that continue after their command has returned, and the steps that wait for them. */
import { type Call, callsOf } from '../../../model/effects.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import { parseCommand } from '../commands/parse.js';
import { traitsOf } from '../commands/programs.js';
import { derivedStep } from './pool-steps.js';

export interface BackgroundRollout {
  readonly id: string;
  readonly pools: readonly string[];
}

/** The rollouts that a step waits for with a provider's wait command, or with a gate that polls the provider. */
export function rolloutsAwaitedBy(step: ActionStep, running: readonly BackgroundRollout[]): BackgroundRollout[] {
  if (running.length === 0) return [];
  const gateCalls = step.gates.flatMap((gate) => (typeof gate === 'object' ? parseCommand(gate.command).calls : []));
  const waits = [
    ...gateCalls.filter(({ program, awaitedPool }) => awaitedPool !== undefined || traitsOf(program).managesCloud),
    ...callsOf(step).filter(({ awaitedPool }) => awaitedPool !== undefined),
  ];
  return running.filter((rollout) => waits.some((call) => awaitsRollout(call, rollout)));
}

const awaitsRollout = ({ awaitedPool = '*' }: Call, { pools }: BackgroundRollout): boolean =>
  awaitedPool === '*' || pools.includes(awaitedPool);

export const waitFor = (step: Step, name: string, rollouts: readonly BackgroundRollout[]): ActionStep[] =>
  rollouts.length === 0 ? [] : [derivedStep(step, 'gate', { id: `${step.id}/${name}`, awaits: rollouts.map(({ id }) => id) })];
