/** "Repeat steps 1-6 for cp-2, then cp-3." */
import type { Block } from './blocks.js';
import { fromDrain } from './cycles.js';
import { inEnglish } from './languages.js';
import { applyLeadIn, frameOf, type Outline } from './outline.js';
import { paceOf, withoutPace } from './prose/quantities.js';
import { namedTarget, targetOf, unknownHost } from './prose/targets.js';
import { DISRUPTION } from './prose/vocabulary.js';
import { type Instruction, nodesIn, type Scope } from './schedule.js';
import { COMMAND, type Sentence } from './sentences.js';
import type { Excerpt } from './session.js';
import { isDisruptiveLine, LOGIN, textOf } from './transcript.js';

const RANGE =
  /(?:steps?|rows?|步骤|第|(?<=repeat|重复)(?= ?\d+ ?[-–~～至到])) ?(\d+)(?: ?(?:[-–~～至到]|to|through|and) ?(?:step |步骤)?(\d+))?/i;

const REPEAT =
  /(?:^|, |\b(?:then|now|and|finally|afterwards),? )(?:repeat|do the same|do (?:this|that|these(?: steps)?) (?:for|on)|(?:the )?same (?:steps |thing )?(?:for|on))\b|重复/i;
const NEXT_NODE =
  /^(?:then |only then )?(?:move on|proceed|continue|go) (?:on )?(?:to|with) the (?:next|other|remaining) (?:node|worker|master|control[- ]plane)\w*(?: nodes?)?\W*$/i;
/** Refers to the steps of an earlier section, for the nodes of its own. */
const SAME_STEPS =
  /^(?:(?:follow|use|perform|run|apply|do) )?(?:exactly )?(?:the )?same (?:steps|process|procedure|commands)(?: as\b|\W*$| (?:for|on)\b)/i;

const SAME_AS = /^same as (?:step \d+|above)\b(?!.*(?:\b(?:but|except|with)\b|:$))/i;
const GO_BACK = /\b(?:go back|return|loop back) to step \d+(?= (?:for|with|and repeat))/i;
const SAME_AS_FIRST = /^same as (?:for )?the first (?:control[- ]plane|master)(?: node)?,? but\b/i;

/** Whether a block has only the command by which the steps of further nodes differ, and which their repetition includes. */
export const isSameButNode = (leadIn: string, { lines }: Block): boolean =>
  SAME_AS_FIRST.test(leadIn) && /^\W*(?:sudo )?kubeadm upgrade node\s*$/.test(textOf(lines));

export const isRepeat = (words: string): boolean =>
  (REPEAT.test(inEnglish(words)) ||
    NEXT_NODE.test(words) ||
    GO_BACK.test(words) ||
    SAME_AS.test(words) ||
    SAME_AS_FIRST.test(words) ||
    (SAME_STEPS.test(words) && !words.includes(COMMAND))) &&
  !/following|below(?! doc| link)|以下|如下|\buntil\b|repeat (?:the |these |this )?(?:\S+ )?(?:checks?|gates?|verification|tests?|pre-?flight)\b/i.test(
    words,
  );

const isDisruptiveText = (text: string): boolean => DISRUPTION.test(text) || /upgrade|install/i.test(text);

