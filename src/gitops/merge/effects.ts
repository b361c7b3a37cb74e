import type { MergeEffect } from '../../model/merge.js';
import type { ClusterChange } from '../clusters.js';
import { renderedDiff } from '../diff/rendered-diff.js';
import { mergeOf } from './merge.js';
import type { Disclosure } from '../disclosure/disclosure.js';

/** The effect on each cluster that a merge reaches or may reach, with its rendered diff. */
export const mergeEffects = (clusters: readonly ClusterChange[], disclosure: Disclosure): MergeEffect[] =>
  clusters.flatMap((change) => {
    const { cluster, objects, unknown } = mergeOf(change);
    if (objects.length + unknown.length === 0) return [];
    const diff = renderedDiff(change, disclosure);
    return [{ cluster, objects, ...(unknown.length > 0 && { unknown }), ...(diff.length > 0 && { diff }) }];
  });
