/** Credentials that a program takes as a short option, as an operand or on its standard input. */
import { lazy } from '../../model/memoize.js';
import { lazyRegex } from '../../model/regex.js';
import { fromSubjects } from '../../model/registry.js';
import type { Span } from '../source.js';
import { isOrdinary, valueAt, withoutHost } from './values.js';

export const GAP = String.raw`(?:[ \t]|\\\r?\n)+`;
/** Further arguments of the same command. */
const ARGUMENTS = String.raw`(?:[^\n;|&\\]|\\\r?\n|\\.){0,400}?`;
const OPERAND = String.raw`${GAP}[^\s;|&]+`;

/** Matches up to the value of an option. */
export const option = (programs: string, letters: string, gap = `(?:${GAP}|=)?`): string =>
  String.raw`(?:${programs})\b${ARGUMENTS}(?<=\s)-(?:${letters})${gap}`;

/** What precedes a credential. Long options are recognized by their names. A wrong entry masks too much, and changes no result. */
const PREFIXES = [
  `sshpass(?:${GAP}-[ve])?${GAP}-p(?:${GAP})?`,
  option('ipmitool|ipmiutil', 'P'),
  option('ipmitool', '[ky]', GAP),
  option(String.raw`racadm|ilorest|redfishtool|ipmipower|ipmi-\w+|fence_\w+|mongo(?:sh|dump|restore)?|cqlsh`, 'p', GAP),
  option(`(?:docker|podman|nerdctl|buildah|skopeo|oc|az|registry|auth)${GAP}login`, 'p', `(?:${GAP}|=)`),
  option(String.raw`(?:mysql|mariadb)[\w-]*`, 'p', String.raw`(?=\S)`),
  option('(?:redis|valkey)-cli', 'a', GAP),
  option('ldap(?:search|modify|add|delete|passwd|whoami)', 'w'),
  option('snmp(?:get|set|walk|bulkwalk|trap)', 'c'),
  option('snmp(?:get|set|walk|bulkwalk|trap)', 'A'),
  option('snmp(?:get|set|walk|bulkwalk|trap)', 'X'),
  option('plink|pscp', 'pw', GAP),
  option('sqlcmd|unzip|zip', 'P'),
  option('curl', 'b', GAP),
  option(`rhc${GAP}connect`, 'a', GAP),
  option('SUSEConnect', 'r', GAP),
  `(?:pro|ua)${GAP}attach${GAP}`,
  option(`openssl${GAP}enc`, '[kK]', GAP),
  `mc${GAP}alias${GAP}set${OPERAND}${OPERAND}${OPERAND}${GAP}`,
  String.raw`lftp${ARGUMENTS}\s-u${GAP}[^\s,]+,`,
  String.raw`(?:smbclient|rpcclient)${ARGUMENTS}(?:-U|--user)(?:${GAP}|=)?["']?[^\s%]+%`,
  String.raw`openssl${ARGUMENTS}\spass:`,
  `rabbitmqctl${GAP}(?:add_user|change_password)${OPERAND}${GAP}`,
  String.raw`htpasswd${GAP}-[a-mo-zA-Z]*b[a-mo-zA-Z]*${OPERAND}${OPERAND}${GAP}`,
  `SMCIPMITool${OPERAND}${OPERAND}${GAP}`,
  String.raw`user${GAP}set${GAP}password${GAP}\d+${GAP}`,
  String.raw`(?:IDENTIFIED BY|identified by)${GAP}(?=\\?["'])`,
  String.raw`from-literal(?:=|${GAP})["']?[\w.-]+=(?<=\bsecret\b[^;|&]{0,600})`,
];
const prefixPatterns = lazy(() =>
  [...PREFIXES, ...fromSubjects(({ credentialPrefix }) => credentialPrefix)].map((prefix) => new RegExp(String.raw`\b${prefix}`, 'g')),
);

