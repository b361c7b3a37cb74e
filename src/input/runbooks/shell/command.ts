/** Simple commands. */
import { isAppend, type Syntax } from '../../../source/shell.js';
import { markCommand } from '../secrets.js';
import { assign, assignInPlace, declare, DECLARATIONS } from './assignments.js';
import { dispatch } from './dispatch.js';
import { afterWriting } from './effects.js';
import { expandWords } from './expand.js';
import { withoutAssumedDates } from './footprints.js';
import { noteExports, recordInvocation } from './invocations.js';
import { redirected } from './redirections.js';
import { print, spanOf, type State, type Status, textOf, UNKNOWN_OUTPUT } from './state.js';
import { scalarOf } from './variables.js';
import { inputOf } from './streams.js';
import { reportTruncation } from './truncation.js';
import { isSystemPath } from '../footprints/node-paths.js';

/** A command that a function received as its arguments is reported where the function is called. */
const FORWARDS_ARGUMENTS = /\$\{?[@*]|^eval\s|^"?\$\{?\w+\}?"?$|^ssh\s.*\s"?\$\{?\w+\}?"?$|\s"\$\{?(?:cmd|command)\}?"$/;

const SUBSTITUTES = /\$\((?!\()|`/;

export function runCommand(state: State, node: Syntax.Command): Status {
  state.at = state.caller && FORWARDS_ARGUMENTS.test(textOf(state, node)) ? state.caller : spanOf(state, node);
  state.session.context.interpreted(spanOf(state, node));
  const assignments = node.prefix.filter((item) => item.type === 'Assignment');
  if (!node.name) {
    for (const assignment of assignments) assignInPlace(state, assignment);
    // `$(< file)` prints the file.
    if (assignments.length === 0)
      return redirected(state, node.redirects, (writes) =>
        afterWriting(state, writes, () => print(state, node.redirects[0]?.operator === '<' ? (inputOf(state) ?? UNKNOWN_OUTPUT) : '')),
      );
    return SUBSTITUTES.test(textOf(state, node)) ? state.status : 0;
  }
  if (DECLARATIONS.has(node.name.value)) {
    noteExports(state, textOf(state, node));
    return declare(state, node.name.value, node.args);
  }
  const words = withoutAssumedDates(state, expandWords(state, [node.name, ...node.args]), textOf(state, node));
  if (state.jump?.cause) return 1;
  // Without a command name, the status is that of the last substitution (bash(1), SIMPLE COMMAND EXPANSION).
  if (words.length === 0 && SUBSTITUTES.test(node.name.text)) return state.status;
  state.commandText = textOf(state, node);
  if (node.redirects.length > 0) reportTruncation(state, node);
  const before = assignments.map(({ name }) => [name, state.variables.get(name)] as const);
  const run = (opened: readonly string[], replaced: readonly string[]): Status => {
    const writes = opened.filter(isSystemPath);
    for (const assignment of assignments) assign(state, assignment);
    const environment = Object.fromEntries(assignments.map(({ name }) => [name, scalarOf(state, name) ?? '']));
    const appends =
      writes.length > 0 && node.redirects.some((item) => item.type === 'Redirect' && isAppend(item.operator, item.descriptor));
    const input = inputOf(state);
    const command = { words, environment, writes, ...(appends && { appends }), ...(input !== undefined && { input }) };
    markCommand(state.session.context, command);
    recordInvocation(state, command, replaced);
    const others = opened.filter((path) => !writes.includes(path));
    return afterWriting(state, others, () => dispatch(state, command));
  };
  const status = redirected(state, node.redirects, run, words.length === 1 && words[0] === 'exec');
  for (const [name, value] of before) {
    if (value === undefined) state.variables.delete(name);
    else state.variables.set(name, value);
  }
  return status;
}
