/** What the instructions of one document share. */
import type { Inventory } from '../../model/inventory.js';
import { namedNodes } from '../groups.js';
import { type FileSpan, type RunbookContext, RunbookError, type RunbookStep } from '../runbook.js';
import { openShell, type Shell } from '../shell/shell.js';
import { disruptionsOf } from './disruptions.js';
import type { Severity } from '../../model/finding.js';
import type { Decision } from './accounting/answers.js';
import type { Reading } from './accounting/guesses.js';
import type { Label } from './accounting/labels.js';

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
  /** What "the node" refers to: the nodes of the latest step. */
  latest?: readonly string[] | undefined;
  /** Nodes that a step has shut down and none has started since. */
  readonly poweredOff: Set<string>;
  /** Nodes that a step has cordoned or drained and none has uncordoned since. */
  readonly cordoned: Set<string>;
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
}

export const DESCRIBE = 'write the command, or describe the step in a premortem: comment';
/** Our own limit, stated in docs/inputs.md. */
export const MAX_PHRASE = 5_000;

export const openSession = (context: RunbookContext, decisions: Session['decisions']): Session => ({
  context,
  inventory: context.inventory!,
  shell: openShell(context, { interactive: true }),
  assigned: new Set(),
  poweredOff: new Set(),
  cordoned: new Set(),
  order: [],
  upgraded: new Set(),
  labels: new Map(),
  inferred: new Map(),
  decisions,
});

export const slice = ({ text, at }: Excerpt, start: number, end = text.length): Excerpt => ({
  text: text.slice(start, end),
  at: { file: at.file, start: at.start + start, end: at.start + end },
});

export function spendOnPhrase({ context }: Session, { text, at }: Excerpt): void {
  if (text.length > MAX_PHRASE) throw new RunbookError(at, `a sentence or cell may have at most ${MAX_PHRASE} characters`);
  context.spend(at, 5 + text.length / 4);
}

export function remember(session: Session, steps: readonly RunbookStep[]): readonly RunbookStep[] {
  for (const step of steps) {
    const { document, steps: inner } = step;
    for (const { kind, nodes } of disruptionsOf([step], session.inventory))
      if (kind === 'shutdown') for (const node of nodes) session.poweredOff.add(node);
    const action = String(document['action']);
    for (const node of namedNodes(document))
      if (action === 'start') session.poweredOff.delete(node);
      else if (action === 'uncordon') session.cordoned.delete(node);
      else if (action === 'drain' || action === 'cordon') session.cordoned.add(node);
    if (inner) session.latest = undefined;
    else if (!['gate', 'run', 'backup'].includes(action) && namedNodes(document).length > 0) session.latest = namedNodes(document);
  }
  return steps;
}

export const reportMissingNode = ({ context }: Session, at: FileSpan): void =>
  context.report({
    at,
    severity: 'error',
    message: 'this step names no node of the cluster and is not simulated',
    advice: 'name the node, or pass --var NODE=NAME',
    missingVariables: ['NODE=NAME'],
  });

export const report = ({ context }: Session, at: FileSpan, severity: Severity, message: string, advice = DESCRIBE): void =>
  context.report({ at, severity, message, advice });
