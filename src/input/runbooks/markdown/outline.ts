/** Tracks which nodes the current section, list item or lead-in is about. */
import { leadingMachines } from './machines.js';
import type { FailurePassage } from './recoveries.js';
import type { RunbookContext } from '../runbook.js';
import type { Block, ListItem } from './blocks.js';
import type { Exclusion, Role } from './exclusions.js';
import { inEnglish } from './languages.js';
import { nodeNamed, paceOf, type Target, targetOf, unknownHost, withoutPace } from './prose/targets.js';
import { isFiller, VERBS, withoutNumber } from './prose/vocabulary.js';
import type { Instruction, InstructionScope } from './schedule.js';
import type { Sentence } from './sentences.js';
import { type Excerpt, openSession, type Session, setAside } from './session.js';
import { pattern, says, sourceOf } from './words/words.js';

export interface Frame {
  /** Of the section. */
  readonly level: number;
  readonly item?: ListItem | undefined;
  /** How many instructions precede the section. */
  readonly start: number;
  readonly number?: number | undefined;
  /** The scope that a lead-in for one host does not end. */
  inherited?: InstructionScope | undefined;
  scope?: InstructionScope | undefined;
  host?: string | undefined;
  /** The nodes of its scope to which a lead-in limits the commands below it. */
  only?: readonly string[] | undefined;
  /** A sentence that states a pace before any nodes are named. */
  pace?: string;
  /** What its text is, if not steps. */
  role?: Role | undefined;
  /** Why its content is not a step. */
  skipped?: Exclusion | undefined;
}

export interface Outline {
  readonly session: Session;
  readonly frames: Frame[];
  readonly instructions: Instruction[];
  /** Nodes that had steps of their own. */
  readonly visited: string[];
  /** Set while the blocks are read that a sentence says to run at the same time. */
  together?: Instruction['together'];
  /** Instructions that follow the commands which end at an offset. */
  readonly deferred: { readonly after: number; readonly add: () => void }[];
  readonly failurePassages: FailurePassage[];
}

export const frameOf = ({ frames }: Outline): Frame => frames.at(-1)!;

