/** The edits of one field that the schema of a kind allows. They know nothing of premortem's defaults and immutable fields. */
import { BUILT_IN_KINDS, entrySchema, propertiesOf, resolve } from '../../../src/gitops/validation/schema.js';
import { isEqual, isRecord, omit } from '../../../src/model/values.js';

interface Edit {
  readonly title: string;
  readonly value;
}

/** The zero value of a type, and last a value that has content. */
function samplesOf(reference): unknown[] {
  const schema = resolve(reference);
  if (schema.enum) return ['', ...(schema.enum as string[])];
  if (schema.format === 'quantity') return [0, 0.1, '1000m', 2 ** 30, '1Gi'];
  if (schema.type === 'boolean') return [false, true];
  if (schema.type === 'string') return ['', 'example.com/other', '/other', 'other'];
  if (schema.type === 'array') return [[], [samplesOf(schema.items).at(-1)]];
  if (schema.type !== 'object') return [0, 1, 700, 2];
  if (schema.additionalProperties) return [{}, { cpu: samplesOf(schema.additionalProperties).at(-1) }];
  const fields = (schema.required as string[]) ?? Object.keys(propertiesOf(schema)).slice(0, 1);
  return [{}, Object.fromEntries(fields.map((name) => [name, samplesOf(entrySchema(schema, name)).at(-1)]))];
}

function editsOf(value, stored, reference, path: string): Edit[] {
  const schema = resolve(reference);
  if (Array.isArray(value))
    return value.flatMap((item, index) => [
      { title: `${path}/${index} deleted`, value: value.toSpliced(index, 1) },
      ...editsOf(item, stored?.[index], schema.items, `${path}/${index}`).map((edit) => ({
        ...edit,
        value: value.with(index, edit.value),
      })),
    ]);
  if (!isRecord(value)) return [];
  return Object.keys({ ...propertiesOf(schema), ...value }).flatMap((key) => {
    const [field, at] = [entrySchema(schema, key), `${path}/${key}`];
    if (!field || /^\/(?:apiVersion|kind|metadata|status)$/.test(at)) return [];
    const others = [stored?.[key], ...samplesOf(field)].filter((other) => other !== undefined && !isEqual(other, value[key]));
    const edits = [...new Set(others.map((other) => JSON.stringify(other)))].map((text) => ({
      title: `${at} = ${text}`,
      value: JSON.parse(text),
    }));
    return [
      ...(key in value ? [{ title: `${at} deleted`, value: omit(value, [key]) }] : []),
      ...[...edits, ...editsOf(value[key], stored?.[key], field, at)].map((edit) => ({ ...edit, value: { ...value, [key]: edit.value } })),
    ];
  });
}

/** Deletes each field of a built-in object, and sets each to samples of its type and to the value in the `stored` object. */
export const fieldEdits = (manifest, stored): Edit[] =>
  editsOf(manifest, stored, BUILT_IN_KINDS[`${manifest.apiVersion} ${manifest.kind}`] ?? {}, '');
