/** https://kubernetes.io/docs/concepts/services-networking/network-policies/ */
import type { LabelSelector } from '../../../../model/cluster-object.js';
import type { PolicyPeer, PolicyRule } from '../../../../model/cluster-object.js';
import type { Details } from './details.js';
import { child, children, type Cursor, integer, intOrString, pointerOf, text, texts } from '../../../../model/cursor.js';
import type { Kind } from '../kind.js';
import { whole } from '../../../../kubernetes/kept-fields.js';

function policyDetails(object: Cursor): Details {
  const spec = child(object, 'spec');
  if (!spec) return {};
  const [ingress, egress] = [rulesOf(spec, 'ingress', 'from'), rulesOf(spec, 'egress', 'to')];
  const listed = texts(spec, 'policyTypes');
  // Without policyTypes, Ingress is always set, and Egress is set if there are egress rules.
  const types = listed.length > 0 ? listed : ['Ingress', ...(egress.length > 0 ? ['Egress'] : [])];
  const podSelector = selectorAt(spec, 'podSelector') ?? {};
  return { policy: { podSelector, ...(types.includes('Ingress') && { ingress }), ...(types.includes('Egress') && { egress }) } };
}

const rulesOf = (spec: Cursor, direction: string, peers: string): PolicyRule[] =>
  children(spec, direction).map((rule) => ({
    peers: children(rule, peers).map(peerOf),
    ports: children(rule, 'ports').map((port) => ({
      port: intOrString(port, 'port'),
      endPort: integer(port, 'endPort'),
      protocol: text(port, 'protocol') ?? 'TCP',
    })),
  }));

function peerOf(peer: Cursor): PolicyPeer {
  const [podSelector, namespaceSelector] = [selectorAt(peer, 'podSelector'), selectorAt(peer, 'namespaceSelector')];
  const block = child(peer, 'ipBlock');
  const cidr = text(block, 'cidr');
  return {
    ...(podSelector && { podSelector }),
    ...(namespaceSelector && { namespaceSelector }),
    ...(cidr && { ipBlock: { cidr, except: texts(block, 'except') } }),
    pointer: block ? pointerOf(block, 'cidr') : pointerOf(peer),
  };
}

function selectorAt(holder: Cursor, key: string): LabelSelector | undefined {
  const selector = child(holder, key);
  if (!selector) return undefined;
  const labels = Object.entries(child(selector, 'matchLabels')?.value ?? {});
  return {
    matchLabels: Object.fromEntries(labels.map(([name, value]) => [name, String(value)])),
    matchExpressions: children(selector, 'matchExpressions').map((one) => ({
      key: text(one, 'key') ?? '',
      operator: text(one, 'operator') ?? '',
      values: texts(one, 'values'),
    })),
  };
}

export const NETWORK_POLICIES: Kind = {
  group: 'networking.k8s.io',
  kind: 'NetworkPolicy',
  plural: 'networkpolicies',
  fields: { spec: whole('podSelector policyTypes ingress egress') },
  supplementary: true,
  details: policyDetails,
  provesAbsence: true,
};
