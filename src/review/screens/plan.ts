import { briefStepName } from '../../report/findings/readable-names.js';
import type { Timeline, TimelineStep } from '../../model/timeline.js';
import { assess } from '../../report/simulation/assessment.js';
import { cardLines } from '../../report/simulation/card-text.js';
import { OFFSETS } from '../../report/simulation/impact-text.js';
import { paint } from '../../report/text/paint.js';
import { columnsOf } from '../../report/text/wrap.js';
import {
  bodyRows,
  type Next,
  opened,
  type PlanScreen,
  shown,
  type State,
  stay,
  type TextScreen,
  type TimelineScreen,
  withScreen,
} from '../state.js';
import { stepRows } from '../layout.js';
import { keepIn, moved } from '../scroll.js';
import { openPods } from './pods.js';
import { cardsOf, lineOfStep, planSteps } from '../views/plan.js';
import { splitOf } from '../views/timeline.js';
import { withTrials } from '../../report/sections/trials.js';

export function press(state: State, screen: PlanScreen, key: string): Next | undefined {
  const subject = shown(state);
  const timeline = subject.report.timelines[state.timeline];
  if (!timeline) return undefined;
  const steps = planSteps(timeline);
  const room = bodyRows(state.size) - stepRows(state.size);
  const step = Math.max(0, Math.min(screen.step, steps.length - 1));
  const to = key === 'J' || key === 'K' ? undefined : moved(step, key, steps.length, 10);
  if (to !== undefined) return stay(withScreen(state, planAt(state, timeline, to, screen.top)));
  switch (key) {
    case 'J':
      return stay(withScreen(state, { ...screen, top: screen.top + Math.ceil(room / 2) }));
    case 'K':
      return stay(withScreen(state, { ...screen, top: Math.max(0, screen.top - Math.ceil(room / 2)) }));
    case 'enter':
      return steps[step] === undefined ? stay(state) : opened(state, timelineAt(state, timeline, steps[step]));
    case 'P':
      return steps[step] === undefined ? stay(state) : openPods(state, timeline, steps[step]);
    case 'c':
      return steps[step] === undefined ? stay(state) : opened(state, cardScreen(state, timeline, step));
    case 'i':
      return steps[step] === undefined ? stay(state) : ask(state, `restart kube-proxy after ${steps[step].step.id}`);
    case 'm':
      return steps[step] === undefined ? stay(state) : ask(state, `move ${steps[step].step.id} after `);
    case '=':
      return steps[step] === undefined ? stay(state) : ask(state, `set steps/${steps[step].step.id}/`);
    default:
      return undefined;
  }
}

const ask = (state: State, text: string): Next => stay({ ...state, prompt: { asks: 'try', text, before: '' } });

/** The plan with a step selected, scrolled from `top` as far as needed to show it. */
export function planAt(state: State, timeline: Timeline, step: number, top = 0): PlanScreen {
  const room = bodyRows(state.size) - stepRows(state.size);
  const [first, last] = lineOfStep(shown(state), timeline, step);
  return { name: 'plan', step, top: keepIn(keepIn(top, last, room, Number.MAX_SAFE_INTEGER), first, room, Number.MAX_SAFE_INTEGER) };
}

/** The timeline at the start of a step, with its row selected. */
function timelineAt(state: State, timeline: Timeline, step: TimelineStep): TimelineScreen {
  const screen: TimelineScreen = { name: 'timeline', at: step.from, row: 0, top: 0, below: 0 };
  const { bars, above } = splitOf(state, screen, timeline);
  const row = bars.findIndex((bar) => bar.kind === 'step' && bar.batches.includes(step));
  return { ...screen, row, top: keepIn(0, row, above, bars.length) };
}

/** The whole card of a step, to read, copy or save. */
export function cardScreen(state: State, timeline: Timeline, index: number): TextScreen {
  const { report } = shown(state);
  const columns = columnsOf(state.size.columns);
  const assessment = assess(report, timeline);
  const card = cardsOf(assessment)[index]!;
  const text = withTrials(paint(cardLines(card, index, assessment, OFFSETS, columns), false), report, columns);
  return { name: 'text', title: `Card of ${briefStepName(card.step, timeline)}`, text, file: 'card.txt', top: 0 };
}
