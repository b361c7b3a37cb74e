/** "Repeat steps 1-6 for cp-2, then cp-3." */
import { KUBEADM_APPLY } from '../../platforms/kubeadm/commands.js';
import { fromDrain } from './cycles.js';
import { inEnglish } from './languages.js';
import { applyLeadIn, frameOf, type Outline } from './outline.js';
import { paceOf, withoutPace } from './prose/quantities.js';
import { targetOf, unknownHost } from './prose/targets.js';
import { DISRUPTION } from './prose/vocabulary.js';
import { type Instruction, nodesIn, type Scope } from './schedule.js';
import { COMMAND, type Sentence } from './sentences.js';
import { says, words as pattern } from './words/words.js';
import { report } from './session.js';
import { hasDisruptiveLine } from './transcript.js';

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
      const { scope: latest } = found.findLast(({ text }) => text.split('\n').some(isDisruptiveText)) ?? found.at(-1)!;
      const own = found.filter(({ scope }) => !scope || !latest || scope.nodes.join() === latest.nodes.join());
      return first ? found : fromDrain(instructions, own);
    }
  return [];
}

/** Names the steps to repeat, and not the nodes to repeat them for. */
const AS_EARLIER = /\bas (?:(?:(?:you|we) did |done )?(?:for|on|with) |the (?=first|control|master))[^,]*/i;

const CONNECTION = /(?:-e|--endpoints)[ =]\S+|https:\S+|\bssh \S+(?= .{0,12}kubectl)/g;
const FOR_EACH = /\b(?:on|for) (?:each|every|all)\b/i;
const ADVICE = 'write steps for one node, then "Repeat steps 1-3 for NODE, then NODE"';

export function applyRepeat(outline: Outline, { words: written, at }: Pick<Sentence, 'words' | 'at'>): void {
  const { session, instructions, visited } = outline;
  session.context.spend(at, instructions.length);
  const words = inEnglish(written).replace(AS_EARLIER, '');
  const body = repeated(outline, words);
  // Without steps to repeat, the sentence is about those below it.
  if (!body.some(({ text }) => isDisruptiveText(text) || /cordon/i.test(text)) && FOR_EACH.test(words))
    return applyLeadIn(outline, { words, at }, 'place');
  // Commands may also look at other nodes, or connect to them.
  const acting = body.map((one) => ({
    ...one,
    text: one.text.split('\n').filter(hasDisruptiveLine).join('\n').replaceAll(CONNECTION, ''),
  }));
  const all = nodesIn(session, nodesIn(session, acting).length === 1 ? acting : body);
  const [only, ...others] = new Set(body.flatMap(({ scope }) => (scope?.kind === 'named' ? scope.nodes : [])));
  // The steps of one node may refer to another, such as the server that an agent joins.
  const named = only !== undefined && others.length === 0 && all.includes(only) ? [only] : all;
  // Steps for "the control plane node" are a template.
  const scoped = [
    ...new Set(body.flatMap(({ scope }) => (!scope || (scope.kind === 'any' && scope.nodes.length === 1) ? [] : scope.nodes))),
  ];
  const applies = body.some(({ text }) => text.includes(KUBEADM_APPLY));
  const implied = scoped.length === 0 && applies ? targetOf('first master', session.inventory)!.nodes : scoped;
  const done = named.length > 0 ? named : implied;
  const phrase = withoutPace(words.replace(RANGE, '')).replace(/\bnext\b/i, 'remaining');
  const stated = targetOf(phrase, session.inventory, [...visited, ...done]);
  const enclosing = frameOf(outline).scope;
  const isAnyNode = stated?.kind !== 'named' && !says(phrase, 'worker', 'controlPlane');
  const isNewSection = enclosing !== undefined && body.every(({ scope }) => scope?.nodes.join() !== enclosing.nodes.join());
  const target = isAnyNode && enclosing && (enclosing.nodes.length > 1 || (isNewSection && !stated)) ? enclosing : stated;
  if (!target || body.length === 0 || named.length > 1 || unknownHost(stated?.rest ?? ''))
    return report(
      session,
      at,
      says(words, 'repeat') ? 'error' : 'warning',
      'this repetition is not understood and is not simulated',
      ADVICE,
    );
  const batch = paceOf(words, target.nodes.length) ?? (/\bthen\b/.test(words) ? 1 : undefined);
  const kind = target.kind === 'each' ? 'each' : 'plural';
  if (done.length === 0) {
    // The steps are a template, so no node has had them yet.
    const { nodes } = targetOf(phrase.replace(/other|remaining/i, 'each'), session.inventory) ?? target;
    const scope: Scope = { nodes, kind, batch, at };
    for (const one of body) instructions[instructions.indexOf(one)] = { ...one, scope };
    return;
  }
  const original = done.length === 1 ? done[0] : undefined;
  const own: Scope = { nodes: done, kind: 'named', at };
  for (const one of body) {
    if (original && (one.scope ? one.scope.nodes.length > 1 : implied !== scoped))
      instructions[instructions.indexOf(one)] = { ...one, scope: own };
    else if (one.scope) one.scope.batch ??= batch;
  }
  const scope: Scope = { nodes: target.nodes.filter((node) => !done.includes(node)), kind, batch, at, original };
  if (scope.nodes.length > 0) instructions.push(...body.map((one) => ({ ...one, scope, numbers: [] })));
  visited.push(...done, ...scope.nodes);
}
