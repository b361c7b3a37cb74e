import { NO_TIME } from '../../../model/duration.js';
import { retransmissionTimeoutAt, kernelKeepAlive, TCP_RETRIES2, sysctl } from '../../../model/tcp-timers.js';
import { ms } from '../../../kubernetes/balancers/health-checks.js';
import { DEFAULT_BALANCER_TRAITS, fixedSetting } from '../../../kubernetes/balancers/traits.js';
import type { BalancerVendor } from '../../../kubernetes/balancers/vendor.js';

/**
 * nginx stream, from its module reference. `proxy_timeout` is 10 min without a read or write in either direction, and
 * `proxy_socket_keepalive` is off. After `proxy_connect_timeout` (60 s), `proxy_next_upstream` (on) tries another member,
 * until `proxy_next_upstream_tries` or `proxy_next_upstream_timeout` is reached (ngx_stream_proxy_next_upstream).
 *
 * Health checks are passive. A member that fails `max_fails` (1) connects within `fail_timeout` (10 s) is skipped for that long, and then
 * tried with one connection. Measured with 1.22 and a 2 s connect timeout: of 24 connections in 6 s, only those of the first 2 s went to
 * the dead member. Established connections are never checked. With one member or `max_fails=0`, none is ever skipped.
 */
const PROXY_TIMEOUT = 600_000;
const CONNECT_TIMEOUT = 60_000;
const FAIL_TIMEOUT = 10_000;

export const nginx: BalancerVendor = {
  name: 'nginx',
  infrastructure: { ingress: ['nginx-ingress'] },
  configurationSource: 'nginx -T',
  outputPreamble: 'nginx: ',
  fields: 'timeouts/connect timeouts/proxy timeouts/retry retries passive proxySocketKeepalive redispatch',
  runsAs: 'proxy',
  hasOtherUses: true,
  redispatch: true,
  traits(balancer) {
    const { proxy, connect, retry } = balancer.timeouts ?? {};
    const kernel = kernelKeepAlive(balancer.sysctl);
    const connecting = ms(connect) ?? CONNECT_TIMEOUT;
    const { maxFails = 1, failTimeout } = balancer.passive ?? {};
    const skipTime = ms(failTimeout) ?? FAIL_TIMEOUT;
    // Clients connect constantly, so the first connect after the failure detects it.
    const detectsFailure = maxFails > 0 && skipTime > 0 && balancer.members?.length !== 1;
    return {
      ...DEFAULT_BALANCER_TRAITS,
      reloads: true,
      passive: true,
      detection: detectsFailure ? { least: connecting, likely: connecting, most: connecting } : undefined,
      refusal: detectsFailure ? NO_TIME : undefined,
      detectionField: 'timeouts/connect',
      closes: fixedSetting(false, 'vendor'),
      keepAlive: fixedSetting(balancer.proxySocketKeepalive ? kernel.idle : 'none', 'proxySocketKeepalive'),
      probing: kernel,
      idle: { value: ms(proxy), field: 'timeouts/proxy', default: PROXY_TIMEOUT, words: {} },
      keepAlivesRefreshIdle: fixedSetting(false, 'timeouts/proxy'),
      retransmission: retransmissionTimeoutAt(sysctl(balancer.sysctl, 'net.ipv4.tcp_retries2') ?? TCP_RETRIES2),
      closesOnStop: true,
      markUp: detectsFailure ? skipTime : 0,
      maxRetries: balancer.retries ?? Infinity,
      retryWindow: ms(retry) || Infinity,
      ...(balancer.redispatch === false || balancer.retries === 0 ? { connectTimeout: connecting } : { redispatch: connecting }),
    };
  },
};
