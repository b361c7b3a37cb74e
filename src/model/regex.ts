import { lazy } from './memoize.js';

export const escapeRegex = (text: string): string => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Alternatives: patterns, and words that stand for themselves. */
type Choice = readonly (string | RegExp)[];
type Part = Choice | Choice[number];

const sourceOf = (choice: Choice): string =>
  choice
    .map((one) => (typeof one === 'string' ? escapeRegex(one) : one.source))
    .sort((a, b) => b.length - a.length)
    .join('|') || '(?!)';

/** A template tag for patterns, in which each substitution is a group that captures nothing. The longest alternative is tried first. */
export const regexWith =
  (flags: string) =>
  (text: TemplateStringsArray, ...parts: readonly Part[]): RegExp =>
    new RegExp(String.raw(text, ...parts.map((part) => `(?:${sourceOf([part].flat())})`)), flags);
export const regex = regexWith('');

/** Like `regexWith`, but the pattern is built on first use, so that a substitution may be a function that reads the registry. */
export const lazyRegexWith =
  (flags: string) =>
  (text: TemplateStringsArray, ...parts: readonly (Part | (() => Part))[]): (() => RegExp) =>
    lazy(() => regexWith(flags)(text, ...parts.map((part) => (typeof part === 'function' ? part() : part))));
export const lazyRegex = lazyRegexWith('');
