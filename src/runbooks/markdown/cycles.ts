/** The steps from the drain of a node to its uncordon belong together, even if each has a heading of its own. */
import { type Frame, isGiven, isSameNodes } from './outline.js';
import { hasNodePlaceholder } from './placeholders.js';
import { type Instruction, nodesIn, REACH, type Scope } from './schedule.js';
import type { Excerpt, Session } from './session.js';
import { isDisruptiveLine, onlyKubectl, textOf } from './transcript.js';

const REMOVAL = /\b(?:delete|reset|shut ?down|power ?off|terminate|uninstall)\b/i;

const commandsOf = (instructions: readonly Instruction[]): string => textOf(instructions).replaceAll(/--delete-\S+|#.*/g, '');
const takesOut = (commands: string): boolean => /\b(?:drain|cordon) /i.test(commands);
const putsBack = (commands: string): boolean => /\buncordon\b/i.test(commands);

/** Whether the last node that the instructions drain is still drained after them. */
export const leavesDrained = (instructions: readonly Instruction[]): boolean =>
  takesOut(commandsOf(instructions).replace(/^[^]*\buncordon\b/i, ''));

/** Whether steps leave their node in service, so that doing them to each node in turn is no outage by itself. */
export const restoresNode = (instructions: readonly Instruction[]): boolean =>
  !REMOVAL.test(commandsOf(instructions)) && !leavesDrained(instructions);

/** Extends instructions that uncordon a node back to its drain. */
export function fromDrain(all: readonly Instruction[], end: readonly Instruction[]): readonly Instruction[] {
  if (!putsBack(commandsOf(end)) || takesOut(commandsOf(end))) return end;
  const last = all.indexOf(end.at(-1)!);
  const earlier = all.slice(Math.max(0, last - REACH), last + 1);
  const drain = earlier.findLast((one) => takesOut(commandsOf([one])));
  return drain ? earlier.slice(earlier.findIndex(({ section }) => section === drain.section)) : end;
}

/** Whether the scope only says where kubectl is typed, as in "Drain the worker (on the master)". */
const isPlaceOfKubectl = (instruction: Instruction): boolean =>
  instruction.scope?.nodes.length === 1 && onlyKubectl(commandsOf([instruction]));

/** After a drain that is typed on another host, the steps of a loop go on with the drained node. */
export function leaveHostOfDrain(frame: Frame, lines: readonly Excerpt[]): void {
  const commands = textOf(lines.filter(isDisruptiveLine));
  if (frame.scope?.nodes.includes(frame.host ?? '') === false && takesOut(commands) && onlyKubectl(commands)) frame.host = undefined;
}

function scopeOfCycle(session: Session, cycle: readonly Instruction[]): Scope | undefined {
  const drain = cycle[0]!;
  const scopes = cycle.flatMap(({ scope }) => scope ?? []);
  if (scopes.some(isGiven) || nodesIn(session, cycle).length > 1) return undefined;
  if (!hasNodePlaceholder(drain.text)) return drain.scope?.kind === 'each' ? drain.scope : undefined;
  if (drain.scope && !isPlaceOfKubectl(drain)) return drain.scope;
  return scopes.find(({ nodes, kind }) => nodes.length > 1 && kind !== 'all') ?? drain.scope;
}

export function withWholeCycles(session: Session, written: readonly Instruction[]): Instruction[] {
  const instructions = [...written];
  for (const [start, drain] of written.entries()) {
    if (!leavesDrained([drain])) continue;
    const following = instructions.slice(start, start + REACH);
    const end = following.findIndex((one) => putsBack(commandsOf([one])));
    // Nodes that are retired are cordoned and drained.
    const cycle = following.slice(0, end < 0 ? following.findIndex((one) => /\bdrain /.test(commandsOf([one]))) + 1 : end + 1);
    session.context.spend(drain.at, following.length);
    const scope = cycle.length > 0 ? scopeOfCycle(session, cycle) : undefined;
    const joins = (one: Instruction): boolean =>
      !one.scope || one.scope === scope || isPlaceOfKubectl(one) || (one.scope.kind === 'any' && isSameNodes(one.scope, scope));
    if (scope && cycle.every(joins)) instructions.splice(start, cycle.length, ...cycle.map((one) => ({ ...one, scope })));
  }
  return instructions;
}
