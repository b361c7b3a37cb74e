/** Turns the template of a script into a script. A tag is an unknown value, and a condition or loop becomes one of the shell. */
import { unknownValue } from '../../../source/shell.js';
import type { Span } from '../../../source/source.js';
import { type RunbookContext, RunbookError } from '../runbook.js';
import { type Tag, variableOf } from './tags.js';
import { joiningTag } from './trimming.js';

export interface Rendered {
  readonly text: string;
  /** The span of the template from which a span of the text comes. */
  readonly locate: (span: Span) => Span;
}

export const renderFirst = (file: string, { start, end }: Span): RunbookError =>
  new RunbookError({ file, start, end }, 'this tag cannot be evaluated: render the template, and lint the result');

/** A tag within a command would cut that command in two. */
function isOnOwnLine({ start, end }: Tag, text: string): boolean {
  const lineStart = text.lastIndexOf('\n', start) + 1;
  const isContinued = /(?:\\|\||&&)\r?\n$/.test(text.slice(Math.max(0, lineStart - 4), lineStart));
  return !isContinued && text.slice(lineStart, start).trim() === '' && /^[ \t]*(?:\r?\n|$)/.test(text.slice(end, end + 200));
}

function testOf(expression: string, variables: RunbookContext['variables']): string {
  const [, negation, operand = expression] = /^(not |!)([@.]?\w+)$/.exec(expression) ?? [];
  const given = variables.get(variableOf(operand));
  const value = given === undefined ? unknownValue(variableOf(operand)) : String(!/^(?:false|no|0|)$/i.test(given));
  return `[ "${value}" ${negation ? '!=' : '='} true ]`;
}

/** The shell text of each tag, in order. */
function translate(file: string, text: string, tags: readonly Tag[], variables: RunbookContext['variables']): string[] {
  const open: Tag[] = [];
  const valueOf = (expression: string): string => variables.get(variableOf(expression)) ?? unknownValue(variableOf(expression));
  const translations = tags.map((tag): string => {
    if (tag.kind === 'text') return tag.text;
    if (tag.kind === 'value') {
      const isLoopVariable = open.some((outer) => outer.kind === 'for' && outer.variable === tag.expression);
      return isLoopVariable ? `\${${tag.expression}}` : valueOf(tag.expression);
    }
    if (!isOnOwnLine(tag, text)) throw renderFirst(file, tag);
    const innermost = open.at(-1)?.kind;
    if (tag.kind === 'if' || tag.kind === 'for') open.push(tag);
    if (tag.kind === 'if') return `if ${testOf(tag.expression, variables)}; then :`;
    if (tag.kind === 'for') return `for ${tag.variable} in ${valueOf(tag.expression).replaceAll(',', ' ')}; do :`;
    if (tag.kind === 'else-if' && innermost === 'if') return `elif ${testOf(tag.expression, variables)}; then :`;
    if (tag.kind === 'else' && innermost === 'if') return 'else :';
    if (tag.kind !== 'end' || !open.pop()) throw renderFirst(file, tag);
    return innermost === 'if' ? 'fi' : 'done';
  });
  if (open[0]) throw renderFirst(file, open[0]);
  return translations;
}

export function renderScript(file: string, text: string, tags: readonly Tag[], variables: RunbookContext['variables']): Rendered {
  const joining = joiningTag(text, tags);
  if (joining)
    throw new RunbookError(
      { file, start: joining.start, end: joining.end },
      'the trimming of white space at this tag can join two lines or words: render the template, and lint the result',
    );
  const translations = translate(file, text, tags, variables);
  const replaced: { readonly tag: Span; readonly result: Span }[] = [];
  let rendered = '';
  for (const [index, tag] of tags.entries()) {
    rendered += text.slice(tags[index - 1]?.end ?? 0, tag.start);
    replaced.push({ tag, result: { start: rendered.length, end: rendered.length + translations[index]!.length } });
    rendered += translations[index];
  }
  function inTemplate(offset: number, edge: keyof Span): number {
    const last = replaced.findLast(({ result }) => (edge === 'start' ? result.start <= offset : result.start < offset));
    if (!last) return offset;
    return offset < last.result.end ? last.tag[edge] : last.tag.end + offset - last.result.end;
  }
  return {
    text: rendered + text.slice(tags.at(-1)?.end ?? 0),
    locate: ({ start, end }) => ({ start: inTemplate(start, 'start'), end: Math.max(inTemplate(start, 'start'), inTemplate(end, 'end')) }),
  };
}
