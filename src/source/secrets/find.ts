/** Finds the credentials in a text by their position or their form. */
import type { Span } from '../source.js';
import { columnValues } from './columns.js';
import { corefileValues } from './corefile.js';
import { blankSpans, maskSpans } from './mask.js';
import { type Dialect, namedValues, sentenceValues } from './pairs.js';
import { blocksOfSecretData, patchValues } from './patches.js';
import { optionValues, promptAnswers } from './programs.js';
import { randomWords, shapedValues } from './shapes.js';
import { storedValues } from './stores.js';
import { substitutionsIn, withStandIns } from './substitutions.js';
import { isInert, referencesIn, revealsNothing } from './values.js';

export interface Found {
  /** The values alone, without quotes. They may overlap. */
  readonly spans: readonly Span[];
  /** Variables that stand where a credential belongs. */
  readonly variables: readonly string[];
}

export const TEXT: Dialect = { syntax: 'text' };

/** Leaves out the credentials in command substitutions. Ids and fingerprints depend on what it finds. */
export function findDirectSecrets(text: string, ...dialects: [Dialect, ...Dialect[]]): Found {
  const spans: Span[] = [];
  const variables: string[] = [];
  const isText = dialects.some(({ syntax }) => syntax === 'text');
  const named = dialects.map((dialect) => namedValues(text, dialect));
  const finders = [...named, sentenceValues(text), optionValues(text), promptAnswers(text), shapedValues(text)];
  const stored = storedValues(text);
  finders.push(patchValues(text), corefileValues(text), stored);
  if (isText && text.includes('\n')) finders.push(columnValues(text));
  if (isText) finders.push(randomWords(text));
  for (const finder of finders)
    for (const { start, end } of finder) {
      const value = text.slice(start, end);
      const isHarmless = finder === stored ? revealsNothing : isInert;
      const references = text[start - 1] === "'" && /^\$[a-z]\w*\d/.test(value) ? undefined : referencesIn(value);
      const fallback = /^(\$\{\w+:?[-=])(.*)\}$/.exec(value);
      if (references) variables.push(...references);
      else if (fallback && !isHarmless(fallback[2]!) && !referencesIn(fallback[2]!))
        spans.push({ start: start + fallback[1]!.length, end: end - 1 });
      else if (!fallback && !isHarmless(value) && start < end) spans.push({ start, end });
    }
  return { spans, variables };
}

/** The literals of a command substitution are credentials if a plain word in its place would be one. */
function findSubstitutedSecrets(text: string, ...dialects: [Dialect, ...Dialect[]]): Found {
  const secret = [...Map.groupBy(substitutionsIn(text), ({ depth }) => depth).values()].flatMap((substitutions) => {
    const plain = withStandIns(text, substitutions);
    const blanked = blankSpans(plain, [...findDirectSecrets(plain, ...dialects).spans, ...blocksOfSecretData(plain)]);
    return substitutions.filter(({ start }) => blanked[start] !== plain[start]);
  });
  return { spans: secret.flatMap(({ literals }) => literals), variables: secret.flatMap(({ variables }) => variables) };
}

/** Takes time in proportion to the length of the text, whatever it contains. Pass several dialects if that of the text is unknown. */
export function findSecrets(text: string, ...dialects: [Dialect, ...Dialect[]]): Found {
  const direct = findDirectSecrets(text, ...dialects);
  const substituted = findSubstitutedSecrets(text, ...dialects);
  return { spans: [...direct.spans, ...substituted.spans], variables: [...direct.variables, ...substituted.variables] };
}

/** Masks what a text itself shows to be a credential. For values that are known from elsewhere, see `masker.ts`. */
export const withoutSecrets = (text: string, dialect: Dialect = TEXT): string => maskSpans(text, findSecrets(text, dialect).spans);

/** For the text of a fingerprint. Never show the result. */
export const withoutDirectSecrets = (text: string): string => blankSpans(text, findDirectSecrets(text, TEXT).spans);
