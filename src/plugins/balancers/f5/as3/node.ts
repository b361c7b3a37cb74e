/** The nodes that AS3 creates for a pool's members (`map_as3.js`, addressDiscovery and FQDN_Node; `tag/nodeTag.js`). */
import { unlessThrows } from '../../../../model/values.js';
import { type ApiObject, numberOf } from '../../../../input/read/balancers/api-fields.js';
import type { Application } from './pointer.js';

/** A node is in its tenant's partition, or in /Common with `shareNodes`. Undefined if the tenant is unknown. */
export function nodePath(name: string, entry: ApiObject, { tenant }: Application): string | undefined {
  if (tenant === undefined) return undefined;
  if (entry.value['shareNodes'] === true) return `/Common/${name}`;
  return tenant === 'Common' ? `/Common/Shared/${name}` : `/${tenant}/${name}`;
}

/** The route domain of an address that has none: the member's, unless that is 0, or else the tenant's. */
export const impliedRouteDomain = (entry: ApiObject, { parent }: Application): string =>
  String(numberOf(entry, 'routeDomain')?.value || (parent && numberOf(parent, 'defaultRouteDomain')?.value) || 0);

/** The name of an unnamed server. AS3's `minimizeIP` shortens an IPv6 address in the same way as a URL does. */
export function addressName(address: string, routeDomain: string): string {
  const short = address.includes(':') ? unlessThrows(() => new URL(`http://[${address}]`).hostname.slice(1, -1)) : undefined;
  return `${short ?? address}${routeDomain === '0' ? '' : `%${routeDomain}`}`;
}
