/** The simulation has one state for each load balancer, but a command reaches only one of its instances. */
import { runsAs } from '../../../../kubernetes/balancers/vendors.js';
import type { BalancerCommand, BalancerRequest } from '../../../../model/balancer-requests.js';
import type { Inventory, LoadBalancer } from '../../../../model/inventory.js';
import { list } from '../../../../model/list.js';
import { machinesOf } from '../../../../model/machines.js';
import { hasUnknown } from '../../../../source/shell.js';
import { resolveHost } from '../../hosts.js';

/** What a whole plan does to load balancers. */
export interface BalancerWork {
  readonly commands: readonly BalancerCommand[];
  /** Whether the plan has a `failover` step. */
  readonly failsOver: boolean;
  /** Whether a step other than these commands acts on a host. */
  readonly namesHost: (host: string) => boolean;
}

/** The entry of `hosts` that an ssh destination names. */
export const instanceAt = (inventory: Inventory, { hosts = [] }: LoadBalancer, host = ''): string | undefined =>
  hosts.find((own) => own === (resolveHost(inventory, host) ?? host) || host.startsWith(`${own}.`) || own.startsWith(`${host}.`));

/** /var/run is a link to /run (file-hierarchy(7)). */
const socketPath = (path: string): string => path.replace(/^\/var\/run\//, '/run/');

/** Why a command goes to something other than this load balancer. A host that the input lacks may be an alias of the active instance. */
export function otherReceiver(inventory: Inventory, balancer: LoadBalancer, { host, socket }: BalancerCommand): string | undefined {
  const { name, hosts = [], adminSocket, vendor } = balancer;
  if (socket !== undefined && adminSocket !== undefined && !hasUnknown(socket) && socketPath(socket) !== socketPath(adminSocket))
    return `the admin socket of ${name} is ${adminSocket}`;
  if (host === undefined || hosts.length === 0 || runsAs(vendor) === 'managed' || instanceAt(inventory, balancer, host)) return undefined;
  return resolveHost(inventory, host) !== undefined || machinesOf(inventory).has(host) ? `${host} is not a host of ${name}` : undefined;
}

/** Why a request that is sent to `instance` may not hold on the instance that is active. */
export function missedInstances(
  inventory: Inventory,
  balancer: LoadBalancer,
  instance: string,
  request: BalancerRequest,
  { commands, failsOver, namesHost }: BalancerWork,
): string | undefined {
  const { name, vendor, hosts = [] } = balancer;
  const receiversOf = (matches: (other: BalancerRequest) => boolean): (string | undefined)[] =>
    commands.filter((one) => one.vendor === vendor && one.requests.some(matches)).map(({ host }) => instanceAt(inventory, balancer, host));
  const text = JSON.stringify(request);
  const reached = receiversOf((other) => JSON.stringify(other) === text);
  const missed = hosts.filter((host) => host !== instance && !reached.includes(host));
  if (missed.length === 0) return undefined;
  // Connections are not part of the configuration.
  const sources = request.kind === 'delete-connections' ? [] : receiversOf(({ kind }) => kind === 'sync');
  if (sources.includes(instance)) return undefined;
  const staysActive =
    instance === hosts[0] && !failsOver && !namesHost(instance) && receiversOf(({ kind }) => kind === 'failover').length === 0;
  if (staysActive && sources.every((source) => source === undefined)) return undefined;
  return `the command reaches ${name} on ${instance}, but not on ${list(missed)}`;
}
