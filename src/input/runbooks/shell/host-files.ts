/** What a script writes on one host is not on the next. Between ssh sessions, such a file is kept under `HOST:PATH`. */
import { spender, type State } from './state.js';

type Files = State['written'];

/** The files that a session on a host starts with. Local files stay visible, because they may have been copied there. */
export function filesOn(state: State, host: string): Files {
  const { written } = state;
  spender(state)(written.size / 50);
  const own = [...written].flatMap(([key, text]) => (key.startsWith(`${host}:`) ? [[key.slice(host.length + 1), text] as const] : []));
  return own.length === 0 ? written : new Map([...written, ...own]);
}

/** The files outside a session, which began with `first` and ended with `last`. */
export function filesAfterLeaving(host: string, outer: Files, first: Files, last: Files): Files {
  if (first === last) return outer;
  const changed = [...last].filter(([path, text]) => first.get(path) !== text && !path.startsWith('/dev/fd/'));
  // A jump host passes scripts on to other hosts.
  return new Map([...outer, ...changed.map(([path, text]) => [/:|\.sh$/.test(path) ? path : `${host}:${path}`, text] as const)]);
}
