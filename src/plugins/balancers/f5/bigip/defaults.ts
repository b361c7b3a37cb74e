/**
 * F5's documented defaults, with times in seconds. Sources: the AS3 schema (`schema/latest/as3-schema.json` in
 * F5Networks/f5-appsvcs-extension v3.56.0: Pool, Monitor_*, TCP_Profile, L4_Profile), the iControl REST reference
 * (https://clouddocs.f5.com/api/icontrol-rest/APIRef_tm_ltm_pool.html, APIRef_tm_ltm_profile_tcp.html) and the tmsh manual
 * (https://clouddocs.f5.com/cli/tmsh-reference/latest/modules/ltm/).
 */
export const SERVICE_DOWN_ACTION = 'none';

/** Interval, timeout and time-until-up of the monitors whose defaults AS3's schema states. */
export const MONITOR = { interval: 5, timeout: 16, timeUntilUp: 0 } as const;
const MONITOR_TYPES = new Set(['http', 'https', 'http2', 'tcp', 'tcp-half-open', 'udp', 'icmp', 'gateway-icmp', 'dns', 'external']);

export const hasMonitorDefaults = (type: string): boolean => MONITOR_TYPES.has(type);

/** The types of F5's built-in monitors in /Common, which cannot be modified. */
const MONITORS: Readonly<Record<string, string>> = {
  http: 'http',
  https: 'https',
  http2: 'http2',
  tcp: 'tcp',
  tcp_half_open: 'tcp-half-open',
  'tcp-half-open': 'tcp-half-open',
  tcp_echo: 'tcp-echo',
  udp: 'udp',
  icmp: 'icmp',
  gateway_icmp: 'gateway-icmp',
  https_443: 'https',
  http_head_f5: 'http',
  https_head_f5: 'https',
  dns: 'dns',
  external: 'external',
  inband: 'inband',
};

/** The type of a built-in monitor by its path; undefined for any other. */
export const builtInMonitor = (path: string): string | undefined => builtIn(MONITORS, path);

/** The timers of the root tcp and fastL4 profiles. According to AS3's TCP_Profile, `f5-tcp-progressive` has the same. */
export const TIMERS = {
  tcp: { idleTimeout: '300', keepAliveInterval: '1800', resetOnTimeout: true, maxRetransmissions: 8 },
  fastl4: { idleTimeout: '300', keepAliveInterval: 'disabled', resetOnTimeout: true },
} as const;

/** F5's built-in profiles. `known` is set for those with the timers above. */
const PROFILES: Readonly<Record<string, { type: 'tcp' | 'fastl4'; known: boolean }>> = {
  tcp: { type: 'tcp', known: true },
  'f5-tcp-progressive': { type: 'tcp', known: true },
  ...Object.fromEntries(
    [
      'f5-tcp-lan',
      'f5-tcp-wan',
      'f5-tcp-mobile',
      'tcp-lan-optimized',
      'tcp-wan-optimized',
      'tcp-mobile-optimized',
      'tcp-cell-optimized',
      'tcp-legacy',
      'mptcp-mobile-optimized',
      'splitsession-default-tcp',
      'wom-tcp-lan-optimized',
      'wom-tcp-wan-optimized',
      'apm-forwarding-client-tcp',
      'apm-forwarding-server-tcp',
    ].map((name) => [name, { type: 'tcp' as const, known: false }]),
  ),
  fastL4: { type: 'fastl4', known: true },
  'full-acceleration': { type: 'fastl4', known: false },
  'security-fastL4': { type: 'fastl4', known: false },
  'apm-forwarding-fastL4': { type: 'fastl4', known: false },
};

export const builtInProfile = (path: string): { type: 'tcp' | 'fastl4'; known: boolean } | undefined => builtIn(PROFILES, path);

function builtIn<T>(table: Readonly<Record<string, T>>, path: string): T | undefined {
  const name = /^(?:\/Common\/)?([^/]+)$/.exec(path)?.[1];
  return name !== undefined && Object.hasOwn(table, name) ? table[name] : undefined;
}
