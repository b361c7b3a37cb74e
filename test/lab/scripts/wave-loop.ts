/** The script of `waves` on a real control plane with three emulated workers. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { CLIENT_SETTINGS, startControlPlane } from '../controllers/control-plane.js';
import { startFakeKubelets } from '../controllers/kubelets.js';
import { isReady, type Pod } from '../controllers/objects.js';
import { ANSIBLE_SETTINGS, startHosts } from './hosts.js';

export const NODES = ['worker-1', 'worker-2', 'worker-3'];

export async function startLoopLab() {
  const plane = await startControlPlane({ managerFlags: { 'node-monitor-grace-period': '5m' } });
  const kubelets = startFakeKubelets(plane, { starts: 0, ends: 0, looks: 300 });
  await kubelets.add(NODES.map((name) => ({ name })));
  const hosts = startHosts(plane, kubelets, NODES);
  const { folder } = hosts;

  /** The script has its own process group, so that a signal reaches its children too. */
  async function bash(code: string, args: string[] = [], input = '') {
    const PATH = [join(folder, 'bin'), join(folder, 'optional'), process.env.PATH].join(':');
    // As on a real cluster, the settle time outlasts the time for which a stopped host shows as Ready.
    const env = {
      PATH,
      HOME: folder,
      HOSTS: folder,
      KUBECONFIG: plane.kubeconfig,
      SPEED: '1',
      SETTLE: '3s',
      ...ANSIBLE_SETTINGS,
      ...CLIENT_SETTINGS,
    };
    const child = spawn('bash', ['-c', code, 'script', ...args], { cwd: folder, env, detached: true, timeout: 300_000 });
    child.stdin.on('error', () => undefined).end(input);
    const [stdout, stderr, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
    return { status, stdout, output: stdout + stderr };
  }

  async function untilReady() {
    for (let tries = 0; ; tries++, await pause(200)) {
      const deployments = await plane.list<{ spec: { replicas: number } }>('/apis/apps/v1/deployments');
      const pods = await plane.list<Pod>('/api/v1/pods');
      const wanted = deployments.reduce((sum, { spec }) => sum + spec.replicas, 0);
      if (!NODES.some(hosts.isDown) && pods.length === wanted && pods.every(isReady)) return;
      if (tries === 600) throw new Error(`the cluster did not recover:\n${(await plane.kubectl(['get', 'nodes,pods,events'])).out}`);
    }
  }

  async function deploy(name: string, replicas: number, more: object = {}) {
    const containers = [{ name, image: 'registry.k8s.io/pause:3.10', readinessProbe: { tcpSocket: { port: 80 } } }];
    const template = { metadata: { labels: { app: name } }, spec: { containers, ...more } };
    const spec = { replicas, selector: { matchLabels: { app: name } }, template };
    await plane.call('POST', '/apis/apps/v1/namespaces/default/deployments', { metadata: { name }, spec });
    await untilReady();
  }

  const cordoned = async () =>
    (await plane.list<{ metadata: { name: string }; spec: { unschedulable?: true } }>('/api/v1/nodes')).flatMap(({ metadata, spec }) =>
      spec.unschedulable ? metadata.name : [],
    );

  await deploy('web', 3);
  await plane.kubectl(['create', 'poddisruptionbudget', 'web', '--selector', 'app=web', '--min-available', '1']);
  return {
    plane,
    hosts,
    bash,
    deploy,
    cordoned,
    async emit(nodes: string[], language = 'shell') {
      const { status, stdout, output } = await bash(
        `premortem waves ${nodes.join(' ')} --live --run patch-host --reboot --emit ${language}`,
      );
      if (status !== 0) throw new Error(output);
      return stdout;
    },
    /** The marks of earlier maintenances stay on the nodes. */
    async reset() {
      await plane.kubectl(['uncordon', ...NODES]);
      await untilReady();
      rmSync(join(folder, '.premortem-waves-cluster'), { recursive: true, force: true });
      [hosts.reboots.length, hosts.undrained.length] = [0, 0];
    },
    async stop() {
      await hosts.stop();
      kubelets.stop();
      plane.stop();
    },
  };
}

export type LoopLab = Awaited<ReturnType<typeof startLoopLab>>;

/** The indexes of the lines that begin a statement of the function `begin`, of the loop, or after the loop. */
export function statementsOf(script: string): number[] {
  const lines = script.split('\n');
  const start = lines.indexOf('begin() {');
  const isStatement = (line: string, index: number) => /^ *(?!done$|esac|fi$)[a-z[]/.test(line) && !lines[index - 1].endsWith('||');
  return lines.flatMap((line, index) => (index > start && isStatement(line, index) ? index : []));
}

/** The script with a command that runs when the script reaches a line for the `count`th time. */
const withTrigger = (script: string, line: number, count: number, command: string) =>
  `passes=0\n${script.split('\n').toSpliced(line, 0, `[ $((passes += 1)) -ne ${count} ] || { ${command}; }`).join('\n')}`;

export const outcomeOf = async ({ hosts, cordoned }: LoopLab, status: number) => ({
  status,
  reboots: hosts.reboots.toSorted(),
  undrained: [...hosts.undrained],
  cordoned: await cordoned(),
});

/** Runs the script again, unless its first run has finished. */
async function resume(lab: LoopLab, script: string, first: Awaited<ReturnType<LoopLab['bash']>>) {
  const second = first.status === 0 ? { status: 0, output: '' } : await lab.bash(script, ['--yes', '--wait', '1m']);
  return {
    wasInterrupted: first.status !== 0,
    result: await outcomeOf(lab, second.status),
    output: `${first.output}\n---\n${second.output}`,
  };
}

/** Signals the script when it reaches a line for the `count`th time, runs `change`, and runs the script again. */
export async function interruptAndResume(
  lab: LoopLab,
  script: string,
  { line, signal, count = 1, change = '' }: { line: number; signal: string; count?: number; change?: string },
) {
  await lab.reset();
  const first = await lab.bash(withTrigger(script, line, count, `kill -${signal} 0; /bin/sleep 1`), ['--yes']);
  if (change !== '') await lab.bash(change);
  return resume(lab, script, first);
}

/** The statements during which the API server is restarted. */
export const OUTAGES = { drain: 'do persist kubectl drain', wait: 'has rebooted', next: '--next --marked' };
/** The statement gets this long to send its first request. */
const HEAD_START_MS = 400;
const API_DOWNTIME_MS = 3000;

/** Restarts the API server during the `count`th run of a statement, while `gate --watch` follows the same nodes. */
export async function restartApiServerUnder(lab: LoopLab, script: string, nodes: string[], statement: string, count = 1) {
  await lab.reset();
  const trigger = join(lab.hosts.folder, 'restart-api-server');
  const line = script.split('\n').findIndex((text) => text.includes(statement));
  await lab.bash('premortem collect -o watched.json');
  const watching = lab.bash(`premortem gate --watch --since watched.json --wait 2m -l 'kubernetes.io/hostname in (${nodes.join()})'`);
  let hasEnded = false;
  const running = lab.bash(withTrigger(script, line, count, ': >restart-api-server'), ['--yes']).finally(() => (hasEnded = true));
  while (!existsSync(trigger) && !hasEnded) await pause(20);
  // This throws if the script has not reached the statement.
  rmSync(trigger);
  await pause(HEAD_START_MS);
  await lab.plane.restartApiServer(API_DOWNTIME_MS);
  const { wasInterrupted, result, output } = await resume(lab, script, await running);
  const watched = await watching;
  return { wasInterrupted, result: { ...result, watched: watched.status }, output: `${output}\n---\n${watched.output}` };
}
