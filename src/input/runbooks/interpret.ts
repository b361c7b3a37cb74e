/** Runs a runbook's reader for one cluster, within the limits and with the user's answers to its guesses. */
import { parseAnswer } from '../../model/answer.js';
import type { Inventory } from '../../model/inventory.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { token } from '../../model/place.js';
import { type Procedure, stepsIn } from '../../model/procedure.js';
import type { Answer, RunbookReading } from '../../model/reading.js';
import { excerptUpTo, isManifestFile, runbookTooLarge } from '../../source/limits.js';
import { showUnknown } from '../../source/shell.js';
import { firstLine, withLineFeeds } from '../../source/lines.js';
import { locationOf } from '../../source/location.js';
import { parseYaml } from '../../source/yaml/parse.js';
import { withBalancerSteps } from './balancer-steps.js';
import type { Parsed } from '../read/fragment.js';
import { withConditionDoubts } from './conditional-steps.js';
import { createContext, LIMITS, unlessRefused } from './context.js';
import { withIds } from './documents.js';
import { leavesOf } from './groups.js';
import { caveatsOf, withAllVariables } from './missing-variables.js';
import { withoutJoinedHosts } from './new-hosts.js';
import { type Runbook, runbookText } from './open.js';
import { optionalBranches, type Read, repairedBranches } from './options.js';
import { givenVariables, onOneCluster, readProcedure, withOtherPaths } from './paths/read.js';
import { placeAt } from './problems.js';
import { stepsRestingOn, summaryOf } from './readings/guesses.js';
import { guessKeys } from './readings/keys.js';
import { lineReadings } from './readings/lines.js';
import {
  type FileSpan,
  type RunbookContext,
  RunbookError,
  type RunbookGuess,
  type RunbookLoop,
  type RunbookProblem,
  type RunbookStep,
  type Invocation,
} from './runbook.js';
import { simplify } from './simplify.js';
import { changesNothing, idleProblem, isOwnPurpose, unjudgedTexts } from './idle.js';
import { type EnvironmentReading, environmentVariants, openEnvironment } from './environment.js';
import { isShellFile } from './shell/calls.js';

export interface Interpreted {
  readonly steps: readonly RunbookStep[];
  readonly problems: readonly RunbookProblem[];
  readonly reading: RunbookReading;
  readonly invocations: readonly Invocation[];
  readonly inWords: readonly FileSpan[];
  readonly otherInvocations: readonly Invocation[];
  readonly loops: readonly RunbookLoop[];
  readonly defaults: readonly string[];
  /** Each carries the steps that an option enables. */
  readonly options: readonly RunbookProblem[];
  readonly procedure: Procedure | undefined;
}

/** The limit for a reading that only looks for more missing variables. */
const TRIAL_OPERATIONS = LIMITS.operations / 10;

/** What all readings in other environments may cost together. The project's own limit. */
const ENVIRONMENT_OPERATIONS = 4 * LIMITS.operations;

function refuse(file: string, refusal: string | undefined): void {
  if (refusal !== undefined) throw new RunbookError({ file, start: 0, end: 0 }, refusal);
}

/** A trial reads on, so that the runbook is not passed over as one that changes no cluster. */
function refuseUndecodable(used: Iterable<string>, { files, isTrial }: Runbook): void {
  for (const file of isTrial ? [] : used) {
    const problem = files.undecodable?.(file);
    if (problem) throw new RunbookError({ file, start: problem.at, end: problem.at + 1 }, problem.message);
  }
}

function checkDepth(steps: readonly RunbookStep[], depth = 0): void {
  for (const step of steps) {
    if (depth > LIMITS.groups) throw new RunbookError(step.at, `concurrent steps are nested more than ${LIMITS.groups} levels deep`);
    checkDepth(step.steps ?? [], depth + 1);
  }
}

const answersFileOf = (runbook: string): string => `${runbook}.answers.yaml`;

/**
 * Reads the file beside a runbook that holds the user's answers to its guesses.
 * The answers by key. Throws a RunbookError for an invalid file.
 */
