import { lineAround } from '../../../source/lines.js';
import type { Comment, SyntaxProblem } from '../../../source/source.js';
import { commentOf, Names, runAt, type Statement, statementSource, truncateProblems, type Word } from '../../../source/conf/statement.js';
import { ESCAPES, withPlainSpaces } from '../../../source/conf/braces.js';
import type { BalancerSyntax, ParsedConfiguration } from '../../../input/read/balancers/detect.js';
import { isPasted } from '../../../source/terminal.js';

/**
 * The keywords that start a section wherever they appear (configuration manual 2.6 and 3.5, "Configuration file format", and the sections
 * that 3.5 registers).
 */
const SECTION =
  /^(?:global|defaults|frontend|backend|listen|userlist|peers|resolvers|mailers|cache|program|http-errors|ring|log-forward|log-profile|fcgi-app|crt-store|traces|acme|healthcheck|namespace_list)$/;
/** A section header. Punctuation after the keyword indicates another language. */
const BEGINNING = /^(?:healthcheck|global|defaults|frontend|backend|listen|userlist|peers|resolvers|program|cache|ring)\b(?![ \t]*[:=({[])/;
/** A typical line inside a section. */
const INSIDE =
  /^[ \t]*(?:acl|balance|bind|daemon|default-server|default_backend|errorfile|group|log|maxconn|mode|nameserver|option|peer|server|stats|timeout|use_backend|user|chroot|nbproc|nbthread|tune\.\S+)(?:[ \t]|$)/m;

/** Keywords whose first argument is part of the statement's name. */
const NAMED =
  /^(?:server|server-template|option|timeout|http-check|tcp-check|stats|acl|bind|use_backend|tcp-request|http-request|http-response|setenv|presetenv)$/;

export const syntax: BalancerSyntax = {
  name: 'haproxy',
  matches: (first, text) => BEGINNING.test(first) && INSIDE.test(withPlainSpaces(text)),
  statement: /server(?:-template)? +\S+ +.*:\d+.* check\b|default_backend +\S/,
  parse: parseHaproxy,
};

/**
 * Parses HAProxy configuration into one document, its list of sections. Lines that cannot be tokenized or precede the first section are
 * reported and skipped. Takes linear time and never throws.
 */
export function parseHaproxy(file: string, text: string): ParsedConfiguration {
  const sections: Statement[] = [];
  const comments: Comment[] = [];
  const problems: SyntaxProblem[] = [];
  const plain = withPlainSpaces(text);
  const names = new Names();
  let open: { readonly words: Statement['words']; readonly body: Statement[]; readonly names: Names } | undefined;
  const close = (): void => {
    if (!open) return;
    const head = { start: open.words[0].start, end: open.words.at(-1)!.end };
    const end = open.body.at(-1)?.end ?? head.end;
    sections.push({ name: names.of(open.words.slice(0, 2)), words: open.words, head, start: head.start, end, body: open.body });
  };
  for (let at = 0; at < text.length;) {
    const { words, comment, end, unclosed } = readLine(plain, at);
    if (comment) comments.push(comment);
    const lineStart = at;
    at = end + 1;
    if (unclosed !== undefined) {
      problems.push({
        message: 'this quotation mark is never closed, so the line is not read',
        span: { start: unclosed, end: unclosed + 1 },
      });
      continue;
    }
    if (!isFilled(words)) continue;
    if (SECTION.test(words[0].value)) {
      close();
      open = { words, body: [], names: new Names() };
    } else if (open) {
      const [first, second] = words;
      const named = second && (NAMED.test(first.value) || first.value === 'no') ? words.slice(0, first.value === 'no' ? 3 : 2) : [first];
      const head = { start: first.start, end: named.at(-1)!.end };
      open.body.push({ name: open.names.of(named), words, head, start: first.start, end: words.at(-1)!.end });
    } else if (!words[0].value.startsWith('.') && !isPasted(text.slice(lineStart, end).trim())) {
      problems.push({ message: 'this statement is before the first section and is not read', span: lineAround(text, words[0].start) });
    }
  }
  close();
  truncateProblems(problems);
  return { source: statementSource(file, text, sections, comments), documents: [sections], problems };
}

const isFilled = (words: readonly Word[]): words is [Word, ...Word[]] => words.length > 0;

interface Line {
  readonly words: readonly Word[];
  readonly comment?: Comment;
  /** Offset of the line's end, or of the text's. */
  readonly end: number;
  /** The offset of an unclosed quote. */
  readonly unclosed?: number;
}

/**
 * Splits a line into words (manual, "Quoting and escaping"). Quotes and backslashes protect spaces and `#`, even inside a word, and any
 * other `#` starts a comment. There are no continuation lines. Variables in double quotes are not expanded.
 */
function readLine(text: string, start: number): Line {
  const words: Word[] = [];
  let word: { readonly start: number; value: string } | undefined;
  let quote: number | undefined;
  let i = start;
  const finish = (): void => {
    if (word) words.push({ value: word.value, start: word.start, end: i });
    word = undefined;
  };
  for (; i < text.length; i++) {
    const plain = runAt(text, i);
    if (plain > i) {
      word ??= { start: i, value: '' };
      word.value += text.slice(i, plain);
      i = plain;
    }
    const c = text[i];
    if (c === undefined || c === '\n') break;
    const inside = quote === undefined ? undefined : text[quote];
    if (inside === undefined && (c === ' ' || c === '\t' || c === '\r')) finish();
    else if (inside === undefined && c === '#') break;
    else {
      word ??= { start: i, value: '' };
      if (c === '\\' && inside !== "'" && text[i + 1] !== undefined && !/[\r\n]/.test(text[i + 1]!)) {
        const next = text[++i]!;
        const code = next === 'x' ? /^[\da-f]{2}/i.exec(text.slice(i + 1, i + 3))?.[0] : undefined;
        word.value += code ? String.fromCharCode(Number.parseInt(code, 16)) : (ESCAPES[next] ?? next);
        if (code) i += 2;
      } else if (inside === c) quote = undefined;
      else if (inside === undefined && (c === '"' || c === "'")) quote = i;
      else word.value += c;
    }
  }
  finish();
  const newline = text[i] === '#' ? text.indexOf('\n', i) : i;
  const end = newline < 0 ? text.length : newline;
  const comment = text[i] === '#' ? commentOf(text, i, end) : undefined;
  return { words, end, ...(comment && { comment }), ...(quote !== undefined && { unclosed: quote }) };
}
