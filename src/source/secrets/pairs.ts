/** Credentials after a name: assignments, keys, long options, headers and sentences. */
import type { Span } from '../source.js';
import { CHINESE_NAME, isSecretKey, isSecretVariable } from './names.js';
import { isOrdinary, looksGenerated, type Value, valueAt, withoutHost, withoutPunctuation } from './values.js';

export interface Dialect {
  /** `data`: a value reaches to the end of its line, as in YAML. `settings`: it may also follow its key after a space alone. */
  readonly syntax: 'text' | 'data' | 'settings';
  /** Variables that are used as credentials, whatever their names. */
  readonly variables?: ReadonlySet<string>;
  /** The file is meant for credentials, as `.env` is, so a value that looks generated is one. */
  readonly isPrivate?: boolean;
}

/** A name with an optional index, closing quote or Markdown emphasis, and its separator. */
const PAIR =
  /(?<![\w.$-]|:\/\/)([\w.-]+)(?:\[[^\]\n]{0,80}\])?(\\?["']|\*\*|`)?([ \t]*(?:[:?+]?=|[:：])(?:\*\*)?[ \t]*|[ \t]+(?:\\\r?\n[ \t]*)?)(?=\S)/g;
const SCHEME = /(?:Bearer|Basic|Token|ApiKey|GenieKey|SSWS)[ \t]+(?:token=)?/iy;
const LINK = /(?:(?:for|of|on|to)(?: [^\s.,;:]{1,40}){1,4}?(?::| is| to)|is(?: still| now| set to)?:?|was|to|will be|remains) /y;
const PARTICIPLE = /(?:ed|ing|ble|ent|id)$|^(?:not|the|an?|in|set|wrong|empty|same|correct|kept|unknown|below|above|ready|there)$/i;

/** The rest of a line, up to a comment or the next entry of a flow collection. */
function restOfLine(text: string, start: number): Value {
  const [line = ''] = text.slice(start, start + 8192).split(/\r?\n|,\s|,"|\s#/, 1);
  return { start, end: start + line.trimEnd().replace(/[ ,}\]]{1,9}$/, (end) => (/[{[]/.test(line) ? end : '')).length, isQuoted: false };
}

const startsLine = (text: string, at: number): boolean => /(?:^|\n)[ \t]*(?:- |export )?["']?$/.test(text.slice(Math.max(0, at - 80), at));
const endsClause = (text: string, at: number): boolean => /^(?:[.,;)"'`]|[ \t]*(?:[\r\n|(#}，。；）]|$))/.test(text.slice(at, at + 20));

/** In prose, an ordinary word is the value only if nothing follows it. */
function inSentence(text: string, at: number, mayBeWord: boolean): Value | undefined {
  const written = valueAt(text, at);
  if (!written) return undefined;
  const value = withoutPunctuation(text, written);
  const word = text.slice(value.start, value.end);
  if (value.isQuoted) return text[at] === '`' && /\s/.test(word) ? undefined : value;
  if (/^[-{[]/.test(word) || word.includes('://')) return undefined;
  return !isOrdinary(word) || (mayBeWord && endsClause(text, value.end) && !PARTICIPLE.test(word)) ? value : undefined;
}

/** Whether a line consists of a name and one value, as in `requirepass VALUE`. */
const isDirective = (text: string, name: string, at: number): boolean =>
  startsLine(text, text.lastIndexOf(name, at - name.length)) && /^(?:"[^"\n]*"|[^\s;{]+)[ \t]*(?:[\r\n#]|$)/.test(text.slice(at, at + 400));

function afterSpace(text: string, name: string, at: number, { syntax }: Dialect): Value | undefined {
  if (name.startsWith('-')) return text[at] === '-' ? undefined : valueAt(text, at);
  if (syntax === 'settings') return isSecretKey(name) || isDirective(text, name, at) ? valueAt(text, at) : undefined;
  LINK.lastIndex = at;
  const isLinked = LINK.test(text);
  const value = inSentence(text, isLinked ? LINK.lastIndex : at, isLinked && /pass/i.test(name) && !text.endsWith('to ', LINK.lastIndex));
  // In `kubectl delete secret web-tls2`, a name follows.
  const isAmbiguous = /^(?:secret|auth|pass|sshpass)$|credentials?$|passwd|\./i.test(name);
  return value && isAmbiguous && !looksGenerated(text.slice(value.start, value.end)) ? undefined : value;
}

/** Whether "pass" means a round, as in "First pass: workers" and "Patch pass: worker-1". */
const isRound = (text: string, at: number, value: string): boolean =>
  !looksGenerated(value) &&
  (/\b(?:first|second|third|next|last|final|each|one|\d(?:st|nd|rd|th)) $/i.test(text.slice(Math.max(0, at - 8), at)) ||
    /^(?:[a-z\d]+-)*(?:worker|master|node|cp)s?(?:-?\d+)?\W?$/.test(value));

function valueOf(text: string, match: RegExpExecArray, dialect: Dialect): Value | undefined {
  const [whole, name = '', quote, separator = ''] = match;
  const end = match.index + whole.length;
  if (!/[:=：]/.test(separator)) return quote && !name.startsWith('-') ? undefined : afterSpace(text, name, end, dialect);
  SCHEME.lastIndex = end + Number(/["']/.test(text[end]!));
  if (SCHEME.test(text)) return valueAt(text, SCHEME.lastIndex);
  const value = valueAt(text, end);
  if (/^pass:/i.test(name + separator) && value && isRound(text, match.index, text.slice(value.start, value.end))) return undefined;
  if (value?.isQuoted) return value;
  if (/^[{[|>&*!]/.test(text[end]!) && separator !== '=' && !text.startsWith('{{', end)) return undefined;
  if (dialect.syntax !== 'text' && (separator === '=' ? dialect.isPrivate : true) && startsLine(text, match.index))
    return restOfLine(text, end);
  // `${TOKEN:=default}`, and `PASSWORD= command`.
  if (text[match.index - 1] === '{' && value && separator === ':=') return withoutPunctuation(text, value);
  if (separator.includes('=')) return /^=\s/.test(separator) ? undefined : value;
  return inSentence(text, end + Number(text.startsWith(':-', end - 1)), separator !== ':' || quote !== undefined || text[end] === '-');
}

export function* namedValues(text: string, dialect: Dialect): Generator<Span> {
  const verdicts = new Map<string, boolean>();
  let done = 0;
  for (const match of text.matchAll(PAIR)) {
    const [, name = '', , separator = ''] = match;
    if (match.index < done) continue;
    if (!verdicts.has(name)) verdicts.set(name, isSecretVariable(name));
    const isAssigned = /[:=]/.test(separator);
    const isNamed = verdicts.get(name) || (isAssigned && dialect.variables?.has(name));
    if (!isNamed && !(isAssigned && dialect.isPrivate) && !/key$/i.test(name)) continue;
    const value = valueOf(text, match, dialect);
    if (!value || !(isNamed || looksGenerated(text.slice(value.start, value.end)))) continue;
    done = value.end;
    yield value;
  }
}

const CHINESE = new RegExp(
  `(?:${CHINESE_NAME.source})(?:\\*\\*)?(?:[（(][^)）\\n]{0,20}[)）])?([ \\t]*(?:\\p{Script=Han}{0,4}[是为為成][:：]?|[:：=])?)(?:\\*\\*)?[ \\t]*(?=[!-~“‘「])`,
  'gu',
);
/** `log in as admin / VALUE` and `账号 admin/VALUE`. */
const ACCOUNT =
  /(?:\b(?:log ?in|logon|credentials?|creds|account|user(?:name)?)\b|账号|帐号|账户|用户名?)[^\n/]{0,30}?(?<![\w./-])[\w.@-]{2,30}`? ?\/ ?/giu;

/** The usual administrator accounts, as in `root/VALUE`. Kubernetes has user names that start with `system:`. */
const ADMINISTRATOR = /(?<![\w./-])(?:(?:root|admin|administrator)(?: ?\/ ?|:)|system\/)(?=[^\s/:@]{5,100}(?:[\s@]|$))/gi;
const BEFORE_NAME = /(?<=\s)\S{1,100}(?= as (?:the |its |a )?(?:\w+ )?(?:password|passphrase|token)\b)/g;

export function* sentenceValues(text: string): Generator<Span> {
  for (const match of text.matchAll(ADMINISTRATOR)) {
    const value = inSentence(text, match.index + match[0].length, false);
    if (value && !value.isQuoted) yield withoutHost(text, value);
  }
  for (const { index } of text.includes(' as ') ? text.matchAll(BEFORE_NAME) : []) {
    const value = inSentence(text, index, false);
    if (value) yield value;
  }
  for (const match of text.matchAll(CHINESE)) {
    const value = inSentence(text, match.index + match[0].length, match[1]!.trim() !== '');
    if (value) yield value;
  }
  for (const match of text.matchAll(ACCOUNT)) {
    const value = inSentence(text, match.index + match[0].length, false);
    if (value && looksGenerated(text.slice(value.start, value.end))) yield value;
  }
}
