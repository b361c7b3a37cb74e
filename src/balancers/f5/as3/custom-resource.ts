import { isRecord } from '../../../model/values.js';
import type { Finding } from '../../../model/finding.js';
import { below, type Place } from '../../../model/place.js';
import { problem } from '../../../read/explain/problem.js';

/** Whether a document is a custom resource of F5's Container Ingress Services (`apiVersion: cis.f5.com/v1`). */
export const isCustomResource = (document: unknown): document is Record<string, unknown> =>
  isRecord(document) && typeof document['apiVersion'] === 'string' && document['apiVersion'].startsWith('cis.f5.com/');

/** Reports a custom resource as not read: its members are pods that the controller discovers. */
export function customResource(document: Record<string, unknown>, place: Place): Finding {
  const kind = typeof document['kind'] === 'string' ? document['kind'] : 'object';
  const name = isRecord(document['metadata']) && typeof document['metadata']['name'] === 'string' ? ` ${document['metadata']['name']}` : '';
  const message = `${kind}${name} of F5's ingress controller is not read: the load balancer that it creates is not simulated`;
  const remediation = 'add the objects that the controller created on the device: tmsh list ltm virtual; tmsh list ltm pool';
  return { ...problem('input/ignored', below(place, 'kind'), message, 'not read', 'info'), remediation };
}
