/**
 * The languages that are translated word by word. A glossary has entries such as `node: nodo, nó`, separated by semicolons or line ends.
 * A space also matches a hyphen or nothing, and `*` ends a stem.
 */
import { lazy } from '../../../model/memoize.js';
import { type Kind, WORDS } from './disruptions.js';
import { namesSoftware } from './prose/vocabulary.js';
import { synonyms } from './words/en.js';
import { de, es, fr, it, ja, ko, pt, ru } from './words/others.js';
import { says } from './words/words.js';

const ENTRIES = [synonyms, de, es, fr, it, ja, ko, pt, ru]
  .flatMap((glossary) => glossary.split(/[;\n]\s*/))
  .map((entry) => entry.split(': '));
const LETTER = String.raw`[\wÀ-ɏЀ-ӿ-]`;

/** Japanese and Korean words need no space around them. */
function sourceOf(phrase: string): string {
  const source = phrase.replaceAll(' ', '[- ]?').replace('*', `${LETTER}*`);
  return /[\u3000-\uD7AF'’]$/.test(phrase) ? source : `(?<!${LETTER})${source}(?!${LETTER})`;
}

/** The source of a pattern for all translations of an English word. */
const translationsOf = (english: string): string =>
  `(?:${ENTRIES.flatMap(([key, phrases]) => (key === english ? phrases!.split(', ').map(sourceOf) : [])).join('|')})`;

/** The words that say which nodes are meant. A phrase comes before its parts. */
const KEYS =
  `on the other, on the other nodes, one at a time, control plane nodes, control plane, worker nodes, worker node, masters, master,
  workers, worker, nodes, node, each, all, other, first, upgrade, repeat, rollback`.split(/,\s+/);
const ROLE = '(?:master|worker|control plane)';

const replacements = lazy((): (readonly [RegExp, string])[] => [
  ...KEYS.map((key) => [new RegExp(translationsOf(key), 'gi'), ` ${key} `] as const),
  [/ +/g, ' '],
  [
    new RegExp(
      `${translationsOf('on')}(?: ${translationsOf('the')})?(?= (?:(?:each|all|other|first) )?(?:nodes? ${ROLE}|(?<!no )${ROLE}))`,
      'gi',
    ),
    'on',
  ],
]);
const nodeOfRole = lazy(() => new RegExp(`node(s?) (?:${translationsOf('of')} )?(${ROLE})s?`, 'gi'));

/** Replaces the words that say which nodes are meant. All others stay. */
export function inEnglish(text: string): string {
  const translated = replacements().reduce((rest, [pattern, english]) => rest.replaceAll(pattern, english), text);
  if (translated === text) return text;
  return translated
    .replaceAll(nodeOfRole(), '$2 node$1')
    .replaceAll(/\b(masters|workers) nodes?/g, '$1')
    .trim();
}

const machine = lazy(() => new RegExp(['node', 'nodes', 'machine'].map(translationsOf).join('|'), 'i'));
const instructions = lazy(() => {
  const [the, soThat] = ['the', 'so that'].map(translationsOf);
  const node = `(?:${the} ?)?(?:${machine().source}|node|host|server|machine|vm|worker|master)`;
  const forms = (verb: string): string => `${verb} ${node}(?:,? ${soThat} [^,;]*)?|${node} ?(?:${the} ?)?${verb} ?(?:${the} ?)?`;
  return ['reboot', 'shut down', 'drain'].map(
    (verb) => [new RegExp(`^(?:${forms(translationsOf(verb))}) ?([.:。：]?)$`, 'i'), verb] as const,
  );
});

/** The English for a sentence that does nothing but ask for one of these actions on "the node". Any other sentence stays as it is. */
export const translateAction = (words: string): string =>
  words.length < 200 ? instructions().reduce((rest, [pattern, verb]) => rest.replace(pattern, `${verb} the node$1`), words) : words;

const stems = lazy(() =>
  (['restart', 'shutdown', 'drain'] as const).map((kind) => [kind, new RegExp(translationsOf(WORDS[kind]), 'i')] as const),
);

/** These languages have one word for a reboot and the restart of a service, so its object decides. */
export function kindsInOtherLanguages(words: string): Kind[] {
  const isMachine = (machine().test(words) || says(words, 'machine')) && !namesSoftware(words);
  return stems().flatMap(([kind, stem]) => (!stem.test(words) ? [] : kind === 'restart' && isMachine ? 'reboot' : kind));
}
