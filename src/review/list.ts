import { type ReportedFinding, SEVERITY_RANK } from '../model/finding.js';
import { memoize } from '../model/memoize.js';
import type { Listing } from './state.js';
import type { Subject } from './subject.js';

/** A row of the list: the index of a finding, indented if it is a cause of the outage above. */
export interface Item {
  readonly index: number;
  readonly depth: 0 | 1;
  /** The notes on missing data that the row stands for, if they are several. */
  readonly missing?: readonly ReportedFinding[];
}

/** The sorted and filtered findings of one plan. Cached for each subject and listing. */
export function itemsOf(subject: Subject, { order, query, least }: Listing, timeline?: number): readonly Item[] {
  const known = lists(subject);
  const key = JSON.stringify([order, query, least, timeline]);
  // Typing a query adds a cache entry for each letter.
  if (known.size > 8 && !known.has(key)) known.clear();
  return known.getOrInsertComputed(key, () => {
    const items = compute(subject, { order, query, least }, timeline);
    return timeline === undefined || query !== '' ? items : withOneRowForMissingData(items, subject.report.findings);
  });
}

function withOneRowForMissingData(items: readonly Item[], findings: readonly ReportedFinding[]): readonly Item[] {
  const isMissing = ({ index }: Item): boolean => findings[index]!.missing !== undefined && findings[index]!.severity === 'info';
  const notes = items.filter(isMissing);
  if (notes.length < 2) return items;
  return [...items.filter((item) => !isMissing(item)), { ...notes[0]!, missing: notes.map(({ index }) => findings[index]!) }];
}

/** The words of a query, in lower case. */
export const searchWords = (query: string): string[] => query.toLowerCase().match(/\S+/g) ?? [];

const lists = memoize((_: Subject) => new Map<string, readonly Item[]>());
const haystacks = memoize(({ report, simulated }: Subject) => report.findings.map((finding) => haystack(finding, simulated.length > 1)));

function compute(subject: Subject, { order, query, least }: Listing, timeline: number | undefined): Item[] {
  const { findings, timelines } = subject.report;
  const about = timeline === undefined || timelines.length < 2 ? undefined : timelines[timeline];
  const isAbout = ({ plan, cluster }: ReportedFinding): boolean =>
    about === undefined || ((plan ?? about.plan) === about.plan && (cluster ?? about.cluster) === about.cluster);
  const words = searchWords(query);
  const passes = (index: number): boolean =>
    isAbout(findings[index]!) &&
    // A search also finds those that another finding stands for.
    (words.length > 0 || findings[index]!.sameCauseAs === undefined) &&
    SEVERITY_RANK[findings[index]!.severity] >= SEVERITY_RANK[least] &&
    words.every((word) => haystacks(subject)[index]!.includes(word));
  const all = [...findings.keys()].filter(passes);
  if (order === 'severity') return nested(findings, all);
  const keys = all.map((index) => ({ index, key: keyOf(subject, findings[index]!, order) }));
  return keys.sort((a, b) => compare(a.key, b.key) || a.index - b.index).map(({ index }) => ({ index, depth: 0 }));
}

/** Each outage with its causes below it. A cause whose outages are filtered out is not indented. */
function nested(findings: readonly ReportedFinding[], all: readonly number[]): Item[] {
  const listed = new Set(all);
  const below = new Map<number, number[]>();
  const roots: number[] = [];
  for (const index of all) {
    const outage = findings[index]!.causeOf?.find((one) => one !== index && listed.has(one) && !findings[one]!.causeOf?.length);
    if (outage === undefined) roots.push(index);
    else below.set(outage, [...(below.get(outage) ?? []), index]);
  }
  return roots.flatMap((index): Item[] => [
    { index, depth: 0 },
    ...(below.get(index) ?? []).map((cause): Item => ({ index: cause, depth: 1 })),
  ]);
}

function keyOf({ report }: Subject, finding: ReportedFinding, order: Listing['order']): readonly (string | number)[] {
  const { rule, steps, evidence, plan, cluster } = finding;
  if (order === 'rule') return [rule];
  if (order === 'step') {
    const timeline = report.timelines.find((one) => one.plan === plan && one.cluster === cluster) ?? report.timelines[0];
    const at = steps?.[0] === undefined ? -1 : (timeline?.steps.findIndex(({ step }) => step.id === steps[0]) ?? -1);
    return [at < 0 ? Number.MAX_SAFE_INTEGER : at];
  }
  const { file, pointer } = evidence[0].place;
  return [file, ...pointer.split('/').map((part) => (/^\d+$/.test(part) ? Number(part) : part))];
}

function compare(a: readonly (string | number)[], b: readonly (string | number)[]): number {
  for (let i = 0; i < Math.min(a.length, b.length); i++) {
    const [x, y] = [a[i]!, b[i]!];
    if (x === y) continue;
    return typeof x === 'number' && typeof y === 'number' ? x - y : String(x) < String(y) ? -1 : 1;
  }
  return a.length - b.length;
}

const haystack = ({ severity, rule, message, steps, evidence, plan, cluster }: ReportedFinding, several: boolean): string =>
  [severity, rule, message, ...(steps ?? []), evidence[0].place.file, ...(several ? [plan ?? '', cluster ?? ''] : [])]
    .join('\n')
    .toLowerCase();
