/** Builtins for time and background jobs. */
import { type Syntax } from '../../../source/shell.js';
import { looksDisruptive } from '../commands/steps.js';
import { EPOCH } from '../cluster/view.js';
import { joinLines } from '../text/evaluation.js';
import { parseArguments } from '../commands/flags.js';
import { awaitBatch, awaitJobs, FIRST_JOB, ORPHAN } from './processes.js';
import { observe } from './observations.js';
import { type Builtin, print, report, type State, type Status, textOf, UNKNOWN_OUTPUT } from './state.js';
import { variableAdvice } from './unknowns.js';
import { scalarOf } from './variables.js';

const UNIT_SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 };

/** An operand of `sleep` or `timeout`. NaN if it is none. */
export function secondsOf(text: string): number {
  const [, amount, unit = ''] = /^([\d.]{1,9})([smhd]?)$/.exec(text) ?? [];
  return Number(amount) * UNIT_SECONDS[unit]!;
}

export const sleep: Builtin = (state, args) => {
  const seconds = args.reduce((sum, arg) => sum + secondsOf(arg), 0);
  if (Number.isNaN(seconds))
    report(state, 'info', 'the length of this sleep is unknown: it is simulated as no wait', variableAdvice(state, args.join(' ')));
  else state.seconds += seconds;
  if (Number.isNaN(seconds) && state.failure && !state.failure.isOver) state.failure = { ...state.failure, hasUnknownLength: true };
  if (!(seconds >= 1)) return 0;
  // A countdown is one wait.
  const last = state.steps.at(-1);
  const continues =
    last?.document.action === 'wait' &&
    last.at.start === state.at.start &&
    last.at.file === state.at.file &&
    state.jobs.length === 0 &&
    state.observations.length === 0;
  const earlier = continues ? Number.parseInt(String(state.steps.pop()!.document.duration), 10) : 0;
  state.steps.push({ at: state.at, document: { action: 'wait', duration: `${earlier + Math.floor(seconds)}s` } });
  return 0;
};

/** `date`, unless it sets the clock. */
export const date: Builtin = (state, args) => {
  const format = args.join();
  const given = /^(?:-u,)?(?:-d,|--date[=,])(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d),\+%s$/.exec(format)?.[1];
  if (given) return print(state, `${Date.parse(`${given.replace(' ', 'T')}Z`) / 1000 || UNKNOWN_OUTPUT}\n`);
  // The empty output of a failed command means the beginning of the day (date(1), DATE STRING).
  if (/^(?:-u,)?(?:-d,|--date[=,]),\+%s$/.test(format)) return print(state, `${EPOCH - (EPOCH % UNIT_SECONDS['d']!)}\n`);
  // A full timestamp, as in the value of a label, only has to be the same when it is used again.
  const isTimestamp = /^(?:-u,)?\+(?:%s$|%[YF].*%[MT])/.test(format);
  return print(state, `${isTimestamp ? EPOCH + Math.floor(state.seconds) : UNKNOWN_OUTPUT}\n`);
};

export const wait: Builtin = (state, args) => {
  const { operands: ids, has } = parseArguments(args, 'p= *');
  if (!has('n')) awaitJobs(state, ({ id }) => id !== ORPHAN && (ids.length === 0 || ids.includes(`${id}`)));
  else if (state.jobs.length >= state.jobLimit) {
    state.jobLimit = state.jobs.length;
    awaitBatch(state);
  }
  const failed = state.failure?.job;
  return failed && ids.at(-1) === `${failed.id}` ? failed.status : 0;
};

export const jobs: Builtin = (state) => {
  observe(state, 'jobs');
  const running = state.jobs.length > 0 ? state.jobs : state.parentJobs;
  return print(state, joinLines(running.filter(({ id }) => id !== ORPHAN).map(({ id }) => `${id}`)));
};

/** `kill` of the script's own processes, or as a mere test. False for any other use. */
export function killsOwnJobs(state: State, args: readonly string[]): { status: Status } | false {
  if (args[0] === '-0') return { status: undefined };
  const last = Number(state.variables.get('!') ?? 0);
  const isOwn = (id: string): boolean => id === '0' || id.startsWith('%') || (Number(id) > FIRST_JOB && Number(id) <= last);
  return parseArguments(args, 's= *').operands.every(isOwn) && { status: 0 };
}

const PROCESS_PROBE = /^(?:kill -0 |ps -p |\[+ -[de] "?\/proc\/)"?\$\{?(\w+|!)/;

/** A loop that only shows progress until a job ends does the same as `wait`. False for any other loop. */
export function watchesJob(state: State, node: Syntax.While): boolean {
  const name = node.kind === 'while' && state.jobs.length > 0 ? PROCESS_PROBE.exec(textOf(state, node.clause))?.[1] : undefined;
  const id = name === undefined ? undefined : scalarOf(state, name);
  const body = textOf(state, node.body);
  if (!state.jobs.some((job) => `${job.id}` === id) || /\b(?:break|kill|return|exit)\b/.test(body) || looksDisruptive(body)) return false;
  awaitJobs(state, (job) => `${job.id}` === id);
  return true;
}
