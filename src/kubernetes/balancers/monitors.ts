/** What the monitors of a load balancer conclude together. Their order has no effect. */
import type { Range } from '../../model/duration.js';
import type { LoadBalancer, Member } from '../../model/inventory.js';
import { memoizePerKey } from '../../model/memoize.js';
import { detectionRange, type Monitor } from './health-checks.js';
import {
  acceptsErrors,
  byStatus,
  checksHostOnly,
  type Fault,
  type ResponseJudge,
  speaksHttp,
  type Verdict,
  verdictOf,
} from './monitor-verdict.js';
import type { BalancerTraits } from './traits.js';
import { vendorOf } from './vendors.js';

/** How a load balancer takes a faulty member out of rotation, and how long that takes. */
export interface Reaction {
  readonly verdict: Verdict;
  readonly time: Range;
}

export const monitorsOf = ({ monitor, otherMonitors = [] }: LoadBalancer): readonly Monitor[] =>
  monitor === undefined || monitor === 'none' ? [] : [monitor, ...otherMonitors];

/** How many monitors may fail while the member stays up. */
export function toleratedFailures(balancer: LoadBalancer): number {
  const { length } = monitorsOf(balancer);
  return Math.max(0, length - (balancer.minimumMonitors ?? length));
}

/** The load balancer with the monitors that apply to one member. */
export const forMember = memoizePerKey((balancer: LoadBalancer, member: Member | undefined): LoadBalancer => {
  if (member?.monitor === undefined) return balancer;
  const { monitor, otherMonitors = [], minimumMonitors = otherMonitors.length + 1 } = member;
  return { ...balancer, monitor, otherMonitors, minimumMonitors };
});

export const judgesOf = (balancer: LoadBalancer): readonly ResponseJudge[] => vendorOf(balancer).responseJudges ?? [byStatus];

const traitsWith = (balancer: LoadBalancer, monitor: Monitor): BalancerTraits =>
  vendorOf(balancer).traits({ ...balancer, monitor, otherMonitors: [], minimumMonitors: 1 });

function reactionOf(balancer: LoadBalancer, monitor: Monitor, fault: Fault): Reaction | undefined {
  const found = verdictOf(judgesOf(balancer), monitor, fault);
  // In doubt, a monitor misses a real fault, and takes a working member out because of a panic.
  const verdict = found !== 'unknown' ? found : fault === 'readyz-panic' ? 'fails' : 'passes';
  if (verdict === 'passes') return undefined;
  const time = traitsWith(balancer, monitor)[fault === 'host-down' || fault === 'etcd-down' ? 'detection' : 'refusal'];
  if (!time) return undefined;
  const interval = time.most - time.least;
  return { verdict, time: verdict === 'fails' ? time : detectionRange(interval, interval) };
}

/** The reaction of the monitor whose failure is one too many. Undefined if the member stays in rotation, or no monitor is known. */
export const reactionTo = memoizePerKey((balancer: LoadBalancer, fault: Fault): Reaction | undefined =>
  monitorsOf(balancer)
    .flatMap((monitor) => reactionOf(balancer, monitor, fault) ?? [])
    .sort(
      (a, b) => a.time.most - b.time.most || a.time.least - b.time.least || Number(a.verdict > b.verdict) - Number(a.verdict < b.verdict),
    )
    .at(toleratedFailures(balancer)),
);

/** Ranks a monitor by what it can detect, from a ping to a check of readiness. */
function strengthOf(balancer: LoadBalancer, monitor: Monitor): number {
  const levels = [
    !checksHostOnly(monitor),
    speaksHttp(monitor),
    monitor.type === undefined || (speaksHttp(monitor) && !acceptsErrors(judgesOf(balancer), monitor)),
    reactionOf(balancer, monitor, 'etcd-down') !== undefined,
    reactionOf(balancer, monitor, 'shutting-down') !== undefined,
  ];
  return levels.lastIndexOf(true);
}

/** The monitor that limits what the load balancer detects: the strongest if all must pass, and the weakest if one is enough. */
export function limitingMonitor(balancer: LoadBalancer): Monitor | undefined {
  const monitors = monitorsOf(balancer);
  if (monitors.length < 2) return monitors[0];
  const ranked = monitors.map((monitor) => ({
    monitor,
    strength: strengthOf(balancer, monitor),
    time: traitsWith(balancer, monitor).detection?.most ?? 0,
    text: JSON.stringify(monitor),
  }));
  ranked.sort((a, b) => b.strength - a.strength || a.time - b.time || Number(a.text > b.text) - Number(a.text < b.text));
  return ranked[toleratedFailures(balancer)]?.monitor;
}
