/**
 * Whether the trimming of white space around a tag joins two lines or words. Ansible also removes the line break after a statement or a
 * comment of Jinja (`trim_blocks`, https://jinja.palletsprojects.com/en/stable/templates/#whitespace-control), and other users of Jinja do not.
 */
import type { Tag } from './tags.js';

/** In ERB, `<%-` removes only the indentation. */
const trimsBefore = (source: string): boolean => /^(?:\{[{%#]-|[$%]\{~)/.test(source);
const trimsAfter = (source: string): boolean => /(?:-[}%#]\}|-%>|~\})$/.test(source);
const trimsLineBreak = (source: string): boolean => /^\{[%#]/.test(source) && !/\+[%#]\}$/.test(source);

/** No tag is as far as this from the text around it. */
const REACH = 2000;

/** A comment or a raw block, after which the next line moves up. */
function losesLineBreak(tag: Tag, text: string): boolean {
  const source = text.slice(tag.start, tag.end);
  const printed = tag.kind === 'text' ? tag.text : 'value';
  const line = text.slice(text.lastIndexOf('\n', tag.start) + 1, tag.start) + printed;
  const after = text.slice(tag.end, tag.end + REACH);
  if (/(?:^|\n)[ \t]*$/.test(line.slice(-REACH))) return false;
  return trimsAfter(source) ? /^\s+\S/.test(after) : trimsLineBreak(source) && /^\r?\n[ \t]*\S/.test(after);
}

/** The first tag that changes the lines or words around it. Which branch follows a statement is unknown, so any statement may end it. */
export function joiningTag(text: string, tags: readonly Tag[]): Tag | undefined {
  const sourceOf = ({ start, end }: Tag): string => text.slice(start, end);
  const isStatement = (tag: Tag): boolean => tag.kind !== 'value' && (tag.kind !== 'text' || tag.text === '');
  const mayTrimAfter = tags.filter(isStatement).some((tag) => trimsAfter(sourceOf(tag)) || trimsLineBreak(sourceOf(tag)));
  return tags.find((tag) => {
    const followsSpace = /\S\s+$/.test(text.slice(Math.max(0, tag.start - REACH), tag.start));
    if (trimsBefore(sourceOf(tag)) && followsSpace && (mayTrimAfter || !isStatement(tag))) return true;
    return (tag.kind === 'value' || tag.kind === 'text') && losesLineBreak(tag, text);
  });
}
