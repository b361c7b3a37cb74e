/** What `kubectl patch` and `kubectl set` make of an object. Flags follow `kubectl SUBCOMMAND --help` of 1.34. */
import { immutableJSONPatch, type JSONPatchDocument } from 'immutable-json-patch';
import { mergePatched, patched } from '../../../kubernetes/patch.js';
import { isLabelKey, isLabelValue } from '../../../kubernetes/selector.js';
import { matchesWildcard } from '../../../model/pattern.js';
import { tokens } from '../../../model/place.js';
import { type Json, isList, unlessThrows, isRecord, recordOf, stringOf, fieldOf, listAt, textAt, valueAt } from '../../../model/values.js';
import type { Arguments } from '../commands/flags.js';

/** Undefined if kubectl would fail, or if the change needs a field that the input lacks. */
export type ObjectChange = (object: Json) => Json | undefined;

export function patchChange(body: unknown, type: string): ObjectChange | undefined {
  if (type === 'json' && isList(body)) return (object) => unlessThrows(() => applyOperations(object, body));
  if (!isRecord(body)) return undefined;
  if (type === 'merge') return (object) => mergePatched(object, body);
  return type === 'strategic' ? (object) => patched(object, body) : undefined;
}

const hasOnlyKey = (value: unknown, key: string): boolean => isRecord(value) && Object.keys(value).join() === key;

/** Whether a patch of any type names no other field than `spec.selector`. */
export function patchesOnlySelector(body: unknown): boolean {
  if (!isList(body)) return hasOnlyKey(body, 'spec') && hasOnlyKey(fieldOf(body, 'spec'), 'selector');
  const pointers = body.map(recordOf).flatMap(({ path, from = path }) => [path, from]);
  return pointers.every((pointer) => /^\/spec\/selector(?:\/|$)/.test(stringOf(pointer)));
}

/** `kubectl set selector` replaces the whole selector. It fails for other requirements than equalities, and for other kinds than Services. */
export function selectorChange(expression: string): ObjectChange | undefined {
  const pairs = expression.split(',').map((requirement) => requirement.split(/==?/).map((word) => word.trim()));
  if (!pairs.every((pair) => pair.length === 2 && isLabelKey(pair[0]!) && isLabelValue(pair[1]!))) return undefined;
  const selector: Json = Object.fromEntries(pairs);
  return (object) => (object['kind'] === 'Service' ? { ...object, spec: { ...recordOf(object['spec']), selector } } : undefined);
}

/** kubernetes/apiserver: `JSONPatchMaxCopyBytes` in `pkg/server/config.go`, and `maxJSONPatchOperations` in `pkg/endpoints/handlers/patch.go`. */
const MAX_COPIED_BYTES = 3 * 1024 * 1024;
const MAX_OPERATIONS = 10_000;
/** A copy of a mapping into itself can double its depth. This is the project's limit for any document. */
const MAX_DEPTH = 100;

const valueAtPointer = (object: Json, pointer: unknown): unknown =>
  tokens(stringOf(pointer)).reduce<unknown>((parent, key) => (isList(parent) ? parent[Number(key)] : fieldOf(parent, key)), object);

const isDeeperThan = (value: unknown, depth: number): boolean =>
  typeof value === 'object' && value !== null && (depth <= 0 || Object.values(value).some((inner) => isDeeperThan(inner, depth - 1)));

/** Throws if the API server refuses the patch. The library accepts a missing field, and has no limits. */
function applyOperations(object: Json, operations: readonly unknown[]): Json {
  if (operations.length > MAX_OPERATIONS) throw new RangeError('the patch has too many operations');
  let result = object;
  let copiedBytes = 0;
  for (const operation of operations) {
    const { op, path, from } = recordOf(operation);
    const needsValue = op === 'remove' || op === 'replace' || op === 'copy' || op === 'move';
    const value = valueAtPointer(result, op === 'copy' || op === 'move' ? from : path);
    if (needsValue && value === undefined) throw new RangeError('the patch names a missing field');
    if (op === 'copy') copiedBytes += JSON.stringify(value).length;
    if (copiedBytes > MAX_COPIED_BYTES) throw new RangeError('the patch copies too much');
    result = immutableJSONPatch(result, [operation] as JSONPatchDocument);
  }
  if (isDeeperThan(result, MAX_DEPTH)) throw new RangeError('the patch nests too deeply');
  return result;
}

/** kubectl fails for other kinds, and if there is nothing to change (kubectl `pkg/polymorphichelpers/objectpauser.go`, `objectresumer.go`). */
export function pauseChange(pauses: boolean): ObjectChange {
  return (object) => {
    const isPaused = valueAt(object, 'spec.paused') === true;
    return object['kind'] === 'Deployment' && isPaused !== pauses ? mergePatched(object, { spec: { paused: pauses || null } }) : undefined;
  };
}

/** Patches the containers that a pattern selects. */
function containerChange(pattern: string, patch: Json, lists: readonly string[] = ['containers']): ObjectChange {
  return (object) => {
    const entries = lists.flatMap((field) => {
      const names = listAt(object, `spec.template.spec.${field}`).map((container) => textAt(container, 'name') ?? '');
      const selected = names.filter((name) => matchesWildcard(name, pattern));
      return selected.length === 0 ? [] : [[field, selected.map((name) => ({ name, ...patch }))] as const];
    });
    return entries.length === 0 ? undefined : patched(object, { spec: { template: { spec: Object.fromEntries(entries) } } });
  };
}

const splitAssignment = (word: string): [string, string] => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)];

function variablePatch(word: string): Json {
  if (!word.includes('=')) return { name: word.slice(0, -1), $patch: 'delete' };
  const [name, value] = splitAssignment(word);
  return { name, value, valueFrom: undefined };
}

/** `assignments` are the operands such as `NAME=VALUE` and `NAME-`. */
export function setChange(subcommand: string, assignments: readonly string[], { all, value }: Arguments): ObjectChange | undefined {
  const containers = value('containers') ?? '*';
  const variables = [...all('env'), ...assignments];
  if (subcommand === 'env' && !variables.includes('-')) return containerChange(containers, { env: variables.map(variablePatch) });
  if (subcommand === 'resources') {
    const given = ['limits', 'requests'].filter((flag) => value(flag));
    const resources = given.map((flag) => [flag, Object.fromEntries(value(flag)!.split(',').map(splitAssignment))]);
    return containerChange(containers, { resources: Object.fromEntries(resources) });
  }
  if (subcommand !== 'image') return undefined;
  const changes = assignments
    .map(splitAssignment)
    .map(([name, image]) => containerChange(name, { image }, ['initContainers', 'containers']));
  return (object) => changes.reduce<Json | undefined>((current, change) => current && change(current), object);
}
