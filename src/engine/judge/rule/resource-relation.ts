import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { type GroupKind, placeOfPath, qualifiedKind, qualifiedName, type Resource, resourcesOf } from '../../../model/resource.js';
import { numericAt, valuesAt } from '../../../model/values.js';
import { type FieldType, type FieldValue, type Relation, type Row, unknownRow } from '../relation.js';

export interface ResourceField {
  readonly path: string;
  readonly type?: FieldType;
  /** The value if the object omits the field. Without it, the field is unknown. */
  readonly default?: FieldValue;
}

/** An entry of a rule's `for` that binds Kubernetes objects. */
export interface ResourceBinding extends GroupKind {
  readonly fields?: Readonly<Record<string, ResourceField>>;
  /** An input without such objects has none, instead of leaving the rule unknown. */
  readonly optional?: boolean;
}

const METADATA: Readonly<Record<string, ResourceField>> = {
  name: { path: 'metadata.name' },
  namespace: { path: 'metadata.namespace', default: '' },
};

const isScalar = (value: unknown): boolean => typeof value !== 'object' && value !== 'REDACTED';

/** The value at a path; undefined if it is absent, was redacted by `collect`, or has another type. */
export function typedValue(content: unknown, { path, type = 'string', default: fallback }: ResourceField): FieldValue | undefined {
  const values = valuesAt(content, path);
  if (values.length === 0) return fallback;
  if (!values.every(isScalar)) return undefined;
  if (type === 'list<string>') return values.map(String);
  if (values.length > 1) return undefined;
  const text = String(values[0]);
  if (type === 'string') return text;
  if (type === 'bool') return /^(?:true|false)$/i.test(text) ? text.toLowerCase() === 'true' : undefined;
  const number = numericAt(content, path);
  return type === 'double' || Number.isSafeInteger(number) ? number : undefined;
}

/** Whether a snapshot shows that there are no such objects. Its sources are named by kind or by plural. */
function isKnownEmpty({ emptySources = [] }: Inventory, { group, kind }: GroupKind): boolean {
  const names = [kind, `${kind}s`, `${kind}es`, kind.replace(/y$/, 'ies')];
  return names.some((name) => emptySources.includes(qualifiedKind({ group, kind: name.toLowerCase() })));
}

export function resourceRelation(binding: ResourceBinding): Relation {
  const { group, kind } = binding;
  const declared = Object.entries({ ...METADATA, ...binding.fields });
  const mapFields = <T>(map: (field: ResourceField) => T): Record<string, T> =>
    Object.fromEntries(declared.map(([name, field]) => [name, map(field)]));
  const fields = mapFields(({ path, type = 'string' }) => ({ type, what: path, fact: path }));
  const rowOf = (resource: Resource): Row => ({
    values: mapFields((field) => typedValue(resource.content, field)),
    place: placeOf(resource),
    places: mapFields(({ path }) => placeOfPath(resource, path)),
    of: qualifiedName(resource),
  });
  return {
    name: kind,
    what: `An object of kind ${qualifiedKind(binding)}.`,
    example: '',
    fields,
    request: { group, kind, paths: Object.values(binding.fields ?? {}).map(({ path }) => path) },
    rows({ inventory }) {
      const resources = resourcesOf(inventory, binding);
      if (resources.length > 0 || binding.optional || isKnownEmpty(inventory, binding)) return resources.map(rowOf);
      return [unknownRow(fields, placeOf(inventory), qualifiedKind(binding))];
    },
  };
}
