/** The script of `waves` on a real control plane with three emulated workers. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { CLIENT_SETTINGS, startControlPlane } from '../controllers/control-plane.js';
import { startFakeKubelets } from '../controllers/kubelets.js';
import { isReady, type Pod } from '../controllers/objects.js';
import { startHosts } from './hosts.js';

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
    const env = { PATH, HOME: folder, HOSTS: folder, KUBECONFIG: plane.kubeconfig, SPEED: '1', SETTLE: '3s', ...CLIENT_SETTINGS };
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
    async emit(nodes: string[]) {
      const { status, stdout, output } = await bash(`premortem waves ${nodes.join(' ')} --live --run patch-host --reboot --emit shell`);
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

/** The indexes of the lines that begin a statement of the loop, or follow it. */
export function statementsOf(script: string): number[] {
  const lines = script.split('\n');
  const start = lines.indexOf('while :; do');
  return lines.flatMap((line, index) => (index >= start && /^ *(?!done$|esac|set_timeout)[a-z[]/.test(line) ? index : []));
}

/** Signals the script when it reaches a line for the `count`th time, runs `change`, and runs the script again. */
export async function interruptAndResume(
  lab: LoopLab,
  script: string,
  { line, signal, count = 1, change = '' }: { line: number; signal: string; count?: number; change?: string },
) {
  await lab.reset();
  const kill = `[ $((passes += 1)) -ne ${count} ] || { kill -${signal} 0; /bin/sleep 1; }`;
  const first = await lab.bash(`passes=0\n${script.split('\n').toSpliced(line, 0, kill).join('\n')}`, ['--yes']);
  if (change !== '') await lab.bash(change);
  const second = first.status === 0 ? first : await lab.bash(script, ['--yes', '--wait', '1m']);
  const { reboots, undrained } = lab.hosts;
  return {
    wasInterrupted: first.status !== 0,
    result: { status: second.status, reboots: reboots.toSorted(), undrained: [...undrained], cordoned: await lab.cordoned() },
    output: `${first.output}\n---\n${second.output}`,
  };
}
