import type { Finding } from '../../model/finding.js';
import { firstOf, plural } from '../../model/list.js';
import { CATEGORY_TITLES, type Category, categoryOf } from '../findings/category.js';
import { isInputError, type ReportEntry } from '../findings/grouping.js';
import { headlineImpacts } from '../findings/description.js';
import { paragraph } from '../text/frame.js';
import { type Line, line } from '../text/paint.js';
import { type Context, renderFinding, type Renderings } from './finding.js';
import { groupByRule, isSameOutage } from './similar.js';

/** Lines per plan up to which optional detail is added. */
const TARGET_LINES = 60;
/** Lines per plan up to which causes and fixes are added. Only the headings of different rules and input errors can exceed it. */
const MAX_LINES = 96;
const MAX_HEADINGS_PER_RULE = 3;
const MAX_NAMED = 4;

const LEVELS = ['grouped', 'heading', 'brief', 'full'] as const;
type Level = (typeof LEVELS)[number];

interface Item {
  readonly finding: Finding;
  /** Absent for a finding that is always grouped. */
  readonly renderings: Renderings | undefined;
  level: Level;
}

/** The printed findings of a plan, and those that are only counted below a similar one. */
export interface Layout {
  readonly sections: Line[][];
  readonly grouped: Finding[];
}

/**
 * Gives every rule a heading, then spends the remaining lines on detail, errors first. `reserved` lines belong to the rest of the report.
 */
export function layOutFindings(entries: readonly ReportEntry[], context: Context, reserved: number): Layout {
  const kinds = groupByRule(entries, context.timeline).map((similar) => itemsOf(similar, context));
  const leaders = kinds.map((items) => items[0]!);
  const repeats = kinds.flatMap((items) => items.slice(1).filter(({ renderings }) => renderings));
  const kindOf = new Map(kinds.flatMap((items) => items.map((item) => [item, items] as const)));
  let used = reserved + heightOf(sectionsOf(kinds, context));

  function expand(items: readonly Item[], level: Level, limit: number): void {
    for (const item of items) {
      const previous = item.level;
      if (LEVELS.indexOf(previous) >= LEVELS.indexOf(level)) continue;
      const before = heightOf([linesOf(kindOf.get(item)!, context)]);
      item.level = level;
      const added = heightOf([linesOf(kindOf.get(item)!, context)]) - before;
      if (used + added <= limit) used += added;
      else item.level = previous;
    }
  }

  const isError = ({ finding }: Item) => finding.severity === 'error';
  const isSpecific = ({ finding }: Item) => categoryOf(finding) !== 'advice';
  const needsExcerpt = ({ finding }: Item) => isInputError(finding) || finding.impacts !== undefined;
  expand(leaders.filter(isError), 'brief', MAX_LINES);
  expand(leaders.filter(isError).filter(needsExcerpt), 'full', MAX_LINES);
  expand(repeats.filter(isError), 'heading', MAX_LINES);
  // Warnings matter only once the errors are dealt with.
  const forWarnings = leaders.some((item) => isError(item) && !isInputError(item.finding)) ? TARGET_LINES : MAX_LINES;
  expand(leaders.filter(isSpecific), 'brief', forWarnings);
  expand(leaders, 'brief', forWarnings);
  expand(repeats.filter(isError), 'brief', MAX_LINES);
  expand(repeats, 'heading', forWarnings);
  expand(leaders.filter(isSpecific), 'full', TARGET_LINES);
  return { sections: sectionsOf(kinds, context), grouped: kinds.flatMap(groupedFindings) };
}

/** Lines that sections take, with a blank line after each. */
export const heightOf = (sections: readonly (readonly Line[])[]): number =>
  sections.reduce((sum, { length }) => sum + (length > 0 ? length + 1 : 0), 0);

function itemsOf(similar: readonly ReportEntry[], context: Context): Item[] {
  const shown: Finding[] = [];
  return similar.map((entry, i) => {
    const { finding } = entry;
    const isRepeat = (other: Finding) => other.message === finding.message || isSameOutage(other, finding, context.timeline);
    if (shown.length === MAX_HEADINGS_PER_RULE || shown.some(isRepeat)) return { finding, renderings: undefined, level: 'grouped' };
    shown.push(finding);
    return { finding, renderings: renderFinding(entry, context), level: i === 0 ? 'heading' : 'grouped' };
  });
}

function sectionsOf(kinds: readonly Item[][], context: Context): Line[][] {
  // A report on prose opens with the risks, unless an input error makes them unreliable.
  const opensWithRisks = context.timeline?.coverage?.isProse && !kinds.some((items) => isInputError(items[0]!.finding));
  const categories: readonly Category[] = opensWithRisks ? ['impact', 'advice', 'input'] : ['input', 'impact', 'advice'];
  return categories.flatMap((category) => {
    const [first, ...rest] = kinds.filter((items) => categoryOf(items[0]!.finding) === category).map((items) => linesOf(items, context));
    if (first === undefined) return [];
    return [context.timeline ? [line(`${CATEGORY_TITLES[category]}:`, 'bold'), ...first] : first, ...rest];
  });
}

const groupedFindings = (items: readonly Item[]): Finding[] =>
  items.filter(({ level, renderings }) => level === 'grouped' || !renderings).map(({ finding }) => finding);

function linesOf(items: readonly Item[], context: Context): Line[] {
  const shown = items.flatMap(({ level, renderings }) => (level === 'grouped' || !renderings ? [] : renderings[level]));
  const grouped = groupedFindings(items);
  if (grouped.length === 0) return shown;
  const subjects = [...new Set(grouped.flatMap((finding) => subjectsOf(finding, context)))];
  const count = plural(grouped.length, `similar ${grouped[0]!.severity}`);
  return [...shown, ...paragraph(`+${count}: ${firstOf(subjects, MAX_NAMED)}`, 2, context.columns)];
}

/** The objects that a finding affects, or else the message of an outage or the location of another finding. */
function subjectsOf(finding: Finding, { timeline, sources }: Context): string[] {
  const targets = headlineImpacts(finding, timeline).flatMap(({ target }) => target ?? []);
  if (targets.length > 0) return targets;
  if (finding.impacts !== undefined) return [finding.message];
  const { file, line: row } = sources.locate(finding.evidence[0].place);
  return [`${file.split('/').at(-1)}:${row}`];
}
