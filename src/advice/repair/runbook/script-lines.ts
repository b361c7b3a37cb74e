/** Commands as lines of a generated script, which exits when one of them fails. */
import { appliances } from '../../../kubernetes/balancers/vendors.js';
import type { Appliance } from '../../../kubernetes/balancers/vendor.js';
import { type Command, isPerNode } from '../../../kubernetes/platforms/command.js';
import { lazy } from '../../../model/memoize.js';
import { shellWord } from '../../../model/shell-words.js';
import { INTERVAL, oneLine, remoteWords, statement, withWords, type Words } from '../../../kubernetes/procedure/shell.js';
import { directive } from './directive.js';

/** Keeps `lint` from simulating what is no step of the plan. */
export const SKIP = '# premortem: skip';

/** Hides all statements of a function from `lint`, for which it then succeeds. */
export const unread = (body: string): string[] => [SKIP, '{', ...body.split('\n').map((line) => `  ${line}`), '}'];

export function definition(name: string, comment: string, body: readonly string[]): string[] {
  return ['', `# ${comment}.`, `${name}() {`, ...body.map((line) => `  ${line}`), '}'];
}

export function helperFunction(command: Command): string[] {
  const { title, text, helper, isPlaceholder } = command;
  const body = withWords(text, { node: '"$1"', address: '', oldBootIds: '${boot_id:-} ${boot_ids[*]:-}' });
  const comment = oneLine(withWords(title, { node: 'the node $1', address: '' }));
  return definition(helper!, comment, isPlaceholder ? [body] : unread(body));
}

export const helperCall = (command: Command, node: string): string => (isPerNode(command) ? `${command.helper} ${node}` : command.helper!);

export const pendingFunction = (file: string): string[] =>
  definition(
    'is_pending',
    `Whether the step $1 is still to be done for any of $2. To start from the beginning, delete ${file}*`,
    unread(`for name in $2; do grep -qxF -- "$1 $name" ${shellWord(file)} || return 0; done
echo "Skipping $1 for $2: done according to ${file}" >&2
return 1`),
  );

export interface ScriptStyle extends Words {
  /** The node in a `premortem:` comment. */
  readonly declaredNode: string;
}

/** The variable with the address of an appliance. The script stops if it is not set. */
export const requiredVariable = ({ variable, maker }: Appliance): string =>
  `"\${${variable.toUpperCase()}:?set ${variable.toUpperCase()} to the ssh destination of the ${maker}}"`;

/** How long a script waits for the operator, in seconds. Our own choice, stated in docs/reference/fix.md. */
export const PROMPT_TIMEOUT = 4 * 3600;

/** `retry` pauses between two attempts, and exits once the time of `set_timeout` is over. */
export const RETRY = `set_timeout() { deadline=$(($(date +%s) + $1)); }
retry() { [ "$(date +%s)" -lt "$deadline" ] || { echo "Timed out: $1" >&2; exit 1; }; sleep ${INTERVAL}; }`;

/** The definitions that generated lines use, and the commands that need each. */
export const prelude = lazy((): readonly (readonly [(command: Command) => boolean, string])[] => [
  ...appliances().map((one) => [({ appliance }: Command) => appliance === one, `: ${requiredVariable(one)}`] as const),
  [({ timeout }) => timeout !== undefined, RETRY],
  [({ manual }) => manual === true, `by_hand() { read -r -t ${PROMPT_TIMEOUT} -p "$1. Then press Enter. "; }`],
]);

/** A title or a hint as one word, in which the node is expanded. */
export function message(text: string, { node }: Words): string {
  const quoted = oneLine(text).replace(/["$`\\]/g, '\\$&');
  const name = /^"\$(?:\w+|\{\w+\})"$|^[\w.-]+$/.test(node) ? node.replaceAll('"', '').replace(/^\$(\w+)/, '$${$1}') : `"${node}"`;
  return `"${withWords(quoted, { node: name, address: name })}"`;
}

/** What the operator is asked to do, as one word. */
export const promptText = ({ title, text }: Command, words: Words): string => message(text === '' ? title : `${title}: ${text}`, words);

/** The command as one statement that does not wait. */
export function simpleLine(command: Command, style: ScriptStyle): string {
  if (command.manual) return `echo ${message(`Do by hand: ${command.title}`, style)} >&2`;
  if (command.helper !== undefined) return helperCall(command, style.node);
  if (!command.appliance) return statement(command, style);
  const destination = `"$${command.appliance.variable.toUpperCase()}"`;
  return `${style.ssh(destination)} ${remoteWords(command.text)}`;
}

function waitLines(command: Command, timeout: number, style: ScriptStyle): string[] {
  const check = simpleLine(command, style);
  if (!command.mayTimeOut) return [`set_timeout ${timeout}`, `until ${check}; do retry ${message(command.title, style)}; done`];
  return [
    `deadline=$(($(date +%s) + ${timeout}))`,
    `until ${check}; do`,
    '  [ "$(date +%s)" -lt "$deadline" ] || break',
    `  sleep ${INTERVAL}`,
    'done',
  ];
}

/** The `premortem:` comment that a command needs, if any. */
export function commentLines(command: Command, { declaredNode }: ScriptStyle): string[] {
  if (command.declares) return [directive(command.declares, isPerNode(command) ? [declaredNode] : [])];
  return command.isPrecaution && command.helper === undefined ? [SKIP] : [];
}

export function scriptLines(command: Command, style: ScriptStyle): string[] {
  const { declares, manual, timeout } = command;
  const comment = commentLines(command, style);
  if (manual) return [...comment, `by_hand ${promptText(command, style)}`];
  if (timeout !== undefined) return [...comment, ...waitLines(command, timeout, style)];
  const line = simpleLine(command, style);
  // `set -e` disregards a failure before `&&`, and a plan's command may have several lines.
  const isList = command.host === undefined && line.includes('&&') && !command.disconnects && !command.isTyped;
  return [...comment, isList || (declares && line.includes('\n')) ? `{ ${line}\n} || exit 1` : line];
}

/** Sets the commands that run when the script exits, or removes them. */
export const trapLine = (rollback: readonly string[]): string =>
  rollback.length === 0 ? 'trap - EXIT' : `trap ${shellWord([...(rollback.length > 1 ? ['set +e'] : []), ...rollback].join('; '))} EXIT`;

export const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
