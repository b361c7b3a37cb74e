import { milliseconds } from '../../model/duration.js';
import type { LoadBalancerDocument } from '../../generated/documents.js';
import type { Given } from '../../read/fragment.js';
import type { Notes } from '../../read/notes.js';
import { argument, type Directive } from './config.js';
import { asDuration } from './time.js';

/** Defaults of an upstream `server` (ngx_stream_upstream_module). */
const MAX_FAILS = 1;
const FAIL_TIMEOUT = '10s';

/** The passive health check settings. If servers differ, the one that is skipped least wins. Undefined if none sets them. */
export function passiveOf(servers: readonly Directive[], notes: Notes): Given<NonNullable<LoadBalancerDocument['passive']>> | undefined {
  const declared = servers.flatMap((server) => {
    const [fails, timeout] = ['max_fails=', 'fail_timeout='].map((name) => valueOf(server, name));
    if (!fails && !timeout) return [];
    const maxFails = fails && /^\d{1,6}$/.test(fails.value) ? Number(fails.value) : MAX_FAILS;
    return [{ value: { maxFails, failTimeout: asDuration(timeout, notes)?.value ?? FAIL_TIMEOUT }, place: (fails ?? timeout)!.place }];
  });
  const skipTime = ({ value }: (typeof declared)[number]) => (value.maxFails === 0 ? 0 : milliseconds(value.failTimeout)!);
  return declared.sort((a, b) => skipTime(a) - skipTime(b) || b.value.maxFails - a.value.maxFails)[0];
}

function valueOf(server: Directive, name: string): Given<string> | undefined {
  const index = server.args.findIndex((arg, at) => at > 0 && arg.startsWith(name));
  const given = index < 0 ? undefined : argument(server, index);
  return given && { ...given, value: given.value.slice(name.length) };
}
