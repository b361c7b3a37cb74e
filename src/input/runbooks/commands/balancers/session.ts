/** Turns the commands of load balancers into steps, in the order of the plan. */
import { vendorOf } from '../../../../kubernetes/balancers/vendors.js';
import type { BalancerCommand, BalancerRequest, MemberChange, MemberSwitches } from '../../../../model/balancer-requests.js';
import { applySet } from '../../../../model/configure.js';
import { formatDuration } from '../../../../model/duration.js';
import type { Inventory, LoadBalancer, Member } from '../../../../model/inventory.js';
import { token } from '../../../../model/place.js';
import type { ActionStep } from '../../../../model/plan.js';
import { definedFields } from '../../../../model/values.js';
import { hasUnknown } from '../../../../source/shell.js';
import { resolveMachine } from '../../hosts.js';
import { type BalancerWork, instanceAt, missedInstances, otherReceiver } from './instances.js';
import { balancersOf, hasPort, memberName, membersAt, membersOf } from './targets.js';

/** A step as it is written in a ChangePlan. */
export type BalancerStep = Pick<ActionStep, 'action' | 'loadBalancer' | 'member' | 'operation' | 'set' | 'to'> & {
  readonly duration?: string;
  readonly gate?: 'lb-member-up';
};

/** A step, or a clause that says why a request is not simulated. */
type Outcome = BalancerStep | string;

export interface BalancerSession {
  /** With the settings that commands have changed. */
  inventory: Inventory;
  readonly work: BalancerWork;
  /** By load balancer and member. */
  switches: Map<string, MemberSwitches>;
  /** The members that were taken out since the last step that takes time. */
  readonly draining: Set<string>;
}

export const openSession = (inventory: Inventory, work: BalancerWork): BalancerSession => ({
  inventory,
  work,
  switches: new Map(),
  draining: new Set(),
});

/** A command returns at once, so its step must not pass for a pause. */
const COMMAND_TIME = '1s';
const IN_SERVICE: MemberSwitches = { disabled: false, offline: false, removed: false };

const keyOf = ({ name }: LoadBalancer, member: Member): string => `${name} ${memberName(member)}`;

function operationOf({ removed, offline, nodeOffline, disabled, nodeDisabled, weightless }: MemberSwitches): string {
  if (removed) return 'remove';
  if (offline || nodeOffline) return 'force-offline';
  return disabled || nodeDisabled || weightless ? 'disable' : 'enable';
}

/** The step has the state that results, which is not `enable` while another switch keeps the member out. */
function setSwitches(session: BalancerSession, balancer: LoadBalancer, member: Member, changed: MemberSwitches): BalancerStep {
  const { state = 'enabled', weight } = member;
  const key = keyOf(balancer, member);
  const before = session.switches.get(key) ?? {
    disabled: state !== 'enabled',
    offline: state === 'forced-offline',
    weightless: weight === 0,
  };
  const after = { ...before, ...changed };
  session.switches.set(key, after);
  if (operationOf(before) === 'enable' && operationOf(after) !== 'enable') session.draining.add(key);
  return { action: 'lb-member', loadBalancer: balancer.name, member: memberName(member), operation: operationOf(after) };
}

function changeMember(session: BalancerSession, balancer: LoadBalancer, member: Member, change: MemberChange): Outcome {
  switch (change.kind) {
    case 'switch':
      return setSwitches(session, balancer, member, change.switches);
    case 'add':
      return setSwitches(session, balancer, member, IN_SERVICE);
    case 'weight': {
      const { weight: configured = 1 } = member;
      const weight = change.isRelative ? Math.floor((configured * change.weight) / 100) : change.weight;
      if (weight !== 0 && weight !== configured) return `the new weight of ${memberName(member)} is neither 0 nor its configured weight`;
      return setSwitches(session, balancer, member, { weightless: weight === 0 });
    }
    case 'delete-connections':
      return { action: 'lb-connections', loadBalancer: balancer.name, member: memberName(member) };
    case 'await-up':
      // Only a step on a member can name the load balancer that its gate asks.
      return { ...setSwitches(session, balancer, member, {}), gate: 'lb-member-up' };
    case 'await-drained': {
      // If other steps came between, the rest of the delay may be zero.
      const delay = session.draining.has(keyOf(balancer, member)) ? vendorOf(balancer).drainingWait?.(balancer) : undefined;
      session.draining.clear();
      return { action: 'wait', duration: delay ? formatDuration(delay) : COMMAND_TIME };
    }
  }
}

function configure(session: BalancerSession, { name, at }: LoadBalancer, settings: Readonly<Record<string, unknown>>): Outcome {
  const set = Object.fromEntries(Object.entries(settings).map(([path, value]) => [`loadBalancers/${token(name)}/${path}`, value]));
  const { inventory, problems } = applySet(session.inventory, set, at);
  session.inventory = inventory;
  return problems[0]?.message ?? { action: 'configure', set };
}

