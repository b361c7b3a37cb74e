/** Edits a text as its author would by following the first suggestion in the output of `fix`. */
export function withSuggestion(text: string, printed: string): string {
  const [, body = ''] = /^This edit is only a suggestion[^]*?:\n((?: {6}.*\n)+)/m.exec(printed) ?? [];
  const lines = text.split('\n');
  const { length } = lines;
  let next = 0;
  for (const [, sign, line = ''] of body.matchAll(/^ {6}([ #+-])(?: (.*))?$/gm)) {
    if (sign === '#') next = Number(line.replace('line ', '')) - 1 + lines.length - length;
    else if (sign === '+') lines.splice(next++, 0, line);
    else if (sign === '-') lines.splice(next, 1);
    else next++;
  }
  return lines.join('\n');
}
