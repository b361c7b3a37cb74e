/** APIs that pods serve: aggregated APIs and conversion webhooks. Admission webhooks are read into `Inventory.webhooks`. */
import { entityId } from '../../../kubernetes/dependencies/entity.js';
import type { Reference } from '../../../model/cluster-object.js';
import type { Details } from './details.js';
import { child, childAt, type Cursor, integer, pointerOf, text } from '../cursor.js';

/** The port defaults to 443 in a ServiceReference of both APIs. */
function backend(service: Cursor | undefined, via: string): Reference[] {
  const [namespace, name] = [text(service, 'namespace'), text(service, 'name')];
  if (namespace === undefined || name === undefined) return [];
  const port = integer(service, 'port') ?? 443;
  return [
    { target: entityId('Service', namespace, name), type: 'api-extension', when: 'request', via, port, pointer: pointerOf(service!) },
  ];
}

export const apiServiceDetails = (object: Cursor): Details => ({ references: backend(childAt(object, 'spec.service'), 'aggregated API') });

export function definitionDetails(object: Cursor): Details {
  const [group, kind] = [text(child(object, 'spec'), 'group'), text(childAt(object, 'spec.names'), 'kind')];
  const conversion = childAt(object, 'spec.conversion');
  const service =
    conversion?.value.strategy === 'Webhook'
      ? (childAt(conversion, 'webhook.clientConfig.service') ?? childAt(conversion, 'webhookClientConfig.service'))
      : undefined;
  return { ...(group && kind && { defines: `${kind}.${group}` }), references: backend(service, 'conversion webhook') };
}
