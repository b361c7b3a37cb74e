import linearSearch from './linear-search.js';

const MAX_LENGTH = 1000;

/** Whether a response contains a regular expression. Undefined if it cannot be evaluated. Plain text does not load the engine. */
export function containsPattern(text: string, pattern: string, flags = ''): boolean | undefined {
  if (pattern.length > MAX_LENGTH) return undefined;
  if (/^[\w ./:-]*$/.test(pattern)) return new RegExp(pattern, flags).test(text);
  return linearSearch(flags === '' ? pattern : `(?${flags})${pattern}`, text);
}
