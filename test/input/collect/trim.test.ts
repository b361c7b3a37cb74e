import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { ListParser } from '../../../src/input/collect/list-parser.js';
import { configMaps, collectedResources } from '../../../src/input/collect/resources.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { COREDNS, POD, SECRET } from './cluster.js';

const test = suite('collect: allow-lists');
const ALL = [...collectedResources(), configMaps()];

function trimmed(object: Record<string, unknown>) {
  const text = JSON.stringify(trimObject(object, ALL.find(({ kind }) => kind === object.kind)!) ?? null);
  assert.not.match(text, SECRET);
  return JSON.parse(text);
}
const container = (fields: object) => trimmed({ ...POD, spec: { containers: [fields] } }).spec.containers[0];

test('scheduling fields are kept whole', () => {
  const spec = {
    affinity: { podAffinity: { futureField: 1 } },
    topologySpreadConstraints: [{ maxSkew: 1, minDomains: 3 }],
    tolerations: [{ operator: 'Exists' }],
    priority: 0,
    containers: [{ ports: [{ hostPort: 80, hostIP: '10.0.0.1' }] }],
    volumes: [
      { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
      { name: 'tmp', emptyDir: {} },
    ],
  };
  assert.equal(trimmed({ ...POD, spec }).spec, spec);
  assert.equal(trimmed(POD).spec.containers[0].livenessProbe, { exec: {} });
});

test('control plane flags keep their names and only allowed values', () => {
  const script = `X=${SECRET} kube-apiserver --goaway-chance 0.01 --x ${SECRET} --token=1234 --etcd-servers=https://u:${SECRET}@e:2379 -p${SECRET}`;
  assert.equal(container({ name: 'kube-apiserver', command: ['sh', '-c', script] }).command, [
    '--goaway-chance=0.01',
    '--x=REDACTED',
    '--token=REDACTED',
    '--etcd-servers=https://e:2379',
  ]);
});

test('kube-vip and Vault keep their settings without their passwords', () => {
  const env = [
    { name: 'vip_arp', value: 'true' },
    { name: 'bgp_peers', value: SECRET },
    { name: 'VAULT_DEV_ROOT_TOKEN_ID', value: SECRET },
  ];
  const vip = container({ image: 'rancher/mirrored-kube-vip-kube-vip:v1', args: ['manager', '--peerPass', '1234'], env });
  assert.equal([vip.args, vip.env], [['manager', '--peerPass=REDACTED'], [env[0]]]);
  const unrecognized = container({ image: 'kube-vip:v1', env: [{ name: 'vip_new', value: SECRET }] });
  assert.equal(unrecognized.env, [{ name: 'vip_new', value: 'REDACTED' }]);
  assert.equal(container({ image: 'vault:1', env }).env, [{ name: 'VAULT_DEV_ROOT_TOKEN_ID', value: 'REDACTED' }]);
});

test('documents in ConfigMaps are trimmed too', () => {
  const { data } = trimmed({
    ...COREDNS,
    data: {
      ...COREDNS.data,
      kubeconfig: `clusters: [{ cluster: { server: "https://api" } }]\nusers: [{ user: { token: ${SECRET} } }]`,
      ClusterConfiguration: `apiServer: { extraArgs: [{ name: x, value: ${SECRET} }], extraEnvs: [${SECRET}] }`,
      kubelet: `a: [${SECRET}`,
    },
  });
  assert.is(data.Corefile, '.:53 {\n  health { lameduck 5s }\n  etcd {\n    credentials REDACTED REDACTED\n  }\n}\n');
  assert.is(data.kubeconfig, '{"clusters":[{"cluster":{"server":"https://api"}}]}');
});

test('the last applied manifest is kept only as evidence of a removed API', () => {
  const key = 'kubectl.kubernetes.io/last-applied-configuration';
  const applied = (apiVersion: string) =>
    trimmed({
      kind: 'FlowSchema',
      metadata: { uid: '1', annotations: { [key]: JSON.stringify({ apiVersion, kind: 'FlowSchema', spec: SECRET }) } },
    });
  assert.is(
    applied('flowcontrol.apiserver.k8s.io/v1beta2').metadata.annotations[key],
    '{"apiVersion":"flowcontrol.apiserver.k8s.io/v1beta2","kind":"FlowSchema"}',
  );
  assert.is(applied('flowcontrol.apiserver.k8s.io/v1'), null);
});

test('a List is parsed wherever it is split, and rejected wherever it is cut off', () => {
  const items = [{ a: '}"]\\', b: [{}] }, { c: '{' }];
  const text = JSON.stringify({ items, metadata: { resourceVersion: '' } }, undefined, 1);
  for (let cut = 0; cut < text.length; cut++) {
    const parser = new ListParser();
    const first = parser.write(text.slice(0, cut));
    assert.throws(() => parser.end());
    assert.equal([...first, ...parser.write(text.slice(cut))], items);
    parser.end();
  }
});

test('the endpoints of an external etcd are kept without their credentials', () => {
  const ClusterConfiguration = `etcd: { external: { endpoints: ["https://root:${SECRET}@192.0.2.31:2379"] } }`;
  const { data } = trimmed({ ...COREDNS, data: { ClusterConfiguration } });
  assert.match(data.ClusterConfiguration, '192.0.2.31:2379');
  assert.not.match(data.ClusterConfiguration, SECRET);
});

test.run();
