/** Starts a program of the lab in new network, mount and PID namespaces. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { root } from '../../cli/premortem.js';
import { CLI } from './premortem.js';

/** The command that runs a TypeScript file of this folder, from the project's root. */
export const commandFor = (file: string) => [process.execPath, '--import', 'tsx', join(root, 'test/lab/traffic', file)];

/** PID 1 of the lab. All state is in a private /run, and the cgroups are read-only. The shell stays, to reap orphans. */
const INIT = `set -e
mount -t tmpfs none /run
mkdir /run/lab
for point in $(awk '$3 ~ /^cgroup/ { print $2 }' /proc/mounts); do mount -o remount,bind,ro "$point"; done
"$@" || exit`;

/** `job` goes to the standard input of `file`. The death of this process kills `unshare`, and so PID 1 of the lab, and so every process and mount of the lab. */
export async function runInSandbox(file: string, job: object, progress: 'inherit' | 'ignore' = 'inherit'): Promise<void> {
  const unshare = ['unshare', '--net', '--mount', '--pid', '--fork', '--mount-proc', '--kill-child'];
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', ...unshare, 'sh', '-c', INIT, 'init', ...commandFor(file)], {
    cwd: root,
    env: { PATH: process.env.PATH, PREMORTEM: CLI, HOME: '/run/lab', TMPDIR: '/run/lab' },
    stdio: ['pipe', progress, 'pipe'],
  });
  let errors = '';
  child.stderr!.setEncoding('utf8').on('data', (text: string) => (errors += text));
  child.stdin!.on('error', () => undefined).end(JSON.stringify(job));
  const [status] = await once(child, 'close');
  if (status !== 0) throw new Error(`the traffic lab failed:\n${errors}`);
}
