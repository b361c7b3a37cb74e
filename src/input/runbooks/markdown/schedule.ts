/** Runs instructions for the nodes of their heading or lead-in. */
import { registered } from '../../../model/registry.js';
import { findResult, splitBefore } from '../../../model/collections.js';
import { inBatches, inParallel, leavesOf, namedNodes, onlyWaits } from '../groups.js';
import type { FileSpan, RunbookStep } from '../runbook.js';
import { isDisruptive } from '../shell/steps.js';
import { actionsOf, nodesOfSteps } from './accounting/guesses.js';
import type { Cue } from './cues.js';
import { isHosted } from './declared/provider.js';
import { withRequestedUpgrades } from './declared/requests.js';
import { withoutRepetitions } from './hosts.js';
import { inOrder } from './order.js';
import { isGiven } from './outline.js';
import { type Binding, hasNodePlaceholder } from './placeholders.js';
import { HOST_WORD, namedTarget, nodeNamed, type Target, targetOf } from './prose/targets.js';
import { DISRUPTION } from './prose/vocabulary.js';
import { COMMAND } from './sentences.js';
import { infer, keyOf, remember, report, type Session, setAside, textOf } from './session.js';
import { hasDisruptiveLine, headOf } from './transcript.js';

/** Consecutive instructions with the same scope are completed for one batch before the next begins. */
export interface InstructionScope extends Pick<Target, 'nodes' | 'kind'> {
  readonly at: FileSpan;
  batch?: number | undefined;
  /** The node for which the instructions are written, if they are repeated for others. */
  readonly original?: string | undefined;
  /** The text selects nodes in words that are not understood. */
  readonly isUnknown?: boolean;
  /** For the text up to this offset, nothing about the nodes is assumed. */
  readonly statedUntil?: number | undefined;
  hasStatedPace?: boolean;
  /** Its lead-in says to repeat the instructions. */
  readonly isRepeated?: boolean;
  /** The words that state its pace, if they are not those that name its nodes. */
  paceSentence?: string | undefined;
  /** Its node is what "the node" means, but not where commands are typed. */
  readonly isOnlyMeant?: boolean;
  /** All control plane nodes, if the text does not say which one it means. */
  readonly peers?: readonly string[] | undefined;
}

export interface Instruction {
  readonly text: string;
  readonly at: FileSpan;
  readonly scope: InstructionScope | undefined;
  /** Where it is typed, if a prompt or lead-in says so. */
  readonly host: string | undefined;
  readonly isPrompted?: boolean;
  readonly cue?: Cue | undefined;
  /** It is left out for other nodes. */
  readonly only?: readonly string[] | undefined;
  /** The same for all instructions below one heading. */
  readonly section: number;
  /** Consecutive instructions with the same value act on their nodes at the same time. */
  readonly together?: FileSpan | undefined;
  /** Its numbers in a list and in a heading, for "repeat steps 1-3". */
  readonly numbers: readonly (number | undefined)[];
  readonly run: (binding: Binding) => readonly RunbookStep[];
}

/** How many instructions around another are searched. */
export const REACH = 50;
const ONLY_SOME = 'the commands below act on only some of these nodes, and are simulated as written';

