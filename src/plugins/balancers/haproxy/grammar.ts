/**
 * The lines that HAProxy is known to accept, and what an edit of each means (configuration manual 2.6, sections 3, 4.2, 5 and 7).
 * HAProxy does not start with an invalid line in any section, so a line of another form is never taken to be harmless.
 */
import {
  type Account,
  accountIn,
  type AccountTable,
  forms,
  IPV4,
  IRRELEVANT,
  OCTET,
  PROXY_HEADER,
} from '../../../input/read/balancers/blocks.js';
import type { Line } from './config.js';

const TIME = String.raw`\d+(?:(?:us|[smhd])[a-z]*)?`;
const COUNT = String.raw`[1-9]\d{0,5}`;
/** The project's own bounds. A smaller limit may refuse clients, and a larger one may exceed the host's file descriptors. */
const AMPLE = String.raw`(?:[1-9]\d{2,4}|100000)`;
const NAME = String.raw`[\w.:-]+`;
const STATUS = String.raw`[1-5]\d\d`;
const LEVEL = '(?:emerg|alert|crit|err|warning|notice|info|debug)';
const LOG_TARGET = String.raw`(?:stdout|stderr|/\S+|(?:localhost|${IPV4})(?::\d{1,4})?)`;
const LOG = `log ${LOG_TARGET}(?: format (?:raw|short|rfc3164|rfc5424))? (?:local[0-7]|daemon|user|syslog)(?: ${LEVEL}){0,2}`;
const TEXT_FETCH = String.raw`(?:(?:path|url)(?:_beg|_end|_dir)?|hdr(?:_beg|_end|_dom)?\([\w-]+\)|req[._]ssl_sni|ssl_fc_sni|method)`;
const TEXT_TEST = String.raw`${TEXT_FETCH}(?: -i| -m (?:str|beg|end|sub|dom))*(?: [^\s{}-]\S*)+`;
const TEST = String.raw`(?:${TEXT_TEST}|src(?: ${IPV4}(?:/(?:3[0-2]|[12]?\d))?)+|(?:dst_port|req[._]ssl_hello_type) \d+|ssl_fc)`;
const CONDITION = String.raw`(?: (?:if|unless)(?: (?:!|\|\||!?${NAME}|!?\{ ${TEST} \}))+)?`;

const GLOBAL: AccountTable = [
  [forms`${LOG}|no log|log-tag \S+|log-send-hostname|stats timeout ${TIME}`, IRRELEVANT.logs],
  [forms`description .+|node ${NAME}`, IRRELEVANT.label],
  [forms`daemon|nbthread (?:[1-9]|[1-5]\d|6[0-4])|spread-checks [1-4]?\d`, IRRELEVANT.tuning],
  [forms`maxconn ${AMPLE}`, 'used'],
  [forms`maxconn \d{1,2}`, 'unknown'],
];

/** In a proxy of the wrong kind, HAProxy ignores these lines with a warning (measured with 2.6). */
const ANY_PROXY: AccountTable = [
  [
    forms`${LOG}|log global|no log|log-tag \S+|option (?:tcplog|httplog)
      (?:no )?option (?:dontlognull|dontlog-normal|log-health-checks|log-separate-errors|logasap|contstats|socket-stats)
      stats (?:enable|hide-version|show-legends|show-node|refresh ${TIME}|realm \S+)`,
    IRRELEVANT.logs,
  ],
  [
    forms`timeout (?:queue|tarpit|client-fin|server-fin|http-request|http-keep-alive) (?:${COUNT}(?!ms)[smhd][a-z]*|[1-9]\d{3,8}(?:ms)?)
      backlog ${AMPLE}|option forwardfor|(?:no )?option (?:http-server-close|http-keep-alive|tcp-smart-accept|tcp-smart-connect|splice-auto)`,
    IRRELEVANT.tuning,
  ],
  [
    forms`mode (?:tcp|http)|disabled|enabled|maxconn ${AMPLE}|retries \d{1,6}|default_backend ${NAME}
      timeout (?:client|server|tunnel|connect|check) ${TIME}|balance(?: (?:roundrobin|static-rr|leastconn|source|random|first|uri))?
      option tcpka|(?:no )?option (?:redispatch|clitcpka|srvtcpka)|(?:srv|cli)tcpka-(?:(?:idle|intvl) ${TIME}|cnt ${COUNT})
      option (?:tcp-check|ssl-hello-chk|httpchk(?: \S+){0,2}|httpchk \S+ \S+ HTTP/1\.[01])
      option (?:(?:mysql|redis|ldap)-check|smtpchk)|tcp-check (?:connect|send \S+|expect string \S+)
      http-check connect(?: ssl)?|http-check send meth [A-Z]+ uri /\S*(?: ver HTTP/1\.[01])?(?: hdr [\w-]+ [^\s%]+)*
      http-check expect (?:! )?(?:status ${STATUS}(?:[,-]${STATUS})*|string \S+)`,
    'used',
  ],
  [
    forms`maxconn \d{1,2}|stats (?:uri|auth) \S+|monitor-uri /\S*
      timeout (?:queue|tarpit|client-fin|server-fin|http-request|http-keep-alive) ${TIME}|source ${IPV4}
      cookie ${NAME} insert(?: indirect| nocache)*`,
    'unknown',
  ],
];

