/** The frame of a self-contained HTML page. */
import { escape } from '../../model/escape.js';
import type { ToolInfo } from '../reporter.js';
import { markup } from './escape.js';

/** Untrusted text that is shown as it is. */
export const htmlText = (text: string): string => markup(escape(text));

export const htmlRow = (tag: 'td' | 'th', cells: readonly string[]): string =>
  `<tr>${cells.map((cell) => `<${tag}>${htmlText(cell)}</${tag}>`).join('')}</tr>`;

/** `body` is HTML, and `title` is text. */
export function htmlPage(title: string, body: readonly string[], about: ToolInfo): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy(about)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>premortem: ${htmlText(title)}</title>
${about.page ? `<style>${about.page.style}</style>\n` : ''}</head>
<body>
${body.join('\n')}
${about.page ? `<script>${about.page.script}</script>\n` : ''}</body>
</html>
`;
}

/** Nothing is loaded and nothing runs but the two things whose hashes are named. */
function policy({ page }: ToolInfo): string {
  const own = page ? `; style-src '${page.styleHash}'; script-src '${page.scriptHash}'` : '';
  return `default-src 'none'${own}; base-uri 'none'; form-action 'none'`;
}
