import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseInput } from '../../../src/input/read/parse.js';
import { clusterOf, LOG, NODES, PODS, readTexts } from './captures.js';

const test = suite('read: captured output');
const names = (text: string) => clusterOf(text).nodes.map(({ name }) => name);
const yamlNode = (name: string) => `apiVersion: v1\nkind: Node\nmetadata:\n  name: ${name}\n`;

for (const line of [
  '$ kubectl get nodes -o json',
  '[root@cp-1 ~]# kubectl get nodes -o json',
  '\x1b[32mops@jump\x1b[0m:~$ ',
  'PS C:\\ops> kubectl get nodes -o json',
  '(⎈|prod:default) ops@jump:~$ kubectl get nodes -o json',
  '└─$ kubectl get nodes -o json',
  'Switched to context "prod".',
  '```',
  'Warning: v1 Endpoints is deprecated in v1.33+',
  'I0102 10:00:00.000001 7 request.go:697] Waited for 1s',
])
  test(`JSON and YAML are read between ${JSON.stringify(line)}`, () => {
    assert.equal(names(`${line}\r\n${NODES}${line}`), ['w-1', 'w-2']);
    assert.equal(names(`${line}\n${yamlNode('a')}${line}`), ['a']);
  });

test('JSON output may be followed by the next shell prompt on the same line', () => {
  for (const prompt of ['%', 'ops@jump:~$ ']) assert.equal(names(NODES.trimEnd() + prompt), ['w-1', 'w-2']);
});

test('unrecognized text above JSON is reported', () =>
  assert.match(readTexts(`$ cat x\nNodes of prod\n${NODES}`).messages, /^2 error this text is not part of the JSON below it/));

test('an error of kubectl is reported even if it is valid YAML', () => {
  const failure = 'Error from server (Forbidden): pods is forbidden\n';
  assert.match(readTexts(`${yamlNode('a')}${failure}`).messages, /^5 error kubectl reported an error/);
  assert.match(readTexts(NODES, failure).messages, /^1 error kubectl reported an error[^\n]*$/);
});

test('a prompt separates YAML documents', () => assert.equal(names(`${yamlNode('a')}$ k get no b -o yaml\n${yamlNode('b')}`), ['a', 'b']));

test('positions in captured terminal output refer to the original text', () => {
  const text = `$ kubectl get nodes\n${NODES.replace(/"[^"]*"/g, '\x1b[34m$&\x1b[0m')}`;
  const { source } = parseInput({ file: 'nodes.json', text });
  const { start, end } = source.locate('/0/items/1/metadata/name');
  assert.equal([source.text, text.slice(start, end)], [text, '"w-2"']);
});

test('cluster-info dump is read past its logs', () => {
  const { nodes, workloads } = clusterOf(`${NODES}${LOG}${PODS}${LOG}Cluster info dumped to standard output\n`);
  assert.equal([nodes.length, workloads[0]?.namespace, workloads[0]?.pods?.[0]?.node], [2, 'shop', 'w-1']);
});

test('truncated output, a failed command and a stray command in a plan are errors', () => {
  assert.match(readTexts(`$ kubectl get no\n${NODES.slice(0, 90)}`).messages, /^2 error/);
  assert.match(readTexts(`${NODES}Error from server (Forbidden): pods is forbidden\n`).messages, /^2 error kubectl reported an error/);
  const plan = 'apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\n$ kubectl drain w-1\n';
  assert.is(parseInput({ file: 'plan.yaml', text: plan }).problems.length, 1);
});

test('brackets and quotes may continue at any indentation in a manifest', () => {
  const text = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  template:
    metadata:
      labels:
        note: "two
words"
    spec:
      containers: [ # comment
      { name: web, image: "web:1.0" }
      ]
  replicas: 2
`;
  const { images, labels, replicas } = clusterOf(text).workloads[0]!;
  assert.equal([images, labels, replicas], [['web:1.0'], { note: 'two words' }, 2]);
  assert.is(readTexts(text).locate({ file: '0.txt', pointer: '/0/spec/replicas' }).line, 14);
  assert.ok(readTexts(text.replace(']', '')).invalid);
});

test('YAML 1.1 booleans, tags and null documents are accepted as by kubectl', () => {
  const text = `${yamlNode('a')}  annotations: { a: !!binary aGk=, b: !!timestamp 2020-01-01, c: !own x }\nspec: { unschedulable: yes }\n---\nnull\n`;
  assert.is(clusterOf(text).nodes[0]!.unschedulable, true);
  assert.is(clusterOf(text.replace('yes', 'off')).nodes[0]!.unschedulable, false);
});

test('duplicate keys that result from redaction are not an error', () => {
  assert.equal(names(NODES.replace('{', '{"***HIDDEN***":1,"***HIDDEN***":2,')), ['w-1', 'w-2']);
});

test('kube-proxy is absent if the kubeadm configuration skips it, unless its DaemonSet exists', () => {
  const head = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ';
  const skip = `${head}InitConfiguration\nskipPhases: [addon/kube-proxy]\n`;
  const mode = (...texts: string[]) => clusterOf(NODES, ...texts).nodes[0]!.kubeProxyMode;
  assert.is(mode(skip), 'none');
  assert.is(mode(`${head}ClusterConfiguration\nproxy: { disabled: true }\n`), 'none');
  assert.is(mode(skip.replace('kube-proxy', 'coredns')), undefined);
  assert.is(mode(skip, 'apiVersion: apps/v1\nkind: DaemonSet\nmetadata: { name: kube-proxy, namespace: kube-system }\n'), undefined);
});

test.run();
