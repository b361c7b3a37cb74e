import type { Finding } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import { chart } from '../chart/chart.js';
import { acceptanceSection } from '../sections/acceptances.js';
import { unknownsSection } from '../sections/unknowns.js';
import { CATEGORY_TITLES, entriesOf } from '../findings/category.js';
import { affectedObjects } from '../sections/affected.js';
import { gates } from '../sections/checks-before-steps.js';
import { type Group, groupsOf, isUnreadText } from '../findings/grouping.js';
import { lineStatusText } from '../sections/guesses.js';
import { inferredFactLines, header } from '../sections/header.js';
import { mitigationsSection } from '../sections/mitigations.js';
import { joinSections, type Line, line, paint } from '../text/paint.js';
import { cacheLocations, type DisplayOptions, type Reporter, type Sources } from '../reporter.js';
import type { Shown } from '../findings/places.js';
import { findingSection, outageSection } from '../sections/outage.js';
import { missingFacts } from '../sections/missing-facts.js';
import { drainSection } from '../sections/step-pods.js';
import { arrange } from '../findings/arrangement.js';
import { causeSection } from '../sections/mistakes.js';
import { propertyLines } from '../sections/properties.js';
import { questionRows, questionSection } from '../sections/questions.js';
import { standingSection } from '../sections/standing-risks.js';
import { overall, verdict } from '../sections/verdict.js';
import { columnsOf } from '../text/wrap.js';

/** The full report: inferred facts, every finding with all its locations, the chart, all mitigations, unknown facts and the verdict. */
export const verbose: Reporter = (report, given, look) => {
  const sources = cacheLocations(given);
  const columns = columnsOf(look.columns);
  const groups = groupsOf(report);
  const shown = { marks: new Set<string>(), told: new Set<string>() };
  const verdictOn = (group: Group): Line[] => verdict(group, report, columns);
  const sections = groups.flatMap((group) => [
    ...body(group, report, shown, sources, look, columns),
    ...(groups.length > 1 && group.timeline ? [verdictOn(group)] : []),
  ]);
  const { suppressed } = report.summary;
  const last = groups.length > 1 ? overall(groups, report, columns) : groups.flatMap(verdictOn);
  return paint(
    joinSections([
      ...sections,
      suppressed > 0 ? [line(`${suppressed} suppressed`, 'dim')] : [],
      missingFacts(report, columns),
      acceptanceSection(report, sources, columns),
      last,
    ]),
    look.colour,
  );
};

function body(
  group: Group,
  report: Report,
  shown: Shown & { readonly told: Set<string> },
  sources: Sources,
  look: DisplayOptions,
  columns: number,
): Line[][] {
  const { timeline, unknown } = group;
  const arrangement = arrange(report, group);
  const { causes, isLedByCause, standing, questions } = arrangement;
  const mistakes = causes.map((cause) => causeSection(cause, { sources, look, columns }));
  const isListed = (finding: Finding): boolean => isUnreadText(finding) || finding.guess !== undefined;
  const entries = entriesOf(group).filter(({ finding }) => !isListed(finding) && !causes.some(({ original }) => original === finding));
  const reading = [
    standingSection(standing, timeline, sources, columns),
    questionSection(
      questionRows(
        questions.filter((own) => own.some(isListed)),
        timeline,
        sources,
      ),
      columns,
    ),
    lineStatusText(timeline?.coverage?.lines ?? [], columns).map((text) => line(text)),
  ];
  const first = entries.filter(({ finding, outage }) => outage || finding.severity === 'error');
  const alone = (finding: Finding) => findingSection(finding, shown, sources, look, columns);
  const told = first.map(({ finding, outage: one }) =>
    one ? outageSection(one, timeline, shown, sources, look, columns) : alone(finding),
  );
  const rest = entries.filter((entry) => !first.includes(entry)).map(({ finding }) => alone(finding));
  if (timeline === undefined) {
    const loose =
      report.timelines.length > 0
        ? []
        : inferredFactLines(
            report.believed.flatMap(({ beliefs }) => beliefs.map(({ text }) => text)),
            columns,
          );
    return [loose, ...told, ...rest, ...reading];
  }
  return [
    header(timeline, report.believed, columns, true, shown.told),
    ...(isLedByCause ? mistakes : []),
    group.broken.length > 0 ? [line(`${CATEGORY_TITLES.broken}:`, 'bold'), ...group.broken.flatMap(alone)] : [],
    ...(group.broken.length > 0 && told.length > 0 ? [[line(`${CATEGORY_TITLES.impact}:`, 'bold')]] : []),
    ...told,
    ...(isLedByCause ? [] : mistakes),
    affectedObjects(timeline, columns),
    drainSection(timeline, columns, Infinity),
    timeline.impacts.length > 0 ? chart(timeline, columns, look.unicode) : [],
    [...mitigationsSection(timeline, columns), ...gates(timeline, columns, true), ...unknownsSection(timeline, unknown, sources, columns)],
    ...rest,
    ...reading,
    propertyLines(timeline, columns),
  ];
}
