import { deletesOf, isReadOnly, declaresStop } from '../../model/effects.js';
import { describeDurationRange, describeDuration, type Range } from '../../model/duration.js';
import type { ActionStep, Gate } from '../../model/plan.js';
import type { Timeline, TimelineStep } from '../../model/timeline.js';
import { firstOf, list, plural } from '../../model/list.js';
import { stepName } from '../findings/readable-names.js';

/** How many ids of equivalent steps are listed. The rest are counted. */
const NAMED = 4;

/** How each step was interpreted, in plan order, with equivalent steps grouped. */
export function planSummary(timeline: Timeline): { readonly ids: string; readonly means: string }[] {
  return [...Map.groupBy(rows(timeline.steps), describeStepEffect)].map(([means, own]) => {
    const ids = own.map(({ step }) => (timeline.stepNames ? stepName(step.id, timeline) : step.id));
    return { ids: ids.length <= NAMED ? list(ids) : firstOf(ids, NAMED - 1), means };
  });
}

/** Merges the batches of each step into one step with all their nodes. */
function rows(steps: readonly TimelineStep[]): Iterable<TimelineStep> {
  const known = new Map<string, TimelineStep>();
  for (const step of steps) {
    const { id } = step.step;
    const before = known.get(id);
    const nodeCount = (before?.nodeCount ?? 0) + step.nodeCount;
    const atOnce = Math.max(atOnceOf(step), before ? atOnceOf(before) : 0);
    known.set(id, before ? { ...before, nodeCount, rounds: Math.max(1, Math.ceil(nodeCount / Math.max(1, atOnce))) } : step);
  }
  return known.values();
}

const atOnceOf = ({ nodeCount, rounds = 1 }: TimelineStep): number => Math.ceil(nodeCount / rounds);

/** What the simulation does for a step, as a clause without a subject. */
export function describeStepEffect({ action, nodes, nodeCount, rounds = 1, lost, step, simulatedChecks = [] }: TimelineStep): string {
  if (step.fault) return action === 'reboot' ? 'fails abruptly and returns' : 'fails abruptly and stays down';
  if (lost) return `skipped: ${list(lost)} ${lost.length === 1 ? 'is' : 'are'} lost`;
  if (step.nodes !== undefined && nodes.length === 0 && nodeCount === 0) return 'no node matches: nothing is done';
  const together = step.batch ?? (rounds > 1 ? Math.ceil(nodeCount / rounds) : undefined);
  const parts = [describeAction(step, nodeCount), ...(together === undefined ? [] : [`${together} at a time`]), ...takes(step)];
  const waits = [
    ...(step.gates.length === 0 ? [] : [`until ${list(step.gates.map((gate) => describeGate(gate, simulatedChecks)))}`]),
    ...(step.wait === undefined ? [] : [times(step.wait)]),
  ].join(', then ');
  if (waits !== '' && (action === 'gate' || (action === 'wait' && step.duration === undefined))) return `waits ${waits}`;
  const background = step.async ? ['in the background'] : [];
  return [...parts, ...background, ...(waits === '' ? [] : [`then waits ${waits}`])].join(', ');
}

/** What the plan declares that a command affects. */
function only({ nodes = [], components = [], workloads = [] }: NonNullable<ActionStep['affects']> = {}): string {
  const named = list([...nodes, ...components, ...workloads]);
  return named === '' ? 'nothing' : `only ${named}`;
}

const gone = (workloads: readonly string[] = []): string => (workloads.length === 0 ? '' : ` (${list(workloads)})`);

