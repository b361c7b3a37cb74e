/** Completes the scopes of instructions with what the commands and the rest of the document imply. */
import { setupTools } from '../../../kubernetes/platforms/names.js';
import { upTo } from '../../../model/collections.js';
import { lazy } from '../../../model/memoize.js';
import type { Cue } from './cues.js';
import { givenPart, isGiven, isSameNodes } from './outline.js';
import { hasNodePlaceholder } from './placeholders.js';
import { targetOf } from './prose/targets.js';
import { type Instruction, nodesIn, REACH, runsOf, type InstructionScope } from './schedule.js';
import { type Session, textOf } from './session.js';

const commandsOf = (instructions: readonly Instruction[]): string => textOf(instructions).replaceAll(/--delete-\S+|#.*/g, '');
const putsBack = (instruction: Instruction): boolean => /\buncordon\b/i.test(commandsOf([instruction]));

/** Whether the last node that the instructions drain is still drained after them. */
const leavesDrained = (instructions: readonly Instruction[]): boolean =>
  /\b(?:drain|cordon) /i.test(commandsOf(instructions).replace(/^[^]*\buncordon\b/i, ''));

/** Whether steps leave their node in service, so that doing them to each node in turn is no outage by itself. */
const restoresNode = (instructions: readonly Instruction[]): boolean =>
  !/\b(?:delete|reset|shut ?down|power ?off|terminate|uninstall)\b/i.test(commandsOf(instructions)) && !leavesDrained(instructions);

/** Extends instructions that uncordon a node back to its drain. */
export function fromDrain(all: readonly Instruction[], end: readonly Instruction[]): readonly Instruction[] {
  if (!end.some(putsBack) || /\b(?:drain|cordon) /i.test(commandsOf(end))) return end;
  const earlier = all.slice(0, all.indexOf(end.at(-1)!) + 1).slice(-REACH);
  const drain = earlier.findLast((one) => leavesDrained([one]));
  return drain ? earlier.slice(earlier.findIndex(({ section }) => section === drain.section)) : end;
}

/** The steps from the drain of a node to its uncordon belong together, even if each has a heading of its own. */
function withWholeCycles(session: Session, written: readonly Instruction[]): Instruction[] {
  const instructions = [...written];
  for (const [start, drain] of written.entries()) {
    const following = leavesDrained([drain]) ? instructions.slice(start, start + REACH) : [];
    session.context.spend(drain.at, following.length);
    const cycle = following.slice(0, following.findIndex(putsBack) + 1);
    const scope = cycle.find((one) => one.scope)?.scope;
    if (!scope || isGiven(scope) || nodesIn(session, cycle).length > 1) continue;
    const isOpen = hasNodePlaceholder(drain.text) || drain.scope?.kind === 'each';
    if (isOpen && cycle.every((one) => !one.scope || one.scope === scope || (one.scope.kind === 'any' && isSameNodes(one.scope, scope))))
      instructions.splice(start, cycle.length, ...cycle.map((one) => ({ ...one, scope })));
  }
  return instructions;
}

/** The word in prose, not the subcommand of a setup tool. */
const upgradePattern = lazy(() => new RegExp(String.raw`(?<![\w-]|(?:${setupTools().join('|')}) )upgrade(?![\w-])`));

/** The first instruction, and those after it for the same nodes: up to the last one with its cue, and the rest of that section. */
function passageOf(session: Session, instructions: readonly Instruction[], cue: Cue): readonly Instruction[] {
  const own = upTo(instructions, (one) =>
    one.cue ? !isSameNodes(one.cue, cue) : one.host !== undefined || nodesIn(session, [one]).length > 0,
  );
  const last = own.findLastIndex((one) => one.cue);
  return own.filter(({ section }, index) => index <= last || section === own[last]!.section);
}

function scopeOf(session: Session, passage: readonly Instruction[], cue: Cue): InstructionScope | undefined {
  if (nodesIn(session, passage).some((node) => cue.nodes.includes(node))) return undefined;
  const part = givenPart(passage[0]!.scope, cue);
  if (part || cue.kind !== 'any' || cue.batch !== undefined || cue.nodes.length < 2) return part ?? cue;
  const isForWorkers = isSameNodes(cue, targetOf('workers', session.inventory));
  return restoresNode(passage) && (isForWorkers || upgradePattern().test(textOf(passage))) ? cue : undefined;
}

/** Among the steps of a node, a comment limits its commands to some nodes. Elsewhere a cue selects the nodes. */
function withCues(session: Session, group: readonly Instruction[]): Instruction[] {
  const { scope: enclosing } = group[0]!;
  const isAboutNode = (one: Instruction): boolean =>
    one.host !== undefined || hasNodePlaceholder(one.text) || nodesIn(session, [one]).length > 0;
  const result: Instruction[] = [];
  while (result.length < group.length) {
    const { cue, ...instruction } = group[result.length]!;
    const earlier = result.slice(-REACH).filter((one) => one.scope === enclosing);
    // After the drain of a named node, a comment about every node cannot mean only that one.
    const isForOthers = cue?.source === 'comment' && (cue.kind === 'all' || cue.kind === 'each') && nodesIn(session, earlier).length > 0;
    const isInHand =
      (enclosing && !isGiven(enclosing)) ||
      (leavesDrained(earlier) && !isForOthers) ||
      (cue?.source === 'service' && earlier.some(isAboutNode));
    const passage = cue && !isInHand ? passageOf(session, group.slice(result.length, result.length + REACH), cue) : [];
    const scope = passage.length > 0 && scopeOf(session, passage, cue!);
    const limits = isInHand && cue?.source === 'comment' && cue.nodes.some((node) => enclosing?.nodes.includes(node) ?? true);
    result.push(...(scope ? passage.map((one) => ({ ...one, scope })) : [{ ...instruction, only: limits ? cue.nodes : undefined }]));
  }
  return result;
}

/** An upgrade of "the control plane" is one of all its nodes, unless a command names one or the others have steps of their own. */
function widened(session: Session, group: readonly Instruction[], all: readonly Instruction[]): InstructionScope | undefined {
  const { scope } = group[0]!;
  if (!scope?.peers || scope.original || !restoresNode(group) || !upgradePattern().test(commandsOf(group))) return undefined;
  session.context.spend(scope.at, all.length);
  const { peers: nodes } = scope;
  const hasOwnSteps = all.some((one) => one.scope?.nodes.some((node) => nodes.includes(node)) && !one.scope.nodes.includes(nodes[0]!));
  const isNamed = nodesIn(session, all).some((node) => nodes.includes(node));
  return hasOwnSteps || isNamed ? undefined : { ...scope, nodes, statedUntil: undefined, kind: 'plural' };
}

/** Steps with a placeholder that no heading assigns to nodes are for those that the document lists in order. */
function withListedNodes(session: Session, group: readonly Instruction[], nodes: readonly string[]): readonly Instruction[] {
  const open = group.map(({ text }) => hasNodePlaceholder(text));
  const passage = group.slice(open.indexOf(true), open.lastIndexOf(true) + 1);
  if (nodes.length === 0 || passage.length === 0 || group[0]!.scope || nodesIn(session, passage).length > 0) return group;
  const scope: InstructionScope = { nodes, kind: 'each', at: passage[0]!.at };
  return group.map((one) => (passage.includes(one) ? { ...one, scope } : one));
}

/** `listed`: the nodes that the document lists in order. */
export function withImpliedScopes(session: Session, written: readonly Instruction[], listed: readonly string[]): Instruction[] {
  const cued = runsOf(withWholeCycles(session, written), 'scope').flatMap((group) => withCues(session, group));
  return runsOf(cued, 'scope').flatMap((group) => {
    const scope = widened(session, group, cued);
    return scope ? group.map((one) => ({ ...one, scope })) : withListedNodes(session, group, listed);
  });
}
