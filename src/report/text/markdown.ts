import { escape } from '../../model/escape.js';
import { markup, shorten } from './escape.js';

/** A placeholder for a break. Escaped text has no control characters, so it cannot collide. */
const HERE = '\0';
/** Splits a text node, and is neither displayed nor copied. */
const BREAK = '<!---->';

/**
 * Escaped text with a break wherever GitHub or GitLab would detect a mention, reference, commit, address (GFM, section 6.9) or emoji. They
 * search each text node separately; release-drafter uses the same technique.
 */
function unlinked(text: string): string {
  return text
    .replace(/@(?=\S)|[#!&%~^$](?=\w)|\bGH(?=-\d)|:(?=\/\/)|www(?=\.)|:(?=[\w+-]+:)/gi, `$&${HERE}`)
    .replace(/(?<![0-9a-z])[0-9a-f]{7,}/gi, (hash) => hash.replace(/.{6}(?=.)/g, `$&${HERE}`));
}

/** One line of at most `most` cells and four times as many characters, because zero-width marks are otherwise unlimited. */
function line(text: string, most: number): string {
  const shown = shorten(escape(text.slice(0, 20 * most)).trim(), most, '...');
  return shown.length <= 4 * most ? shown : `${shown.slice(0, 4 * most).replace(/[\ud800-\udbff]$/, '')}...`;
}

/** Untrusted text as one line of GitHub's Markdown that is shown as it is: no mark-up, no link, no mention, no formula. */
export function inline(text: string, most: number): string {
  return unlinked(line(text, most))
    .replace(/[\\`*_[\]<>&|~^#]/g, '\\$&')
    .replace(/^([+\-=:]|\d+(?=[.)]))/, (first) => (/\d/.test(first) ? `${first}\\` : `\\${first}`))
    .replaceAll('$', '<span>$</span>')
    .replaceAll(HERE, BREAK);
}

/** The same for HTML inside Markdown, such as a summary. */
export function inlineHtml(text: string, most: number): string {
  return unlinked(line(text, most)).split(HERE).map(markup).join(BREAK).replaceAll('$', '<span>$</span>');
}

/** Lines as a code block, cut with a note after `most` characters. The fence is longer than any run of backticks inside. */
export function fenced(text: string, most: number, language = 'text'): string {
  const lines = text.replace(/\n$/, '').split('\n');
  let length = 0;
  const kept = lines.filter((line) => (length += line.length + 1) <= most);
  const cut = lines.length - kept.length;
  const body = [...kept, ...(cut > 0 ? [`... ${cut} more line${cut === 1 ? '' : 's'}`] : [])].join('\n');
  const longest = Math.max(2, ...[...body.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longest + 1);
  return `${fence}${language}\n${body}\n${fence}`;
}
