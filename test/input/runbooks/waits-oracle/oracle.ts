/** Runs a script in Bash while its nodes go through their states at several paces, and compares the executions with the verdict. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lintPlan } from '../../../pairs/judge.js';
import { NODES } from './generate.js';
import { startServers } from './servers.js';

export const PROGRAMS = ['bash', 'curl', 'wget', 'kubectl'];

const CLUSTER = readFileSync(join(import.meta.dirname, 'cluster.yaml'), 'utf8');

/** etcd loses its quorum with two nodes down. The API does the same only if no third API server takes its requests. */
const clusterFor = (script) =>
  script.includes('kube-apiserver.yaml') ? CLUSTER.replace('members: [cp-1, cp-2, cp-3]', 'members: [cp-1, cp-2]') : CLUSTER;

/** The seconds in each state, within the ranges that the simulation explores. Only a reboot has the state DOWN. */
const PACES = [
  { OLD: 0, DOWN: 100, REFUSED: 10, FAILING: 10 },
  { OLD: 0, DOWN: 100, REFUSED: 45, FAILING: 10 },
  { OLD: 0, DOWN: 100, REFUSED: 0, FAILING: 55 },
  { OLD: 15, DOWN: 240, REFUSED: 20, FAILING: 20 },
];
/** An execution that lasts longer counts as endless. It is longer than a limit of the generator for one node. */
const HORIZON = 2500;
/** The work keeps the server from starting again. */
const BROKEN = { OLD: 0, DOWN: 100, REFUSED: HORIZON, FAILING: 0 };

/** `finished`, `stopped`, `endless`, or `early` with the state of the last node when the script disrupted the next. */
async function execute(script, environment) {
  const folder = mkdtempSync(join(environment.RECORDINGS, 'run-'));
  writeFileSync(join(folder, 'clock'), '0\n');
  writeFileSync(join(folder, 'plan.sh'), script);
  const env = { ...environment, PATH: process.env.PATH, HOME: folder, RUN: folder, HORIZON, LC_ALL: 'C' };
  await once(spawn('bash', ['plan.sh'], { cwd: folder, env, stdio: 'ignore' }), 'exit');
  if (existsSync(join(folder, 'result'))) return readFileSync(join(folder, 'result'), 'utf8').trim();
  return existsSync(join(folder, NODES.at(-1))) ? 'finished' : 'stopped';
}

function kindOf(executions) {
  if (executions.some((execution) => execution.startsWith('early'))) return 'harmful';
  return executions.every((execution) => execution === 'finished') ? 'sound' : 'stalling';
}

/**
 * A script is harmful if an execution goes on too early, sound if all of them finish, and stalling otherwise.
 * `ignoresFailure` says whether a sound one also disrupts the next node after a server that never starts again.
 */
export async function judgeScripts(scripts) {
  const { ports, stop } = await startServers();
  const recordings = mkdtempSync(join(tmpdir(), 'premortem-waits-'));
  const environment = { ...ports, RECORDINGS: recordings, BASH_ENV: join(import.meta.dirname, 'stand-ins.bash') };
  const results = [];
  try {
    for (const script of scripts) {
      const executions = [];
      for (const pace of PACES) {
        executions.push(await execute(script, { ...environment, ...pace }));
        if (kindOf(executions) === 'harmful') break;
      }
      const kind = kindOf(executions);
      const ignoresFailure = kind === 'sound' && (await execute(script, { ...environment, ...BROKEN })).startsWith('early');
      const files = { 'plan.sh': script, 'cluster.yaml': clusterFor(script) };
      const { status, concerns } = lintPlan({ name: 'plan.sh', files, args: Object.keys(files) });
      results.push({ script, executions, kind, ignoresFailure, passes: status === 0, concerns });
    }
  } finally {
    stop();
    rmSync(recordings, { recursive: true });
  }
  return results;
}