/** Adds a node that a load balancer of the API does not list. */
function addMember(session: BalancerSession, balancer: LoadBalancer, { member }: BalancerRequest): Outcome[] {
  const { inventory, work } = session;
  const { name, fronts, at } = balancer;
  if (!member || fronts !== 'kube-apiserver' || !hasPort(inventory, balancer, { at }, member.port)) return [];
  const node = resolveMachine(inventory, member.host);
  if (node === undefined)
    return work.namesHost(member.host) ? [{ action: 'lb-member', loadBalancer: name, member: member.host, operation: 'enable' }] : [];
  const listed = membersOf(inventory, balancer);
  if (listed.some((one) => one.node === node)) return [];
  const members = [...listed, { node, at }];
  return [configure(session, balancer, { members: members.map(({ at: _at, ...fields }) => fields) })];
}

function changeBalancer(session: BalancerSession, balancer: LoadBalancer, request: BalancerRequest, instance?: string): Outcome[] {
  const { inventory } = session;
  const { name, hosts = [] } = balancer;
  if (request.kind === 'sync') return [];
  if (request.kind === 'configure') return [configure(session, balancer, request.settings)];
  if (request.kind === 'failover') {
    const peer = instance !== undefined && hosts.length === 2 ? hosts.find((host) => host !== instance) : undefined;
    const to = instanceAt(inventory, balancer, request.to) ?? request.to ?? peer;
    return [{ action: 'failover', loadBalancer: name, ...definedFields({ to }) }];
  }
  const members = membersAt(inventory, balancer, request.member);
  if (members.length === 0 && request.kind === 'add') return addMember(session, balancer, request);
  const names = new Set(members.map(memberName));
  const twin = balancer.members?.find((other) => names.has(memberName(other)) && !members.includes(other));
  if (twin) return [`${name} has several members on ${memberName(twin)}`];
  return members.map((member) => changeMember(session, balancer, member, request));
}

function outcomesOf(session: BalancerSession, command: BalancerCommand, request: BalancerRequest): Outcome[] {
  const { inventory, work } = session;
  const { pool, virtualAddress, member } = request;
  if (hasUnknown(JSON.stringify(request))) return ['the command depends on an unknown value'];
  const named = balancersOf(inventory, command, request);
  const selector = pool === undefined ? virtualAddress && ` at ${virtualAddress.host}` : ` with the pool ${pool}`;
  if (!named[0]) return [`the input has no ${command.vendor} load balancer${selector ?? ''}`];
  const reached = named.filter((balancer) => otherReceiver(inventory, balancer, command) === undefined);
  if (reached.length === 0) return named.flatMap((balancer) => otherReceiver(inventory, balancer, command) ?? []);
  const outcomes = reached.flatMap((balancer): Outcome[] => {
    const instance = instanceAt(inventory, balancer, command.host);
    const own = changeBalancer(session, balancer, request, instance);
    if (own.length === 0 || instance === undefined || request.kind === 'failover') return own;
    const missed = missedInstances(inventory, balancer, instance, request, work);
    return missed === undefined ? own : [missed];
  });
  if (outcomes.length > 0) return outcomes;
  const wanted = member ? ` ${member.host}${member.port === undefined ? '' : ` on port ${member.port}`}` : '';
  return [`the input has no member${wanted} in ${pool === undefined ? 'any pool' : `the pool ${pool}`}`];
}

/** The steps of some commands, or the reason why none of the commands is simulated. Saving and syncing have no steps. */
export function balancerSteps(session: BalancerSession, commands: readonly BalancerCommand[]): BalancerStep[] | string {
  const trial = { ...session, switches: new Map(session.switches) };
  const outcomes = commands.flatMap((command) =>
    command.requests.flatMap((request) => (request.kind === 'sync' ? [] : outcomesOf(trial, command, request))),
  );
  const obstacle = outcomes.find((outcome) => typeof outcome === 'string');
  if (obstacle !== undefined) return obstacle;
  Object.assign(session, trial);
  return outcomes.flatMap((step) => (typeof step === 'string' ? [] : { ...step, duration: step.duration ?? COMMAND_TIME }));
}

/** Follows a step that is no command of a load balancer. `nodes` are those that the step acts on. */
export function passStep(session: BalancerSession, step: Omit<BalancerStep, 'duration'>, nodes: readonly string[]): void {
  const { action, operation, loadBalancer, member } = step;
  const switches = { disabled: operation !== 'enable', offline: operation === 'force-offline', removed: operation === 'remove' };
  const names = new Set<string | undefined>(member === undefined ? nodes : [member]);
  const balancers = session.inventory.loadBalancers.filter(({ name }) => action === 'lb-member' && name === (loadBalancer ?? name));
  for (const balancer of balancers)
    for (const one of membersOf(session.inventory, balancer))
      if ([one.node, one.name, one.address].some((name) => names.has(name))) session.switches.set(keyOf(balancer, one), switches);
  session.draining.clear();
}
