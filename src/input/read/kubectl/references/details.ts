import type { ClusterObject } from '../../../../model/cluster-object.js';
import type { Cursor } from '../../../../model/cursor.js';

/** What is read from an object besides its identity and its owners. */
export type Details = Partial<Omit<ClusterObject, 'id' | 'kind' | 'group' | 'namespace' | 'name' | 'at'>>;

export type DetailReader = (object: Cursor, namespace: string, name: string) => Details;

/** For objects that only have to exist. */
export const nameOnly: DetailReader = () => ({});
