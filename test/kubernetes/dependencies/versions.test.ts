import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { findingsOf, type Json, nodes, run, service, workload } from './cluster.js';

const test = suite('platform and add-on versions');

const upgrade = (to: string) => ({ action: 'upgrade', component: 'control-plane', to });
const severities = (...given: Parameters<typeof findingsOf>) =>
  findingsOf(...given)
    .map(({ severity }) => severity)
    .join();

test('add-on compatibility is checked with the versions that earlier steps install', () => {
  const cluster = [...nodes(), ...workload('istiod', 'mirror:5000/istio/pilot:1.24.2@sha256:00')];
  const check = (...steps: Json[]) => severities('upgrade/addon-unsupported', cluster, steps);
  const helm = (version: string) => run(`helm upgrade istiod istio/istiod --version ${version}`);
  assert.is(check(upgrade('1.32.1')), 'warning');
  assert.is(check(upgrade('1.31.9')), '');
  assert.is(check(helm('1.25.0'), upgrade('1.32.1')), '');
  assert.is(check(upgrade('1.32.1'), helm('1.25.0')), 'info');
  assert.is(check(helm('1.30.0')), 'warning');
  assert.is(check(helm('1.99.0')), 'warning');
  assert.is(check(helm('1.25.0'), upgrade('1.32.1'), helm('1.99.0')), 'info');
});

test('AKS 1.24 changes the health probe of ingress-nginx', () => {
  const check = (version: string, spec = {}, annotations = {}) => {
    const ingress = service('ingress', { type: 'LoadBalancer', ports: [{ port: 80, appProtocol: 'http' }], ...spec }, { annotations });
    const cluster = [
      ...nodes(version, { 'kubernetes.azure.com/cluster': 'demo' }),
      ...workload('ingress', 'registry.k8s.io/ingress-nginx/controller:v1.3.0'),
      ingress,
    ];
    return severities('upgrade/platform-change', cluster, [run('az aks upgrade -g rg -n demo --kubernetes-version 1.24.9 --yes')]);
  };
  assert.is(check('v1.23.12'), 'error');
  assert.is(check('v1.24.3'), '');
  assert.is(check('v1.23.12', { externalTrafficPolicy: 'Local' }), '');
  assert.is(check('v1.23.12', {}, { 'service.beta.kubernetes.io/azure-load-balancer-health-probe-request-path': '/healthz' }), '');
});

test('Amazon Linux 2023 hides instance metadata from the load balancer controller', () => {
  const check = (flags: string, args: string[] = []) => {
    const controller = workload('controller', 'public.ecr.aws/eks/aws-load-balancer-controller:v2.7.2', ['n1'], { container: { args } });
    return severities(
      'upgrade/platform-change',
      [...nodes('v1.30.3-eks-ae9a62a'), ...controller],
      [run(`aws eks create-nodegroup --nodegroup-name next ${flags}`)],
    );
  };
  assert.is(check('--ami-type AL2023_x86_64_STANDARD'), 'warning');
  assert.is(check(''), 'warning');
  assert.is(check('--ami-type BOTTLEROCKET_x86_64'), '');
  assert.is(check('', ['--aws-vpc-id=vpc-0123']), '');
});

test('the metrics of any API server reveal a removed API', () => {
  const metric = (value: number) =>
    `# TYPE apiserver_requested_deprecated_apis gauge\napiserver_requested_deprecated_apis{group="policy",removed_release="1.25",resource="poddisruptionbudgets",version="v1beta1"} ${value}\n`;
  const version = JSON.stringify({ serverVersion: { major: '1', minor: '24', gitVersion: 'v1.24.11' } });
  const check = (value: number) =>
    findingsOf('upgrade/api-removed', nodes('v1.24.11'), [upgrade('1.25.0')], {
      'a.txt': metric(0),
      'b.txt': metric(value),
      'version.json': version,
    });
  assert.ok(check(1)[0]!.evidence.some(({ place }) => place.file === 'b.txt' && place.pointer === '/0/1'));
  assert.equal(check(0), []);
});

test('RKE2 keeps the etcd member of a destroyed server until its Node is deleted', () => {
  const servers = ['cp-1', 'cp-2', 'cp-3'].map((name) => ({ name, roles: ['control-plane'] }));
  const spec = { kubernetesVersion: 'v1.31.4+rke2r1', nodes: servers, etcd: { topology: 'stacked' } };
  const inventory = JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'rke2' }, spec });
  const check = (...steps: Json[]) => severities('etcd/dead-member-listed', [], steps, { 'cluster.json': inventory });
  const destroy = { action: 'remove', node: 'cp-1', mode: 'abrupt' };
  assert.is(check(destroy), 'warning');
  assert.is(check(run('kubectl delete node cp-1'), destroy), '');
});

const volume = (source: Json, phase = 'Bound') => ({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'pv' },
  spec: { claimRef: { namespace: 'db', name: 'data' }, ...source },
  status: { phase },
});

test('in-tree EBS volumes need the CSI driver on EKS 1.23', () => {
  const check = (image: string, ...before: Json[]) =>
    severities(
      'upgrade/platform-change',
      [
        ...nodes('v1.22.17-eks-ae9a62a'),
        volume({ awsElasticBlockStore: { volumeID: 'vol-1' } }),
        ...workload('agent', image, ['n1'], { kind: 'DaemonSet' }),
      ],
      [...before, upgrade('1.23')],
    );
  assert.is(check('agent:1'), 'error');
  assert.is(check('public.ecr.aws/ebs-csi-driver/aws-ebs-csi-driver:v1.15.0'), '');
  assert.is(check('agent:1', run('aws eks create-addon --cluster-name c --addon-name aws-ebs-csi-driver')), '');
  for (const command of [
    'kubectl get pods -A | grep ebs-csi > found.txt',
    'helm uninstall aws-ebs-csi-driver',
    'kubectl delete ds ebs-csi-node',
  ])
    assert.is(check('agent:1', run(command)), 'error', command);
});

test('reports a bound PersistentVolume whose volume plugin the upgrade removes', () => {
  const check = (to: string, phase?: string) =>
    severities('upgrade/platform-change', [...nodes('v1.30.3'), volume({ rbd: { image: 'a' } }, phase)], [upgrade(to)]);
  assert.equal([check('1.31.0'), check('1.30.9'), check('1.31.0', 'Released')], ['error', '', '']);
});

test('old JVMs ignore the memory limits of cgroup v2', () => {
  const aks = nodes('v1.24.9', { 'kubernetes.azure.com/cluster': 'c' });
  const check = (tag: string) => severities('upgrade/platform-change', [...aks, ...workload('app', `openjdk:${tag}`)], [upgrade('1.25.5')]);
  assert.equal(['8u342-jre', '11.0.14', '14-slim', '8u372', '11.0.16', '11-jre', '17'].map(check), [
    'warning',
    'warning',
    'warning',
    '',
    '',
    '',
    '',
  ]);
});

test.run();
