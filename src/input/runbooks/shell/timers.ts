/** Programs that return at once and run a command later. */
import { detached } from '../delays.js';
import { parseArguments } from '../commands/flags.js';
import { awaitJobs, spawn } from './processes.js';
import type { Runner } from './runners.js';
import type { State, Status } from './state.js';

const UNIT_SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600 };

function later(state: State, delay: number, run: (child: State) => Status): 0 {
  const { seconds } = state;
  const child = spawn(state, run);
  awaitJobs(child);
  state.seconds = seconds;
  state.steps.push(...detached(child.steps, delay));
  return 0;
}

/** An operator who types a delayed reboot is assumed to wait for it, but the limit of a command that waits must allow for the delay. */
function scheduled(words: readonly string[], delay: number): Runner {
  return (state, _, call) => {
    if (!state.isTyped) return later(state, delay, (child) => call(child, words));
    const { length } = state.steps;
    const status = call(state, words);
    state.steps.push(...state.steps.splice(length).map((step) => ({ ...step, document: { ...step.document, delay: `${delay}s` } })));
    return status;
  };
}

const SPAN = /(\d{1,6}) ?(?:(?!ms)([smh])(?:econd|ec|inute|in|our|r)?s?)? ?/g;

/** A time span such as `1h 30min` (systemd.time(7)). */
function parseSeconds(text: string): number | undefined {
  if (text === '' || text.replaceAll(SPAN, '') !== '') return undefined;
  return [...text.matchAll(SPAN)].reduce((sum, [, amount, unit = '']) => sum + Number(amount) * UNIT_SECONDS[unit]!, 0);
}

/** Without a time, shutdown(8) waits one minute. */
function shutdown(args: readonly string[]): Runner | undefined {
  const { operands, has } = parseArguments(args, 't= *');
  const minutes = /^\+?([1-9]\d{0,4})$/.exec(operands[0] ?? '+1')?.[1];
  if (minutes === undefined || has('c', 'k', 'show', 'help')) return undefined;
  const now = ['shutdown', ...args.filter((arg) => !operands.includes(arg)), 'now'];
  return scheduled(now, Number(minutes) * 60);
}

/** systemctl(1) schedules a reboot or a shutdown with `--when`. */
function systemctl(args: readonly string[]): Runner | undefined {
  const when = parseArguments(args, 'when= *').value('when');
  const delay = when?.startsWith('+') ? parseSeconds(when.slice(1)) : undefined;
  if (delay === undefined) return undefined;
  const now = ['systemctl', ...args.filter((arg) => arg !== when && !arg.startsWith('--when'))];
  return scheduled(now, delay);
}

/** The options follow systemd-run(1). */
function systemdRun(args: readonly string[]): Runner | undefined {
  const { operands, value, has } = parseArguments(args, 'on-active= u= unit= p= property= timer-property= description= E= setenv= *', true);
  const delay = parseSeconds(value('on-active') ?? '0');
  if (delay === undefined || has('on-calendar', 'on-boot', 'on-startup', 'on-unit-active', 'on-unit-inactive', 'H', 'host'))
    return undefined;
  return (state, _, call) => (has('wait', 'scope') ? call(state, operands) : later(state, delay, (child) => call(child, operands)));
}

/** at(1) reads its commands from the input. */
function at(args: readonly string[]): Runner | undefined {
  const [time, span = '0'] = /^now(?: ?\+ ?(.+))?$/.exec(args.join(' ')) ?? [];
  const delay = time === undefined ? undefined : parseSeconds(span);
  return delay === undefined ? undefined : (state, _, call) => later(state, delay, (child) => call(child, ['sh', '-s']));
}

/** A detached session of screen(1) or tmux(1). */
function detachedSession(program: string, args: readonly string[]): Runner | undefined {
  const isTmux = program === 'tmux';
  const { operands, has } = parseArguments(args.slice(Number(isTmux)), 'S= s= n= *', true);
  if (!has('d') || operands.length === 0 || (isTmux ? !/^new(?:-session)?$/.test(args[0]!) : !has('m'))) return undefined;
  return (state, _, call) =>
    later(state, 0, (child) => call(child, isTmux && operands.length === 1 ? ['sh', '-c', ...operands] : operands));
}

/** Undefined for other programs, and if the time is not relative to now. */
export function timerFor(program: string, args: readonly string[]): Runner | undefined {
  if (program === 'shutdown') return shutdown(args);
  if (program === 'systemctl') return systemctl(args);
  if (program === 'at') return at(args);
  if (program === 'screen' || program === 'tmux') return detachedSession(program, args);
  return program === 'systemd-run' ? systemdRun(args) : undefined;
}
