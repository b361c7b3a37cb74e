import type { Comment, Source, SyntaxProblem } from '../source.js';
import { commentOf, Names, runAt, type Statement, statementSource, truncateProblems, type Word } from './statement.js';

/** The syntax of a brace-delimited configuration. nginx ends statements with a semicolon, keepalived at the end of a line. */
export interface Grammar {
  readonly lines: boolean;
  /** Keywords whose first argument is part of the statement's name. */
  readonly named: RegExp;
  /** Whether block `inner` cannot be nested in `outer`, which means that `outer` lacks its closing brace. */
  readonly misplaced: (outer: string, inner: string) => boolean;
}

interface Frame {
  readonly words: Statement['words'];
  readonly brace: number;
  readonly names: Names;
  readonly body: Statement[];
}

const MAX_DEPTH = 200;

/**
 * Parses a brace-delimited configuration into one document, its list of statements. An unclosed block is reported and skipped. Takes linear
 * time, never recurses and never throws.
 */
export function parseBraces(
  file: string,
  text: string,
  grammar: Grammar,
): { source: Source; documents: unknown[]; problems: SyntaxProblem[] } {
  const problems: SyntaxProblem[] = [];
  const reader = new Reader(withPlainSpaces(text), grammar);
  const top: Pick<Frame, 'names' | 'body'> = { names: new Names(), body: [] };
  const stack: Frame[] = [];
  const inside = () => stack.at(-1) ?? top;
  const unclosed = ({ words, brace }: Frame, then: string): void => {
    const name = words.map(({ value }) => value).join(' ');
    problems.push({ message: `the brace after "${name.slice(0, 80)}" is never closed${then}`, span: { start: brace, end: brace + 1 } });
  };
  let words: Word[] = [];
  const push = (end: number, body?: readonly Statement[], from: readonly Word[] = words): void => {
    const [first, second] = from;
    if (!first) return;
    const named = body ? from : second && grammar.named.test(first.value) ? [first, second] : [first];
    const { names, body: siblings } = inside();
    const head = { start: first.start, end: named.at(-1)!.end };
    siblings.push({ name: names.of(named), words: from as Statement['words'], head, start: first.start, end, ...(body && { body }) });
  };
  for (;;) {
    const token = reader.next();
    if (token.kind === 'word') {
      words.push(token.word);
      continue;
    }
    if (token.kind === 'unclosed') {
      const lost = grammar.lines ? 'so the line is not read' : 'and nothing after it is read';
      problems.push({ message: `this quotation mark is never closed, ${lost}`, span: { start: token.at, end: token.at + 1 } });
      words = [];
      continue;
    }
    if (token.kind === 'open') {
      const brace = { start: token.at, end: token.at + 1 };
      if (stack.length >= MAX_DEPTH) {
        problems.push({ message: `braces are nested more than ${MAX_DEPTH} deep: nothing from here on is read`, span: brace });
        break;
      }
      if (words.length === 0) {
        problems.push({ message: 'this brace belongs to no directive', span: brace });
        words = [{ ...brace, value: '{' }];
      }
      for (let frame = stack.at(-1); frame && grammar.misplaced(frame.words[0].value, words[0]!.value); frame = stack.at(-1)) {
        unclosed(frame, ', so it is not read');
        stack.pop();
      }
      stack.push({ words: words as unknown as Statement['words'], brace: token.at, names: new Names(), body: [] });
      words = [];
      continue;
    }
    if (words.length > 0 && !grammar.lines && token.kind !== 'end') {
      problems.push({
        message: 'a semicolon is missing here, so this is not read',
        span: { start: words[0]!.start, end: words.at(-1)!.end },
      });
    } else push(words.at(-1)?.end ?? token.at);
    words = [];
    if (token.kind === 'text-end') break;
    if (token.kind !== 'close') continue;
    const frame = stack.pop();
    if (frame) push(token.at + 1, frame.body, frame.words);
    else problems.push({ message: 'this brace closes no block', span: { start: token.at, end: token.at + 1 } });
  }
  // A block that is still open may be truncated. Keep it only if it contains complete blocks.
  for (let frame = stack.pop(); frame; frame = stack.pop()) {
    const whole = frame.body.some(({ body }) => body);
    unclosed(frame, whole ? '' : ', so it is not read');
    if (whole) push(text.length, frame.body, frame.words);
  }
  truncateProblems(problems);
  return { source: statementSource(file, text, top.body, reader.comments), documents: [top.body], problems };
}

