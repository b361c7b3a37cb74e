/** A query sees the earlier steps, or its answer is unknown. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { CLUSTER, stepsOf } from './helpers.js';
import { outline, problemsOf } from './shell-outline.js';

const DATABASE = '    - { name: db, namespace: shop, kind: StatefulSet, labels: { app: db }, pods: [{ name: db-0, node: worker-1 }] }\n';
const POOLS = CLUSTER.replaceAll(/labels: \{ pool: (\w) \}/g, 'labels: { pool: $1, eks.amazonaws.com/nodegroup: $1 }');
const [inventory] = read([parseInput({ file: 'cluster.yaml', text: POOLS + DATABASE })]).inventories;
const files = {
  'cordon.yml': '- { hosts: "worker-1,worker-2", serial: 1, tasks: [{ command: "kubectl cordon {{ inventory_hostname }}" }] }',
};

/** The output of a query after a step, with commas between its words. Undefined if it is unknown. */
function answerAfter(step, query) {
  const script = `${step}\nanswer=$(${query})\nkubectl label node cp-3 "answer=$(echo $answer | tr ' ' _)"`;
  const { label } = stepsOf('run.sh', script, { inventory, files }).steps.at(-1) ?? {};
  return /^answer=([\w.-]*)$/.exec(label ?? '')?.[1].replaceAll('_', ',');
}

const SHOP = 'kubectl -n shop';
const field = (object, path) => `${SHOP} get ${object} -o jsonpath='{${path}}'`;
const REPLICAS = field('deploy web', '.spec.replicas');
const WEB_PODS = field('pods -l app=web', '.items[*].metadata.name');
const DEPLOYMENTS = field('deploy', '.items[*].metadata.name');
const nodes = (selector) => field(`nodes -l ${selector}`, '.items[*].metadata.name');
const CORDON = field('node worker-1', '.spec.unschedulable');
const READY = field('node worker-1', '.status.conditions[?(@.type=="Ready")].status');
const HAS_CONFIG = `ssh worker-1 'test -f /etc/kubernetes/kubelet.conf; echo $?'`;
const NEW_POOL = 'eksctl create nodegroup --cluster shop --name c --nodes 2';

