import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { fence, inventoryOf, poolsOf, summary } from './helpers.js';

const WORKERS = 'w1,w2,w3,w4';
const MASTERS = 'cp-1,cp-2,cp-3';
const REBOOT = fence('sudo reboot');
const CYCLE = fence('kubectl drain <node>\nssh <node> reboot\nkubectl uncordon <node>');
const APPLY = 'kubeadm upgrade apply v1.34.3';
const FIRST = `# Plan\n## First control plane node${fence(`${APPLY}\nsystemctl restart kubelet`)}`;
const FIRST_STEPS = `${APPLY} cp-1; restart kubelet cp-1`;
const EARLIER = `# Notes\n## Draining${fence('kubectl drain worker-1\nkubectl uncordon worker-1')}\n`;
const FURTHER = `by 1 (${APPLY}; restart kubelet)`;
const talos = (...nodes) => nodes.map((node) => `talosctl upgrade -n ${node}`).join('; ');
const ONE = { NODE: 'worker-1' };
const K3S = inventoryOf('v1.33.4+k3s1', 'name: s, roles: [control-plane]', 'name: a, roles: [worker]', 'name: b, roles: [worker]');
const EKS = poolsOf('eks.amazonaws.com/nodegroup');
const INSTALL = 'curl -sfL https://get.k3s.io |';

