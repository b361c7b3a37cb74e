/**
 * Real dumps from the corpus, paired with standard plans. Every expected rule was checked against the dump. Clusters from kubectl dumps get
 * a rolling reboot and an upgrade. Load balancers get a rolling reboot of their API servers with clients that have the HTTP/2 health check,
 * and an abrupt one with clients that do not.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { read } from '../../src/input/load/read.js';
import { parseInput } from '../../src/input/read/parse.js';
import { corpusTests, corpusUrl, hasCorpus } from '../corpus.js';
import { catalogueRules as rules } from './judge/rules.js';

const test = suite('standard maintenance plans on the clusters of the corpus');

const HEAD = 'apiVersion: premortem.dev/v1alpha1\nmetadata: { name: a }\n';
const DRAIN = 'flags: { ignoreDaemonsets: true, deleteEmptydirData: true, force: true, timeout: 10m }';
const plan = (steps: readonly string[]) =>
  `${HEAD}kind: ChangePlan\nspec:\n  window: { start: 2026-12-01T22:00, duration: 8h }\n  steps:\n${steps.map((step) => `    - ${step}\n`).join('')}`;
const roll = (names: readonly string[], gate: string, mode = 'graceful') =>
  plan(
    names.flatMap((node, i) => [
      `{ id: d${i}, action: drain, node: "${node}", ${DRAIN}, duration: 1m }`,
      `{ id: r${i}, action: reboot, node: "${node}", mode: ${mode}, duration: 4m, gate: ${gate} }`,
      `{ id: u${i}, action: uncordon, node: "${node}", wait: 2m }`,
    ]),
  );
const upgrade = (names: readonly string[], to: string) =>
  plan([
    '{ action: backup, duration: 1m }',
    `{ id: up, action: upgrade, component: cluster, to: ${to}, duration: 20m, rollback: restore the backup }`,
    ...names.flatMap((node, i) => [
      `{ id: d${i}, action: drain, node: "${node}", ${DRAIN}, duration: 1m }`,
      `{ id: k${i}, action: upgrade, component: kubelet, to: ${to}, node: "${node}", duration: 1m, gate: node-ready }`,
      `{ id: u${i}, action: uncordon, node: "${node}" }`,
    ]),
  ]);

const input = (path: string) => parseInput({ file: path.split('/').at(-1)!, text: readFileSync(new URL(path, corpusUrl), 'utf8') });
/** What fires at warning or above, and every word on the balancer; what is said of the dump itself is another test's. */
function reportedRules(files: readonly ReturnType<typeof input>[], ...own: readonly string[]): string[] {
  const all = [...files, ...own.map((text, i) => parseInput({ file: `own-${i}.yaml`, text }))];
  const { report } = check(all, rules, { today: '2026-11-24', runs: 8, changes: false });
  assert.is(report.timelines.length, 1);
  const reported = report.findings.filter(
    ({ rule, severity }) => !rule.startsWith('input/') && (severity !== 'info' || rule.startsWith('balancer/')),
  );
  return [...new Set(reported.map(({ rule }) => rule))].sort();
}

const withCorpus = corpusTests(test);

/** A single control-plane node that runs CoreDNS. Rebooting it is an expected outage of both. */
const ALONE = ['outage/api-unavailable', 'outage/dns-resolution', 'outage/etcd-no-quorum'];
/** The nri dumps have pods without a controller, which a drain deletes, and workloads without a Service that wait for the only node. */
const EVICTED = ['drain/unmanaged-pod-deleted', 'workload/no-ready-pod'];
const UPGRADED = ['outage/api-unavailable', 'outage/dns-resolution'];
const named = (kind: string, start: string) =>
  hasCorpus
    ? readdirSync(new URL(`${kind}/`, corpusUrl))
        .filter((name) => name.startsWith(start) && !name.includes('pods-all.Table'))
        .map((name) => `${kind}/${name}`)
    : [];
const CLUSTERS: readonly (readonly [string, readonly string[], string, readonly string[], readonly string[]])[] = [
  [
    'a single 1.22 node',
    [...named('k8s-nodes', 'nri-1_22'), ...named('k8s-pods', 'nri-1_22')],
    'v1.23.17',
    [...ALONE, ...EVICTED],
    [...UPGRADED, ...EVICTED],
  ],
  [
    'a single 1.28 node',
    [...named('k8s-nodes', 'nri-1_28'), ...named('k8s-pods', 'nri-1_28')],
    'v1.29.15',
    // The reboot restarts the only kube-proxy, which then writes all rules.
    [...ALONE, ...EVICTED],
    [...UPGRADED, ...EVICTED, 'kube-proxy/updates-lost'],
  ],
  [
    'a single 1.33 node',
    [...named('k8s-nodes', 'nri-1_33'), ...named('k8s-pods', 'nri-1_33')],
    'v1.34.10',
    [...ALONE, ...EVICTED],
    [...UPGRADED, ...EVICTED],
  ],
  [
    // Its operator asks for a node of the control plane, and there is one.
    'three kURL nodes',
    [...named('k8s-nodes', 'sbctl'), ...named('k8s-pods', 'sbctl.pods.kube-system'), ...named('k8s-deployments', 'sbctl.deployments.kurl')],
    'v1.24.17',
    // The drain moves CoreDNS off that node before the reboot.
    [...ALONE, 'outage/pods-pending'],
    [...UPGRADED, 'outage/pods-pending', 'upgrade/dockershim-gone', 'upgrade/removed-label'],
  ],
  [
    'the workers of a managed cluster',
    [...named('k8s-nodes', 'honeycomb'), ...named('k8s-pods', 'honeycomb')],
    'v1.22.17',
    // The pods are of another cluster: none tolerates the taint of these nodes, so that none comes back.
    ['outage/pods-pending', 'workload/image-gone'],
    // ingress-nginx 0.30 watches the Ingress API that 1.22 removes.
    ['outage/pods-pending', 'upgrade/addon-unsupported', 'workload/image-gone'],
  ],
  ['three kubeadm control-plane nodes', named('k8s-kubeadm-config', 'truong-v1.14'), 'v1.16.15', ['plan/no-proof-between-masters'], []],
];

