/** Simple commands and redirections. */
import { isAppend, isOutputFile, type Syntax } from '../../source/shell.js';
import { isSystemPath } from '../commands/node-paths.js';
import { markCommand } from '../secrets.js';
import { assign, assignInPlace, declare, DECLARATIONS } from './assignments.js';
import { dispatch } from './dispatch.js';
import { reportUnclosed } from './early-ends.js';
import { afterWriting } from './effects.js';
import { expandText, expandWords } from './expand.js';
import { descriptorVariable } from './input.js';
import { pathIn, readFile } from './script.js';
import { bounded, observe, print, scoped, spanOf, type State, type Status, textOf, UNKNOWN_OUTPUT } from './state.js';
import { scalarOf } from './variables.js';
import { resolveHost } from '../hosts.js';

function inputOf(state: State, redirect: Syntax.Redirection): string {
  if (redirect.type === 'HereDoc') {
    const { body, delimiter } = redirect;
    if (!redirect.closing) reportUnclosed(state, redirect);
    if (delimiter?.quoted) return body.text;
    return expandText(state, { parts: body.parts, value: body.text.replaceAll(/\\([$`\\])/g, '$1') });
  }
  const target = redirect.target ? expandText(state, redirect.target) : '';
  return redirect.type === 'HereString' ? `${target}\n` : (readFile(state, target) ?? UNKNOWN_OUTPUT);
}

/** Bash connects to a host for a redirection to `/dev/tcp/HOST/PORT`, which scripts use to see whether it is up. */
function connects(state: State, redirect: Syntax.Redirection): boolean {
  if (redirect.type !== 'Redirect' || !redirect.target?.value.startsWith('/dev/tcp/')) return true;
  const node = resolveHost(state.session.context.inventory, expandText(state, redirect.target).split('/')[3]!);
  return node === undefined || observe(state, 'host-up', node);
}

/** Runs something with its input and output redirected. It is given the system files that it writes. */
export function redirected(state: State, redirects: readonly Syntax.Redirection[], run: (writes: readonly string[]) => Status): Status {
  if (redirects.length === 0) return run([]);
  if (!redirects.every((redirect) => connects(state, redirect))) return 1;
  const streams: Partial<State> = {};
  let file: { path: string; before: string } | undefined;
  const writes: string[] = [];
  let borrowed: string | undefined;
  for (const redirect of redirects) {
    const descriptor = redirect.descriptor?.type === 'FileDescriptor' ? redirect.descriptor.value : undefined;
    if (redirect.operator === '<&') {
      borrowed = descriptorVariable(redirect.target?.value ?? '');
      streams.stdin = scalarOf(state, borrowed);
    } else if (redirect.type !== 'Redirect' || redirect.operator.startsWith('<')) {
      if (descriptor) state.variables.set(descriptorVariable(descriptor), inputOf(state, redirect));
      else streams.stdin = inputOf(state, redirect);
    } else if (redirect.target) {
      const path = expandText(state, redirect.target);
      const located = state.directory.startsWith('/') && /^[\w.]/.test(path) ? pathIn(state.directory, path) : path;
      if (isOutputFile(redirect.operator, path) && isSystemPath(located)) writes.push(located);
      if ((descriptor ?? 1) !== 1) continue;
      streams.stdout = '';
      if (isOutputFile(redirect.operator, path))
        file = { path, before: (redirect.operator.endsWith('>>') && state.written.get(path)) || '' };
    }
  }
  return scoped(state, streams, () => {
    const status = run(writes);
    state.session.context.spend(state.at, state.written.size / 10);
    if (file) state.written = new Map(state.written).set(file.path, file.before + bounded(state, state.stdout));
    if (borrowed && state.stdin !== undefined) state.variables.set(borrowed, state.stdin);
    return status;
  });
}

/** A command that a function received as its arguments is reported where the function is called. */
const FORWARDS_ARGUMENTS = /\$\{?[@*]|^eval\s|^"?\$\{?\w+\}?"?$|^ssh\s.*\s"?\$\{?\w+\}?"?$|\s"\$\{?(?:cmd|command)\}?"$/;

export function runCommand(state: State, node: Syntax.Command): Status {
  state.at = state.caller && FORWARDS_ARGUMENTS.test(textOf(state, node)) ? state.caller : spanOf(state, node);
  state.session.context.interpreted(spanOf(state, node));
  const assignments = node.prefix.filter((item) => item.type === 'Assignment');
  if (!node.name) {
    for (const assignment of assignments) assignInPlace(state, assignment);
    // `$(< file)` prints the file.
    if (assignments.length === 0)
      return redirected(state, node.redirects, (writes) =>
        afterWriting(state, writes, () => print(state, node.redirects[0]?.operator === '<' ? state.stdin! : '')),
      );
    return /\$\((?!\()|`/.test(textOf(state, node)) ? state.status : 0;
  }
  if (DECLARATIONS.has(node.name.value)) return declare(state, node.name.value, node.args);
  const words = expandWords(state, [node.name, ...node.args]);
  if (state.jump?.cause) return 1;
  state.commandText = textOf(state, node);
  const before = assignments.map(({ name }) => [name, state.variables.get(name)] as const);
  const status = redirected(state, node.redirects, (writes) => {
    for (const assignment of assignments) assign(state, assignment);
    const environment = Object.fromEntries(assignments.map(({ name }) => [name, scalarOf(state, name) ?? '']));
    const appends =
      writes.length > 0 && node.redirects.some((item) => item.type === 'Redirect' && isAppend(item.operator, item.descriptor));
    const command = { words, environment, writes, ...(appends && { appends }), ...(state.stdin !== undefined && { input: state.stdin }) };
    markCommand(state.session.context, command);
    return dispatch(state, command);
  });
  for (const [name, value] of before) {
    if (value === undefined) state.variables.delete(name);
    else state.variables.set(name, value);
  }
  return status;
}
