import { unlessThrows } from '../../../../model/values.js';

const MAX_BACKTRACKING = 5_000_000;

/** Compiles a Python regular expression. Undefined if it is invalid, or if matching `subject` could take long. */
export function boundedRegex(pattern: string, subject: string, flags = ''): RegExp | undefined {
  if (pattern.length > 500 || /\\[AZ]/.test(pattern)) return undefined;
  const structure = pattern.replaceAll(/\\.|\[(?:\\.|[^\]\\])*\]/g, 'x').replaceAll('(?', '(');
  if (/\)[*+{]/.test(structure)) return undefined;
  const count = (operator: RegExp): number => structure.match(operator)?.length ?? 0;
  // The number of ways to divide the subject among the repetitions, for each combination of choices.
  let attempts = 2 ** count(/\?/g) * (count(/\(/g) > 1 ? 2 ** count(/\|/g) : 1 + count(/\|/g));
  for (let repetition = count(/[*+{]/g) + 1; repetition > 0; repetition--) attempts *= (subject.length + repetition) / repetition;
  if (attempts > MAX_BACKTRACKING) return undefined;
  return unlessThrows(() => new RegExp(pattern.replaceAll('(?P<', '(?<'), flags));
}
