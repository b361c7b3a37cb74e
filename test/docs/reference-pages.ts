/** Renders the reference pages of the manual from the JSON Schemas. */
import { SCHEMAS, standalone, STEPS } from '../../src/input/read/schema/schemas.js';
import { baseName } from '../../src/source/paths.js';

interface Definition {
  readonly $ref?: string;
  readonly description?: string;
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Definition[];
  readonly oneOf?: readonly Definition[];
  readonly items?: Definition;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Definition>>;
}
type Definitions = Readonly<Record<string, Definition>>;

const NOTICE = '<!-- Generated from src/input/read/schema/ by `npm run golden`. -->';

const DURATIONS = 'A duration is written as `90s` or `1h30m`, and a range as `{ least: 2m, likely: 3m, most: 8m }`.';

/** The types that a snapshot or `import` fills in. People seldom write them, so the pages leave them to `premortem schema`. */
const SUPPLIED = new Set(
  `BootPair Budget Client HealthCheck Job KubeProxy Kubelet MemberSwitches Mount NetworkMount NewPool Pod PodAffinityTerm PoolTemplate Quantity
  Replacement Resources Scheduling Selector Service Taint Toleration TopologySpread VolumeTopology Webhook`.split(/\s+/),
);
/** The types that need no section, with the text that stands for each. */
const INLINE_TYPES = {
  ActionStep: '[action](#actions)',
  Amount: 'integer or percentage',
  DependsOn: 'list of string',
  Duration: 'duration',
  DurationOrRange: 'duration or range',
  DurationRange: 'range',
  Gate: '[gate](#gates)',
  GateOrList: '[gate](#gates), [CommandGate](#commandgate) or a list',
  Metadata: 'object',
  Percentage: 'percentage',
  Step: '[step](#actions)',
  StringOrList: 'string or list',
  Sysctl: 'object',
  Version: 'version',
};
/** The types whose fields repeat those of a step, or the flags and settings of a known tool, so that their names are enough. */
const NAMES_ONLY = ['Defaults', 'DrainFlags', 'Member', 'NodeSelector', 'Rollout'];
/** Of the types that a snapshot, a command or the configuration of a load balancer fills in for the most part, the fields that people write. */
const WRITTEN_FIELDS = {
  ClusterInventorySpec: `kubernetesVersion nodes etcd loadBalancers dns workloads certificates controlPlane networking apiClients
    rebootDuration requestedApis provenance`,
  Workload: 'name namespace kind replicas labels pods dependsOn recreated losesData scalable',
  Dns: 'provider replicas pods nodeLocalCache peakQueriesPerSecond queriesPerSecondPerReplica',
  Node: 'name count roles zone internalIP kubeletVersion kubeProxyVersion labels kubeProxyMode cgroupVersion kubelet loadBalancer',
  LoadBalancer: `name vendor fronts address port pool adminSocket members mode serviceDownAction onMarkedDown mirroring failover monitor
    persistence hosts`,
  Networking: 'cni routeReflectors routeReflectors.nodeSelector',
  Member: 'name node address port state backup weight',
  Monitor: 'type interval timeout fall rise send recv path',
  ControlPlane: 'endpoint managed installer apiserver apiserver.version apiserver.flags',
  Etcd: 'topology version members members[].name members[].node members[].host members[].address rejoin',
};
const GROUPS = ['EachStep', 'ParallelStep', 'SequenceStep'];

const definitionsOf = (kind: keyof typeof SCHEMAS): Definitions => standalone(SCHEMAS[kind])['$defs'] as Definitions;
const titleOf = (name: string): string => name.replace(/Document$/, '');
const prose = (text = ''): string => text.replace(/[|*<]/g, '\\$&').replaceAll('\n', ' ');
const code = (value: unknown): string => `\`${String(value)}\``;

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

function typeOf(field: Definition): string {
  if (field.$ref !== undefined) {
    const title = titleOf(baseName(field.$ref));
    return INLINE_TYPES[title] ?? (SUPPLIED.has(title) ? title : `[${title}](#${title.toLowerCase()})`);
  }
  if (field.const !== undefined) return code(field.const);
  if (field.enum) return field.enum.map(code).join(', ');
  if (field.items) return `list of ${typeOf(field.items)}`;
  return ((field.anyOf ?? field.oneOf)?.map(typeOf) ?? [field.type ?? 'any'].flat()).join(' or ');
}

/** One row per field. Fields of nested objects follow their parent as `parent.field` or `parent[].field`. */
function fieldRows(owner: Definition, all: Definitions, prefix = ''): string[][] {
  if (owner.items) return fieldRows(owner.items, all, `${prefix}[]`);
  if (!owner.properties) return (owner.anyOf ?? []).flatMap((choice) => fieldRows(choice, all, prefix));
  return Object.entries(owner.properties).flatMap(([name, field]) => {
    const path = prefix === '' ? name : `${prefix}.${name}`;
    const label = owner.required?.includes(name) ? `${code(path)} (required)` : code(path);
    const description = field.description ?? all[baseName(field.$ref ?? '')]?.description;
    return [[label, typeOf(field), prose(description)], ...(name === 'unresolved' ? [] : fieldRows(field, all, path))];
  });
}

