/** What the instructions of one document share, and how they record what they have read. */
import { ASSUMED_NODE } from '../../../model/assumed-cluster.js';
import type { Severity } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { inBatches, namedNodes } from '../groups.js';
import { type FileSpan, type RunbookContext, RunbookError, type RunbookStep } from '../runbook.js';
import { openShell, type Shell } from '../shell/shell.js';
import { isDisruptive } from '../shell/steps.js';
import type { Decision, Reading } from './accounting/guesses.js';
import { type Label, type Reason, SKIPS } from './accounting/labels.js';
import type { DataBlock, Request } from './accounting/requests.js';
import { disruptionsOf } from './disruptions.js';

/** A piece of the file. */
export interface Excerpt {
  readonly text: string;
  readonly at: FileSpan;
}

export interface Session {
  readonly context: RunbookContext;
  readonly inventory: Inventory;
  readonly shell: Shell;
  /** Variables that the document sets itself, and that therefore are not placeholders. */
  readonly assigned: Set<string>;
  /** Commands do the work of the runbook, so its prose mostly explains them. */
  hasCommands: boolean;
  /** The text that is being read applies only after a failure. */
  readonly isRecovery: boolean;
  /** What "the node" refers to: the nodes of the latest step. */
  latest?: readonly string[] | undefined;
  /** Nodes that a step has shut down and none has started since. */
  readonly poweredOff: Set<string>;
  /** Nodes that a step has cordoned or drained and none has uncordoned since, each with the action of its latest step. */
  readonly cordoned: Map<string, string>;
  /** The order in which the text says to handle nodes. */
  order: readonly string[];
  /** Nodes on which kubeadm has run an upgrade. */
  readonly upgraded: Set<string>;
  /** The host of an open `ssh HOST` login. */
  login?: string | undefined;
  /** What the text that is not a step was taken for, by `keyOf`. */
  readonly labels: Map<string, Label>;
  readonly inferred: Map<string, Reading>;
  readonly decisions: Map<string, Decision>;
  /** The sentences that may ask for work. */
  readonly requests: Request[];
  /** The blocks of data that may be edits. */
  readonly data: DataBlock[];
  /** The comments that stand for one command, with the key of that command and the text around it. */
  readonly declarations: { readonly at: FileSpan; readonly comment: Excerpt; readonly key: string }[];
  /** The nodes of `--var NODE`. */
  givenNodes?: readonly string[] | undefined;
}

export const DESCRIBE = 'write the command, or describe the step in a premortem: comment';
/** Our own limit. */
export const MAX_PHRASE = 5_000;

export const openSession = (context: RunbookContext, decisions: Session['decisions']): Session => ({
  context,
  inventory: context.inventory!,
  declarations: [],
  shell: openShell(context, { interactive: true }),
  assigned: new Set(),
  hasCommands: false,
  isRecovery: false,
  poweredOff: new Set(),
  cordoned: new Map(),
  order: [],
  upgraded: new Set(),
  labels: new Map(),
  inferred: new Map(),
  decisions,
  requests: [],
  data: [],
});

export const slice = ({ text, at }: Excerpt, start: number, end = text.length): Excerpt => ({
  text: text.slice(start, end),
  at: { file: at.file, start: at.start + start, end: at.start + end },
});

export const textOf = (lines: readonly Excerpt[]): string => lines.map(({ text }) => text).join('\n');
export const keyOf = ({ start, end }: FileSpan): string => `${start}:${end}`;
export const spanOf = (parts: readonly { readonly at: FileSpan }[]): FileSpan => ({ ...parts[0]!.at, end: parts.at(-1)!.at.end });

export function spendOnPhrase({ context }: Session, { text, at }: Excerpt): void {
  if (text.length > MAX_PHRASE) throw new RunbookError(at, `a sentence or cell may have at most ${MAX_PHRASE} characters`);
  context.spend(at, 5 + text.length / 4);
}

