/** The container logs that `kubectl cluster-info dump` prints between its lists (kubectl `pkg/cmd/clusterinfo/clusterinfo_dump.go`). */
import type { Span } from './source.js';

export const LOG_START = '==== START logs for ';

/** A log with its markers. */
export interface Log extends Span {
  /** The first marker, if the text ends before the second. */
  readonly unfinished?: Span;
}

/** Another log, or a list as kubectl prints it. */
const MORE_OUTPUT = /==== START logs for |^(?:kind: | {4}"kind": "|\{(?:"apiVersion":"[\w./]+",)?"kind":")\w*List\b/m;

/**
 * The logs of a text, in order. A log without an end reaches to the end of the text. If more of kubectl's output follows such a log, the log
 * is not returned: skipping the rest would hide objects.
 */
export function findLogs(text: string): Log[] {
  const logs: Log[] = [];
  const candidates = /^=.*/gm;
  for (let match = candidates.exec(text); match; match = candidates.exec(text)) {
    const line = match[0].trimEnd();
    const first = { start: match.index, end: candidates.lastIndex };
    const hasPrefix = line.startsWith(LOG_START);
    if (!hasPrefix && !LOG_START.startsWith(line)) continue;
    const isWhole = hasPrefix && line.endsWith(' ====');
    const marker = line.replace('START', 'END');
    const end = isWhole ? text.indexOf(marker, first.end) : -1;
    if (end >= 0) {
      candidates.lastIndex = end + marker.length;
      logs.push({ start: first.start, end: candidates.lastIndex });
    } else if (!(isWhole ? MORE_OUTPUT : /\S/).test(text.slice(first.end)))
      return [...logs, { start: first.start, end: text.length, unfinished: first }];
    else if (isWhole) break;
  }
  return logs;
}
