import { isSelectorString } from '../kubernetes/selector.js';
import { CommandError, quoted } from '../model/command-error.js';

/** The resource type as `kubectl get nodes -o name` prints it, with its plural and its short name. */
const TYPE_PREFIX = /^(?:nodes?|no)\//i;

/** The name in an argument such as `worker-1` or `node/worker-1`. Throws a CommandError if it is empty, as after an unset variable. */
export function nodeNameOf(word: string): string {
  const name = word.replace(TYPE_PREFIX, '');
  if (name.trim() !== '') return name;
  const folder = name === word ? '' : `; for a folder, write ./${word.trim()}`;
  throw new CommandError('the node name is empty', `check that the shell variable is set${folder}`);
}

export function checkSelector(selector: string | undefined): void {
  if (selector !== undefined && !isSelectorString(selector))
    throw new CommandError(`--selector takes a label selector such as pool=general, not ${quoted(selector)}`);
}
