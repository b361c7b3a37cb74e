/** Judges routine work by its usual failure: that each host on which it runs stops being Ready. */
import { hasTrait } from '../../../model/actions.js';
import { sumOf } from '../../../model/collections.js';
import type { Finding } from '../../../model/finding.js';
import { KINDS } from '../../../model/impacts/kinds.js';
import { plural } from '../../../model/list.js';
import { isBalancerMachine } from '../../../model/machines.js';
import { memoize } from '../../../model/memoize.js';
import { NodeSet, sizeOfMembers } from '../../../model/node-set.js';
import type { Pair } from '../../../model/plan.js';
import { executionsOf, type StepExecution } from '../../simulate/plan/executions.js';
import { damageIn } from '../../simulate/results/unknown-work/damage.js';
import { spreadOf } from '../../simulate/results/unknown-work/spread.js';

interface WorstCase {
  /** What then happens, as a clause. */
  readonly outcome: string;
  /** What would contain it, as an imperative. Absent if the plan does. */
  readonly containment?: string;
}

const FOR_NODES = {
  drain: 'drain each node first and stop if that fails',
  wait: 'before the next node, wait for a new boot ID or pause for a minute, and then stop unless the node is Ready',
};
const FOR_BALANCERS = {
  drain: 'move the virtual IP to a standby first',
  wait: 'before the next host, pause for a minute, and then wait until the load balancer runs on this one',
};

const analysisOf = memoize((pair: Pair) => ({ planned: executionsOf(pair.inventory, pair.plan), damageOf: damageIn(pair) }));

const hostsIn = (executions: readonly StepExecution[]): NodeSet => new NodeSet(executions.flatMap(({ batch }) => batch.parts));

function countHosts(executions: readonly StepExecution[]): number {
  const hosts = hostsIn(executions);
  return sumOf(hosts.entries(), (entry) => sizeOfMembers(hosts.of(entry)));
}

/** If the plan itself reboots the hosts together, its other findings already show what their loss does. */
const isRebootedAtOnce = (lost: readonly StepExecution[]): boolean =>
  lost.some(({ step, batch }) => step.kind === 'action' && hasTrait(step.action, 'bootsHost') && batch.count >= countHosts(lost));

function worstCaseOf(ids: readonly string[], pair: Pair): WorstCase | undefined {
  const { planned, damageOf } = analysisOf(pair);
  const { work, stops, isUnnoticed, isUndrained } = spreadOf(planned, new Set(ids), pair.inventory);
  if (countHosts(work) === 0 || !ids.every((id) => work.some(({ step }) => step.id === id))) return undefined;
  const isOnBalancers = hostsIn(work)
    .entries()
    .every((host) => isBalancerMachine(pair.inventory, host));
  const { drain, wait } = isOnBalancers ? FOR_BALANCERS : FOR_NODES;
  if (isUnnoticed) {
    const damage = damageOf(work);
    const hosts = countHosts(work);
    const loss = damage ? KINDS[damage].noun : `${plural(hosts, 'host')} ${hosts === 1 ? 'goes' : 'go'} down`;
    return { outcome: `nothing stops the plan in time, and ${loss}`, containment: isUndrained ? `${drain}. Then, ${wait}` : wait };
  }
  if (isUndrained)
    return { outcome: `the plan stops, but the host may still have ${isOnBalancers ? 'the virtual IP' : 'pods'}`, containment: drain };
  const [damage] = stops.flatMap((lost) => (isRebootedAtOnce(lost) ? [] : (damageOf(lost) ?? [])));
  if (damage)
    return {
      outcome: `the plan stops, but ${KINDS[damage].noun}`,
      containment: 'work on no more hosts at once than the cluster can lose',
    };
  const most = Math.max(...stops.map((lost) => lost[0]!.batch.turn ?? countHosts(lost)));
  const noun = isOnBalancers ? 'load balancer host' : 'drained node';
  return { outcome: `the plan stops there, and only ${most === 1 ? `that ${noun} is` : `${plural(most, noun)} are`} down` };
}

function withWorstCase(finding: Finding, { outcome, containment }: WorstCase): Finding {
  const message = `${finding.message}. If the work breaks its host, ${outcome}`;
  const { doubt: _doubt, remediation = '', evidence, ...rest } = finding;
  if (containment)
    return { ...finding, message, remediation: `${remediation.replace(/\.?$/, '.')} To contain the work instead, ${containment}.` };
  const [first, ...others] = evidence;
  const assumption = `${finding.message}. The work is assumed either to succeed or to take its host down. If it fails, ${outcome}`;
  return {
    ...rest,
    message: assumption,
    severity: 'info',
    evidence: [{ ...first, label: 'assumed to do no damage that leaves the node Ready' }, ...others],
  };
}

/** Work that the plan contains becomes a note. The other doubts about work on hosts name their worst case. */
export function withWorstCases(findings: readonly Finding[], pairs: readonly Pair[]): Finding[] {
  return findings.map((finding) => {
    const ids = finding.doubt?.hostWork;
    if (!ids) return finding;
    const own = pairs.filter(({ plan, inventory }) => plan.name === finding.plan && inventory.name === finding.cluster);
    const pair = own.length === 1 ? own[0] : own.find(({ plan }) => plan.at.file === finding.evidence[0].place.file);
    const worstCase = pair && worstCaseOf(ids, pair);
    return worstCase ? withWorstCase(finding, worstCase) : finding;
  });
}
