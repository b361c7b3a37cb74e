import { milliseconds, type Range } from '../../model/duration.js';
import type { LoadBalancer } from '../../model/inventory.js';
import type { BalancerTraits } from './traits.js';

export type Monitor = Exclude<LoadBalancer['monitor'], 'none' | undefined>;
export type CheckTimes = Pick<BalancerTraits, 'detection' | 'refusal' | 'markUp'>;

/** The inventory fields that configure a load balancer's periodic health check. */
export const CHECK_FIELDS = 'monitor/interval monitor/timeout monitor/fall monitor/rise';

export const ms = (text: string | undefined): number | undefined => (text === undefined ? undefined : milliseconds(text));

/** The detection times of a load balancer without a health check, which never marks a backend down. */
export const NO_CHECK: CheckTimes = { detection: undefined, refusal: undefined, markUp: 0 };

/** A detection time of at most `most`. It varies by one interval, because a member can fail at any point between two checks. */
export const detectionRange = (most: number, interval: number): Range => ({
  least: Math.max(0, most - interval),
  likely: most - Math.round(interval / 2),
  most,
});

/**
 * The times of a periodic check: the wait for the first check, the intervals between `fall` checks, and for an unresponsive member the last
 * timeout. `rise` successful checks mark a member up.
 */
export function periodicCheck(
  { monitor }: LoadBalancer,
  defaults: { readonly interval: number; readonly fall: number; readonly rise?: number; readonly timeout?: number },
): CheckTimes {
  if (monitor === 'none') return NO_CHECK;
  const interval = ms(monitor?.interval) ?? defaults.interval;
  const pauses = ((monitor?.fall ?? defaults.fall) - 1) * interval;
  const rangeFrom = (least: number): Range => ({ least, likely: least + Math.round(interval / 2), most: least + interval });
  const timeout = ms(monitor?.timeout) ?? defaults.timeout ?? interval;
  return { detection: rangeFrom(pauses + timeout), refusal: rangeFrom(pauses), markUp: interval * (monitor?.rise ?? defaults.rise ?? 1) };
}
