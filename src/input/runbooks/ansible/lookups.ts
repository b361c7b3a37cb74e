/** The lookup plugins behind `with_*` loops that need nothing but their terms. */
import { checkSize, isMapping, listOf, mappingOf, textOf } from './jinja/values.js';
import { keyValues } from './key-values.js';

/** Separates the candidates of `first_found` in a file name. Includes choose among them. */
export const ALTERNATIVE = '\uFDD4';

function candidatesOf(term: unknown): string[] {
  if (!isMapping(term)) return [textOf(term)];
  const files = listOf(term['files']).map(textOf);
  return files.flatMap((file) => listOf(term['paths'] ?? '.').map((path) => `${textOf(path)}/${file}`));
}

function sequence(term: unknown): string[] | undefined {
  const { start = 1, end, count, stride = 1, format = '%d' } = keyValues(textOf(term)).pairs;
  const length = Number(count ?? Math.floor((Number(end) - Number(start)) / Number(stride)) + 1);
  if (Number.isNaN(length)) return undefined;
  checkSize(length * format.length);
  return Array.from({ length }, (_, index) =>
    format.replace(/%(\d{0,2})[di]/, (_match, width) => String(Number(start) + index * Number(stride)).padStart(Number(width), '0')),
  );
}

function product(rows: readonly unknown[][], term: unknown): unknown[][] {
  checkSize(rows.length * listOf(term).length);
  return rows.flatMap((row) => listOf(term).map((item) => [...row, item]));
}

/** Undefined for a plugin that is not supported. */
export function lookup(plugin: string, terms: readonly unknown[]): readonly unknown[] | undefined {
  switch (plugin) {
    case 'list':
      return terms;
    case 'items':
      return terms.flat();
    case 'flattened':
      return terms.flat(Infinity);
    case 'subelements':
      return listOf(terms[0]).flatMap((item) =>
        product(
          [[item]],
          textOf(terms[1])
            .split('.')
            .reduce((inner, key) => mappingOf(inner)[key], item),
        ),
      );
    case 'index_of':
      return terms[1] === 'eq' && terms.length === 3
        ? listOf(terms[0]).flatMap((item, index) => (item === terms[2] ? index : []))
        : undefined;
    case 'indexed_items':
      return [...terms.flat().entries()];
    case 'dict':
      return terms.flatMap((term) => Object.entries(mappingOf(term)).map(([key, value]) => ({ key, value })));
    case 'nested':
    case 'cartesian':
      return terms.reduce<unknown[][]>(product, [[]]);
    case 'together':
      return Array.from({ length: Math.max(0, ...terms.map((term) => listOf(term).length)) }, (_, index) =>
        terms.map((term) => listOf(term)[index] ?? null),
      );
    case 'sequence':
      return sequence(terms[0]);
    case 'first_found':
      return [terms.flat().flatMap(candidatesOf).join(ALTERNATIVE)];
    default:
      return undefined;
  }
}
