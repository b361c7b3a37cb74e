/** The formats of names and addresses (kubernetes/apimachinery `pkg/util/validation`). */
import { isIp } from './dependencies/ip-range.js';
import { parseQuantity } from './quantity.js';
import { isLabelKey, isLabelValue } from './selector.js';

export interface Format {
  readonly test: (text: string) => boolean;
  /** The expected format, as the end of a sentence that begins with "must be". */
  readonly description: string;
}

export const format = (description: string, test: RegExp | Format['test'], maxLength = Infinity): Format => ({
  description,
  test: (text) => text.length <= maxLength && (test instanceof RegExp ? test.test(text) : test(text)),
});

const LABEL = /^[a-z\d](?:[-a-z\d]*[a-z\d])?$/;

export const dnsLabel = format('at most 63 lowercase letters, digits and inner "-"', LABEL, 63);
export const dnsSubdomain = format(
  'at most 253 lowercase letters, digits and inner "-" or "."',
  (text) => text.split('.').every((part) => LABEL.test(part)),
  253,
);
export const wildcardHost = format('a lowercase host name, which may start with "*."', (text) =>
  dnsSubdomain.test(text.replace(/^\*\./, '')),
);
export const labelValue = format('at most 63 letters, digits and inner "-", "_" or "."', isLabelValue);

export const qualifiedName = format(`${labelValue.description}, after an optional lowercase domain and "/"`, isLabelKey);

export const pathSegment = format('a name without "/" or "%"', /^(?!\.\.?$)[^/%]*$/);
export const dataKey = format('at most 253 letters, digits, "-", "_" and "."', /^(?!\.$|\.\.)[-\w.]+$/, 253);
export const portName = format(
  'a name of at most 15 lowercase letters, digits and single inner "-"',
  (text) => dnsLabel.test(text) && /[a-z]/.test(text) && !text.includes('--'),
  15,
);
export const percentage = format('an integer or a percentage', /^\d+%$/);
export const noBacksteps = format('a path without ".."', (text) => !text.split('/').includes('..'));
export const relativePath = format('a relative path without ".."', (text) => !text.startsWith('/') && noBacksteps.test(text));
export const absolutePath = format('an absolute path', /^\//);
export const apiVersion = format('a version, or a group and a version', /^[^/]*(?:\/[^/]*)?$/);
export const base64 = format('base64', (text) => {
  const joined = text.replace(/[\r\n]/g, '');
  return joined.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(joined);
});

export const ipAddress = format('an IP address', isIp);

export const cidr = format('an address range such as 192.0.2.0/24', (text) => {
  const [, address = '', length] = /^([^/]+)\/(\d+)$/.exec(text) ?? [];
  return ipAddress.test(address) && Number(length) <= (address.includes(':') ? 128 : 32);
});

/**
 * The formats that a schema can name (apiextensions-apiserver `pkg/apiserver/validation/formats.go`). Where Go's parser has many cases,
 * the test here accepts more. Others are not checked.
 */
export const SCHEMA_FORMATS: Readonly<Record<string, Format>> = {
  quantity: format('a quantity such as 500m or 2Gi', (text) => parseQuantity(text.trim()) !== undefined),
  byte: base64,
  cidr,
  ipv4: format('an IPv4 address', (text) => ipAddress.test(text) && text.includes('.')),
  ipv6: format('an IPv6 address', (text) => ipAddress.test(text) && text.includes(':')),
  uri: format('a URI', /^(?:[a-z][a-z\d+.-]*:|\/|\*$)/i),
  date: format('a date such as 2006-01-02', /^\d{4}-\d\d-\d\d$/),
  'date-time': format('a time such as 2006-01-02T15:04:05Z', /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:.\d+)?(?:Z|[-+]\d\d:\d\d)(?:T|$)/i),
  duration: format('a duration such as 30s', /^[-+]?0$|\d\s*[a-zµ]/i),
  uuid: format('a UUID', /^[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}$/i),
  'k8s-short-name': dnsLabel,
  'k8s-long-name': dnsSubdomain,
};

/** The size of all annotations of one object. */
export const MAX_ANNOTATION_BYTES = 256 * 1024;
