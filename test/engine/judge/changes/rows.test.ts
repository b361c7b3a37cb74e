/** Every built-in published change, on a cluster that uses what changes and on a similar one that does not. */
import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { SUBJECTS } from '../../../../src/engine/judge/changes/subjects.js';
import { componentsIn } from '../../../../src/kubernetes/changes/components.js';
import { BUILT_IN_TABLES } from '../../../../src/kubernetes/versions/tables.js';
import {
  calico,
  cilium,
  coreDns,
  definition,
  dumpOf,
  ingress,
  lint,
  nginx,
  nodes,
  run,
  service,
  snapshotOf,
  upgrade,
  workload,
} from './cluster.js';

const test = suite('the rows of the published changes');

/** Each example is the step, and the objects of both clusters. */
const example = (step, cluster, used, unused, texts = []) => ({ step, used: cluster(used), unused: cluster(unused), texts });

const corefile = (from, to, used, unused) =>
  example(upgrade('coredns', to), (plugins) => [...nodes(), ...coreDns(from, plugins)], used, unused);
const ingresses = (from, to, used, unused) =>
  example(upgrade('ingress-nginx', to), (one) => [...nodes(), ...nginx(from), one], used, unused);
const before = (to) => `1.${to.split('.')[1] - 1}.5`;
const ciliumWith = (to, used, unused) => example(upgrade('cilium', to), (more) => [...nodes(), ...more], used, unused);
const settings = (to, used, unused = {}) => ciliumWith(to, cilium(before(to), used), cilium(before(to), unused));
const on = (...names) => Object.fromEntries(names.map((name) => [name, 'true']));
const onNodes = (step, others, used, unused) => example(step, (info) => [...nodes('v1.33.4', info), ...others], used, unused);
const [OLD_KERNEL, RHEL_KERNEL] = [{ kernelVersion: '5.4.0-216-generic' }, { kernelVersion: '4.18.0-553.el8_10.x86_64' }];
const tlsRoutes = (...versions) => definition('tlsroutes.gateway.networking.k8s.io', ...versions);
const calicoGateway = (from, to) =>
  example(
    upgrade('calico', to),
    (crd) => [...nodes(), ...calico(from), ...workload('envoy-gateway', 'quay.io/calico/envoy-gateway:v3.31.0'), crd],
    tlsRoutes('v1alpha2'),
    tlsRoutes('v1alpha2', 'v1'),
  );

const volume = (source) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'pv' },
  spec: { claimRef: { namespace: 'db', name: 'data' }, ...source },
  status: { phase: 'Bound' },
});
const CSI = { csi: { driver: 'csi.example' } };
const removedVolume = (from, to, source) => example(upgrade('control-plane', to), (one) => [...nodes(from), volume(one)], source, CSI);

const eks = (minor) => nodes(`v${minor}.9-eks-113cf36`, { osImage: 'Amazon Linux 2' });
const aks = (minor, info = {}) => nodes(`v${minor}.9`, info, { 'kubernetes.azure.com/agentpool': 'apps' });
const agent = (image) => workload('agent', image, ['n1'], { kind: 'DaemonSet' });
const NEW_GROUP = run('aws eks create-nodegroup --nodegroup-name next --ami-type AL2023_x86_64_STANDARD');
const al2023 = (used, unused) => example(NEW_GROUP, (more) => [...eks('1.32'), ...more], used, unused);
const app = (image, container = {}) => workload('app', image, ['n1'], { container });
const CONTROLLER = 'public.ecr.aws/eks/aws-load-balancer-controller:v2.7.2';
const REGION = { name: 'AWS_REGION', value: 'eu-west-1' };
const probed = (annotations) => [
  ...nginx('1.3.0'),
  service('ingress-nginx-controller', { type: 'LoadBalancer', ports: [{ port: 80, appProtocol: 'http' }] }, { annotations }),
];
const windows = (from, to, used, unused) =>
  example(
    run(`az aks nodepool upgrade -g g --cluster-name c -n apps -k ${to}.0`),
    (year) => aks(from, { osImage: `Windows Server ${year} Datacenter` }),
    used,
    unused,
  );
const ON_CGROUP_V1 = JSON.stringify({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ClusterInventory',
  metadata: { name: 'hosts' },
  spec: { nodes: ['n1', 'n2'].map((name) => ({ name, cgroupVersion: 'v1' })) },
});

