/** The reading of a line as one word, for the margin of a runbook's text. */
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