for (const [what, files, to, rolled, upgraded] of CLUSTERS)
  withCorpus(`a rolling reboot and an upgrade trigger the expected rules on ${what}`, () => {
    const dumps = files.map(input);
    const names = read(dumps).inventories[0]!.nodes.map(({ name }) => name);
    assert.equal(reportedRules(dumps, roll(names, 'node-ready')), [...rolled].sort());
    assert.equal(reportedRules(dumps, upgrade(names, to)), [...upgraded].sort());
  });

/** Clients without a health check behind an F5 that keeps their side of a dead member open. */
const STALE_WATCH_RULES = [
  'balancer/keeps-dead-connections',
  'kube-proxy/dead-watch',
  'kubelet/dead-connection-pool',
  'outage/node-not-ready',
  'outage/service-routing-stale',
];
type ExpectedRules = readonly [orderly: readonly string[], abrupt: readonly string[]];
const QUIET: ExpectedRules = [[], STALE_WATCH_RULES];
const ANY_STATUS: ExpectedRules = [['balancer/any-status-is-healthy'], ['balancer/any-status-is-healthy', ...STALE_WATCH_RULES]];
const UNWATCHED: ExpectedRules = [
  ['balancer/no-monitor', 'outage/api-unavailable'],
  ['balancer/no-monitor', 'outage/api-unavailable', ...STALE_WATCH_RULES],
];
/** Pools with two members or more that have an address; every other file is held to have none. */
const PAIRED: Readonly<Record<string, ExpectedRules>> = {
  'f5-bigip-conf/acc.service_tcp.conf': QUIET,
  'f5-bigip-conf/acc.service_udp.conf': QUIET,
  'f5-bigip-conf/batfish.f5_bigip_vip_configuration.conf': UNWATCHED,
  // The action is reset, but its virtual server names another pool. The report asks which pool fronts the API, and guesses nothing.
  // The members have port 80, so requests from outside fail until the monitor notices each reboot.
  'f5-bigip-conf/batfish.ltm.conf': [
    ['outage/service-unreachable'],
    ['outage/node-not-ready', 'outage/service-routing-stale', 'outage/service-unreachable'],
  ],
  'f5-as3/acc.service_tcp.as3.json': QUIET,
  'f5-as3/acc.service_udp.as3.json': QUIET,
  'f5-as3/appsvcs.calling-resources-from-url-source-full.json': ANY_STATUS,
  'f5-as3/appsvcs.one-tenant-three-applications.json': ANY_STATUS,
  'f5-as3/appsvcs.per-app-multiple-apps.json': UNWATCHED,
  'f5-as3/appsvcs.simple-http-application-full.json': ANY_STATUS,
  'f5-as3/appsvcs.tcp-load-balanced-icap-with-custom-monitor.json': QUIET,
  'f5-as3/appsvcs.tcp-virtual-server-to-icap-with-custom-monitor-full.json': QUIET,
};

const behind = (addresses: readonly string[], version: string, endpoint: string | undefined) =>
  `${HEAD}kind: ClusterInventory\nspec:\n  kubernetesVersion: ${version}\n  nodes:\n${addresses
    .map(
      (address, i) =>
        `    - { name: cp-${i}, roles: [control-plane], internalIP: "${address}", kubeletVersion: ${version}, kubeProxyVersion: ${version} }\n`,
    )
    .join('')}    - { name: w, count: 20, roles: [worker], kubeletVersion: ${version}, kubeProxyVersion: ${version} }
  controlPlane: { installer: kubeadm${endpoint === undefined ? '' : `, endpoint: "${endpoint}"`} }\n  etcd: { topology: external }\n`;

const F5_FILES = ['f5-bigip-conf', 'f5-as3', 'f5-icontrol-json'].flatMap((kind) => named(kind, ''));
for (const path of hasCorpus ? F5_FILES : Object.keys(PAIRED)) {
  withCorpus(`control-plane reboots behind ${path} trigger the expected rules`, () => {
    const dump = input(path);
    const balancers = read([dump]).inventories.flatMap(({ loadBalancers }) => loadBalancers);
    const of = balancers.find(({ members }) => new Set(members?.flatMap(({ address }) => address ?? [])).size > 1);
    if (!of) {
      assert.is(PAIRED[path], undefined);
      return;
    }
    const addresses = [...new Set(of.members!.flatMap(({ address }) => address ?? []))];
    const names = addresses.map((_, i) => `cp-${i}`);
    const endpoint = of.address === undefined ? undefined : `${of.address}:${of.port ?? 6443}`;
    const gates = '[node-ready, etcd-healthy, apiserver-ready]';
    const [orderly, abrupt] = PAIRED[path] ?? [[], [path]];
    assert.equal(reportedRules([dump], behind(addresses, 'v1.35.7', endpoint), roll(names, gates)), [...orderly].sort());
    assert.equal(reportedRules([dump], behind(addresses, 'v1.18.6', endpoint), roll(names, gates, 'abrupt')), [...abrupt].sort());
  });
}

test.run();
