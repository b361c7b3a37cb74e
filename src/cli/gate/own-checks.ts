/** The user's own checks: `--check` and `--alerts`. They come from the command line only, never from a file. */
import { spawn } from 'node:child_process';
import { withAccepted } from '../../maintenance/gate/accept.js';
import type { Difference } from '../../maintenance/gate/recovery/difference.js';
import type { Question, Verdict } from '../../maintenance/gate/verdict.js';
import { describeDuration } from '../../model/duration.js';
import { describeSystemError } from '../../project/system/error-message.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import { CommandError } from '../../model/command-error.js';
import { alertServerOf, checkAlerts } from './alerts.js';

/** Adds the results of the checks to a verdict. */
export type OwnChecks = (question: Question) => Promise<(verdict: Verdict) => Verdict>;

/** The project's own choices: how long a command may run, and how much of its output is kept and shown. */
const TIMEOUT = 300_000;
const OUTPUT_KEPT = 16_384;
const LINE_SHOWN = 300;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Runs a command with the shell, in a process group that ends with it. Resolves to why it failed, or to undefined. */
export function runCheck(command: string, node: string | undefined, timeout = TIMEOUT): Promise<string | undefined> {
  const env = { ...process.env, NODE: node ?? '' };
  const child = spawn(command, { shell: true, env, stdio: ['ignore', 'pipe', 'pipe'], detached: process.platform !== 'win32' });
  let [output, isOverdue] = ['', false];
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (chunk: string) => (output = (output + chunk).slice(-OUTPUT_KEPT)));
  function stop(): void {
    try {
      process.kill(-child.pid!, 'SIGKILL');
    } catch {
      child.kill('SIGKILL');
    }
  }
  function interrupt(signal: NodeJS.Signals): void {
    stop();
    process.kill(process.pid, signal);
  }
  for (const signal of SIGNALS) process.once(signal, interrupt);
  const timer = setTimeout(() => {
    isOverdue = true;
    stop();
  }, timeout);
  // A process that the command left behind would keep its output open.
  child.on('exit', () => {
    stop();
    setTimeout(() => [child.stdout, child.stderr].map((stream) => stream.destroy()), 1000).unref();
  });
  return new Promise<string | undefined>((resolve) => {
    child.on('error', (error) => resolve(`could not be started: ${describeSystemError(error)}`));
    child.on('close', (status, signal) => {
      const last = withoutSecrets(output).trim().split('\n').at(-1)!.trim().slice(0, LINE_SHOWN);
      const why = isOverdue
        ? `did not finish in ${describeDuration(timeout)}`
        : signal
          ? `was ended by ${signal}`
          : `exited with status ${status}`;
      resolve(status === 0 ? undefined : `${why}${last && `: ${last}`}`);
    });
  }).finally(() => {
    clearTimeout(timer);
    for (const signal of SIGNALS) process.off(signal, interrupt);
  });
}

/** Throws a CommandError for an empty command or an invalid URL. */
export function ownChecksOf(commands: readonly string[], urls: readonly string[]): OwnChecks {
  if (commands.some((command) => command.trim() === '')) throw new CommandError('--check needs a value: COMMAND');
  const servers = urls.map((url) => alertServerOf(url, process.env.PREMORTEM_ALERTS_TOKEN));
  const names = commands.map((command) => `--check '${withoutSecrets(command)}'`);
  return async ({ node, since, accept }) => {
    const found: Difference[] = [];
    for (const [index, command] of commands.entries()) {
      const [object, why] = [names[index]!, await runCheck(command, node)];
      if (why !== undefined) found.push({ check: 'user-check', object, aspect: '', message: `${object} ${why}`, outcome: 'blocks' });
    }
    for (const server of servers) found.push(...withAccepted(await checkAlerts(server, since?.time), accept));
    const ownChecks = [...names, ...servers.map(({ name }) => `the alerts of ${name}`)];
    return (verdict) => ({ ...verdict, differences: [...verdict.differences, ...found], ownChecks });
  };
}
