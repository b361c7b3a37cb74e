/** The address at which each client of the API reaches it. */
import type { ApiClient } from '../../../model/inventory.js';
import { hostPort, printed } from '../join/addresses.js';
import { type Cursor, placeAt } from '../../../model/cursor.js';
import type { Draft } from './draft.js';

/** Only the host and port of the field are kept. */
export function noteApiClient(client: ApiClient['name'], holder: Cursor, key: string, draft: Draft, node?: string): void {
  const address = hostPort(String(holder.value[key]).replace(/\/\/[^/]*@/, '//'));
  if (!address) return;
  const place = placeAt(holder, key);
  draft.apiClients.push({
    name: client,
    endpoint: printed(address),
    ...(node !== undefined && { nodes: [node] }),
    at: { ...place, fields: { endpoint: place } },
  });
}

/** The host of a URL or of host:port. */
export const hostOf = (url: string): string =>
  url
    .replace(/^\w+:\/\//, '')
    .replace(/[:/]\d*\/?$/, '')
    .replace(/^\[|\]$/g, '');
