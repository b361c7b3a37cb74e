/** What the steps of a runbook do, to compare its other text with. */
import { leavesOf, onlyWaits } from '../../groups.js';
import type { FileSpan, RunbookStep } from '../../runbook.js';
import { disruptionsOf, type Kind, ownNodes } from '../disruptions.js';
import { targetOf, withoutPace } from '../prose/targets.js';
import { type Excerpt, keyOf, type Session } from '../session.js';
import type { Label } from './labels.js';

/** Stands for the nodes of a step that selects them in another way than by name. */
const UNNAMED = '';

/** A line that became steps. */
interface Line {
  readonly words: ReadonlySet<string>;
  /** Those on which its steps do more than wait. */
  readonly nodes: Set<string>;
}

export interface Simulated {
  readonly nodes: ReadonlyMap<Kind, ReadonlySet<string>>;
  readonly lines: readonly Line[];
  /** The text of those lines. */
  readonly code: string;
  /** Where the steps are written. */
  readonly spans: readonly FileSpan[];
}

const wordsOf = (command: string): string[] => command.match(/[^\s"'`=]+/g) ?? [];

export function simulatedBy({ inventory }: Session, source: Excerpt, steps: readonly RunbookStep[]): Simulated {
  const nodes = new Map<Kind, Set<string>>();
  const lines = new Map<string, Line>();
  function record(step: RunbookStep, batch: readonly string[]): void {
    const own = ownNodes(step).length > 0 ? ownNodes(step) : batch;
    if (step.steps) return step.steps.forEach((inner) => record(inner, own));
    const text = step.at.file === source.at.file ? source.text.slice(step.at.start, step.at.end) : '';
    const line = lines.getOrInsertComputed(text, () => ({ words: new Set(wordsOf(text)), nodes: new Set<string>() }));
    for (const node of onlyWaits(step) ? [] : own) line.nodes.add(node);
    for (const disruption of disruptionsOf([step], inventory, batch))
      for (const node of disruption.nodes.length > 0 ? disruption.nodes : [UNNAMED]) {
        nodes.getOrInsertComputed(disruption.kind, () => new Set<string>()).add(node);
        // A workload restarts on no particular node.
        if (node !== UNNAMED || disruption.kind !== 'restart') line.nodes.add(node);
      }
  }
  for (const step of steps) record(step, []);
  const spans = new Map(leavesOf(steps).map(({ at }) => [keyOf(at) + at.file, at]));
  return { nodes, lines: [...lines.values()], code: [...lines.keys()].join('\n'), spans: [...spans.values()] };
}

/** Whether steps carry out these disruptions on the nodes that a text names, or else on one of those around it. */
export function isSimulated({ inventory }: Session, simulated: Simulated, kinds: readonly Kind[], text: string, label: Label): boolean {
  const target = targetOf(withoutPace(text), inventory);
  const needsAll = target !== undefined && ['named', 'each', 'all'].includes(target.kind) && label.reason !== 'introduction of other steps';
  const nodes = target?.nodes ?? label.nodes ?? [];
  return kinds.every((kind) => {
    const affected = simulated.nodes.get(kind);
    if (!affected || nodes.length === 0 || (affected.has(UNNAMED) && target?.kind !== 'named')) return affected !== undefined;
    return needsAll ? nodes.every((node) => affected.has(node)) : nodes.some((node) => affected.has(node));
  });
}

const hasWordsOf = ({ words }: Line, { text }: Excerpt): boolean => wordsOf(text).every((word) => words.has(word));

/** Whether a line that became a step has all words of a command. */
export const isRun = (simulated: Simulated, command: Excerpt): boolean => simulated.lines.some((line) => hasWordsOf(line, command));

/** Whether a step may work on a node, and runs the command if one is given. */
export const worksOn = (simulated: Simulated, node: string, command?: Excerpt): boolean =>
  simulated.lines.some((line) => (line.nodes.has(node) || line.nodes.has(UNNAMED)) && (!command || hasWordsOf(line, command)));
