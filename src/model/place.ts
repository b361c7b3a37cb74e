/**
 * A location in the user's input: a file and a JSON Pointer. The first token is the index of the document in the file (`/0/spec/nodes/2`).
 * Lines and columns are computed only for output, in `source/`.
 */
export interface Place {
  readonly file: string;
  readonly pointer: string;
  /** Points at the key of a mapping entry instead of its value. */
  readonly key?: true;
}

/** The source of a fact: declared by the user (`given`), inferred from several dumps (`joined`), or a documented `default`. */
export type Basis = 'given' | 'joined' | 'default';

/**
 * Where a model object came from. A field is at `pointer/field` unless `fields` overrides that with a relative pointer or a `Place`. The
 * key `''` overrides the location of the object itself. `basis` lists the fields that are not `given`.
 */
export interface Origin {
  readonly file: string;
  readonly pointer: string;
  readonly fields?: Readonly<Record<string, string | Place>>;
  readonly basis?: Readonly<Record<string, Basis>>;
}

export interface Located {
  readonly at: Origin;
}

/** The location of an object, or of a field path such as `monitor/timeout`. Falls back to the closest known ancestor. */
export function placeOf(object: Located, field?: string): Place {
  const { file, pointer, fields } = object.at;
  const override = fields?.[field ?? ''];
  if (override !== undefined) return typeof override === 'string' ? { file, pointer: `${pointer}/${override}` } : override;
  if (field === undefined) return { file, pointer };
  if (fields === undefined) return { file, pointer: `${pointer}/${field}` };
  for (let slash = field.lastIndexOf('/'); slash > 0; slash = field.lastIndexOf('/', slash - 1)) {
    const parent = fields[field.slice(0, slash)];
    if (parent === undefined) continue;
    const base = typeof parent === 'string' ? { file, pointer: `${pointer}/${parent}` } : parent;
    return { file: base.file, pointer: base.pointer + field.slice(slash) };
  }
  return { file, pointer: `${pointer}/${field}` };
}

/** The source of a field's value, which defaults to `given`. */
export function basisOf(object: Located, field: string): Basis {
  return object.at.basis?.[field] ?? 'given';
}

export function samePlace(a: Place, b: Place): boolean {
  return a.file === b.file && a.pointer === b.pointer;
}

export const placeKey = ({ file, pointer }: Place): string => `${file}\n${pointer}`;

/** One token of a JSON Pointer, escaped (RFC 6901, section 3). */
export function token(key: string | number): string {
  const text = String(key);
  // Few keys need escaping, and a dump has hundreds of thousands.
  return text.includes('~') || text.includes('/') ? text.replaceAll('~', '~0').replaceAll('/', '~1') : text;
}

/** The unescaped tokens of a JSON Pointer. */
export function tokens(pointer: string): string[] {
  return pointer === ''
    ? []
    : pointer
        .slice(1)
        .split('/')
        .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** The place of a field or list item of the value at `place`. */
export const below = (place: Place, key: string | number): Place => ({ file: place.file, pointer: `${place.pointer}/${token(key)}` });
