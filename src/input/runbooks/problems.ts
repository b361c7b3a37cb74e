import type { Finding, Severity } from '../../model/finding.js';
import { INVALID_COMMAND } from '../../model/mistake-rules.js';
import { type Place, placeKey } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import { showUnknown } from '../../source/shell.js';
import { offsets, problem as findingAt, unusedInput } from '../read/explain/problem.js';
import { guessFinding } from './readings/guesses.js';
import type { FileSpan, RunbookProblem } from './runbook.js';

type Unresolved = Pick<RunbookProblem, 'severity' | 'message' | 'isDoubt'> & { readonly guess?: Parameters<typeof guessFinding>[0] };

export const placeAt = ({ file, start, end }: FileSpan): Place => offsets(file, start, end);

/** What a reader did not understand is a doubt. A note states how the plan was read. */
export function accountOfProblem({
  severity,
  advice,
  isDoubt,
}: Pick<RunbookProblem, 'severity' | 'advice' | 'isDoubt'>): Parameters<typeof unusedInput>[4] {
  if (severity === 'info' && !isDoubt) return { severity, irrelevant: 'the plan is simulated in its evident or more disruptive reading' };
  return { severity, doubt: {}, remediation: showUnknown(advice) };
}

export const INVENTORY_OPTION = '-i FILE';

/** The field by which the findings with one answer are merged. A note asks for nothing. */
export function asksOf({ severity, missingVariables = [], lacksInventory }: Omit<RunbookProblem, 'at'>): Pick<Finding, 'asks'> {
  const asks = lacksInventory ? [INVENTORY_OPTION] : missingVariables;
  return severity === 'info' || asks.length === 0 ? {} : { asks };
}

/** A mistake that a reader sees in a single command. */
export function invalidCommand(message: string, repair: string, place: Place, severity: Severity): Finding {
  const consequences = [{ text: 'the command fails, or does only a part of its work', severity }] as const;
  const fault = 'cannot work as it is written';
  return {
    ...findingAt(INVALID_COMMAND, place, identified(showUnknown(message), INVALID_COMMAND), '', severity),
    meaning: 'harm',
    remediation: repair,
    mistake: {
      key: `${INVALID_COMMAND} ${placeKey(place)}`,
      rank: Number.MAX_SAFE_INTEGER,
      place,
      fault,
      repair,
      isVerified: false,
      caveats: [],
      consequences,
    },
  };
}

export function problemFinding(problem: Omit<RunbookProblem, 'at'>, place: Place): Finding {
  if (problem.repair !== undefined) return invalidCommand(problem.message, problem.repair, place, problem.severity);
  const message = identified(showUnknown(problem.message), 'runbook-problem', problem.severity);
  const unused = unusedInput('input/plan', place, message, showUnknown(problem.advice), accountOfProblem(problem));
  const finding: Finding = problem.guessesHosts ? { ...unused, guessesHosts: true } : unused;
  const members = problem.members?.map(({ name, at }) => ({ name: showUnknown(name), place: placeAt(at) }));
  return finding.doubt && members ? { ...finding, doubt: { content: { subject: 'tasks', texts: [], members } } } : finding;
}

/** A single command that is not reached is left out on purpose. The end of the whole runbook is not. */
const isAlwaysAsked = (problem: RunbookProblem): boolean => {
  const { severity, hidesNoNodeWork, isAboutReach, endsRunbook } = problem;
  if (problem.isDestructive || problem.isOnOtherCluster) return true;
  return severity === 'error' && !hidesNoNodeWork && (!isAboutReach || endsRunbook === true);
};

/** The finding at the problem's own place, with what it asks for. */
export function locatedFinding(problem: RunbookProblem): Finding {
  const finding = { ...problemFinding(problem, placeAt(problem.at)), ...asksOf(problem) };
  return isAlwaysAsked(problem) ? { ...finding, doubt: { ...finding.doubt, isAlwaysAsked: true } } : finding;
}

/** What `import` could not turn into steps stays a finding of the imported plan, until its entry under `unresolved` is deleted. */
export function unresolvedFindings(document: unknown, { file, pointer }: Place): Finding[] {
  const { unresolved } = (document as { spec?: { unresolved?: Unresolved[] } } | undefined)?.spec ?? {};
  const advice = 'correct the steps, then delete this entry';
  return [unresolved ?? []].flat().map((entry, index) => {
    const place = { file, pointer: `${pointer}/spec/unresolved/${index}/message` };
    return entry.guess
      ? guessFinding(entry.guess, place, 'check the steps, then delete this entry')
      : problemFinding({ ...entry, advice }, place);
  });
}