/** By component, id and version. A row without a test has an unused example in which the upgrade stops short of the change. */
const EXAMPLES = {
  'aks aks-http-probe 1.24': example(
    upgrade('control-plane', '1.24.9'),
    (annotations) => [...aks('1.23'), ...probed(annotations)],
    { 'service.beta.kubernetes.io/port_443_health-probe_protocol': 'tcp' },
    { 'service.beta.kubernetes.io/port_80_health-probe_protocol': 'tcp' },
  ),
  'aks aks-cgroup-v2 1.25': example(
    upgrade('control-plane', '1.25.5'),
    (tag) => [...aks('1.24'), ...app(`openjdk:${tag}`)],
    '8u342-jre',
    '8u372',
  ),
  'aks aks-windows-2019 1.33': windows('1.32', '1.33', 2019, 2022),
  'aks aks-windows-2022 1.37': windows('1.36', '1.37', 2022, 2025),
  'calico ebpf-kernel 3.31': onNodes(upgrade('calico', '3.31.0'), calico('3.30.7'), OLD_KERNEL, RHEL_KERNEL),
  'calico gateway-api 3.31.6': calicoGateway('3.31.5', '3.31.6'),
  'calico cni-version 3.31.7': onNodes(
    upgrade('calico', '3.31.7'),
    calico('3.31.6'),
    { containerRuntimeVersion: 'containerd://1.5.18' },
    {},
  ),
  'calico admin-network-policy 3.32': example(
    upgrade('calico', '3.32.0'),
    (crd) => [...nodes(), ...calico('3.31.5'), crd],
    definition('adminnetworkpolicies.policy.networking.k8s.io', 'v1alpha1'),
    tlsRoutes('v1'),
  ),
  'calico gateway-api 3.32.1': calicoGateway('3.32.0', '3.32.1'),
  'calico cni-version 3.33': onNodes(upgrade('calico', '3.33.0'), calico('3.32.2'), { containerRuntimeVersion: 'cri-o://1.23.5' }, {}),
  'calico fips-images 3.33': example(upgrade('calico', '3.33.0'), (tag) => [...nodes(), ...calico(tag)], '3.32.2-fips', '3.32.2'),
  'calico gateway-namespace 3.33': example(
    upgrade('calico', '3.33.0'),
    (image) => [...nodes(), ...calico('3.32.2'), ...workload('gateway', image)],
    'quay.io/calico/envoy-gateway:v3.32.2',
    'example.com/gateway:1.0',
  ),
  'cilium metallb-bgp 1.17': settings('1.17.0', on('bgp-announce-lb-ip'), on('enable-bgp-control-plane')),
  'cilium consul 1.17': settings('1.17.0', { kvstore: 'consul' }, { kvstore: 'etcd' }),
  'cilium cluster-name 1.17': settings('1.17.0', { 'cluster-name': 'Prod_1' }, { 'cluster-name': 'prod-1' }),
  'cilium wireguard-in-userspace 1.17': settings(
    '1.17.0',
    on('enable-wireguard', 'enable-wireguard-userspace-fallback'),
    on('enable-wireguard'),
  ),
  'cilium kernel 1.18': onNodes(upgrade('cilium', '1.18.0'), cilium('1.17.5'), OLD_KERNEL, RHEL_KERNEL),
  'cilium high-scale-ipcache 1.18': settings('1.18.0', on('enable-high-scale-ipcache'), { 'enable-high-scale-ipcache': 'false' }),
  'cilium ipsec 1.18': settings('1.18.0', on('enable-ipsec'), on('enable-wireguard')),
  'cilium eni-masquerade 1.18': settings('1.18.0', { ipam: 'eni', ...on('enable-ipv4-masquerade') }, on('enable-ipv4-masquerade')),
  'cilium identity-labels 1.18': settings('1.18.0', { labels: 'k8s:app' }, { labels: '' }),
  'cilium partial-kube-proxy-replacement 1.19': settings(
    '1.19.0',
    on('enable-node-port'),
    on('enable-node-port', 'kube-proxy-replacement'),
  ),
  'cilium policies-select-local-cluster 1.19': ciliumWith(
    '1.19.0',
    [...cilium('1.18.5'), ...app('quay.io/cilium/clustermesh-apiserver:v1.18.5')],
    [...cilium('1.18.5', on('policy-default-local-cluster')), ...app('quay.io/cilium/clustermesh-apiserver:v1.18.5')],
  ),
  'cilium mutual-authentication 1.19': settings('1.19.0', on('mesh-auth-enabled', 'mesh-auth-mutual-enabled'), on('mesh-auth-enabled')),
  'cilium bgp-v1 1.19': settings('1.19.0', on('enable-bgp-control-plane')),
  'cilium egress-gateway-flag 1.19': settings('1.19.0', on('enable-ipv4-egress-gateway'), on('enable-egress-gateway')),
  'cilium old-eni-rules 1.19': settings(
    '1.19.0',
    { ipam: 'eni', ...on('egress-multi-home-ip-rule-compat') },
    { ipam: 'azure', ...on('egress-multi-home-ip-rule-compat') },
  ),
  'cilium l2-pod-interface 1.19': settings(
    '1.19.0',
    { ...on('enable-l2-pod-announcements'), 'l2-pod-announcements-interface': 'eth0' },
    { ...on('enable-l2-pod-announcements'), 'l2-pod-announcements-interface-pattern': 'eth.*' },
  ),
  'cilium recorder-and-custom-calls 1.19': settings('1.19.0', on('enable-custom-calls')),
  'cilium tproxy-with-netkit 1.20': settings(
    '1.20.0',
    { 'datapath-mode': 'netkit', ...on('enable-bpf-tproxy') },
    { 'datapath-mode': 'veth', ...on('enable-bpf-tproxy') },
  ),
  'cilium renamed-flags 1.20': settings('1.20.0', { 'node-port-mode': 'dsr' }, { 'bpf-lb-mode': 'dsr' }),
  'cilium gateway-api 1.20': ciliumWith(
    '1.20.0',
    [...cilium('1.19.5', on('enable-gateway-api')), tlsRoutes('v1alpha2')],
    [...cilium('1.19.5'), tlsRoutes('v1alpha2')],
  ),
  'containerd old-images-and-shims 2.0': example(
    upgrade('containerd', '2.1.4', { node: 'n1' }),
    (version) => nodes('v1.33.4', { containerRuntimeVersion: `containerd://${version}` }),
    '1.7.27',
    '2.0.5',
  ),
  'containerd unprivileged-ports 2.0': onNodes(
    upgrade('containerd', '2.0.5', { node: 'n1' }),
    [],
    { kernelVersion: '3.10.0-1160.el7.x86_64' },
    RHEL_KERNEL,
  ),
  'containerd removed-settings 2.4': example(
    upgrade('containerd', '2.4.1', { node: 'n1' }),
    (version) => nodes('v1.33.4', { containerRuntimeVersion: `containerd://${version}` }),
    '2.3.2',
    '2.4.0',
  ),
  'coredns removed-directive 1.5.0': corefile('1.4.0', '1.5.0', 'proxy . /etc/resolv.conf', 'forward . /etc/resolv.conf'),
  'coredns removed-directive 1.7.0': corefile(
    '1.6.7',
    '1.7.0',
    'kubernetes other.local {; upstream; }',
    'kubernetes other.local {; ttl 30; }',
  ),
  'coredns removed-directive 1.8.0': corefile('1.7.0', '1.8.0', 'file db {; transfer to *; }', 'secondary {; transfer from 10.0.0.1; }'),
  'coredns secondary-without-transfer 1.12.2': corefile(
    '1.12.1',
    '1.12.2',
    'secondary example.org',
    'secondary {; transfer from 10.0.0.1; }',
  ),
  'coredns header-without-selector 1.12.4': corefile('1.12.3', '1.12.4', 'header {; set ra; }', 'header {; response set ra; }'),
  'coredns failover-on-noerror 1.13.2': corefile(
    '1.13.1',
    '1.13.2',
    'forward . 10.0.0.1 {; failover NOERROR; }',
    'forward . 10.0.0.1 {; failover REFUSED; }',
  ),
  'coredns rewrite-before-acl 1.14.2': corefile(
    '1.14.1',
    '1.14.2',
    'acl {; block; }; rewrite name a b',
    'acl {; block; }; }; other:53 {; rewrite name a b',
  ),
  'coredns unknown-option-refused 1.14.4': corefile(
    '1.14.3',
    '1.14.4',
    'ready {; lameduck 5s; }',
    'ready :8181 {; monitor continuously; }; any',
  ),
  'coredns hosts-falls-through 1.14.5': corefile(
    '1.14.4',
    '1.14.6',
    'hosts {; 10.0.0.1 db.example; fallthrough; }',
    'hosts /etc/coredns/NodeHosts {; ttl 60; reload 15s; fallthrough; }',
  ),
  'eks eks-ebs-csi-migration 1.23': example(
    upgrade('control-plane', '1.23'),
    (image) => [...eks('1.22'), volume({ awsElasticBlockStore: { volumeID: 'vol-1' } }), ...agent(image)],
    'agent:1',
    'public.ecr.aws/ebs-csi-driver/aws-ebs-csi-driver:v1.15.0',
  ),
  'eks eks-vpc-cni 1.26': example(
    upgrade('control-plane', '1.26'),
    (tag) => [...eks('1.25'), ...agent(`ecr.example/amazon-k8s-cni:${tag}`)],
    'v1.11.4-eksbuild.1',
    'v1.12.6',
  ),
  'eks eks-metadata-hop-limit 1.30': al2023(app(CONTROLLER), app(CONTROLLER, { args: ['--aws-vpc-id=vpc-0123'] })),
  'eks eks-node-role 1.30': al2023(
    app('shop:1', { env: [REGION] }),
    app('shop:1', { env: [REGION, { name: 'AWS_ACCESS_KEY_ID', value: 'key' }] }),
  ),
  'eks eks-al2023-vpc-cni 1.30': al2023(
    agent('ecr.example/amazon-k8s-cni:v1.16.0'),
    agent('ecr.example/amazon-k8s-cni:v1.16.2-eksbuild.1'),
  ),
  'eks eks-cgroup-v2 1.30': al2023(app('amazoncorretto:11.0.15'), app('amazoncorretto:11')),
  'gke gke-cgroup-v2 1.33': example(
    run('gcloud container clusters upgrade c --node-pool apps --cluster-version 1.33.5-gke.100'),
    (tag) => [...nodes('v1.32.9-gke.100', {}, { 'cloud.google.com/gke-nodepool': 'apps' }), ...app(`eclipse-temurin:${tag}`)],
    '11.0.15_10-jre',
    '17',
    [ON_CGROUP_V1],
  ),
  'ingress-nginx snippets-disabled 1.9': ingresses(
    '1.8.4',
    '1.9.6',
    ingress({ 'server-snippet': 'x' }),
    ingress({ 'ssl-redirect': 'true' }),
  ),
  'ingress-nginx critical-annotations 1.12': ingresses(
    '1.11.8',
    '1.12.1',
    ingress({ 'configuration-snippet': 'x' }),
    ingress({ 'rewrite-target': '/' }),
  ),
  'ingress-nginx strict-paths 1.12': ingresses(
    '1.11.8',
    '1.12.8',
    ingress({}, '/api(/|$)(.*)'),
    ingress({}, '/api(/|$)(.*)', 'ImplementationSpecific'),
  ),
  'ingress-nginx dot-in-path 1.12': ingresses('1.11.8', '1.12.5', ingress({}, '/robots.txt', 'Exact'), ingress({}, '/robots_txt', 'Exact')),
  'ingress-nginx other-namespace 1.12': ingresses(
    '1.11.8',
    '1.12.1',
    ingress({ 'auth-secret': 'auth/users' }),
    ingress({ 'auth-secret': 'shop/users' }),
  ),
  'ingress-nginx global-rate-limit 1.12': ingresses(
    '1.11.8',
    '1.12.1',
    ingress({ 'global-rate-limit': '100' }),
    ingress({ 'limit-rps': '100' }),
  ),
  'ingress-nginx dot-in-path 1.13': ingresses(
    '1.12.8',
    '1.13.1',
    ingress({}, '/.well-known'),
    ingress({}, '/.well-known', 'ImplementationSpecific'),
  ),
  'kubernetes glusterfs-removed 1.26': removedVolume('v1.25.9', '1.26.0', { glusterfs: { path: 'a' } }),
  'kubernetes cephfs-removed 1.31': removedVolume('v1.30.9', '1.31.0', { cephfs: { monitors: ['a'] } }),
  'kubernetes rbd-removed 1.31': removedVolume('v1.30.9', '1.31.0', { rbd: { image: 'a' } }),
  'traefik rule-syntax 3.0': example(upgrade('traefik', '3.3.6'), (tag) => [...nodes(), ...app(`traefik:${tag}`)], '2.11.24', '3.0.4'),
};