for (const [step, query, expected] of [
  [`${SHOP} scale deploy/web --replicas=5`, REPLICAS, '5'],
  [`${SHOP} scale deploy --all --replicas=5`, REPLICAS, '5'],
  [`${SHOP} patch deploy web -p '{"spec":{"replicas":5}}'`, REPLICAS, '5'],
  [`kubectl apply -f x.yaml; ${SHOP} scale deploy/web --replicas=5; kubectl apply -f x.yaml`, REPLICAS, undefined],
  [`${SHOP} scale deploy/web --replicas=5; ${SHOP} edit deploy web`, REPLICAS, undefined],
  [`${SHOP} patch deploy web -p '{"spec":{"replicas":5,"paused":true}}'`, REPLICAS, undefined],
  [`${SHOP} scale deploy/web --replicas=$COUNT`, REPLICAS, undefined],
  [`${SHOP} autoscale deploy web --min=3 --max=9`, REPLICAS, undefined],
  ['helm upgrade web ./chart -n shop', REPLICAS, undefined],
  [`${SHOP} scale sts/db --replicas=5`, REPLICAS, '2'],
  [`${SHOP} rollout restart deploy/web`, REPLICAS, '2'],
  [`${SHOP} create configmap settings`, REPLICAS, '2'],
  [`${SHOP} scale deploy/web --replicas=5`, field('deploy web', '.status.readyReplicas'), undefined],

  [`${SHOP} delete pod web-a`, WEB_PODS, undefined],
  [`${SHOP} rollout restart deploy/web`, WEB_PODS, undefined],
  [`${SHOP} set image deploy/web web=web:2`, WEB_PODS, undefined],
  [`${SHOP} scale deploy/web --replicas=1`, WEB_PODS, undefined],
  [`${SHOP} label pod web-a app-`, WEB_PODS, undefined],
  ['kubectl drain worker-2', WEB_PODS, undefined],
  ['kubectl drain worker-2 worker-4', WEB_PODS, undefined],
  ['kubectl taint node worker-2 a=b:NoExecute', WEB_PODS, undefined],
  ['kubectl drain worker-4', WEB_PODS, 'web-a,web-b'],
  [`${SHOP} delete pod db-0`, WEB_PODS, 'web-a,web-b'],
  [`${SHOP} delete pod db-0`, field('pods -l app=db', '.items[*].metadata.name'), 'db-0'],
  [`${SHOP} delete pod db-0`, field('pod db-0', '.spec.nodeName'), undefined],
  [`${SHOP} delete deploy web`, DEPLOYMENTS, undefined],
  [`${SHOP} create deployment api --image=api`, DEPLOYMENTS, undefined],
  ['kubectl delete namespace shop', field('ns', '.items[*].metadata.name'), undefined],

  ['kubectl label node worker-3 pool=a --overwrite', nodes('pool=a'), 'worker-1,worker-2,worker-3'],
  [`kubectl patch node worker-3 -p '{"metadata":{"labels":{"pool":"a"}}}'`, nodes('pool=a'), undefined],
  [`kubectl label node -l 'pool in (b)' pool=a --overwrite`, nodes('pool=a'), undefined],
  ['kubectl delete node worker-1', nodes('pool=a'), undefined],
  ['kubectl delete node worker-3', nodes('pool=a'), 'worker-1,worker-2'],
  [NEW_POOL, nodes('pool=a'), undefined],
  [NEW_POOL, nodes('eks.amazonaws.com/nodegroup=a'), 'worker-1,worker-2'],
  [NEW_POOL, 'aws eks list-nodegroups --query nodegroups[] --output text', undefined],
  ['kubectl taint node worker-1 a=b:NoSchedule', field('node worker-1', '.spec.taints[*].key'), undefined],
  ['kubectl drain worker-1 worker-2', CORDON, undefined],
  ['ansible-playbook -i worker-1,worker-2, cordon.yml', CORDON, 'true'],
  ['ssh worker-1 poweroff', READY, undefined],
  ['ssh worker-1 systemctl stop kubelet', READY, undefined],
  ['ssh worker-1 systemctl stop kubelet; ssh worker-1 systemctl start kubelet', READY, 'True'],
  ['ssh worker-1 kubeadm upgrade node', field('node worker-1', '.status.nodeInfo.kubeletVersion'), undefined],
  ['ssh worker-1 kubeadm reset -f', HAS_CONFIG, undefined],
  ['ssh worker-1 rm /etc/kubernetes/kubelet.conf', HAS_CONFIG, undefined],
])
  test(`after ${step}, ${query} is ${expected ?? 'unknown'}`, () => {
    assert.type(answerAfter('', query), 'string');
    assert.is(answerAfter(step, query), expected);
  });

test('a loop waits for the number of replicas that the script has set', () => {
  const waits = (count) =>
    outline(`${SHOP} scale deploy/web --replicas=5
      until [ "$(${field('deploy web', '.status.readyReplicas')})" -ge ${count} ]; do sleep 5; done`).includes('[pods-ready]');
  assert.equal([5, 2].map(waits), [true, false]);
});

test('the name of a replaced pod is unknown also if a polling loop has read it', () => {
  const script = `${SHOP} rollout restart deploy/web
    until pods=$(${SHOP} get pods -l app=web --no-headers) && ! echo "$pods" | grep -q 0/1; do sleep 5; done
    ${SHOP} delete pod $(echo "$pods" | awk '{ print $1 }')`;
  assert.match(outline(script), '[pods-ready]');
  assert.match(problemsOf(script), 'depends on an unknown value');
});

test('etcdctl member list names the members until the script has removed one', () => {
  const members = [1, 2, 3].map((n) => `{ name: cp-${n}, address: 192.0.2.1${n} }`).join(', ');
  const text = CLUSTER.replace('topology: stacked', `topology: stacked, members: [${members}]`);
  const options = { inventory: read([parseInput({ file: 'cluster.yaml', text })]).inventories[0] };
  const removal = (name) => `id=$(etcdctl member list | grep ${name} | cut -d, -f1)\netcdctl member remove "$id"\n`;
  const { steps, problems } = stepsOf('run.sh', removal('192.0.2.13') + removal('192.0.2.12'), options);
  assert.equal(steps, [{ action: 'run', command: 'etcdctl member remove id-of-cp-3' }]);
  assert.match(problems[0].message, 'depends on an unknown value');
});

test.run();
