/** A guess in words. Its fields are data: the keys of answers hash the action, and the JSON report has the reason. */
import { list } from './list.js';
import type { GuessSummary } from './reading.js';

/** Actions whose object is the node itself. */
const NODE_VERBS = new Map([
  ...['reboot', 'drain', 'cordon', 'uncordon', 'start', 'replace', 'remove', 'disconnect'].map((verb) => [verb, verb] as const),
  ['shutdown', 'shut down'],
]);

const PHRASES = new Map([
  ['backup', 'take a backup'],
  ['repeat', 'repeat other steps'],
  ['continue', 'let the work go on after a failure'],
  ['an edit', 'make an edit'],
  ...['work', 'change', 'unknown'].map((noun) => [noun, 'change something'] as const),
]);

const STARTS_WITH_VERB = /^(?:evict|delete|restart|start|stop|upgrade|scale|restore|enable|disable|run)(?: |$)/;

/** Any other action is the name of a program. */
function verbPhraseOf(action: string): string {
  return NODE_VERBS.get(action) ?? PHRASES.get(action) ?? (STARTS_WITH_VERB.test(action) ? action : `run \`${action}\``);
}

/** Such as `drain and reboot cp-1, cp-2, one at a time`. */
function activityOf({ action, nodes, pace }: GuessSummary): string {
  const [, named = '', more] = /^([^]*?)(?: and (\d+) more)?$/.exec(action)!;
  const actions = named.split(', ');
  const verbs = list([...actions.map(verbPhraseOf), ...(more === undefined ? [] : [`do ${more} more things`])]);
  const endsWithNodeVerb = more === undefined && NODE_VERBS.has(actions.at(-1)!);
  const place = nodes === undefined ? '' : ` on ${nodes}`;
  const object = endsWithNodeVerb ? ` ${nodes ?? 'a node'}` : place;
  return `${verbs}${object}${pace === undefined ? '' : `, ${pace}`}`;
}

const WHY_LEFT_OUT = new Map([
  ['order without a step', 'no command carries it out'],
  ['command without a step', 'its command could not be turned into a step'],
  ['text among commands', 'it looks like prose among commands'],
  ['introduction of other steps', 'it seems to introduce other steps'],
  ['pace of other steps', 'it seems to set the pace of other steps'],
  ['not understood', 'it was not understood'],
  ...['description', 'summary', 'prohibition'].map((noun) => [noun, `it looks like a ${noun}`] as const),
  ...['a description', 'background', 'sample output', 'output or data', 'rollback or failure handling'].map(
    (noun) => [noun, `it looks like ${noun}`] as const,
  ),
]);

function describeLeftOut(guess: GuessSummary): string {
  const why = WHY_LEFT_OUT.get(guess.reason);
  return `text may ${activityOf(guess)}, but it is not simulated ${why === undefined ? `(${guess.reason})` : `because ${why}`}`;
}

/** The reason of most guesses, which the message itself already gives. */
const IN_WORDS = 'instruction in words';

export function describeGuess(guess: GuessSummary): string {
  if (guess.setAside) return `the ${describeLeftOut(guess)}`;
  return `the text is assumed to ${activityOf(guess)}${guess.reason === IN_WORDS ? '' : ` (${guess.reason})`}`;
}

/** A yes confirms the guess. */
export function guessQuestion(guess: GuessSummary): string {
  return guess.setAside ? `This ${describeLeftOut(guess)}. Is it right to leave it out?` : `Does this step ${activityOf(guess)}?`;
}