/** What is done in a step, as a clause. */
export function describeAction(step: ActionStep, nodeCount: number): string {
  const { action, mode, operation, component, workload, replicas, pods, replacement } = step;
  const { to, set, loadBalancer, member, command, affects, manifest } = step;
  const on = nodeCount === 0 ? '' : ` on ${plural(nodeCount, 'node')}`;
  switch (action) {
    case 'reboot':
    case 'shutdown':
    case 'replace':
    case 'remove':
      return mode === 'abrupt'
        ? 'host stops without closing its connections'
        : mode === 'graceful'
          ? 'host stops gracefully'
          : 'host stops gracefully or abruptly (mode is not set)';
    case 'disconnect':
      return 'host is cut off the network and keeps running';
    case 'evict':
    case 'delete': {
      const gone = `${list(pods ?? ['every pod'])} ${action === 'evict' ? 'moves' : 'is deleted and moves'}`;
      const { node, ip } = replacement ?? {};
      return `${gone} ${node === undefined ? 'to an unspecified node' : `to ${node}`}${ip === undefined ? ', with an unknown IP' : ` as ${ip}`}`;
    }
    case 'surge':
      return `${list(pods ?? [])}: a rolling restart of each that has a pod${on}`;
    case 'drain':
      return `pods are evicted${on}`;
    case 'restart':
      if (operation === 'stop') return `${called(component)} is stopped${on}, until it or the host is started again`;
      if (operation === 'start') return `${called(component)} is started${on}`;
      return `${called(component) ?? 'an unspecified component'} is restarted${on}`;
    case 'upgrade':
      return `${called(component) ?? 'the cluster'} is upgraded to ${to ?? 'an unspecified version'}${on}${inTurn(step, nodeCount)}`;
    case 'scale':
    case 'rollout':
      return `${workload ?? 'an unspecified workload'} ${action === 'scale' ? `gets ${replicas === undefined ? 'an unknown number of replicas' : plural(replicas, 'replica')}` : 'is rolled out'}`;
    case 'configure':
      return Object.entries(set ?? {})
        .map(([path, value]) =>
          JSON.stringify(value)?.includes('\\n')
            ? `${path} is replaced`
            : `${path} becomes ${typeof value === 'string' ? value : JSON.stringify(value)}`,
        )
        .join(', ');
    case 'lb-member':
      return `${member === undefined ? `${loadBalancer ?? 'the load balancer'}'s member there` : `member ${member} of ${loadBalancer ?? 'the load balancer'}`} ${MEMBER[operation ?? ''] ?? 'is changed (operation is not given)'}`;
    case 'lb-config':
      return `the load balancer ${operation === 'upgrade' ? 'selects other software' : `${operation ?? 'sync'}s its configuration`}`;
    case 'lb-connections':
      return `connections of ${member ?? (nodeCount === 0 ? 'every member' : 'the members there')} on ${loadBalancer ?? 'the load balancer'} are deleted`;
    case 'run':
      if (affects?.components?.length)
        return `runs ${command ?? 'a command'}: ${list(affects.components)} ${affects.components.length === 1 ? 'is' : 'are'} down meanwhile on ${list(affects.nodes ?? []) || (nodeCount === 0 ? 'every node' : plural(nodeCount, 'node'))}`;
      if (declaresStop(step) && affects?.nodes)
        return `runs ${command ?? 'a command'}: ${list(affects.nodes)} stops ${mode === undefined ? 'gracefully or abruptly' : `${mode}ly`} and starts again`;
      if (deletesOf(step).affected) return `runs ${command}: what it deletes${gone(affects?.workloads)} is not recreated`;
      if (affects === undefined && isReadOnly(step)) return `runs ${command}, which is read-only`;
      if (affects === undefined) return `runs ${command ?? 'an unspecified command'}, whose effects are not simulated`;
      return `runs ${command ?? 'an unspecified command'}, which is assumed to affect ${only(affects)}`;
    case 'start':
      return `host starts${on}`;
    case 'add':
      return `${nodeCount > 1 ? `${nodeCount} nodes join` : 'a node joins'} the ${(step.servers?.length ?? 0) >= nodeCount ? 'control plane' : 'cluster'}`;
    case 'cordon':
      return `scheduling is disabled on ${nodeCount === 0 ? 'the node' : plural(nodeCount, 'node')}`;
    case 'uncordon':
      return `scheduling is enabled on ${nodeCount === 0 ? 'the node' : plural(nodeCount, 'node')} again`;
    case 'label':
    case 'taint':
      return `${action} ${operation ?? '(unspecified)'}${on}`;
    case 'apply':
      return `${manifest ?? 'an unspecified manifest'} is applied${applied(step)}`;
    case 'failover':
      return `${loadBalancer ?? 'the load balancer'} fails over to its standby`;
    case 'etcd-member':
      return ETCD_MEMBER[operation ?? ''] ?? 'a member of etcd is changed (operation is not given)';
    case 'backup':
      return `etcd is backed up${on}`;
    case 'restore':
      return `etcd is restored from a backup${on}`;
    case 'defrag':
      return `etcd is defragmented${on}`;
    case 'wait':
    case 'gate':
      return `nothing is done${on}`;
  }
}

