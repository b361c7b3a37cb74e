/** Makes untrusted text safe for terminals and CI runners. */
import { lazy } from './memoize.js';

/**
 * Characters that control a terminal, reorder text or are invisible: C0 and C1 controls, format characters (bidi overrides, zero-width
 * characters, tags), line and paragraph separators, lone surrogates and fillers. Sources: Unicode general categories; CVE-2021-42574.
 */
export const unsafe = lazy(() => /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}\u{e0000}-\u{e0fff}]|\u034f|\u115f|\u1160|\u17b4|\u17b5|\u3164|\uffa0/gu);
/** Printable ASCII and chart characters: safe, and one cell each. A fast path that covers nearly all output. */
export const PLAIN = /^[\x20-\x7e\xb7\u2026\u2500-\u259f]*$/;
const NAMED: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

function visible(char: string): string {
  const code = char.codePointAt(0)!;
  if (code <= 0xff) return NAMED[char] ?? `\\x${code.toString(16).padStart(2, '0')}`;
  return code <= 0xffff ? `\\u${code.toString(16).padStart(4, '0')}` : `\\u{${code.toString(16)}}`;
}

/**
 * Command prefixes that CI runners act on anywhere in a line: GitHub's old syntax (actions/runner, src/Runner.Common/ActionCommand.cs),
 * Azure's and TeamCity's.
 */
const RUNNER = /##(?=(?:vso|teamcity)?\[)/g;

/** Makes untrusted text one printable line, with control and invisible characters as escapes (`\x1b`). Idempotent. */
export function escape(text: string): string {
  const shown = PLAIN.test(text) ? text : text.replace(unsafe(), visible);
  return shown.includes('##') ? shown.replace(RUNNER, '#\\x23') : shown;
}

/** Keeps GitHub's runner from treating a line that starts with `::word` as a command (ActionCommand.cs, TryParseV2). */
export function inert(line: string): string {
  return line.replace(/^(\s*):(?=:\w)/, '$1\\x3a');
}

/** Escapes what a terminal or CI runner would act on or hide, without changing the JSON's value or its line breaks. */
export function escapeJson(json: string): string {
  return json
    .replace(unsafe(), (char) =>
      char === '\n' ? char : [...Array(char.length).keys()].map((i) => `\\u${char.charCodeAt(i).toString(16).padStart(4, '0')}`).join(''),
    )
    .replace(RUNNER, '#\\u0023');
}
