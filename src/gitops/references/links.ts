/** Resolves the fields of a manifest that name other objects. */
import { type DesiredObject, keyOf, namespaceOf } from '../../input/read/desired-object.js';
import { entityId, entityKind, isCustomGroup } from '../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../model/edge.js';
import { memoize } from '../../model/memoize.js';
import { fieldOf, isList, type Json, listAt, lookUp, pathKeys, recordOf, textAt, valueAt, valueAtKeys } from '../../model/values.js';
import { ARGO_TABLES } from './argo.js';
import { FLUX_TABLES, OTHER_FLUX_LINKS } from './flux.js';
import { POD_TABLE } from './pod.js';
import type { Link } from './table.js';

export type Keys = readonly (string | number)[];

export interface Entry {
  readonly value: unknown;
  /** From the top of the object. */
  readonly keys: Keys;
}

/** All values at a path below an entry. A list on the way, or at its end, contributes each of its items. */
export function entriesAt(parent: Entry, path: string): Entry[] {
  const step = (entries: readonly Entry[], key: string): Entry[] =>
    entries.flatMap(({ value, keys }): Entry[] => {
      const child = fieldOf(value, key) ?? undefined;
      if (isList(child)) return child.map((item, index) => ({ value: item, keys: [...keys, key, index] }));
      return child === undefined ? [] : [{ value: child, keys: [...keys, key] }];
    });
  return pathKeys(path).reduce(step, [parent]);
}

const POD_SPECS = ['spec.template.spec', 'spec.jobTemplate.spec.template.spec', 'spec'];

/** Undefined for an object without pods. An operator may complete the pods of a custom resource in any way. */
export function podEntryOf(object: Pick<DesiredObject, 'value'>): Entry | undefined {
  if (isCustomGroup(qualifiedKindOf(object).replace(/^\w+\.?/, ''))) return undefined;
  const path = POD_SPECS.find((one) => listAt(object.value, `${one}.containers`).length > 0);
  return path === undefined ? undefined : { value: valueAt(object.value, path), keys: pathKeys(path) };
}

const qualifiedKindOf = (object: Pick<DesiredObject, 'value'>): string => keyOf(object).split(' ')[0]!;

export interface ResolvedLink {
  readonly link: Link;
  readonly to: EntityId;
  /** The key of the ConfigMap or Secret that it needs. */
  readonly key: string | undefined;
  /** Of the name. */
  readonly keys: Keys;
}

/** A reference of Flux that states its kind means one of these, or a source. */
const statedKind = (kind: string): string =>
  kind === 'ConfigMap' || kind === 'Secret' ? kind : entityKind('source.toolkit.fluxcd.io', kind);

/** Whether the controller creates the target, or does not look for it in this cluster. */
function isExempt({ path, isAtDestination }: Link, spec: Json, name: string): boolean {
  if (isAtDestination && spec.kubeConfig) return true;
  if (path === 'serviceAccount') return spec.serviceAccountName !== undefined || name === 'default';
  if (path === 'serviceAccountName') return name === 'default';
  return name === spec.targetNamespace && path.endsWith('Namespace') && valueAt(spec, 'install.createNamespace') === true;
}

function resolve(object: Pick<DesiredObject, 'value'>, spec: Entry, link: Link): ResolvedLink[] {
  return entriesAt(spec, link.path).flatMap(({ value: name, keys }) => {
    const holder = recordOf(valueAtKeys(object.value, keys.slice(0, -1)));
    const written = textAt(holder, 'kind');
    const kind = link.kind ?? (written && statedKind(written));
    if (typeof name !== 'string' || name === '' || name.includes('{{') || !kind) return [];
    if (holder.optional === true || isExempt(link, recordOf(spec.value), name)) return [];
    const stated = link.namespace === 'stated' ? textAt(holder, 'namespace') : undefined;
    const to = entityId(kind, link.namespace === 'none' ? undefined : (stated ?? namespaceOf(object)), name);
    return { link, to, key: link.key && (textAt(holder, link.key.field) ?? link.key.fallback), keys };
  });
}

/** An unchanged manifest has the same value on both sides, so it is searched once. */
const linksIn = memoize((value: Json): readonly ResolvedLink[] => {
  const object = { value };
  const pod = podEntryOf(object);
  if (pod) return POD_TABLE.links.flatMap((link) => resolve(object, pod, link));
  const kind = qualifiedKindOf(object);
  const links = (lookUp(FLUX_TABLES, kind) ?? lookUp(ARGO_TABLES, kind))?.links ?? lookUp(OTHER_FLUX_LINKS, kind) ?? [];
  return links.flatMap((link) => resolve(object, { value: value.spec, keys: ['spec'] }, link));
});

/** The objects that a manifest needs, apart from optional ones and from those that the dependency graph knows. */
export const linksOf = ({ value }: DesiredObject): readonly ResolvedLink[] => linksIn(value);
