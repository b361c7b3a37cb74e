/** The defaults of the manifests come from premortem's own model here. The lab compares that model with kubeadm. */
import { dump } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { inventoryOf } from '../../../src/maintenance/gate/reach/dependencies.js';
import { clusterStateOf } from '../../../src/maintenance/gate/state.js';
import { ADDONS, SECTIONS, staticPodSpec } from '../../../src/plugins/platforms/kubeadm/pod-specs.js';
import { cluster, find, type Item, MASTERS, pod } from '../../maintenance/gate/cluster.js';
import { type Change, compare, remove, snapshotOf } from '../../maintenance/gate/compare.js';
import { lint, lintSnapshot } from './rewrites.js';
import { long } from '../../long.js';

const test = suite('what kubeadm writes again');

const APPLY = 'ssh master-1 sudo kubeadm upgrade apply -y v1.34.2';
const UPGRADE = { action: 'upgrade', component: 'control-plane', to: 'v1.34.2' };
const ENCRYPTION = '--encryption-provider-config=/etc/kubernetes/pki/encryption.yaml';

const configMap = (name: string, data: object) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'kube-system' },
  data,
});

/** Stores `stored`, and writes the manifests from `applied`. */
const install =
  (stored: object = {}, applied = stored): Change =>
  (items) => {
    remove(items, ({ metadata }) => metadata.labels?.component in SECTIONS || metadata.name === 'kubeadm-config');
    for (const [index, node] of MASTERS.entries())
      for (const component of Object.keys(SECTIONS)) {
        const mirror = pod(`kube-system/${component}-${node}`, node, `Node/${node}`, { component });
        const spec: Item = structuredClone(staticPodSpec(component, { ...applied }, { host: `10.0.0.${index + 1}`, port: 6443 }));
        const [container] = spec.containers;
        const image = `registry.k8s.io/${component}:${component === 'etcd' ? '3.6.4-0' : 'v1.34.0'}`;
        Object.assign(container, { name: component, image, command: [component, ...container.command] });
        container.livenessProbe.httpGet = { port: 1 };
        mirror.metadata.annotations = { 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': `10.0.0.${index + 1}:6443` };
        items.push({ ...mirror, spec: { ...spec, nodeName: node } });
      }
    const document = { apiVersion: 'kubeadm.k8s.io/v1beta4', kind: 'ClusterConfiguration', ...stored };
    items.push(configMap('kubeadm-config', { ClusterConfiguration: dump(document) }));
  };

const edit =
  (component: string, change: (container: Item, spec: Item) => unknown, nodes = MASTERS): Change =>
  (items) => {
    for (const { spec } of nodes.map((node) => find(items, 'Pod', `${component}-${node}`))) change(spec.containers[0], spec);
  };
const addFlag = (flag: string, component = 'kube-apiserver', nodes = MASTERS) =>
  edit(component, ({ command }) => command.push(flag), nodes);
const all =
  (...changes: Change[]): Change =>
  (items) => {
    for (const change of changes) change(items);
  };

function clusterWith(...changes: Change[]): Item[] {
  const items = cluster();
  all(install(), ...changes)(items);
  return items;
}
const linesOf = (...changes: Change[]) => lint(clusterWith(...changes), APPLY).lines;
const severitiesOf = (...changes: Change[]) => linesOf(...changes).map((line) => line.split(':')[0]);

long(test)('a cluster that runs what it has stored has no finding and lacks no fact', () => {
  const lists = { apiServer: { extraArgs: [{ name: 'oidc-issuer-url', value: 'https://login.example.test' }] } };
  const mappings = { apiVersion: 'kubeadm.k8s.io/v1beta3', etcd: { local: { extraArgs: { 'quota-backend-bytes': '8589934592' } } } };
  for (const stored of [{}, lists, mappings]) {
    const { lines, missing } = lint(clusterWith(install(stored)), APPLY);
    assert.equal([lines, missing], [[], []]);
  }
});

long(test)('a lost flag is graded by what relies on it, and an unknown flag is a warning', () => {
  assert.match(linesOf(addFlag(ENCRYPTION))[0]!, /^error: kubeadm drops --encryption-provider-config of kube-apiserver on master-1/);
  assert.equal(severitiesOf(addFlag('--v=4', 'kube-scheduler')), ['info']);
  assert.equal(severitiesOf(addFlag('--quota-backend-bytes=8589934592', 'etcd')), ['warning']);
  assert.match(linesOf(addFlag('--frobnicate=1', 'kube-controller-manager'))[0]!, /^warning: .*the effect of that is unknown/);
});

test('a flag that was changed or removed by hand is reverted, and one that was only stored takes effect', () => {
  const removed = edit(
    'kube-apiserver',
    (container) => (container.command = container.command.filter((word) => !/enable-admission/.test(word))),
  );
  assert.match(linesOf(addFlag('--bind-address=0.0.0.0', 'kube-scheduler'))[0]!, 'changes --bind-address to 127.0.0.1');
  assert.match(linesOf(removed)[0]!, 'adds --enable-admission-plugins');
  assert.match(
    linesOf(install({ apiServer: { extraArgs: [{ name: 'anonymous-auth', value: 'false' }] } }, {}))[0]!,
    'adds --anonymous-auth',
  );
});

test('a volume that holds the file of a stored flag is needed, and so is the directory of a restored etcd', () => {
  const extraArgs = [{ name: 'audit-policy-file', value: '/etc/audit/policy.yaml' }];
  const extraVolumes = [{ name: 'audit', hostPath: '/etc/audit', mountPath: '/etc/audit' }];
  assert.match(
    linesOf(install({ apiServer: { extraArgs } }, { apiServer: { extraArgs, extraVolumes } }))[0]!,
    /^error: .*volume \/etc\/audit/,
  );
  const restored = edit('etcd', (_, { volumes }) => (volumes[0].hostPath.path = '/var/lib/etcd-restored'));
  assert.match(linesOf(restored)[0]!, /^error: .*another data directory/);
});

test('a variable is reported by its name, and no credential reaches the snapshot or the report', () => {
  const variable = edit('kube-apiserver', (container) => (container.env = [{ name: 'AWS_SECRET_ACCESS_KEY', value: 'CANARY' }]));
  const stored = {
    apiServer: { extraArgs: [{ name: 'oidc-client-secret', value: 'CANARY' }], extraEnvs: [{ name: 'TOKEN', value: 'CANARY' }] },
  };
  const { lines, text, missing } = lint(clusterWith(install(stored), variable), APPLY);
  assert.match(lines.join('\n'), 'drops the variable AWS_SECRET_ACCESS_KEY');
  assert.not.match(text, 'CANARY');
  assert.equal(missing, ['redacted/--oidc-client-secret']);
});

long(test)('only the nodes and phases that a command reaches are written', () => {
  const items = clusterWith(addFlag(ENCRYPTION, 'kube-apiserver', ['master-2']), addFlag('--quota-backend-bytes=1', 'etcd'));
  assert.equal(lint(items, `${APPLY} --etcd-upgrade=false`).lines, []);
  const { findings } = lint(items, 'ssh master-2 sudo kubeadm upgrade node --etcd-upgrade=false');
  assert.match(findings[0]!.remediation!, 'The control-plane nodes differ in this setting');
  assert.equal(lint(items, 'ssh master-2 sudo kubeadm upgrade node --skip-phases=control-plane').lines, []);
  assert.equal(lint(items, { action: 'reboot', node: 'master-2' }).lines, []);
});

test('what premortem cannot read may keep a setting, so the finding is a warning that names it', () => {
  const items = clusterWith(addFlag(ENCRYPTION));
  assert.match(lint(items, `${APPLY} --patches /etc/kubernetes/patches`).lines[0]!, /^warning: .*unless --patches/);
  assert.match(lint(items, `${APPLY} --config /root/kubeadm.yaml`).lines[0]!, /^warning: .*unless --config/);
  assert.match(lint(items, 'kubectl -n kube-system edit configmap kubeadm-config', APPLY).lines[0]!, /^warning: .*stores it/);
});

test('Kubespray may keep a setting in its own variables, and Cluster API replaces the machines', () => {
  const kubespray = lint(
    clusterWith(install({ certificatesDir: '/etc/kubernetes/ssl' }), addFlag('--oidc-issuer-url=https://a.test')),
    UPGRADE,
  );
  assert.match(kubespray.lines[0]!, /^warning: Kubespray drops --oidc-issuer-url/);
  assert.not.match(kubespray.findings[0]!.remediation!, 'kubectl');
  const items = clusterWith(addFlag(ENCRYPTION));
  assert.is(lint(items, UPGRADE).lines.length, 1);
  for (const name of MASTERS) find(items, 'Node', name).metadata.annotations = { 'cluster.x-k8s.io/owner-kind': 'KubeadmControlPlane' };
  assert.equal(lint(items, UPGRADE).lines, []);
});

long(test)('a flag that the new version lacks blocks an upgrade only if kubeadm writes it', () => {
  const removed = { apiServer: { extraArgs: [{ name: 'cloud-provider', value: 'external' }] } };
  const isBlocked = (items: Item[], step: string | object = UPGRADE) =>
    lint(items, step).findings.some(({ rule }) => rule === 'upgrade/flag-removed');
  assert.ok(isBlocked(clusterWith(install(removed))));
  assert.ok(isBlocked(clusterWith(install(removed, {}))));
  assert.not.ok(isBlocked(clusterWith(install({}, removed))));
  assert.ok(isBlocked(clusterWith(install({}, removed)), `${APPLY} --patches /etc/kubernetes/patches`));
});

test('stored flags stand in for the running ones only without static Pods', () => {
  const stored = install({ apiServer: { extraArgs: [{ name: 'goaway-chance', value: '0.01' }] } }, {});
  const flagOf = (...changes: Change[]) =>
    inventoryOf(clusterStateOf('a.json', snapshotOf(clusterWith(stored, ...changes), 0)))!.controlPlane!.apiserver!.flags!['goaway-chance'];
  assert.is(flagOf(), undefined);
  assert.is(
    flagOf((items) => remove(items, ({ kind }) => kind === 'Pod')),
    '0.01',
  );
});

test('what an earlier collect dropped is not taken to be absent', () => {
  const extraVolumes = [{ name: 'audit', hostPath: '/etc/audit', mountPath: '/etc/audit' }];
  const etcd = { local: { extraArgs: [{ name: 'quota-backend-bytes', value: '1' }] } };
  const snapshot = snapshotOf(clusterWith(install({ apiServer: { extraVolumes }, etcd })), 0);
  find(snapshot.items, 'ConfigMap', 'kubeadm-config').data.ClusterConfiguration =
    'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
  const { lines, missing } = lintSnapshot(snapshot, APPLY);
  assert.equal([lines, missing], [[], ['the stored volumes, variables and paths of the installer']]);
});

const withCoreDns =
  (memory: string): Change =>
  (items) => {
    const { spec } = find(items, 'Deployment', 'coredns');
    spec.template = { ...spec.template, spec: structuredClone(ADDONS[1].spec) };
    Object.assign(spec.template.spec.containers[0], {
      name: 'coredns',
      image: 'registry.k8s.io/coredns:1.11.1',
      resources: { limits: { memory } },
    });
    spec.template.spec.containers[0].livenessProbe.httpGet = { port: 1 };
  };

test('CoreDNS gets its default memory limit again', () => {
  assert.equal(linesOf(withCoreDns('170Mi')), []);
  assert.match(linesOf(withCoreDns('1Gi'))[0]!, /^warning: kubeadm changes the memory limit to 170Mi of coredns/);
});

test('a kubelet gets the stored configuration again', () => {
  const withKubelet = (stored: string) => {
    const snapshot = snapshotOf(
      clusterWith((items) => items.push(configMap('kubelet-config', { kubelet: `kind: KubeletConfiguration\n${stored}` }))),
      0,
    );
    return lintSnapshot({ ...snapshot, kubelets: [{ nodes: ['master-1'], config: { failSwapOn: false } }] }, APPLY).lines;
  };
  assert.match(withKubelet('maxPods: 110')[0]!, 'changes failSwapOn to true of kubelet on master-1');
  assert.equal(withKubelet('failSwapOn: false'), []);
});

test('the gate blocks on a lost setting that something relies on, and lists the others', () => {
  const after = (...changes: Change[]) => compare(all(install(), withCoreDns('170Mi')), all(install(), withCoreDns('170Mi'), ...changes));
  const onFirst = (flag: string) => addFlag(flag, 'kube-apiserver', ['master-1']);
  assert.equal(after().blocking, []);
  assert.match(after(onFirst(ENCRYPTION)).blocking.join(), 'kube-apiserver-master-1 lost --encryption-provider-config');
  assert.match(after(onFirst('--frobnicate=1')).blocking.join(), 'lost --frobnicate');
  assert.match(after(withCoreDns('1Gi')).blocking.join(), 'kube-system/coredns has another value of the memory limit');
  const { blocking, listed } = after(onFirst('--v=4'));
  assert.equal([blocking, listed.filter((line) => line.endsWith('lost --v')).length], [[], 1]);
  // A setting that leaves the configuration too was removed on purpose.
  assert.equal(after(install({ apiServer: { extraArgs: [{ name: 'frobnicate', value: '1' }] } })).blocking, []);
});

test.run();
