/** "Repeat steps 1-6 for cp-2, then cp-3." */
import { fromDrain } from './implied-scopes.js';
import { inEnglish } from './languages.js';
import { applyLeadIn, frameOf, isSameNodes, type Outline } from './outline.js';
import { paceOf, targetOf, unknownHost, withoutPace } from './prose/targets.js';
import { DISRUPTION } from './prose/vocabulary.js';
import { type Instruction, nodesIn, type InstructionScope } from './schedule.js';
import { COMMAND, type Sentence } from './sentences.js';
import { report } from './session.js';
import type { Surroundings } from './surroundings.js';
import { hasDisruptiveLine } from './transcript.js';
import { pattern, says } from './words/words.js';

const RANGE = pattern('range');
/** Refers to the steps of an earlier section, for the nodes of its own. */
const SAME_STEPS =
  /^(?:(?:follow|use|perform|run|apply|do) )?(?:exactly )?(?:the )?same (?:steps|process|procedure|commands)(?: as\b|\W*$| (?:for|on)\b)/i;

export const isRepeat = (words: string): boolean =>
  (says(inEnglish(words), 'repeat') || (SAME_STEPS.test(words) && !words.includes(COMMAND))) &&
  !says(words, 'following') &&
  !/\buntil\b|repeat (?:the |these |this )?(?:\S+ )?(?:checks?|gates?|verification|tests?|pre-?flight)\b/i.test(words);

const isDisruptiveText = (text: string): boolean => DISRUPTION.test(text) || /upgrade|install/i.test(text);

function repeated({ instructions, frames }: Outline, words: string): readonly Instruction[] {
  const [first, last = first] = RANGE.exec(words)?.slice(1).filter(Boolean) ?? [];
  for (const { start } of frames.toReversed())
    for (const numbering of [0, 1]) {
      const isInRange = ({ numbers }: Instruction): boolean =>
        Number(numbers[numbering]) >= Number(first) && Number(numbers[numbering]) <= Number(last);
      const found = instructions.slice(start).filter((one) => one.numbers.length > 0 && (!first || isInRange(one)));
      if (found.length === 0) continue;
      const latest = found.findLast(({ text }) => isDisruptiveText(text))?.scope;
      const own = found.filter(({ scope }) => !scope || !latest || isSameNodes(scope, latest));
      // Where a section has steps for several groups of nodes, it is not clear which are meant.
      const isSplit = (latest?.nodes.length ?? 0) > 1 && found.some((one) => !own.includes(one) && one.section === own.at(-1)!.section);
      return first || isSplit ? found : fromDrain(instructions, own);
    }
  return [];
}

/** Whether a sentence such as "Do this for cp-1 and cp-2" is about the steps below it, since its section has none above it to repeat. */
export function looksAhead(outline: Outline, words: string, { precedesWork }: Surroundings): boolean {
  const looksBack = /\bsame\b/i.test(withoutPace(words)) || AS_EARLIER.test(words) || says(words, 'above', 'range');
  if (looksBack || !/\b(?:this|these|the (?:steps|procedure|process))\b/i.test(words)) return false;
  const above = outline.instructions.slice(frameOf(outline).start);
  return !above.some(({ text }) => isDisruptiveText(text) || /cordon/i.test(text)) && precedesWork?.() === true;
}

/** Names the steps to repeat, and not the nodes to repeat them for. */
const AS_EARLIER = /\bas (?:(?:(?:you|we) did |done )?(?:for|on|with) |the (?=first|control|master))[^,]*/i;
const UNREAD = 'this repetition is not understood and is not simulated';
const ADVICE = 'write steps for one node, then "Repeat steps 1-3 for NODE, then NODE"';

/** Only steps for one node, or for no particular one, are repeated, and their commands stay as they are written. */
export function applyRepeat(outline: Outline, { words: written, at }: Pick<Sentence, 'words' | 'at'>): void {
  const { session, instructions, visited } = outline;
  session.context.spend(at, instructions.length);
  const words = inEnglish(written).replace(AS_EARLIER, '');
  const body = repeated(outline, words);
  // Without steps to repeat, the sentence is about those below it.
  if (!body.some(({ text }) => isDisruptiveText(text) || /cordon/i.test(text)) && /\b(?:on|for) (?:each|every|all)\b/i.test(words))
    return applyLeadIn(outline, { words, at }, 'place');
  const disruptive = body.filter(({ text }) => hasDisruptiveLine(text));
  const acting = nodesIn(session, disruptive);
  const named = acting.length === 1 ? acting : nodesIn(session, body);
  // Steps for "the control plane node" are a template.
  const scopes = body.flatMap(({ scope }) => (!scope || (scope.kind === 'any' && scope.nodes.length === 1) ? [] : scope));
  const done = named.length > 0 ? named : (scopes[0]?.nodes ?? []);
  const phrase = withoutPace(words.replace(RANGE, '')).replace(/\bnext\b/i, 'remaining');
  const stated = targetOf(done.length > 0 ? phrase : phrase.replace(/other|remaining/i, 'each'), session.inventory, [...visited, ...done]);
  const enclosing = frameOf(outline).scope;
  const isAnyNode = stated?.kind !== 'named' && !says(phrase, 'worker', 'controlPlane');
  const target = isAnyNode && enclosing && (enclosing.nodes.length > 1 || !isSameNodes(enclosing, { nodes: done })) ? enclosing : stated;
  const isMixed = named.length > 1 || scopes.some((scope) => !isSameNodes(scope, scopes[0]));
  if (!target || body.length === 0 || isMixed || unknownHost(stated?.rest ?? ''))
    return report(session, at, says(words, 'repeat') ? 'error' : 'warning', UNREAD, ADVICE);
  const batch = paceOf(words, target.nodes.length) ?? (/\bthen\b/.test(words) ? 1 : undefined);
  const original = done.length === 1 ? done[0] : undefined;
  const kind = target.kind === 'each' ? 'each' : 'plural';
  const scope: InstructionScope = { nodes: target.nodes.filter((node) => !done.includes(node)), kind, batch, at, original };
  // A template has not been done for any node yet.
  const own: InstructionScope = done.length === 0 ? scope : { nodes: done, kind: 'named', at };
  for (const one of body)
    if (done.length === 0 || (original && one.scope && one.scope.nodes.length > 1))
      instructions[instructions.indexOf(one)] = { ...one, scope: own };
    else if (one.scope) one.scope.batch ??= batch;
  if (done.length > 0 && scope.nodes.length > 0) instructions.push(...body.map((one) => ({ ...one, scope, numbers: [] })));
  visited.push(...done, ...scope.nodes);
}
