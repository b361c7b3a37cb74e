/** Queries of managed clusters, as far as the inventory can answer them: the version, and the names of the node pools. */
import { type Inventory, isControlPlane } from '../../../model/inventory.js';
import { lookUp } from '../../../model/values.js';
import { attempt, giveUp, joinLines, known } from '../text/evaluation.js';
import { asText } from '../text/fields.js';
import { valuesAt } from '../text/jsonpath.js';
import { parseArguments } from '../commands/flags.js';
import { EVERY, hasNodeChanges, isOutdated } from './outdated.js';
import { outcome, type Queries } from './view.js';

export function poolNames({ nodes }: Inventory, labels: readonly string[]): string[] {
  const workers = nodes.filter((node) => !isControlPlane(node));
  const names = workers.map((node) => labels.map((label) => node.labels?.[label]).find(Boolean) ?? giveUp());
  return names.length === 0 ? giveUp() : [...new Set(names)].sort();
}

export const versionPart = ({ kubernetesVersion = '' }: Inventory, pattern: RegExp): string =>
  pattern.exec(kubernetesVersion)?.[0] ?? giveUp();

/** Only JMESPath expressions that consist of fields, indexes and projections. */
function select(root: unknown, query: string): unknown {
  const path = /^[\w.[\]*]+$/.test(query) ? query.replaceAll('[]', '[*]') : giveUp();
  const values = valuesAt(root, path).map(known);
  return path.includes('*') ? values : (values[0] ?? giveUp());
}

const FLAGS = `name= n= cluster= cluster-name= project= zone= location= format= region= profile= g= resource-group= subscription=
  query= o= output= *`;

/** `answers` is keyed by subcommand. A call with one of the `filters` is not answered. */
export const cloudQuery =
  (defaultFormat: string, answers: Readonly<Record<string, (inventory: Inventory) => unknown>>, ...filters: string[]): Queries[string] =>
  (args, { inventory, changes }) => {
    const { operands, value, has } = parseArguments(args, FLAGS);
    const answer = lookUp(answers, operands.join(' '));
    // Any step on nodes may have upgraded the cluster.
    const mayHaveChanged = /describe|show/.test(operands.join()) && hasNodeChanges(changes);
    if (!answer || !inventory || mayHaveChanged || isOutdated(changes, 'pools', EVERY) || has('filter', ...filters)) return undefined;
    return attempt(() => {
      const field = /^value\((\w+)\)$/.exec(value('format') ?? '')?.[1];
      const query = field === undefined ? value('query') : `[].${field}`;
      const result = query === undefined ? answer(inventory) : select(answer(inventory), query);
      const format = field === undefined ? (value('o', 'output', 'format') ?? defaultFormat) : 'tsv';
      if (format === 'json') return outcome(true, `${JSON.stringify(result, undefined, 4)}\n`);
      const items = [result].flat().map((item) => (typeof item === 'object' ? giveUp() : asText(item)));
      return outcome(true, format === 'tsv' ? joinLines(items) : format === 'text' ? `${items.join('\t')}\n` : giveUp());
    });
  };
