/** `http-check expect`, from the configuration manual 2.6. Every rule must hold, and without one the statuses 2xx and 3xx pass. */
import type { HealthResponse } from '../../../kubernetes/balancers/health-responses.js';
import { byStatus, type ResponseJudge } from '../../../kubernetes/balancers/monitor-verdict.js';
import { containsPattern } from '../../../kubernetes/balancers/response-pattern.js';

export const judgeExpectations: ResponseJudge = (monitor, response) => {
  if (monitor.recv === undefined) return byStatus(monitor, response);
  const results = monitor.recv
    .trim()
    .split('\n')
    .map((rule) => holds(rule, response));
  return results.includes(false) ? 'fails' : results.includes(undefined) ? 'unknown' : 'passes';
};

function holds(rule: string, response: HealthResponse): boolean | undefined {
  const [, negated, keyword, pattern = ''] = /^(! ?)?(r?status|r?string|string-lf|f?hdr) (.*)$/.exec(rule) ?? [];
  // An inventory may give only the expected text, such as `200`.
  if (keyword === undefined) return (response.head + response.body).includes(rule);
  const found = matches(keyword, pattern, response);
  return found === undefined ? undefined : found === (negated === undefined);
}

function matches(keyword: string, pattern: string, { status, body }: HealthResponse): boolean | undefined {
  if (keyword === 'string') return body.includes(pattern);
  if (keyword === 'rstring') return containsPattern(body, pattern);
  if (keyword === 'rstatus') return containsPattern(String(status), pattern);
  if (keyword !== 'status') return undefined;
  const ranges = pattern.split(',').map((range) => range.split('-').map(Number));
  return ranges.some((range) => range[0]! <= status && status <= range.at(-1)!);
}
