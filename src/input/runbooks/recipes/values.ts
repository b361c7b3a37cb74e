/** Operations on text that both task runners offer. */
import { hasUnknown, unknownNames, unknownValue } from '../../../source/shell.js';
import { attempt } from '../text/evaluation.js';
import { regexFor } from '../text/patterns.js';
import type { Host } from './host.js';

/** The result of an operation that is not evaluated. It is named after the first unknown input, which `--var` can supply. */
export const unknownFrom = (...inputs: readonly string[]): string => unknownValue(unknownNames(inputs.join(''))[0] ?? 'output');

export const withoutPrefix = (text: string, prefix: string): string => (text.startsWith(prefix) ? text.slice(prefix.length) : text);
export const withoutSuffix = (text: string, suffix: string): string =>
  text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text;
export const lastSegment = (path: string): string => path.split('/').findLast(Boolean) ?? '';

/** Whether a path is the absolute path of the working directory, whose parent is unknown. */
export const isWorkingDirectory = (host: Host, path: string): boolean => path.startsWith('/') && host.pathIn('', path) === '';

/** Replaces every occurrence, within the limits on size. */
export function replaced(host: Host, text: string, from: string, to: string): string {
  const parts = from === '' ? ['', ...Array.from(text), ''] : text.split(from);
  host.spend((parts.length * (to.length + 1)) / 200);
  return parts.join(to);
}

/** Undefined if the pattern is not evaluated. */
export const matches = (host: Host, text: string, pattern: string): boolean | undefined =>
  hasUnknown(text) ? undefined : attempt(() => regexFor(pattern, text, host.spend).test(text));

/** Replaces every match; `$1` and `${1}` refer to groups. */
export function replacedMatches(host: Host, text: string, pattern: string, to: string): string {
  host.spend((text.length * to.length) / 200);
  const replacement = to.replaceAll(/\$\{(\d)\}/g, '$0$1');
  const isPlain = !/\$(?!0?\d(?![A-Za-z_]))|\$0(?!\d)/.test(replacement) && to.split('$').length < 10;
  return (isPlain ? attempt(() => text.replaceAll(regexFor(pattern, text, host.spend, 'g'), replacement)) : undefined) ?? unknownFrom();
}
