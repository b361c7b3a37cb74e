/** For each line of a plan: what it was taken for, on which nodes, and what it causes. */
import { namesInventedObject } from '../../model/assumed-cluster.js';
import { uniqueBy } from '../../model/collections.js';
import { escape } from '../../model/escape.js';
import { plural } from '../../model/list.js';
import { placeKey } from '../../model/place.js';
import { lineKey, type LineReading } from '../../model/reading.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { severalClusters } from '../findings/description.js';
import { belongs } from '../findings/grouping.js';
import { effectsIn, type LineEffect, placesBehind } from '../findings/items.js';
import { describeReading } from '../findings/margin.js';
import { withReadableNames } from '../findings/readable-names.js';
import type { Sources } from '../reporter.js';
import { capitalized } from '../sections/mistakes.js';
import type { LintedDocument } from './annotations.js';

export interface Hover {
  readonly file: string;
  readonly line: number;
  readonly endLine: number;
  /** Plain text. */
  readonly text: string;
}

interface Effects {
  readonly file: string;
  readonly line: number;
  readonly texts: string[];
}

/** The project's own limit, so that a hover fits a window. */
const MAX_EFFECTS = 8;

/** A YAML plan has no readings, because each of its steps is what it says. */
function readingsOfSteps({ steps }: Timeline, { locate }: Sources): LineReading[] {
  return [...Map.groupBy(steps, ({ step }) => placeKey(step.at)).values()].map((same) => {
    const { file, line } = locate(same[0]!.step.at);
    const nodes = [...new Set(same.flatMap((one) => one.nodes))];
    const actions = [...new Set(same.map(({ action }) => action))];
    return { file, line, status: 'read', reading: 'step', actions, steps: same.map(({ id }) => id), ...(nodes.length > 0 && { nodes }) };
  });
}

/** The last line of each step, by its first. */
function endsOf({ steps }: Timeline, { locate }: Sources): Map<string, number> {
  const locations = steps.map(({ step }) => locate(step.at));
  return new Map(locations.map((at) => [lineKey(at), at.endColumn === 1 ? Math.max(at.line, at.endLine - 1) : at.endLine]));
}

/** The sentences of the findings that each line leads to. Outages and mistakes come before the causes in the cluster. */
function effectsByLine(report: Report, timeline: Timeline, { locate }: Sources): Map<string, Effects> {
  const own = effectsIn(report).filter(({ finding }) => belongs(finding, timeline));
  const isCause = ({ finding }: LineEffect): number => Number(finding.causeOf !== undefined && finding.impacts === undefined);
  const byLine = new Map<string, Effects>();
  for (const { finding, lead } of own.toSorted((a, b) => isCause(a) - isCause(b))) {
    const { message, mistake } = finding;
    const texts = [message, ...(mistake?.consequences ?? []).map(({ text }) => text)].map((text) => lead + capitalized(text));
    const places = [...(mistake ? [mistake.place] : []), ...placesBehind(finding, timeline)];
    for (const at of uniqueBy(places.map(locate), lineKey))
      byLine.getOrInsertComputed(lineKey(at), () => ({ ...at, texts: [] })).texts.push(...texts);
  }
  return byLine;
}

/** The names of invented nodes would mean nothing to the user. */
function sentenceOf(reading: LineReading): string {
  const { nodes = [] } = reading;
  const invented = nodes.filter((name) => namesInventedObject(name)).length;
  if (invented === 0) return describeReading(reading);
  const named = nodes.filter((name) => !namesInventedObject(name));
  return describeReading({ ...reading, nodes: [...named, `${plural(invented, 'node')} of the assumed cluster`] });
}

function listOf(effects: readonly string[]): string[] {
  const distinct = [...new Set(effects)];
  const more = distinct.length > MAX_EFFECTS ? [`and ${distinct.length - MAX_EFFECTS} more`] : [];
  return [...distinct.slice(0, MAX_EFFECTS), ...more].map((text) => `- ${text}`);
}

function hoversOn(timeline: Timeline, report: Report, { sources, ownFiles }: LintedDocument): Hover[] {
  const effects = effectsByLine(report, timeline, sources);
  const ends = endsOf(timeline, sources);
  const heading = severalClusters(report.timelines) ? [`On ${timeline.cluster}:`] : [];
  const covered = new Set<string>();
  function hoverAt(file: string, line: number, sentence: string): Hover {
    const endLine = ends.get(lineKey({ file, line })) ?? line;
    const keys = Array.from({ length: endLine - line + 1 }, (_, offset) => lineKey({ file, line: line + offset }));
    for (const key of keys) covered.add(key);
    const listed = listOf(keys.flatMap((key) => effects.get(key)?.texts ?? []));
    return { file, line, endLine, text: [...heading, sentence, ...listed].map(escape).join('\n') };
  }
  const readings = timeline.coverage?.lines ?? readingsOfSteps(timeline, sources);
  const ofReadings = readings.map((reading) => hoverAt(reading.file, reading.line, sentenceOf(reading)));
  // A line such as `hosts: all` is no step, and can still be to blame.
  const others = [...effects.values()].filter((at) => ownFiles.has(at.file) && !covered.has(lineKey(at)));
  return [...ofReadings, ...others.map(({ file, line }) => hoverAt(file, line, `Line ${line} leads to:`))];
}

export function hoversOf(document: LintedDocument): Hover[] {
  const report = withReadableNames(document.report);
  return report.timelines.filter(({ planFile }) => planFile === document.file).flatMap((timeline) => hoversOn(timeline, report, document));
}
