/**
 * The languages whose sentences are parsed. An entry is a pattern, or a list of whole words and phrases separated by commas. In a list, a
 * space also matches a hyphen or nothing, `*` ends a stem, and `^` ties a phrase to the start of the text. Case is ignored.
 */
import { en } from './en.js';
import { zh } from './zh.js';

export type Concept = keyof typeof en;
export type Words = Readonly<Partial<Record<Concept, string | RegExp>>>;

const phraseSource = (phrase: string): string =>
  phrase
    .replace(/^\w|(?<=^\^)\w/, String.raw`\b$&`)
    .replace(/\w$/, String.raw`$&\b`)
    .replaceAll('.', String.raw`\.`)
    .replaceAll(' ', '[- ]?')
    .replace('*', String.raw`\w*`);

/** The source of a pattern for the entry of one language. It matches nothing if there is none. */
export const sourceIn = (entry: string | RegExp = /(?!)/): string =>
  typeof entry === 'string' ? entry.split(/,\s+/).map(phraseSource).join('|') : entry.source;

export const sourceOf = (...concepts: Concept[]): string =>
  `(?:${concepts.flatMap((one) => [sourceIn(en[one]), sourceIn(zh[one])]).join('|')})`;

const patterns = new Map<string, RegExp>();

/** Matches any of the concepts in any of these languages. */
export const pattern = (...concepts: Concept[]): RegExp =>
  patterns.getOrInsertComputed(concepts.join(), () => new RegExp(sourceOf(...concepts), 'i'));

export const says = (text: string, ...concepts: Concept[]): boolean => pattern(...concepts).test(text);
