/** Proposes more pods for cluster DNS. */
import { exactDuration } from '../../../model/duration.js';
import { placeOf, samePlace } from '../../../model/place.js';
import type { Action, ActionStep } from '../../../model/plan.js';
import {
  formatStepIds,
  insertedStep,
  type MitigationCandidate,
  type MitigationContext,
  propose,
  type Proposer,
  replaceSteps,
  stepsCausing,
} from '../mitigation.js';
import { isDnsDaemonSet } from './move-dns.js';
import { dnsFacts } from '../../../engine/simulate/workload/facts.js';
import { unlessReverted } from '../scaling.js';

/** Adds as many DNS pods as were missing at the worst point of an overload. */
export const scaleDns: Proposer = ({ inventory, plan, impacts }) => {
  const { dns } = inventory;
  const first = plan.steps[0];
  const [peak, each] = [dns?.peakQueriesPerSecond, dns?.queriesPerSecondPerReplica];
  if (!dns?.pods || !first || peak === undefined || each === undefined) return [];
  const overloaded = impacts.filter(
    ({ kind, covered, cause }) =>
      kind === 'dns-resolution' && !covered && cause.some(({ place }) => samePlace(place, placeOf(dns, 'peakQueriesPerSecond'))),
  );
  if (overloaded.length === 0) return [];
  const worst = Math.max(...overloaded.map((impact) => impact.worst.fraction));
  const short = Math.max(1, Math.ceil(peak / each - ((1 - worst) * peak) / each - 1e-9));
  const cost = 'needs spare capacity on nodes that stay up; scale back afterwards';
  return [scaled({ inventory, plan }, dns.pods.length + short, ['pods-ready'], '', cost)];
};

/** Adds a DNS pod if some are not Ready, before the plan disrupts those that are. */
export const spareDns: Proposer = ({ inventory, plan, impacts }) => {
  const { dns } = inventory;
  const [first] = plan.steps;
  const pods = dns?.pods ?? [];
  if (!first || isDnsDaemonSet(inventory) || !pods.some(({ ready }) => ready === false)) return [];
  if (!impacts.some(({ kind, covered, worst }) => kind === 'dns-resolution' && !covered && worst.fraction === 1)) return [];
  // No gate: it would wait for the pods that are not Ready.
  return [scaled({ inventory, plan }, pods.length + 1, [], ': not all of its pods are ready', 'first find out why they are not ready')];
};

/** Scales DNS before the first step, which must exist. */
function scaled(
  { inventory, plan }: Pick<MitigationContext, 'inventory' | 'plan'>,
  replicas: number,
  gates: ActionStep['gates'],
  why: string,
  cost: string,
): MitigationCandidate {
  const { dns } = inventory;
  const first = plan.steps[0]!;
  const workload = dns?.workload ?? dns?.provider ?? 'coredns';
  const scale = insertedStep(first, { id: 'scale-dns', action: 'scale', workload, replicas, duration: exactDuration(60_000), gates });
  const candidate: MitigationCandidate = {
    change: `scale ${workload} to ${replicas} before ${first.id}${why}`,
    now: `scale ${workload} to ${replicas}`,
    kind: 'step',
    inventory,
    plan: { ...plan, steps: [scale, ...plan.steps] },
    cost,
  };
  return unlessReverted(candidate, [dnsFacts(inventory) ?? []].flat());
}

const SCALES: ReadonlySet<Action> = new Set<Action>(['scale']);
/** With two replicas, DNS survives the loss of one. */
const MIN_REPLICAS = 2;

/** Keeps two DNS pods in steps that scale to fewer. */
export const keepDns: Proposer = (situation) => {
  const steps = stepsCausing(situation, ['dns-resolution'], SCALES).filter(({ replicas = MIN_REPLICAS }) => replicas < MIN_REPLICAS);
  if (steps.length === 0) return [];
  return propose(situation, {
    change: `keep two DNS pods in ${formatStepIds(steps.map(({ id }) => id))}`,
    kind: 'step',
    plan: replaceSteps(situation.plan, steps, (step) => [{ ...step, replicas: MIN_REPLICAS }]),
  });
};
