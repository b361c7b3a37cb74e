/** The comments that say what an unknown command does: `premortem: changes nothing in the cluster` and `premortem: stops NAME`. */
import { simulatedComponents } from '../../kubernetes/platforms/components.js';
import { DURATION } from '../../model/duration.js';
import { type Call, isHarmlessCall } from '../../model/effects.js';
import { describeRisks, UNKNOWN_FOOTPRINT } from '../../model/footprint.js';
import type { Inventory } from '../../model/inventory.js';
import { parsePower, powerChange } from '../../model/power.js';
import { type EffectKind, OWN_NODE } from '../../model/question.js';
import { definedFields, omit } from '../../model/values.js';
import { parseCommand } from './commands/parse.js';
import { isKnownProgram, isTool, traitsOf } from './commands/programs.js';
import { powerStep } from './commands/resolve/power.js';
import { isKnownCommand, risksOfCommand } from './commands/steps.js';
import { hasTarget, namedNodes } from './groups.js';
import { resolveHost } from './hosts.js';
import { type FileSpan, RunbookError, type RunbookStep } from './runbook.js';
import { type StepDocument } from '../../model/step-document.js';

export interface StatedEffect {
  readonly at: FileSpan;
  /** As in a `run` step. It is empty if nothing stops. */
  readonly affects: { readonly nodes?: readonly string[]; readonly components?: readonly string[]; readonly workloads?: readonly string[] };
  /** What stops is on the hosts where the command runs. */
  readonly isOnOwnNode: boolean;
  readonly duration: string | undefined;
  /** Set once a command has taken the effect. */
  isApplied: boolean;
}

/** The default duration of a command would pass for a wait. */
const BRIEF = '1s';
const NOTHING = /^changes +nothing(?: +in +the +cluster)?\.?$/;
const STOPS = /^stops +(.+?)(?: +on +(.+?))?(?: +for +(\S+?))?\.?$/;
const EXPECTED_SUBJECT = `expected nodes, "${OWN_NODE}", components or workloads after "stops", as in "stops kubelet on $node for 5m"`;

