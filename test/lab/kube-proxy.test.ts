/**
 * A stale watch with a real kube-proxy. It watches one of two API servers through HAProxy. That server's host goes down without a FIN,
 * together with a DNS pod that is then replaced on the other host. Whether and when DNS recovers on the kube-proxy's node is measured, and
 * predicted from the same settings.
 *
 * Before that, while the watch still works, the test checks whether a client that reuses its source port reaches a new pod, which depends
 * on the release. Skipped, with the reason, if the programs are missing.
 */
import { type ChildProcess, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { defectStatus } from '../../src/kubernetes/versions.js';
import { FIXES } from '../../src/kubernetes/versions/defects.js';
import { flags, healthCheck, startApiServers, until } from './api-servers.js';
import { missing as noPlane } from './controllers/control-plane.js';
import { predictDetectionRange } from './learns.js';
import { missing as noNetwork } from './missing.js';
import { addClient, ADDRESS, build, named, remove, activeNamespaces, disconnectServer } from './network.js';
import { missingReleases, releasesOf } from './node-releases.js';

const test = suite('lab: a real kube-proxy');

/** One kube-proxy behind a port of its own. */
interface Case {
  readonly description: string;
  readonly program: string;
  readonly version: string;
  /** What its environment says of the HTTP/2 health check, seconds: `0` switches it off. */
  readonly idle: string;
  readonly ping: string;
  readonly onMarkedDown: 'none' | 'shutdown-sessions';
}

const CASES: readonly Case[] = releasesOf('kube-proxy').flatMap(({ program, version }): Case[] => {
  const checks: Case = {
    description: `${version}, with a health check of 5 and 3 s`,
    program,
    version,
    idle: '5',
    ping: '3',
    onMarkedDown: 'none',
  };
  if (program !== 'kube-proxy') return [checks];
  const noHealthCheck: Case = { ...checks, description: `${version} without a health check`, idle: '0' };
  return [
    checks,
    noHealthCheck,
    {
      ...noHealthCheck,
      description: `${version} without a health check, behind a balancer that closes its sessions at mark-down`,
      onMarkedDown: 'shutdown-sessions',
    },
  ];
});

/** How long is watched, milliseconds. */
const UNTIL = 15_000;
/** How soon after new rules conntrack entries are cleared, if they are, milliseconds. */
const CONNTRACK_CLEANUP_MS = 4000;
/** From a closed connection to new rules: client-go reconnects within two seconds, and kube-proxy syncs at most once a second (`--nftables-min-sync-period`). */
const WRITES = 4000;

const predicted = ({ version, idle, ping, onMarkedDown }: Case) =>
  predictDetectionRange(
    'kube-proxy',
    { kubeProxyVersion: version, kubeProxy: { environment: healthCheck(idle, ping) } },
    onMarkedDown,
    UNTIL,
  );

const part = (file: string) => fileURLToPath(new URL(`parts/${file}`, import.meta.url));
const network = named('proxy');
const clientOf = (index: number) => (index === 0 ? network.client : `${network.client}${index}`);
const children = new Set<ChildProcess>();
const endAll = () => {
  for (const child of children) child.kill('SIGKILL');
  children.clear();
};
process.on('exit', endAll);

/** Where names are asked, and the port of what answers. */
const SERVICE = '10.96.7.7';
const POD_PORT = 5353;

/** What was seen on the node of one case. */
interface Measured {
  /** Milliseconds from the stop until lookups are answered by the new pod; undefined where they were not in time. */
  readonly again: number | undefined;
  /** Whether the client that keeps its source port had moved to a new pod before, when kube-proxy heard of it. */
  readonly moved: boolean;
}

async function measure(folder: string): Promise<readonly Measured[]> {
  await build(network, {});
  for (const index of CASES.keys()) if (index > 0) await addClient(network, clientOf(index), index);
  const ports = CASES.map(({ onMarkedDown }) => onMarkedDown);
  const { first, inside, kubectl, change, behind } = await startApiServers(folder, network, ports, children);
  // Releases before 1.22 ask for Endpoints.
  const endpoints = (address: string) => ({
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { name: 'dns', namespace: 'default' },
    subsets: [{ addresses: [{ ip: address }], ports: [{ port: POD_PORT, protocol: 'UDP' }] }],
  });
  const slice = (address: string, ending?: string) => ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 'dns', namespace: 'default', labels: { 'kubernetes.io/service-name': 'dns' } },
    addressType: 'IPv4',
    ports: [{ name: '', port: POD_PORT, protocol: 'UDP' }],
    endpoints: [
      { addresses: [address], conditions: { ready: true, serving: true, terminating: false } },
      ...(ending === undefined ? [] : [{ addresses: [ending], conditions: { ready: false, serving: false, terminating: true } }]),
    ],
  });
  change(
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'dns', namespace: 'default' },
      spec: { clusterIP: SERVICE, ports: [{ port: 53, protocol: 'UDP' }] },
    },
    endpoints(ADDRESS.server),
    slice(ADDRESS.server),
    { apiVersion: 'v1', kind: 'Node', metadata: { name: 'worker' } },
  );
  const address = { addresses: [{ type: 'InternalIP', address: ADDRESS.client }] };
  kubectl(['patch', 'node', 'worker', '--subresource=status', '-p', JSON.stringify({ status: address })]);

  for (const [index, { program, version, idle, ping }] of CASES.entries()) {
    const own = {
      kubeconfig: behind(index),
      'proxy-mode': program === 'kube-proxy' ? 'nftables' : 'iptables',
      ...(/^v1\.(19|20|21)\./.test(version) && { 'feature-gates': 'EndpointSliceProxying=false' }),
      'hostname-override': 'worker',
      'conntrack-max-per-core': '0',
      'cluster-cidr': '10.244.0.0/16',
    };
    inside(clientOf(index), program, flags(own), healthCheck(idle, ping));
  }

  const pod = (space: string, address: string, name: string) =>
    inside(space, process.execPath, [part('names.mjs'), address, `${POD_PORT}`, name]);
  const dying = pod(network.server, ADDRESS.server, 'old');
  pod(network.other, ADDRESS.other, 'new');
  /** Who answers on each node, and since when: from one source port (`pinned`), and from fresh ones. */
  const answers = CASES.map((_, index) => {
    const now = new Map<string, { readonly name: string; readonly at: number }>();
    const lookups = inside(clientOf(index), process.execPath, [part('lookups.mjs'), SERVICE, '53']);
    lookups.stdout!.setEncoding('utf8').on('data', (text: string) => {
      for (const line of text.trim().split('\n')) {
        const [way, name] = line.split(' ') as [string, string];
        now.set(way, { name, at: Date.now() });
      }
    });
    return now;
  });
  const isAnswered = (way: string, name: string) => (now: (typeof answers)[number]) => now.get(way)?.name === name;
  const all = (way: string, name: string, limit?: number) =>
    until(limit === undefined ? `no ${way} answer of the ${name} pod` : '', () => answers.every(isAnswered(way, name)), limit);
  const lead = (address: string) => change(endpoints(address), slice(address));
  await all('pinned', 'old');
  // A pod that is deleted stops being ready when its containers have ended, and is gone after that.
  change(endpoints(ADDRESS.other), slice(ADDRESS.other, ADDRESS.server));
  await pause(2000);
  lead(ADDRESS.other);
  await all('fresh', 'new');
  await all('pinned', 'new', CONNTRACK_CLEANUP_MS);
  const moved = answers.map(isAnswered('pinned', 'new'));
  lead(ADDRESS.server);
  await all('fresh', 'old');
  await disconnectServer(network);
  const gone = Date.now();
  for (const child of [first, dying]) child.kill('SIGKILL');
  lead(ADDRESS.other);
  await all('fresh', 'new', UNTIL);
  return answers.map((now, index) => ({
    again: isAnswered('fresh', 'new')(now) ? now.get('fresh')!.at - gone : undefined,
    moved: moved[index]!,
  }));
}

