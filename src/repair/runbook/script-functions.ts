/** The functions at the top of a generated script. */
import { shellWord } from '../../model/shell-words.js';
import { type Command, isPerNode } from '../../kubernetes/platforms/command.js';
import { oneLine, withWords } from '../../procedure/shell.js';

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
