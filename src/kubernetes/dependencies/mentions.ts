/** The possible addresses that each object uses. Those in a ConfigMap count for the workloads that read it. */
import { type ClusterObject, type Mention, placeBelow } from '../../model/cluster-object.js';
import type { Inventory } from '../../model/inventory.js';
import type { Place } from '../../model/place.js';
import { lazyRegex } from '../../model/regex.js';
import { fromPlatforms } from '../platforms/names.js';
import type { EntityId } from '../../model/edge.js';

export interface UsedMention extends Mention {
  readonly from: EntityId;
  readonly namespace: string | undefined;
  readonly place: Place;
}

/** These hold the endpoints in `Inventory.apiClients`. */
const apiClientConfigurationPattern = lazyRegex`^ConfigMap (?:kube-system/(?:${() => fromPlatforms(({ configMap }) => configMap)}|kube-proxy)|kube-public/cluster-info)$`;

/** The mentions that `isWanted` selects, given the namespace of the object that uses them. A large dump has millions of others. */
export function mentionsOf({ objects }: Inventory, isWanted: (mention: Mention, namespace: string | undefined) => boolean): UsedMention[] {
  if (!objects) return [];
  const found: UsedMention[] = [];
  const unread = new Set<ClusterObject>();
  const add = ({ id, namespace }: ClusterObject, source: ClusterObject, mention: Mention): void => {
    if (!isWanted(mention, namespace)) return;
    const via = source.id === id ? mention.via : `${source.id} ${mention.via}`;
    found.push({ ...mention, via, from: id, namespace, place: placeBelow(source, mention.pointer) });
  };
  for (const object of objects.values())
    if (object.kind === 'ConfigMap' && object.mentions?.length && !apiClientConfigurationPattern().test(object.id)) unread.add(object);
  const configMaps = new Map([...unread].map((object) => [object.id, object]));
  for (const object of objects.values()) {
    if (object.kind === 'ConfigMap') continue;
    for (const mention of object.mentions ?? []) add(object, object, mention);
    const used = new Set<Mention>();
    for (const { target, key, type } of configMaps.size > 0 ? object.references : []) {
      const source = type === 'reference' ? configMaps.get(target) : undefined;
      if (!source) continue;
      unread.delete(source);
      for (const mention of source.mentions!)
        if ((key === undefined || key === mention.key) && !used.has(mention) && used.add(mention)) add(object, source, mention);
    }
  }
  for (const source of unread) for (const mention of source.mentions!) add(source, source, mention);
  return found;
}
