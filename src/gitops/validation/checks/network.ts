/** Services, Ingresses, NetworkPolicies and endpoints. The warnings about Services are those of kubernetes `pkg/api/service/warnings.go`. */
import { isInRange } from '../../../kubernetes/dependencies/ip-range.js';
import {
  absolutePath,
  cidr,
  dnsLabel,
  dnsSubdomain,
  format,
  ipAddress,
  pathSegment,
  portName,
  qualifiedName,
  wildcardHost,
} from '../../../kubernetes/formats.js';
import {
  type Check,
  type Checks,
  each,
  exactlyOne,
  forbidden,
  has,
  is,
  isNot,
  MAX_PORT,
  notEmpty,
  port,
  range,
  required,
  strictText,
  text,
  unique,
  when,
} from './check.js';
import { labels } from './metadata.js';
import { NODE_PORTS } from '../../../kubernetes/entrances.js';

/** Names that start with a digit need the feature gate RelaxedServiceNameValidation. */
const serviceName = (path: string): Check =>
  each(path, (name) => /^\d/.test(name.text) && name.report('conditional', 'must start with a letter'));

const distinctPorts =
  (key: string): Check =>
  (spec) => {
    const used = new Set<string>();
    each(`ports.*.${key}`, (field) => {
      if (!field.isZero && used.size === used.add(`${field.number} ${field.parent!.at('protocol').text}`).size)
        field.refuse('must be unique for its protocol');
    })(spec);
  };

const ignored = (paths: string, condition: string): Check => each(paths, (field) => field.isZero || field.warn(`is ignored ${condition}`));

const nodePorts = each('ports.*.nodePort', (field) => {
  const [least, most] = NODE_PORTS;
  if (!field.isZero && (field.number < least || field.number > most)) field.report('conditional', `must be from ${least} to ${most}`);
});

const SERVICE: readonly Check[] = [
  ...labels('selector'),
  each('ports', (ports) => {
    if (ports.children.length > 1 && ports.children.some((one) => one.at('name').isZero))
      ports.refuseAsReleased('each of several ports needs a name');
  }),
  unique('ports.*.name'),
  distinctPorts('port'),
  distinctPorts('nodePort'),
  text(
    'clusterIP clusterIPs.*',
    format('"None" or an IP address', (value) => value === 'None' || ipAddress.test(value)),
  ),
  strictText('externalIPs.*', ipAddress),
  strictText(
    'loadBalancerSourceRanges.*',
    format(cidr.description, (value) => cidr.test(value.trim())),
  ),
  strictText('loadBalancerClass', qualifiedName),
  unique('ipFamilies.*'),
  notEmpty('ipFamilies.* ipFamilyPolicy internalTrafficPolicy'),
  each(
    'trafficDistribution',
    (field) =>
      /^Prefer(?:Close|SameZone|SameNode)$/.test(field.text) || field.refuse('must be "PreferClose", "PreferSameZone" or "PreferSameNode"'),
  ),
  when(is('sessionAffinity', 'ClientIP'), range('sessionAffinityConfig.clientIP.timeoutSeconds', 1, 86_400)),
  when(
    isNot('type', 'ExternalName'),
    when(isNot('clusterIP', 'None'), required('ports')),
    ignored('externalName', 'unless the type is ExternalName'),
  ),
  when(
    is('type', 'ExternalName'),
    required('externalName'),
    text(
      'externalName',
      format('a lowercase host name', (name) => dnsSubdomain.test(name.replace(/\.$/, ''))),
    ),
    forbidden('clusterIP clusterIPs ipFamilies ipFamilyPolicy', 'with the type ExternalName'),
    ignored('externalIPs', 'with the type ExternalName'),
  ),
  when(
    is('type', '', 'ClusterIP'),
    forbidden('ports.*.nodePort', 'with the type ClusterIP'),
    when(
      is('clusterIP', 'None'),
      ignored('loadBalancerIP externalIPs', 'in a headless Service'),
      when(is('sessionAffinity', 'ClientIP'), ignored('sessionAffinity', 'in a headless Service')),
    ),
  ),
  when(is('type', 'NodePort', 'LoadBalancer'), nodePorts, when(is('clusterIP', 'None'), forbidden('clusterIP', 'to None with this type'))),
  when(
    isNot('type', 'LoadBalancer'),
    forbidden('loadBalancerSourceRanges loadBalancerClass healthCheckNodePort', 'unless the type is LoadBalancer'),
    each('allocateLoadBalancerNodePorts', (field) => field.refuse('must not be set unless the type is LoadBalancer')),
    when(
      (spec) => isNot('type', 'NodePort')(spec) && !(has('externalIPs')(spec) && isNot('type', 'ExternalName')(spec)),
      forbidden('externalTrafficPolicy', 'in a Service that is not reachable from outside'),
    ),
  ),
];

