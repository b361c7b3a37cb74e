/** Recognizes the commands of load balancers, without the inventory. */
import type { BalancerCommand, BalancerRequest } from '../../../../model/balancer-requests.js';
import { findResult } from '../../../../model/collections.js';
import type { Call, CommandEffects } from '../../../../model/effects.js';
import { registered } from '../../../../model/registry.js';
import type { SimpleCommand } from '../../../../source/shell.js';
import { INERT, type Reading, UNKNOWN } from '../program.js';

/** What a balancer's `commands.ts` exports. A reading has requests only if the whole command is understood. */
export type BalancerCommands = (command: SimpleCommand) => Reading | undefined;

export const readBalancerCommand: BalancerCommands = (command) => findResult(registered('balancerCommands'), (read) => read(command));

export function takesOutOfService(request: BalancerRequest): boolean {
  if (request.kind === 'switch') return Object.values(request.switches).includes(true);
  if (request.kind === 'weight') return request.weight === 0;
  return ['delete-connections', 'failover', 'reboot'].includes(request.kind);
}

/** The effect stays unknown, so the call is a doubt unless the inventory has everything that the call names. */
export function balancerReading(balancer: BalancerCommand): Reading {
  if (balancer.requests.every(({ kind }) => kind === 'sync' || kind === 'save')) return { ...INERT, balancer };
  return { ...UNKNOWN, immediate: true, footprint: { calls: ['unknown'], isUnknown: true }, balancer };
}

const onlyPrints = ({ effect, immediate }: Call): boolean => effect.kind === 'log' || (effect.kind === 'read-only' && immediate === true);

/** The requests of a command that has one call to a load balancer, and otherwise only prints. */
export function soleBalancerCommand({ calls, flow }: CommandEffects): BalancerCommand | undefined {
  const [call, ...others] = calls.filter((one) => !onlyPrints(one));
  if (!call?.balancer || others.length > 0 || flow === 'complex') return undefined;
  return { ...call.balancer, host: call.balancer.host ?? call.host };
}