const ROWS = componentsIn(BUILT_IN_TABLES).flatMap(({ component, changes }) =>
  changes.map((change) => [`${component} ${change.id} ${change.since}`, change]),
);

test('every row has its examples', () => assert.equal(Object.keys(EXAMPLES).sort(), ROWS.map(([key]) => String(key)).sort()));

test('the manual lists the fields of every subject', () => {
  const page = readFileSync(new URL('../../../../docs/reference/published-changes.md', import.meta.url), 'utf8');
  const listed = (name) => new RegExp(`^\\| \`${name}\` .*\\| (.*) \\|$`, 'm').exec(page)[1].replaceAll('`', '');
  for (const { name, fields } of SUBJECTS) assert.is(listed(name), Object.keys(fields).join(', '));
});

for (const [key, { effect, rule, unseen, severity = 'warning' }] of ROWS)
  test(key, () => {
    const { step, used, unused, texts } = EXAMPLES[key];
    for (const write of [snapshotOf, dumpOf]) {
      const reported = (objects) =>
        lint([write(objects), ...texts], step)
          .split('\n')
          .filter((line) => line.includes(rule ? ` ${rule}: ` : effect))
          .map((line) => line.split(' ')[0]);
      assert.equal([reported(used), reported(unused)], [[unseen ? 'info' : severity], []], write.name);
    }
  });

test.run();