const reason = noNetwork() ?? noPlane() ?? (CASES.length > 0 ? undefined : 'no kube-proxy');
if (reason !== undefined) {
  console.log(`lab: a real kube-proxy: skipped, ${reason}`);
  // Which cases there are hangs on the programs.
  test.skip('kube-proxy detects a dead API server when predicted', () => undefined);
} else {
  let measured: readonly Measured[] = [];
  test.before(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'premortem-proxy-'));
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
  for (const [index, given] of CASES.entries()) {
    test(`DNS recovers when predicted after the API server dies: kube-proxy ${given.description}`, () => {
      const [real, own] = [measured[index]?.again, predicted(given)];
      const summary = `predicted ${own?.join(' to ') ?? 'never'}, measured ${real ?? 'never'}`;
      console.log(`${given.description}: ${summary}`);
      if (real === undefined || own === undefined) assert.equal(real, own, summary);
      else assert.ok(real >= own[0] && real <= own[1] + WRITES, summary);
    });
    const stays = defectStatus(FIXES.conntrackDeletedPods, given.version) === 'affected';
    if (CASES.findIndex(({ program }) => program === given.program) === index)
      test(`${given.version}: a client that reuses its source port ${stays ? 'stays with the old pod' : 'is led to the new pod'}`, () =>
        assert.is(measured[index]?.moved, !stays));
  }
}
for (const release of missingReleases(CASES)) test.skip(`kube-proxy ${release} behaves as predicted`, () => undefined);

test.run();
