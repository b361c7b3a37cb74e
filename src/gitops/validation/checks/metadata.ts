/** Names, labels, annotations and label selectors. */
import type { Field } from '../../../kubernetes/admission/field.js';
import {
  dnsLabel,
  dnsSubdomain,
  type Format,
  format,
  labelValue,
  MAX_ANNOTATION_BYTES,
  pathSegment,
  qualifiedName,
} from '../../../kubernetes/formats.js';
import { type Check, type Checks, choice, each, forbidden, is, keys, required, strictText, text, when } from './check.js';

export const labels = (path: string): Check[] => [keys(path, qualifiedName), text(`${path}.*`, labelValue)];

const annotationKey = format(qualifiedName.description, (key) => qualifiedName.test(key.toLowerCase()));

export const LABELS_AND_ANNOTATIONS: readonly Check[] = [
  ...labels('metadata.labels'),
  keys('metadata.annotations', annotationKey),
  each('metadata.annotations', (field) => {
    const size = field.children.reduce((sum, one) => sum + one.key.length + one.text.length, 0);
    if (size > MAX_ANNOTATION_BYTES) field.refuse(`must have at most ${MAX_ANNOTATION_BYTES} bytes`);
  }),
];

const ofLength = (most: number): Format => format(dnsSubdomain.description.replace('253', String(most)), dnsSubdomain.test, most);

/** Other kinds, and all custom resources, are named by a DNS subdomain. The name of a Job becomes a label, and a CronJob adds 11 characters. */
const NAMES: readonly (readonly [kinds: RegExp, format: Format])[] = [
  [/^(?:Namespace|Service|StatefulSet)$/, dnsLabel],
  [/^CronJob$/, ofLength(52)],
  [/^(?:(?:Cluster)?Role(?:Binding)?|PodDisruptionBudget|APIService|CertificateSigningRequest|CSIDriver|Event|IPAddress)$/, pathSegment],
];

const STANDARD_FINALIZERS = ['kubernetes', 'orphan', 'foregroundDeletion'];
/** Kinds that are checked by `ValidateObjectMeta` of kubernetes `pkg/apis/core/validation`. */
const REFUSES_PLAIN_FINALIZERS = /^(?:ConfigMap|Secret|Service|Deployment|Job|CronJob|NetworkPolicy)$/;

/** The checks of the metadata of a whole object. `builtInKind` is undefined for a custom resource. */
export const objectMetadata = (builtInKind: string | undefined): Check[] => [
  text('metadata.name', NAMES.find(([kinds]) => kinds.test(builtInKind ?? ''))?.[1] ?? dnsSubdomain),
  ...LABELS_AND_ANNOTATIONS,
  strictText('metadata.finalizers.*', qualifiedName),
  each('metadata.finalizers.*', (field) => {
    if (field.text.includes('/') || STANDARD_FINALIZERS.includes(field.text)) return;
    if (REFUSES_PLAIN_FINALIZERS.test(builtInKind ?? '')) field.refuse('must start with a domain and "/"');
    else field.warn('should start with a domain and "/"');
  }),
];

export const valuesOfOperator: readonly Check[] = [
  when(is('operator', 'In', 'NotIn'), required('values')),
  when(is('operator', 'Exists', 'DoesNotExist'), forbidden('values', 'with this operator')),
];

/** Whether a label selector matches the labels. An invalid operator matches, since it is reported by itself. */
export function selects(selector: Field, own: Field): boolean {
  const meets = (requirement: Field): boolean => {
    const [label, operator] = [own.entry(requirement.at('key').text), requirement.at('operator').text];
    if (operator === 'Exists' || operator === 'DoesNotExist') return label.isSet === (operator === 'Exists');
    const isListed = label.isSet && requirement.texts('values.*').includes(label.text);
    return operator === 'In' ? isListed : operator !== 'NotIn' || !isListed;
  };
  const hasLabel = (label: Field): boolean => own.entry(label.key).isSet && own.entry(label.key).text === label.text;
  return selector.all('matchLabels.*').every(hasLabel) && selector.all('matchExpressions.*').every(meets);
}

/** kubernetes/pod-security-admission `api/helpers.go` */
const POD_SECURITY_LABELS: readonly (readonly [key: RegExp, value: Format])[] = [
  [/^pod-security\.kubernetes\.io\/(?:enforce|audit|warn)$/, choice('privileged', 'baseline', 'restricted')],
  [
    /^pod-security\.kubernetes\.io\/(?:enforce|audit|warn)-version$/,
    format('"latest" or a version such as "v1.34"', /^(?:latest|v1\.(?:0|[1-9]\d*))$/),
  ],
];

export const METADATA: Checks = {
  'meta.LabelSelector': labels('matchLabels'),
  'meta.LabelSelectorRequirement': [
    text('key', qualifiedName),
    text('operator', choice('In', 'NotIn', 'Exists', 'DoesNotExist')),
    text('values.*', labelValue),
    ...valuesOfOperator,
  ],
  Namespace: [
    each('metadata.labels.*', (label) => {
      const wanted = POD_SECURITY_LABELS.find(([pattern]) => pattern.test(label.key))?.[1];
      if (wanted && !wanted.test(label.text)) label.refuse(`must be ${wanted.description}`);
    }),
  ],
};
