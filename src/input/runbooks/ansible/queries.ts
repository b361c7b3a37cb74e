/** Answers what a playbook asks the cluster through lookups, and lists the nodes that a query may print. */
import { jsonOrUndefined } from '../../../model/values.js';
import { hasUnknown } from '../../../source/shell.js';
import { isReadOnlyCommand } from '../commands/steps.js';
import { nodesOf } from '../hosts.js';
import type { FileSpan } from '../runbook.js';
import { quote } from './jinja/filters.js';
import { listOf, type Mapping, mappingOf, Selection, textOf } from './jinja/values.js';
import type { Run } from './state.js';

function outputOf({ shell, shellProblems }: Run, text: string, at: FileSpan): string | undefined {
  if (hasUnknown(text) || !text.includes('kubectl ') || !isReadOnlyCommand(text)) return undefined;
  const reported = shellProblems.length;
  const { stdout } = shell.run({ text, at, locate: () => at, isolated: true });
  shellProblems.splice(reported);
  return stdout.trimEnd();
}

/** The `pipe` and `lines` lookups for kubectl, and the `k8s` lookup for nodes. Undefined if the result is unknown. */
export function clusterLookup(
  run: Run,
  plugin: string,
  [term]: readonly unknown[],
  options: Mapping,
  at: FileSpan,
): readonly unknown[] | undefined {
  if (plugin !== 'k8s') {
    const output = outputOf(run, textOf(term), at);
    if (output === undefined || hasUnknown(output)) return undefined;
    return plugin === 'pipe' ? [output] : output.split('\n').filter(Boolean);
  }
  const { kind, resource_name: name, label_selector: selector, api_version: version = 'v1' } = options;
  if (textOf(kind).toLowerCase() !== 'node' || version !== 'v1') return undefined;
  const words = [...listOf(name), ...(selector === undefined ? [] : ['-l', selector])].map(textOf).map(quote);
  const found = jsonOrUndefined(outputOf(run, `kubectl get nodes ${words.join(' ')} -o json`, at) ?? '');
  return found === undefined ? undefined : listOf(mappingOf(found)['items'] ?? found);
}

/** The lines of a command that prints the names of nodes, if it chooses them by anything but their labels and roles. */
export function nodeSelection({ context }: Run, command: string, name: string): Selection | undefined {
  const printsNames = /\.metadata\.name\W*$|print \$1\W*$/.test(command);
  const isNarrowed = / -l|--selector|labels|master|control|worker|agent|\b(?:head|tail|sort|tac)\b|[;&]|\n./.test(command);
  if (!context.inventory || !/^\S*kubectl (?:--\S+ )*get (?:nodes?|no) [^|]*\|/.test(command) || !printsNames || isNarrowed)
    return undefined;
  return new Selection(
    name,
    nodesOf(context.inventory)
      .map((node) => node.name)
      .sort(),
  );
}
