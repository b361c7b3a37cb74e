/** How old the files of a cluster are, by their own content. The time of a file changes with every checkout. */
import { memoize } from '../../model/memoize.js';
import type { ClusterInput } from '../../model/timeline.js';
import { isRecord, recordAt } from '../../model/values.js';
import type { Parsed } from '../read/fragment.js';
import { isSnapshot } from '../read/kubectl/snapshot.js';

const DAY = 86_400_000;

const listAt = (value: unknown, key: string): readonly unknown[] => (isRecord(value) && Array.isArray(value[key]) ? value[key] : []);

const sortedDays = (times: readonly unknown[]): string[] =>
  times
    .flatMap((time) => /^\d{4}-\d{2}-\d{2}/.exec(typeof time === 'string' ? time : '')?.[0] ?? [])
    .filter((day) => !Number.isNaN(Date.parse(day)))
    .sort();

function heartbeatsIn(document: unknown): unknown[] {
  const nodes = [document, ...listAt(document, 'items')].filter(isRecord).filter(({ kind }) => kind === 'Node');
  const conditions = nodes.flatMap(({ status }) => listAt(status, 'conditions')).filter(isRecord);
  return conditions.map(({ lastHeartbeatTime }) => lastHeartbeatTime);
}

const dateOf = memoize(({ documents }: Parsed): Pick<NonNullable<ClusterInput['age']>, 'basis' | 'day'> | undefined => {
  const [collected] = sortedDays(documents.filter(isSnapshot).map(({ collectedAt }) => collectedAt));
  if (collected) return { basis: 'collected', day: collected };
  const heartbeat = sortedDays(documents.flatMap(heartbeatsIn)).at(-1);
  if (heartbeat) return { basis: 'heartbeat', day: heartbeat };
  const entries = documents.filter(isRecord).flatMap((document) => Object.values(recordAt(document, 'spec.provenance') ?? {}));
  const [observed] = sortedDays(entries.filter(isRecord).map((entry) => entry.observed));
  return observed ? { basis: 'observed', day: observed } : undefined;
});

const byFile = memoize((parsed: readonly Parsed[]) => new Map(parsed.map((one) => [one.file, one])));

/** These files with their age on the day `today`. */
export const withAges = (files: readonly string[], parsed: readonly Parsed[], today: string): ClusterInput[] =>
  files.map((file) => {
    const content = byFile(parsed).get(file);
    const date = content && dateOf(content);
    return date ? { file, age: { ...date, days: Math.round((Date.parse(today) - Date.parse(date.day)) / DAY) } } : { file };
  });
