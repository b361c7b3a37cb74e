import { identified } from '../../../model/wording.js';
import type { Notes, NoteTemplate } from '../../../input/read/notes.js';
import { type HaproxyFile, isWhole, type Line, type Proxy, settingOf, wordAt } from './config.js';
import type { Route } from './routes.js';

/**
 * Keywords that are read elsewhere, or that do not affect routing, connection lifetime or health checks (manual 2.6, "Proxy keywords
 * matrix"; newer ones from 3.5).
 */
const KNOWN = new RegExp(
  `^(?:${[
    'acl|backlog|balance|bind|bind-process|capture|clitcpka-\\w+|srvtcpka-\\w+|clitimeout|srvtimeout|contimeout|compression|cookie|crt|declare|default-server',
    'default_backend|description|desc|disabled|enabled|email-alert|errorfiles?|errorloc\\w*|error-log-format|external-check|fullconn|grace|guid|hash-\\w+|http-after-response',
    'http-check|http-error|http-response|http-reuse|http-send-name-header|id|load-server-state-from-file|log|log-\\w+(?:-sd)?|max-keep-alive-queue|max-session-srv-conns',
    'maxconn|mode|monitor-uri|monitor-net|option|persist|quic-initial|retries|retry-on|server|server-state-file-name|server-template|source|stats|stick|stick-table',
    'tcp-check|timeout|transparent|unique-id-\\w+|use_backend',
  ].join('|')})$`,
);
/** Rule actions that let the connection continue. */
const PASSING =
  /^(?:accept|allow|inspect-delay|set-\S+|unset-\S+|track-\S+|sc-\S+|capture|add-\S+|del-\S+|replace-\S+|wait-for-\S+|do-resolve|expect-\S+|switch-mode|use-service|auth|normalize-uri|cache-use|early-hint|lua\..*|send-spoe-group)/;
const RULES = /^(?:tcp-request|tcp-response|http-request)$/;

export const isKnownKeyword = (keyword: string): boolean =>
  KNOWN.test(keyword) || RULES.test(keyword) || /^(?:no$|default$|\.)/.test(keyword);

/** The action of a rule that can refuse or close a connection; undefined for any other line. */
export function blockingAction({ words: [keyword = '', second = '', third = ''] }: Line): string | undefined {
  const action = /^(?:connection|content|session)$/.test(second) ? third : second;
  return RULES.test(keyword) && !PASSING.test(action) ? action : undefined;
}

const UNKNOWN_PARENT = 'a defaults section that is not in the input: the inherited settings are unknown';

const WITHOUT_DEFAULTS: NoteTemplate = {
  one: (name) => identified(`${name} inherits from ${UNKNOWN_PARENT}`, 'missing-parent-section', name),
  many: (count, list) => identified(`${count} proxies (${list}) inherit from ${UNKNOWN_PARENT}`, 'proxies-without-defaults', count, list),
  label: 'no defaults section before it',
  remediation: 'add every file that HAProxy is started with (-f)',
};

/** Notes the lines that are not simulated, and the settings that are unknown because they are in other files. */
export function remarksOn(file: HaproxyFile, routes: readonly Route[], notes: Notes): void {
  for (const proxy of file.proxies) for (const line of proxy.lines) ofLine(proxy, line, notes);
  for (const { value, place } of file.placeholders)
    notes.ignore('open', value, place, {
      one: (text) => identified(`${text} is an unresolved placeholder: its value is unknown`, 'placeholder', text),
      many: (count, list) =>
        identified(`${count} values are unresolved placeholders (${list}): they are unknown`, 'placeholders', count, list),
      label: 'unknown',
      remediation: 'copy the file from the host that runs HAProxy; list its environment with: systemctl show haproxy -p Environment',
    });
  for (const { back, name } of routes) {
    if (!back || back.place.file !== file.place.file) continue;
    if (!isWhole(back)) notes.missing('elsewhere', name, { ...back.place, key: true }, WITHOUT_DEFAULTS, 'info');
    const mode = settingOf(back, 'mode');
    const suspicion = 'to front API servers in HTTP mode';
    if (mode?.words[1] === 'http' && back.lines.some(({ words }) => words[2]?.endsWith(':6443')))
      notes.ignore('http', name, wordAt(mode, 1), {
        one: (one) =>
          identified(`${one} appears ${suspicion}, which cannot pass TLS through: it is treated as mode tcp`, 'http-mode-proxy', one),
        many: (count, list) =>
          identified(`${count} proxies (${list}) appear ${suspicion}: they are treated as mode tcp`, 'http-mode-proxies', count, list),
        label: 'treated as tcp',
      });
  }
}

function ofLine(proxy: Proxy, line: Line, notes: Notes): void {
  const [first = ''] = line.words;
  const action = blockingAction(line);
  const at = wordAt(line, 0);
  const unevaluated = 'are not evaluated: the lines of all branches are read';
  if (/^\.(?:if|elif|else)$/.test(first))
    notes.ignore('conditions', proxy.name, at, {
      one: (name) => identified(`the conditions in ${name} ${unevaluated}`, 'conditional-section', name),
      many: (count, list) =>
        identified(`the conditions in ${count} sections (${list}) ${unevaluated}`, 'conditional-sections', count, list),
      label: 'not evaluated',
    });
  else if (action !== undefined) {
    notes.ignore('rules', [`${first} ${action}`, proxy.name], at, {
      one: (rule, section) =>
        identified(`${rule} in ${section} is not simulated: it may refuse or close connections`, 'unsimulated-proxy-rule', rule, section),
      many: (count) =>
        identified(`${count} rules are not simulated: they may refuse or close connections`, 'unsimulated-proxy-rules', count),
      label: 'not simulated',
    });
  } else if (!isKnownKeyword(first))
    notes.ignore('unknown', first.slice(0, 40), at, {
      one: (keyword) => identified(`${keyword} is not simulated`, 'unsimulated-keyword', keyword),
      many: (count, list) => identified(`${count} keywords are not simulated: ${list}`, 'unsimulated-keywords', count, list),
      label: 'not simulated',
    });
}