/** `-u NAME:PASSWORD`, as curl, etcdctl and skopeo take it. */
const USER_AND_PASSWORD =
  /\s(?:-[a-zA-Z]{0,4}u|--(?:proxy-)?user|--(?:src-|dest-)?creds)(?:[ \t]+|=)?(["']?)(?!system:)[^\s:"'=]{1,100}:(?!\/\/|\d{1,5}\s)/g;
/** In any program, `-p` beside a user name is a password unless it looks like something else. */
const PASSWORD_AFTER_USER = new RegExp(String.raw`\s(?:-[uUl]|--user(?:name)?)[ =]${ARGUMENTS}\s-[pP]${GAP}`, 'g');

export function* optionValues(text: string): Generator<Span> {
  for (const prefix of prefixPatterns().filter((pattern) => text.search(pattern) >= 0))
    for (const match of text.matchAll(prefix)) {
      const value = valueAt(text, match.index + match[0].length);
      if (value && (value.isQuoted || text[value.start] !== '-')) yield value;
    }
  for (const match of text.matchAll(USER_AND_PASSWORD)) {
    const start = match.index + match[0].length;
    const value = valueAt(text, match[1] ? match.index + match[0].indexOf(match[1]) : start);
    if (value) yield withoutHost(text, { start: Math.max(start, value.start), end: value.end });
  }
  for (const match of text.matchAll(PASSWORD_AFTER_USER)) {
    const value = valueAt(text, match.index + match[0].length);
    if (value && !isOrdinary(text.slice(value.start, value.end)) && !/^[-{[]/.test(text[value.start]!)) yield value;
  }
}

/** Programs that read a password from their standard input. */
const PROMPT = /\b(?:ch|smb)?passwd\b(?<!\/passwd)|\bkinit\b|\bcryptsetup\b|--pass(?:word|phrase)-(?:stdin|fd)\b|--with-token\b/;
const promptPattern = lazyRegex`${() => [PROMPT, ...fromSubjects(({ credentialPrompt }) => credentialPrompt)]}`;
/** It passes the lines after the first on to its command. */
const SUDO = /\bsudo(?:[ \t]+-\w+){0,5}?[ \t]+(?:-[a-zA-Z]*S|--stdin)/;

export const readsPassword = (command: string): boolean => promptPattern().test(command) || SUDO.test(command);

const PIPED = /\b(?:echo(?:[ \t]+-[neE]+)?|printf(?:[ \t]+["']?%s(?:\\n)?["']?)?|yes)[ \t]+|<<<[ \t]*/g;
const HERE_DOCUMENT = /(?<!<)<<-?[ \t]*["']?(\w+)["']?[^\n]{0,400}\n/g;
/** The answer to a prompt in an Expect script. */
const EXPECT = /(?:assword|assphrase)[^\n]{0,40}?\s{1,80}send[ \t]+(?:--[ \t]+)?/g;

const lineAround = (text: string, at: number): [string, string] => [
  text
    .slice(Math.max(0, at - 400), at)
    .split(/\n|;|&&/)
    .at(-1)!,
  text.slice(at, at + 400).split(/(?<![\\|])\n|;|&&/, 1)[0]!,
];

/** Each line of an input is a password, or `NAME:PASSWORD` for chpasswd. */
function* answers(text: string, { start, end }: Span, command: string): Generator<Span> {
  for (const line of text.slice(start, end).matchAll(/(?<=^|\n|\\[nr])[ \t]*((?:(?!\\[nr])[^\r\n])+)/g)) {
    const to = start + line.index + line[0].length;
    yield { start: to - line[1]!.length + (command.includes('chpasswd') ? line[1]!.indexOf(':') + 1 : 0), end: to };
    if (!promptPattern().test(command)) return;
  }
}

export function* promptAnswers(text: string): Generator<Span> {
  if (!readsPassword(text) && !text.includes('send')) return;
  for (const match of text.matchAll(PIPED)) {
    const value = valueAt(text, match.index + match[0].length);
    if (!value) continue;
    const command = match[0].startsWith('<')
      ? lineAround(text, match.index)[0]
      : /^\\?["']?\s*\|(?!\|)[^|]*/.exec(lineAround(text, value.end)[1])?.[0];
    if (command && readsPassword(command)) yield* answers(text, value, command);
  }
  for (const match of text.matchAll(HERE_DOCUMENT)) {
    const command = lineAround(text, match.index).join('');
    const start = match.index + match[0].length;
    const length = readsPassword(command) ? text.slice(start, start + 4000).search(new RegExp(`^\\s*${match[1]}\\b`, 'm')) : -1;
    if (length > 0) yield* answers(text, { start, end: start + length }, command);
  }
  for (const match of text.matchAll(EXPECT)) {
    const value = valueAt(text, match.index + match[0].length);
    if (value) yield* answers(text, value, '');
  }
}
