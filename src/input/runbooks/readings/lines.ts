/** Gives each line that a reader dealt with exactly one status. */
import type { Plan } from '../../../model/plan.js';
import type { LineStatus, RunbookReading } from '../../../model/reading.js';
import { showUnknown } from '../../../source/shell.js';
import type { Locate } from '../../../source/source.js';
import { unrecognizedSteps } from '../plan/unrecognized.js';
import type { Recorded } from '../context.js';
import { leavesOf } from '../groups.js';
import type { FileSpan, RunbookStep } from '../runbook.js';
import { overlaps } from './guesses.js';

type Claim = readonly [at: FileSpan, status: LineStatus['status'], reason?: string];

/** In order of precedence. A warning on a line that became a step qualifies the step; on any other line it means that text was left out. */
function claimsOf(steps: readonly RunbookStep[], { problems, guesses, skipped, commands }: Recorded): Claim[] {
  const reported = (severity: string, status: LineStatus['status']): Claim[] =>
    problems.filter((problem) => problem.severity === severity).map(({ at, message }) => [at, status, showUnknown(message)]);
  const open = guesses.filter(({ answer }) => !answer);
  const openAround = (at: FileSpan): (typeof open)[number] | undefined => open.find((guess) => overlaps(guess.at, at));
  return [
    ...reported('error', 'not understood'),
    ...open.map(({ at, reason }): Claim => [at, 'guessed', reason]),
    ...leavesOf(steps).map(({ at }): Claim => [at, 'read']),
    ...reported('warning', 'not understood'),
    ...guesses.map(({ at, answer, setAside, reason }): Claim => {
      if (answer?.kind === 'skip') return [at, 'skipped', 'skipped in the answers file'];
      return answer?.kind === 'confirm' && setAside ? [at, 'skipped', `confirmed as ${reason}`] : [at, 'read'];
    }),
    ...skipped.map(({ at, reason }): Claim => [at, openAround(at) ? 'guessed' : 'skipped', reason]),
    ...[...commands.values()].map((at): Claim => [at, 'read']),
    ...reported('info', 'skipped'),
  ];
}

/** The statuses by file and line. Text that spans several lines counts at its first one. */
export function lineStatuses(steps: readonly RunbookStep[], recorded: Recorded, lineOf: (at: FileSpan) => number): LineStatus[] {
  const statuses = new Map<string, LineStatus>();
  for (const [at, status, reason] of claimsOf(steps, recorded)) {
    const line = lineOf(at);
    const key = `${line}:${at.file}`;
    if (!statuses.has(key)) statuses.set(key, { file: at.file, line, status, ...(reason !== undefined && { reason }) });
  }
  return [...statuses.values()].sort((a, b) => (a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1));
}

/** Marks the lines whose steps have no known effect, which shows only once the plan is resolved against its cluster. */
export function withUnrecognizedLines(reading: RunbookReading, plan: Plan | undefined, locate: Locate): RunbookReading {
  const keyOf = ({ file, line }: Pick<LineStatus, 'file' | 'line'>): string => `${line}:${file}`;
  const unrecognized = new Set(unrecognizedSteps(plan?.steps ?? []).map(({ place }) => keyOf(locate(place))));
  const marked = (line: LineStatus): LineStatus => ({ ...line, status: 'not understood', reason: 'the command is not simulated' });
  return { ...reading, lines: reading.lines.map((line) => (unrecognized.has(keyOf(line)) ? marked(line) : line)) };
}
