/** The sentences of a paragraph, with their inline commands. */
import { isDirective } from '../directive.js';
import { blank } from './blocks.js';
import { withoutNumber } from './prose/vocabulary.js';
import { type Excerpt, slice } from './session.js';
import { isCommand, isUnknownDisruption } from './transcript.js';

export interface Sentence extends Excerpt {
  /** Without markup, and with `COMMAND` for each command. */
  readonly words: string;
  readonly commands: readonly Excerpt[];
}

export const COMMAND = '⌘';
const CODE = /(`{1,3})(?:\$ )?([^`]+)\1|<code>([^<]+)<\/code>/dg;
const COMMENT = /<!--((?:(?!<!--)[^])*?)-->/g;
const END =
  /(?<!\b(?:e\.g|i\.e|etc)|^[#*\s]{0,8}(?:step )?\d{1,3})[.!?][*_]{0,2}(?=\s)|[。！；]|;(?=\s)|<(?:br ?\/?|\/(?:td|li|p))>|\n(?=\s{0,8}(?:\d+[、)）]|步骤|step \d|(?:sudo|kubectl|ssh) ))|\n(?<=(?:^|\n)\W{0,4}step \d+: [^\n]{1,300}\n)|$/gi;

export const commentsIn = (source: Excerpt): Excerpt[] =>
  [...source.text.matchAll(COMMENT)].map((match) => ({
    at: slice(source, match.index, match.index + match[0].length).at,
    text: match[1]!,
  }));
export const directiveIn = (source: Excerpt): Excerpt | undefined => commentsIn(source).find(({ text }) => isDirective(text));
export const withoutComments = (text: string): string => text.replaceAll(COMMENT, blank);

/** A program's name alone, or `kubectl drain` without a node, is a reference and not a command. */
function isInlineCommand(text: string): boolean {
  if (!/\s/.test(text.trim())) return /^(?:reboot|poweroff|\.\/\S+\.sh)$/.test(text);
  return (isCommand(text) || isUnknownDisruption(text)) && !/^(?:kubectl \w+(?: -[fk])?|kubeadm \w+(?: apply)?)$/.test(text);
}

export function sentenceOf(source: Excerpt): Sentence {
  const commands = [...source.text.matchAll(CODE)]
    .map(({ indices }) => slice(source, ...(indices![2] ?? indices![3]!)))
    .filter(({ text }) => isInlineCommand(text));
  const plain = source.text
    .replaceAll(CODE, (_, _ticks, code?: string, html = '') => (isInlineCommand(code ?? html) ? ` ${COMMAND} ` : (code ?? html)))
    .replaceAll(
      /\[[^[\]]*\]\(#[^()]*\)|\]\([^()]*\)|^\[[ xX]\]|<\/?(?:details|summary|table|tbody|t[rdh]|[uo]l|li|pre|p|br?|div|strong)\b[^<>]*>|\{\{[<%][^{}]*\}\}|[*[]|\b_{1,2}|_{1,2}\b/g,
      '',
    )
    .replaceAll(/<(?:node|host)[\w -]{0,20}>|\$\{?NODE\w*\}?/gi, 'the node')
    .replaceAll(/\s+/g, ' ')
    .trim();
  if (commands.length === 0 && /^(?:\$ )?(?:sudo \w|kubectl \w+ (?:the node|\S+)(?: -|$)|systemctl \w|ssh \S+ (?:sudo|reboot))/.test(plain))
    return {
      ...source,
      words: COMMAND,
      commands: [{ ...source, text: source.text.replaceAll(/^\[.\] |^\$ |<\/?(?:pre|td|li|p)>|\.$/g, '') }],
    };
  const [first = '', ...others] = plain.split(COMMAND);
  return {
    ...source,
    words: [withoutNumber(first), ...others].join(COMMAND),
    commands: commands.map((one) => ({ ...one, text: one.text.replaceAll(/[\r\n]/g, ' ') })),
  };
}

/** A longer passage without a full stop is pasted output, and is read line by line. */
const MAX_WRAPPED = 2_000;

const linesOf = (source: Excerpt): Excerpt[] =>
  [...source.text.matchAll(/\S.*/g)].map(({ index, 0: line }) => slice(source, index, index + line.length));

export function sentencesOf({ text, at }: Excerpt): Sentence[] {
  const source = { at, text: withoutComments(text).replaceAll(/~~[^~]+~~|^[ \t]*>[ >]*/gm, blank) };
  const sentences: Sentence[] = [];
  let start = 0;
  for (const match of source.text.replaceAll(CODE, (code) => 'x'.repeat(code.length)).matchAll(END)) {
    const end = match.index + match[0].length;
    const indent = source.text.slice(start, end).search(/\S/);
    const passage = slice(source, start + indent, end);
    if (indent >= 0) sentences.push(...(passage.text.length > MAX_WRAPPED ? linesOf(passage) : [passage]).map(sentenceOf));
    start = end;
  }
  return sentences;
}
