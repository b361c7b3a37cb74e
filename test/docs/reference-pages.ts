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
    return `[${title}](#${title.toLowerCase()})`;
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
    return [[label, typeOf(field), prose(description)], ...fieldRows(field, all, path)];
  });
}

const fieldTable = (rows: readonly string[][]): string => table(['Field', 'Type', 'Description'], rows);

function section(name: string, all: Definitions, rows: readonly string[][] = fieldRows(all[name]!, all)): string {
  const definition = all[name]!;
  const body = rows.length > 0 ? fieldTable(rows) : `Type: ${typeOf(definition)}`;
  return [`### ${titleOf(name)}`, prose(definition.description), body].filter(Boolean).join('\n\n');
}

/** The rows that most actions share are printed once. */
function actionSections(names: readonly string[], all: Definitions): string[] {
  const rows = names.map((name) => fieldRows(all[name]!, all));
  const isCommon = (row: string[]): boolean => rows.flat().filter((other) => other.join() === row.join()).length > names.length / 2;
  const common = new Map(rows.flatMap((own) => own.filter(isCommon)).map((row) => [row.join(), row]));
  const sections = rows.map((own, index) => {
    const specific = own.filter((row) => !isCommon(row));
    const shared = own.filter(isCommon).map(([label]) => label);
    return `${section(names[index]!, all, specific)}\n\nCommon fields: ${shared.join(', ')}.`;
  });
  return ['### Common fields', fieldTable([...common.values()]), ...sections];
}

/** The schema describes each named gate on a line of its own, as `name: condition`. */
function gateTable(all: Definitions): string {
  const lines = all['GateDocument']!.anyOf![0]!.description!.split('\n');
  const rows = lines.map((line) => line.split(/: (.*)/)).map(([name, condition]) => [code(name), prose(condition)]);
  return table(['Gate', 'Passes when'], rows);
}

function page(title: string, kind: string, all: Definitions, middle: readonly string[], covered: readonly string[]): string {
  const spec = `${kind}Spec`;
  const types = Object.keys(all).filter((name) => name !== spec && !covered.includes(name));
  const intro = `A document has \`apiVersion: premortem.dev/v1alpha1\`, \`kind: ${kind}\`, [\`metadata\`](#metadata) and \`spec\`.`;
  const blocks = [`# ${title}`, NOTICE, intro, '## Spec', section(spec, all), ...middle, '## Types'];
  return `${[...blocks, ...types.map((name) => section(name, all))].join('\n\n')}\n`;
}

/** `docs/reference/plan-format.md`: every action, gate and field of a plan. */
export function planReference(): string {
  const all = definitionsOf('plan');
  const actions = [...new Set(Object.values(STEPS))];
  const index = Object.entries(STEPS).map(([action, name]) => `[${code(action)}](#${name.toLowerCase()})`);
  const middle = ['## Actions', index.join(', '), ...actionSections(actions, all), '## Gates', gateTable(all)];
  return page('Plan reference', 'ChangePlan', all, middle, actions);
}

/** `docs/reference/inventory-format.md`: every field of an inventory. */
export const inventoryReference = (): string => page('Inventory reference', 'ClusterInventory', definitionsOf('inventory'), [], []);
