import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { kubeletTraits } from '../../../src/engine/simulate/connections/clients/kubelet.js';
import { kubeProxyTraits } from '../../../src/engine/simulate/connections/clients/kube-proxy.js';
import { impactsOfKind, pairOf, simulateSmall } from './small.js';

const test = suite('clients');
const at = { file: 'x', pointer: '/0' };
const { kubernetesVersion: _, ...known } = pairOf({ steps: [] }).inventory;
/** A cluster whose other versions give no lower bound. */
const unversioned = { ...known, nodes: [] };
const proxy = (kubeProxyVersion?: string, environment?: Record<string, string>) =>
  kubeProxyTraits(
    { name: 'n', at, ...(kubeProxyVersion !== undefined && { kubeProxyVersion }), ...(environment && { kubeProxy: { environment } }) },
    unversioned,
  );
const agent = (kubeletVersion: string, rotateCertificates?: boolean) =>
  kubeletTraits(
    { name: 'n', at, kubeletVersion, ...(rotateCertificates !== undefined && { kubelet: { rotateCertificates } }) },
    unversioned,
  );

test('the HTTP/2 health check of client-go came with 1.18.18, 1.19.5 and 1.20.0, and never to 1.17', () => {
  const expected: [string, boolean][] = [
    ['v1.17.17', false],
    ['v1.18.17', false],
    ['v1.18.18', true],
    ['v1.19.4', false],
    ['v1.19.5', true],
    ['v1.20.0', true],
    ['v1.31.2', true],
    ['v1.16.8', false],
  ];
  for (const [version, has] of expected) assert.is(proxy(version).healthCheck, has, version);
});

test("a vendor suffix does not change a client's version, but a pre-release does", () => {
  assert.is(proxy('v1.19.4-gke.1').healthCheck, false);
  assert.is(proxy('v1.24.9+rke2r1').healthCheck, true);
  assert.is(proxy('v1.27.3-eks-a5565ad').healthCheck, true);
  assert.is(proxy('v1.19.5-rc.0').healthCheck, false);
});

test('a version that is missing or unreadable is unknown', () => {
  assert.is(proxy().healthCheck, undefined);
  assert.is(proxy('').healthCheck, undefined);
  assert.is(proxy('latest').healthCheck, undefined);
});

test('environment variables disable the HTTP/2 health check or change its timeouts', () => {
  assert.is(proxy('v1.24.0', { DISABLE_HTTP2: '1' }).healthCheck, false);
  assert.is(proxy('v1.24.0', { HTTP2_READ_IDLE_TIMEOUT_SECONDS: '0' }).healthCheck, false);
  assert.is(proxy('v1.24.0').healthCheckTime.most, 45_000);
  assert.is(proxy('v1.24.0', { HTTP2_READ_IDLE_TIMEOUT_SECONDS: '10', HTTP2_PING_TIMEOUT_SECONDS: '5' }).healthCheckTime.most, 15_000);
});

test('up to 1.22 the kubelet closes all connections after failed heartbeats, in two version ranges only with certificate rotation', () => {
  for (const version of ['v1.13.0', 'v1.14.3', 'v1.18.6', 'v1.22.17']) assert.ok(agent(version).closeAll, version);
  for (const version of ['v1.14.0', 'v1.14.2', 'v1.23.0', 'v1.23.6']) {
    assert.not(agent(version).closeAll, version);
    assert.ok(agent(version, true).closeAll, `${version} with rotating certificates`);
  }
  for (const version of ['v1.23.7', 'v1.24.0']) assert.not(agent(version, true).closeAll, version);
  const without = kubeletTraits(
    { name: 'n', at, kubeletVersion: 'v1.29.3', kubelet: { environment: { DISABLE_HTTP2: '1' } } },
    unversioned,
  );
  assert.ok(without.closeAll, 'without HTTP/2 there is no health check, so 1.24 and later still close them');
  assert.is(without.healthCheck, false);
  assert.is(without.poolDefect, 'fixed');
});

test('the kubelet closes its connections after two failed heartbeats, each of which times out after the status period', () => {
  const after = (settings: Record<string, unknown>) =>
    kubeletTraits({ name: 'n', at, kubeletVersion: 'v1.20.1', kubelet: settings }, unversioned).closeAll;
  assert.equal(after({}), { least: 20_000, likely: 25_000, most: 30_000 });
  assert.equal(after({ nodeStatusUpdateFrequency: '4s', nodeLeaseDurationSeconds: 16 }), { least: 8000, likely: 10_000, most: 12_000 });
  assert.equal(after({ nodeStatusUpdateFrequency: '1m' }), { least: 80_000, likely: 85_000, most: 90_000 });
});

