import { briefStepName } from '../report/findings/readable-names.js';
import type { Finding } from '../model/finding.js';
import type { Timeline } from '../model/timeline.js';
import { present } from '../report/text/escape.js';
import type { OutageWithCauses } from '../report/findings/grouping.js';
import { describeActiveImpact } from '../report/simulation/impact-text.js';
import { placesAlone, placesOf } from '../report/findings/places.js';
import { describeOutage, describeFinding } from '../report/findings/description.js';
import { endOf, interval } from '../report/text/phrases.js';
import { formatOffset } from '../model/offset.js';
import { asQuoted } from '../report/reporter.js';
import type { Subject } from './subject.js';

/** A finding as sentences for a screen reader. Source lines are quoted instead of marked with carets. */
export function spokenFinding(
  finding: Finding,
  one: OutageWithCauses | undefined,
  timeline: Timeline | undefined,
  { sources }: Subject,
): string[] {
  const said = one ? describeOutage(one, timeline, true) : describeFinding(finding);
  const { spots, besides } = one ? placesOf(one, timeline, { marks: new Set() }, sources) : placesAlone(finding, sources);
  const places = spots.map(({ location, labels }) => {
    const { file, line, column, endLine, endColumn } = asQuoted(location);
    const text = sources.line(file, line);
    const stands = text === undefined ? '' : text.slice(column - 1, endLine > line ? undefined : endColumn - 1).trim();
    const words = labels.map((label) => `${label.text}${label.rules.map((rule) => ` [${rule}]`).join('')}`).join('; ');
    return `${file} line ${line}${stands === '' ? '' : `, ${present(stands, 0)}`}${words === '' ? '' : `: ${words}`}`;
  });
  return [
    `${finding.severity}: ${said.headline} [${finding.rule}]`,
    ...(said.sure === undefined ? [] : [said.sure]),
    ...said.notes,
    ...(places.length === 0 ? [] : ['WHERE', ...places.map((text) => `- ${text}`)]),
    ...besides,
    // The fixes of an outage are listed separately, below it.
    ...(one ? [] : said.fixes.map((text) => `fix: ${text}`)),
  ];
}

/** A timeline as sentences in chronological order: the start of each step, and each impact with its end. */
export function spokenTimeline(timeline: Timeline): string[] {
  const { steps, impacts } = timeline;
  const begun = steps.map(({ id, step, from, to }) => ({
    at: from,
    rank: 0,
    text: `${briefStepName(id, timeline)} begins (${step.action}), until ${formatOffset(to)}`,
  }));
  const hit = impacts
    .filter(({ covered }) => !covered)
    .map((impact) => {
      const { from, to, certainty, class: shared } = impact;
      const via = shared.kubeProxyBackend ?? shared.kubeletBackend;
      const until = interval(from, to, endOf(impact))
        .replace(`${formatOffset(from)} `, '')
        .replace(/^to /, 'until ');
      const words = `${describeActiveImpact(impact)}${via === undefined ? '' : `, for nodes connected through ${via}`}`;
      return { at: from, rank: 1, text: `${words}, ${until}${certainty === 'possible' ? ', possible' : ''}` };
    });
  return [...begun, ...hit].toSorted((a, b) => a.at - b.at || a.rank - b.rank).map(({ at, text }) => `${formatOffset(at)} ${text}`);
}