/** "The node" is ambiguous after a step that leaves another node half done, or that only marks a new one. */
function isAmbiguous({ cordoned, latest }: Session, step: RunbookStep, nodes: readonly string[]): boolean {
  const isCordoned = nodes.every((node) => cordoned.has(node));
  if ([...cordoned].some(([node, action]) => !nodes.includes(node) && (action === 'drain' || !isCordoned))) return true;
  return !isCordoned && !isDisruptive(step) && (nodes.length > 1 || latest?.some((node) => node !== nodes[0]) === true);
}

export function remember(session: Session, steps: readonly RunbookStep[]): readonly RunbookStep[] {
  for (const step of steps) {
    for (const { kind, nodes } of disruptionsOf([step], session.inventory))
      if (kind === 'shutdown') for (const node of nodes) session.poweredOff.add(node);
    const [action, nodes] = [String(step.document.action), namedNodes(step.document)];
    for (const node of nodes)
      if (action === 'start') session.poweredOff.delete(node);
      else if (action === 'uncordon') session.cordoned.delete(node);
      else if (action === 'drain' || action === 'cordon' || session.cordoned.has(node)) session.cordoned.set(node, action);
    if (step.steps) session.latest = undefined;
    else if (!['gate', 'run', 'backup'].includes(action) && nodes.length > 0)
      session.latest = isAmbiguous(session, step, nodes) ? undefined : nodes;
  }
  return steps;
}

/** Without a cluster, a step whose node is open is for the only drained node, or else for the one that was filled in. */
export function assumedNode({ context, cordoned }: Session): string | undefined {
  const filled = context.variables.get(ASSUMED_NODE);
  return filled !== undefined && cordoned.size === 1 ? [...cordoned.keys()][0] : filled;
}

/** Asks for the nodes of a step whose text leaves them open. Without an answer, that is an error. */
export function askForNodes(session: Session, at: FileSpan, action: string, stepsOn: (node: string) => RunbookStep[]): RunbookStep[] {
  const { context } = session;
  const assumed = assumedNode(session);
  if (assumed !== undefined) return stepsOn(assumed);
  const answer = context.guess({ at, action, reason: 'the node is not clear' });
  const { nodes, batch } = answer?.kind === 'correct' ? answer : {};
  if (nodes) return inBatches(nodes.map(stepsOn), typeof batch === 'number' ? batch : nodes.length, at);
  const message = 'it is not clear on which node this step runs, so it is not simulated';
  if (answer?.kind !== 'skip')
    context.report({ at, severity: 'error', message, advice: 'name the node, or pass --var NODE=NAME', missingVariables: ['NODE=NAME'] });
  return [];
}

export const report = ({ context }: Session, at: FileSpan, severity: Severity, message: string, advice = DESCRIBE): void =>
  context.report({ at, severity, message, advice, hidesNoNodeWork: true });

/** A later label for the same text replaces an earlier one, unless that is certain or reports an error. */
export function setAside({ labels }: Session, at: FileSpan, reason: Reason, details: Omit<Label, 'at' | 'reason'> = {}): void {
  const earlier = labels.get(keyOf(at));
  if (earlier && (earlier.problem?.severity === 'error' || SKIPS[earlier.reason] === 'all')) return;
  labels.set(keyOf(at), { ...earlier, at, reason, ...details });
}

/** Readings of the same text, such as those for each node of a loop, are one guess. */
export function infer({ inferred }: Session, reading: Reading): void {
  const earlier = inferred.get(keyOf(reading.at));
  const union = (field: 'actions' | 'nodes'): string[] => [...new Set([...(earlier?.[field] ?? []), ...reading[field]])];
  inferred.set(keyOf(reading.at), {
    ...reading,
    actions: union('actions'),
    nodes: union('nodes'),
    batch: reading.batch ?? earlier?.batch,
    isStated: reading.isStated === true && (earlier?.isStated ?? true),
  });
}
