import { lazyRegex } from '../model/regex.js';
import { fromSubjects } from '../model/registry.js';
import { findLogs, type Log } from './dump-logs.js';
import { type Opened, openText } from './open.js';
import { type TextSpan, rewrite, type Span, type SyntaxProblem } from './source.js';

/** Terminal control sequences (colours, cursor movement) and window titles. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences consist of control characters
const ESCAPES = /\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\x07\x1b\n]*(?:\x07|\x1b\\)|\(B)/g;

const PROMPTS = [
  /^(?:\([\w.-]+\) )?\[?[\w.-]+@[\w.-]+(?:[: \]][^$#%>"]{0,200})?[$#%>]/,
  /^(?:[~/]\S* ?|(?:ba|z)?sh-[\d.]+)[$#%>](?:\s|$)/,
  /^[$%❯➜](?:\s|$)/,
  /^(?:PS [A-Z/]|[A-Z]:\\)[^>]*>/,
  // Themed shells: any text before the prompt sign, or a prompt drawn over two lines.
  /^[^\s"{}#-][^"]{0,200}[$#%>❯✗] +(?:sudo )?(?:kubectl|oc|k) [a-z-]/,
  /^[┌└╭╰]─/,
];
const kubectlCallPattern = lazyRegex`^(?:[#>+] ?)?(?:sudo )?(?:${() => fromSubjects((one) => one.kubectlSubcommands && one.name)}[ .])?(?:kubectl|oc|k) [a-z-]`;

/** Messages that do not mean that output is missing. */
const NOTICES = [
  /^warning: /i,
  /^[IW]\d{4} \d\d:\d\d:\d\d/,
  /^E\d{4} [\d:. ]+memcache\.go:/,
  /^Flag --\S+ has been deprecated/,
  /^No resources found/,
  /^Cluster info dumped to /,
  /^Script (?:started|done) on /,
  /^(?:Shared c|C)onnection to \S+ closed/,
  /^\[sudo\] password for /,
  /^(?:exit|logout)\s*$/,
  /^```\w*\s*$/,
  /^Last login: /,
  /^Welcome to /,
  /^Switched to context /,
  /^(?:real|user|sys)\s+\d+m[\d.,]+s$/,
];

export const KUBECTL_ERROR = /^(?:Error from server|error: |Unable to connect to the server|The connection to the server )/m;
export const INCOMPLETE_OUTPUT = 'kubectl reported an error here, so its output is incomplete: collect it again';

export const withoutEscapes = (text: string): string => text.replace(ESCAPES, '');
export const isPrompt = (line: string): boolean => PROMPTS.some((pattern) => pattern.test(line)) || kubectlCallPattern().test(line);
/** Whether a line was pasted along with a configuration: a prompt, or the preamble of the program that printed the configuration. */
export const isPasted = (line: string): boolean =>
  /^(?:[^\s@]*@[^#$>]*[#$>]|[#$])\s*\S/.test(line) || fromSubjects((one) => one.outputPreamble).some((start) => line.startsWith(start));
export const isNotice = (line: string): boolean => NOTICES.some((pattern) => pattern.test(line));

/** Blanks prompts, notices, code fences and escape sequences in a configuration file. Offsets stay the same. */
export function blankTerminalText(text: string): string {
  const blank = (part: string): string => ' '.repeat(part.length);
  const isNoise = (line: string): boolean => isPrompt(line) || isNotice(line);
  return text
    .replace(/^[^\s#].*/gm, (line) => (isNoise(withoutEscapes(line)) ? blank(line) : line.replace(ESCAPES, blank)))
    .replace(ESCAPES, blank);
}

const JSON_DUMP = /^\{\s*"(?:apiVersion|kind|items|clientVersion)"/m;

/**
 * Parses JSON or YAML that was captured with prompts, warnings, colours or container logs. Positions refer to the original text.
 * Returns undefined if the text is no such capture.
 */
export function openCapture(file: string, text: string): Opened | undefined {
  const escapes = [...text.matchAll(ESCAPES)].map((match) => ({ start: match.index, end: match.index + match[0].length, text: '' }));
  const plain = rewrite(text, escapes);
  const logs = findLogs(plain.text);
  const noise = findNoise(plain.text, logs);
  const blanked = rewrite(
    plain.text,
    noise.map((span) => ({ ...span, text: '' })),
  );
  const failure = KUBECTL_ERROR.exec(blanked.text);
  const isJson = /^\s*(?:\{|\[\s*\{)/.test(blanked.text);
  const isDump = isJson || /^ *"?(?:apiVersion|kind|clientVersion)"?:/m.test(blanked.text);
  const isOnlyFailure =
    failure !== null && blanked.text.split('\n').every((line) => KUBECTL_ERROR.test(line) || !/^\S+:|^\s+\S/.test(line));
  const preamble = !isJson && !failure && !/^(?:---|apiVersion:)/m.test(blanked.text) && JSON_DUMP.test(blanked.text);
  if (!preamble && !isOnlyFailure && (!isDump || (escapes.length === 0 && noise.length === 0 && !failure))) return undefined;
  const clean = isJson || failure || preamble ? blanked : rewrite(plain.text, noise);
  const opened = openText(file, clean.text);
  const offset = (position: number): number => plain.originalOffset(clean.originalOffset(position));
  const original = ({ start, end }: Span): Span => ({ start: offset(start), end: end > start ? offset(end - 1) + 1 : offset(start) });
  const problemAt = ({ index, 0: part }: RegExpExecArray, message: string): SyntaxProblem[] => [
    { message, span: { start: index, end: index + part.length } },
  ];
  const problems = failure
    ? problemAt(failure, INCOMPLETE_OUTPUT)
    : preamble
      ? problemAt(/\S.*/.exec(blanked.text)!, 'this text is not part of the JSON below it: remove it')
      : opened.problems;
  const unfinished = logs.at(-1)?.unfinished;
  return {
    ...opened,
    ...(unfinished && { unfinishedLog: { start: plain.originalOffset(unfinished.start), end: plain.originalOffset(unfinished.end) } }),
    ...(isOnlyFailure && !isDump && { documents: [] }),
    problems: problems.map(({ message, span, related }) => ({
      message,
      span: original(span),
      ...(related && { related: { ...related, span: original(related.span) } }),
    })),
    source: {
      ...opened.source,
      text,
      locate: (pointer, key) => original(opened.source.locate(pointer, key)),
      comments: () => opened.source.comments().map((comment) => ({ ...comment, span: original(comment.span) })),
    },
  };
}

/** What is not output, with its replacement in YAML, where a prompt or a log ends a document. */
function findNoise(text: string, logs: readonly Log[]): TextSpan[] {
  const logAt = new Map(logs.map((log) => [log.start, log]));
  const noise: TextSpan[] = [];
  const unindented = /^\S.*/gm;
  for (let match = unindented.exec(text); match; match = unindented.exec(text)) {
    const line = match[0].trimEnd();
    const span = { start: match.index, end: unindented.lastIndex };
    const log = logAt.get(span.start);
    if (log) {
      unindented.lastIndex = log.end;
      noise.push({ ...span, end: log.end, text: '---' });
    } else if (isPrompt(line)) noise.push({ ...span, text: '---' });
    else if (isNotice(line)) noise.push({ ...span, text: '' });
  }
  // Output without a final newline, as of `kubectl get --raw`, runs into the next prompt.
  const start = text.lastIndexOf('}') + 1;
  const tail = text.slice(start).split('\n', 1)[0]!;
  if (start > 0 && isPrompt(tail.trimEnd()) && !noise.some((span) => span.start <= start && start <= span.end))
    noise.push({ start, end: start + tail.length, text: '' });
  return noise.sort((a, b) => a.start - b.start);
}
