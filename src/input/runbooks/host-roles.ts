/** What the name of a host, a group or a variable says about a role. The vocabulary is our own. */
import { appliances, balancerServices } from '../../kubernetes/balancers/vendors.js';
import { lazy } from '../../model/memoize.js';
import { lazyRegexWith } from '../../model/regex.js';
import type { HostRole } from './runbook.js';

const applianceMakers = lazy(() => appliances().map(({ maker }) => maker));
export const balancerHostPattern = lazyRegexWith(
  'i',
)`(?:^|[^a-z])(?:s?lb|${applianceMakers}|vip)(?![a-z])|balanc|proxy|${balancerServices}`;

const CONTROL_PLANE = /master|control|(?:^|[^a-z]|kube)(?:cps?|ctr?l)(?![a-z])/i;
const WORKER = /worker|agent|minion|(?:^|[^a-z])(?:w|wk|wrk)-?\d/i;

/** Undefined if the name has no role, or those of both kinds of node. */
export function roleInHostName(name: string): HostRole | undefined {
  const isServer = CONTROL_PLANE.test(name);
  if (WORKER.test(name)) return isServer ? undefined : 'worker';
  if (balancerHostPattern().test(name)) return 'balancer';
  if (isServer) return 'control-plane';
  return /etcd/i.test(name) ? 'etcd' : undefined;
}