function repeated({ instructions, frames }: Outline, words: string): readonly Instruction[] {
  const [, first, last = first] = RANGE.exec(words) ?? [];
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
const MAX_STEP = 999;

/** "Repeat for .12" after steps for 192.0.2.11. */
function withWholeAddresses(words: string, body: readonly Instruction[]): string {
  const network = /\b(?:\d{1,3}\.){2}\d{1,3}(?=\.\d)/.exec(textOf(body))?.[0];
  return network === undefined ? words : words.replaceAll(/(?<=^|[\s,(/])\.\d{1,3}\b/g, `${network}$&`);
}

/** The hosts that a command connects to. */
const CONNECTION = /(?:-e|--endpoints)[ =]\S+|https:\S+|\bssh \S+(?= ["']?(?:sudo )?(?:k3s )?kubectl)/g;

/** Without the nodes that its commands only look at or connect to. */
function withOnlyTargets(instruction: Instruction): Instruction {
  const lines = instruction.text.replaceAll('\\\n', ' ').split('\n');
  const acting = lines.filter(
    (text) =>
      isDisruptiveLine({ text }) ||
      DISRUPTION.test(text.replace(/#.*/, '')) ||
      LOGIN.test(text) ||
      /^\s*(?:export )?\w+=\S+\s*$/.test(text),
  );
  return { ...instruction, text: acting.join('\n').replaceAll(CONNECTION, '') };
}

const FOR_EACH = /\b(?:on|for) (?:each|every|all)\b/i;
const ABOUT_STEPS = /^(?:(?:perform|run|do|follow|execute|apply|complete) )?(?:all )?(?:these steps|this (?:procedure|process|runbook))\b/i;

/** "Perform these steps on each worker", above the steps of its section. */
export function applyIntroduction(outline: Outline, sentence: Sentence): void {
  const isAboveSteps = !outline.instructions.slice(frameOf(outline).start).some(({ text }) => isDisruptiveText(text));
  if (ABOUT_STEPS.test(sentence.words) && FOR_EACH.test(sentence.words) && isAboveSteps) applyLeadIn(outline, sentence, 'place');
}

export function applyRepeat(outline: Outline, { words: written, at }: Pick<Sentence, 'words' | 'at'>): void {
  const { session, instructions, visited } = outline;
  session.context.spend(at, instructions.length);
  const request = inEnglish(written)
    .replace(AS_EARLIER, '')
    .replace(GO_BACK, (step) => `${step}-${MAX_STEP}`);
  const body = repeated(outline, request);
  // Without steps to repeat, the sentence is about those below it.
  if (!body.some(({ text }) => isDisruptiveText(text) || /cordon/i.test(text)) && FOR_EACH.test(request))
    return applyLeadIn(outline, { words: request, at }, 'place');
  const words = withWholeAddresses(request, body);
  const mentioned = nodesIn(session, body);
  const changed = nodesIn(session, body.map(withOnlyTargets));
  const all = changed.length === 1 ? changed : mentioned;
  const [only, ...others] = new Set(body.flatMap(({ scope }) => (scope?.kind === 'named' ? scope.nodes : [])));
  // The steps of one node may refer to another, such as the server that an agent joins.
  const named = only !== undefined && others.length === 0 && all.includes(only) ? [only] : all;
  // Steps for "the control plane node" are a template, unless they are repeated for nodes of another role.
  const isFinished = ({ nodes }: Scope): boolean =>
    (targetOf(words, session.inventory) ?? frameOf(outline).scope)?.nodes.includes(nodes[0]!) === false &&
    !/other|remaining|rest/i.test(words);
  const scoped = [
    ...new Set(
      body.flatMap(({ scope }) => (scope?.kind === 'any' && scope.nodes.length === 1 && !isFinished(scope) ? [] : (scope?.nodes ?? []))),
    ),
  ];
  const applies = body.some(({ text }) => text.includes('kubeadm upgrade apply'));
  const implied = scoped.length === 0 && applies ? targetOf('first master', session.inventory)!.nodes : scoped;
  const done = named.length > 0 ? named : implied;
  const phrase = withoutPace(words.replace(RANGE, '')).replace(/\bnext\b/i, 'remaining');
  const stated = targetOf(phrase, session.inventory, [...visited, ...done]);
  const enclosing = frameOf(outline).scope;
  const isAnyNode = stated?.kind !== 'named' && !/worker|master|control|工作|控制/i.test(phrase);
  const isNewSection = enclosing !== undefined && body.every(({ scope }) => scope?.nodes.join() !== enclosing.nodes.join());
  const target = isAnyNode && enclosing && (enclosing.nodes.length > 1 || (isNewSection && !stated)) ? enclosing : stated;
  if (!target || body.length === 0 || named.length > 1 || unknownHost(stated?.rest ?? ''))
    return session.context.report({
      at,
      severity: REPEAT.test(request) ? 'error' : 'warning',
      message: 'this repetition is not understood and is not simulated',
      advice: 'write steps for one node, then "Repeat steps 1-3 for NODE, then NODE"',
    });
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
  const scope: Scope = {
    nodes: target.nodes.filter((node) => !done.includes(node)),
    kind,
    batch,
    at,
    original,
    isTransition: NEXT_NODE.test(words),
  };
  if (scope.nodes.length > 0) instructions.push(...body.map((one) => ({ ...one, scope, numbers: [] })));
  visited.push(...done, ...scope.nodes);
}

/** `NODE=worker-1 # then worker-2, worker-3` repeats the rest of its section for those nodes. */
export function applyListedValues(outline: Outline, { text, at }: Excerpt): void {
  const [, value = '', comment = ''] = /^\s*(?:export +)?\w+=(\S+) +#(.*\b(?:then|repeat|next)\b.*)/i.exec(text.slice(0, 500)) ?? [];
  const [own, others] = [value, comment].map((part) => namedTarget(part, outline.session.inventory)?.nodes);
  if (own?.length === 1 && others) frameOf(outline).scope = { nodes: [...new Set([...own, ...others])], kind: 'named', batch: 1, at };
}
