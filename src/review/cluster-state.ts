import { briefStepName } from '../report/findings/readable-names.js';
import { impactRows } from '../report/simulation/active-impacts.js';
import { assess } from '../report/simulation/assessment.js';
import { NAMED_TARGETS, OFFSETS } from '../report/simulation/impact-text.js';
import { rowLines } from '../report/simulation/rows.js';
import { NAMED_HOSTS, stateRows, stateTitle } from '../report/simulation/state.js';
import type { Line } from '../report/text/paint.js';
import type { Subject } from './subject.js';

/** The impacts at a moment of a timeline, then the state of the cluster. */
export function clusterStateLines({ report, sources, stateAt }: Subject, index: number, at: number, columns: number): Line[] {
  const timeline = report.timelines[index]!;
  const state = stateAt(index, at);
  const rows = [...impactRows(assess(report, timeline), at, OFFSETS, NAMED_TARGETS), ...stateRows(state, OFFSETS, sources, NAMED_HOSTS)];
  return [
    ...stateTitle({ ...state, steps: state.steps.map((id) => briefStepName(id, timeline)) }, timeline, columns),
    ...rowLines(rows, columns, 2),
  ];
}
