/** Joins items as `a`, `a and b` or `a, b and c`. */
export function list(parts: readonly string[], word = 'and'): string {
  return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} ${word} ${parts.at(-1)}`;
}

/** Lists the first items and counts the rest: `a, b and 3 more`. */
export function firstOf(parts: readonly string[], most: number, word = 'and'): string {
  return list(parts.length > most ? [...parts.slice(0, most), `${parts.length - most} more`] : parts, word);
}

/** `1 error`, `2 errors`. */
export function plural(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`;
}