export function enter(outline: Outline, { kind, level, items, text }: Block): void {
  const { frames, instructions } = outline;
  const hasEnded = ({ item, level: current }: Frame): boolean => {
    if (kind === 'heading') return current >= level || item !== undefined;
    // Code often follows its list item without being indented.
    return item !== undefined && !items.includes(item) && !(kind === 'code' && items.length === 0);
  };
  while (hasEnded(frameOf(outline))) frames.pop();
  const parent = frameOf(outline);
  if (kind === 'heading' && parent.level > 0) {
    // A lead-in that had steps of its own does not extend into subsections.
    if (instructions.at(-1)?.scope === parent.scope && parent.scope?.kind !== 'each') parent.scope = parent.inherited;
    parent.inherited = parent.scope;
  }
  const push = (own: Partial<Frame>): number => frames.push({ ...frameOf(outline), inherited: frameOf(outline).scope, ...own });
  const number = Number(/^[#*\s]*(\d+)/.exec(text.slice(0, 50).replace(pattern('stepNumber'), ''))?.[1]) || parent.number;
  if (kind === 'heading') push({ level, start: instructions.length, host: undefined, number });
  else for (const item of items) if (!frames.some((frame) => frame.item === item)) push({ item });
}

export function addInstruction(outline: Outline, { text, at }: Excerpt, run: Instruction['run'], own: Partial<Instruction> = {}): void {
  const { scope, host, only, number, start: section } = frameOf(outline);
  const listed = outline.frames.find(({ item }) => item?.number !== undefined)?.item?.number;
  outline.instructions.push({ text, at, scope, host, only, section, numbers: [listed, number], run, together: outline.together, ...own });
}

/** Adds the deferred instructions whose place the reader has passed. */
export function addDeferred({ deferred }: Outline, offset: number): void {
  for (const entry of deferred.splice(0))
    if (entry.after <= offset) entry.add();
    else deferred.push(entry);
}

export const isSameNodes = (a: Pick<Target, 'nodes'> | undefined, b: Pick<Target, 'nodes'> | undefined): boolean =>
  a?.nodes.join() === b?.nodes.join();

/** A remark in parentheses, a purpose or a comparison, as in "to match the version on the master". */
const ABOUT_OTHERS =
  /\((?:we|this|it|there|after|once|before|when|no)\b[^()]*\)|\b(?:to (?:match|ensure|keep)|so that|same (?:\w+ ){0,2}as|(?:as|like) (?:(?:you|we) did )?on)\b[^,;:]*/gi;
const PLACE = new RegExp(`${sourceOf('place')}(.*)`, 'i');

/** Whether a phrase selects nodes in words that are not understood: "on the storage nodes", or a subject with another pace than so far. */
function hasUnknownRole(phrase: string, { scope }: Frame): boolean {
  const subject = scope?.batch === 1 && paceOf(phrase, 2) === 2 ? phrase.split(pattern('concurrent'), 1)[0] : undefined;
  const role = pattern('unknownRole').exec(phrase)?.slice(1).find(Boolean) ?? subject;
  return (
    role !== undefined && !isFiller(role) && !says(role, 'cluster', 'imperative', 'run') && !VERBS.some((verb) => verb.words.test(role))
  );
}

/** Whether its nodes are from `--var NODE`. */
export const isGiven = ({ at }: InstructionScope): boolean => at.end === 0;

/** Those nodes of `--var NODE` that have a role, if there are any. */
export function givenPart(given: InstructionScope | undefined, { nodes: role }: Pick<Target, 'nodes'>): InstructionScope | undefined {
  const nodes = given?.nodes.filter((node) => role.includes(node)) ?? [];
  return nodes.length > 0 ? { ...given!, nodes } : undefined;
}

/** Whether a phrase says nothing about its nodes that was not understood. */
function isWhollyRead({ kind, rest }: Target): boolean {
  const known = [...VERBS.map(({ words }) => words), pattern('run'), pattern('following')];
  return kind !== 'any' && isFiller(known.reduce((text, words) => text.replace(words, ''), rest));
}

/** Applies the nodes and the pace of a heading, or of a sentence that introduces steps up to the offset `end`. */
export function applyLeadIn(
  outline: Outline,
  sentence: Pick<Sentence, 'words' | 'at'>,
  kind: 'heading' | 'action' | 'place',
  end?: number,
): void {
  const { session, visited } = outline;
  const { at } = sentence;
  const words = inEnglish(sentence.words).replaceAll(ABOUT_OTHERS, '');
  const frame = frameOf(outline);
  const find = (phrase: string): Target | undefined => targetOf(withoutPace(phrase), session.inventory, visited);
  const place = PLACE.exec(words)?.[1] ?? '';
  const machines = leadingMachines(place || (kind === 'heading' ? withoutNumber(words) : ''), session.inventory);
  const isInSectionOfNodes = kind !== 'heading' && (frame.inherited?.nodes.length ?? 0) > 0;
  if (machines.length === 1 && isInSectionOfNodes) return void Object.assign(frame, { scope: frame.inherited, host: machines[0] });
  const ofMachines: Target | undefined = machines.length > 0 ? { nodes: machines, kind: 'named', rest: '' } : undefined;
  const target = ofMachines ?? find(place) ?? (kind === 'place' ? undefined : find(words));
  const unknown =
    unknownHost(target?.rest ?? (kind === 'heading' ? words : place)) ??
    (target ? undefined : /^on ([a-z]+-\d+)(?:[:,]|$)/i.exec(words)?.[1]);
  if (unknown)
    session.context.report({
      at,
      severity: 'warning',
      message: `${unknown} is not a node of this cluster`,
      advice: 'use the name or address from the inventory',
      unknownHost: unknown,
    });
  if (!target) {
    if (!unknown && hasUnknownRole(words, frame) && !outline.frames.some(({ scope }) => scope && isGiven(scope)))
      Object.assign(frame, { scope: { nodes: [], kind: 'any', isUnknown: true, at, batch: paceOf(words, Infinity) }, host: undefined });
    if (unknown || /^ (?:the|that|this|your) (?:\w+ )?(?:node|host|machine|workstation|laptop|bastion)/i.test(place)) frame.host = unknown;
    return;
  }
  const enclosing = frame.scope?.isUnknown ? undefined : frame.scope;
  const isInside = enclosing?.nodes.every((node) => target.nodes.includes(node)) ?? false;
  const batch = paceOf(words, target.nodes.length);
  frame.host = undefined;
  // --var NODE narrows a section about a role.
  const isAboutRole = batch === undefined && (target.kind === 'plural' || (target.kind === 'any' && kind === 'heading'));
  const part = isAboutRole && enclosing && isGiven(enclosing) ? givenPart(enclosing, target) : undefined;
  if (part) return void Object.assign(frame, !isInside && { scope: part }, !isInside && kind === 'heading' && { inherited: part });
  if (target.kind === 'any' && batch === undefined) {
    if (isInside) return;
    const isDefinite = target.nodes.length === 1 || says(find(place) ? place : words, 'controlPlane');
    const peers = /\b(?:one|any|an?) /i.test(withoutPace(words)) ? undefined : target.nodes;
    const first = isDefinite ? { ...target, nodes: target.nodes.slice(0, 1), peers, at } : undefined;
    // "On the worker" leaves a section that has none.
    const staysInSection = frame.inherited?.nodes.some((node) => isDefinite || target.nodes.includes(node));
    if (staysInSection && (kind !== 'heading' || find(place))) frame.host = find(place) && first?.nodes[0];
    else if (kind === 'heading' && !first && (says(words.replace(/upgrading/i, 'upgrade'), 'upgrade') || isFiller(target.rest)))
      frame.scope = { ...target, at };
    else if (kind === 'heading' || find(place)) frame.scope = first;
    return;
  }
  if (target.kind === 'named') visited.push(...target.nodes.filter((node) => !visited.includes(node)));
  if (kind !== 'heading' && target.nodes.length === 1 && (frame.inherited?.nodes.length ?? 0) > 1) {
    frame.scope = frame.inherited;
    frame.host = target.nodes[0];
    return;
  }
  // Under a heading for each node, a lead-in for one role does not end the turn of a node.
  const isWithinTurn = kind !== 'heading' && enclosing?.kind === 'each' && enclosing === frame.inherited && target.kind === 'plural';
  const isPart = !isInside && target.nodes.every((node) => enclosing?.nodes.includes(node));
  if (isWithinTurn && isPart && batch === undefined && end !== undefined) {
    frame.only = target.nodes;
    return void outline.deferred.push({ after: end, add: () => void (frame.only = undefined) });
  }
  const refersToEnclosing =
    isSameNodes(enclosing, target) || (isInside && enclosing!.nodes.length > 1 && target.kind !== 'named' && kind !== 'heading');
  if (enclosing && refersToEnclosing && (batch === undefined || batch === (enclosing.batch ?? 1))) {
    enclosing.batch ??= batch ?? (target.kind === 'each' ? 1 : undefined);
    enclosing.hasStatedPace ||= batch !== undefined;
  } else {
    const isStated = !refersToEnclosing && isWhollyRead(target);
    const pace = batch ?? paceOf(frame.pace ?? '', target.nodes.length);
    frame.scope = {
      ...(refersToEnclosing ? enclosing! : target),
      at,
      batch: pace,
      hasStatedPace: pace !== undefined,
      isRepeated: says(words, 'repeat'),
      paceSentence: batch === undefined && pace !== undefined ? frame.pace : undefined,
      statedUntil: isStated ? end : undefined,
    };
  }
  if (kind === 'heading') frame.inherited = frame.scope;
}

/** What would happen otherwise, as in "If it has a bug, every worker goes down at once". */
export const CONSEQUENCE = /^(?:otherwise|if\b[^,]*\b(?:bug|fail|wrong|break|bad))|\b(?:would|could|risks?|causes?|breaks?|loses?)\b/i;

/** Applies a sentence such as "Do two at a time." */
export function applyPace(outline: Outline, { words, at }: Sentence): void {
  const frame = frameOf(outline);
  const batch = paceOf(words, frame.scope?.nodes.length ?? 1);
  if (batch === undefined || (batch > 1 && CONSEQUENCE.test(words))) return;
  if (frame.scope && frame.scope.batch === undefined && frame.scope.at !== at) frame.scope.paceSentence = words;
  if (!frame.scope) frame.pace = words;
  else if ((frame.scope.batch ??= batch) === batch) {
    frame.scope.hasStatedPace = true;
    setAside(outline.session, at, 'pace of other steps');
  }
}

/** `--var NODE=a,b` names the nodes of the steps that name none. So does a list for `<node-name>`. */
export function openOutline(context: RunbookContext, file: string, decisions: Session['decisions'] = new Map()): Outline {
  const session = openSession(context, decisions);
  const { variables } = context;
  const given =
    variables.get('NODE') ??
    variables.get('HOSTNAME') ??
    [...variables].find(([name, value]) => /^node_?name$/i.test(name) && value.includes(','))?.[1];
  const nodes = given?.match(/[^\s,]+/g)?.map((name) => nodeNamed(session.inventory, name) ?? name);
  session.givenNodes = nodes;
  const scope: InstructionScope | undefined = nodes && { nodes, kind: 'each', at: { file, start: 0, end: 0 } };
  return { session, frames: [{ level: 0, start: 0, scope }], instructions: [], visited: [], deferred: [], failurePassages: [] };
}
