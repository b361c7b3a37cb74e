/** Completes the scopes of instructions with what the commands and the rest of the document imply. */
import { type Cue, isSameRole } from './cues.js';
import { leavesDrained, restoresNode, withWholeCycles } from './cycles.js';
import { givenPart, isGiven } from './outline.js';
import { hasNodePlaceholder } from './placeholders.js';
import { targetOf } from './prose/targets.js';
import { type Instruction, nodesIn, REACH, runsOf, type Scope } from './schedule.js';
import type { Session } from './session.js';
import { textOf } from './transcript.js';
import { UPGRADE, withListedNodes, withPeers } from './widening.js';
import { upTo } from './lists.js';

/** Whether the steps before a cue have begun to work on one node. The cue then says to which nodes its commands apply. */
function continuesNode(session: Session, earlier: readonly Instruction[], { source }: Cue): boolean {
  if (source === 'service')
    return earlier.some(({ text, host }) => host !== undefined || hasNodePlaceholder(text)) || nodesIn(session, earlier).length > 0;
  return leavesDrained(earlier);
}

/** The first instruction, and those after it for the same nodes: up to the last one with its cue, and the rest of that section. */
function passageOf(session: Session, instructions: readonly Instruction[]): readonly Instruction[] {
  const { cue } = instructions[0]!;
  const isOther = (one: Instruction): boolean =>
    one.cue ? !isSameRole(one.cue, cue) : one.host !== undefined || nodesIn(session, [one]).length > 0;
  const own = upTo(instructions, isOther);
  const last = own.findLastIndex((one) => one.cue);
  return own.filter(({ section }, index) => index <= last || section === own[last]!.section);
}

/** `hasBothRoles`: the document has commands for servers and for agents, so that neither is meant for every node. */
function assumedScope({ inventory }: Session, cue: Cue, passage: readonly Instruction[], hasBothRoles: boolean): Scope | undefined {
  const upgrades = UPGRADE.test(textOf(passage));
  if (cue.source === 'service' && !(upgrades ? hasBothRoles : cue.nodes.length === 1)) return undefined;
  if (cue.nodes.length < 2) return cue;
  if (!restoresNode(passage)) return undefined;
  if (cue.nodes[0] !== targetOf('control plane', inventory)!.nodes[0]) return cue;
  return upgrades || cue.source === 'comment' ? { ...cue, nodes: cue.nodes.slice(0, 1), peers: cue.nodes } : undefined;
}

function scopeOf(session: Session, passage: readonly Instruction[], hasBothRoles: boolean): Scope | undefined {
  const { scope: given } = passage[0]!;
  const cue = passage[0]!.cue!;
  if (nodesIn(session, passage).some((node) => cue.nodes.includes(node))) return undefined;
  const part = givenPart(given, cue);
  if (part || cue.kind !== 'any' || cue.batch !== undefined) return part ?? cue;
  // A service says less about the node than --var NODE does.
  return given && cue.source === 'service' && !hasBothRoles ? undefined : assumedScope(session, cue, passage, hasBothRoles);
}

function withCuesApplied(session: Session, group: readonly Instruction[], hasBothRoles: boolean): Instruction[] {
  const { scope: enclosing } = group[0]!;
  const isOpen = !enclosing || isGiven(enclosing);
  const result: Instruction[] = [];
  while (result.length < group.length) {
    const index = result.length;
    const instruction = group[index]!;
    const { cue } = instruction;
    const earlier = result.slice(-REACH).filter((one) => one.scope === enclosing);
    const passage = cue && isOpen && !continuesNode(session, earlier, cue) ? passageOf(session, group.slice(index, index + REACH)) : [];
    const scope = passage.length > 0 ? scopeOf(session, passage, hasBothRoles) : undefined;
    if (scope) result.push(...passage.map((one) => ({ ...one, scope })));
    else result.push(cue && passage.length === 0 && isRestriction(group, index) ? { ...instruction, only: cue.nodes } : instruction);
  }
  return result;
}

/** Whether a cue among the steps of a node says that its commands are only for some nodes. */
function isRestriction(group: readonly Instruction[], index: number): boolean {
  const { cue, scope } = group[index]!;
  const neighbors = group.slice(Math.max(0, index - 1), index + 2);
  if (neighbors.some((other) => other.cue?.source === cue!.source && !isSameRole(other.cue, cue) && cue!.source !== 'placeholder'))
    return true;
  return cue!.source !== 'service' && scope !== undefined && scope.nodes.some((node) => cue!.nodes.includes(node));
}

/** `listed`: the nodes that the document lists in order. */
export function withImpliedScopes(session: Session, written: readonly Instruction[], listed: readonly string[]): Instruction[] {
  const hasBothRoles = new Set(written.flatMap(({ cue }) => cue?.nodes[0] ?? [])).size > 1;
  // `kubectl drain <worker>` under a heading such as "On the master" is not about the master.
  const isMisplaced = ({ cue, scope }: Instruction): boolean =>
    cue?.source === 'placeholder' && scope?.peers?.includes(cue.nodes[0]!) === false;
  const instructions = written.map((one) => (isMisplaced(one) ? { ...one, scope: undefined } : one));
  const cued = runsOf(withWholeCycles(session, instructions), 'scope').flatMap((group) => withCuesApplied(session, group, hasBothRoles));
  return withPeers(session, withListedNodes(session, cued, listed));
}
