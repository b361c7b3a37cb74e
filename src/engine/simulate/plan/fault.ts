import type { Inventory } from '../../../model/inventory.js';
import type { ActionStep, Plan, Step } from '../../../model/plan.js';
import { findExecutions, executionsOf } from './executions.js';

/** An injected failure: a host dies abruptly and permanently when a step, or one of its batches, begins. */
export interface Fault {
  readonly host: string;
  /** `reboot`, `reboot#2` or `reboot@worker-7`. */
  readonly step: string;
}

/** The plan with the fault injected, or undefined if it has no such step. Findings blame the failure on that step. */
export function withFault(inventory: Inventory, plan: Plan, { host, step: name }: Fault): Plan | undefined {
  const [found] = findExecutions(inventory, executionsOf(inventory, plan), name);
  if (!found) return undefined;
  const step = failureOf([host], found.execution.step);
  const { course } = plan;
  return {
    ...plan,
    course: {
      ...course,
      apart: [...(course?.apart ?? []), found.first],
      lost: [...(course?.lost ?? []), { at: found.first, step }],
    },
  };
}

/** The step in which hosts fail abruptly and permanently, at the place of the step that is blamed for it. */
export const failureOf = (names: readonly string[], { at }: Step): ActionStep => ({
  kind: 'action',
  id: `failure of ${names[0]}`,
  action: 'shutdown',
  fault: true,
  nodes: { names },
  mode: 'abrupt',
  duration: { least: 0, likely: 0, most: 0 },
  gates: [],
  at: { ...at, fields: { ...at.fields, mode: { file: at.file, pointer: at.pointer } } },
});
