/**
 * Real kubelets of several releases, on a stub container runtime, send heartbeats through HAProxy to one of two API servers. That server's
 * host goes down without a FIN. The time until the other server receives heartbeats is measured, and predicted from the same settings.
 * Skipped, with the reason, if the programs are missing.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseVersion } from '../../src/kubernetes/versions.js';
import { flags, healthCheck, startApiServers, until } from './api-servers.js';
import { missing as noPlane } from './controllers/control-plane.js';
import { partAt, firstOutput } from './inside.js';
import { predictDetectionRange } from './learns.js';
import { missing as noNetwork } from './missing.js';
import { addClient, ADDRESS, build, named, remove, activeNamespaces, disconnectServer } from './network.js';
import { missingReleases, releasesOf } from './node-releases.js';

const test = suite('lab: real kubelets');

/** One kubelet behind a port of its own. */
interface Case {
  readonly description: string;
  readonly program: string;
  readonly version: string;
  /** Seconds of its HTTP/2 health check; `0`: it has none. */
  readonly idle: string;
  readonly onMarkedDown: 'none' | 'shutdown-sessions';
}

/** Kubernetes before 1.19 knows the first version of cgroups only. */
const UNIFIED = existsSync('/sys/fs/cgroup/cgroup.controllers');
const minorOf = (version: string) => parseVersion(version)!.minor;
const RELEASES = releasesOf('kubelet').filter(({ version }) => !UNIFIED || minorOf(version) >= 19);

const CASES: readonly Case[] = RELEASES.flatMap(({ program, version }): Case[] => {
  // Without the check it is seen whether a kubelet closes its connections itself.
  const alone: Case = { description: `${version} without a health check`, program, version, idle: '0', onMarkedDown: 'none' };
  if (program !== 'kubelet') return [alone];
  return [
    alone,
    { ...alone, description: `${version}, with a health check of 5 and 3 s`, idle: '5' },
    {
      ...alone,
      description: `${version} without a health check, behind a balancer that closes its sessions at mark-down`,
      onMarkedDown: 'shutdown-sessions',
    },
  ];
});

const PING = '3';
/** Seconds between two heartbeats. The host may stop at any point between them. */
const EVERY = 2;
const HEARTBEATS = { nodeStatusUpdateFrequency: `${EVERY}s`, nodeLeaseDurationSeconds: 4 * EVERY };
/** How long is watched, milliseconds. */
const UNTIL = 12_000;
/** How late this machine may be with everything, milliseconds. */
const LATE = 3000;

const predicted = ({ version, idle, onMarkedDown }: Case) =>
  predictDetectionRange(
    'kubelet',
    { kubeletVersion: version, kubelet: { ...HEARTBEATS, environment: healthCheck(idle, PING) } },
    onMarkedDown,
    UNTIL,
  );

const network = named('kubelet');
const clientOf = (index: number) => (index === 0 ? network.client : `${network.client}${index}`);
const children = new Set<ChildProcess>();
const endAll = () => {
  for (const child of children) child.kill('SIGKILL');
  children.clear();
};
process.on('exit', endAll);

/** A kubelet sets the kernel's settings and keeps its files in /var: it gets its own of both. */
const APART = `
  mount -t tmpfs none /var/lib
  mount -t tmpfs none /var/log
  for setting in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
    own=/var/log/$(basename $setting)
    cat /proc/sys/$setting >$own
    mount --bind $own /proc/sys/$setting
  done
  exec "$@"`;

