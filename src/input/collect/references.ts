/** Replaces the addresses in values by references to the entities that they match. The values themselves are never stored. */
import { matchMention } from '../../kubernetes/dependencies/extractors/addresses.js';
import { nameOfEntity } from '../../kubernetes/dependencies/entity.js';
import type { Mention } from '../../model/cluster-object.js';
import type { Inventory } from '../../model/inventory.js';
import { memoizeRecent } from '../../model/memoize.js';
import { joinFragments } from '../read/join/join.js';
import { child, quietCursor } from '../../model/cursor.js';
import { readDocument } from '../read/kubectl/kubectl.js';
import { groupOf } from '../read/kubectl/objects.js';
import { annotationMentions, formatMention, podMentions, STORED_MENTIONS } from '../read/kubectl/references/mentions.js';
import { clusterObjectOf } from '../read/kubectl/references/object.js';
import { type Json, recordOf, stringOf } from '../../model/values.js';
import type { Item, Source } from './snapshot.js';
import { listableKinds } from '../read/kubectl/kinds.js';

const NOWHERE = { file: '', pointer: '' };

/** Replicas follow each other, and share one list. */
const shared = memoizeRecent((json) => JSON.parse(json) as readonly Mention[]);

/** A pod's spec as JSON, without what differs between replicas and holds no address: its placement and the name of its token's volume. */
const commonSpecOf = ({ spec }: Json): string =>
  JSON.stringify({ ...recordOf(spec), nodeName: undefined, hostname: undefined, affinity: undefined }).replaceAll(
    /"name":"kube-api-access-\w{5}"/g,
    '"name":"kube-api-access"',
  );
const specMentions = memoizeRecent((json) => podMentions(quietCursor(JSON.parse(json) as Json)));

/** The words of an untrimmed object that may be addresses. They stay in memory until all entities are known. Their pointers are not used. */
export function candidatesOf(object: Json, kind: string): readonly Mention[] {
  const name = stringOf(recordOf(object.metadata).name);
  if (name === '') return [];
  if (kind === 'Pod') {
    const [ofSpec, annotated] = [specMentions(commonSpecOf(object)), annotationMentions(child(quietCursor(object), 'metadata'))];
    return annotated.length === 0 ? ofSpec : shared(JSON.stringify([...ofSpec, ...annotated]));
  }
  const read = clusterObjectOf(object, groupOf(stringOf(object.apiVersion)), kind, () => NOWHERE);
  return shared(JSON.stringify(read?.mentions ?? []));
}

const hasAddresses = (source: string): boolean =>
  source.startsWith('configmaps/') || listableKinds().some((kind) => kind.name === source && kind.hasAddresses);

/** Adds to each object the references that its candidates resolve to, and drops the candidates. */
export function withReferences(sources: readonly Source[]): Source[] {
  const items = sources.flatMap(({ name, items: own }) => (hasAddresses(name) ? own.map(({ json }): unknown => JSON.parse(json)) : []));
  const [known] = joinFragments(readDocument({ apiVersion: 'v1', kind: 'List', items }, NOWHERE).fragments).inventories;
  return sources.map((source) => ({ ...source, items: source.items.map((item) => resolved(item, known!)) }));
}

function resolved({ candidates = [], ...item }: Item, known: Inventory): Item {
  const references = candidates.flatMap((mention) => {
    const host = matchedHost(mention, item.namespace, known);
    return host === undefined ? [] : formatMention({ ...mention, host });
  });
  if (references.length === 0) return item;
  return { ...item, json: `${item.json.slice(0, -1)},"${STORED_MENTIONS}":${JSON.stringify([...new Set(references)])}}` };
}

/** A Service is stored under its full name. */
function matchedHost(mention: Mention, namespace: string, known: Inventory): string | undefined {
  if (mention.form === 'api') return mention.host;
  const match = matchMention(known, mention, namespace || undefined);
  if (!match || 'address' in match) return match?.address;
  const service = nameOfEntity(match.service);
  return [...(match.pod ? [match.pod] : []), service.name, service.namespace, 'svc'].join('.');
}
