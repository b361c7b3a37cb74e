import { readingOf } from './balancers/reading.js';
import type { Adapter } from './fragment.js';

const METRIC = /^(?:# (?:HELP|TYPE) )?apiserver_requested_deprecated_apis[ {]/m;

/** Whether a text is the API server's `/metrics`, whole or filtered, and reports on deprecated APIs. */
export const isMetrics = (text: string): boolean => /^(?:# (?:HELP|TYPE) |apiserver_\w+\{)/m.test(text.slice(0, 512)) && METRIC.test(text);

/** The API in one line as group/version/resource, if it was requested and is to be removed. */
export function requestedApiOf(line: string): string | undefined {
  if (!line.startsWith('apiserver_requested_deprecated_apis{') || /\} 0\s*$/.test(line)) return undefined;
  const labels = new Map([...line.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, value]));
  if (!labels.get('removed_release')) return undefined;
  return [labels.get('group'), labels.get('version'), labels.get('resource')].filter(Boolean).join('/');
}

/** The output of `kubectl get --raw /metrics`. */
export const metrics: Adapter = {
  accepts: (document, { syntax }) => syntax === 'lines' && (document as readonly string[]).some((line) => METRIC.test(line)),
  read(document, index, { file }) {
    const lines = new Map((document as readonly string[]).map((line, number) => [requestedApiOf(line), String(number)]));
    const requestedApis = [...lines.keys()].filter((api) => api !== undefined);
    const fields = Object.fromEntries(requestedApis.map((api, position) => [`spec/requestedApis/${position}`, lines.get(api)!]));
    const at = { file, pointer: `/${index}`, fields };
    return readingOf({ format: 'metrics', authority: 'dumped', at, requestedApis, problems: [] });
  },
};
