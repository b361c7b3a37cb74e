/** Resolves the fields of a manifest that name other objects. */
import { type DesiredObject, keyOf, nameOf, namespaceOf } from '../../input/read/desired-object.js';
import { entityId, entityKind, isCustomGroup } from '../../kubernetes/dependencies/entity.js';
import { GATEWAY_LINKS, linkedKindOf } from '../../kubernetes/linked-kinds.js';
import { type EntityId } from '../../model/edge.js';
import { memoize } from '../../model/memoize.js';
import { fieldOf, isList, type Json, listAt, lookUp, pathKeys, recordOf, textAt, valueAt, valueAtKeys } from '../../model/values.js';
import { ARGO_TABLES } from './argo.js';
import { FLUX_TABLES, OTHER_FLUX_LINKS } from './flux.js';
import { POD_TABLE } from './pod.js';
import type { Link } from '../../model/links.js';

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

/** A reference of Flux that states only its kind means a ConfigMap, a Secret or a source. */
function statedKind(holder: Json): string | undefined {
  const kind = textAt(holder, 'kind');
  if (typeof holder.group === 'string') return kind && entityKind(holder.group, kind);
  return kind === 'ConfigMap' || kind === 'Secret' ? kind : kind && entityKind('source.toolkit.fluxcd.io', kind);
}

/** Whether the fields beside a name select the kind of this row. */
function isChosen({ kind: qualified = '', choice }: Link, holder: Json): boolean {
  if (choice === undefined) return true;
  const [own = ''] = qualified.split('.');
  const kind = textAt(holder, 'kind') || (choice === 'default' ? own : '');
  const group = textAt(holder, 'group');
  return group ? entityKind(group, kind) === qualified : kind === own;
}

/** A template is no name. Routers use an @ for what is defined outside of Kubernetes. */
const isObjectName = (name: unknown): name is string => typeof name === 'string' && name !== '' && !/\{\{|@/.test(name);

/** Whether the controller creates the target, or does not look for it in this cluster. */
function isExempt({ path, isAtDestination, builtIn }: Link, spec: Json, name: string): boolean {
  if (name === builtIn || (isAtDestination && spec.kubeConfig)) return true;
  if (path === 'serviceAccount') return spec.serviceAccountName !== undefined || name === 'default';
  if (path === 'serviceAccountName') return name === 'default';
  return name === spec.targetNamespace && path.endsWith('Namespace') && valueAt(spec, 'install.createNamespace') === true;
}

function resolve(object: Pick<DesiredObject, 'value'>, spec: Entry, link: Link): ResolvedLink[] {
  return entriesAt(spec, link.path).flatMap(({ value: name, keys }) => {
    const holder = recordOf(valueAtKeys(object.value, keys.slice(0, -1)));
    const kind = link.kind ?? statedKind(holder);
    if (!isObjectName(name) || !kind || !isChosen(link, holder)) return [];
    if (holder.optional === true || isExempt(link, recordOf(spec.value), name)) return [];
    const stated = link.namespace === 'stated' ? textAt(holder, 'namespace') || undefined : undefined;
    const to = entityId(kind, link.namespace === 'none' ? undefined : (stated ?? namespaceOf(object)), name);
    return { link, to, key: link.key && (textAt(holder, link.key.field) ?? link.key.fallback), keys };
  });
}

function tableOf(value: Json): readonly Link[] {
  const kind = qualifiedKindOf({ value });
  if (kind === 'Gateway') return GATEWAY_LINKS;
  return (lookUp(FLUX_TABLES, kind) ?? lookUp(ARGO_TABLES, kind) ?? linkedKindOf(value))?.links ?? lookUp(OTHER_FLUX_LINKS, kind) ?? [];
}

/** An unchanged manifest has the same value on both sides, so it is searched once. */
const linksIn = memoize((value: Json): readonly ResolvedLink[] => {
  const object = { value };
  const pod = podEntryOf(object);
  if (pod) return POD_TABLE.links.flatMap((link) => resolve(object, pod, link));
  return tableOf(value).flatMap((link) => resolve(object, { value: value.spec, keys: ['spec'] }, link));
});

/** The objects that a manifest needs, apart from optional ones and from those that the dependency graph knows. */
export const linksOf = ({ value }: DesiredObject): readonly ResolvedLink[] => linksIn(value);

/** The word by which an annotation or a setting can name an object. */
export const aliasOf = (object: DesiredObject): string | undefined =>
  linkedKindOf(object.value)?.alias?.(namespaceOf(object), nameOf(object));
