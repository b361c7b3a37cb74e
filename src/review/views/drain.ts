import { describeIntolerable } from '../../advice/tolerations.js';
import { counts } from '../../model/decision.js';
import { detailSections } from '../../report/maintenance/drain-details.js';
import { describeDrain, drainableVerdict, RESULT_STYLES } from '../../report/maintenance/drainable.js';
import { describeHarm } from '../../report/maintenance/harms.js';
import { clusterRemarks, paragraphLines } from '../../report/maintenance/layout.js';
import { hanging } from '../../report/text/frame.js';
import { joinSections, type Line } from '../../report/text/paint.js';
import { thoroughAnswer } from '../drains.js';
import type { DrainScreen, State } from '../state.js';
import { scrollingPane } from './row.js';

/** The verdict on draining these nodes together, with its harms, pods and advice. */
export function drainLines(state: State, nodes: readonly string[]): Line[] {
  const { columns } = state.size;
  const answer = thoroughAnswer(state, nodes) ?? { why: 'Simulating all scenarios of this drain ...' };
  if ('why' in answer) return hanging('', answer.why, columns, 2);
  const drain = answer.nodes[0]!;
  // `detailSections` has the notes only of a drain that is not safe.
  const harms = drain.result === 'safe' ? drain.harms : drain.harms.filter(counts);
  return joinSections([
    [
      ...hanging('', drainableVerdict([drain]), columns, 2, 'bold'),
      ...harms.flatMap((harm) => {
        const text = [describeHarm(harm), describeIntolerable([harm])].filter(Boolean).join('; ');
        return hanging(`  ${counts(harm) ? harm.result : 'note'}: `, text, columns, 4, RESULT_STYLES[harm.result]);
      }),
      ...(drain.jobs.length > 0 ? hanging('  ', describeDrain({ ...drain, harms: [] }, Infinity), columns, 4) : []),
    ],
    ...detailSections(drain, answer.details.get(drain.name)!, columns),
    paragraphLines(clusterRemarks(answer, Infinity), columns),
  ]);
}

export const view = (state: State, { nodes, top }: DrainScreen): Line[] =>
  scrollingPane(state, nodes.length > 1 ? `${nodes.length} nodes as one wave` : nodes[0]!, drainLines(state, nodes), top);
