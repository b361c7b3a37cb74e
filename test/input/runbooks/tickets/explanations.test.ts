import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { fence, summary } from './helpers.js';

const STEPS = `# Plan\n## Steps${fence('kubectl drain cp-1\nssh cp-1 reboot\nkubectl uncordon cp-1')}`;
const DONE = 'drain cp-1; reboot cp-1; uncordon cp-1';
const UPGRADE = 'talosctl -n cp-1 upgrade --image ghcr.io/siderolabs/installer:v1.11.3';
const TALOS = `# Plan\n## Steps${fence(UPGRADE)}`;
const KUBEADM = `# Plan\n## On cp-1${fence('kubeadm upgrade apply v1.35.0')}`;
const APPLIED = 'kubeadm upgrade apply v1.35.0 cp-1';

const CASES = {
  'statements about simulated steps': [
    [`${STEPS}Firmware updates replace the image and reboot it.`, DONE],
    [`${STEPS}The provider will cordon and drain the old nodes.`, DONE],
    [`${STEPS}Drain reports success although the service is down.`, DONE],
    [fence('kubectl drain cp-1\n# pods move ahead of the drain\nkubectl uncordon cp-1'), 'drain cp-1; uncordon cp-1'],
    [`${STEPS}- **Drain stuck on a budget.** It is rare.`, DONE],
    [`${STEPS}- The cache on cp-1 survives the reboot.`, DONE],
    [`${STEPS}- Mounts reconnect when pods restart`, DONE],
    [`${TALOS}The node will:\n\n1. Download the image\n2. Reboot`, UPGRADE],
    [`${TALOS}## Expected behavior\n1. Drain the node\n2. Reboot the node`, UPGRADE],
    [`${TALOS}## Expected downtime\n|Operation|Downtime|\n|-|-|\n|Upgrade|2 min (reboot)|`, UPGRADE],
    [`${STEPS}|Workload|Drain impact|\n|-|-|\n|web|none|`, DONE],
    [`${STEPS}When we need to reboot a node, Kubernetes makes it easy to evict its pods, take it down, and go on.`, DONE],
    [`${STEPS}|Task|Action|\n|-|-|\n|Review logs|Monthly|`, DONE],
    [`${STEPS}To safely upgrade a master, it is necessary to drain the node, upgrade and uncordon it.`, DONE],
    [`${STEPS}restart直後は一時的に失敗する`, DONE],
    [`${STEPS}## Usage examples${fence('kubectl drain cp-2')}`, DONE],
    [`${STEPS}## Notes\nReboot the node during the window.`, DONE],
    [`${KUBEADM}Upgrade one minor version at a time on the cluster.`, APPLIED],
  ],
  'disruptions that no step carries out': [
    [`${KUBEADM}Upgrade the workers from the web console.`, `${APPLIED}; warning@6`],
    [`${KUBEADM}Update the node groups in the web console.`, `${APPLIED}; warning@6`],
    [`${KUBEADM}Upgrade all masters at once with our tool.`, `${APPLIED}; warning@6`],
    [`${STEPS}Reboot nodes in rack 2.`, `${DONE}; error@8`],
    [`${STEPS}Reboot the node a second time.`, `${DONE}; error@8`],
    [`${STEPS}|Who|Does|Where|\n|-|-|-|\n|ops|Reboot the node|rack 2|`, `${DONE}; warning@10`],
    [fence('kubectl drain cp-1\n# Swap the disk, then reboot the host.'), 'drain cp-1; warning@4'],
    [`${STEPS}${fence('apiVersion: upgrade.cattle.io/v1\nkind: Plan', 'yaml')}`, `${DONE}; warning@10`],
    [`${STEPS}## Schedule\n|Time|Action|\n|-|-|\n|22:00|Reboot cp-2|`, `${DONE}; reboot cp-2`],
    ['If you need to, reboot cp-1.', 'reboot cp-1'],
    [`${STEPS}|Step|Action|\n|-|-|\n|1|Reboot cp-2|`, `${DONE}; reboot cp-2`],
    ['Apply patches and reboot cp-1.', '# no command: upgrade packages cp-1; reboot cp-1'],
  ],
  'inline commands': [
    [`${TALOS}- \`talosctl upgrade --wait\` keeps the data.`, UPGRADE],
    [`${TALOS}Use the wrapper, which calls \`talosctl upgrade\` for you.`, UPGRADE],
    [`${TALOS}The node boots the old image (manual rollback: \`talosctl -n cp-1 reboot\`).`, UPGRADE],
    [`${TALOS}Rollback for a node that misbehaves: \`talosctl -n cp-1 reboot\`.`, UPGRADE],
    [`# Plan\nShut down cleanly with \`systemctl poweroff\`.\n## Steps${fence('ssh cp-1 systemctl poweroff')}`, 'shutdown cp-1'],
    [
      `# Plan\n## Pre-flight\n- Run \`kubectl -n shop scale deploy/web --replicas=0\`\n${TALOS.slice(7)}`,
      `scale& shop/Deployment/web; ${UPGRADE}`,
    ],
    ['Drain the node.\n`kubectl drain cp-1`', 'drain cp-1'],
    ['Drain the node:\n\n`kubectl drain cp-1`', 'drain cp-1'],
    ['Step 1: Each worker\nDrain Node:\n\nkubectl drain <node-name> --force\nsudo reboot\nThat is all', 'w1,w2,w3,w4 by 1 (drain; reboot)'],
  ],
  sections: [
    [`# Plan\n## How the upgrade works${fence('talosctl -n <ip> upgrade')}## Steps${fence(UPGRADE)}`, UPGRADE],
    [`# Plan\n## How we do it${fence('ssh cp-1 reboot')}`, 'reboot cp-1'],
    [`${STEPS}## Drain blocked by a budget${fence('kubectl drain cp-1 --disable-eviction')}`, DONE],
    [`# Plan\n## Reboot the stuck node${fence('ssh cp-1 reboot')}`, 'reboot cp-1'],
    [`${STEPS}## Checks\nNone.\n## Alternative: power off${fence('ssh cp-1 poweroff')}`, `${DONE}; warning@10`],
    [`# Plan\n## Drain the node. If a budget prevents it, wait.${fence('kubectl drain cp-1')}`, 'drain cp-1'],
    [`# Plan\n## Review the release notes\nReboot the node.${fence('ssh cp-1 uptime')}`, 'error@3'],
    [`# Plan\n## Via Terraform${fence('terraform apply')}## Using ssh${fence('ssh cp-1 reboot')}`, 'reboot cp-1; warning@2'],
    [
      `# Plan\n## Restart the autoscaler of the cluster${fence('kubectl -n shop rollout restart deploy/web')}`,
      'rollout& shop/Deployment/web',
    ],
  ],
  'remarks in an instruction': [
    ['Reboot cp-1 (takes about five minutes).', 'reboot cp-1'],
    ['Reboot cp-1 (twice).', 'error@1'],
    ['Reboot cp-1 if a new kernel is installed.', 'reboot cp-1'],
    ['Power off the physical machine cp-1 from the iDRAC.', 'shutdown cp-1'],
  ],
  'text below an instruction': [
    ['# Plan\n## Reboot cp-1\nSelect the VM and click Reboot.', 'reboot cp-1'],
    ['# Plan\n## Reboot cp-1\nWarn the team. Reboot the node.', 'reboot cp-1'],
    ['Reboot cp-1. Wait for the node to be Ready (about 2 minutes).', 'reboot cp-1 node-ready'],
  ],
  'lists that outline the code': [
    [`1. Drain the node.\n2. Reboot it.\n3. Uncordon it.\n${STEPS.slice(15)}`, DONE],
    [`# Plan\n- [ ] Drain\n- [ ] Reboot\n${STEPS.slice(7)}`, DONE],
    [`# Plan\n## On cp-2\n1. Drain it.\n2. Reboot it.\n${STEPS.slice(7)}`, `drain cp-2; reboot cp-2; ${DONE}`],
  ],
  'starting nodes': [
    [`${fence('ssh cp-1 poweroff')}Swap the disk.${fence('kubectl uncordon cp-1')}`, 'shutdown cp-1; start cp-1; uncordon cp-1'],
    [`${fence('ssh cp-1 poweroff\nssh cp-2 poweroff')}Restore power to both.`, 'shutdown cp-1; shutdown cp-2; start cp-1,cp-2'],
    [`${fence('ssh cp-1 poweroff\nssh cp-2 poweroff')}Power on cp-2.`, 'shutdown cp-1; shutdown cp-2; start cp-2'],
    [`${fence('talosctl -n cp-1 shutdown')}Power the machine back on.`, 'talosctl -n cp-1 shutdown; start cp-1'],
  ],
};

for (const [group, cases] of Object.entries(CASES))
  for (const [text, expected] of cases) test(`${group}: ${JSON.stringify(text)}`, () => assert.is(summary('runbook.md', text), expected));

test.run();
