/**
 * Queries of managed clusters, as far as the inventory can answer them: the version, and the names of the node pools.
 * The fields are those in the examples of the AWS CLI (`eks list-nodegroups`), the EKS user guide and MicrosoftDocs/azure-aks-docs.
 */
import { type Inventory, isControlPlane } from '../../model/inventory.js';
import { AGENT_POOLS } from '../../platforms/aks/platform.js';
import { NODE_GROUPS } from '../../platforms/eks/platform.js';
import { NODE_POOLS } from '../../platforms/gke/platform.js';
import { poolLabelsOf } from '../../platforms/rollouts.js';
import { attempt, giveUp, joinLines, known, lookUp, type Output } from '../text/evaluation.js';
import { asText } from '../text/fields.js';
import { valuesAt } from '../text/jsonpath.js';
import { parseArguments } from '../commands/flags.js';
import { outcome } from './outcome.js';
import type { ClusterView } from './view.js';

function poolsOf({ nodes }: Inventory, labels: readonly string[]): string[] {
  const workers = nodes.filter((node) => !isControlPlane(node));
  const names = workers.map((node) => labels.map((label) => node.labels?.[label]).find(Boolean) ?? giveUp());
  return names.length === 0 ? giveUp() : [...new Set(names)].sort();
}

const versionOf = ({ kubernetesVersion = '' }: Inventory, pattern: RegExp): string => pattern.exec(kubernetesVersion)?.[0] ?? giveUp();

const QUERIES: Readonly<Record<string, (inventory: Inventory) => unknown>> = {
  'aws eks list-nodegroups': (inventory) => ({ nodegroups: poolsOf(inventory, poolLabelsOf(NODE_GROUPS).slice(0, 1)) }),
  'aws eks describe-cluster': (inventory) => ({ cluster: { version: versionOf(inventory, /\d+\.\d+/) } }),
  'eksctl get nodegroup': (inventory) => poolsOf(inventory, poolLabelsOf(NODE_GROUPS)).map((Name) => ({ Name })),
  'gcloud container node-pools list': (inventory) => poolsOf(inventory, poolLabelsOf(NODE_POOLS)).map((name) => ({ name })),
  'az aks nodepool list': (inventory) => poolsOf(inventory, poolLabelsOf(AGENT_POOLS)).map((name) => ({ name })),
  'az aks show': (inventory) => ({ kubernetesVersion: versionOf(inventory, /\d+\.\d+\.\d+/) }),
};

/** Only JMESPath expressions that consist of fields, indexes and projections. */
function select(root: unknown, query: string): unknown {
  const path = /^[\w.[\]*]+$/.test(query) ? query.replaceAll('[]', '[*]') : giveUp();
  const values = valuesAt(root, path).map(known);
  return path.includes('*') ? values : (values[0] ?? giveUp());
}

export function cloudQuery(program: string, args: readonly string[], { inventory, changes }: ClusterView): Output | undefined {
  const { operands, value, has } = parseArguments(
    args,
    'name= n= cluster= cluster-name= project= zone= location= format= region= profile= g= resource-group= subscription= query= o= output= *',
  );
  const answer = lookUp(QUERIES, [program, ...operands].join(' '));
  // A step may have upgraded the cluster. The pools are listed as they were at the start.
  const isOutdated = changes.size > 0 && /describe|show/.test(operands.join());
  const isFiltered = has('filter') || (program === 'eksctl' && has('name', 'n'));
  if (!answer || !inventory || isOutdated || isFiltered) return undefined;
  return attempt(() => {
    const field = /^value\((\w+)\)$/.exec(value('format') ?? '')?.[1];
    const query = field === undefined ? value('query') : `[].${field}`;
    const result = query === undefined ? answer(inventory) : select(answer(inventory), query);
    const format =
      field === undefined ? (value('o', 'output', 'format') ?? (program === 'aws' || program === 'az' ? 'json' : 'table')) : 'tsv';
    if (format === 'json') return outcome(true, `${JSON.stringify(result, undefined, 4)}\n`);
    const items = [result].flat().map((item) => (typeof item === 'object' ? giveUp() : asText(item)));
    return outcome(true, format === 'tsv' ? joinLines(items) : format === 'text' ? `${items.join('\t')}\n` : giveUp());
  });
}
