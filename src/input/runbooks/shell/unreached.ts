import { type Syntax, visitShell } from '../../../source/shell.js';
import { lazy } from '../../../model/memoize.js';
import { looksDisruptive } from '../commands/steps.js';
import { nodesOf } from '../hosts.js';
import type { FileSpan, RunbookContext } from '../runbook.js';
import { isLogging } from './effects.js';
import type { Script, Session, State } from './state.js';

const HAS_SUBSTITUTION = /[(`]|<</;

/** The functions in which a disruptive command was reached. */
function disruptiveFunctions({ session: { visited }, functions }: State): Set<string> {
  const names = new Set<string>();
  for (const [name, { body, script }] of functions)
    visitShell(body, (node) => {
      if (node.type === 'Command' && visited.has(node) && looksDisruptive(script.text.slice(node.pos, node.end))) names.add(name);
    });
  return names;
}

/** The disruptive commands that the simulated path did not reach. */
export function unreachedCommands(state: State): FileSpan[] {
  const { script, functions } = state;
  const { visited, scripts } = state.session;
  const spans: FileSpan[] = [];
  const disruptive = lazy(() => disruptiveFunctions(state));
  const isDisruptive = ({ name, pos, end }: Syntax.Command, text: string): boolean => {
    if (!name || /^(?:local|declare|return|exit)$/.test(name.value)) return false;
    if (!functions.has(name.value)) return !isLogging(state, text.slice(pos, end).split(/\s+/)) && looksDisruptive(text.slice(pos, end));
    const args = text.slice(name.end, end);
    // The commands of such a function were reached, but only through other calls. A quoted argument is a message.
    return disruptive().has(name.value) || (!/^\s*["']/.test(args) && looksDisruptive(args));
  };
  for (const { statements, text, locate } of new Set([script, ...scripts.values()]))
    for (const { command } of statements) {
      // A library has functions for other scripts too.
      if (command.type === 'Function' && text !== script.text && !visited.has(command.body)) continue;
      visitShell(command, (node) => {
        if (node.type === 'Command' && !visited.has(node) && isDisruptive(node, text))
          spans.push(locate({ start: node.pos, end: node.end }));
        return !/^(?:Command|TestCommand|Word)$/.test(node.type) || HAS_SUBSTITUTION.test(text.slice(node.pos, node.end));
      });
    }
  return spans;
}

/** Records all commands of a script, so that those which never run have a reading too. */
export function noteCommands({ statements, locate }: Script, unreached: readonly FileSpan[], context: RunbookContext): void {
  for (const at of unreached) context.noteRole(at, 'unreached');
  for (const statement of statements)
    visitShell(statement, (node) => {
      const role = node.type === 'Command' ? 'written' : node.type === 'While' && 'loop';
      if (role) context.noteRole(locate({ start: node.pos, end: node.end }), role);
      return !/^(?:Command|TestCommand|Word)$/.test(node.type);
    });
}

/** Whether the inventory has a node that no step has touched. */
export function leavesNodesOut({ changes, session: { context } }: State): boolean {
  return context.inventory !== undefined && nodesOf(context.inventory).some(({ name }) => !changes.has(name));
}

/** The loop without items that has kept a command from its nodes. A list of pods is often empty for good reason. */
export function emptyLoopAround({ session }: State, { file, start, end }: FileSpan): Session['emptyLoops'][number] | undefined {
  const command = session.scripts.get(file)?.text.slice(start, end) ?? '';
  if (/\b(?:delete(?! no)|scale|rollout)\b/.test(command)) return undefined;
  return session.emptyLoops.find(({ at }) => at.file === file && at.start <= start && end <= at.end);
}
