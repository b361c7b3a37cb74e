import type { LoadBalancer } from '../../model/inventory.js';
import { retransmissionTimeoutAt, TCP_RETRIES2, sysctl } from '../../model/tcp-timers.js';
import { CHECK_FIELDS, type CheckTimes, ms, NO_CHECK, detectionRange } from './health-checks.js';
import { DEFAULT_BALANCER_TRAITS, fixedSetting, type BalancerTraits } from './traits.js';
import type { BalancerVendor } from './vendor.js';

const DEFAULT_CHECK = { interval: 5000, fall: 3 };

/** A balancer of an unknown product. Missing settings are explored, and the riskier value is assumed. */
export const generic: BalancerVendor = {
  name: 'generic',
  fields: `${CHECK_FIELDS} tcp/idleTimeout tcp/keepAliveInterval tcp/keepAlivesRefreshIdle monitor/timeUntilUp serviceDownAction onMarkedDown
    connectionTermination`,
  traits(balancer) {
    const closes =
      balancer.serviceDownAction !== undefined
        ? balancer.serviceDownAction === 'reset'
        : balancer.onMarkedDown !== undefined
          ? balancer.onMarkedDown === 'shutdown-sessions'
          : balancer.connectionTermination;
    return {
      ...DEFAULT_BALANCER_TRAITS,
      passThrough: balancer.mode === 'pass-through',
      ...checkTimes(balancer),
      closes: { value: closes, field: 'serviceDownAction', default: false, words: { true: 'reset', false: 'none' } },
      keepAlive: timerSetting(balancer.tcp?.keepAliveInterval, 'tcp/keepAliveInterval'),
      idle: timerSetting(balancer.tcp?.idleTimeout, 'tcp/idleTimeout'),
      keepAlivesRefreshIdle: { value: balancer.tcp?.keepAlivesRefreshIdle, field: 'tcp/keepAlivesRefreshIdle', default: true, words: {} },
      retransmission: retransmissionTimeoutAt(sysctl(balancer.sysctl, 'net.ipv4.tcp_retries2') ?? TCP_RETRIES2),
    };
  },
};

const timerSetting = (text: string | undefined, field: string): BalancerTraits['idle'] =>
  text === undefined ? { value: undefined, field, default: 'none', words: {} } : fixedSetting(ms(text) ?? 'none', field);

/** The times to mark a backend down and up. Without `fall`, a timeout above the interval is the total detection time, as on F5. */
function checkTimes({ monitor }: LoadBalancer): CheckTimes {
  if (monitor === 'none') return { ...NO_CHECK, markUp: DEFAULT_CHECK.interval };
  const interval = ms(monitor?.interval) ?? DEFAULT_CHECK.interval;
  const timeout = ms(monitor?.timeout);
  const isTotal = timeout !== undefined && monitor?.fall === undefined && timeout > (ms(monitor?.interval) ?? 0);
  const refusal = isTotal ? timeout : interval * (monitor?.fall ?? DEFAULT_CHECK.fall);
  const detection = isTotal ? timeout : refusal + (timeout ?? interval);
  const markUp = interval * (monitor?.rise ?? 1) + (ms(monitor?.timeUntilUp) ?? 0);
  return { detection: detectionRange(detection, interval), refusal: { ...detectionRange(refusal, interval), least: 0 }, markUp };
}