/** Milliseconds from the stop to each kubelet's next heartbeat; undefined where it was not in time. */
async function measure(folder: string): Promise<readonly (number | undefined)[]> {
  await build(network, {});
  for (const index of CASES.keys()) if (index > 0) await addClient(network, clientOf(index), index);
  const ports = CASES.map(({ onMarkedDown }) => onMarkedDown);
  const { first, inside, write, behind } = await startApiServers(folder, network, ports, children);
  const socket = (await firstOutput(inside(network.client, process.execPath, [partAt('runtime.mjs'), folder]))).trim();

  const beats = CASES.map((): number[] => []);
  const leases = ['get', 'leases', '--namespace=kube-node-lease', '--watch', '--output=name'];
  inside(network.other, 'kubectl', [`--kubeconfig=${ADDRESS.other}.conf`, ...leases])
    .stdout!.setEncoding('utf8')
    .on('data', (text: string) => {
      for (const [, index] of text.matchAll(/node-(\d+)/g)) beats[Number(index)]!.push(Date.now());
    });
  for (const [index, { program, version, idle }] of CASES.entries()) {
    const runtime = `unix://${socket}`;
    const minor = minorOf(version);
    const config = {
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      ...HEARTBEATS,
      cgroupsPerQOS: false,
      enforceNodeAllocatable: [],
      failSwapOn: false,
      authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
      authorization: { mode: 'AlwaysAllow' },
      ...(minor >= 27 && { containerRuntimeEndpoint: runtime }),
      ...(minor >= 35 && { failCgroupV1: false }),
    };
    const own = flags({
      config: write(`kubelet-${index}.json`, JSON.stringify(config)),
      kubeconfig: behind(index),
      'hostname-override': `node-${index}`,
      // Without it the name is looked up, and no DNS server answers here.
      'node-ip': `10.1.${index}.2`,
      ...(minor < 27 && { 'container-runtime': 'remote', 'container-runtime-endpoint': runtime }),
    });
    // `ip netns exec` would hide the cgroups.
    const command = [`--net=/run/netns/${clientOf(index)}`, 'unshare', '--mount', 'sh', '-euc', APART, 'sh', program, ...own];
    children.add(spawn('nsenter', command, { cwd: folder, stdio: 'ignore', env: { ...process.env, ...healthCheck(idle, PING) } }));
  }
  const silent = () => CASES.filter((_, index) => beats[index]!.length < 2).map(({ version }) => version);
  if (!(await until('', () => silent().length === 0, 90_000))) throw new Error(`no heartbeats of ${silent().join(', ')}`);

  await disconnectServer(network);
  const gone = Date.now();
  first.kill('SIGKILL');
  // What was written just before is heard of a little later.
  const again = (times: readonly number[]) => times.find((time) => time > gone + 1000);
  await until('', () => beats.every(again), UNTIL);
  return beats.map((times) => again(times) && again(times)! - gone);
}

const reason = noNetwork() ?? noPlane() ?? (CASES.length > 0 ? undefined : 'no kubelet');
if (reason !== undefined) {
  console.log(`lab: real kubelets: skipped, ${reason}`);
  // Which cases there are hangs on the programs.
  test.skip('kubelets detect a dead API server when predicted', () => undefined);
} else {
  let measured: readonly (number | undefined)[] = [];
  test.before(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'premortem-kubelet-'));
    try {
      measured = await measure(folder);
    } finally {
      endAll();
      await remove(network);
      for (const index of CASES.keys()) if (index > 0) spawnSync('ip', ['netns', 'del', clientOf(index)]);
      for (const space of CASES.keys()) activeNamespaces.delete(clientOf(space));
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    }
  });
  for (const [index, given] of CASES.entries())
    test(`heartbeats resume when predicted after the API server dies: kubelet ${given.description}`, () => {
      const [real, own] = [measured[index], predicted(given)];
      const summary = `predicted ${own?.join(' to ') ?? 'never'}, measured ${real ?? 'never'}`;
      console.log(`${given.description}: ${summary}`);
      if (real === undefined || own === undefined) assert.equal(real, own, summary);
      else assert.ok(real >= own[0] - 1000 * EVERY && real <= own[1] + 1000 * EVERY + LATE, summary);
    });
}
for (const release of missingReleases(CASES)) test.skip(`kubelet ${release} behaves as predicted`, () => undefined);

test.run();
