import { fromAddons } from '../kubernetes/addons/installations.js';
import { recordOf, textAt } from '../model/values.js';
import type { Source } from './snapshot.js';

/** The ConfigMaps that configure the collected StatefulSets of add-ons. */
export function addonConfigMaps(lists: readonly Source[]): { readonly namespace: string; readonly name: string }[] {
  const statefulSets = lists.find(({ name }) => name === 'statefulsets.apps')?.items ?? [];
  return statefulSets.flatMap(({ name, json }) => {
    const object = recordOf(JSON.parse(json));
    const namespace = textAt(object, 'metadata.namespace') ?? 'default';
    return fromAddons(({ configMap }) => configMap?.nameFor(name, object)).map((found) => ({ namespace, name: found }));
  });
}
