/** Reduces a manifest to what the API server stores of it, so that two spellings of the same object are equal. */
import { amountOf } from '../../kubernetes/quantity.js';
import { encodeBase64 } from '../../model/base64.js';
import { memoize } from '../../model/memoize.js';
import { hasContent, isEqual, isRecord, type Json, omit, recordAt, recordOf } from '../../model/values.js';
import { apiGroupOf, isClusterScoped, kindOf } from '../../input/read/desired-object.js';
import { defaultsAt } from './defaults.js';

/** The groups whose objects have no free-form fields. In a custom resource, null and an empty list may have a meaning. */
const TYPED_GROUP = /^(?:|apps|batch|policy|autoscaling|(?:networking|rbac\.authorization|storage|scheduling)\.k8s\.io)$/;
const QUANTITY =
  /\.resources\.(?:limits|requests)\.|\.emptyDir\.sizeLimit$|^ResourceQuota\.spec\.hard\.|^PersistentVolume\.spec\.capacity\./;
const STRING_MAP = /\.(?:labels|annotations|data)$/;

const DECIMAL = ['m', '', 'k', 'M', 'G', 'T', 'P', 'E'];
const BINARY = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];

/** A quantity keeps its kind of suffix, and gets the largest that leaves an integer (apimachinery, `Quantity.CanonicalizeBytes`). */
function canonicalQuantity(quantity: unknown): unknown {
  const thousandths = amountOf('cpu', quantity);
  if (thousandths === undefined || /\d[eE][-+]?\d/.test(String(quantity))) return quantity;
  const isBinary = String(quantity).endsWith('i') && thousandths % 1000 === 0;
  const [suffixes, step] = isBinary ? [BINARY, 1024] : [DECIMAL, 1000];
  let [amount, power] = [isBinary ? thousandths / 1000 : thousandths, 0];
  for (; amount > 0 && amount % step === 0 && power < suffixes.length - 1; power++) amount /= step;
  return amount === 0 ? '0' : `${amount}${suffixes[power]}`;
}

function reduce(value: unknown, path: string, quantityOf: (quantity: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.length === 0 ? undefined : value.map((item) => reduce(item, `${path}[]`, quantityOf));
  if (!isRecord(value)) return QUANTITY.test(path) ? (quantityOf(value) ?? undefined) : (value ?? undefined);
  if (STRING_MAP.test(path)) return value;
  const defaults = defaultsAt(path, value);
  const entries = Object.entries(value).flatMap(([key, item]) => {
    const reduced = key === 'metadata' ? reduceMetadata(item) : reduce(item, `${path}.${key}`, quantityOf);
    return reduced === undefined || (Object.hasOwn(defaults, key) && isEqual(reduced, defaults[key])) ? [] : [[key, reduced]];
  });
  return Object.fromEntries(entries);
}

/** The server sets these itself. */
const ASSIGNED = new Set(['creationTimestamp', 'generation', 'managedFields', 'resourceVersion', 'uid']);

const reduceMetadata = (metadata: unknown): Json =>
  Object.fromEntries(
    Object.entries(recordOf(metadata)).filter(
      ([key, item]) => !ASSIGNED.has(key) && (isRecord(item) ? Object.keys(item).length > 0 : hasContent(item)),
    ),
  );

function withStringData(secret: Json): Json {
  const encoded = Object.entries(recordAt(secret, 'stringData')).map(([key, text]) => [key, encodeBase64(String(text))]);
  return { ...omit(secret, ['stringData']), data: { ...recordAt(secret, 'data'), ...Object.fromEntries(encoded) } };
}

/** The object without its status, defaults and empty fields, and with canonical quantities. Of a custom resource, only metadata is reduced. */
export const storedForm = memoize((value: Json): Json => {
  const kind = kindOf({ value });
  const metadata = omit(recordAt(value, 'metadata'), isClusterScoped({ value }) ? ['namespace'] : []);
  const own: Json = { ...omit(value, ['status']), metadata };
  if (!TYPED_GROUP.test(apiGroupOf({ value }))) return { ...own, metadata: reduceMetadata(metadata) };
  // Flux removes the metadata of SOPS when it decrypts a Secret.
  return recordOf(reduce(kind === 'Secret' ? withStringData(omit(own, ['sops'])) : own, kind, canonicalQuantity));
});

/**
 * What a controller compares to decide on a rollout. That of a Deployment compares quantities by their amount. Those of StatefulSets and
 * DaemonSets compare their text, so `1Gi` differs from `1073741824`.
 */
export function comparedTemplate(value: Json): unknown {
  const template = recordAt(storedForm(value), 'spec.template');
  return kindOf({ value }) === 'Deployment' ? reduce(template, '.template', (quantity) => amountOf('cpu', quantity) ?? quantity) : template;
}
