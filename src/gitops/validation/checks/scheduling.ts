/** Where pods may run: selectors, affinity, tolerations, spreading and priority. */
import { dnsLabel, labelValue, qualifiedName } from '../../../kubernetes/formats.js';
import {
  type Check,
  type Checks,
  choice,
  each,
  forbidden,
  has,
  is,
  isNot,
  notEmpty,
  range,
  required,
  strictText,
  text,
  when,
} from './check.js';
import { labels, valuesOfOperator } from './metadata.js';

/** kubernetes `pkg/api/node/util.go` */
const DEPRECATED_NODE_LABELS: ReadonlyMap<string, string> = new Map([
  ['beta.kubernetes.io/arch', 'kubernetes.io/arch'],
  ['beta.kubernetes.io/os', 'kubernetes.io/os'],
  ['beta.kubernetes.io/instance-type', 'node.kubernetes.io/instance-type'],
  ['failure-domain.beta.kubernetes.io/region', 'topology.kubernetes.io/region'],
  ['failure-domain.beta.kubernetes.io/zone', 'topology.kubernetes.io/zone'],
  ['node-role.kubernetes.io/master', 'node-role.kubernetes.io/control-plane'],
]);

const currentLabel = (paths: string, part: 'key' | 'text'): Check =>
  each(paths, (field) => {
    const successor = DEPRECATED_NODE_LABELS.get(field[part]);
    if (successor !== undefined) field.warn(`is a deprecated node label: use ${successor}`);
  });

const hasSelector: Check = (term) => term.at('labelSelector').isSet || term.warn('has no labelSelector, so it matches no pod');
const labelKeys = (paths: string): Check[] => [
  strictText(paths.replace(/\S+/g, '$&.*'), qualifiedName),
  when((term) => !term.at('labelSelector').isSet, forbidden(paths, 'without a labelSelector')),
];

/** The highest priority that a user may define. */
const MAX_PRIORITY = 1_000_000_000;

export const SCHEDULING: Checks = {
  PodSpec: [...labels('nodeSelector'), currentLabel('nodeSelector.*', 'key')],
  NodeSelector: [required('nodeSelectorTerms'), text('nodeSelectorTerms.*.matchExpressions.*.values.*', labelValue)],
  NodeSelectorTerm: [
    text('matchExpressions.*.key', qualifiedName),
    currentLabel('matchExpressions.*.key', 'text'),
    text('matchFields.*.key', choice('metadata.name')),
  ],
  NodeSelectorRequirement: [
    ...valuesOfOperator,
    when(
      is('operator', 'Gt', 'Lt'),
      (field) => field.at('values').children.length === 1 || field.at('values').refuse('must have exactly one item'),
    ),
  ],
  PreferredSchedulingTerm: [range('weight', 1, 100)],
  WeightedPodAffinityTerm: [range('weight', 1, 100)],
  PodAffinityTerm: [
    text('topologyKey', qualifiedName),
    strictText('namespaces.*', dnsLabel),
    hasSelector,
    ...labelKeys('matchLabelKeys mismatchLabelKeys'),
  ],
  TopologySpreadConstraint: [
    range('maxSkew minDomains', 1),
    when(is('whenUnsatisfiable', 'ScheduleAnyway'), forbidden('minDomains', 'with ScheduleAnyway')),
    notEmpty('nodeAffinityPolicy nodeTaintsPolicy'),
    currentLabel('topologyKey', 'text'),
    hasSelector,
    ...labelKeys('matchLabelKeys'),
  ],
  Toleration: [
    text('key', qualifiedName),
    when(
      is('operator', '', 'Equal'),
      text('value', labelValue),
      (field) => has('key')(field) || field.refuse('needs a key, or the operator Exists'),
    ),
    when(is('operator', 'Exists'), forbidden('value', 'with the operator Exists')),
    when(
      isNot('effect', 'NoExecute'),
      each('tolerationSeconds', (field) => field.refuse('needs the effect NoExecute')),
    ),
  ],
  'scheduling.PriorityClass': [
    notEmpty('preemptionPolicy'),
    when(
      (field) => !/^system-(?:node|cluster)-critical$/.test(field.at('metadata.name').text),
      each('metadata.name', (name) => name.text.startsWith('system-') && name.refuse('must not start with "system-"')),
      each('value', (field) => field.number > MAX_PRIORITY && field.refuse(`must be at most ${MAX_PRIORITY}`)),
    ),
  ],
};
