import { recordOf, valuesAt } from '../../../model/values.js';
import { poolTraits } from '../../../kubernetes/platforms/rollouts.js';

import baseline from './baseline.json' with { type: 'json' };
import common from './common.json' with { type: 'json' };
import config from './config.json' with { type: 'json' };
import drill from './drill.json' with { type: 'json' };
import inventory from './inventory.json' with { type: 'json' };
import partial from './partial.json' with { type: 'json' };
import plan from './plan.json' with { type: 'json' };
import steps from './steps.json' with { type: 'json' };
import suppression from './suppression.json' with { type: 'json' };
import { VERSION_SCHEMAS } from './version-kinds.js';

export type Schema = { readonly [keyword: string]: unknown };

// The platforms declare the values of `rollout.platform`.
Object.defineProperty(steps.$defs.RolloutDocument.properties.platform, 'enum', { enumerable: true, get: () => Object.keys(poolTraits()) });

// The actions forbid unknown fields, so they cannot inherit the common ones with `allOf`.
const { id, ...trailing } = steps.$defs.ActionFields.properties;
for (const definition of Object.values<Schema>(steps.$defs)) {
  const own = recordOf(definition['properties']);
  if (!('action' in own)) continue;
  const specific = Object.fromEntries(Object.entries(own).filter(([name]) => !(name in trailing)));
  Object.assign(definition, { properties: { id, ...specific, ...trailing, ...own } });
}

/** The JSON Schema of each kind of document. Shared definitions are referenced by file. */
export const SCHEMAS = { inventory, plan, drill, config } as const satisfies Record<string, Schema>;

/** One schema for the version tables of every kind. */
export const VERSIONS_SCHEMA: Schema = {
  $schema: drill.$schema,
  $id: 'https://premortem.dev/schema/v1alpha1/versions.json',
  title: 'VersionTableDocument',
  description: 'A table of version data.',
  oneOf: VERSION_SCHEMAS.map(({ title }) => ({ $ref: `#/$defs/${title}` })),
  $defs: Object.fromEntries(VERSION_SCHEMAS.flatMap(({ $defs, ...document }) => [[document.title, document], ...Object.entries($defs)])),
};

/** All schemas from which validators and types are generated, including those that describe only part of a document. */
export const DEFINED: readonly Schema[] = [...Object.values(SCHEMAS), ...VERSION_SCHEMAS, suppression, baseline, partial];

const SHARED: Readonly<Record<string, Schema>> = { 'common.json': common, 'steps.json': steps, 'inventory.json': inventory };

/** A self-contained schema for editors: definitions from other files are copied into its `$defs`. Their names are unique across files. */
export function standalone(schema: Schema): Schema {
  const defs: Record<string, unknown> = {};
  const home = (ref: string, from: Schema): Schema => (ref.startsWith('#') ? from : SHARED[ref.slice(0, ref.indexOf('#'))]!);
  const copy = (value: unknown, from: Schema): unknown => {
    if (Array.isArray(value)) return value.map((item: unknown) => copy(item, from));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]: [string, unknown]) => {
        if (key !== '$ref' || typeof inner !== 'string') return [key, copy(inner, from)];
        const name = inner.slice(inner.lastIndexOf('/') + 1);
        const owner = home(inner, from);
        if (!(name in defs)) {
          defs[name] = {};
          defs[name] = copy((owner['$defs'] as Record<string, unknown>)[name], owner);
        }
        return [key, `#/$defs/${name}`];
      }),
    );
  };
  const top = Object.fromEntries(Object.entries(schema).filter(([key]) => key !== '$defs'));
  return { ...(copy(top, schema) as Schema), $defs: Object.fromEntries(Object.entries(defs).sort(([a], [b]) => (a < b ? -1 : 1))) };
}

type Properties = Readonly<Record<string, { readonly type?: string; readonly items?: { readonly $ref?: string } }>>;

/** The lists among an object's properties whose items are definitions: name -> title of the definition. */
function lists(definition: { readonly properties: Properties }): Record<string, string> {
  return Object.fromEntries(
    Object.entries(definition.properties).flatMap(([name, { items }]) =>
      items?.$ref === undefined ? [] : [[name, items.$ref.slice(items.$ref.lastIndexOf('/') + 1)]],
    ),
  );
}

/** Definitions whose lists are validated item by item, so that the time for many errors grows with their number only. */
export const LISTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  ClusterInventorySpec: lists(inventory.$defs.ClusterInventorySpec as { properties: Properties }),
  ChangePlanSpec: { steps: 'StepDocument' },
  DrillSpec: { steps: 'StepDocument' },
  SequenceStepDocument: { sequence: 'StepDocument' },
  ParallelStepDocument: { parallel: 'StepDocument' },
  EachStepDocument: { steps: 'StepDocument' },
};

/** Which definition describes an action: `reboot` -> `HostStep`. */
export const STEPS: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(steps.$defs).flatMap(([title, definition]) =>
    ['enum', 'const'].flatMap((keyword) => valuesAt(definition, `properties.action.${keyword}`)).map((name) => [name, title]),
  ),
);

/** Every definition that has a validator of its own. */
export const TITLES: readonly string[] = [
  ...new Set([
    ...[...Object.values(SCHEMAS), ...VERSION_SCHEMAS].map(({ title }) => title),
    suppression.title,
    baseline.title,
    partial.title,
    ...Object.keys(LISTS),
    ...Object.values(LISTS).flatMap((items) => Object.values(items).filter((title) => title !== 'StepDocument')),
    ...Object.values(STEPS),
  ]),
].sort();
