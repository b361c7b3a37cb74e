/** Roles and their bindings. */
import { dnsSubdomain, pathSegment } from '../../../kubernetes/formats.js';
import { type Checks, choice, each, forbidden, has, is, required, text, when } from './check.js';

const GROUP = choice('rbac.authorization.k8s.io');

export const ACCESS: Checks = {
  'rbac.PolicyRule': [
    required('verbs'),
    when(has('nonResourceURLs'), forbidden('apiGroups resources resourceNames', 'together with nonResourceURLs')),
    when((rule) => !has('nonResourceURLs')(rule), required('apiGroups resources')),
  ],
  'rbac.Role': [forbidden('rules.*.nonResourceURLs', 'in a Role')],
  'rbac.AggregationRule': [required('clusterRoleSelectors')],
  'rbac.RoleRef': [text('apiGroup', GROUP), text('name', pathSegment)],
  'rbac.RoleBinding': [text('roleRef.kind', choice('Role', 'ClusterRole'))],
  'rbac.ClusterRoleBinding': [
    text('roleRef.kind', choice('ClusterRole')),
    each('subjects.*', when(is('kind', 'ServiceAccount'), required('namespace'))),
  ],
  'rbac.Subject': [
    text('kind', choice('ServiceAccount', 'User', 'Group')),
    when(is('kind', 'ServiceAccount'), text('name', dnsSubdomain), forbidden('apiGroup', 'for a ServiceAccount')),
    when(is('kind', 'User', 'Group'), text('apiGroup', GROUP)),
  ],
};