const OUTSIDE_DEFAULTS: AccountTable = [
  [forms`description .+`, IRRELEVANT.label],
  [forms`acl ${NAME} ${TEST}`, { irrelevant: 'an ACL counts in the rules that use it' }],
  [forms`stick-table type ip size ${COUNT}[km]?(?: expire ${TIME})?|stick on src`, 'used'],
  [
    forms`use_backend ${NAME}${CONDITION}|tcp-request inspect-delay ${TIME}|tcp-request content (?:accept|reject)${CONDITION}
      http-(?:request|response) (?:allow|deny|(?:set|add)-header [\w-]+ [^\s%]+|del-header [\w-]+)${CONDITION}
      (?:http-request )?redirect (?:scheme|location|prefix) [^\s%]+(?: code 30[12378])?${CONDITION}`,
    'unknown',
  ],
];

const FRONT: AccountTable = [[forms`tcp-request (?:connection|session) (?:accept|reject)${CONDITION}`, 'unknown']];

/** Measured with 2.6, which prints a warning and starts. */
const IGNORED: Account = { irrelevant: 'HAProxy ignores it in this kind of section' };

const FRONTEND_ONLY: AccountTable = [[forms`maxconn \d+`, IGNORED]];
const BACKEND_ONLY: AccountTable = [[forms`source ${IPV4}`, IGNORED]];

const TABLES: Readonly<Record<string, AccountTable>> = {
  global: GLOBAL,
  defaults: ANY_PROXY,
  backend: [...FRONTEND_ONLY, ...ANY_PROXY, ...OUTSIDE_DEFAULTS],
  frontend: [...BACKEND_ONLY, ...ANY_PROXY, ...OUTSIDE_DEFAULTS, ...FRONT],
  listen: [...ANY_PROXY, ...OUTSIDE_DEFAULTS, ...FRONT],
};

const SERVER_OPTIONS: AccountTable = [
  [
    forms`(?:no-)?(?:check|check-ssl|backup)|disabled|enabled|(?:fast|down)?inter (?!0)${TIME}|(?:fall|rise) ${COUNT}|tcp-ut ${TIME}
      weight (?:${OCTET}|256)|maxconn ${AMPLE}|on-marked-down shutdown-sessions|verify (?:none|required)`,
    'used',
  ],
  [forms`slowstart ${TIME}`, IRRELEVANT.spread],
  [forms`send-proxy(?:-v2)?`, PROXY_HEADER],
  [forms`(?:no-)?ssl|check-send-proxy|maxconn \d{1,2}|port [1-5]?\d{1,4}|addr ${IPV4}|cookie ${NAME}`, 'unknown'],
];

/** A word with a space stays one word. */
export const textOf = ({ words }: Pick<Line, 'words'>): string => words.map((word = '$') => word.replaceAll(/\s/g, '_')).join(' ');

/** Undefined if HAProxy may refuse the line in a section of this kind. */
export const accountOfLine = (kind: string, line: Line): Account | undefined => accountIn(TABLES[kind] ?? [], textOf(line));

/** Undefined if HAProxy may refuse the option. */
export const accountOfOption = (name: string, value: string): Account | undefined => accountIn(SERVER_OPTIONS, `${name} ${value}`.trim());

/** The keywords of a line, without its values. */
export function keywordsOf({ words: [first = 'a variable', second] }: Line): string {
  return second && /^(?:option|timeout|stats|(?:tcp|http)-(?:check|request|response))$/.test(first) ? `${first} ${second}` : first;
}

/** The names of the ACLs in the condition of a rule. */
export function aclsOf(line: Line): string[] {
  const condition = /^(?!description |acl ).*? (?:if|unless) (.*)/.exec(textOf(line))?.[1] ?? '';
  const names = condition.replaceAll(/\{ .*? \}/g, '').match(/[\w.:-]+/g) ?? [];
  return names.filter((name) => name.toLowerCase() !== 'or');
}
