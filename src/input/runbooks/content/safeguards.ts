/** Finds the later waits and commands that limit the harm of a step. An acceptance of the step is bound to them. */
import { operationOf } from '../../../model/balancer-requests.js';
import { callsOf } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoizePerKey } from '../../../model/memoize.js';
import { samePlace } from '../../../model/place.js';
import type { ActionStep, Gate, Pair, Plan, Step } from '../../../model/plan.js';
import { SAFEGUARDS, type Safeguard } from '../../../model/use.js';
import { hostsOf } from './step-uses.js';

const GATES_OF_WAIT: Readonly<Record<'node-wait' | 'server-wait', readonly Gate[]>> = {
  'node-wait': ['node-ready'],
  'server-wait': ['apiserver-ready', 'etcd-healthy'],
};

interface Execution {
  readonly step: ActionStep;
  readonly hosts: ReadonlySet<string>;
  /** The innermost loop over nodes. */
  readonly loop: Step | undefined;
  /** The innermost group that runs in the background. */
  readonly job: Step | undefined;
}

const executionsOf = memoizePerKey((plan: Plan, inventory: Inventory): Execution[] => {
  function below(step: Step, outer: Omit<Execution, 'step'>): Execution[] {
    if (step.kind === 'action') return [{ ...outer, step, hosts: step.nodes ? new Set(hostsOf(step.nodes, inventory)) : outer.hosts }];
    const ofLoop = step.kind === 'each' && { loop: step, hosts: new Set(hostsOf(step.nodes, inventory)) };
    const ofJob = step.kind === 'sequence' && step.background === true && { job: step };
    return step.steps.flatMap((inner) => below(inner, { ...outer, ...ofLoop, ...ofJob }));
  }
  return plan.steps.flatMap((step) => below(step, { loop: undefined, job: undefined, hosts: new Set() }));
});

const sharesHost = (one: Execution, other: Execution): boolean => [...one.hosts].some((host) => other.hosts.has(host));

/** A wait that gives up, or that runs in another background job, does not stop the plan. */
const holdsBack = ({ step, job }: Execution, own: Execution): boolean =>
  step.continueAfter === undefined && (job === undefined || job === own.job);

/** Whether one of the gates follows before the step goes on to other hosts. */
function isAwaited(all: readonly Execution[], index: number, gates: readonly Gate[]): boolean {
  const own = all[index]!;
  for (let position = index; position < all.length; position++) {
    const later = all[position]!;
    if (own.loop && later.loop !== own.loop) return false;
    const isOfSameHosts = later.hosts.size === 0 || sharesHost(own, later);
    if (!isOfSameHosts && samePlace(later.step.at, own.step.at)) return false;
    if (isOfSameHosts && holdsBack(later, own) && later.step.gates.some((gate) => gates.includes(gate))) return true;
  }
  return false;
}

/** The members of load balancers that a step returns to service, or takes out of it. */
function switchedMembers(step: ActionStep, isEnabled: boolean): string[] {
  return callsOf(step).flatMap(({ balancer, host }) =>
    (balancer?.requests ?? []).flatMap((request) => {
      if (request.kind !== 'switch' || (operationOf(request.switches) === 'enable') !== isEnabled) return [];
      return JSON.stringify([host, balancer!.host, request.pool, request.member?.host]);
    }),
  );
}

function returnsMembers(all: readonly Execution[], indexes: readonly number[]): boolean {
  const isReturned = (member: string, index: number): boolean =>
    all.some(({ step }, position) => position > index && switchedMembers(step, true).includes(member));
  const results = indexes.flatMap((index) => switchedMembers(all[index]!.step, false).map((member) => isReturned(member, index)));
  return results.length > 0 && results.every(Boolean);
}

/** The safeguards that each execution of some steps has. */
export function safeguardsOf(steps: readonly ActionStep[], { plan, inventory }: Pair): Safeguard[] {
  const all = executionsOf(plan, inventory);
  const ids = new Set(steps.map(({ id }) => id));
  const indexes = all.flatMap(({ step }, index) => (ids.has(step.id) ? index : []));
  const onHosts = indexes.filter((index) => all[index]!.hosts.size > 0);
  return SAFEGUARDS.filter((safeguard) => {
    if (safeguard === 'returned-members') return returnsMembers(all, indexes);
    return onHosts.length > 0 && onHosts.every((index) => isAwaited(all, index, GATES_OF_WAIT[safeguard]));
  });
}
