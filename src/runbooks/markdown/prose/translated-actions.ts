/** Reboots, shutdowns and drains of a node in the languages of `languages.ts`. */
import { lazy } from '../../../model/memoize.js';
import type { Kind } from '../disruptions.js';
import { translationsOf as of } from '../languages.js';
import { says } from '../words/words.js';
import { namesSoftware } from './vocabulary.js';

const machine = lazy(() => new RegExp(`${of('node')}|${of('nodes')}|${of('machine')}`, 'i'));
const instructions = lazy(() => {
  const node = `(?:${of('the')} ?)?(?:${machine().source}|node|host|server|machine|vm|worker|master)`;
  const particle = ` ?(?:${of('the')} ?)?`;
  const forms = (verb: string): string => `${of(verb)} ${node}(?:,? ${of('so that')} [^,;]*)?|${node}${particle}${of(verb)}${particle}`;
  return ['reboot', 'shut down', 'drain'].map((verb) => [new RegExp(`^(?:${forms(verb)}) ?([.:。：]?)$`, 'i'), verb] as const);
});
const stems = lazy(() =>
  Object.entries({ restarting: 'restart', stopping: 'shutdown', draining: 'drain' } as const).map(([key, kind]) => ({
    kind,
    pattern: new RegExp(of(key), 'i'),
  })),
);

/** The English for a sentence that does nothing but ask for one of these actions on "the node". Any other sentence stays as it is. */
export const translateAction = (words: string): string =>
  words.length < 200 ? instructions().reduce((rest, [pattern, verb]) => rest.replace(pattern, `${verb} the node$1`), words) : words;

/** These languages have one word for a reboot and the restart of a service, so its object decides. */
export const kindsInOtherLanguages = (words: string): Kind[] =>
  stems()
    .filter(({ pattern }) => pattern.test(words))
    .map(({ kind }) =>
      kind === 'restart' && (machine().test(words) || says(words, 'machine')) && !namesSoftware(words) ? 'reboot' : kind,
    );
