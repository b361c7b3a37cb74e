import { EFFECT, type Unsimulated } from '../../../input/read/balancers/unsimulated.js';
import type { Route } from './balancer.js';
import { argument, type Directive } from './config.js';
import { KNOWN, SERVER_PARAMETER } from './remarks.js';

/** The directives of one route that could change the result and are not simulated (for `proxy_*`, see ngx_stream_proxy_module). */
export function unsimulatedOf({ server, upstream, stream = [] }: Route): Unsimulated[] {
  const own = [...(server?.body ?? []), ...(upstream?.body ?? [])];
  const overridden = new Set(['server', 'upstream', 'include', 'match', ...own.map(({ name }) => name)]);
  const members = (upstream?.body ?? []).filter(({ name }) => name === 'server');
  const directives = [...own, ...stream.filter(({ name }) => !overridden.has(name))].flatMap((directive) => {
    const effect = effectOf(directive);
    return effect === undefined ? [] : [{ setting: directive.name, effect, place: directive.place }];
  });
  return [...directives, ...members.flatMap(ofMember)];
}

function effectOf({ name, args: [value = ''] }: Directive): string | undefined {
  switch (name) {
    case 'health_check':
    case 'health_check_timeout':
      return EFFECT.health;
    case 'limit_conn':
    case 'return':
      return EFFECT.refuses;
    case 'proxy_half_close':
    case 'proxy_session_drop':
      return value === 'on' ? 'it changes when connections are closed' : undefined;
    case 'proxy_next_upstream_tries':
      return /^\d+$/.test(value) ? undefined : EFFECT.unreadable;
    case 'include':
    case 'state':
      return 'the file that it names is not read into this block';
    // An access list is the same before and during maintenance; the other two apply to UDP.
    case 'deny':
    case 'proxy_requests':
    case 'proxy_responses':
      return undefined;
    default:
      return KNOWN.test(name) ? undefined : EFFECT.unknown;
  }
}

function ofMember(member: Directive): Unsimulated[] {
  return member.args.flatMap((parameter, index) => {
    const limits = /^max_conns=[1-9]/.test(parameter);
    if (index === 0 || (SERVER_PARAMETER.test(parameter) && !limits)) return [];
    return [{ setting: parameter.split('=')[0]!, effect: limits ? EFFECT.refuses : EFFECT.unknown, place: argument(member, index)!.place }];
  });
}