function readAnswers(file: string, text: string): ReadonlyMap<string, Answer> {
  if (!/^\s*[^\s#]/m.test(text)) return new Map();
  const { source, documents, problems } = parseYaml(file, text);
  const [problem] = problems;
  if (problem) throw new RunbookError({ file, ...problem.span }, problem.message);
  const document = documents[0] ?? {};
  if (documents.length > 1 || typeof document !== 'object' || Array.isArray(document))
    throw new RunbookError({ file, ...source.locate('/0') }, 'expected one mapping from the keys of guesses to answers');
  return new Map(
    Object.entries(document).map(([key, value]: [string, unknown]) => {
      const answer = parseAnswer(value);
      if ('problem' in answer) throw new RunbookError({ file, ...source.locate(`/0/${token(key)}`) }, answer.problem);
      return [key, answer];
    }),
  );
}

/** It depends on no cluster and on no invented node, so one reading serves for assuming a cluster and for every real one. */
export const procedureOf = memoizePerKey(
  (source: Parsed['source'], runbook: Runbook, answerTo?: RunbookContext['guess']) =>
    readProcedure(source, runbook, answerTo ?? (() => undefined)),
  (runbook, answerTo?) => JSON.stringify([runbook.args, givenVariables(runbook), !answerTo]),
);

function readSteps({ file, source }: Parsed, runbook: Runbook, inventory: Inventory): Interpreted {
  const { text } = source;
  const { reader, files, included } = runbook;
  const used = new Set([file]);
  const read = (path: string): string | undefined => {
    const written = files.read(path);
    if (written === undefined) return undefined;
    const content = isShellFile(path, written) ? written : withLineFeeds(written);
    used.add(path);
    const refusal = runbookTooLarge(content);
    if (!included.has(path)) included.set(path, runbookText({ file: path, text: refusal ? excerptUpTo(content, 0) : content }, reader));
    if (refusal !== undefined && !isManifestFile(path, content)) refuse(path, refusal);
    return content;
  };
  refuse(file, runbook.refusal);
  const sourceOf = (path: string): Parsed['source'] => included.get(path)?.source ?? source;
  const keysIn = memoize((of: Parsed['source']) => guessKeys(of.text));
  const keyOf = (guess: RunbookGuess): string => keysIn(sourceOf(guess.at.file))(guess);
  const answersFile = answersFileOf(file);
  const answersText = read(answersFile);
  const answers = readAnswers(answersFile, answersText ?? '');
  const answerTo: RunbookContext['guess'] = (guess) => answers.get(keyOf(guess));
  const given = { ...runbook, inventory, answerTo, files: { ...files, read, peek: files.read } };
  const { environment, settings } = openEnvironment(new Map());
  const context = createContext({ ...given, environment });
  const { spend } = createContext({}, ENVIRONMENT_OPERATIONS);
  function readWith(values: ReadonlyMap<string, string>): EnvironmentReading | undefined {
    const opened = openEnvironment(values);
    const other = createContext({ ...given, environment: opened.environment });
    const steps = unlessRefused(() => reader.read({ file, text }, { ...other, spend }));
    return steps && { steps, problems: other.problems, invocations: other.invocations, settings: opened.settings };
  }
  const at = { file, ...firstLine(text) };
  try {
    const own = reader.read({ file, text }, context);
    const planned = { steps: own, problems: context.problems, invocations: context.invocations, settings: runbook.isTrial ? [] : settings };
    const variants = environmentVariants(planned, readWith, inventory);
    refuseUndecodable(used, runbook);
    for (const problem of variants.problems) context.report(problem);
    for (const invocation of variants.invocations) context.otherInvocations.push(invocation);
    const written = withBalancerSteps(own, inventory);
    const steps = simplify(written, inventory);
    const leaves = leavesOf(steps);
    if (leaves.length > LIMITS.steps)
      throw new RunbookError(leaves[LIMITS.steps]!.at, `the runbook expands to more than ${LIMITS.steps} steps`);
    checkDepth(steps);
    const readAgain: Read = (changes) => {
      const other = createContext({ ...given, ...changes });
      const found = unlessRefused(() => reader.read({ file, text }, { ...other, spend }));
      return found && { steps: found, invocations: other.invocations, loops: other.loops };
    };
    const noted = runbook.isTrial ? [] : context.problems;
    const options = [...optionalBranches(noted, runbook.variables, readAgain), ...repairedBranches(noted, readAgain)];
    const isComplete = context.problems.length === 0 && leaves.some(isOwnPurpose);
    if (leaves.every(changesNothing) && !isComplete && !context.problems.some(({ severity }) => severity === 'error')) {
      const files = new Map([file, ...included.keys()].map((path) => [path, sourceOf(path).text]));
      context.report({ ...idleProblem(at, unjudgedTexts(files, leaves, runbook), runbook, context), hidesNoNodeWork: options.length > 0 });
    }
    const problemsWith = (variables: Runbook['variables']): RunbookProblem[] | undefined => {
      const trial = createContext({ ...runbook, inventory, variables, answerTo }, TRIAL_OPERATIONS);
      const found = unlessRefused(() => reader.read({ file, text }, trial));
      return found && [...trial.problems, ...caveatsOf(found)];
    };
    const problems = runbook.isTrial
      ? context.problems
      : withAllVariables(context.problems, { text, given: runbook.variables, inventory }, problemsWith);
    const procedure = runbook.isTrial ? undefined : procedureOf(source, runbook, answers.size > 0 ? answerTo : undefined);
    // A mistake may be in a file that only another path includes.
    for (const path of new Set(stepsIn(procedure?.parts ?? []).map(({ at }) => at.file))) if (!used.has(path)) read(path);
    const named = withIds(steps);
    const guesses = context.guesses.map((guess) => ({
      ...summaryOf(guess),
      key: keyOf(guess),
      place: placeAt(guess.at),
      steps: stepsRestingOn(guess.at, named).map(({ document }) => String(document.id)),
      ...(guess.answer && { answer: guess.answer }),
      ...(guess.variable !== undefined && { variable: guess.variable }),
    }));
    const lines = lineReadings({ steps, written }, context, (span) => locationOf(sourceOf(span.file), span).line);
    const reading = {
      file,
      cluster: inventory.name,
      guesses,
      lines,
      rows: [...runbook.vocabulary.uses.values()],
      answers: { file: answersFile, text: answersText },
    };
    return {
      steps: named,
      problems: withConditionDoubts(withoutJoinedHosts(withOtherPaths(problems, procedure, inventory), leaves), leaves),
      reading,
      invocations: context.invocations,
      inWords: context.inWords,
      otherInvocations: context.otherInvocations,
      loops: context.loops,
      options,
      procedure: procedure && onOneCluster(procedure, problems),
      defaults: [...context.defaults].map(showUnknown),
    };
  } catch (error) {
    // Such bytes may be the cause of a syntax error.
    refuseUndecodable(used, runbook);
    throw error instanceof RangeError ? new RunbookError(at, 'the runbook is too large or too deeply nested') : error;
  }
}

const stepsByCluster = memoize((_: Parsed) => new WeakMap<Inventory, Interpreted>());

/** Throws a RunbookError for invalid syntax and exceeded limits. */
export function runbookSteps(parsed: Parsed, runbook: Runbook, inventory: Inventory): Interpreted {
  const known = stepsByCluster(parsed);
  if (!known.has(inventory)) known.set(inventory, readSteps(parsed, runbook, inventory));
  return known.get(inventory)!;
}
