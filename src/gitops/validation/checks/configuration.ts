/** ConfigMaps, Secrets, quotas and limits. */
import { isRecord, jsonOrUndefined } from '../../../model/values.js';
import type { Field } from '../../../kubernetes/admission/field.js';
import { base64, dataKey, format, qualifiedName } from '../../../kubernetes/formats.js';
import { type Check, type Checks, each, forbidden, is, keys, nonNegativeQuantities, notEmpty, text, unique, when } from './check.js';
import { resourceName } from './containers.js';

const MAX_DATA_BYTES = 1024 * 1024;

/** Counts characters, of which none has less than a byte. */
const totalSize =
  (plain: string, encoded: string): Check =>
  (object) => {
    const length = (path: string): number =>
      object.all(`${path}.*`).reduce((sum, { raw }) => sum + (typeof raw === 'string' ? raw.length : 0), 0);
    if (length(plain) + length(encoded) * 0.74 > MAX_DATA_BYTES) object.at('data').refuse(`must have at most ${MAX_DATA_BYTES} bytes`);
  };

/** `stringData` is merged into `data`. */
function entryOf(secret: Field, key: string): Field {
  const plain = secret.at('stringData').entry(key);
  return plain.isSet ? plain : secret.at('data').entry(key);
}

const needsKey =
  (...names: string[]): Check =>
  (secret) => {
    if (!names.some((name) => entryOf(secret, name).isSet))
      entryOf(secret, names[0]!).report('missing', 'is required for this type of Secret');
  };

/** The values of a secretGenerator are rendered as digests. */
const DIGEST = /^[\da-f]{12}$/;

const holdsJson =
  (key: string): Check =>
  (secret) => {
    const field = entryOf(secret, key);
    const isEncoded = field.path[0] === 'data';
    if (!field.isSet || (isEncoded && !base64.test(field.text))) return;
    const content = isEncoded ? atob(field.text) : field.text;
    if (DIGEST.test(content)) return;
    const value = jsonOrUndefined(content);
    if (value === undefined) field.refuse('must be JSON');
    else if (value !== null && !isRecord(value)) field.refuse('must be a JSON object');
  };

const quotaName = format(
  'a resource such as "requests.cpu" or "pods", or a name with a domain',
  (name) => qualifiedName.test(name) && QUOTA_RESOURCES.test(name),
);
const QUOTA_RESOURCES =
  /^(?:(?:requests\.|limits\.)?(?:cpu|memory|ephemeral-storage)|requests\.storage|pods|resourcequotas|services(?:\.nodeports|\.loadbalancers)?|replicationcontrollers|secrets|configmaps|persistentvolumeclaims)$|^(?:requests\.)?hugepages-|\//;

const LIMITS_IN_ORDER = ['min', 'defaultRequest', 'default', 'max'];

const orderedLimits = LIMITS_IN_ORDER.flatMap((lower, index) =>
  LIMITS_IN_ORDER.slice(index + 1).map((higher) =>
    each(
      `${lower}.*`,
      (field) => field.quantity > field.parent!.parent!.at(higher).entry(field.key).quantity && field.refuse(`must not exceed ${higher}`),
    ),
  ),
);

export const CONFIGURATION: Checks = {
  ConfigMap: [
    keys('data binaryData', dataKey),
    each('binaryData.*', (field) => field.root.at('data').entry(field.key).isSet && field.refuse('is also a key of data')),
    totalSize('data', 'binaryData'),
  ],
  Secret: [
    keys('data stringData', dataKey),
    totalSize('stringData', 'data'),
    when(is('type', 'kubernetes.io/tls'), needsKey('tls.crt'), needsKey('tls.key')),
    when(is('type', 'kubernetes.io/basic-auth'), needsKey('username', 'password')),
    when(is('type', 'kubernetes.io/ssh-auth'), (secret) => {
      const key = entryOf(secret, 'ssh-privatekey');
      if (key.isZero) key.report('missing', 'is required for this type of Secret');
    }),
    when(is('type', 'kubernetes.io/dockerconfigjson'), needsKey('.dockerconfigjson'), holdsJson('.dockerconfigjson')),
    when(is('type', 'kubernetes.io/dockercfg'), needsKey('.dockercfg'), holdsJson('.dockercfg')),
    when(is('type', 'kubernetes.io/service-account-token'), (secret) => {
      const name = secret.at('metadata.annotations').entry('kubernetes.io/service-account.name');
      if (name.isZero) name.report('missing', 'is required for this type of Secret');
    }),
  ],
  ResourceQuotaSpec: [
    keys('hard', quotaName),
    nonNegativeQuantities('hard.*'),
    each(
      'hard.*',
      (field) =>
        /^(?:pods|services|replicationcontrollers|resourcequotas|secrets|configmaps|persistentvolumeclaims|count\/)/.test(field.key) &&
        field.quantity % 1 > 0 &&
        field.refuse('must be an integer'),
    ),
    notEmpty('scopes.*'),
  ],
  LimitRangeSpec: [unique('limits.*.type')],
  LimitRangeItem: [
    text(
      'type',
      format('"Container", "Pod", "PersistentVolumeClaim" or a name with a domain', /^(?:Container|Pod|PersistentVolumeClaim)$|\//),
    ),
    when(is('type', 'Container', 'Pod'), keys(LIMITS_IN_ORDER.join(' '), resourceName)),
    when(is('type', 'Pod'), forbidden('default defaultRequest', 'with the type Pod')),
    ...orderedLimits,
  ],
};