const ingressPath = format('a path without "//", "/./", "/../" or "%2f"', (path) => !/\/\/|\/\.\.?(?:\/|$)|%2f/i.test(path));
const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

const ingressClass: Check = (ingress) => {
  const [annotation, name] = [ingress.at('metadata.annotations').entry(CLASS_ANNOTATION), ingress.at('spec.ingressClassName')];
  if (annotation.isSet && !name.isSet) annotation.deprecate('is deprecated: use spec.ingressClassName');
  // An update is not checked.
  if (annotation.isSet && name.isSet && annotation.text !== name.text) annotation.report('conditional', 'must equal spec.ingressClassName');
};

export const NETWORK: Checks = {
  Service: [
    required('spec'),
    serviceName('metadata.name'),
    (service) => {
      const annotation = service.at('metadata.annotations').entry('service.kubernetes.io/topology-aware-hints');
      if (annotation.isSet) annotation.deprecate('is deprecated: use service.kubernetes.io/topology-mode');
    },
  ],
  ServiceSpec: SERVICE,
  ServicePort: [
    text('name', dnsLabel),
    port('port'),
    range('nodePort', 0, MAX_PORT),
    when(has('targetPort'), port('targetPort')),
    strictText('appProtocol', qualifiedName),
  ],
  'networking.Ingress': [required('spec'), ingressClass],
  'networking.IngressSpec': [
    (spec) => has('rules')(spec) || has('defaultBackend')(spec) || spec.report('missing', 'needs rules or defaultBackend'),
    strictText('ingressClassName', dnsSubdomain),
    text(
      'rules.*.host',
      format(wildcardHost.description, (host) => wildcardHost.test(host) && !ipAddress.test(host)),
    ),
    strictText('tls.*.hosts.*', wildcardHost),
    text('tls.*.secretName', dnsSubdomain),
  ],
  'networking.HTTPIngressRuleValue': [required('paths')],
  'networking.HTTPIngressPath': [
    text('path', absolutePath),
    when(is('pathType', 'Exact', 'Prefix'), required('path'), text('path', ingressPath)),
  ],
  'networking.IngressBackend': [exactlyOne('service resource')],
  'networking.IngressServiceBackend': [text('name', dnsLabel), serviceName('name'), required('port')],
  'networking.ServiceBackendPort': [exactlyOne('name number'), text('name', portName), range('number', 0, MAX_PORT)],
  'networking.IngressClass': [required('spec.controller')],
  'networking.IngressClassSpec': [
    text(
      'controller',
      format('a domain and a path', (name) => /^[^/]+\/[-\w/.~%!$&'()*+,;=:]+$/.test(name) && dnsSubdomain.test(name.split('/')[0]!), 250),
    ),
    strictText('parameters.apiGroup', dnsSubdomain),
    text('parameters.kind parameters.name', pathSegment),
  ],
  'networking.NetworkPolicySpec': [
    notEmpty('policyTypes.*'),
    each('policyTypes', (types) => types.children.length > 2 && types.refuse('must not have more than 2 items')),
  ],
  'networking.NetworkPolicyPeer': [
    (peer) => peer.children.length > 0 || peer.report('missing', 'needs podSelector, namespaceSelector or ipBlock'),
    when(has('ipBlock'), forbidden('podSelector namespaceSelector', 'together with ipBlock')),
  ],
  'networking.NetworkPolicyPort': [
    port('port endPort'),
    notEmpty('protocol'),
    each('endPort', (end) => end.number >= end.parent!.at('port').number || end.refuse('needs a numeric port that is not greater')),
  ],
  'networking.IPBlock': [
    strictText('cidr except.*', cidr),
    each('except.*', (part) => {
      const whole = part.parent!.parent!.at('cidr').text;
      const [[address = '', length], [, wholeLength]] = [part.text.split('/'), whole.split('/')];
      const isComparable = cidr.test(whole) && cidr.test(part.text) && !/:.*\./.test(whole + address);
      if (isComparable && !(isInRange(address, whole) && Number(length) > Number(wholeLength)))
        part.refuse('must be a strict subset of cidr');
    }),
  ],
  Endpoints: [(field) => field.at('kind').deprecate('is deprecated since Kubernetes 1.33: use an EndpointSlice')],
  EndpointAddress: [text('ip', ipAddress)],
  'discovery.EndpointSlice': [
    when(is('addressType', 'IPv4', 'IPv6'), strictText('endpoints.*.addresses.*', ipAddress)),
    each('endpoints.*', required('addresses')),
    strictText('endpoints.*.hostname', dnsLabel),
    text('ports.*.name', dnsLabel),
    unique('ports.*.name'),
    notEmpty('ports.*.protocol'),
  ],
};
