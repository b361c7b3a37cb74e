import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('members that a plan names');

function problems(steps: string[], etcd = '{ topology: stacked }'): string[] {
  const text = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  nodes:
    - { name: cp, count: 3, roles: [control-plane] }
    - { name: worker-1 }
  etcd: ${etcd}
  loadBalancers: [{ name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, { name: third, node: cp-3 }] }]
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec:
  steps:
${steps.map((step) => `    - ${step}`).join('\n')}
`;
  return check([parseInput({ file: 'case.yaml', text })], [])
    .report.findings.filter(({ rule }) => rule.startsWith('input/'))
    .map(({ severity, message }) => `${severity} ${message}`);
}
const remove = (member: string) => `{ id: drop, action: etcd-member, operation: remove, member: ${member} }`;

test('an unknown etcd member is an error with a suggestion', () => {
  assert.equal(problems([remove('cp-1')]), []);
  assert.equal(problems([remove('cp-11')]), ['error etcd has no member cp-11; did you mean "cp-1"?']);
  assert.equal(problems(['{ action: defrag, nodes: [worker-1] }']).length, 1, 'a node without a member');
  assert.equal(problems([remove('e1')], '{ topology: external, members: [{ name: e1 }, { name: e2 }] }'), []);
  assert.equal(problems([remove('e9')], '{ topology: external }'), [
    'warning drop is not simulated, because the members of etcd are unknown',
  ]);
});

test('stacked etcd without control-plane nodes is a contradiction, unless a balancer names them', () => {
  const contradictionsOf = (spec: string) =>
    check(
      [
        parseInput({
          file: 'case.yaml',
          text: `{"apiVersion":"premortem.dev/v1alpha1","kind":"ClusterInventory","metadata":{"name":"c"},"spec":${spec}}\n---\n{"apiVersion":"premortem.dev/v1alpha1","kind":"ChangePlan","metadata":{"name":"p"},"spec":{"steps":[{"action":"reboot","node":"m-1","mode":"graceful"}]}}`,
        }),
      ],
      [],
    ).report.findings.flatMap(({ rule, message }) => (rule === 'input/contradiction' ? message : []));
  const [nodes, etcd] = ['"nodes":[{"name":"m-1"},{"name":"m-2"}]', '"etcd":{"topology":"stacked"}'];
  assert.match(contradictionsOf(`{${nodes},${etcd}}`).join(), /no node has the control-plane role/);
  assert.equal(contradictionsOf(`{${nodes},${etcd},"loadBalancers":[{"name":"a","fronts":"kube-apiserver","members":["m-1","m-2"]}]}`), []);
  assert.equal(contradictionsOf(`{"nodes":[{"name":"m-1","roles":["control-plane"]}],${etcd}}`), []);
});

test('etcd members with the same name are distinguished by node and address', () => {
  const pod = (node: string, address: string) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `etcd-${node}`,
      namespace: 'kube-system',
      labels: { component: 'etcd' },
      annotations: { 'kubernetes.io/config.source': 'file' },
    },
    spec: { nodeName: node, containers: [{ name: 'etcd', image: 'etcd:3.5.9-0', command: ['etcd', '--name=default'] }] },
    status: { podIP: address },
  });
  const member = (address: string) => ({ ID: 1, name: 'default', peerURLs: [`https://${address}:2380`], clientURLs: [] });
  const membersOf = (...documents: object[]) =>
    read(documents.map((document, index) => parseInput({ file: `${index}.json`, text: JSON.stringify(document) }))).inventories[0]!.etcd!
      .members!;
  const node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'm1', labels: { 'node-role.kubernetes.io/control-plane': '' } },
    status: {},
  };
  const pods = { apiVersion: 'v1', kind: 'List', items: [node, ...['m1', 'm2', 'm3'].map((name, i) => pod(name, `10.0.0.${i + 1}`))] };
  const members = { header: { cluster_id: 1 }, members: [2, 1, 3].map((i) => member(`10.0.0.${i}`)) };
  const nodes = ['m1', 'm2', 'm3'];
  assert.equal(
    membersOf(pods).map((one) => one.node),
    nodes,
  );
  assert.equal(
    membersOf(pods, members).map((one) => [one.node, one.address]),
    nodes.map((name, i) => [name, `10.0.0.${i + 1}`]),
  );
  assert.equal(
    membersOf({ ...pods, items: [node] }, members).map(({ host }) => host),
    ['10.0.0.2', '10.0.0.1', '10.0.0.3'],
  );

  const outside = (more: string) =>
    `{ topology: external, members: [${[1, 2, 3].map((i) => `{ name: default${more.replace('N', `${i}`)} }`).join(', ')}] }`;
  assert.equal(problems([remove('10.9.0.2')], outside(', address: 10.9.0.N')), []);
  assert.equal(problems([remove('default')], outside(', address: 10.9.0.N')), [
    'error 3 etcd members are named default: specify one by its address',
  ]);
  assert.equal(new Set(problems(['{ action: backup }'], outside(''))).size, 1);
  assert.match(
    problems(['{ action: backup }'], outside(''))[0]!,
    'two etcd members are named default: specify the node, host or address of each',
  );
});

test('a plan may name etcd members that earlier steps added or removed', () => {
  const add = '{ id: join, action: etcd-member, operation: add, member: worker-1 }';
  assert.equal(problems([add, remove('worker-1')]), []);
  assert.equal(problems([remove('cp-1'), '{ id: d, action: defrag, nodes: [cp-1] }']), [
    'error etcd no longer has a member cp-1: drop removed it',
  ]);
});

test('an unknown load balancer member in a plan is an error', () => {
  const off = (member: string) => `{ action: lb-member, operation: disable, member: ${member} }`;
  assert.equal(problems([off('cp-1'), off('third'), off('cp-3')]), []);
  assert.equal(problems([off('cp-4')]), ['error api has no member cp-4; did you mean "cp-1"?']);
  const silent = '{ id: off, action: lb-member, operation: disable }';
  assert.equal(problems([silent]), ['error off does not specify a member']);
  assert.equal(problems([`{ each: { role: control-plane }, steps: [${silent}] }`]), [], 'the one on the node whose turn it is');
});

test('an external etcd host can be stopped, but is no target for kubectl', () => {
  const text = (steps: string) => `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec: { nodes: [{ name: n }], etcd: { topology: external, members: [{ name: e0 }, { name: e1, host: etcd-b }, { name: e2, node: n }] } }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec: { steps: [${steps}] }
`;
  const messagesFor = (steps: string) => read([parseInput({ file: 'c.yaml', text: text(steps) })]).findings.map(({ message }) => message);
  assert.equal(messagesFor('{ action: reboot, nodes: [e0, etcd-b] }'), []);
  assert.equal(messagesFor('{ action: reboot, node: e1 }'), ['there is no node e1: the etcd member of that name runs on etcd-b']);
  assert.equal(messagesFor('{ id: d, action: drain, node: e0 }'), ['e0 is not a Kubernetes node: drain applies only to nodes']);
});

test.run();