const CASES = {
  'placeholder spellings': [
    ...['[the-node]', '{node}', '< node >', '<name>', '<NOME_NODO>', '$TARGET', 'node/<name>', 'worker-<N>'].map((operand) => [
      fence(`kubectl drain ${operand}`),
      'drain w1',
      ONE,
    ]),
    [fence('kubectl drain --force <name>'), 'drain w1', ONE],
    [fence('kubectl drain <name>'), 'drain w2', { ...ONE, NAME: 'worker-2' }],
    [fence('ssh <proxmox-host> reboot'), 'error@3', ONE],
    [fence('kubectl drain <worker-node-2>\nssh $CP3_IP reboot'), 'drain w2; reboot cp-3'],
    [fence('kubectl drain <worker-9>'), 'error@3'],
    [fence('kubectl drain worker-1', 'yaml'), 'error@3'],
    [`\x1b[1m## On cp-2\x1b[0m${fence('\x1b[32msudo\x1b[0m \\\n  reboot')}`, 'reboot cp-2'],
    [fence('oc adm drain <node1>\noc debug node/<node1>\nsystemctl reboot'), 'drain w1; reboot w1', { NODE1: 'worker-1' }],
    [fence('kubectl drain <node1>'), 'error@3', ONE],
    [fence('kubectl drain <second-master>\nssh <first-worker> reboot'), 'error@3; error@4', ONE],
    ...['v1.NN.N', '$K8S_VERSION'].map((version) => [
      `On cp-1:${fence(`kubeadm upgrade apply ${version}`)}`,
      `${APPLY} cp-1`,
      { VERSION: 'v1.34.3' },
    ]),
    ['`kubectl drain worker-1` : this moves the pods.', 'drain w1'],
  ],
  'the node of an earlier section': [
    [`${EARLIER}## Upgrade${fence(APPLY)}`, `drain w1; uncordon w1; ${APPLY} cp-1`],
    [`${fence('kubectl drain worker-1')}${fence(APPLY)}`, `drain w1; ${APPLY} w1`],
    [
      `${EARLIER}## Master node${fence('systemctl restart containerd\n# Drain the master node\nkubectl drain cp-2\nreboot')}`,
      'drain w1; uncordon w1; restart containerd cp-2; drain cp-2; reboot cp-2',
    ],
  ],
  comments: [
    [fence('# Masters, two at a time\nreboot\n# 2. Reboot the workers\nreboot'), `${MASTERS} by 2 (reboot); ${WORKERS} by 1 (reboot)`],
    [fence(`${APPLY} # first master\nkubeadm upgrade node # other masters`), `${APPLY} cp-1; cp-2,cp-3 by 1 (kubeadm upgrade node)`],
    [fence('# cp-2\nreboot\n# worker-1\nsystemctl restart kubelet'), 'reboot cp-2; restart kubelet w1'],
    [
      fence('kubectl drain worker-2\nsystemctl restart etcd # masters\nsystemctl restart kubelet # workers'),
      'drain w2; restart kubelet w2',
    ],
    [`On cp-1 and worker-1, in turn:${fence('systemctl restart etcd # on masters\nreboot')}`, 'restart etcd cp-1; reboot cp-1; reboot w1'],
    [fence('kubectl drain cp-2\n# This does not affect the workers\nreboot'), 'drain cp-2; reboot cp-2'],
  ],
  'roles of placeholders and services': [
    [fence('talosctl upgrade -n <cp-ip>\ntalosctl upgrade -n <worker-ip>'), talos('cp-1', 'cp-2', 'cp-3', 'w1', 'w2', 'w3', 'w4')],
    [fence('talosctl upgrade -n <cp-ip>\ntalosctl upgrade -n <worker-ip>'), talos('cp-2', 'w1'), { NODE: 'worker-1,cp-2' }],
    [`${fence('kubectl drain <worker>')}${REBOOT}${fence('kubectl uncordon <worker>')}`, `${WORKERS} by 1 (drain; reboot; uncordon)`],
    [fence('kubectl drain <worker>'), 'error@3'],
    [fence('kubectl delete node <worker>'), 'error@3'],
    [fence('systemctl restart k3s'), 'error@3', {}, K3S],
    [fence('systemctl restart k3s-agent'), 'a,b by 1 (restart k3s-agent)', {}, K3S],
    [fence(`${INSTALL} sh -`), 'error@3', {}, K3S],
    [fence(`${INSTALL} sh -\n${INSTALL} K3S_URL=u sh -`), `a,b by 1 (${INSTALL} K3S_URL=u sh -); error@3`, {}, K3S],
  ],
  'the control plane': [
    [`# Plan\n## Control plane${fence('talosctl upgrade -n <ip>')}`, talos('cp-1', 'cp-2', 'cp-3')],
    [`# Plan\n## Control plane${REBOOT}## Workers${REBOOT}`, 'cp-2,cp-3 by 1 (reboot); reboot w1', { NODE: 'cp-2,worker-1,cp-3' }],
    [
      fence('talosctl upgrade -n <ip>\ntalosctl upgrade-k8s -n <ip>'),
      `${talos('cp-2', 'w1')}; talosctl upgrade-k8s -n cp-1`,
      { NODE: 'cp-2,worker-1' },
    ],
    [
      `# Plan\n## Control plane${fence('eksctl upgrade cluster --version 1.34 --approve')}`,
      'eksctl upgrade cluster --version 1.34 --approve',
      {},
      EKS,
    ],
    [`# Plan${fence('kubectl drain a1')}## Control plane${REBOOT}`, 'drain a1; error@7', {}, EKS],
    [`# Plan\n## Other masters${fence('kubeadm upgrade node')}`, 'warning@2', {}, K3S],
  ],
  pools: [
    [fence('eksctl upgrade nodegroup --name <pool>'), 'eksctl upgrade nodegroup --name a; eksctl upgrade nodegroup --name b', {}, EKS],
    [fence('eksctl upgrade nodegroup --name $NODEGROUP'), 'eksctl upgrade nodegroup --name b', { NODEGROUP: 'b' }, EKS],
    [fence('eksctl delete nodegroup --name <pool>'), 'error@3', {}, EKS],
  ],
  repetitions: [
    [`# Plan\n## cp-1${REBOOT}## worker-1\nFollow the same steps as you did on cp-1.`, 'reboot cp-1; reboot w1'],
    [`${FIRST}Repeat for the other masters.`, `${FIRST_STEPS}; cp-2,cp-3 ${FURTHER}`],
    [`${FIRST}## Workers\nFollow the same steps as above.`, `${FIRST_STEPS}; ${WORKERS} ${FURTHER}`],
    [`${FIRST}Proceed with the other masters.\n## Other masters${REBOOT}`, `${FIRST_STEPS}; cp-2,cp-3 by 1 (reboot); warning@7`],
    [`${CYCLE}Do this for all workers, one at a time.`, `${WORKERS} by 1 (drain; reboot; uncordon)`],
  ],
  'steps from a drain to an uncordon': [
    [
      `# Plan\n## Drain each worker${fence('kubectl drain <node>')}## Reboot${REBOOT}## Finish${fence('kubectl uncordon <node>')}`,
      `${WORKERS} by 1 (drain; reboot; uncordon)`,
    ],
    [
      `# Plan\n## On the master${fence('kubectl drain <node>')}## On the worker${REBOOT}## On the master${fence('kubectl uncordon <node>')}`,
      `${WORKERS} by 1 (drain; reboot; uncordon)`,
    ],
    [`${fence('kubectl cordon <node>')}Drain each worker:${fence('kubectl drain <node>')}`, `${WORKERS} by 1 (drain); warning@3`],
    [`# Plan\n## On the master${fence('kubectl drain <worker>')}`, 'error@4'],
    [
      `# Plan\n## A${fence('kubectl drain worker-1')}## B${REBOOT}## C${fence('kubectl uncordon worker-1')}Repeat for worker-2.`,
      'drain w1; reboot w1; uncordon w1; drain w2; reboot w2; uncordon w2',
    ],
    [
      [...['drain cp-1', 'drain <node>'].map((step) => fence(`kubectl ${step}`)), fence('ssh <node> reboot')].join(''),
      'drain cp-1; error@7; error@11',
    ],
    [`${fence('kubectl drain worker-3')}${fence('ssh <ip> reboot')}`, 'drain w3; reboot w3'],
  ],
  'steps for one node that apply to several': [
    [`Order: worker-2, cp-1.\n## Steps${CYCLE}`, 'w2,cp-1 by 1 (drain; reboot; uncordon)'],
    [fence('NODE=cp-1 # then cp-3\nssh $NODE reboot'), 'reboot cp-1; warning@3'],
    [`Repeat the following for cp-1 and cp-3:${fence('ssh cp-1 reboot')}`, 'cp-1,cp-3 by 1 (reboot)'],
    [`# Plan\n## Workers${fence('talosctl upgrade -n worker-1')}`, talos('w1')],
    [`On all workers:${fence('kubectl drain worker-1\nreboot')}`, 'drain w1; reboot w1; warning@1'],
    [`On each worker:${fence('kubectl drain worker-1\nreboot')}`, `${WORKERS} by 1 (drain; reboot)`],
    [`# Plan\n## Workers${fence('talosctl upgrade -n worker-1')}## Later${fence('talosctl upgrade -n worker-3')}`, talos('w1', 'w3')],
    ['Reboot cp-1. Finally the same for cp-2.', 'reboot cp-1; reboot cp-2'],
  ],
  'lists and variables': [
    [fence('for n in $WORKER_NODES; do kubectl cordon $n; done'), `${WORKERS} by 1 (cordon)`],
    [fence('for n in <nodes>; do kubectl cordon $n; done'), 'cp-1,cp-2 by 1 (cordon)', { NODES: 'cp-1,cp-2' }],
    [fence('talosctl reboot -n <control-plane-ips>'), `talosctl reboot -n ${MASTERS}`],
    [`# Plan${fence('NODE=worker-1')}## On each worker${fence('ssh $NODE reboot')}`, 'reboot w1; warning@5'],
    [`# Plan${fence('NODE=cp-1')}## On each worker${fence('ssh $NODE reboot')}`, 'reboot cp-1'],
  ],
  introductions: [
    [`# Plan\nPerform these steps on each worker.\n## Steps${REBOOT}`, `${WORKERS} by 1 (reboot)`],
    [`# Plan${fence('kubectl get nodes')}## Steps\nRepeat steps 1-2 for each worker.\n### 1. Go${REBOOT}`, `${WORKERS} by 1 (reboot)`],
    [
      `On cp-1:${fence(APPLY)}Then on the rest:${fence('kubeadm upgrade node')}`,
      `${APPLY} cp-1; cp-2,cp-3,${WORKERS} by 1 (kubeadm upgrade node)`,
    ],
    [`${fence(APPLY)}${fence('kubeadm upgrade node')}`, `${APPLY} cp-1; kubeadm upgrade node cp-1; warning@7`],
    [`On cp-1:${fence('# systemctl restart kubelet\nkubectl get nodes')}`, 'error@3'],
    [`# Reboot and more\n## Reboot${fence('ssh cp-1 reboot')}## More${fence('ssh cp-2 reboot')}`, 'reboot cp-1', { SECTION: 'reboo' }],
  ],
  hosts: [
    [`${fence('kubectl drain worker-1')}Install the version to match the one on the master:${REBOOT}`, 'drain w1; reboot w1'],
    [`${fence('kubectl drain worker-1')}To match the workers, on cp-2:${REBOOT}`, 'drain w1; reboot cp-2'],
    [`# Lab of one master\n## Steps\nOn cp-1:${fence('kubectl drain worker-1')}Back on the worker:${REBOOT}`, 'drain w1; reboot w1'],
    [`On cp-1:${fence('kubectl drain worker-1')}Then:${REBOOT}`, 'drain w1; reboot cp-1'],
    [fence('kubectl drain worker-1 # from the control plane\nreboot'), 'drain w1; reboot w1'],
    [`Step 1: Drain the node\n\nIt may take a while:${fence('kubectl drain worker-1')}`, 'drain w1'],
    [`Step 1: Reboot cp-1\n\nStep 2: Reboot cp-2${fence('ssh cp-2 reboot')}`, 'reboot cp-1; reboot cp-2'],
    [fence('ssh cp-1\nkubectl drain worker-1\nreboot'), 'drain w1; reboot cp-1'],
    [`## Each worker${fence('# On the master\nkubectl drain <node>\n# SSH to the worker\nreboot')}`, `${WORKERS} by 1 (drain; reboot)`],
    [`## Each worker\nOn the master:${fence('uptime\nkubectl drain <node>')}Then:${REBOOT}`, `${WORKERS} by 1 (drain; reboot)`],
    [`${fence('ssh cp-1 kubectl drain worker-1')}Repeat for worker-2.`, 'drain w1; error@5'],
    [`# Plan\n## 1. cp-1${REBOOT}## 2. Next\nSame as step 1, on cp-2.`, 'reboot cp-1; warning@7'],
    [`${fence('sh -c "if"')}${fence('ssh cp-1 reboot')}`, 'reboot cp-1; error@3'],
  ],
  titles: [
    ...['Non-control-plane nodes', 'Compute nodes', 'Workers (once the masters are healthy)'].map((title) => [
      `# Plan\n## ${title}${REBOOT}`,
      `${WORKERS} by 1 (reboot)`,
    ]),
    [`# Plan\n## Secondary CPs${REBOOT}`, 'cp-2,cp-3 by 1 (reboot)'],
  ],
  'commands that start with a variable': [[fence('K=kubectl\n$K cordon worker-1\n$K drain worker-1', 'bash'), 'cordon w1; drain w1']],
  languages: [
    ...[
      'En cada nodo trabajador',
      'Sur chaque worker',
      'Auf jedem Worker-Knoten',
      'На каждой рабочей ноде',
      '각 워커 노드',
      '各ワーカーノード',
    ].map((title) => [`# Plan\n## ${title}${REBOOT}`, `${WORKERS} by 1 (reboot)`]),
    [`# Plan\n## Nos demais nós master${REBOOT}`, 'cp-2,cp-3 by 1 (reboot)'],
    [`# Plan\n## Retour arrière${fence('ssh cp-1 reboot')}`, ''],
    [`Reinicia la máquina:${fence('ssh cp-1 reboot')}`, 'reboot cp-1'],
  ],
};

for (const [group, cases] of Object.entries(CASES))
  for (const [text, expected, variables, inventory] of cases)
    test(`${group}: ${JSON.stringify(text)}`, () => assert.is(summary('runbook.md', text, variables, {}, inventory), expected));

test.run();
