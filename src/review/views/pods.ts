import { briefStepName } from '../../report/findings/readable-names.js';
import { memoize } from '../../model/memoize.js';
import type { StepPods } from '../../model/step-pods.js';
import type { TimelineStep } from '../../model/timeline.js';
import { firstOf, plural } from '../../model/list.js';
import { podLines, podSummary } from '../../report/sections/step-pods.js';
import { hanging } from '../../report/text/frame.js';
import { type Line, line } from '../../report/text/paint.js';
import { formatOffset } from '../../model/offset.js';
import { type PodsScreen, shown, type State } from '../state.js';
import { scrollingPane } from './row.js';

const NAMED_NODES = 5;

/** The step execution on the screen. The timeline may have become shorter since it was chosen. */
export function executionOf(state: State, { execution }: PodsScreen): TimelineStep | undefined {
  const steps = shown(state).report.timelines[state.timeline]?.steps ?? [];
  return steps[execution] ?? steps.at(-1);
}

const tables = memoize((_: StepPods) => new Map<number, Line[]>());

/** The pods of one step execution, those that need attention first. */
export function podsLines(state: State, screen: PodsScreen): Line[] {
  const step = executionOf(state, screen);
  if (!step) return [line('  no step was simulated')];
  const { columns } = state.size;
  const { id, action, nodes, nodeCount } = step;
  const where = nodes.length === nodeCount ? firstOf(nodes, NAMED_NODES) : plural(nodeCount, 'node');
  const pods = shown(state)
    .podsOf(state.timeline)
    .find((one) => one.step === id);
  const what = pods ? podSummary(pods) : 'it stops none of the pods in the input';
  const head = hanging(' ', `${action}${nodeCount > 0 ? ` ${where}` : ''}, in the likely scenario: ${what}`, columns, 2, 'bold');
  if (!pods) return head;
  const table = tables(pods).get(columns) ?? podLines(pods, columns, Infinity);
  tables(pods).set(columns, table);
  return [...head, ...table];
}

export function view(state: State, screen: PodsScreen): Line[] {
  const step = executionOf(state, screen);
  const timeline = shown(state).report.timelines[state.timeline];
  const title = step ? `${briefStepName(step.id, timeline!)}, ${formatOffset(step.from)} to ${formatOffset(step.to)}` : '';
  return scrollingPane(state, title, podsLines(state, screen), screen.top);
}
