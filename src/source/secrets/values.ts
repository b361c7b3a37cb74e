/** Where a value ends, and what its characters say about it. */
import { lazy } from '../../model/memoize.js';
import { regex } from '../../model/regex.js';
import { fromSubjects } from '../../model/registry.js';
import type { Span } from '../source.js';

/** Our own limit, which keeps the search linear in a text with unclosed quotes. */
const MAX_QUOTED = 8192;
const WORD =
  /(?:\$\{[^}\n]{0,200}\}|\{\{[^}\n]{0,200}\}\}|<[\w -]{1,40}>|\\[^\s"']|,(?![\w.-]{1,80}=)|[^\s,"'`;&|()<>\\，。；、（）]){1,8192}/y;
const CLOSERS: Readonly<Record<string, string>> = { '"': '"', "'": "'", '`': '`', '“': '”', '‘': '’', '「': '」' };

export interface Value extends Span {
  readonly isQuoted: boolean;
}

function closingQuote(text: string, start: number, quote: string): number | undefined {
  for (let at = start; at < Math.min(text.length, start + MAX_QUOTED) && text[at] !== '\n'; at++) {
    if (quote === "'" && text.startsWith("''", at) && at > start) at++;
    else if (text.startsWith(quote, at)) return at;
    else if (text[at] === '\\' && quote === '"') at++;
  }
  return undefined;
}

/** The word or the quoted string that starts at an offset, without its quotes. They may be escaped, as in JSON inside a command. */
export function valueAt(text: string, at: number): Value | undefined {
  const opening = /^(?:\\"|\$?'|["`“‘「])/.exec(text.slice(at, at + 2))?.[0] ?? '';
  const start = at + opening.length;
  // This quote closes a string, as in `read -p "Password: " answer`.
  if (opening && /[\s;|)]/.test(text[start] ?? ' ')) return undefined;
  const end = opening ? closingQuote(text, start, CLOSERS[opening.replace('$', '')] ?? opening) : undefined;
  if (end !== undefined) return { start, end, isQuoted: true };
  WORD.lastIndex = start;
  return WORD.test(text) ? { start, end: WORD.lastIndex, isQuoted: false } : undefined;
}

/** Without the punctuation of the sentence or the brackets around it. */
export function withoutPunctuation(text: string, value: Value): Value {
  if (value.isQuoted) return value;
  const word = text.slice(value.start, value.end);
  const kept = word.replace(/\p{Script=Han}.*/u, '').replace(/[{[]/.test(word) ? /[.,:]$/ : /[.,:}\]]{1,9}$/, '');
  return { ...value, end: value.start + kept.length };
}

const REFERENCE =
  /\$\{(\w+)(?:\[[^\]]{0,80}\]|:?\?[^}]{0,200}|:?-)?\}|\$(\w+|[@*])|\{\{-?\s*\.?(\w*).{0,200}?\}\}|\$\((\w+)\)|\uFDD0\w*\uFDD1/g;

/** The variables that a value consists of; undefined if it has text of its own. */
export function referencesIn(value: string): string[] | undefined {
  // `$6$salt$hash` is a password hash, and BIG-IP writes `$M$salt$data`.
  if (value.length > 1000 || /^\$\w{1,2}\$/.test(value) || !/^[\s:/@-]*$/.test(value.replaceAll(REFERENCE, ''))) return undefined;
  return [...value.matchAll(REFERENCE)].map((match) => match.slice(1).join('')).filter((name) => /^[A-Za-z_]/.test(name));
}

const PLACEHOLDER = /^(?:\$$|\$\(|\{[{%]|<[^>]*>$|[*.…]+$|%s$|(?:VALUE|TOKEN|PASSWORD|YOUR_\w+)$)/;
const SETTING = /^(?:true|false|yes|no|on|off|null|none|enabled|disabled|required|optional|~|-|n\/a|\d{1,2})$/i;
const PATH = /^(?:\.{1,2}|~|\$\{?[A-Z_]+\}?)?\/[a-z\d_./-]*$|\.(?:pem|key|crt|json|ya?ml|txt|html)$/;

/** Whether a value is no credential even in a secret store: a placeholder or a switch. */
export const revealsNothing = (value: string): boolean => !/[\p{L}\d]/u.test(value) || PLACEHOLDER.test(value) || SETTING.test(value);

/** Whether a value is no credential in any other place, where it may also be the name of a file. */
export const isInert = (value: string): boolean => revealsNothing(value) || PATH.test(value);

/** Versions, addresses, ports, durations and sizes. */
const QUANTITY = /^(?:v?\d+(?:\.\d+)+(?:[-+:/][\w.+-]*)?|\d{1,5}(?::\d+)?(?:[a-z]{1,3}|[KMGT]i?B?|%)?|(?:\d+[hms])+)$/;
/** Words, and names such as `kube-system`, `cp-1`, `deploy/web` and `site.yml`. */
const wordsPattern = lazy(() => {
  const word = regex`[A-Z]?[a-z]+|[A-Z]+|k8s|${fromSubjects(({ name }) => /^[a-z]+\d[a-z]*$/.exec(name)?.[0])}`;
  return regex`^${word}(?:[-_./ ](?:${word}|\d{1,3}))*$`;
});

/** Whether a value could as well be ordinary text. Such a value is masked only where its position shows that it is a credential. */
export const isOrdinary = (value: string): boolean =>
  value.length < 5 || (value.length < 200 && (QUANTITY.test(value) || wordsPattern().test(value) || !/[A-Za-z\d]/.test(value)));

/** Whether a value looks like a password or a key even without a name. */
export const looksGenerated = (value: string): boolean =>
  /^[!-~]{8,}$/.test(value) &&
  !isOrdinary(value) &&
  !/^[-/~.$]|:\/\/|[,{]|=[^=]/.test(value) &&
  /\d/.test(value) &&
  /[A-Za-z]/.test(value) &&
  ((/[a-z]/.test(value) && /[A-Z]/.test(value)) || /[!#%^&]/.test(value) || /^[a-z\d]{20,}$/i.test(value));

/** The password of `NAME:PASSWORD@HOST`. A password may contain `@` itself, so only a name with a dot counts as a host. */
export function withoutHost(text: string, { start, end }: Span): Span {
  const host = /@[a-z\d-]+(?:\.[a-z\d-]+)+(?:[:/][\w/]*)?$/.exec(text.slice(start, end))?.[0] ?? '';
  return { start, end: end - host.length };
}
