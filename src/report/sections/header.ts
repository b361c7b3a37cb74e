import { approximateDuration } from '../../model/duration.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { hanging } from '../text/frame.js';
import { factsOf } from './facts.js';
import { type Line, line } from '../text/paint.js';
import { clock, firstClauses, formatSpanRange, onTheClock, zoneOf } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';
import { plural, firstOf } from '../../model/list.js';
import { planSummary } from './plan-summary.js';
import { wrap } from '../text/wrap.js';

/** How many inferred facts, plan rows, and defaults or unknowns are printed. The rest are counted. */
const INFERRED = 10;
const ROWS = 6;
const FACTS = 4;
/** How many files of the cluster the short and the full header name. */
const FILES = 3;
const ALL_FILES = 20;

/**
 * The title of a plan, and how the plan and the cluster were interpreted. Facts in `printed` were printed for an earlier plan and are
 * skipped; new ones are added to it.
 */
export function header(
  timeline: Timeline,
  believed: Report['believed'],
  columns: number,
  withRows: boolean,
  printed: Set<string> = new Set(),
): Line[] {
  const { cluster, premises, assumptions, varied, scope } = timeline;
  const notes = [startNote(timeline), ...(approximate(timeline) ? ['~ marks an estimate'] : [])];
  const own = believed.filter((one) => one.cluster === cluster).flatMap(({ beliefs }) => beliefs.map(({ text }) => text));
  const isNew = (...parts: readonly string[]): boolean => {
    const key = JSON.stringify([cluster, ...parts]);
    if (printed.has(key)) return false;
    printed.add(key);
    return true;
  };
  const beliefs = [...new Set([...own, ...premises.map(({ text }) => text)])].filter((text) => isNew(text));
  const defaults = assumptions.filter(({ byDefault, fact, assumed }) => byDefault && isNew(fact, assumed));
  const unknowns = varied.map(({ what, kind, values }) => ({ fact: what, remark: kind === 'timing' ? '' : ` (${values.length})` }));
  return [
    ...planTitle(timeline, columns, ALL_FILES),
    ...(withRows ? rows(timeline, columns) : []),
    ...inferredFactLines(beliefs, columns),
    ...factLines('defaults: ', factsOf(defaults.map(({ fact, assumed, why }) => ({ fact, remark: ` = ${assumed} (${why})` }))), columns),
    ...factLines(scope.exhaustive ? 'unknown, all values simulated: ' : 'unknown, values sampled: ', factsOf(unknowns), columns),
    ...wrap(notes.join('; '), columns).map((text) => line(text)),
  ];
}

/** The plan, its cluster, their size and the duration. */
export function planSentence(timeline: Timeline): string {
  const { plan, cluster, nodes, assumed } = timeline;
  if (assumed) return `Plan ${plan}: ${counted(timeline)}`;
  return `Plan ${plan} on ${cluster}: ${counted(timeline)}, ${plural(nodes, 'node')}, ${length(timeline)}`;
}

/** That sentence, the files of the cluster, and the defaults that the steps use. */
export function planTitle(timeline: Timeline, columns: number, maxFiles: number = FILES): Line[] {
  const { clusterFiles = [], defaults, assumed } = timeline;
  const assumption = assumed ? hanging('Assumed: ', assumed.description, columns, 2) : [];
  const files = clusterFiles.length > 0 ? hanging('Cluster from ', firstOf(clusterFiles, maxFiles), columns, 2) : [];
  const invocation = defaults ? hanging('Linted with its defaults: ', defaults.join(' '), columns, 2) : [];
  return [...wrap(planSentence(timeline), columns).map((text) => line(text, 'bold')), ...files, ...assumption, ...invocation];
}

/** How each row of the plan was understood. */
function rows(timeline: Timeline, columns: number): Line[] {
  const all = planSummary(timeline);
  const shown = all.slice(0, ROWS);
  return [
    ...shown.flatMap(({ ids, means }, i) => hanging(i === 0 ? 'plan: ' : '      ', `${ids}: ${means}`, columns, 8)),
    ...(all.length > ROWS ? [line(`      and ${all.length - ROWS} more: premortem simulate lists every step`)] : []),
  ];
}

const factLines = (lead: string, facts: readonly string[], columns: number, most = FACTS): Line[] =>
  facts.length === 0 ? [] : hanging(lead, firstClauses(facts, most), columns, 6);

/** The lines that list what was inferred from the input. */
export const inferredFactLines = (texts: readonly string[], columns: number): Line[] =>
  factLines('inferred: ', [...new Set(texts)], columns, INFERRED);

function length({ duration, window, stuck }: Timeline): string {
  // A plan that blocks in the likely scenario has no duration.
  if (stuck && stuck.certainty !== 'possible') {
    const room = window?.duration === undefined ? '' : `, ${approximateDuration(window.duration)} window`;
    const since = `${formatOffset(stuck.since)}${onTheClock(window, stuck.since, stuck.since)}`;
    return `${stuck.failed ? `stops at ${since}, where ${stuck.step} fails` : `blocked indefinitely at ${stuck.step}, from ${since}`}${room}`;
  }
  const { least, likely, most } = duration;
  const range = formatSpanRange(least, most);
  const expected = `about ${approximateDuration(likely)}${range === undefined ? '' : ` (${range})`}`;
  if (window?.duration === undefined) return expected;
  const over = likely - window.duration;
  return over <= 0
    ? `${expected} of a ${approximateDuration(window.duration)} window`
    : `${expected}, ${approximateDuration(over)} more than its ${approximateDuration(window.duration)} window`;
}

/** The number of steps, and of actions if that is larger. Equivalent batches are simulated once but all counted. */
function counted({ steps, stuck, coverage }: Timeline): string {
  const all = steps.reduce((sum, { rounds = 1 }) => sum + rounds, 0);
  if (coverage) return `${plural(coverage.total, 'step')}${all > coverage.total ? ` (${all} actions simulated)` : ''}`;
  // Steps after a blocked one never start and are not counted.
  const begun = stuck && stuck.certainty !== 'possible' ? ' started' : '';
  return `${plural(steps.length, 'step')}${begun}${all > steps.length ? ` (${all} with every batch)` : ''}`;
}

function startNote({ window }: Timeline): string {
  const times = 'T+ is the time since the plan started';
  if (window?.start === undefined) return times;
  const at = clock(window, 0);
  const zone = zoneOf(window.start, window.zone);
  const day = /^\d{4}-\d{2}-\d{2}/.exec(window.start)?.[0];
  const begin = at === undefined ? window.start : [at, zone, day && `on ${day}`].filter(Boolean).join(' ');
  return `the plan starts at ${begin}; ${times}`;
}

const approximate = ({ lanes, impacts }: Timeline): boolean =>
  [...lanes, ...impacts].some(({ nodes, exact }) => !exact || !Number.isInteger(nodes));
