/** Argo CD and kustomize give a namespace to every kind that they do not know. The API server drops it if the kind has none. */
import { apiGroupOf, isClusterScoped, kindOf } from '../input/read/desired-object.js';
import { memoize } from '../model/memoize.js';
import { type Json, omit, recordAt, textAt } from '../model/values.js';
import type { DeployedObject } from './delivery.js';

const withoutNamespace = memoize((value: Json): Json => ({ ...value, metadata: omit(recordAt(value, 'metadata'), ['namespace']) }));

/** The function removes the namespace of an object whose kind one of `objects` defines with cluster scope. */
export function scopeApplier(objects: readonly DeployedObject[]): (object: DeployedObject) => DeployedObject {
  const definitions = objects.filter((object) => kindOf(object) === 'CustomResourceDefinition');
  const ofCluster = definitions.filter(({ value }) => textAt(value, 'spec.scope') === 'Cluster');
  const kinds = new Set(ofCluster.map(({ value }) => `${textAt(value, 'spec.group')} ${textAt(value, 'spec.names.kind')}`));
  return (object) => {
    const isDropped = kinds.has(`${apiGroupOf(object)} ${kindOf(object)}`) && !isClusterScoped(object);
    return isDropped ? { ...object, value: withoutNamespace(object.value) } : object;
  };
}
