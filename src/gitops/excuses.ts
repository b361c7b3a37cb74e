/** The excuses that the annotations of changed manifests state. */
import { type Excuse, declaresNoData, newTolerations } from '../engine/policy/excuses/excuses.js';
import { uniqueBy } from '../model/collections.js';
import { TOLERATE_ANNOTATION, type Toleration } from '../model/toleration.js';
import { toleranceOf, marksOfPod, declarationsOf } from '../input/read/kubectl/owner-annotations.js';
import { recordAt } from '../model/values.js';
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

/** What an object says about its data. The cluster autoscaler's annotations are common, so they are only listed. */
function declarationsIn(object: DesiredObject | undefined): Excuse[] {
  if (!object) return [];
  const { value, place } = object;
  const workload = `${namespaceOf(object)}/${nameOf(object)}`;
  const mark = marksOfPod(recordAt(value, 'spec.template.metadata'))?.disposable;
  const text = `lets ${workload} lose its emptyDirs (${mark?.annotation})`;
  return [
    ...(declarationsOf(value)?.losesData === false ? [declaresNoData(workload, place)] : []),
    ...(mark ? [{ kind: 'declaration', rules: [], text, place } as const] : []),
  ];
}

function newAnnotationsOf(cluster: ClusterChange): Excuse[] {
  const declared = (side: 'base' | 'head'): Excuse[] => cluster.changed.flatMap((key) => declarationsIn(cluster[side].get(key)));
  const known = new Set(declared('base').map(({ text }) => text));
  return [
    ...newTolerations(annotatedTolerations(cluster, 'base'), annotatedTolerations(cluster, 'head')),
    ...declared('head').filter(({ text }) => !known.has(text)),
  ];
}

/** Each annotation that excuses more than before, however many clusters get it. */
export const newAnnotations = (clusters: readonly ClusterChange[]): Excuse[] =>
  uniqueBy(clusters.flatMap(newAnnotationsOf), ({ text, place }) => JSON.stringify([text, place]));
