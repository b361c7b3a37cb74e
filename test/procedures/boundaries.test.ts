/** Each state that counts as harmless, beside the nearest ones that do not. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Cluster, filesOf, scriptNamed } from './files.js';
import { lint } from './judge.js';
import { allAtOnce, carelessScript } from './twins.js';
import { long, longExcept } from '../long.js';

type Edit = readonly [string | RegExp, string];

/** Applies each edit to the script and to the files of the cluster. */
function lintEdited(script: string, edits: readonly Edit[] = [], cluster: Cluster = 'kubeadm') {
  let files = Object.entries({ 'plan.sh': script, ...filesOf(cluster) });
  for (const [from, to] of edits) {
    const edited: typeof files = files.map(([name, text]) => [name, text.replace(from, to)]);
    assert.not.equal(edited, files, `no file has ${from}`);
    files = edited;
  }
  return lint(Object.fromEntries(files), ['--fail-on-doubt']);
}

function testHarms(rule: string, script: string, variants: Record<string, readonly Edit[]>) {
  for (const [reason, edits] of Object.entries(variants)) {
    longExcept(test, [
      'the kubelet stops, and a Service',
      'the API server stops, and an application runs on unknown',
      'the API server stops, and the other',
      'only one manifest',
      'the node is uncordoned',
      'the API server never',
    ])(`${rule} is a harm if ${reason}`, () => {
      const { harms, text } = lintEdited(script, edits);
      assert.ok(harms.includes(rule), text);
    });
  }
}

const NOT_READY = 'outage/node-not-ready';
const STOPPED_KUBELET = `for node in cp-1; do ssh $node sudo systemctl stop kubelet; done
sleep 120
for node in cp-1; do ssh $node sudo systemctl start kubelet; done
`;
const STOPPED_APISERVER = `for node in cp-1; do ssh $node sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; done
sleep 120
for node in cp-1; do ssh $node sudo mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/; done
`;
const LOCAL_KUBELETS: Edit = ['kubelet: { ', 'kubelet: { featureGates: { ControlPlaneKubeletLocalMode: true }, '];

const RELIED_ON: Record<string, readonly Edit[]> = {
  'an application runs on the node': [['api-0, node: worker-1', 'api-0, node: cp-1']],
  'an application runs on unknown nodes': [[/ {6}pods:\n.*api-0.*\n.*\n/, '']],
  'the workloads are unknown': [[/\n {2}workloads:.*/s, ' {}\n']],
  'DNS is unknown': [[/ {2}dns:.*/s, '']],
  'all DNS pods run on the node': [['coredns-2, node: worker-2', 'coredns-2, node: cp-1']],
  'the other DNS pod is not Ready': [['coredns-2, ', 'coredns-2, ready: false, ']],
  'the node of the other DNS pod is NotReady too': [
    ['coredns-2, node: worker-2', 'coredns-2, node: cp-2'],
    [/in cp-1;/g, 'in cp-1 cp-2;'],
  ],
  'a Service selects its DaemonSet': [['  services:\n', '$&    - { name: intake, namespace: logging, selector: { app: log-agent } }\n']],
  'a MachineHealthCheck may replace the node': [['  services:\n', '  healthChecks: [{ name: all, timeout: 1m }]\n$&']],
  'it does not end': [[/sleep 120.*/s, '']],
};

for (const [component, script] of Object.entries({ kubelet: STOPPED_KUBELET, 'API server': STOPPED_APISERVER })) {
  test(`a spare node that is NotReady without its ${component} is a note`, () => {
    const { harms, notes } = lintEdited(script, [LOCAL_KUBELETS]);
    assert.equal(harms, []);
    assert.ok(notes.includes(NOT_READY));
  });

  for (const [reason, edits] of Object.entries(RELIED_ON))
    testHarms(NOT_READY, script, { [`the ${component} stops, and ${reason}`]: [LOCAL_KUBELETS, ...edits] });
}

