import { hasTrait } from '../../../model/actions.js';
import { sumOf } from '../../../model/collections.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, type Step } from '../../../model/plan.js';
import { relation, type Row } from '../relation.js';

const fields = {
  step: { type: 'string', what: 'id of the step that is done batch by batch' },
  action: { type: 'string', what: 'what it does to them', words: ['reboot', 'replace', 'upgrade'] },
  nodes: { type: 'int', what: 'the total number of nodes' },
  batches: { type: 'int', what: 'in how many batches' },
  gated: { type: 'bool', what: 'whether a gate or custom command runs between batches' },
} as const;

export const roll = relation({
  name: 'roll',
  what: 'A step that reboots, replaces or upgrades nodes in two batches or more: one row, whatever the number of batches.',
  example: 'roll.batches > 2 && !roll.gated',
  fields,
  rows: ({ whole, ...own }) => {
    const { plan, timeline } = whole ?? own;
    return plan.steps.flatMap((outer) =>
      actionsOf([outer]).flatMap((step): Row<typeof fields>[] => {
        if (!hasTrait(step.action, 'mayBreakNode')) return [];
        const executions = timeline.steps.filter((execution) => execution.step === step);
        const batches = executions.reduce((sum, { rounds = 1 }) => sum + rounds, 0);
        if (batches < 2) return [];
        const nodes = sumOf(executions, ({ nodeCount }) => nodeCount);
        const values = { step: step.id, action: step.action, nodes, batches, gated: checked(outer) };
        return [{ values, place: placeOf(step, 'action'), of: step.id, steps: executions.map(({ id }) => id) }];
      }),
    );
  },
});

/**
 * Whether a check between batches may stop the rollout. A managed node pool upgrade waits for the new nodes to be Ready
 * (https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html).
 */
function checked(step: Step): boolean {
  if (step.gates.length > 0 || step.unwritten === true) return true;
  return step.kind === 'action' ? mayBlock(step) : step.steps.some(checked);
}

const mayBlock = ({ action }: ActionStep): boolean => action === 'gate' || action === 'run';
