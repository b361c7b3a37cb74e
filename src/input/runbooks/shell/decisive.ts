/** Distinguishes the values that decide what a command disrupts from others, such as a resource group or an image. */
import type { Inventory } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { lazyRegex, lazyRegexWith } from '../../../model/regex.js';
import { fromPlatforms } from '../../../kubernetes/platforms/names.js';
import { formatCommand, hasUnknown, replaceUnknown, type SimpleCommand, unknownNames, unknownValue } from '../../../source/shell.js';
import { parseCommand } from '../commands/parse.js';
import { traitsOf } from '../commands/programs.js';
import { kubectlOptions } from '../cluster/kubectl-get.js';

const configOptions = lazy(() => fromPlatforms(({ commands }) => commands?.nodeApi?.configOption));
/** Options of a node API's client, whose effect lists them all. */
const irrelevantPattern = lazyRegex`^(?:image|from|${configOptions}|endpoints|context|cluster|timeout|wait-timeout)$`;

/** The parts of a recognized command that select its targets and actions. An unknown version is reported with the plan. */
export function decisiveValues(command: SimpleCommand): string {
  const { words } = command;
  const { calls } = parseCommand(formatCommand(command));
  const versions = calls.flatMap(({ unknownVersion }) => unknownNames(unknownVersion ?? ''));
  const effects = JSON.stringify(
    calls.map(({ effect }) => effect),
    (key, value: unknown) => (irrelevantPattern().test(key) ? undefined : value),
  );
  const isValue = (word: string, index: number): boolean => /^-[\w-]+=/.test(word) || /^-[\w-]+$/.test(words[index - 1] ?? '');
  const isClusterName = (index: number): boolean =>
    /^clusters? (?:upgrade|resize)$/.test(words.slice(Math.max(0, index - 2), index).join(' '));
  // Any other word may turn out to be an option or a target.
  const text = [...words.filter((word, index) => !isValue(word, index) && !isClusterName(index)), effects].join(' ');
  return replaceUnknown(text, (name) => (versions.includes(name) ? '' : unknownValue(name)));
}

/** Whether a command scales, restarts or deletes workloads where the inventory has none, so that their names cannot matter. */
export function missesAllWorkloads({ words }: SimpleCommand, inventory: Inventory | undefined): boolean {
  if (!inventory || !traitsOf(words[0]!).isKubectl) return false;
  const { operands, value, has } = kubectlOptions(words.slice(1));
  if (/^delete jobs?(?:[ /]|$)/.test(operands.join(' ')))
    return inventory.workloads.every(({ kind }) => kind !== undefined && kind !== 'Job');
  if (!/^(?:scale|rollout restart|delete (?:po|pods?))\b/.test(operands.join(' '))) return false;
  const namespace = value('n', 'namespace');
  if (namespace === undefined || hasUnknown(namespace) || has('A', 'all-namespaces'))
    return inventory.workloads.length === 0 && !inventory.dns;
  return namespace !== 'kube-system' && inventory.workloads.every((workload) => (workload.namespace ?? 'default') !== namespace);
}

/** Options that say where the cluster is, and not what happens to it. */
const accountPattern = lazyRegexWith(
  'g',
)`(?<= )(?:-g|--(?:resource-group|cluster(?:-name)?|region|zone|location|project|profile|subscription|kubeconfig|context|${configOptions}))[ =]\S+`;

export const withoutAccount = (line: string): string =>
  traitsOf(line.split(' ', 1)[0]!).actsRemotely && hasUnknown(line.replaceAll(accountPattern(), ''))
    ? line.replaceAll(accountPattern(), '')
    : line;
