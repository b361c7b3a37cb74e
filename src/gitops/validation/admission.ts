/** Whether the API server would take the objects of a cluster. */
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { fieldOf, hasContent, isEqual, type Json, recordAt, valueAt, valueAtKeys } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import type { DeployedObject } from '../delivery.js';
import { type Fault, fieldName, type Path, type PodSecurityPolicy } from '../../kubernetes/admission/fault.js';
import { definedKinds, definitionOf, minorOf, policiesOf, type Side } from './surroundings.js';
import validateObject from './validate-object.js';
import { mayBePatch, mayOwnOnlySomeFields, type Verdict, verdictOf } from './verdict.js';

export interface Objection extends Fault, Verdict {
  /** The field and what is wrong with it. List items go by their names, so that it stays the same when others are inserted. */
  readonly text: string;
  readonly field: string;
}

export interface Admission {
  readonly objections: readonly Objection[];
  readonly violated?: PodSecurityPolicy;
  /** It lacks required fields, which another manager may own. */
  readonly isPartial?: boolean;
}

/** The keys of the objects whose validity a change may alter: the changed ones, and those whose definition or Pod Security level changes. */
export const affectedKeys = memoize((cluster: ClusterChange): readonly string[] => {
  const { base, head, changed } = cluster;
  if (!changed.some((key) => /^(?:CustomResourceDefinition|Namespace|Application\.\S+) /.test(key))) return changed;
  const surroundings = (side: Side, object: DeployedObject): unknown => [
    definitionOf(cluster, side, object),
    policiesOf(cluster, side, object),
  ];
  const others = [...head].filter(
    ([key, now]) => base.has(key) && !isEqual(surroundings('base', base.get(key)!), surroundings('head', now)),
  );
  return [...new Set([...changed, ...others.map(([key]) => key)])];
});

/** Chart values without their chart, patch directives and kustomize's own configuration never reach the API server as they are. */
const isApplied = ({ partial, value }: DeployedObject): boolean =>
  !partial && value.$patch === undefined && !fieldOf(recordAt(value, 'metadata.annotations'), 'config.kubernetes.io/local-config');

/** The base is taken to be applied. So the version and flags of the cluster allow what another object of the same kind has there. */
function isAllowedInBase(cluster: ClusterChange, { value }: DeployedObject, { type, unless, path, reason }: Fault): boolean {
  if (type !== 'conditional' || unless !== undefined) return false;
  const isSame = (other: Fault, holder: Json): boolean =>
    other.reason === reason && isEqual(other.path, path) && isEqual(valueAtKeys(holder, path), valueAtKeys(value, path));
  return [...cluster.base].some(
    ([key, other]) =>
      other.value.kind === value.kind && admissionOf(cluster, 'base', key).objections.some((one) => isSame(one, other.value)),
  );
}

/** Server-side apply may drop a mapping or a list that has become empty, or keep what is in it. The keys of `stringData` stay in `data`. */
function mayBeMerged({ type, path }: Fault, old: Json, now: Json): boolean {
  if (type === 'missing' && old.kind === 'Secret' && fieldOf(valueAt(old, 'stringData'), String(path.at(-1))) !== undefined) return true;
  const isEmptied = (prefix: Path): boolean => {
    const [before, after] = [valueAtKeys(old, prefix), valueAtKeys(now, prefix)];
    if (typeof before !== 'object' || !hasContent(before)) return false;
    if (after == null) return prefix.length === 1 || Object.hasOwn(valueAtKeys(now, prefix.slice(0, -1)) ?? {}, prefix.at(-1)!);
    return isEqual(after, Array.isArray(before) ? [] : {});
  };
  return path.some((_, index) => isEmptied(path.slice(0, index + 1)));
}

/** A stricter definition does not apply to a value that stays as it is. Kubernetes calls this validation ratcheting. */
function isRatcheted({ type, path }: Fault, old: Json, now: Json): boolean {
  const checked = type === 'missing' ? path.slice(0, -1) : path;
  return isEqual(valueAtKeys(old, checked), valueAtKeys(now, checked));
}

/**
 * The faults that an update of an existing object may escape.
 * `fault` is one that `old` does not have. `isRedefined`: the change also edits the definition of the object.
 */
