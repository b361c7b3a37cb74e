import { distance } from '../../source/nearest.js';

/** The known name that differs from a name by case or one edit, or two in a long name. */
export function typoOf(name: string, known: readonly string[]): string | undefined {
  const limit = name.length > 12 ? 2 : 1;
  return known.find((other) => distance(name.toLowerCase(), other.toLowerCase(), limit) <= limit);
}
