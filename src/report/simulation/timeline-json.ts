import type { Place } from '../../model/place.js';
import type { PropertyResult } from '../../model/procedure.js';
import type { Cause, Counterfactual, Impact, Pivot, Timeline } from '../../model/timeline.js';
import { stepPodsJson } from '../sections/step-pods.js';
import { answersJson, seconds, secondsOrNull } from './answers-json.js';
import type { Sources } from '../reporter.js';
import { countSteps } from '../../model/coverage.js';
import type { Suppressed } from '../../model/suppression.js';

/** A location in JSON: 1-based, with columns in UTF-16 code units and an exclusive end. */
export function locationJson(place: Place, sources: Sources): Record<string, unknown> {
  const { file, line, column, endLine, endColumn, inQuote } = sources.locate(place);
  // A column behind a mask is not exact, so the range takes in the rest of the line.
  if (inQuote) return { file, line, column, endLine: endLine + 1, endColumn: 1 };
  return { file, line, column, endLine, endColumn };
}

/** A timeline as `simulate` prints it: seconds from the start of the plan, `null` where nothing ends it, keys in a fixed order. */
export function timelineJson(timeline: Timeline, sources: Sources, suppressed: readonly Suppressed[] = []): Record<string, unknown> {
  const { duration, window, steps, lanes, impacts, counterfactuals, pivots, assumptions, premises, varied, scope, stuck } = timeline;
  return {
    version: 1,
    plan: timeline.plan,
    cluster: timeline.cluster,
    clusterFiles: timeline.clusterFiles,
    assumedCluster: timeline.assumed?.description,
    defaults: timeline.defaults,
    nodes: timeline.nodes,
    duration: { least: seconds(duration.least), likely: seconds(duration.likely), most: seconds(duration.most) },
    window: window && { start: window.start, duration: window.duration && seconds(window.duration), zone: window.zone },
    stepCounts: countSteps([timeline], suppressed),
    ...(timeline.coverage?.rows && { commandRows: timeline.coverage.rows }),
    ...(timeline.coverage?.lines && { runbookLines: timeline.coverage.lines.map(({ statable: _, ...line }) => line) }),
    properties: timeline.properties?.map((one) => propertyJson(one, sources)),
    steps: steps.map(({ id, action, from, to, nodes: names, nodeCount }) => ({
      id,
      action,
      from: seconds(from),
      to: seconds(to),
      nodes: names,
      nodeCount,
    })),
    lanes: lanes.map(({ class: key, label, nodes: count, exact }) => ({ class: key, label, nodes: count, exact })),
    impacts: impacts.map((impact) => impactJson(impact, sources)),
    initialOutages: timeline.initialOutages?.map(({ kind, fraction, certainty }) => ({ kind, fraction, certainty })),
    pods: timeline.pods?.map(stepPodsJson),
    counterfactuals: counterfactuals.map(counterfactualJson),
    pivots: pivots.map((pivot) => pivotJson(pivot, sources)),
    assumptions: assumptions.map(({ fact, assumed, why, place, explored, byDefault }) => ({
      fact,
      assumed,
      why,
      explored,
      byDefault: byDefault === true,
      location: locationJson(place, sources),
    })),
    premises: premises.map(({ text, places }) => ({ text, locations: places.map((place) => locationJson(place, sources)) })),
    varied: varied.map(({ what, values, kind }) => ({ what, kind, values })),
    answers: timeline.answers && answersJson(timeline.answers),
    scope: {
      assignments: scope.assignments,
      timings: scope.timings,
      exhaustive: scope.exhaustive,
      runs: scope.runs,
      unknowns: scope.unknowns,
      ranges: scope.ranges,
      factorised: scope.factorised,
      bound: scope.bound,
      seed: scope.seed,
      changes: scope.changes,
    },
    earlyEnds: timeline.earlyEnds?.map(({ step, cause, at, certainty, cordoned = [], place }) => ({
      step,
      cause,
      at: seconds(at),
      certainty,
      cordoned,
      location: locationJson(place, sources),
    })),
    stuck: stuck && {
      step: stuck.step,
      gate: stuck.gate,
      why: stuck.why,
      since: seconds(stuck.since),
      certainty: stuck.certainty,
      failed: stuck.failed,
      location: locationJson(stuck.place, sources),
    },
  };
}

function propertyJson(one: PropertyResult, sources: Sources): Record<string, unknown> {
  const { property, result } = one;
  return { property, result, location: one.result === 'holds' ? undefined : locationJson(one.place, sources) };
}

function impactJson(impact: Impact, sources: Sources): Record<string, unknown> {
  const { kind, target, nodes, share, exact, from, to, fraction, asks, alone, afterRetries, pinned, certainty, worst, cause } = impact;
  return {
    kind,
    target,
    nodes,
    share,
    exact,
    class: impact.class,
    names: impact.names,
    owners: impact.owners,
    from: seconds(from),
    to: secondsOrNull(to),
    fraction,
    asks,
    alone,
    afterRetries: afterRetries && { least: afterRetries.least, most: afterRetries.most },
    pinned,
    certainty,
    worst: { from: seconds(worst.from), to: secondsOrNull(worst.to), fraction: worst.fraction, when: worst.when },
    endedBy: impact.endedBy,
    covered: impact.covered,
    audience: impact.audience,
    assumes: impact.assumes,
    cause: cause.map((link) => causeJson(link, sources)),
  };
}

function causeJson({ at, event, place, hazard }: Cause, sources: Sources): Record<string, unknown> {
  return { at: seconds(at), event, hazard, location: locationJson(place, sources) };
}

function counterfactualJson(counterfactual: Counterfactual): Record<string, unknown> {
  const { change, kind, role, who, helps, removes, shortens, leaves, remains, fits, adds, worsens, stalls } = counterfactual;
  return {
    change,
    kind,
    role,
    who,
    helps,
    removes,
    shortens,
    leaves,
    remains: Object.fromEntries(Object.entries(remains).map(([name, ms]) => [name, secondsOrNull(ms)])),
    fits,
    adds: seconds(adds),
    worsens,
    stalls,
    compared: counterfactual.compared,
    cost: counterfactual.cost,
    commands: counterfactual.commands,
  };
}

function pivotJson({ fact, place, assumed, values, collect, sampled }: Pivot, sources: Sources): Record<string, unknown> {
  return {
    fact,
    assumed,
    values: values.map(({ value, worst, error }) => ({ value, worst: secondsOrNull(worst), error })),
    collect,
    sampled,
    location: locationJson(place, sources),
  };
}
