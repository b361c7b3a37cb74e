/** The output of `kubectl get`, computed from the inventory. */
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { giveUp, joinLines, known, type Spend } from '../text/evaluation.js';
import { asText, OMITTED_LINES, UNKNOWN_FIELD } from '../text/fields.js';
import { renderGoTemplate } from '../text/go-template/kubectl.js';
import { renderJsonPath, valuesAt } from '../text/jsonpath.js';
import { type Arguments, parseArguments } from '../commands/flags.js';
import { type Details, type Listed, listNodes } from './objects.js';
import type { ClusterView } from './view.js';
import { listNamespaces, listPods, listWorkloads } from './workloads.js';
import { refuseSelector } from '../commands/programs/kubectl/selectors.js';

const FLAGS = `n= namespace= l= selector= o= output= field-selector= sort-by= template= L= label-columns= context= kubeconfig= request-timeout=
  s= server= as= raw= A all-namespaces no-headers show-labels ignore-not-found insecure-skip-tls-verify *`;
export const kubectlOptions = (args: readonly string[]): Arguments => parseArguments(args, FLAGS);

const RESOURCES: readonly (readonly [RegExp, string, (view: ClusterView, names: readonly string[]) => Listed[]])[] = [
  [/^(?:no|nodes?)$/i, 'node', listNodes],
  [/^(?:po|pods?)$/i, 'pod', listPods],
  [/^(?:ns|namespaces?)$/i, 'namespace', listNamespaces],
  [/^(?:deploy|deployments?)(?:\.apps)?$/i, 'deployment.apps', (view) => listWorkloads(view, 'Deployment')],
  [/^(?:sts|statefulsets?)(?:\.apps)?$/i, 'statefulset.apps', (view) => listWorkloads(view, 'StatefulSet')],
  [/^(?:ds|daemonsets?)(?:\.apps)?$/i, 'daemonset.apps', (view) => listWorkloads(view, 'DaemonSet')],
];

type Item = Listed & Details;

const objectOf = ({ name, namespace, labels, spec, status }: Item): object => ({
  metadata: { name, namespace: namespace ?? null, labels: labels ?? UNKNOWN_FIELD },
  spec,
  status,
});

function matchesFields(item: Item, selector: string): boolean {
  return selector.split(',').every((requirement) => {
    const [, path, operator, expected] = /^([\w.]+)(!=|==?)(.*)$/.exec(requirement) ?? giveUp();
    return (known(asText(valuesAt(objectOf(item), path!)[0] ?? false)) === expected) === (operator !== '!=');
  });
}

function select(listed: readonly Listed[], names: readonly string[], options: Arguments): Item[] {
  const namespace = options.has('A', 'all-namespaces') ? undefined : known(options.value('n', 'namespace') ?? 'default');
  const selector = known(options.value('l', 'selector'));
  const fields = known(options.value('field-selector'));
  const items = listed
    .filter((item) => namespace === undefined || (item.namespace ?? namespace) === namespace)
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .filter(({ labels }) => !selector || matchesSelectorString(labels ?? giveUp(), selector))
    .map((item) => ({ ...item, ...item.details() }));
  // An inventory lists every node, but not necessarily every workload.
  if (items.length === 0 && listed[0]?.labels?.['kubernetes.io/hostname'] === undefined) giveUp();
  const sortBy = options.value('sort-by')?.replaceAll(/[{}]/g, '');
  const keyOf = (item: Item): string => `${sortBy ? asText(valuesAt(objectOf(item), sortBy)) : ''} ${item.namespace}/${item.name}`;
  if (names.length === 0) items.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return items.filter((item) => !fields || matchesFields(item, fields));
}

type Cell = readonly [heading: string, value: string];

function table(rows: readonly (readonly Cell[])[], options: Arguments): string {
  if (rows.length === 0) return '';
  const hasHeader = (options.value('no-headers') ?? 'false') === 'false';
  const lines = [...(hasHeader ? [rows[0]!.map(([heading]) => heading)] : []), ...rows.map((row) => row.map(([, value]) => value))];
  const widths = rows[0]!.map((_, column) => lines.reduce((width, line) => Math.max(width, line[column]!.length + 3), 0));
  return joinLines(
    lines.map((line) =>
      line
        .map((value, column) => value.padEnd(widths[column]!))
        .join('')
        .trimEnd(),
    ),
  );
}

