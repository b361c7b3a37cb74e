/** ssh passes no variable to the remote shell, so quoted text loses those of the script (ssh(1), ENVIRONMENT; ShellCheck SC2087). */
import type { State } from './state.js';

/** A login or its profile may set these on the other host too. */
const OF_ANY_SESSION =
  /^(?:PATH|HOME|USER|LOGNAME|HOSTNAME|PWD|SHELL|TERM|LANG|IFS|KUBECONFIG|(?:LC|SSH|BASH|ETCDCTL)_\w+|\w+_(?:proxy|PROXY)|\W.*)$/;

/** Reports a variable that only the calling shell has. False for any other, and if the remote text may set it. */
export function staysBehind(state: State, name: string): boolean {
  const { callerVariables, script, session, at } = state;
  if (!callerVariables?.has(name) || OF_ANY_SESSION.test(name) || script.assigned.has(name) || session.maybeSet.has('*')) return false;
  const message = `$${name} is empty on the remote host, because a quoted here-document or command does not pass the variables of the script`;
  const repair = `set ${name} in the remote command, or remove the quotes so that the script expands it`;
  if (!state.fails) state.problems.push({ at, severity: 'warning', message, advice: '', repair });
  return true;
}
