import { spawn } from 'node:child_process';
import { describeDuration } from '../../model/duration.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import { CommandError } from '../../model/command-error.js';
import { note } from '../output.js';
import { describeSystemError } from '../../project/system/error-message.js';

/** Why a call of kubectl failed. */
export interface Failure {
  readonly status: 'forbidden' | 'not-served' | 'failed';
  readonly message: string;
  /** The resources that may not be listed, if nothing else failed. */
  readonly forbidden?: readonly string[];
}

/** Runs kubectl and streams its output. Resolves to undefined on success; rejects if it cannot start or `onOutput` throws. */
export type Kubectl = (args: readonly string[], onOutput: (chunk: string) => void, timeout?: number) => Promise<Failure | undefined>;

const CONCURRENCY = 4;
const STDERR_KEPT = 32_768;
/** Milliseconds. Enforced here, because `--request-timeout` stops kubectl from using its in-cluster configuration. */
const DEFAULT_TIMEOUT = 15 * 60_000;

/** The options that select a cluster. */
export interface KubectlTarget {
  readonly context?: string;
  readonly kubeconfig?: string;
}

/** The user's kubectl for one cluster. No shell is involved. */
export const kubectlFor = (target: KubectlTarget): Kubectl =>
  kubectlWith((['context', 'kubeconfig'] as const).flatMap((name) => (target[name] === undefined ? [] : [`--${name}`, target[name]])));

function kubectlWith(globalFlags: readonly string[]): Kubectl {
  return async (args, onOutput, timeout = DEFAULT_TIMEOUT) => {
    // Standard input is inherited for credential plugins that prompt.
    const child = spawn('kubectl', [...args, ...globalFlags], { stdio: ['inherit', 'pipe', 'pipe'] });
    const timer = setTimeout(() => child.kill(), timeout);
    const ended = new Promise<Error | number | null>((resolve) => child.on('error', resolve).on('close', resolve));
    let stderr = '';
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => (stderr = (stderr + chunk).slice(-STDERR_KEPT)));
    const prompt = args[0] === 'version' ? showLoginPrompt(() => stderr) : undefined;
    try {
      for await (const chunk of child.stdout.setEncoding('utf8')) onOutput(chunk as string);
      const result = await ended;
      if (result instanceof Error)
        throw new CommandError(`cannot run kubectl: ${describeSystemError(result)}`, 'install kubectl and put it on the PATH');
      if (result === 0) return undefined;
      return child.killed ? { status: 'failed', message: `no response in ${describeDuration(timeout)}` } : failureOf(stderr);
    } finally {
      clearTimeout(timer);
      clearInterval(prompt);
      if (child.pid !== undefined) child.kill();
    }
  };
}

/** While the first call waits, passes on what it prints: a credential plugin may be asking the user to log in. */
function showLoginPrompt(stderr: () => string): NodeJS.Timeout {
  let shown = 0;
  return setInterval(() => {
    for (const line of stderr().slice(shown).split('\n').filter(Boolean)) note(`kubectl: ${withoutSecrets(line)}`);
    shown = stderr().length;
  }, 2000);
}

function failureOf(stderr: string): Failure {
  const lastLine = stderr.split('\n').findLast((line) => line.trim() !== '' && !line.startsWith("See 'kubectl"));
  const message = withoutSecrets(lastLine?.trim() ?? 'kubectl failed without a message');
  if (stderr.includes('Error from server (Forbidden)')) {
    const errors = stderr.split('\n').filter((line) => /^(?:error|Error from server|Unable|The connection)/.test(line));
    const forbidden = errors.flatMap((line) => /^Error from server \(Forbidden\): ([\w.-]+) is forbidden/.exec(line)?.[1] ?? []);
    return { status: 'forbidden', message, ...(forbidden.length === errors.length && stderr.length < STDERR_KEPT && { forbidden }) };
  }
  return { status: message.includes("the server doesn't have a resource type") ? 'not-served' : 'failed', message };
}

/** The output of a call that prints little. */
export async function outputOf(kubectl: Kubectl, args: readonly string[], timeout?: number): Promise<string | Failure> {
  let output = '';
  const failure = await kubectl(args, (chunk) => (output += chunk), timeout);
  return failure ?? output;
}

/** Maps a few inputs at a time and keeps their order. After an error it starts no more, and throws once the running ones have ended. */
export async function mapConcurrently<T, R>(inputs: readonly T[], map: (input: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const errors: unknown[] = [];
  const queue = inputs.entries();
  const work = async (): Promise<void> => {
    for (const [index, input] of queue) {
      if (errors.length > 0) return;
      results[index] = await map(input);
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, () => work().catch((error: unknown) => errors.push(error))));
  if (errors.length > 0) throw errors[0];
  return results;
}
