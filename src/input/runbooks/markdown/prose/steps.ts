/** Turns understood clauses into steps. */
import { splitBefore } from '../../../../model/collections.js';
import { inBatches, isClusterGate } from '../../groups.js';
import type { FileSpan, RunbookStep } from '../../runbook.js';
import type { StepDocument } from '../../../../model/step-document.js';
import { askForNodes, report, type Session } from '../session.js';
import { changesCluster, type Clause } from './clauses.js';
import { paceOf, type Target } from './targets.js';

export function stepsOn(
  session: Session,
  documents: readonly StepDocument[],
  nodes: readonly string[] | undefined,
  at: FileSpan,
): RunbookStep[] {
  return documents.flatMap((document) => {
    const { action, gate } = document;
    session.context.spend(at, nodes?.length);
    if (action === 'wait' || action === 'rollout' || (action === 'gate' && isClusterGate(gate))) return { at, document };
    if (nodes?.length) return { at, document: { ...document, nodes } };
    if (action === 'backup') return { at, document };
    if (action === 'gate' || action === 'run') return [];
    return askForNodes(session, at, String(action), (node) => [{ at, document: { ...document, nodes: [node] } }]);
  });
}

/** The batch size of an instruction. Without a pace, it is the more disruptive reading. */
export const batchOf = (text: string, target: Target): number => paceIn(text, target) ?? target.nodes.length;

export const definiteTarget = ({ target }: Pick<Clause, 'target'>): Target | undefined =>
  target?.kind === 'any' && target.nodes.length !== 1 ? undefined : target;

/** Clauses without nodes share those of their neighbor, as in "drain and reboot worker-1". */
export function clauseSteps(
  session: Session,
  clauses: readonly Clause[],
  fallback: readonly string[] | undefined,
  at: FileSpan,
): RunbookStep[] {
  const first = clauses.find(definiteTarget);
  const groups = splitBefore(clauses, (clause) => clause !== first && definiteTarget(clause) !== undefined);
  const isConcurrent = paceOf(clauses.map(({ text }) => text).join(' '), 2)! > 1;
  if (isConcurrent && groups.filter((group) => group.some(changesCluster)).length > 1)
    report(session, at, 'warning', 'these actions may overlap, but are simulated in order');
  return groups.flatMap((group) => {
    const target = group.map(definiteTarget).find(Boolean);
    const documents = group.flatMap((clause) => clause.documents ?? []);
    if (!target?.nodes.length || documents.length === 0 || !group.some(changesCluster))
      return stepsOn(session, documents, target?.nodes ?? fallback, at);
    const batch = batchOf(group.map(({ text }) => text).join(' '), target);
    const iterations = target.nodes.map((node) => stepsOn(session, documents, [node], at));
    return inBatches(iterations, batch, at);
  });
}

export const paceIn = (words: string, { nodes, kind }: Target): number | undefined =>
  paceOf(words, nodes.length) ?? (kind === 'each' || /\d,? (?:and )?then \S+\d|\d ?(?:→|->)/.test(words) ? 1 : undefined);
