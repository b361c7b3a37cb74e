/** The CertificateSigningRequests of kubelets. Neither the request nor the certificate is kept. */
import { type Json, recordsOf, textAt, valueAt } from '../../model/values.js';
import { OTHER_FIELDS, whole } from '../../kubernetes/kept-fields.js';
import type { Resource } from './resources.js';

/** The start of a kubelet's user name, before the name of its node (https://kubernetes.io/docs/reference/access-authn-authz/node/). */
export const NODE_USER = 'system:node:';

/** The key under which a snapshot stores `Issued`, `Denied`, `Failed` or `Approved`. A pending request has none. */
export const STORED_RESULT = 'premortem.dev/result';

function resultOf(request: unknown): Json {
  const types = recordsOf(valueAt(request, 'status.conditions')).map(({ type }) => type);
  const result = textAt(request, 'status.certificate') ? 'Issued' : ['Denied', 'Failed', 'Approved'].find((type) => types.includes(type));
  return result ? { [STORED_RESULT]: result } : {};
}

export const SIGNING_REQUESTS: Resource = {
  name: 'certificatesigningrequests.certificates.k8s.io',
  group: 'certificates.k8s.io',
  kind: 'CertificateSigningRequest',
  isForGate: true,
  gateFields: { metadata: whole('name creationTimestamp'), spec: whole('signerName username'), [OTHER_FIELDS]: resultOf },
  when: (request) => textAt(request, 'spec.username')?.startsWith(NODE_USER) === true,
};
