import { backgroundUses } from '../../model/impacts/audience.js';
import { KINDS } from '../../model/impacts/kinds.js';
import { ALREADY_BROKEN, type Finding } from '../../model/finding.js';
import { alreadyBrokenSection } from '../sections/already-broken.js';
import { answers } from './answers.js';
import { worstAround } from '../../model/impacts/intervals.js';
import type { Cause, Impact, Timeline } from '../../model/timeline.js';
import { chart } from '../chart/chart.js';
import { unknownsSection } from '../sections/unknowns.js';
import { hanging, paragraph } from '../text/frame.js';
import { type Hazard, hazardsOf, warningsOf, describeHazard, withoutBatch } from './hazards.js';
import { header } from '../sections/header.js';
import { mitigationsSection } from '../sections/mitigations.js';
import { printJson } from '../formats/json.js';
import { joinSections, type Line, line, paint } from '../text/paint.js';
import type { Reporter, Sources } from '../reporter.js';
import { timelineJson } from './timeline-json.js';
import { describeStepEffect } from '../sections/plan-summary.js';
import { affectedNodeNames, lastEnd, owners } from '../findings/description.js';
import { describeScope } from '../sections/scope.js';
import { list, plural } from '../../model/list.js';
import {
  amount,
  describeNodeClass,
  conditions,
  endOf,
  interval,
  lookupsThatFail,
  nounOf,
  portion,
  describeBlockedPlan,
} from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';
import { columnsOf, wrap } from '../text/wrap.js';
import { countAndNameSteps } from '../../model/coverage.js';
import type { Suppressed } from '../../model/suppression.js';
import { coverageText } from '../sections/coverage.js';
import { tableLines } from '../text/table.js';
import { restsOnAssumption } from '../../model/impacts/certainty.js';

/** The output of `simulate`: steps, impacts with their causes, the chart, mitigations, unknown facts and scope. */
export const timelineText: Reporter = ({ timelines, believed, findings, suppressed }, sources, look) => {
  const columns = columnsOf(look.columns);
  if (timelines.length === 0) return paint([line('no plan was simulated')], look.colour);
  const printed = new Set<string>();
  const sections = timelines.flatMap((timeline) => [
    header(timeline, believed, columns, false, printed),
    alreadyBrokenSection({ broken: brokenBefore(timeline, findings) }, sources, columns),
    steps(timeline, columns),
    ...(timeline.impacts.length === 0
      ? [withoutOutage(warningsOf(findings, timeline), hazardsOf(findings, timeline), columns)]
      : outages(timeline.impacts).map((outage, i) => outageLines(outage, i, sources, columns))),
    wrong(
      hazardsOf(findings, timeline).filter(({ rule }) => rule !== ALREADY_BROKEN),
      columns,
    ),
    chart(timeline, columns, look.unicode),
    [...mitigationsSection(timeline, columns), ...answers(timeline.answers, columns), ...unknownsSection(timeline, [], sources, columns)],
    wrap(`${coverageText(countAndNameSteps([timeline], suppressed))}.`, columns).map((text) => line(text)),
    wrap(`Explored: ${describeScope(timeline.scope)}.`, columns).map((text) => line(text)),
  ]);
  return paint(joinSections(sections), look.colour);
};

function withoutOutage(warnings: readonly Hazard[], errors: readonly Hazard[], columns: number): Line[] {
  if (warnings.length === 0) return [line(errors.length === 0 ? 'no impact predicted' : 'the timeline shows no outage')];
  return [line('no outage predicted, but:'), ...warnings.flatMap((warning) => hanging('  ', describeHazard(warning), columns, 2))];
}

const brokenBefore = (timeline: Timeline, findings: readonly Finding[]): Finding[] =>
  findings.filter(({ rule, plan, cluster }) => rule === ALREADY_BROKEN && plan === timeline.plan && cluster === timeline.cluster);

/** The same for programs: one timeline is an object, several (a plan with several inventories) are a list of them. */
export function timelinesJson(
  timelines: readonly Timeline[],
  sources: Sources,
  more: readonly Record<string, unknown>[] = [],
  suppressed: readonly Suppressed[] = [],
): string {
  const values = timelines.map((timeline, i) => ({ ...timelineJson(timeline, sources, suppressed), ...more[i] }));
  return printJson(values.length === 1 ? values[0] : values);
}

function steps(timeline: Timeline, columns: number): Line[] {
  const rows = timeline.steps.map((step, i) => {
    const { id, action, nodes, nodeCount, from, to } = step;
    const who = nodeCount === 0 ? '' : nodeCount <= 4 && nodes.length === nodeCount ? ` ${list(nodes)}` : ` ${plural(nodeCount, 'node')}`;
    return { cells: [`${i + 1}`, `${formatOffset(from)} to ${formatOffset(to)}`, `${id}: ${action}${who}: ${describeStepEffect(step)}`] };
  });
  return [
    line('STEPS', 'bold'),
    ...tableLines({ columns: [{ isRight: true }, {}, { overflow: 'wrap' }], rows }, { width: columns, indent: 2 }),
    ...held(timeline, columns),
  ];
}

/** What a timeline cannot show, and what would make it read as safe. */
const wrong = (hazards: readonly Hazard[], columns: number): Line[] =>
  hazards.length === 0
    ? []
    : [
        line('PROBLEMS FOUND BY RULES, NOT SIMULATED', 'bold'),
        ...hazards.flatMap((hazard) =>
          hanging('  ', `${list([...new Set(hazard.steps.map(withoutBatch))])}: ${describeHazard(hazard)}`, columns, 2),
        ),
      ];

