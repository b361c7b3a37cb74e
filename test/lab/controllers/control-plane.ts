import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { lazy } from '../../../src/model/memoize.js';
import { freePort } from '../../ports.js';
import { kubeconfig, trusting } from './credentials.js';

/** The programs of a control plane. Nothing of them is a dependency: who has none skips what needs them. */
const PROGRAMS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubectl'] as const;

const absentPrograms = lazy(() =>
  PROGRAMS.filter((program) => spawnSync(program, [program === 'kubectl' ? '--help' : '--version'], { timeout: 20_000 }).error),
);

/** What is missing of a control plane; undefined where nothing is. */
export function missing(): string | undefined {
  if (process.platform !== 'linux') return 'no Linux';
  return absentPrograms().length === 0 ? undefined : `no ${absentPrograms().join(', ')}`;
}

/** How soon the controllers act, seconds: shortened, so that a case takes less than a minute. Every other setting is upstream's default. */
export const FLAGS = {
  'kube-controller-manager': { 'node-monitor-grace-period': '10s', 'node-monitor-period': '1s' },
  'kube-apiserver': { 'default-not-ready-toleration-seconds': '8', 'default-unreachable-toleration-seconds': '8' },
} as const;

/** Small Go programs use less CPU time with one thread and fewer garbage collections. */
export const SERVER_SETTINGS = { GOGC: '400', GOMAXPROCS: '1' };
export const CLIENT_SETTINGS = { GOGC: 'off', GOMAXPROCS: '1' };

export type Json = Record<string, unknown>;

export interface Answer {
  readonly status: number;
  readonly text: string;
  readonly warnings: readonly string[];
}

/** A real control plane on this machine's loopback address, without a node. */
export interface ControlPlane {
  /** The path of the administrator's kubeconfig. */
  readonly kubeconfig: string;
  /** The status of the answer. */
  readonly call: (method: string, path: string, body?: unknown, type?: string) => Promise<number>;
  /** The whole answer, with its Warning headers. */
  readonly ask: (method: string, path: string, body: unknown, type: string) => Promise<Answer>;
  /** The objects of a list, as the API gives them. */
  readonly list: <T>(path: string) => Promise<readonly T[]>;
  readonly kubectl: (
    args: readonly string[],
    input?: string,
    onOutput?: (text: string) => void,
  ) => Promise<{ readonly status: number | null; readonly out: string; readonly err: string }>;
  /** The longest that kubectl has taken to say its version, milliseconds: how late this machine is with everything. */
  readonly lag: () => number;
  /** Holds the logs and the self-signed certificates, until `stop`. */
  readonly folder: string;
  readonly signal: (program: string, signal: NodeJS.Signals) => void;
  /** Kills the API server, starts it again after so many milliseconds, and waits until it is ready. */
  readonly restartApiServer: (downtime: number) => Promise<void>;
  /** The programs that have ended. */
  readonly exited: () => string[];
  readonly stop: () => void;
}

const running = new Set<() => void>();
process.on('exit', () => {
  for (const stop of running) stop();
});

