export const singleQuoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Quotes a text as one word of a shell. */
export function shellWord(text: string): string {
  if (/^[\w./:=,@%+-]+$/.test(text)) return text;
  // An interactive shell expands `!` within double quotes.
  return text.includes("'") && !text.includes('!') ? `"${text.replace(/["$`\\]/g, '\\$&')}"` : singleQuoted(text);
}

export const kubectlIn = (namespace = 'default'): string => `kubectl -n ${shellWord(namespace)}`;
