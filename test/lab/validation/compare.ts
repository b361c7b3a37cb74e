/** Compares the findings of `diff` with the verdicts of the API server. */
import { diffOf, type Files } from '../../gitops/pull-request.js';
import { type Case, CONTEXT } from './cases.js';

/** Other rules are about what a valid manifest does, such as a budget that blocks drains. */
const ABOUT_VALIDITY = /^(?:manifest\/(?:rejected|api-warning|pod-security|api-removed)|input\/.*)$/;

const UNSERVED = /does not serve the version/;

const fileOf = (index: number) => `cases/${index}.yaml`;

/** One run of `diff` over all cases, each in a file of its own. */
export function compare(cases: readonly Case[], context: readonly object[] = CONTEXT) {
  const side = (name: 'base' | 'head'): Files => Object.fromEntries(cases.map((one, index) => [fileOf(index), one[name]]));
  const { findings } = diffOf({ 'context.yaml': context, ...side('base') }, side('head'));
  const results = cases.map((one, index) => ({
    ...one,
    findings: findings.filter(
      ({ rule, message, location }) => location.file === fileOf(index) && (ABOUT_VALIDITY.test(rule) || UNSERVED.test(message)),
    ),
  }));
  const isError = ({ findings: own }: (typeof results)[number]) => own.some(({ severity }) => severity === 'error');
  const [refused, warned, accepted] = ['refused', 'warned', 'accepted'].map((verdict) =>
    results.filter(({ reply }) => reply.verdict === verdict),
  );
  return {
    refused,
    warned,
    accepted,
    refusedAsError: refused.filter(isError),
    missed: [...refused, ...warned].filter((one) => one.findings.length === 0),
    falseErrors: [...warned, ...accepted].filter(isError),
    falseWarnings: accepted.filter((one) => one.findings.length > 0 && !isError(one)),
  };
}

export const describeCase = ({ title, reply, findings }) =>
  [
    title,
    `server: ${reply.verdict} ${reply.text.slice(0, 300)}`,
    ...findings.map(({ severity, message }) => `${severity}: ${message}`),
  ].join('\n    ');

/** Prints the differences and the totals. Returns whether the targets are met. */
export function printComparison({ refused, warned, accepted, refusedAsError, missed, falseErrors, falseWarnings }): boolean {
  for (const [heading, list] of Object.entries({ missed, 'false error': falseErrors, 'false warning': falseWarnings }))
    for (const one of list) console.log(`${heading}: ${describeCase(one)}`);
  const expected = refused.length + warned.length;
  const share = (expected - missed.length) / expected;
  console.log(`the server refused ${refused.length}, warned about ${warned.length} and accepted ${accepted.length}`);
  console.log(
    `reported: ${expected - missed.length} of ${expected} (${(share * 100).toFixed(1)}%); ${refusedAsError.length} refusals are errors`,
  );
  console.log(`false errors: ${falseErrors.length}; false warnings: ${falseWarnings.length}`);
  return share >= 0.95 && falseErrors.length === 0;
}