/** Starts etcd, the API server, the controller manager and the scheduler, and waits until they answer. Without `controllers`, objects stay as they are created. */
export async function startControlPlane({
  controllers = true,
  rbac = false,
  serverFlags = {},
  managerFlags = {},
  schedulerFlags = {},
  schedulerConfig = {},
} = {}): Promise<ControlPlane> {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-controllers-'));
  const children: ChildProcess[] = [];
  const stop = () => {
    running.delete(stop);
    stopped = true;
    for (const child of children) child.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  };
  running.add(stop);
  const file = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const start = (program: string, flags: Record<string, string>) => {
    const log = openSync(join(folder, `${program}.log`), 'w');
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    const child = spawn(program, args, { cwd: folder, env: { ...process.env, ...SERVER_SETTINGS }, stdio: ['ignore', log, log] });
    closeSync(log);
    child.on('error', () => undefined);
    child.on('exit', (status) => status && !stopped && console.error(`${program} exited with ${status}:\n${said(program)}`));
    children.push(child);
  };
  const said = (program: string) =>
    readFileSync(join(folder, `${program}.log`), 'utf8')
      .split('\n')
      .slice(-8)
      .join('\n');

  const [client, peer, secure] = await Promise.all([freePort(), freePort(), freePort()]);
  const credentials = trusting(file);
  start('etcd', {
    'data-dir': 'etcd',
    'unsafe-no-fsync': 'true',
    'listen-client-urls': `http://127.0.0.1:${client}`,
    'advertise-client-urls': `http://127.0.0.1:${client}`,
    'listen-peer-urls': `http://127.0.0.1:${peer}`,
    'initial-advertise-peer-urls': `http://127.0.0.1:${peer}`,
    'initial-cluster': `default=http://127.0.0.1:${peer}`,
  });
  const apiServerFlags = {
    'etcd-servers': `http://127.0.0.1:${client}`,
    'bind-address': '127.0.0.1',
    'secure-port': `${secure}`,
    'cert-dir': 'certificates',
    ...credentials,
    ...(rbac && { 'authorization-mode': 'RBAC' }),
    ...FLAGS['kube-apiserver'],
    ...serverFlags,
  };
  start('kube-apiserver', apiServerFlags);
  const config = file('kubeconfig', kubeconfig(`https://127.0.0.1:${secure}`));

  const agent = new Agent({ keepAlive: true, maxSockets: 16, rejectUnauthorized: false });
  const ask: ControlPlane['ask'] = (method, path, body, type) =>
    new Promise<Answer>((resolve, reject) => {
      const sent = body === undefined ? '' : JSON.stringify(body);
      // Node gives a DELETE no length, so the server would take its body for the next request on the connection, and answer that with 400.
      const headers = { authorization: 'Bearer lab', 'content-type': type, 'content-length': Buffer.byteLength(sent) };
      const asked = request({ host: '127.0.0.1', port: secure, agent, method, path, headers }, (answer) => {
        let text = '';
        answer.setEncoding('utf8').on('data', (more: string) => (text += more));
        // Without a listener, an answer that a killed server has cut off neither ends nor fails.
        answer.on('error', reject);
        answer.on('end', () => resolve({ status: answer.statusCode ?? 0, text, warnings: answer.headersDistinct['warning'] ?? [] }));
      });
      // The server may close an idle connection while a synchronous command blocks this process.
      asked.on('error', (error) => (asked.reusedSocket ? resolve(ask(method, path, body, type)) : reject(error)));
      asked.end(sent);
    });
  const call: ControlPlane['call'] = async (method, path, body, type = 'application/json') => (await ask(method, path, body, type)).status;
  const list: ControlPlane['list'] = async <T>(path: string) => {
    const { status, text } = await ask('GET', path, undefined, 'application/json');
    if (status !== 200) throw new Error(`${path}: ${text}`);
    return (JSON.parse(text) as { readonly items: readonly T[] }).items;
  };
  const kubectl: ControlPlane['kubectl'] = (args, input, onOutput) =>
    new Promise((resolve, reject) => {
      const child = spawn('kubectl', ['--kubeconfig', config, ...args], { env: { ...process.env, ...CLIENT_SETTINGS } });
      let [out, err] = ['', ''];
      child.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
      if (onOutput) child.stdout.on('data', onOutput);
      child.stderr.setEncoding('utf8').on('data', (text: string) => (err += text));
      child.on('error', reject).on('close', (status) => resolve({ status, out, err }));
      child.stdin.on('error', () => undefined).end(input);
    });

  let lag = 0;
  let stopped = false;
  const measureLag = async () => {
    while (!stopped) {
      const began = Date.now();
      await kubectl(['version', '--client']).catch(() => undefined);
      lag = Math.max(lag, Date.now() - began);
      await pause(15_000);
    }
  };

  const until = async (program: string, works: () => Promise<boolean>) => {
    for (let tries = 0; tries < 300; tries++) {
      if (await works().catch(() => false)) return;
      await pause(200);
    }
    const why = said(program);
    stop();
    throw new Error(`${program} does not answer:\n${why}`);
  };
  const untilReady = () => until('kube-apiserver', async () => (await call('GET', '/readyz')) === 200);
  await untilReady();
  async function restartApiServer(downtime: number) {
    const [server] = children.splice(
      children.findIndex(({ spawnfile }) => spawnfile === 'kube-apiserver'),
      1,
    );
    server!.kill('SIGKILL');
    await Promise.all([once(server!, 'exit'), pause(downtime)]);
    if (stopped) return;
    start('kube-apiserver', apiServerFlags);
    await untilReady();
  }
  const signal: ControlPlane['signal'] = (program, name) => void children.find(({ spawnfile }) => spawnfile === program)?.kill(name);
  const exited = () => children.filter(({ exitCode, signalCode }) => (exitCode ?? signalCode) !== null).map(({ spawnfile }) => spawnfile);
  const plane = { call, ask, list, kubectl, stop, kubeconfig: config, lag: () => lag, folder, signal, restartApiServer, exited };
  if (!controllers) return plane;
  start('kube-controller-manager', {
    kubeconfig: config,
    'secure-port': '0',
    'leader-elect': 'false',
    'service-account-private-key-file': credentials['service-account-signing-key-file']!,
    ...FLAGS['kube-controller-manager'],
    ...managerFlags,
  });
  const scheduling = {
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    clientConnection: { kubeconfig: config, qps: 500, burst: 500 },
    ...schedulerConfig,
  };
  start('kube-scheduler', {
    config: file('scheduler.json', JSON.stringify(scheduling)),
    'secure-port': '0',
    'leader-elect': 'false',
    ...schedulerFlags,
  });
  void measureLag();
  return plane;
}
