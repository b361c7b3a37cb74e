/** The tolerations that the annotations of changed manifests state. */
import { grownTolerations } from '../engine/policy/toleration-growth.js';
import type { Finding } from '../model/finding.js';
import { uniqueBy } from '../model/collections.js';
import { TOLERATE_ANNOTATION, type Toleration } from '../model/toleration.js';
import { toleranceOf } from '../input/read/kubectl/owner-annotations.js';
import type { ClusterChange } from './clusters.js';
import { type DesiredObject, kindOf, nameOf, namespaceOf } from '../input/read/desired-object.js';

function tolerationsOf(object: DesiredObject): Toleration[] {
  const { allowance = {}, pointer = '' } = toleranceOf(object.value) ?? {};
  if (Object.keys(allowance).length === 0) return [];
  const name = nameOf(object);
  const scope = kindOf(object) === 'Namespace' ? { namespaces: [name] } : { workloads: [`${namespaceOf(object)}/${name}`] };
  const place = { file: object.place.file, pointer: object.place.pointer + pointer };
  return [{ ...allowance, ...scope, by: 'annotation', reason: TOLERATE_ANNOTATION, place }];
}

const annotatedTolerations = (cluster: ClusterChange, side: 'base' | 'head'): Toleration[] =>
  cluster.changed.flatMap((key) => {
    const object = cluster[side].get(key);
    return object ? tolerationsOf(object) : [];
  });

/** One finding for each annotation that tolerates more than before, however many clusters get it. */
export const grownAnnotations = (clusters: readonly ClusterChange[]): Finding[] =>
  uniqueBy(
    clusters.flatMap((cluster) => grownTolerations(annotatedTolerations(cluster, 'base'), annotatedTolerations(cluster, 'head'))),
    ({ message, evidence }) => JSON.stringify([message, evidence[0].place]),
  );
