/** Whether the API server would take the objects of a change. */
import type { ClusterChange } from '../clusters.js';
import { mistakeOf } from '../desired/rejections.js';

/** Why the API server refuses a changed object on one side, whether or not it exists already. Undefined if no reason is known. */
export function refusalOf(cluster: ClusterChange, side: 'base' | 'head', key: string): string | undefined {
  const object = cluster[side].get(key);
  return object && mistakeOf(object)?.[1];
}
