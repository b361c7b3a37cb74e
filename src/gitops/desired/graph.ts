import { readDocument } from '../../input/read/kubectl/kubectl.js';
import { type Applied, applyManifests } from './apply.js';
import { type DesiredObject, keyOf, kindOf } from '../../input/read/desired-object.js';

const isObserved = (object: DesiredObject): boolean => ['Node', 'Pod'].includes(kindOf(object));
const byKey = (objects: readonly DesiredObject[]): Map<string, DesiredObject> => new Map(objects.map((object) => [keyOf(object), object]));

/**
 * Applies the objects of one file, such as the case of a rule. Its Nodes and Pods are the snapshot. Of an object that it has twice, the
 * first is the version before a change.
 */
export function applyAlone(all: readonly DesiredObject[]): Applied {
  const observed = all.filter(isObserved).flatMap(({ value, place }) => readDocument(value, place).fragments);
  const declared = all.filter((object) => !isObserved(object));
  const objects = byKey(declared);
  const replaced = declared.filter((object) => objects.get(keyOf(object)) !== object);
  return applyManifests(observed, { objects, previous: byKey(replaced), replaced, autoscalers: [] });
}
