/**
 * The lines with which HAProxy certainly does not start (measured with 2.6; the manual of 3.5 allows none of them).
 * A word that is merely unknown may belong to a newer version, so it is no refusal.
 */
import { forms } from '../../../input/read/balancers/blocks.js';
import { distance } from '../../../source/nearest.js';
import type { Line, Section } from './config.js';
import { accountOfOption, keywordsOf, textOf } from './grammar.js';
import { isKnownKeyword } from './remarks.js';
import { optionsOf } from './server.js';
import { duration } from './time.js';

const wordsOf = (text: string): string[] => text.split(/\s+/);

const PROXY_KEYWORDS = wordsOf(`acl backlog balance bind default-server default_backend disabled http-check http-request mode option
  retries server source stick stick-table tcp-check tcp-request timeout use_backend`);
const OTHER_KEYWORDS = wordsOf('backend daemon defaults frontend global listen log maxconn nbthread stats');

/** The common words that follow each prefix. Every valid word that is one letter away from them is listed too. */
const NEXT_WORDS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^mode (\S+)/, wordsOf('tcp http')],
  [/^timeout (\S+)/, wordsOf('check client connect queue server tunnel')],
  [/^balance (\S+)/, wordsOf('leastconn roundrobin source')],
  [/^option (\S+)/, wordsOf('dontlognull forwardfor httpchk httplog httpslog redispatch ssl-hello-chk tcp-check tcplog')],
  [/^(?:http|tcp)-check (\S+)/, wordsOf('connect expect send')],
  [/^(?:http|tcp)-check connect (\S+)/, wordsOf('port ssl')],
  [/^http-check expect (\S+)/, wordsOf('rstatus rstring status string')],
  [/^tcp-request (\S+)/, wordsOf('connection content inspect-delay session')],
];

const INCOMPLETE = forms`bind|default_backend|use_backend|maxconn|mode|option|retries|stats|(?:http|tcp)-check
  (?:acl|server|timeout)(?: \S+)?|log(?: (?!global$)\S+)?|http-check expect(?: r?status| r?string)?`;

const GLOBAL_ONLY = 'daemon|nbthread|spread-checks';
const NOT_IN_DEFAULTS = `${GLOBAL_ONLY}|bind|description|redirect|server|stick|stick-table|use_backend`;

/** By the kind of section ("Proxy keywords matrix"). For other misplaced keywords, HAProxy only warns. */
const MISPLACED: Readonly<Record<string, RegExp>> = {
  global: forms`(?:${PROXY_KEYWORDS.join('|')})(?: .*)?`,
  defaults: forms`${NOT_IN_DEFAULTS}`,
  'unnamed defaults': forms`${NOT_IN_DEFAULTS}|acl|(?:http|tcp)-request .*`,
  frontend: forms`${GLOBAL_ONLY}|default-server|server`,
  listen: forms`${GLOBAL_ONLY}`,
  backend: forms`${GLOBAL_ONLY}|tcp-request (?:connection|session)`,
};

/** Common options that only one of the manual's sections 5.1 and 5.2 has. */
const BIND_ONLY = wordsOf('accept-proxy backlog crt-list defer-accept strict-sni transparent v4v6 v6only');
const SERVER_ONLY = wordsOf(`backup check check-ssl disabled downinter fall fastinter inter no-check on-marked-down port rise send-proxy
  send-proxy-v2 slowstart weight`);

const INVALID_OPTION = forms`(?:fall|rise) (?:0+|[a-z].*)?|(?:fast|down)?inter (?:0+[a-z]*)?|weight (?:25[7-9]|2[6-9]\d|[3-9]\d\d|[1-9]\d{3,8})
  verify (?!none$|required$).*|on-marked-down (?!shutdown-sessions$).*`;

function misspelling(word: string | undefined, known: readonly string[]): string | undefined {
  if (word === undefined || known.includes(word)) return undefined;
  const meant = known.find((one) => distance(word, one, 1) === 1);
  return meant && `${word} is a misspelling of ${meant}`;
}

/** Only the first option that is not understood counts, because the next word may be its value. */
function ofServerOptions(line: Line, from: number): string | undefined {
  const option = optionsOf(line, from).find(({ name, value = '$' }) => accountOfOption(name, value) === undefined);
  if (!option) return undefined;
  const { name, value = '' } = option;
  if (INVALID_OPTION.test(`${name} ${value}`)) return `the server option ${name} has an invalid value`;
  if (BIND_ONLY.includes(name)) return `${name} is an option of bind, and not of a server`;
  if (/^(?:\d.*|none|required|shutdown-sessions)$/.test(name)) return 'a server has a value without its option';
  return misspelling(name, [...SERVER_ONLY, 'maxconn', 'ssl', 'verify']);
}

function ofProxyLine(kind: string, line: Line): string | undefined {
  const [keyword, , third = ''] = line.words;
  const text = textOf(line);
  const times = [...text.matchAll(/(?:^timeout \S+|^(?:default-server|server \S+ \S+)(?: .*?)? (?:fast|down)?inter) (\S+)/g)];
  // HAProxy starts with `1m30s`, which it reads as 1m.
  const isInvalid = (time: string): boolean => duration(time.replace(/(?<=\d)(us|ms|[smhd]).*/, '$1')) === undefined;
  if (times.some(([, time]) => isInvalid(time!))) return `${keywordsOf(line)} has an invalid duration`;
  if (keyword === 'server' && third === 'check') return 'a server lacks its name or its address';
  if (keyword === 'server') return ofServerOptions(line, 3);
  if (keyword === 'default-server') return ofServerOptions(line, 1);
  if (keyword === 'bind' && SERVER_ONLY.includes(third)) return `${third} is an option of a server, and not of bind`;
  return NEXT_WORDS.map(([prefix, known]) => misspelling(prefix.exec(text)?.[1], known)).find(Boolean);
}

/** Why HAProxy refuses a line without variables. Undefined if that is not certain. */
export function refusalOf({ kind, own }: Section, line: Line): string | undefined {
  const [keyword = ''] = line.words;
  const section = textOf(own) === 'defaults' ? 'unnamed defaults' : kind;
  const misplaced = MISPLACED[section];
  if (!misplaced) return undefined;
  if (INCOMPLETE.test(textOf(line))) return `${keywordsOf(line)} lacks an argument`;
  if (misplaced.test(keywordsOf(line))) return `${keywordsOf(line)} is not allowed in the ${section} section`;
  if (kind === 'global') return misspelling(keyword, OTHER_KEYWORDS);
  return isKnownKeyword(keyword) ? ofProxyLine(kind, line) : misspelling(keyword, [...PROXY_KEYWORDS, ...OTHER_KEYWORDS]);
}
