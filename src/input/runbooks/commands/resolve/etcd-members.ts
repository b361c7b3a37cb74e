/**
 * The removal of an etcd member, and its return on the same machine (https://etcd.io/docs/v3.6/op-guide/runtime-configuration/).
 * A command that does not fit that procedure stays a doubt.
 */
import { NO_TIME } from '../../../../model/duration.js';
import { callsOf, type MemberChange } from '../../../../model/effects.js';
import { type Etcd, etcdHost, type Inventory, isEtcdMachine } from '../../../../model/inventory.js';
import type { ActionStep, Plan, Step } from '../../../../model/plan.js';
import { significantCalls } from '../parse.js';
import { inferredEffects, rewriteActions, simulatedAs } from './rewrite.js';
import { changing } from '../../../../model/footprint.js';

type Member = NonNullable<Etcd['members']>[number];
type Replacements = Map<ActionStep, ActionStep>;

export function changeOf(step: ActionStep): MemberChange | undefined {
  const { calls, flow } = inferredEffects(step);
  const [call, ...others] = significantCalls(calls);
  return step.action === 'run' && flow === 'sequential' && others.length === 0 ? call?.memberChange : undefined;
}

/** The names of the hosts on which a step runs, separated by commas. */
const hostsOf = (step: ActionStep): string | undefined => significantCalls(callsOf(step))[0]?.host ?? step.nodes?.names.join();

/** Only the order of these actions is certain. */
const actionsInTurn = (steps: readonly Step[]): ActionStep[] =>
  steps.flatMap((step) => (step.kind === 'action' ? step : step.kind === 'sequence' && !step.background ? actionsInTurn(step.steps) : []));

const asMemberStep = ({ nodes: _nodes, ...step }: ActionStep, operation: string, member: string): ActionStep =>
  simulatedAs(step, { action: 'etcd-member', operation, member, duration: step.duration ?? NO_TIME });

/** Whether the edit matches the file is unknown, so it is judged as work that may break its host. */
const asHostWork = (step: ActionStep): ActionStep => ({
  ...step,
  effects: { ...step.effects!, calls: callsOf(step).map((call) => ({ ...call, footprint: changing('startup settings') })) },
});

/** Whether a step adds a member at its old address, through another member. */
function addsAgain(step: ActionStep, { name, address }: Member, host: string): boolean {
  const change = changeOf(step);
  if (change?.kind !== 'add' || change.member !== name) return false;
  const isOwn = (other: string | undefined): boolean => other !== undefined && (other === host || other === address);
  const called = change.endpoints.length > 0 ? change.endpoints : [hostsOf(step)];
  return isOwn(change.peer) && !called.every(isOwn);
}

/** A removed member joins again only without its old data, and with the cluster state `existing`. */
function followReturn(steps: readonly ActionStep[], removal: number, member: Member, host: string, replacements: Replacements): void {
  const controlsEtcd = (step: ActionStep): boolean => step.action === 'restart' && step.component === 'etcd' && hostsOf(step) === host;
  const start = steps.findIndex((step, index) => index > removal && controlsEtcd(step) && step.operation !== 'stop');
  const absence = steps.slice(removal + 1, start < 0 ? undefined : start);
  const onHost = (kind: MemberChange['kind']): ActionStep | undefined =>
    absence.find((step) => changeOf(step)?.kind === kind && hostsOf(step) === host);
  const isStoppedAt = (step: ActionStep): boolean => steps.slice(0, steps.indexOf(step)).findLast(controlsEtcd)?.operation === 'stop';

  const wipe = onHost('wipe');
  if (!wipe || !isStoppedAt(wipe)) return;
  replacements.set(wipe, { ...wipe, affects: {} });
  const edit = onHost('join-existing');
  const addition = absence.find((step) => addsAgain(step, member, host));
  if (!edit || !addition || start < 0 || !isStoppedAt(addition)) return;
  replacements.set(edit, asHostWork(edit));
  replacements.set(addition, asMemberStep(addition, 'add', member.name));
}

export function withMemberChanges(plan: Plan, inventory: Inventory): Plan {
  const { etcd } = inventory;
  const steps = actionsInTurn(plan.steps);
  const replacements: Replacements = new Map();
  for (const [index, step] of steps.entries()) {
    const change = changeOf(step);
    const member = change?.kind === 'remove' && etcd?.members?.find(({ name }) => name === change.member);
    if (!member) continue;
    replacements.set(step, asMemberStep(step, 'remove', member.name));
    const host = etcdHost(etcd!, member);
    if (host !== undefined && isEtcdMachine(inventory, host)) followReturn(steps, index, member, host, replacements);
  }
  return rewriteActions(plan, (step) => (replacements.has(step) ? [replacements.get(step)!] : undefined));
}
