import { exactDuration } from '../../../model/duration.js';
import { apiBalancer } from '../../../model/inventory.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import { formatStepIds, insertedStep, perMember, propose, type Proposer, replaceSteps, stepsCausingStaleWatches } from '../mitigation.js';

/** After a connection is deleted, the load balancer answers the client's next packet with an RST. */
export const deleteConnections: Proposer = (situation) => {
  const { inventory } = situation;
  const balancer = apiBalancer(inventory);
  const members = new Set(balancer?.members?.map(({ node }) => node));
  const steps = stepsCausingStaleWatches(situation).filter((step) =>
    situation.steps.some((entry) => entry.step === step && entry.nodes.some((node) => members.has(node))),
  );
  if (steps.length === 0 || balancer === undefined || balancer.mode === 'pass-through') return [];
  const deletion = (step: ActionStep, member: string | undefined): ActionStep =>
    insertedStep(step, {
      id: `delete-connections-after-${step.id}`,
      action: 'lb-connections',
      loadBalancer: balancer.name,
      ...(member !== undefined && { member }),
      duration: exactDuration(30_000),
    });
  const withDeletion = (step: ActionStep): Step[] =>
    perMember(inventory, step, `forgotten-${step.id}`, (own, member) => [own, deletion(own, member)]);
  return propose(situation, {
    change: `delete the member's connections on ${balancer.name} after ${formatStepIds(steps.map((step) => step.id))}`,
    now: `delete the member's connections on ${balancer.name}`,
    kind: 'step',
    who: 'network',
    plan: replaceSteps(situation.plan, steps, withDeletion),
  });
};