const namesIn = (text: string): string[] => text.replaceAll(/["']/g, '').split(/,? +and +|, *| +/);
const isComponent = (name: string): boolean => simulatedComponents().has(name);
const isWorkload = (name: string): boolean => name.includes('/');

function stopped(subject: string, place: string | undefined, at: FileSpan): Pick<StatedEffect, 'affects' | 'isOnOwnNode'> {
  const names = namesIn(subject.replace(/^the +/, ''));
  if (names.every(isComponent)) {
    const isOnOwnNode = place === undefined || place === OWN_NODE;
    return { affects: { components: names, ...(!isOnOwnNode && { nodes: namesIn(place) }) }, isOnOwnNode };
  }
  if (place === undefined && subject === OWN_NODE) return { affects: {}, isOnOwnNode: true };
  if (place === undefined && names.every(isWorkload)) return { affects: { workloads: names }, isOnOwnNode: false };
  if (place !== undefined || names.some(isComponent) || names.some(isWorkload)) throw new RunbookError(at, EXPECTED_SUBJECT);
  return { affects: { nodes: names }, isOnOwnNode: false };
}

/** `text` follows `premortem:`. Undefined for another kind of comment. */
export function parseEffect(text: string, at: FileSpan): StatedEffect | undefined {
  if (NOTHING.test(text) || text === 'stops nothing') return { at, affects: {}, isOnOwnNode: false, duration: BRIEF, isApplied: false };
  const [, subject, place, duration] = STOPS.exec(text) ?? [];
  if (subject === undefined) return undefined;
  if (duration !== undefined && !DURATION.test(duration)) throw new RunbookError(at, 'expected a duration after "for", such as 10m');
  return { at, ...stopped(subject, place, at), duration, isApplied: false };
}

/** The step of words such as `reboots worker-1`. It has no nodes for `the node`. Undefined for other words. */
export function powerStepIn(text: string, at: FileSpan): StepDocument | undefined {
  const { verb, machines = '' } = parsePower(text) ?? {};
  if (verb === undefined) return undefined;
  const { document } = powerChange(verb);
  if (machines === OWN_NODE) return document;
  const nodes = namesIn(machines);
  if (nodes.some((name) => isComponent(name) || isWorkload(name) || /^(?:the|for|on)$/.test(name)))
    throw new RunbookError(at, `expected only nodes or "${OWN_NODE}", as in "reboots $node"`);
  return { ...document, nodes };
}

export const statesEffect = (comment: string): boolean => /^\s*premortem:\s*(?:changes +nothing|stops )/.test(comment);

export const stopsSomething = ({ affects, isOnOwnNode }: StatedEffect): boolean => isOnOwnNode || Object.keys(affects).length > 0;

function fieldsOf({ at, affects, isOnOwnNode, duration }: StatedEffect, hosts: readonly string[]): object {
  if (isOnOwnNode && hosts.length === 0) throw new RunbookError(at, 'this command runs on no node, so "stops" must name the node');
  // Without a mode, the workloads under `affects` only may stop.
  const mode = affects.workloads && 'graceful';
  return { affects: isOnOwnNode ? { ...affects, nodes: hosts } : affects, ...definedFields({ duration, mode }) };
}

/** A message may well mention a reboot, so only the other words of a call keep anyone from saying that it changes nothing. */
export const isSuspect = ({ looksDisruptive, onlyMentionsDisruption }: Call): boolean =>
  looksDisruptive === true && !onlyMentionsDisruption;

export function isUnexplained(call: Call): boolean {
  const { effect, description, balancer, takesStatement } = call;
  return takesStatement ? !callsInfrastructure(call) : effect.kind === 'unknown' && !description && !balancer;
}

/**
 * A tool for clusters, machines or clouds can do harm with any subcommand, so no short comment settles its unknown calls. A missing script
 * and a client for any service, such as curl, are no such tools.
 */
export function callsInfrastructure({ program, footprint }: Call): boolean {
  const { actsRemotely, callsAnyService, callsApi, isShell, namesNodes, runsCommands } = traitsOf(program);
  if (callsApi || namesNodes) return true;
  if (actsRemotely && !runsCommands && !callsAnyService) return true;
  const mayCallAnotherService = actsRemotely && footprint?.calls?.includes('unknown');
  return isTool(program) && !isShell && !mayCallAnotherService;
}

/** Whether the comments are meant for a call: nothing is known about all that it touches. */
export const mayTakeEffect = (call: Call): boolean =>
  isUnexplained(call) && !callsInfrastructure(call) && (call.footprint ?? UNKNOWN_FOOTPRINT).isUnknown === true;

/**
 * The comments that can settle a command. There are none if anything is known about its risks, because a comment does not overrule what was
 * read. A name that suggests a disruption leaves only `stops`.
 */
export function statableEffects(document: StepDocument, inventory: Inventory | undefined): readonly EffectKind[] {
  const { action, command, affects } = document;
  if (action !== 'run' || typeof command !== 'string' || affects !== undefined) return [];
  const calls = actingCalls(command);
  if (calls.length === 0 || !calls.every(isUnexplained) || isKnownCommand(document, hasTarget(document))) return [];
  const hosts = hasTarget(document) ? namedNodes(document) : undefined;
  const risks = risksOfCommand(command, { hosts, inventory });
  if (risks.length === 0 || describeRisks(risks) !== undefined) return [];
  if (calls.some(callsInfrastructure)) return [];
  const disruptive = calls.filter(isSuspect);
  if (disruptive.length === 0) return ['nothing', 'stops'];
  return disruptive.some(({ program }) => isKnownProgram(program)) ? [] : ['stops'];
}

/** The calls of a command that are not known to be harmless. */
export const actingCalls = (command: unknown): Call[] => parseCommand(String(command)).calls.filter((call) => !isHarmlessCall(call));

/** Whether a call is known to do more to a node than the effect says. */
function exceeds({ effect }: Call, { affects }: StatedEffect, inventory: Inventory | undefined): boolean {
  if (effect.kind !== 'power') return false;
  if (affects.components || affects.workloads) return true;
  const known = inventory && powerStep(effect, inventory);
  if (!known) return false;
  const stated = affects.nodes?.map((node) => resolveHost(inventory, node)) ?? [];
  return known.action !== 'reboot' || !namedNodes(known).every((node) => stated.includes(node));
}

/** Whether an effect describes a power command, which then stays a command. */
export const describesPower = (effect: StatedEffect, command: string, inventory: Inventory | undefined): boolean =>
  actingCalls(command).some((call) => call.effect.kind === 'power') && settles(effect, { action: 'run', command }, inventory);

const settles = (effect: StatedEffect, document: StepDocument, inventory: Inventory | undefined): boolean =>
  statableEffects(document, inventory).includes(stopsSomething(effect) ? 'stops' : 'nothing') &&
  !actingCalls(document.command).some((call) => exceeds(call, effect, inventory));

/** Gives the effect to a command that it can settle. Every other step stays as it was read. */
export function withEffect(step: RunbookStep, effect: StatedEffect, inventory: Inventory | undefined): RunbookStep {
  const { document } = step;
  if (!settles(effect, document, inventory)) return step;
  effect.isApplied = true;
  // An unknown command is taken to be brief, so that it protects nothing. What it stops is down for as long as work usually takes.
  const work = omit(document, ['duration']) as StepDocument;
  return { ...step, document: { ...work, ...fieldsOf(effect, namedNodes(document)) } };
}

/** The effect as a step of its own, for text that has no command. */
export function stepOfEffect(effect: StatedEffect, hosts: readonly string[] | undefined): RunbookStep {
  const document: StepDocument = { action: 'run', command: 'work', ...(hosts && { nodes: hosts }), ...fieldsOf(effect, hosts ?? []) };
  return { at: effect.at, document };
}

/** A stop that no command has taken still happens. */
export const remainingSteps = (effect: StatedEffect, hosts: readonly string[] | undefined): RunbookStep[] =>
  stopsSomething(effect) && !effect.isApplied ? [stepOfEffect(effect, hosts)] : [];
