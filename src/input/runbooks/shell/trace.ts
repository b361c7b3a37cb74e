/** Records what a script runs, for the check that a translation of it is complete. */
import type { SimpleCommand, Syntax } from '../../../source/shell.js';
import type { TracedCall } from '../runbook.js';
import { type Executable, spanOf, type State } from './state.js';

/** Every command on a host is generated with a plain `sudo`. */
export function callOf({ words, environment }: SimpleCommand, host: string | undefined): TracedCall {
  const own = words[0] === 'sudo' && !words[1]?.startsWith('-') ? words.slice(1) : words;
  return { words: [...Object.entries(environment).map(([name, value]) => `${name}=${value}`), ...own], host };
}

/** These only print, or serve the script's own variables, which a translation has expanded. */
const LEAVES_NO_TRACE = /^(?:echo|printf|set|shift|true|:|return|exit|source|\.)$/;
/** The words of ssh before its command, if they name nothing but the host. */
const PLAIN_SSH = /^ssh (?:-[ntTq]+ )*[^-@\s][^@\s]* [^-]/;

export function traceCommand({ session, at, hosts }: State, command: SimpleCommand): void {
  const { trace } = session.context;
  if (!trace) return;
  const call = callOf(command, hosts?.[0]);
  const text = call.words.join(' ');
  // The commands that these run are traced themselves.
  if (PLAIN_SSH.test(text) || /^(?:ba)?sh -c /.test(text) || LEAVES_NO_TRACE.test(call.words[0] ?? ':')) return;
  trace({ at, ...call });
}

const CONSTRUCTS: Partial<Record<Executable['type'], string>> = {
  If: 'a condition',
  Case: 'a condition',
  TestCommand: 'a condition',
  While: 'a loop that waits or reads',
  Select: 'a prompt',
  Redirected: 'a redirection',
  Coproc: 'a background command',
};

function constructOf(node: Executable, text: string): string | undefined {
  if (node.type === 'Statement') return node.background ? 'a background command' : undefined;
  if (node.type === 'Pipeline') return node.commands.length > 1 ? 'a pipeline' : undefined;
  if (node.type === 'AndOr') return text.slice(node.pos, node.end).includes('||') ? 'the handling of a failure' : undefined;
  if (node.type !== 'Command') return CONSTRUCTS[node.type];
  const { redirects, name }: Syntax.Command = node;
  return redirects.length > 0 ? 'a redirection' : name?.value === 'export' ? 'an exported variable' : undefined;
}

/** A plan has no conditions, pipes or redirections. */
export function traceSyntax(state: State, node: Executable): void {
  const { trace } = state.session.context;
  const isDeclared = trace && node.type === 'Statement' && state.script.directives.has(node);
  const obstacle = trace && (isDeclared ? 'a command that a premortem: comment stands for' : constructOf(node, state.script.text));
  if (obstacle) trace({ at: spanOf(state, node), obstacle });
}