const fieldList = (rows: readonly string[][]): string =>
  rows
    .map(([label, type, text]) => `- ${label.replace(/ \(required\)$|$/, (mark) => ` (${mark && 'required, '}${type})`)}: ${text}`)
    .join('\n');

const headOf = (name: string, all: Definitions): string[] => [`### ${titleOf(name)}`, prose(all[name]!.description)];

function section(name: string, all: Definitions): string {
  const written = WRITTEN_FIELDS[titleOf(name)];
  const rows = fieldRows(all[name]!, all).filter(([label]) => written?.split(/\s+/).includes(label.split('`')[1]) ?? true);
  if (NAMES_ONLY.includes(titleOf(name))) return [...headOf(name, all), `Fields: ${rows.map(([label]) => label).join(', ')}.`].join('\n\n');
  const body = rows.length > 0 ? fieldList(rows) : `Type: ${typeOf(all[name]!)}`;
  return [...headOf(name, all), body].join('\n\n');
}

/** The rows that three or more kinds of step share are printed once. The index already has the values of `action`. */
function stepSections(actions: readonly string[], groups: readonly string[], all: Definitions): string[] {
  const names = [...actions, ...groups];
  const general = ([label, type, text]: string[]): string[] => [
    label,
    type,
    text.replace(/^The (?:node|host)(s?) to [^.]*\.$/, 'The node$1 to act on.'),
  ];
  const rows = names.map((name) =>
    fieldRows(all[name]!, all)
      .filter(([label]) => !label.startsWith('`action`'))
      .map(general),
  );
  const isCommon = (row: string[]): boolean => rows.flat().filter((other) => other.join() === row.join()).length >= 3;
  const common = [
    ...new Map(
      rows
        .flat()
        .filter(isCommon)
        .map((row) => [row.join(), row]),
    ).values(),
  ];
  const universal = common
    .map(([label]) => label)
    .filter((label) => actions.every((_, index) => rows[index].some(([own]) => own.startsWith(label))));
  const sections = rows.map((own, index) => {
    const specific = own.filter((row) => !isCommon(row));
    const shared = own
      .filter(isCommon)
      .map(([label]) => label)
      .filter((label) => index >= actions.length || !universal.includes(label));
    const blocks = [
      ...headOf(names[index]!, all),
      specific.length > 0 && fieldList(specific),
      shared.length > 0 && `Common fields: ${shared.join(', ')}.`,
    ];
    return blocks.filter(Boolean).join('\n\n');
  });
  return [
    '### Common fields',
    `Every action has \`action\`, and takes ${universal.join(', ')}. Its section names its other fields.`,
    fieldList(common),
    ...sections,
  ];
}

/** The schema describes each named gate on a line of its own, as `name: condition`. */
function gateTable(all: Definitions): string {
  const lines = all['GateDocument']!.anyOf![0]!.description!.split('\n');
  const rows = lines.map((line) => line.split(/: (.*)/)).map(([name, condition]) => [code(name), prose(condition)]);
  return table(['Gate', 'Passes when'], rows);
}

function page(title: string, kind: string, all: Definitions, middle: readonly string[], covered: readonly string[]): string {
  const spec = `${kind}Spec`;
  const hasSection = (title: string): boolean => !SUPPLIED.has(title) && !(title in INLINE_TYPES);
  const types = Object.keys(all).filter((name) => name !== spec && !covered.includes(name) && hasSection(titleOf(name)));
  const [schema, supplier] = kind === 'ChangePlan' ? ['plan', '`import`'] : ['inventory', 'a snapshot'];
  const rest = `This page has only the fields that people often write. Most others come from ${supplier}. \`premortem schema ${schema}\` describes all types and fields, and so does [your editor](configuration.md#editor-support).`;
  const intro = `A document has \`apiVersion: premortem.dev/v1alpha1\`, \`kind: ${kind}\`, \`metadata.name\` and \`spec\`. ${DURATIONS}`;
  const blocks = [`# ${title}`, NOTICE, intro, rest, '## Spec', section(spec, all), ...middle, '## Types'];
  return `${[...blocks, ...types.map((name) => section(name, all))].join('\n\n')}\n`;
}

/** `docs/reference/plan-format.md`: every action, gate and field of a plan. */
export function planReference(): string {
  const all = definitionsOf('plan');
  const actions = [...new Set(Object.values(STEPS))];
  const index = Object.entries(STEPS).map(([action, name]) => `[${code(action)}](#${name.toLowerCase()})`);
  const groups = Object.keys(all).filter((name) => GROUPS.includes(titleOf(name)));
  const grouping =
    'A step is one of these actions, or a group of steps: [`each`](#eachstep), [`parallel`](#parallelstep) or [`sequence`](#sequencestep).';
  const middle = ['## Actions', index.join(', '), grouping, ...stepSections(actions, groups, all), '## Gates', gateTable(all)];
  return page('Plan reference', 'ChangePlan', all, middle, [...actions, ...groups]);
}

/** `docs/reference/inventory-format.md`: the fields of an inventory that people write. */
export const inventoryReference = (): string => page('Inventory reference', 'ClusterInventory', definitionsOf('inventory'), [], []);
