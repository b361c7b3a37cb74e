/** Proposes to start a stopped host or service earlier. */
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import { actionsOf, type Gate, type Step } from '../../../model/plan.js';
import { formatStepIds, HOST_STOPPING_ACTIONS, insertedStep, propose, type Proposer, stepsCausing } from '../mitigation.js';

/** Moves a `start` before the step that is blocked without it, such as a wait for workers while all masters are off. */
export const startEarlier: Proposer = ({ inventory, plan, steps: simulated, impacts }) => {
  if (!impacts.some(({ to, covered }) => to === null && !covered)) return [];
  const done = new Set(simulated.map(({ step }) => step));
  const isDone = (step: Step) => actionsOf([step]).some((action) => done.has(action));
  const last = plan.steps.findLastIndex(isDone);
  const starts = plan.steps.slice(last + 1).filter((step) => step.kind === 'action' && step.action === 'start');
  const waiting = plan.steps[last];
  if (!waiting || starts.length === 0 || actionsOf([waiting]).some(({ action }) => HOST_STOPPING_ACTIONS.has(action))) return [];
  const steps = [...plan.steps.slice(0, last), ...starts, ...plan.steps.slice(last).filter((step) => !starts.includes(step))];
  const change = `run ${formatStepIds(starts.map(({ id }) => id))} before ${waiting.id}`;
  return [{ change, kind: 'order', inventory, plan: { ...plan, steps } }];
};

const OUTAGES: readonly ImpactKind[] = ['etcd-no-quorum', 'api-unavailable', 'service-unreachable', 'dns-resolution'];

/** Starts a host that the plan has powered off before the next one stops. */
export const startHostFirst: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const causes = stepsCausing(situation, OUTAGES, HOST_STOPPING_ACTIONS);
  const { steps } = plan;
  const off = steps.findIndex((step) => step.kind === 'action' && step.action === 'shutdown' && causes.includes(step));
  const next = steps.findIndex((step, index) => index > off && step.kind === 'action' && causes.includes(step));
  const down = steps[off];
  if (off < 0 || next < 0 || down?.kind !== 'action' || down.nodes === undefined) return [];
  const started = steps.some((step, index) => index > off && index < next && step.kind === 'action' && step.action === 'start');
  if (started) return [];
  const gates: readonly Gate[] = ['node-ready', ...(inventory.etcd ? (['etcd-healthy'] as const) : [])];
  const start = insertedStep(steps[next]!, { id: `start-after-${down.id}`, action: 'start', nodes: down.nodes, gates });
  return propose(situation, {
    change: `start the hosts that ${down.id} powers off before ${steps[next]!.id}`,
    kind: 'step',
    plan: { ...plan, steps: [...steps.slice(0, next), start, ...steps.slice(next)] },
    cost: 'the host does not stay powered off',
  });
};