/** The gate behind which nothing is done any more. */
const held = ({ stuck }: Timeline, columns: number): Line[] =>
  stuck ? hanging('  ', describeBlockedPlan(stuck, formatOffset(stuck.since)), columns, 2) : [];

/** One outage: adjacent intervals with the same target. */
type Outage = readonly [Impact, ...Impact[]];

/** Groups impacts as `lint` does: adjacent intervals are one outage if they have the same target and are either all possible or none. */
function outages(impacts: readonly Impact[]): Outage[] {
  const open = new Map<string, [Impact, ...Impact[]]>();
  const found: [Impact, ...Impact[]][] = [];
  for (const impact of impacts) {
    const { kind, class: hit, target, certainty, covered, asks, refused } = impact;
    const key = JSON.stringify([kind, nounOf(impact), hit, target, certainty === 'possible', covered === true, asks, refused]);
    const there = open.get(key);
    if (there && impact.from <= (lastEnd(there) ?? Number.POSITIVE_INFINITY)) there.push(impact);
    else {
      const begun: [Impact, ...Impact[]] = [impact];
      open.set(key, begun);
      found.push(begun);
    }
  }
  return found;
}

/** The largest number of nodes affected at once. Empty for impacts on workloads. */
function who(outage: Outage): string[] {
  const { class: hit, nodes, exact } = outage.reduce((most, impact) => (impact.nodes > most.nodes ? impact : most));
  if (nodes === 0) return [];
  const alike = Object.keys(hit).length === 0 ? '' : ` with ${describeNodeClass(hit)}`;
  return [hit.node ?? `${amount(nodes, exact)} ${nodes === 1 && exact ? 'node' : 'nodes'}${alike}`];
}

/** The share that fails in an interval, and its certainty. */
function factsOf(impact: Impact): string[] {
  const { kind, fraction, pinned, certainty, worst, covered, mild } = impact;
  return [
    ...(fraction > 0 && kind !== 'node-not-ready'
      ? [kind === 'dns-resolution' ? lookupsThatFail(fraction, impact.afterRetries) : portion(fraction, KINDS[kind].share)]
      : []),
    ...(pinned ? [fraction > 0 ? 'flows that reuse a source port too' : 'only flows that reuse a source port'] : []),
    ...(mild ? ['likely so brief that retries cover it'] : []),
    certainty === 'possible' && worst.when !== undefined
      ? `${mild ? 'worse is possible' : 'possible'}: when ${conditions(worst)}`
      : restsOnAssumption([impact])
        ? 'rests on an assumed fact'
        : certainty,
    ...(covered ? [impact.audience ? `serves only ${backgroundUses([impact])}` : 'brief, or caught by retries'] : []),
  ];
}

function outageLines(outage: Outage, index: number, sources: Sources, columns: number): Line[] {
  const [first] = outage;
  const [from, to] = [first.from, lastEnd(outage)];
  const facts = outage.map(factsOf);
  const common = facts[0]!.filter((fact) => facts.every((own) => own.includes(fact)));
  const always = [...who(outage), ...common];
  const apart = outage.flatMap((impact, i) => {
    const own = facts[i]!.filter((fact) => !common.includes(fact));
    return own.length === 0 ? [] : [`${interval(impact.from, impact.to, endOf(impact))}: ${own.join('; ')}`];
  });
  const { endedBy } = outage.find((impact) => impact.to === to)!;
  const title = `${nounOf(first)}${first.target === undefined ? '' : ` (${first.target})`}, ${interval(from, to, endOf(first))}`;
  const causes = outage.flatMap(({ cause }) => cause);
  return [
    ...hanging(`${index + 1}  `, title, columns, 3, 'bold'),
    ...[
      ...(always.length === 0 ? [] : [always.join('; ')]),
      ...apart,
      affectedNodeNames(outage) ?? [],
      owners(outage) ?? [],
      endedBy === undefined ? [] : `ends when: ${endedBy}`,
      worseThan(outage, to) ?? [],
    ]
      .flat()
      .flatMap((text) => paragraph(text, 3, columns)),
    ...chain(causes, sources, columns),
  ];
}

/** The most severe worst case, if it differs from the likely scenario. */
function worseThan(outage: Outage, to: number | null): string | undefined {
  const length = ({ worst }: Impact) => (worst.to ?? Number.POSITIVE_INFINITY) - worst.from;
  const primary = outage.toSorted((a, b) => (length(a) === length(b) ? b.worst.fraction - a.worst.fraction : length(b) - length(a)))[0]!;
  const worst = worstAround(outage, primary);
  const deepest = Math.max(...outage.map(({ fraction }) => fraction));
  if (worst.from === outage[0].from && worst.to === to && worst.fraction === deepest) return undefined;
  const share = worst.fraction > 0 ? `, ${portion(worst.fraction, KINDS[primary.kind].share)}` : '';
  const when = primary.worst.when === undefined || primary.certainty === 'possible' ? '' : `: when ${conditions(primary.worst)}`;
  return `worst case ${interval(worst.from, worst.to, endOf(primary))}${share}${when}`;
}

function chain(links: readonly Cause[], sources: Sources, columns: number): Line[] {
  const once = new Map(links.map((link) => [JSON.stringify([link.at, link.event, link.place]), link]));
  const cause = [...once.values()].sort((a, b) => a.at - b.at);
  const width = Math.max(0, ...cause.map(({ at }) => formatOffset(at).length));
  return cause.flatMap(({ at, event, place, hazard }) => {
    const { file, line: row, column } = sources.locate(place);
    const lead = `     ${formatOffset(at).padStart(width)}  `;
    return hanging(lead, `${event}${hazard === undefined ? '' : ` [${hazard}]`} (${file}:${row}:${column})`, columns, lead.length);
  });
}