function defaultColumns({ name, namespace, columns, wide, labels }: Item, options: Arguments): Cell[] {
  const labelKeys = options.all('L', 'label-columns').flatMap((keys) => keys.split(','));
  return Object.entries({
    ...(namespace !== undefined && options.has('A', 'all-namespaces') && { NAMESPACE: namespace }),
    NAME: name,
    ...(columns ?? giveUp()),
    ...(options.has('o', 'output') && (wide ?? giveUp())),
    ...Object.fromEntries(labelKeys.map((key) => [key.split('/').at(-1)!.toUpperCase(), String((labels ?? giveUp())[key] ?? '')])),
    ...(options.has('show-labels') && {
      LABELS: Object.entries(labels ?? giveUp())
        .map((label) => label.join('='))
        .sort()
        .join(),
    }),
  });
}

const customColumns = (item: Item, columns: string): Cell[] =>
  columns.split(',', 50).map((column) => {
    const path = column.slice(column.indexOf(':') + 1).replaceAll(/[{}]/g, '');
    return [column.split(':')[0]!, valuesAt(objectOf(item), path).map(asText).join() || '<none>'];
  });

function print(items: readonly Item[], kind: string, isSingle: boolean, options: Arguments, spend: Spend): string {
  const [format = '', ...rest] = known(options.value('o', 'output') ?? (options.has('template') ? 'template' : '')).split('=');
  const template = options.value('template') ?? rest.join('=');
  if (format === 'name') return joinLines(items.map(({ name }) => `${kind}/${name}`));
  if (format === '' || format === 'wide')
    return table(
      items.map((item) => defaultColumns(item, options)),
      options,
    );
  if (format === 'custom-columns')
    return table(
      items.map((item) => customColumns(item, template)),
      options,
    );
  const root = isSingle ? objectOf(items[0] ?? giveUp()) : { items: items.map(objectOf) };
  if (format === 'json') return `${JSON.stringify(root, undefined, 1)}\n`;
  // JSON is YAML to a parser, but not to a filter that reads lines.
  if (format === 'yaml') return `${JSON.stringify(root, undefined, 1)}\n${OMITTED_LINES}`;
  if (format === 'jsonpath') return renderJsonPath(template, root, spend);
  return /^(?:go-)?template$/.test(format) ? renderGoTemplate(template, root, spend) : giveUp();
}

export function kubectlGet(options: Arguments, view: ClusterView): string {
  const [, first = '', ...rest] = options.unknown.length > 0 || refuseSelector(options) ? giveUp() : options.operands.map(known);
  const names = (first.includes('/') ? [first, ...rest] : rest).map((name) => name.slice(name.indexOf('/') + 1));
  const [, kind, list] = RESOURCES.find(([spelling]) => spelling.test(first.split('/')[0]!)) ?? giveUp();
  const listed = list(view, names);
  view.spend(listed.length / 5);
  // Such a query also sees the pods that the inventory does not list.
  if (kind === 'pod' && options.has('A', 'all-namespaces') && !options.has('l', 'selector')) view.observe('pods-ready');
  const items = select(listed, names, options);
  if (items.length === 0) {
    // A node has pods that the inventory may leave out, until the script drains it.
    const host = /\bspec\.nodeName==?([^,]+)$/.exec(options.value('field-selector') ?? '')?.[1];
    if (host !== undefined && !view.changes.has(host)) giveUp();
    view.observe('objects');
    const key = /^[\w./-]+/.exec(options.value('l', 'selector') ?? '')?.[0];
    if (kind === 'node' && key !== undefined && listed.every(({ labels }) => labels?.[key] === undefined)) view.missLabel?.(key);
  }
  return print(items, kind, names.length === 1, options, view.spend);
}