long(test)('a node is not spare once a drain has moved pods to it', () => {
  const script = `kubectl cordon worker-3 worker-4 cp-2 cp-3\nkubectl drain worker-1 --ignore-daemonsets\nsleep 120\n${STOPPED_KUBELET}`;
  assert.ok(lintEdited(script, [], 'rke2').harms.includes(NOT_READY));
});

test('a defragmentation passes --fail-on-doubt in turn, and fails at once', () => {
  const script = scriptNamed('etcd-defragment-stacked');
  assert.is(lintEdited(script).status, 0);
  assert.is(lintEdited(carelessScript(script, allAtOnce('outage/api-unavailable'))).status, 1);
});

const RENEWAL = `for node in cp-1 cp-2 cp-3; do
  ssh $node sudo kubeadm certs renew all
  ssh $node 'sudo mv /etc/kubernetes/manifests/*.yaml /root/stopped/'
  sleep 20
  ssh $node 'sudo mv /root/stopped/*.yaml /etc/kubernetes/manifests/'
  until ssh $node curl -ksf https://127.0.0.1:6443/readyz; do sleep 5; done
done
`;

long(test)('moving all manifests away and back loads renewed certificates', () => {
  const { harms, status } = lintEdited(RENEWAL);
  assert.equal({ harms, status }, { harms: [], status: 0 });
});

testHarms('certificate/renewed-not-loaded', RENEWAL, {
  'only one manifest was away': [['manifests/*.yaml', 'manifests/kube-apiserver.yaml']],
  'the renewal comes last': [[/(.*certs renew all\n)((?:.*\n)*)done/, '$2$1done']],
});

testHarms('outage/etcd-no-quorum', scriptNamed('reboot'), {
  'curl also succeeds on an error': [[/until kubectl.*/, 'until curl -sk https://$node:6443/readyz; do sleep 5; done']],
  'nothing waits for /readyz': [[/.*until kubectl.*\n/, '']],
  'the wait asks another API server': [['https://$node:6443', 'https://cp-3:6443']],
  'the installer is unknown': [[', installer: kubeadm', '']],
  'the API servers use other members too': [
    ['installer: kubeadm', '$&, apiserver: { flags: { etcd-servers: "https://127.0.0.1:2379,https://10.0.0.12:2379" } }'],
  ],
});

const NEWER = 'kubelet/newer-than-apiserver';

testHarms(NEWER, scriptNamed('kubespray-order'), {
  'the kubelet precedes the API server of its drained node': [],
  'the node is uncordoned first': [[/(.*kubeadm upgrade.*\n)(.*uncordon.*\n)/, '$2$1']],
  'only the last server is not drained': [['  kubectl drain', '  [ "$node" = cp-3 ] || kubectl drain']],
  'the API server never follows': [[/.*kubeadm upgrade.*\n/, '']],
  'the kubelet is two minor versions ahead': [['=1.36.3', '=1.37.3']],
  'the node is a worker': [['in cp-2 cp-3 worker-1', 'in worker-1 cp-2 cp-3']],
});

const NEW_SERVERS = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: new-servers }
spec:
  steps:
${[1, 2, 3]
  .map(
    (index) => `    - { action: add, nodes: [new-${index}], role: control-plane, gate: etcd-healthy }
    - { action: drain, node: cp-${index}, flags: { ignoreDaemonsets: true } }
    - { action: etcd-member, operation: remove, node: cp-${index} }
    - { action: remove, node: cp-${index}, mode: graceful }
`,
  )
  .join('')}`;

long(test)('only nodes that balance their own connections are known to find new API servers', () => {
  const doubtsOn = (cluster: Cluster) => {
    const files = filesOf(cluster);
    const withoutBalancer = files['cluster.yaml'].replace(/ {2}loadBalancers:.*(?= {2}dns:)/s, '');
    return lint({ 'plan.yaml': NEW_SERVERS, ...files, 'cluster.yaml': withoutBalancer }).doubts;
  };
  assert.equal(doubtsOn('rke2'), []);
  assert.ok(doubtsOn('kubeadm').includes('outage/api-unavailable'));
});

test.run();
