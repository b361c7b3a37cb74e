/** Edits a text as its author would by following the first suggestion in the output of `fix`. */
export function withSuggestion(text: string, printed: string): string {
  const [, body = ''] = /^This edit is only a suggestion[^]*?:\n((?: {6}.*\n)+)/m.exec(printed) ?? [];
  const lines = text.split('\n');
  let next = 0;
  for (const [, sign, line = ''] of body.matchAll(/^ {6}([ +-])(?: (.*))?$/gm)) {
    if (sign === '+') lines.splice(next++, 0, line);
    else if (sign === '-') lines.splice((next = lines.indexOf(line, next)), 1);
    else if (line !== '...') next = lines.indexOf(line, next) + 1;
  }
  return lines.join('\n');
}
