/** Manifests, webhooks and what workloads refer to. */
import { type FixCases, beside, configure, cures, from, given, swap } from './case.js';

const NO_AFFINITY = swap(/ {6}affinity:\n(?: {8}.*\n)+/, '');
const IGNORE = swap('failurePolicy: Fail', 'failurePolicy: Ignore');
const SECOND_NODE = swap(/apiVersion: v1\nkind: Node\n(?:.*\n)+?---\n/, '$&$&');

export const WORKLOADS: FixCases = {
  'dependency/stale-reference': [
    cures('Update the reference', configure("apiClients/cluster-info/endpoint: '10.0.0.12:6443'")),
    cures('Prefer something that outlives ... --node-labels', swap('10.0.0.11:6443', 'api.example.com:6443')),
  ],
  'manifest/api-removed': [cures('Migrate the manifest', swap('v1beta1', 'v1'))],
  'manifest/budget-blocks-eviction': [
    cures('Set maxUnavailable', swap('minAvailable: 2', 'maxUnavailable: 1')),
    cures('lower minAvailable', swap('minAvailable: 2', 'minAvailable: 1')),
    ...given([from('manifest/budget-blocks-eviction/bad-overlap')], cures('Keep one budget', from('manifest/budget-blocks-eviction/good'))),
  ],
  'manifest/dns-on-control-plane': [cures('Remove the node selector or affinity', swap(/.*nodeSelector.*\n/, ''))],
  'manifest/dns-stopped': [cures('Keep at least two', swap('replicas: 0', 'replicas: 2'))],
  'manifest/pods-unschedulable': [
    cures('Correct the selector, affinity', NO_AFFINITY),
    ...given([NO_AFFINITY, swap('web:1', "web:1, resources: { requests: { cpu: '3' } }")], cures('requests', swap("'3'", "'1'"))),
    cures('collect a new snapshot', SECOND_NODE, swap(/worker-1(.*)worker-1/, 'worker-2$1worker-2')),
  ],
  'manifest/service-without-pods': [
    cures('Make the selector match', swap('app: site', 'app: web')),
    cures('delete the Service', () => 'apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\n'),
  ],
  'manifest/webhook-single-replica': [cures('Set failurePolicy', IGNORE), cures('run two', swap('replicas: 1', 'replicas: 2'))],
  'node/label-lost': [
    cures('Add the label', swap('template: {}', 'template: { labels: { disk: fast } }')),
    cures('select a label', swap('{ disk: fast }', '{ eks.amazonaws.com/nodegroup: apps }')),
  ],
  'webhook/backend-stopped': [
    cures('Run its pods on several nodes', from('webhook/backend-stopped/good')),
    cures('exempt its own namespace', swap('excludesOwnNamespace: false', 'excludesOwnNamespace: true')),
    cures('set failurePolicy', configure('webhooks/policy/failurePolicy: Ignore')),
  ],
  'webhook/refuses-server-start': [
    cures(
      'exempt the namespaces',
      beside(
        'failurePolicy',
        'namespaceSelector: { matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system] }] }',
      ),
    ),
    cures('set failurePolicy', swap('failurePolicy: Fail', 'failurePolicy: Ignore')),
  ],
  'node/upgrade-wipes-data': [cures('Add --preserve', from('node/upgrade-wipes-data/good'))],
  'workload/data-left-behind': [cures('Decommission ... delete its', from('workload/data-left-behind/good-claim-removed'))],
};