export const nodesIn = ({ inventory }: Session, instructions: readonly Instruction[]): readonly string[] =>
  namedTarget(instructions.map(({ text }) => text.replaceAll(/(?:^|\s)#(?! ?premortem).*/g, '')).join('\n'), inventory)?.nodes ?? [];

function isLeftOut(session: Session, { at, only }: Instruction, node: string | undefined): boolean {
  if (!only || node === undefined || only.includes(node)) return false;
  setAside(session, at, 'summary', { isCode: true });
  return true;
}

function runFor(
  session: Session,
  instructions: readonly Instruction[],
  { nodes, original, isOnlyMeant }: InstructionScope,
  node: string,
): RunbookStep[] {
  const rename = (text: string): string =>
    original ? text.replaceAll(HOST_WORD, (word) => (nodeNamed(session.inventory, word) === original ? node : word)) : text;
  session.login = undefined;
  session.latest = [node];
  return instructions.flatMap((instruction) => {
    const { text, at, run, host = node } = instruction;
    session.context.spend(at, 5);
    if (isLeftOut(session, instruction, node)) return [];
    const isForAnother = rename(host) !== node && nodes.includes(host) && !hasNodePlaceholder(text) && rename(text) === text;
    return isForAnother ? [] : remember(session, run({ node, host: isOnlyMeant ? instruction.host : rename(host), rename }));
  });
}

function runLoop(session: Session, instructions: readonly Instruction[], scope: InstructionScope): RunbookStep[] {
  const { at, kind } = scope;
  const nodes = kind === 'named' || isGiven(scope) ? scope.nodes : inOrder(scope.nodes, session.order);
  const iterations = withoutRepetitions(nodes.map((node) => runFor(session, instructions, scope, node)));
  const batch = scope.batch ?? (kind === 'all' ? nodes.length : 1);
  if (registered('platformMarkdown').some((part) => instructions.some(part.mentionsUpgrade)))
    for (const node of nodes) session.upgraded.add(node);
  const isInHand = session.cordoned.size === 0 || session.latest?.every((node) => session.cordoned.has(node));
  if (nodes.length > 1 || !isInHand) session.latest = undefined;
  session.login = undefined;
  const steps = inBatches(iterations, batch, at);
  const disruptive = iterations.flat().filter((step) => leavesOf([step]).some(isDisruptive));
  const namesNode = (one: Instruction): boolean => nodesIn(session, [one]).includes(nodes[0]!);
  const isWritten =
    nodes.length === 1 && instructions.some(namesNode) && instructions.every((one) => namesNode(one) || !hasDisruptiveLine(one.text));
  const affected = new Set(nodesOfSteps(session, disruptive));
  const reached = nodes.filter((node) => affected.has(node));
  if (isGiven(scope) || isWritten || reached.length === 0) return steps;
  if (kind === 'each' && reached.length < nodes.length && !instructions.some(({ only }) => only)) report(session, at, 'warning', ONLY_SOME);
  const assumed =
    kind === 'any' ? '; nodes assumed' : scope.batch === undefined && kind !== 'each' && nodes.length > 1 ? '; pace assumed' : '';
  const paced = scope.paceSentence === undefined ? '' : `; pace from "${scope.paceSentence.replaceAll(COMMAND, '...')}"`;
  const isPaceKnown = scope.hasStatedPace === true || (kind === 'named' && nodes.length === 1);
  const isStated = session.hasCommands && isPaceKnown && instructions.every((one) => one.at.end <= (scope.statedUntil ?? 0));
  const variable = instructions.some(({ text }) => hasNodePlaceholder(text)) ? 'NODE' : undefined;
  infer(session, {
    at,
    reason: `nodes from the text${assumed}${paced}`,
    actions: actionsOf(disruptive),
    nodes: reached,
    batch,
    isStated,
    variable,
  });
  return steps.map((step) => (step.steps ? step : { ...step, fields: { ...step.fields, nodes: at } }));
}

/** One branch for each node. A wait without nodes follows all steps before it. */
function byNode(steps: readonly RunbookStep[], at: FileSpan): RunbookStep[] {
  const nodesOf = ({ document }: RunbookStep): string => namedNodes(document).join();
  const stages = splitBefore(steps, (next, previous) => [next, previous].some((step) => onlyWaits(step) && nodesOf(step) === ''));
  return stages.flatMap((stage) => inParallel([...Map.groupBy(stage, (step) => nodesOf(step) || step).values()], at));
}

export const runsOf = (instructions: readonly Instruction[], field: 'scope' | 'together'): Instruction[][] =>
  splitBefore(instructions, (one, previous) => one[field] !== previous[field]);

function runOnce(session: Session, instructions: readonly Instruction[], run: (one: Instruction) => readonly RunbookStep[]): RunbookStep[] {
  return runsOf(instructions, 'together').flatMap((group) => {
    const { together: at } = group[0]!;
    const steps = group.flatMap(run);
    const nodes = at ? [...new Set(nodesOfSteps(session, steps))] : [];
    if (at && nodes.length > 1) infer(session, { at, reason: 'pace from the text', actions: actionsOf(steps), nodes, batch: nodes.length });
    return at ? byNode(steps, at) : steps;
  });
}

/** Instructions that name their nodes run as written. One that names none continues with the nodes named last. */
function runAsWritten(session: Session, instructions: readonly Instruction[], scope: InstructionScope): RunbookStep[] {
  let { nodes } = scope;
  return runOnce(session, instructions, (instruction) => {
    const named = nodesIn(session, [instruction]);
    if (named.length === 0 && !session.login && !instruction.host) return runLoop(session, [instruction], { ...scope, nodes });
    if (named.length > 0) nodes = named;
    return remember(session, instruction.run({ host: instruction.host }));
  });
}

function runUnscoped(session: Session, instructions: readonly Instruction[], instruction: Instruction): readonly RunbookStep[] {
  if (isLeftOut(session, instruction, session.latest?.[0])) return [];
  const next = findResult(registered('platformMarkdown'), (part) =>
    part.nextUpgradedNode(session, instructions, instructions.indexOf(instruction)),
  );
  if (next !== undefined) session.latest = [next];
  // A placeholder stands for the node that is being upgraded with kubeadm, or that has just been drained.
  const isDrain = /\b(?:drain|cordon) /.test(instruction.text);
  const isInHand = (one: string): boolean =>
    session.upgraded.has(one) ||
    (!isDrain && hasNodePlaceholder(instruction.text) && (session.cordoned.has(one) || session.inventory.assumed !== undefined));
  const node = next ?? (session.latest?.length === 1 ? session.latest.find(isInHand) : undefined);
  if (isDrain && !node && hasNodePlaceholder(instruction.text)) session.latest = undefined;
  const fits = !/<worker/i.test(instruction.text) || targetOf('workers', session.inventory)!.nodes.includes(node ?? '');
  const steps = remember(session, instruction.run({ host: instruction.host, node: fits ? node : undefined }));
  for (const part of registered('platformMarkdown')) part.rememberUpgrade(session, instruction);
  return steps;
}

function runGroup(session: Session, instructions: readonly Instruction[], all: readonly Instruction[]): readonly RunbookStep[] {
  const { scope } = instructions[0]!;
  if (scope && session.decisions.get(keyOf(scope.at))?.scope === scope) return runLoop(session, instructions, scope);
  // A provider's control plane has no nodes, and is changed by commands that run anywhere.
  if (scope?.nodes.length === 0 && !scope.isUnknown && !isHosted(session.inventory)) {
    const severity = instructions.some(({ text }) => DISRUPTION.test(text) || hasDisruptiveLine(text)) ? 'warning' : 'info';
    report(session, scope.at, severity, 'the cluster has no such nodes, so their steps are not simulated', 'check the inventory');
    for (const { at } of instructions) setAside(session, at, 'section that is not selected');
    return [];
  }
  if (scope?.nodes.length === 0) session.latest = undefined;
  if (scope?.isUnknown && nodesIn(session, instructions).length === 0) {
    const actions = textOf(instructions).split('\n').filter(hasDisruptiveLine).map(headOf);
    infer(session, { at: scope.at, reason: 'nodes not understood', actions, nodes: [], batch: scope.batch });
  }
  // "Upgrade the worker node" means each worker, unless the text is already about one of them.
  const continuesNode = scope !== undefined && scope.nodes.length > 1 && session.latest?.every((node) => scope.nodes.includes(node));
  // The node of an earlier section is not that of a section for another role.
  const hasRole = (node: string): boolean => scope?.kind === 'any' && (scope.peers ?? scope.nodes).includes(node);
  const meant = session.latest?.some(hasRole) === false && scope ? nodesIn(session, instructions).find(hasRole) : undefined;
  if (meant !== undefined) session.latest = [meant];
  if (!scope?.nodes.length || (scope.kind === 'any' && (continuesNode || nodesIn(session, instructions).length > 0)))
    return runOnce(session, instructions, (instruction) => runUnscoped(session, all, instruction));
  if (scope.original || scope.nodes.length < 2) return runLoop(session, instructions, scope);
  const written = nodesIn(session, instructions).filter((node) => scope.nodes.includes(node));
  const prompts = new Set(instructions.flatMap(({ host = '', isPrompted }) => (isPrompted && scope.nodes.includes(host) ? host : [])));
  const isForAll = scope.kind === 'each' || scope.kind === 'all' || scope.batch !== undefined;
  const named = written.length === 0 && prompts.size === 1 && isForAll ? [...prompts] : written;
  if (named.length === 0 || instructions.some(({ text }) => hasNodePlaceholder(text) && named.length > 1 && !/\bfor \w+ in\b/.test(text)))
    return runLoop(session, instructions, scope);
  // A command that names its node is an example for others only if the text asks for a repetition.
  const isExample = written.length === 0 || scope.kind === 'each' || scope.batch !== undefined || scope.isRepeated;
  if (named.length === 1 && isExample) return runLoop(session, instructions, { ...scope, original: named[0] });
  if (named.length === 1 && isForAll) report(session, scope.at, 'warning', ONLY_SOME);
  return runAsWritten(session, instructions, scope);
}

export function schedule(session: Session, instructions: readonly Instruction[]): RunbookStep[] {
  const written = runsOf(instructions, 'scope').flatMap((group) => runGroup(session, group, instructions));
  return withRequestedUpgrades(session, written);
}
