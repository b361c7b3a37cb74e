import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { fence, summary } from './helpers.js';

const REBOOT = fence('sudo reboot');
const CYCLE = fence('kubectl drain <node-name>\nsudo reboot\nkubectl uncordon $NODE');
const WORKERS = 'w1,w2,w3,w4';
const MASTERS = 'cp-1,cp-2,cp-3';

const ONE = { NODE: 'worker-1' };
const ONE_CYCLE = 'drain w1; reboot w1; uncordon w1';
const OPTIONS = `# Plan\n## Prepare${fence('kubectl cordon cp-1')}## Apply\n### Option A: reboot${fence('ssh cp-1 reboot')}### **Option B**: kubelet only${fence('ssh cp-1 systemctl restart kubelet')}## Finish${fence('kubectl uncordon cp-1')}`;

const CASES = {
  scope: [
    [`## On each worker, one at a time${CYCLE}`, `${WORKERS} by 1 (drain; reboot; uncordon)`],
    [`For each worker, two at a time:${CYCLE}`, `${WORKERS} by 2 (drain; reboot; uncordon)`],
    [`## Workers\nDo 2 nodes at a time.\n### Drain${fence('kubectl drain <node>')}### Reboot${REBOOT}`, `${WORKERS} by 2 (drain; reboot)`],
    [`On all control plane nodes:${REBOOT}`, `${MASTERS} by 3 (reboot)`],
    [`On all masters, never at the same time:${REBOOT}`, `${MASTERS} by 1 (reboot)`],
    [`On cp-1 and cp-2 in parallel:${REBOOT}`, 'cp-1,cp-2 by 2 (reboot)'],
    [`On each worker except worker-2:${REBOOT}`, 'w1,w3,w4 by 1 (reboot)'],
    [`## On cp-2${REBOOT}## On the other masters${REBOOT}`, 'reboot cp-2; cp-1,cp-3 by 1 (reboot)'],
    [`在所有 master 节点上逐台执行：${REBOOT}`, `${MASTERS} by 1 (reboot)`],
    [
      `## Workers (worker 1, worker 2)\n1. On the master node:${fence('kubectl drain $WORKER')}2. On worker nodes:${REBOOT}`,
      'w1,w2 by 1 (drain; reboot)',
    ],
    [`## Workers${fence('for n in worker-1 worker-2; do kubectl drain $n; done')}`, 'w1,w2 by 1 (drain)'],
    [`## Workers${fence('for n in $(kubectl get nodes -l pool=a -o name); do kubectl drain $n; done')}`, 'w1,w2 by 1 (drain)'],
    [`## On each worker${fence('NODE=worker-1\nkubectl drain $NODE')}`, `${WORKERS} by 1 (drain)`],
    [`## Control plane${fence('kubectl drain cp-2\nsudo reboot')}`, 'drain cp-2; reboot cp-2'],
    [`## Control plane${REBOOT}`, 'reboot cp-1'],
    [`## On db-7${REBOOT}`, 'reboot db-7; warning@1'],
    [`Drain worker-1.\n\nOn db-7:${REBOOT}`, 'drain w1; reboot db-7; warning@3'],
    [`On one of the masters:${fence('k3s etcd-snapshot save')}`, 'k3s etcd-snapshot save cp-1'],
    ['# Nodes\n## Retire\nDrain cp-1.\n## Restart\n### Steps\nReboot cp-2.\n## Other\nDrain cp-3.', 'reboot cp-2', { SECTION: 'restart' }],
    [`# Plan\n## Upgrade the worker node${fence('kubeadm upgrade node')}`, `${WORKERS} by 1 (kubeadm upgrade node)`],
    [`# Plan\nDrain worker-2.\n## Upgrade the worker node${fence('kubeadm upgrade node')}`, 'drain w2; kubeadm upgrade node w2'],
    [`## Other control plane nodes (机房)${REBOOT}`, 'cp-2,cp-3 by 1 (reboot)'],
    [`## Workers\nDo up to three nodes simultaneously.${REBOOT}`, `${WORKERS} by 3 (reboot)`],
    [`1. SSH to cp-2.\n2. Run \`sudo reboot\`.`, 'reboot cp-2'],
    [fence('# on cp-1\nreboot\n# on cp-2\nreboot'), 'reboot cp-1; reboot cp-2'],
    [CYCLE, 'error@3; warning@5; error@4'],
    [CYCLE, 'w1,w3 by 1 (drain; reboot; uncordon)', { NODE: 'worker-1,worker-3' }],
    [`# Patching worker nodes${CYCLE}`, 'drain w3; reboot w3; uncordon w3', { NODE: 'worker-3' }],
    [`On cp-1:${fence('kubeadm upgrade apply <version>')}`, 'kubeadm upgrade apply v1.34.3 cp-1', { VERSION: 'v1.34.3' }],
  ],
  'reboots that are not awaited': [
    [fence('for n in cp-1 cp-2; do ssh $n reboot; done'), 'cp-1,cp-2 by 1 (reboot&); gate cp-1,cp-2 node-rebooted'],
    [fence('ssh cp-1 reboot\nssh cp-2 reboot'), 'reboot& cp-1; reboot cp-2'],
    [fence('ssh cp-1 reboot\nkubectl wait --for=condition=Ready node/cp-1'), 'reboot& cp-1 node-ready'],
    [fence('ssh cp-1 reboot\nkubectl uncordon cp-1'), 'reboot cp-1; uncordon cp-1'],
    [`## On each master${REBOOT}Do not wait for it to come back.`, `${MASTERS} by 1 (reboot&)`],
    ['1. `ssh cp-1 reboot`\n2. `kubectl wait --for=condition=Ready node/cp-1`', 'reboot& cp-1 node-ready'],
    [`${fence('ssh cp-1 reboot')}${fence('sleep 30')}`, 'reboot& cp-1 +30s'],
    ['Reboot cp-1 without waiting.\n\nReboot cp-2.', 'reboot& cp-1; reboot cp-2'],
    ['Reboot cp-1. Do not wait longer than usual.', 'reboot cp-1'],
    ['Reboot cp-1. Wait 30 seconds. Reboot cp-2.', 'reboot& cp-1 +30s; reboot cp-2'],
    ['Reboot cp-1. Wait 30 seconds after that.', 'reboot cp-1 +30s'],
    [`Run these at the same time:${fence('ssh cp-1 reboot')}${fence('ssh cp-2 reboot')}`, 'parallel (reboot cp-1; reboot cp-2)'],
    ['# Plan\n## In parallel\n1. Reboot cp-1\n2. Reboot cp-2\n## Then\nReboot cp-3', 'parallel (reboot cp-1; reboot cp-2); reboot cp-3'],
  ],
  repetition: [
    [`${CYCLE}Repeat for each worker.`, `${WORKERS} by 1 (drain; reboot; uncordon)`],
    [`## On cp-1${REBOOT}\nRepeat on cp-2 and cp-3 at the same time.`, 'reboot cp-1; cp-2,cp-3 by 2 (reboot)'],
    ['1. Drain worker-1.\n2. Reboot it.\n3. Repeat for the remaining workers.', 'drain w1; reboot w1; w2,w3,w4 by 1 (drain; reboot)'],
    [
      '# Control plane checklist\n1. [ ] `ssh cp-1 reboot`\n1. [ ] Wait until cp-1 is back and Ready.\n1. [ ] Wait until `etcdctl endpoint health --cluster` succeeds.\n1. Wait 2 minutes.\n1. Repeat steps 1-4 for cp-2, then cp-3.',
      'reboot cp-1 node-ready,etcd-healthy +2m; cp-2,cp-3 by 1 (reboot node-ready,etcd-healthy +2m)',
    ],
    ['Reboot cp-1.\n\nRepeat for the second rack.', 'reboot cp-1; error@3'],
    [`Repeat the following for each master:${REBOOT}`, `${MASTERS} by 1 (reboot)`],
  ],
  code: [
    [
      fence(
        'ops@jump:~$ kubectl drain worker-3 \\\n> --force\nnode/worker-3 drained\nops@jump:~$ ssh worker-3\nops@worker-3:~$ sudo reboot\nConnection closed.',
        'console',
      ) + '\nThen:\n\n    $ kubectl uncordon worker-3',
      'drain w3; reboot w3; uncordon w3',
    ],
    [fence('[root@cp-2 ~]# reboot', ''), 'reboot cp-2'],
    [fence('kubectl cordon cp-1\nNAME    READY   NODE\nweb-a   1/1     worker-2\nkubectl uncordon cp-1'), 'cordon cp-1; uncordon cp-1'],
    [
      `在每台 master 节点上依次执行：${fence('[root@cp-1 ~]# reboot', '')}等待节点 Ready 后，再操作下一台。`,
      `${MASTERS} by 1 (reboot node-ready)`,
    ],
    [
      fence('(prod) ops@jump ~ $ kubectl cordon cp-1\n➜  ops kubectl cordon cp-2\nPS C:\\> kubectl cordon cp-3', ''),
      'cordon cp-1; cordon cp-2; cordon cp-3',
    ],
    [fence('ssh cp-1\nsudo -i\nsystemctl restart kubelet\nexit\nexit\nssh cp-2\nreboot'), 'restart kubelet cp-1; reboot cp-2'],
    [`---\ntitle: reboot cp-1\n---${fence('export N=cp-3')}${fence('ssh $N reboot')}`, 'reboot cp-3'],
    [`<details><summary>More</summary>${fence('ssh cp-1 reboot')}</details>`, 'reboot cp-1'],
    ['=== "Ubuntu"\n\n    ```sh\n    ssh cp-1 reboot\n    ```', 'reboot cp-1'],
    ['\uFEFF> ```sh\r\n> ssh cp-1 \\\r\n>  reboot\r\n> ```', 'reboot cp-1'],
    [fence('kubectl drain cp-1\n# reboot the node\nkubectl uncordon cp-1'), 'drain cp-1; reboot cp-1; uncordon cp-1'],
    [fence('ssh cp-1 "reboot'), 'error@3'],
    [fence('nodectl upgrade prod', ''), 'error@3'],
  ],
  prose: [
    [
      '1. `kubectl drain cp-1`\n2. Reboot the node.\n3. Once the node is Ready, uncordon it.',
      'drain cp-1; reboot cp-1 node-ready; uncordon cp-1',
    ],
    [`Drain and reboot cp-1:${fence('kubectl drain cp-1')}`, 'drain cp-1; reboot cp-1'],
    [`## Drain and reboot cp-1${fence('kubectl drain cp-1')}`, 'drain cp-1; reboot cp-1'],
    [`Reboot cp-1, then uncordon it:${fence('kubectl uncordon cp-1')}`, 'reboot cp-1; uncordon cp-1'],
    [`Reboot cp-1:${REBOOT}`, 'reboot cp-1'],
    [`Reboot cp-1 if needed:${fence('cat /var/run/reboot-required')}`, 'reboot cp-1'],
    ['# Plan\n## Reboot cp-1\nThe reboot takes a while.', 'reboot cp-1'],
    ['Reboot cp-1, then cp-2.', 'cp-1,cp-2 by 1 (reboot)'],
    ['Reboot cp-1 and cp-2.', 'cp-1,cp-2 by 2 (reboot)'],
    ['Power-cycle cp-1 via the BMC.', 'reboot cp-1 abrupt'],
    ['Shut cp-1 down. Power it on.', 'shutdown cp-1; start cp-1'],
    ['Restart the kubelet on cp-1.', 'restart kubelet cp-1'],
    ["Don't forget to reboot cp-1.", 'reboot cp-1'],
    ['Do not drain, just reboot cp-1.', 'reboot cp-1'],
    ['If there are no errors, reboot cp-1.', 'reboot cp-1'],
    ['Reboot cp-1. Do not continue until etcd is healthy.', 'reboot cp-1 etcd-healthy'],
    ['Reboot cp-1. Wait until it is Ready before moving on.', 'reboot cp-1 node-ready'],
    ['Restart k3s on cp-1. Restart the web deployment.', 'restart k3s cp-1; rollout web'],
    [`If the check does not fail, run:${fence('ssh cp-1 reboot')}`, 'reboot cp-1'],
    [`# Plan\n## Revert the kernel pin on cp-1${REBOOT}`, 'reboot cp-1'],
    [`## On cp-1\nThe kubelet has changed, so we need to restart it:${fence('systemctl restart kubelet')}`, 'restart kubelet cp-1'],
    ['1. Reboot cp-1.\n2. After reboot, the pods come back.', 'reboot cp-1'],
    ['Reboot the node.', 'error@1'],
    ['Reboot cp-1 and cp-9.', 'error@1'],
    ['Reboot the storage array.', 'error@1'],
    ['Take cp-1 offline.', 'error@1'],
    ['Ask the data center to reboot cp-1.', 'warning@1'],
    ['After patching reboot the node.', 'warning@1'],
    ['Run kubeadm upgrade apply v1.35.0 now.', 'error@1'],
  ],
  alternatives: [
    [OPTIONS, 'cordon cp-1; reboot cp-1; uncordon cp-1; warning@11'],
    [OPTIONS, 'cordon cp-1; restart kubelet cp-1; uncordon cp-1', { OPTION: 'option b' }],
    [OPTIONS, 'cordon cp-1; reboot cp-1; uncordon cp-1', { OPTION: 'Option A' }],
    [OPTIONS, 'cordon cp-1; reboot cp-1; uncordon cp-1; warning@1; warning@11', { OPTION: 'neither' }],
    [`On cp-1:${REBOOT}Or, from your laptop:${fence('ssh cp-1 reboot')}`, 'reboot cp-1; warning@5'],
    [
      fence('ssh cp-1 reboot\n# or with systemd\nssh cp-1 systemctl reboot\n\nkubectl uncordon cp-1'),
      'reboot cp-1; uncordon cp-1; warning@4',
    ],
    [fence('kubectl drain cp-1\n# or the other one\nkubectl drain cp-2'), 'drain cp-2', { OPTION: 'other one' }],
    [fence('ssh cp-1 reboot\n# Or on the hypervisor\nvmctl reboot 101'), 'reboot cp-1; warning@4'],
    [fence('kubectl get nodes\n# or go ahead\nkubectl drain cp-2'), 'drain cp-2'],
    [`## Option 1: cp-1${REBOOT}## Option 1: cp-2${REBOOT}`, 'reboot cp-1; reboot cp-2'],
    [`# Plan\nDrain cp-1.\n## Rollback${fence('ssh cp-1 reboot\n# or\nssh cp-2 reboot')}`, 'drain cp-1'],
  ],
  'several procedures': [
    [
      `# Nodes\n## Replace a disk${CYCLE}## Add memory${CYCLE}`,
      'drain w1; reboot w1; uncordon w1; drain w1; reboot w1; uncordon w1; warning@8',
      ONE,
    ],
    [`# Nodes\n## Replace a disk${CYCLE}## Add memory${CYCLE}`, 'drain w1; reboot w1; uncordon w1', { ...ONE, SECTION: 'Add memory' }],
    [`## Scenario 1${fence('kubectl drain cp-1')}## Scenario 2${fence('kubectl drain cp-2')}`, 'drain cp-1; drain cp-2; warning@5'],
    [`## Masters${CYCLE}## Workers${CYCLE}`, `${MASTERS} by 1 (drain; reboot; uncordon); ${WORKERS} by 1 (drain; reboot; uncordon)`],
  ],
  'text around the procedure': [
    [
      `# Plan\nUse this runbook to reboot cp-1 or cp-2.\n## Policy\nA \`kubectl drain --force\` does not skip budgets.\n## Steps${CYCLE}`,
      ONE_CYCLE,
      ONE,
    ],
    [`# Plan\nThis guide explains how to drain and reboot all nodes.\n## Steps${CYCLE}`, ONE_CYCLE, ONE],
    [`# Plan\n## When to use\n- Patch or reboot a host\n## Notes\n- Reboot workers last.\n## Steps${CYCLE}`, ONE_CYCLE, ONE],
    [`# Plan\n## Prerequisites\n- Reboot cp-1.\n## Steps${CYCLE}`, `reboot cp-1; ${ONE_CYCLE}`, ONE],
    [`# Plan\n## Prerequisites\n- Restart the kubelet.\n## Steps${fence('kubectl drain <node>')}`, 'restart kubelet w1; drain w1', ONE],
    [`# Plan\n## Steps${CYCLE}## Notes\nReboot cp-1.`, `${ONE_CYCLE}; reboot cp-1`, ONE],
    [`# Plan\n## Quick reference${CYCLE}## Steps${CYCLE}`, ONE_CYCLE, ONE],
    [`# Plan\n## Steps${fence('kubectl drain <node>')}## Quick reference${REBOOT}`, 'drain w1; reboot w1', ONE],
    [`# Plan\n## Quick reference${CYCLE}## Rollback${CYCLE}`, ONE_CYCLE, ONE],
  ],
  'implied steps': [
    [
      `${fence('ssh cp-1 poweroff')}## Bring the node back\nAfter boot, run \`kubectl uncordon cp-1\`.`,
      'shutdown cp-1; start cp-1; uncordon cp-1',
    ],
    [`${fence('kubectl drain cp-1')}## Bring the node back${fence('kubectl uncordon cp-1')}`, 'drain cp-1; uncordon cp-1'],
    [fence('ssh cp-1 poweroff\nkubectl uncordon cp-1'), 'shutdown cp-1; uncordon cp-1'],
    [fence('kubectl drain cp-1\n# and the workers the same way'), 'drain cp-1; warning@4'],
    [fence('kubectl drain cp-1\n# Repeat for cp-2, then cp-3'), 'drain cp-1; cp-2,cp-3 by 1 (drain)'],
  ],
  'failure handling': [
    ['Drain cp-1. Stop if a pod is left on the node.', 'drain cp-1'],
    [`Drain cp-1. If the drain times out, force it:${fence('kubectl drain cp-1 --force')}`, 'drain cp-1'],
    [`Drain cp-1. If it doesn't time out, go on:${REBOOT}`, 'drain cp-1; reboot cp-1'],
    [fence('kubectl drain cp-1\n# If it stays NotReady:\nssh cp-1 reboot\n\nkubectl uncordon cp-1'), 'drain cp-1; uncordon cp-1'],
    [fence('# If this fails, stop here\nkubectl drain cp-1'), 'drain cp-1'],
  ],
  'descriptions of commands': [
    [`${fence('./reboot-node.sh')}The script will:\n\n1. Drain cp-1\n2. Reboot cp-1`, './reboot-node.sh'],
    ['The script will:\n\n1. Drain cp-1\n2. Reboot cp-1', 'drain cp-1; reboot cp-1'],
  ],
  'no steps': [
    [`Cordon cp-1.${fence('/var/lib/state.db', 'text')}`, 'cordon cp-1'],
    [`## On cp-1\nThe method is stop → restart:${fence('systemctl stop k3s\nsystemctl start k3s')}`, 'restart k3s cp-1; restart k3s cp-1'],
    [`# Plan\n**Strategy:** Drain → Uncordon\n## Steps${fence('kubectl drain cp-1\nkubectl uncordon cp-1')}`, 'drain cp-1; uncordon cp-1'],
    ['# Plan\nReboot cp-1.\n## Related\n- Drain/uncordon procedures\n## Change history\nReboot cp-2.', 'reboot cp-1'],
    [`# Plan\n## Emergency procedures${fence('ssh cp-1 reboot')}`, ''],
    ['Reboot cp-1.\n\n- Master upgrade: 5-10 minutes', 'reboot cp-1'],
    [`# Plan\n## 5. Rollback\n### cp-1${REBOOT}## Finish\nReboot cp-2.`, 'reboot cp-2'],
    [`# 变更\n## 三、回退方案\n重启 cp-1`, ''],
    [`**Rollback**\n\nOn cp-1:${REBOOT}\n**Next**\n\nReboot cp-2.`, 'reboot cp-2'],
    [`If the drain fails, run:${fence('ssh cp-1 reboot')}`, ''],
    [`Do not run this:${fence('ssh cp-1 reboot')}`, ''],
    [`Never reboot two at once.${fence('ssh cp-1 reboot')}`, 'reboot cp-1'],
    ['> **Never** run `ssh cp-1 reboot`.\n\n<!-- `ssh cp-2 poweroff` -->\n\n~~Reboot cp-3.~~\n\n严禁重启 cp-1', ''],
    [`Example output:${fence('kubeadm upgrade apply v1.36.0', 'text')}`, ''],
    [`# Plan\n## Overview\n1. Reboot the node\n## On cp-1${REBOOT}`, 'reboot cp-1'],
  ],
  directives: [
    [`<!-- premortem: skip -->${fence('ssh cp-1 reboot')}Reboot cp-2.`, 'reboot cp-2'],
    ['<!-- premortem: skip -->\n## Lab\nReboot cp-1.\n## Production\nReboot cp-2.', 'reboot cp-2'],
    ['## On each master\n1. Flash it. <!-- premortem: { action: reboot } -->', `${MASTERS} by 1 (reboot)`],
    [fence('./flash.sh # premortem: { action: reboot, node: cp-1 }'), 'reboot cp-1'],
  ],
};

for (const [group, cases] of Object.entries(CASES))
  for (const [text, expected, variables] of cases)
    test(`${group}: ${JSON.stringify(text)}`, () => assert.is(summary('runbook.md', text, variables), expected));

test('refuses a section that does not exist', () => {
  assert.throws(() => summary('runbook.md', '# Plan', { SECTION: 'other' }), /no heading contains "other"/);
});

test.run();
