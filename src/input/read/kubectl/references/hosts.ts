/** Finds the words of a text that may be addresses. Takes linear time; whether a word is one is decided against the known entities. */
import { isSecretName } from '../../../../source/secrets/names.js';

export interface HostWord {
  readonly host: string;
  readonly port?: number;
  readonly form?: 'url';
}

/** Settings whose value is an address even without a scheme or port. */
const TAKES_HOST = /(?:host(?:name)?|addr(?:ess|esse)?|server|endpoint|ur[li]|broker|upstream|backend|master|peer|seed)s?$/i;
/** Settings whose addresses are not connected to: the program's own, exceptions, allow-lists and identifiers. */
const NOT_A_PEER =
  /listen|bind|advertis|announce|initial.cluster|no.?proxy|cidr|subnet|(?:allow|white|deny)(?:ed|.?list)|trusted|cors|origin|issuer|audience|external.?url|root.?url|redirect|server_name|(?:^|[^a-z])(?:sans?|image)$|dns.?names|node.?ip|hostname.override/i;
const WORD = /[^\s,;"'`(){}<>|\\]+/g;
const SCHEME = /^[a-z][a-z\d+.:-]{0,30}:\/\/\/?/i;
const HOST_PORT = /^(?:\[([\da-f:.]{2,45})\]|([a-z\d][a-z\d.-]{0,252}))(?::(\d{1,5}))?(\/|\?|$)/i;
const IPV4 = /^\d{1,3}(?:\.\d{1,3}){3}$/;
const BARE_IPV6 = /^(?=.*:.*:)[\da-f]{1,4}:[\da-f:]{2,38}$/i;
/** Most values have no dot or colon. */
const MAY_HOLD_ADDRESS = /[.:=]|^\s*-/;

/** `name` is the variable or key that holds the text. Credentials are skipped, except for the host of a URL. */
export function hostsIn(text: string, name: string): HostWord[] {
  if (NOT_A_PEER.test(name) || !(MAY_HOLD_ADDRESS.test(text) || TAKES_HOST.test(name))) return [];
  const found: HostWord[] = [];
  const isSecret = isSecretName(name);
  const lines = text.split('\n');
  /** The key of a YAML list. */
  let parent: string | undefined;
  for (const line of lines) {
    if (/^\s*(?:#|\/\/)/.test(line)) continue;
    let setting = /^\s*-\s/.test(line) ? parent : undefined;
    let previous: string | undefined;
    /** Whether the word is the value of the setting, and not just on the same line. */
    let isValue = setting !== undefined || lines.length === 1;
    for (const { 0: word, index } of line.matchAll(WORD)) {
      if (word === '-') continue;
      const assigned = /^-{0,2}([\w.-]+)(?:=|:$)|^--([\w.-]+)$/.exec(word);
      const isSeparator = word === ':' || word === '=';
      if (assigned || isSeparator) [setting, isValue] = [assigned ? (assigned[1] ?? assigned[2]) : previous, true];
      else if (previous === undefined && setting === undefined && NOT_A_PEER.test(word) && /^\w+$/.test(word)) setting = word;
      previous = word;
      const value = isSeparator ? '' : word.slice(assigned?.[0].length ?? 0);
      const isJsonKey = line.startsWith('":', index + word.length);
      if (value === '' || isJsonKey || (setting !== undefined && NOT_A_PEER.test(setting))) continue;
      const host = hostOf(value, isValue && TAKES_HOST.test(setting ?? name));
      if (host && (host.form === 'url' || !(isSecret || isSecretName(setting ?? '')))) found.push(host);
      isValue &&= text.length < 1000 && line.includes(',');
    }
    if (/:\s*$/.test(line)) parent = setting;
  }
  return found;
}

function hostOf(word: string, isExpected: boolean): HostWord | undefined {
  const scheme = SCHEME.exec(word)?.[0] ?? '';
  const rest = word.slice(Math.max(scheme.length, word.lastIndexOf('@') + 1));
  if (scheme === '' && BARE_IPV6.test(rest)) return { host: rest.toLowerCase() };
  const [, bracketed, name, digits, end] = HOST_PORT.exec(rest) ?? [];
  const host = (bracketed ?? name)?.toLowerCase().replace(/\.$/, '');
  if (host === undefined || /^(?:file|unix|s3a?|gs):/i.test(scheme)) return undefined;
  const port = digits === undefined ? undefined : Number(digits);
  const isRange = scheme === '' && end === '/' && /\/(?!32$)\d{1,2}$/.test(rest);
  if (isRange || (port ?? 0) > 65_535) return undefined;
  const isPlain = scheme === '' && port === undefined && !IPV4.test(host) && !/\.svc(?:\.|$)/.test(host);
  if (isPlain && !isExpected) return undefined;
  const implied = port ?? (/^https:/i.test(scheme) ? 443 : /^http:/i.test(scheme) ? 80 : undefined);
  return { host, ...(implied !== undefined && { port: implied }), ...(scheme !== '' && { form: 'url' }) };
}
