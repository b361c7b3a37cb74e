/** The reading of a line as one word for the margin of a runbook's text, and as a sentence. */
import { firstOf, list } from '../../model/list.js';
import type { LineReading } from '../../model/reading.js';

export const MARGIN_WIDTH = 9;

const LABELS: Readonly<Record<Exclude<LineReading['reading'], 'step'>, string>> = {
  query: 'reads',
  harmless: 'harmless',
  call: 'calls',
  declaration: 'declared',
  question: 'unknown',
  text: 'text',
  unreached: 'not run',
};

/** The action `run` would say nothing. */
export const actionWords = ({ actions = [] }: LineReading): string[] => actions.map((action) => (action === 'run' ? 'work' : action));

/** A plus stands for further actions. A step that runs only after a failure, or in another branch, stands in parentheses. */
export function marginOf(line: LineReading | undefined): string {
  if (!line) return '';
  if (line.reading === 'question' && line.status === 'guessed') return 'guess';
  if (line.reading !== 'step') return LABELS[line.reading];
  const [first = 'step', ...others] = actionWords(line).toSorted((a, b) => Number(a === 'wait') - Number(b === 'wait'));
  const label = others.length > 0 ? `${first}+` : first;
  return line.condition === undefined ? label : `(${label})`;
}

const MAX_NODES = 6;

const READINGS: Readonly<Record<LineReading['reading'], string>> = {
  step: 'is a step',
  query: 'only reads',
  harmless: 'changes nothing that the cluster relies on',
  call: 'runs other lines, which have their own readings',
  declaration: 'is taken as a comment, an answer or the configuration says',
  question: 'is not understood',
  text: 'is read as text, and not as a step',
  unreached: 'is not run by the simulated plan',
};

export function describeReading(reading: LineReading): string {
  const { line, reading: kind, nodes, steps = [], condition, reason } = reading;
  const actions = kind === 'step' || kind === 'declaration' ? list(actionWords(reading)) : '';
  const why = kind === 'text' || kind === 'unreached' ? reason : undefined;
  const details = [actions, condition, why].filter(Boolean).join(', ');
  const runs = nodes ? ` Nodes: ${firstOf(nodes, MAX_NODES)}.` : steps.length > 1 ? ` It runs ${steps.length} times.` : '';
  return `Line ${line} ${READINGS[kind]}${details && `: ${details}`}.${runs}`;
}
