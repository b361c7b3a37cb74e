/** The harms that any drain of the plan's nodes has too, one line each. */
import type { Consequence } from '../../engine/decision/consequences.js';
import type { Timeline } from '../../model/timeline.js';
import { briefClause } from '../../model/wording.js';
import { type Sources, suggestedCommand } from '../reporter.js';
import { hanging, labelledCommand } from '../text/frame.js';
import type { Line } from '../text/paint.js';

const STANDING_TITLE = 'Any drain of these nodes does this too';

/** A row leaves out the explanation that does not fit. */
function rowOf({ text, severity }: Consequence, columns: number): Line[] {
  const mark = severity === 'error' ? ' (error)' : '';
  const whole = hanging('  ', text + mark, columns, 6);
  return whole.length === 1 || severity === 'error' ? whole : hanging('  ', briefClause(text), columns, 6);
}

/** A review of the cluster alone stages the remedies, and saves tolerations for what is left. */
const standingCommand = ({ clusterFiles }: Timeline, sources: Sources): string => suggestedCommand('review', sources, clusterFiles);

export function standingSection(
  risks: readonly Consequence[],
  timeline: Timeline | undefined,
  sources: Sources,
  columns: number,
  most = Infinity,
): Line[] {
  if (risks.length === 0 || !timeline) return [];
  const shown = risks.slice(0, most);
  const more = risks.length > shown.length ? ` (${shown.length} of ${risks.length} standing risks)` : '';
  return [
    ...hanging('', `${STANDING_TITLE}${more}:`, columns, 2, 'bold'),
    ...shown.flatMap((risk) => rowOf(risk, columns)),
    ...labelledCommand('  Fix or tolerate it for all plans:', standingCommand(timeline, sources), columns),
  ];
}
