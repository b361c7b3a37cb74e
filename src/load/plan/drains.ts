import type { ActionStep, Plan, Step } from '../../model/plan.js';

/** Whether a step is a `kubectl drain` command that may select several nodes. */
const isMultiNodeDrain = ({ action, at, nodes, batch, unwritten }: ActionStep): boolean =>
  action === 'drain' &&
  at.fields?.['action'] === 'command' &&
  unwritten !== true &&
  batch === undefined &&
  nodes !== undefined &&
  (nodes.names.length > 1 || nodes.labels !== undefined || nodes.role !== undefined);

/**
 * Expands `kubectl drain` of several nodes as kubectl runs it: it cordons all of them, then drains them one by one (kubernetes/kubectl
 * `pkg/cmd/drain/drain.go`, RunDrain).
 */
export function withSequentialDrains(plan: Plan): Plan {
  const expand = (step: Step): Step[] => {
    if (step.kind !== 'action') return [{ ...step, steps: step.steps.flatMap(expand) }];
    if (!isMultiNodeDrain(step)) return [step];
    const { id, at, nodes } = step;
    return [
      { kind: 'action', id: `${id}/cordon`, at, action: 'cordon', ...(nodes && { nodes }), gates: [], unwritten: true },
      { ...step, batch: 1 },
    ];
  };
  const steps = plan.steps.flatMap(expand);
  return steps.length === plan.steps.length && plan.steps.every(({ kind }) => kind === 'action') ? plan : { ...plan, steps };
}