test('classifies kubelet versions by the connection pool defect: affected, residual risk or fixed', () => {
  assert.is(agent('v1.18.6').poolDefect, 'affected');
  assert.is(agent('v1.18.20').poolDefect, 'residual');
  assert.is(agent('v1.19.6').poolDefect, 'residual');
  assert.is(agent('v1.19.11').poolDefect, 'fixed');
  assert.is(agent('v1.20.15').poolDefect, 'fixed');
  assert.is(agent('nonsense').poolDefect, 'unknown');
});

test("the health check's own PING can hang until 1.21.8, 1.22.5 and 1.23.1", () => {
  for (const version of ['v1.18.18', 'v1.20.15', 'v1.21.7', 'v1.22.4', 'v1.23.0']) assert.is(proxy(version).checkMayHang, true, version);
  for (const version of ['v1.18.17', 'v1.21.8', 'v1.22.5', 'v1.23.1', 'v1.31.0']) assert.is(proxy(version).checkMayHang, false, version);
  assert.is(proxy('v1.20.15', { DISABLE_HTTP2: '1' }).checkMayHang, false, 'without the check nothing of it hangs');
});

test('kubelets that are restarted in parts keep a broken connection until the last part', () => {
  const exposed = (steps: readonly Record<string, unknown>[]) =>
    impactsOfKind(
      simulateSmall({
        version: 'v1.18.6',
        balancer: { serviceDownAction: 'none' },
        steps: [{ id: 'reboot', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '3m' }, ...steps],
      }),
      'node-not-ready',
    )
      .filter(({ cause }) => cause.some(({ hazard }) => hazard === 'kubelet/dead-connection-pool'))
      .map(({ worst }) => worst.to);
  const restart = (id: string, ...nodes: readonly string[]) => ({ id, action: 'restart', component: 'kubelet', nodes, duration: '1m' });
  const workers = ['worker-1', 'worker-2', 'worker-3', 'worker-4', 'worker-5', 'worker-6'];
  assert.equal([...new Set(exposed([restart('half', ...workers.slice(0, 3))]))], [null]);
  const control = restart('control', 'cp-1', 'cp-2', 'cp-3');
  const halves = [restart('one', ...workers.slice(0, 3)), restart('two', ...workers.slice(3))];
  assert.equal([...new Set(exposed(halves))], [null], 'those of the control plane are left');
  assert.equal([...new Set(exposed([...halves, control]))], [360_000]);
});

const WITHOUT = [{ name: 'worker', count: 6, kubeProxyMode: 'none' }];
const MASTERS = ['cp-1', 'cp-2', 'cp-3'].map((name) => ({
  name,
  roles: ['control-plane'],
  kubeletVersion: 'v1.30.4',
  kubeProxyMode: 'none',
}));
const KEEPS = { serviceDownAction: 'none' };
const CUT = [{ id: 'cut', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '10m' }];

test('without kube-proxy, the unknown fact is whether the network agent detects dead connections', () => {
  const nodes = [...MASTERS, { ...WITHOUT[0], kubeletVersion: 'v1.30.4', kubeProxyVersion: 'v1.17.9' }];
  const { varied, pivots, assumptions, kubeProxyMode } = simulateSmall({ spec: { nodes }, balancer: KEEPS, steps: CUT });
  assert.is(kubeProxyMode, 'none');
  const serialized = JSON.stringify([varied, pivots, assumptions]);
  assert.not.match(serialized, /kube-proxy's version|daemonset kube-proxy/);
  assert.match(serialized, /whether the network agent that replaces kube-proxy detects a dead connection/);
});

test('an agent of unknown version may have a stale watch, which is likely only in an old cluster', () => {
  const certainty = (version: string) => {
    const stale = impactsOfKind(
      simulateSmall({ version, masters: { kubeProxyMode: 'none' }, workers: WITHOUT, balancer: KEEPS, steps: CUT }),
      'service-routing-stale',
    );
    assert.match(stale[0]!.cause[0]!.event, /; ~\d connections of the network agent are left half-open$/);
    return stale.filter(({ worst }) => worst.to === null || worst.to > 60_000).map((impact) => impact.certainty);
  };
  assert.equal([certainty('v1.24.9'), certainty('v1.31.6')], [['certain'], ['possible']]);
});

test("the network agent's client-go version decides its recovery, whatever the kube-proxy version", () => {
  const nodes = [...MASTERS, { ...WITHOUT[0], kubeletVersion: 'v1.30.4', kubeProxyVersion: 'v1.17.9' }];
  const ends = (clientGoVersion: string) => {
    const clients = [
      { name: 'cilium', role: 'cni', clientGoVersion, via: 'balancer' },
      { name: 'cilium-operator', role: 'cni', clientGoVersion: 'v0.17.0', via: 'balancer' },
    ];
    return impactsOfKind(simulateSmall({ spec: { nodes, clients }, balancer: KEEPS, steps: CUT }), 'service-routing-stale').map(
      ({ to }) => to,
    );
  };
  assert.equal(ends('v0.28.1'), [45_000]);
  assert.equal(ends('v0.18.6'), [1_800_000], "the balancer's keepalive");
});

test.run();
