/** The objects that a Flux Kustomization waits for: `checkHealth` and `ReferenceToObjMetadataSet` in fluxcd/kustomize-controller. */
import { type DesiredObject, keyOf } from '../../input/read/desired-object.js';
import { type Json, textAt, valueAt } from '../../model/values.js';
import { isFluxKustomization } from '../deployer-kinds.js';
import { entriesAt, type Keys } from './links.js';

export interface HealthCheck {
  /** The object that it names, with only its identity. A check has no default namespace. */
  readonly value: Json;
  /** The key of that object, if it has the stated namespace or none. */
  readonly to: string;
  readonly keys: Keys;
}

/** With `wait`, Flux ignores the list. With `kubeConfig`, the objects are in another cluster. */
export function healthChecksOf(object: DesiredObject): HealthCheck[] {
  const { spec } = object.value;
  if (!isFluxKustomization(object) || valueAt(spec, 'wait') === true || valueAt(spec, 'kubeConfig')) return [];
  return entriesAt({ value: spec, keys: ['spec'] }, 'healthChecks').flatMap(({ value: check, keys }) => {
    const [apiVersion = 'apps/v1', kind, name, namespace] = ['apiVersion', 'kind', 'name', 'namespace'].map((key) => textAt(check, key));
    if (kind === undefined || name === undefined) return [];
    const value = { apiVersion, kind, metadata: { name, namespace } };
    return { value, to: keyOf({ value }), keys };
  });
}
