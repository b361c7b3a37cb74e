import { exactDuration } from '../../../model/duration.js';
import { findNode, isControlPlane } from '../../../model/inventory.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import { API_SERVER_STOP_TIME, apiServerStop } from '../../../kubernetes/procedure/api-server.js';
import {
  affectedNodes,
  stepsCausingStaleWatches,
  insertedStep,
  formatStepIds,
  type Proposer,
  type MitigationContext,
  replaceSteps,
  propose,
} from '../mitigation.js';

/** The hosts of a step that run an API server and are Ready, so that the operator can stop it. */
function stoppable({ inventory, steps }: MitigationContext, step: ActionStep): string[] {
  const hosts = new Set(steps.flatMap((execution) => (execution.step === step ? affectedNodes(execution) : [])));
  const members = inventory.loadBalancers.filter(({ fronts }) => fronts === 'kube-apiserver').flatMap((balancer) => balancer.members ?? []);
  return [...hosts].filter((host) => {
    const node = findNode(inventory, host);
    return node !== undefined && node.ready !== false && (isControlPlane(node) || members.some((member) => member.node === host));
  });
}

/** Stops the API servers before the step, batch by batch. */
function stoppedFirst(situation: MitigationContext, step: ActionStep): Step[] {
  const stop = (nodes: readonly string[] | undefined): ActionStep =>
    insertedStep(step, {
      id: `stop-apiserver-before-${step.id}`,
      action: 'run',
      ...(nodes && { nodes: { names: nodes } }),
      ...apiServerStop(situation.inventory),
      affects: { components: ['kube-apiserver'] },
      mode: 'graceful',
      duration: exactDuration(API_SERVER_STOP_TIME),
    });
  const hosts = stoppable(situation, step);
  if (step.affects?.nodes) return [stop(hosts), step];
  // Inside an `each`, both steps apply to the batch.
  if (step.nodes === undefined) return [stop(undefined), step];
  if (step.batch === undefined || step.batch >= hosts.length) return [stop(hosts), step];
  const { nodes, batch, ...rest } = step;
  return [{ kind: 'each', id: `stopped-${step.id}`, at: step.at, gates: [], nodes, batch, steps: [stop(undefined), rest] }];
}

/** With any other mode, the command may only cut its hosts off the network. */
const shutsHostsDown = ({ mode, affects }: ActionStep): boolean =>
  mode === 'graceful' && affects !== undefined && !affects.components && !affects.workloads;

/** A gracefully stopped API server closes its connections with a FIN, so no client is left on a dead one. */
export const gracefulStop: Proposer = (situation) => {
  const { inventory } = situation;
  const commands = stepsCausingStaleWatches(situation, new Set(['run'])).filter(shutsHostsDown);
  const causes = [...stepsCausingStaleWatches(situation), ...commands];
  // After a network cut, no boot would start the API server again.
  const steps = causes.filter((step) => step.action !== 'disconnect' && stoppable(situation, step).length > 0);
  if (steps.length === 0 || apiServerStop(inventory) === undefined) return [];
  const plan = replaceSteps(situation.plan, steps, (step) => stoppedFirst(situation, step));
  return propose(situation, {
    change: `stop kube-apiserver gracefully before ${formatStepIds(steps.map((step) => step.id))}`,
    kind: 'step',
    plan,
    cost: 'requires access to the host',
  });
};