type Token =
  | { readonly kind: 'word'; readonly word: Word }
  | { readonly kind: 'end' | 'open' | 'close' | 'text-end' | 'unclosed'; readonly at: number };

const LINE_END = /^\\\r?\n/;
export const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/** The tokenizer. Comments are collected separately. */
class Reader {
  readonly comments: Comment[] = [];
  private readonly text: string;
  private readonly lines: boolean;
  private at = 0;

  constructor(text: string, { lines }: Grammar) {
    this.text = text;
    this.lines = lines;
  }

  next(): Token {
    const { text } = this;
    for (;;) {
      const at = this.at;
      const c = text[at];
      if (c === undefined) return { kind: 'text-end', at };
      if (this.isComment(c)) {
        const newline = text.indexOf('\n', at);
        this.at = newline < 0 ? text.length : newline;
        this.comments.push(commentOf(text, at, this.at));
        continue;
      }
      const onward = c === '\\' ? LINE_END.exec(text.slice(at, at + 3))?.[0] : undefined;
      if (onward === undefined && (!/[\s;{}]/.test(c) || (c === ';' && this.lines))) return this.word();
      this.at += onward?.length ?? 1;
      if (c === '{') return { kind: 'open', at };
      if (c === '}') return { kind: 'close', at };
      if (!this.lines && c === ';') return { kind: 'end', at };
      if (!this.lines || c !== '\n') continue;
      while (/\s/.test(text[this.at] ?? '')) this.at++;
      // A brace on a line of its own belongs to the words before it.
      if (text[this.at] !== '{') return { kind: 'end', at };
    }
  }

  private isComment(c: string): boolean {
    return c === '#' || (this.lines && c === '!');
  }

  /** nginx recognizes quotes and `#` only at the start of a word, keepalived anywhere. */
  private word(): Token {
    const { text, at: start } = this;
    let value = '';
    let quote: string | undefined;
    let opened = start;
    let i = start;
    for (; i < text.length; i++) {
      const plain = runAt(text, i);
      value += text.slice(i, plain);
      i = plain;
      const c = text[i];
      if (c === undefined) break;
      if (c === '\\' && i + 1 < text.length) {
        if (quote === undefined && LINE_END.test(text.slice(i, i + 3))) break;
        const next = text[++i]!;
        value += ESCAPES[next] ?? (/["'\\\s;{}#!]/.test(next) ? next : `\\${next}`);
      } else if (quote !== undefined) {
        if (c === '\n' && this.lines) break;
        if (c === quote) {
          quote = undefined;
          if (!this.lines) {
            i++;
            break;
          }
        } else value += c;
      } else if ((c === '"' || c === "'") && (this.lines || i === start)) [quote, opened] = [c, i];
      else if (/\s/.test(c) || (this.lines ? c === '}' || this.isComment(c) : c === ';')) break;
      else if (c === '{') {
        // `${name}` is a variable.
        const end = text[i - 1] === '$' ? /^\{[\w.]*\}/.exec(text.slice(i, i + 80))?.[0] : undefined;
        if (end === undefined) break;
        value += end;
        i += end.length - 1;
      } else value += c;
    }
    this.at = i;
    if (quote !== undefined) return { kind: 'unclosed', at: opened };
    return { kind: 'word', word: { value, start, end: i } };
  }
}

/** Replaces the no-break and typographic spaces that copying from a web page leaves. Offsets stay the same. */
export const withPlainSpaces = (text: string): string => text.replace(/[\u00a0\u2000-\u200b\u202f\u205f\u3000]/g, ' ');
