/** Collects the objects of a document for the dependency graph. */
import { placeAt } from '../../model/cursor.js';
import type { Draft } from './draft.js';
import { groupOf, type KubeObject } from './objects.js';
import { reportInvalidTolerance } from './owner-annotations.js';
import { clusterObjectOf, hasDetails, podObjectOf } from './references/object.js';

/** Returns whether more than the object's name was read. */
export function keepClusterObject({ kind, apiVersion = 'v1', cursor }: KubeObject, draft: Draft): boolean {
  if (kind === 'Pod') return false;
  const group = groupOf(apiVersion);
  const object = clusterObjectOf(cursor.value, group, kind, () => placeAt(cursor));
  if (object) draft.objects.push(object);
  if (object) reportInvalidTolerance(object, cursor);
  return hasDetails(group, kind);
}

/** Lets pods stand for the owners that the document lacks. */
export function keepOwnersOfPods({ objects, firstPods }: Draft): void {
  if (firstPods.size === 0) return;
  for (const { id } of objects) firstPods.delete(id);
  for (const { owner, cursor } of firstPods.values()) {
    const object = podObjectOf(cursor.value, owner, placeAt(cursor));
    objects.push(object);
    reportInvalidTolerance(object, cursor);
  }
}
