import { identified } from '../../../model/wording.js';
import type { Notes } from '../../../input/read/notes.js';
import type { Directive } from './config.js';

/**
 * Stream directives that are read elsewhere, or that do not affect routing, connection lifetime or health checks
 * (https://nginx.org/en/docs/stream/).
 */
export const KNOWN =
  /^(?:server|upstream|map|include|listen|log_format|access_log|error_log|open_log_file_cache|preread_\w+|proxy_(?:pass|timeout|connect_timeout|next_upstream\w*|socket_keepalive|protocol\w*|buffer_size|ssl\w*|bind|upload_rate|download_rate)|resolver\w*|ssl_\w+|status_zone|tcp_nodelay|variables_hash_\w+|server_name\w*|zone|state|hash|least_conn|least_time|random|set|geo|split_clients|geoip\w*|js_\w+|limit_conn_zone|limit_conn_log_level|limit_conn_status|real_ip\w*|set_real_ip_from|allow|stub|hostnames|default|volatile|map_hash_\w+|keyval\w*|zone_sync\w*|mqtt\w*)$/;

/** Parameters of a `server` in an upstream (ngx_stream_upstream_module). */
export const SERVER_PARAMETER = /^(?:backup|down|resolve|(?:weight|max_fails|fail_timeout|max_conns|slow_start|service|route)=.*)$/;

/** Notes the directives that are not simulated. A `map` holds values, so it is not searched. */
export function remarksOn(block: readonly Directive[], notes: Notes): void {
  const risk = 'may refuse or close connections';
  for (const { name, place, body } of block) {
    if (name === 'health_check')
      notes.ignore('health_check', place.pointer, place, {
        one: () => identified('the active health check is not simulated: only passive checks are assumed', 'active-check'),
        many: (count) =>
          identified(`${count} active health checks are not simulated: only passive checks are assumed`, 'active-checks', count),
        label: 'not simulated',
      });
    else if (/^(?:deny|limit_conn|return|proxy_half_close|proxy_requests|proxy_responses)$/.test(name))
      notes.ignore('rules', name, place, {
        one: (one) => identified(`${one} is not simulated: it ${risk}`, 'risky-keyword', one),
        many: (count, list) => identified(`${count} directives are not simulated (${list}): they ${risk}`, 'risky-directives', count, list),
        label: 'not simulated',
      });
    else if (!KNOWN.test(name))
      notes.ignore('unknown', name.slice(0, 40), place, {
        one: (one) => identified(`${one} is not simulated`, 'unsimulated-keyword', one),
        many: (count, list) => identified(`${count} directives are not simulated: ${list}`, 'unsimulated-directives', count, list),
        label: 'not simulated',
      });
    if (name === 'server' || name === 'upstream') remarksOn(body, notes);
  }
}
