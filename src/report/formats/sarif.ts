import type { ReportingDescriptor } from 'sarif';
import { escape } from '../../model/escape.js';
import { fingerprintsOf } from '../../engine/judge/findings/fingerprint.js';
import type { Finding } from '../../model/finding.js';
import { lacksCluster, type Report } from '../../model/report.js';
import { groupsOf } from '../findings/grouping.js';
import { printJson } from './json.js';
import { cacheLocations, type FullReporter, type Sources, type ToolInfo } from '../reporter.js';
import { message, resultsOf, SRCROOT } from './sarif-result.js';
import { sentence } from '../sections/verdict.js';
import { countSteps } from '../../model/coverage.js';

const SCHEMA = 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/os/schemas/sarif-schema-2.1.0.json';
const HOME = 'https://www.npmjs.com/package/premortem';
/**
 * GitHub rejects an upload with more results (docs.github.com, "SARIF results exceed one or more limits"). A large fleet can reach this.
 */
const MAX_RESULTS = 25_000;

/**
 * SARIF 2.1.0 (OASIS Standard, 27 March 2020), including causes and suppressed findings. An outage's cause chain is its code flow. Above
 * GitHub's limit, the least severe results are omitted and counted.
 */
export const sarif: FullReporter = (report, sources, _look, about) =>
  sarifLog(report, sources, about, { includes: () => true, verdicts: groupsOf(report).map((group) => sentence(group, report)) });

/** The log of some of a report's findings. They have the fingerprints that they have in the whole report. */
export function sarifLog(
  report: Report,
  given: Sources,
  about: ToolInfo,
  { includes, verdicts }: { readonly includes: (finding: Finding) => boolean; readonly verdicts: readonly string[] },
): string {
  const all = [...report.findings, ...report.suppressed.map(({ finding }) => finding)];
  const ids = [...new Set(all.map(({ rule }) => rule))].sort();
  const results = resultsOf(report, fingerprintsOf(report), ids, cacheLocations(given)).filter((_, index) => includes(all[index]!));
  const more = results.length - MAX_RESULTS;
  const cut = message(
    `${more} results of lowest severity are omitted: GitHub accepts ${MAX_RESULTS}. premortem lint -f json prints all of them.`,
  );
  const notifications = [
    ...(more > 0 ? [{ level: 'warning', message: cut }] : []),
    ...(lacksCluster(report) ? [{ level: 'warning', message: message('No cluster was given, so only the procedure was checked.') }] : []),
  ];
  return printJson({
    $schema: SCHEMA,
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'premortem',
            semanticVersion: about.version,
            informationUri: HOME,
            rules: ids.map((id) => descriptor(id, about)),
          },
        },
        automationDetails: { id: 'premortem/' },
        invocations: [
          {
            // Code scanning discards the results of an unsuccessful run (github/codeql-action#1393).
            executionSuccessful: !report.invalid,
            ...(notifications.length > 0 && { toolExecutionNotifications: notifications }),
          },
        ],
        columnKind: 'utf16CodeUnits',
        originalUriBaseIds: {
          [SRCROOT]: {
            description: { text: 'The repository root, or the working directory outside a repository' },
          },
        },
        results: results.slice(0, MAX_RESULTS),
        properties: {
          verdicts: verdicts.map(escape),
          trials: report.trials?.map(escape),
          summary: { ...report.summary, steps: countSteps(report.timelines, report.suppressed) },
        },
      },
    ],
  });
}

function descriptor(id: string, about: ToolInfo): ReportingDescriptor {
  const rule = about.rule(id);
  const area = id.split('/')[0]!;
  if (rule === undefined) return { id, name: nameOf(id), properties: { tags: [area] } };
  const { what, why, fix, confidence, sources } = rule;
  const parts = [unwrapped(why), ...(fix === undefined ? [] : [`What to do: ${unwrapped(fix)}`]), ...sources];
  const helpUri = sources.find((source) => /^https:\/\/\S+$/.test(source));
  return {
    id,
    name: nameOf(id),
    shortDescription: message(what),
    fullDescription: message(`${what}.`),
    help: message(parts.join('\n\n')),
    ...(helpUri !== undefined && { helpUri }),
    properties: { tags: [area], precision: confidence },
  };
}

/** Paragraphs and list items of a text, each on one line. */
const unwrapped = (text: string): string => text.trim().replace(/(\S)[^\S\n]*\n[^\S\n]*(?=[^\s*-])/g, '$1 ');

/** `kube-proxy/dead-watch` as the identifier that viewers list: `KubeProxyDeadWatch`. */
const nameOf = (id: string): string =>
  id
    .split(/[^A-Za-z0-9]+/)
    .map((word) => word.slice(0, 1).toUpperCase() + word.slice(1))
    .join('');
