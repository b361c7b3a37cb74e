import { lazy } from '../../model/memoize.js';
import { countRead } from '../../model/work-counters.js';
import { openConfiguration } from './balancers/detect.js';
import { fromPlatforms } from '../../kubernetes/platforms/names.js';
import { isKubectlText, openKubectlText } from '../../source/kubectl-text.js';
import { excerptUpTo, lineTooLong } from '../../source/limits.js';
import { linesOf, lineSource } from '../../source/line-source.js';
import { withLineFeeds } from '../../source/lines.js';
import { type Opened, openText } from '../../source/open.js';
import type { SyntaxProblem } from '../../source/source.js';
import { KUBECTL_ERROR, openCapture } from '../../source/terminal.js';
import { tableOf } from './connections/table.js';
import { cutOffWarning, unfinishedList } from './cut-dumps.js';
import { syntaxFinding, withOffsets } from './explain/problem.js';
import type { Input, Parsed } from './fragment.js';
import { isHostOutput } from './hosts/records.js';
import { isMetrics } from './metrics.js';
import { isReadableText } from './tables/tables.js';

/** A text that starts with `apiVersion:`, after any comments, is YAML, so no other syntax is tried. */
const STARTS_WITH_API_VERSION = /^(?:(?:---)?[ \t]*(?:#.*)?\r?\n)*apiVersion:/;

type OpenedInput = Pick<Parsed, 'source' | 'syntax' | 'documents' | 'cutOff'> & { readonly problems: readonly SyntaxProblem[] };

/** Parses a text in any supported syntax. Syntax errors are returned in `problems`, never thrown. */
export function parseInput({ file, text: written }: Input): Parsed {
  const text = withLineFeeds(written);
  countRead(file, 'parsed');
  const opened = STARTS_WITH_API_VERSION.test(text) ? openDocuments(file, text) : openAnySyntax(file, text);
  return {
    file,
    source: withOffsets(opened.source),
    syntax: opened.syntax,
    documents: opened.documents,
    problems: opened.problems.map((problem) => syntaxFinding(file, problem)),
    ...(opened.cutOff && { cutOff: opened.cutOff }),
  };
}

const tableHeaders = lazy(() => fromPlatforms(({ setupTool }) => setupTool?.tableHeader));

/** Log lines may precede the table of a setup tool. */
function isToolTable(text: string): boolean {
  const lines = text.slice(0, 16_384).split(/\r?\n/, 20);
  return tableHeaders().some((header) => lines.some((line) => header.test(line)));
}

/** Tries command output, kubectl's tables, load balancer configuration, and then YAML or JSON. */
function openAnySyntax(file: string, text: string): OpenedInput {
  const isLines = isHostOutput(text) || isMetrics(text) || tableOf(text) || isToolTable(text);
  const problem = isLines || isKubectlText(text) ? lineTooLong(text) : undefined;
  if (problem)
    return { source: lineSource(file, excerptUpTo(text, problem.span.start)), syntax: 'lines', documents: [], problems: [problem] };
  if (isLines) return { source: lineSource(file, text), syntax: 'lines', documents: [linesOf(text)], problems: [] };
  const printed = openKubectlText(file, text);
  if (printed && isReadableText(printed.documents[0])) return printed;
  return openConfiguration(file, text) ?? openDocuments(file, text);
}

/** What troubleshoot.sh writes in place of addresses and secrets. It can make two keys equal. */
export const REDACTED = '***HIDDEN***';

function openDocuments(file: string, text: string): OpenedInput {
  const opened = openWithoutNoise(file, text);
  const problems = opened.problems.length > 0 ? opened.problems : unfinishedList(opened);
  const cutOff = problems.length > 0 ? undefined : cutOffWarning(opened);
  return { ...opened, problems, ...(cutOff && { cutOff }) };
}

/** The API version of premortem's own formats. An annotation of the same domain may be in any dump. */
const OWN_API_VERSION = /premortem\.dev\/v\d/;

/** Terminal text is skipped only around dumps. In a plan, a stray command may be a step, so it remains an error. */
function openWithoutNoise(file: string, text: string): Opened {
  const opened = openText(file, text);
  // An error of kubectl is often valid YAML.
  if ((opened.problems.length === 0 && (opened.syntax === 'json' || !KUBECTL_ERROR.test(text))) || OWN_API_VERSION.test(text))
    return opened;
  const dump = openCapture(file, text) ?? opened;
  const isRedactedDuplicate = ({ span, related }: SyntaxProblem): boolean =>
    dump.complete && related !== undefined && text.slice(span.start, span.end).includes(REDACTED);
  return { ...dump, problems: dump.problems.filter((problem) => !isRedactedDuplicate(problem)) };
}

/** Marks a file as undecodable at an offset. Nothing in it is read, because a wrongly decoded value would look valid. */
export const invalidInput = ({ file, source, syntax }: Parsed, at: number, message: string): Parsed => ({
  file,
  source,
  syntax,
  documents: [],
  problems: [syntaxFinding(file, { message, span: { start: at, end: at + 1 } })],
});
