import { dump } from 'js-yaml';

/** The lines of a value as YAML, without folding or aliases. */
export const yamlLines = (value: unknown): string[] =>
  dump(value, { lineWidth: -1, noRefs: true, skipInvalid: true }).trimEnd().split('\n');