/** What a manifest is assumed to change. The manifest itself is not read. */
function applied({ workload, replicas, affects }: ActionStep): string {
  if (workload !== undefined && replicas !== undefined) return `: ${workload} gets ${plural(replicas, 'replica')}`;
  const named = [...(workload === undefined ? [] : [workload]), ...(affects?.workloads ?? [])];
  return named.length === 0 ? ': assumed to change no pods, as no workload is named' : `: new pods for ${list(named)}`;
}

/** A component's name for use in a sentence. */
const called = (component: string | undefined): string | undefined =>
  component === 'cluster' ? 'the cluster' : component === 'control-plane' ? 'the control plane' : component;

/** The effect of each operation on a load balancer member. */
const MEMBER: Readonly<Record<string, string>> = {
  enable: 'gets connections',
  disable: 'gets no new connections',
  'force-offline': 'is forced offline',
  remove: 'is removed',
};

/** The effect of each operation on etcd's membership. */
const ETCD_MEMBER: Readonly<Record<string, string>> = {
  add: 'a member is added to etcd',
  remove: 'a member is removed from etcd',
  replace: 'a member of etcd is replaced',
  'move-leader': 'another member of etcd becomes the leader',
};

/** The order of an upgrade without `batch`: named nodes at once, otherwise the control plane one host at a time. */
function inTurn({ batch, nodes, component }: ActionStep, nodeCount: number): string {
  if (batch !== undefined) return '';
  if (nodeCount > 1 && nodes !== undefined) return ', all at once (batch is not given)';
  return nodeCount === 0 && (component === undefined || BY_HOST.has(component)) ? ', host by host' : '';
}

const BY_HOST: ReadonlySet<string> = new Set(['cluster', 'control-plane', 'kube-apiserver', 'etcd']);

/** A step's duration, unless it is negligible. Steps without one use the model's default. */
function takes({ action, duration }: ActionStep): string[] {
  if (action === 'gate') return [];
  if (duration === undefined) return ['no duration given'];
  if (duration.most === 0) return [];
  return [action === 'reboot' ? `Ready again after ${times(duration)}` : `takes ${times(duration)}`];
}

const times = ({ least, likely, most }: Range): string =>
  `${describeDurationRange(describeDuration(least), describeDuration(most))}${least === most ? '' : `, likely ${describeDuration(likely)}`}`;

const GATE_WORDS: Readonly<Record<Extract<Gate, string>, string>> = {
  'node-ready': 'the node is Ready',
  'etcd-healthy': 'every etcd member is healthy',
  'apiserver-ready': 'the API server is ready',
  'endpoints-in-api': 'the API has the new endpoints (nodes may not)',
  'endpoints-on-nodes': 'the rules on the nodes have the new endpoints',
  'lb-member-up': 'the load balancer sends to the member again',
  'node-not-ready': 'the node is NotReady',
  'node-rebooted': 'the node reports a new boot ID',
  'host-down': 'the host stops responding',
  'lb-member-drained': 'the member is deregistered',
  'lb-ready': 'the load balancer has started there',
  'host-up': 'the host responds',
  'pods-ready': 'the pods are Ready',
};

/** When a gate holds, as a clause. */
export const describeGate = (gate: Gate, simulatedChecks: readonly string[]): string =>
  typeof gate === 'string'
    ? GATE_WORDS[gate]
    : `${gate.command} passes${simulatedChecks.includes(gate.command) ? '' : ', which is assumed'}`;
