/** Many files that end in `.sh` are notes, whose lines a person pastes into shells on several hosts. */
import { lazy } from '../../../model/memoize.js';
import { lazyRegex } from '../../../model/regex.js';
import { fromPlatforms } from '../../../kubernetes/platforms/names.js';
import { hasUnknown, type Syntax } from '../../../source/shell.js';
import { resolveHost } from '../hosts.js';
import { report, spanOf, type State } from './state.js';

/** Whether the current command is a line of its own in the runbook itself. */
export function isTopLevel(state: State): boolean {
  const { script, at, session, caller, callStack } = state;
  if (caller || callStack.length > 0 || script !== session.scripts.values().next().value) return false;
  session.context.spend(at, script.statements.length / 50);
  return script.statements.some(({ pos, command }) => pos === at.start && command.type === 'Command' && command.redirects.length === 0);
}

/** A shell without a script: on a host, or as another user. False unless the following lines are taken to be typed into it. */
export function logIn(state: State, host: string | undefined): boolean {
  // As in `ssh -T git@github.com`.
  if (host?.includes('.') && !hasUnknown(host) && !resolveHost(state.session.context.inventory, host)) return false;
  if (!isTopLevel(state)) {
    if (state.session.scripts.size > 0 && !state.isTested)
      report(state, 'warning', 'what the operator does in this session is not simulated', 'describe it in a premortem: comment');
    return false;
  }
  state.logins = [...state.logins, state.hosts];
  if (host === undefined) return true;
  state.hosts = [host];
  report(
    state,
    'info',
    'the lines up to the next exit are assumed to be typed on this host',
    'otherwise mark this line with "# premortem: skip"',
  );
  return true;
}

/** Whether `exit` only leaves such a shell. */
export function logOut(state: State): boolean {
  if (state.logins.length === 0 || !isTopLevel(state)) return false;
  state.hosts = state.logins.at(-1);
  state.logins = state.logins.slice(0, -1);
  return true;
}

const DRAIN = /^(?:sudo )?kubectl drain (?:-\S+ )*([a-z][\w.-]*)(?:\s|$)/i;
const UNCORDON = /^(?:sudo )?kubectl uncordon /;
const upgradeCommands = lazy(() => fromPlatforms(({ setupTool }) => setupTool && [setupTool.upgradeFirst, setupTool.upgradeOthers]));
const actsOnHostPattern = lazyRegex`^(?:sudo )?(?:systemctl restart kubelet|${upgradeCommands}|reboot)\b|&& (?:sudo )?systemctl restart kubelet`;

/**
 * Notes without ssh may have a part for each node, which drains that node and then restarts it.
 * This gives the first statement of each part and its node, if there are several.
 */
export function partsByNode(text: string, statements: readonly Syntax.Statement[]): Map<Syntax.Statement, string> {
  const parts: { start: number; node: string; acts: boolean }[] = [];
  let next = 0;
  for (const [index, { pos, end }] of /^[^#\n]*\bssh\b/m.test(text) ? [] : statements.entries()) {
    const line = text.slice(pos, end);
    const node = DRAIN.exec(line)?.[1];
    const last = parts.at(-1);
    if (node !== undefined && node !== last?.node) parts.push({ start: last && next <= last.start ? index : next, node, acts: false });
    else if (UNCORDON.test(line)) next = index + 1;
    else if (last && actsOnHostPattern().test(line)) last.acts = true;
  }
  const isNotes = parts.length > 1 && parts.every(({ acts }) => acts);
  return new Map(isNotes ? parts.map(({ start, node }) => [statements[start]!, node]) : []);
}

export function enterPart(state: State, statement: Syntax.Statement, node: string): void {
  state.hosts = [node];
  const advice = 'otherwise describe the lines in premortem: comments';
  report(state, 'info', `the lines from here on are assumed to be typed on ${node}, which they drain`, advice, spanOf(state, statement));
}