function inUpdate(fault: Fault, old: Json, now: Json, isRedefined: boolean): Fault {
  if (fault.type !== 'invalid' && fault.type !== 'missing') return fault;
  if (mayBeMerged(fault, old, now)) return { ...fault, type: 'conditional', unless: 'the apply keeps or drops the earlier value' };
  return isRedefined && isRatcheted(fault, old, now)
    ? { ...fault, type: 'conditional', unless: 'the object exists and that value stays as it is' }
    : fault;
}

/** No manager owns the default of `rollingUpdate`, so server-side apply keeps it beside the new type (seen with helm 4.2 and Kubernetes 1.34). */
function keptDefaults(old: Json, now: Json): Fault[] {
  const [before, after] = [recordAt(old, 'spec.strategy'), recordAt(now, 'spec.strategy')];
  const wasDefaulted = before.type !== 'Recreate' && !hasContent(before.rollingUpdate);
  if (now.kind !== 'Deployment' || !wasDefaulted || after.type !== 'Recreate' || after.rollingUpdate != null) return [];
  return [{ type: 'defaulted', path: ['spec', 'strategy', 'type'], reason: 'becomes Recreate beside the stored default of rollingUpdate' }];
}

function admit(cluster: ClusterChange, side: Side, key: string): Admission {
  const [object, old] = [cluster[side].get(key), cluster.base.get(key)];
  if (!object || !isApplied(object) || (old && object.delivery.update === 'never')) return { objections: [] };
  const definition = definitionOf(cluster, side, object);
  const { faults, violated } = validateObject(object.value, {
    definition,
    defined: definedKinds(cluster[side]),
    policies: policiesOf(cluster, side, object),
    previous: side === 'head' && object.delivery.update !== 'recreate' ? old?.value : undefined,
    isSubstituted: valueAt(object.delivery.deployer.object?.value, 'spec.postBuild') !== undefined,
    minor: minorOf(cluster),
  });
  const wasWhole = side === 'head' && old !== undefined && !admissionOf(cluster, 'base', key).isPartial;
  const isPartial = !wasWhole && faults.some(({ type }) => type === 'missing') && mayOwnOnlySomeFields(object);
  const isPatch = isPartial || (mayBePatch(object) && (!old || mayBePatch(old)));
  const earlier = side === 'head' && old ? new Set(admissionOf(cluster, 'base', key).objections.map(({ text }) => text)) : undefined;
  const isRedefined = faults.length > 0 && !isEqual(definitionOf(cluster, 'base', object), definition);
  const kept = side === 'head' && old && object.delivery.update === 'patch' ? keptDefaults(old.value, object.value) : [];
  const objections = [...faults, ...kept].flatMap((found): Objection[] => {
    if (isPatch && (found.type === 'missing' || found.type === 'pod-security' || (found.isReleased && found.path.includes('template'))))
      return [];
    const field = fieldName(object.value, found.path);
    const text = found.isReleased ? found.reason : `${field} ${found.reason}`;
    if (side === 'head' && !earlier?.has(text) && isAllowedInBase(cluster, object, found)) return [];
    const fault = earlier?.has(text) === false ? inUpdate(found, old!.value, object.value, isRedefined) : found;
    const verdict = verdictOf(fault, object, definition !== undefined);
    return verdict ? [{ ...fault, ...verdict, field, text }] : [];
  });
  return { objections, isPartial, ...(violated && { violated }) };
}

/** Validates one object, and loads the schemas if it is the first. */
export const admissionOf = memoizePerKey(admit, (side, key) => `${side} ${key}`);

/**
 * Why the API server refuses an object on one side, whether or not it exists already. Undefined if no reason is known. The base is taken
 * to be applied, so something else must supply a field that it lacks too.
 */
export function refusalOf(cluster: ClusterChange, side: Side, key: string): string | undefined {
  const isSupplied = ({ type, text }: Objection): boolean =>
    (type === 'missing' || cluster.base.get(key)?.isObserved === true) &&
    admissionOf(cluster, 'base', key).objections.some((other) => other.text === text);
  const { objections, violated } = admissionOf(cluster, side, key);
  const refusal = objections.find((one) => one.outcome === 'rejected' && !isSupplied(one))?.text;
  return refusal ?? (violated?.isEnforced && key.startsWith('Pod ') ? `it violates the Pod Security level ${violated.level}` : undefined);
}
