import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createContext } from '../../../../src/input/runbooks/context.js';
import { markdownReader } from '../../../../src/input/runbooks/markdown/reader.js';
import { inventory } from '../helpers.js';
import { fence, summary } from './helpers.js';

const STEPS = `# Plan${fence('kubectl drain worker-1\nssh worker-1 systemctl restart kubelet\nkubectl uncordon worker-1')}\n`;

function guessesOf(text, given = {}) {
  const context = createContext({ inventory, ...given });
  markdownReader.read({ file: 'a.md', text }, context);
  return context.guesses.map(({ at, reason }) => ({ shown: text.slice(at.start, at.end), reason }));
}

const shownBy = (text, given = {}) => guessesOf(text, given).map(({ shown }) => shown);

for (const sentence of [
  'Disable the firewall.',
  'Flush iptables on all nodes.',
  'Purge old kernels.',
  'Wipe worker-2.',
  'Wait 5 minutes, then flush the firewall.',
  'You must then rotate the cluster CA.',
  'It is necessary to flush the firewall.',
  'The firewall must be enabled on all nodes.',
  'If everything looks good, remove the old pool.',
  'Log in to the console to delete the old volumes.',
  'Later, each node needs `sudo nft flush ruleset`.',
  'All nodes also need `systemctl restart kubelet`.',
  'The last step is `sudo iptables -F`.',
  'There is no need to drain the remaining workers, reboot them in parallel.',
  'Do not wait for the pods - delete the shop namespace.',
  'worker-2 and worker-3 get the same treatment.',
  '## Disable the firewall on all nodes',
  '在所有节点上关闭防火墙。',
])
  test(`asks about the order ${sentence}`, () => assert.equal(shownBy(STEPS + sentence), [sentence]));

for (const [text, order] of [
  ['## Best practices\nReboot all workers together.', 'Reboot all workers together.'],
  ['|Step|Action|\n|-|-|\n|1|Disable the firewall|', 'Disable the firewall'],
  [`Disable the firewall. Then mark the node:${fence('kubectl cordon worker-1')}`, 'Disable the firewall.'],
  [`Disable the firewall, then check the node:${fence('kubectl get nodes')}`, 'Disable the firewall'],
  ['|Tool|Use|\n|-|-|\n|ssh|`sudo reboot`|', 'sudo reboot'],
  ['Delete these namespaces:\n- shop\n- blog', 'Delete these namespaces:'],
  [`Add this line:${fence('a = 0', 'text')}${fence('ssh worker-1 systemctl restart kubelet')}`, 'a = 0'],
  [fence('kubectl get nodes\n# now enable the firewall by hand'), 'enable the firewall'],
  [`The kubelet needs:${fence('maxPods: 5', '')}`, 'maxPods'],
  [`## Workers${fence('ssh worker-1 reboot')}`, '## Workers'],
  [`## Workers${fence('talosctl upgrade -n worker-1')}`, '## Workers'],
  [`Check the kernel on all workers:${fence('sudo reboot')}`, 'all workers'],
])
  test(`asks about ${order} in ${JSON.stringify(text)}`, () => assert.match(shownBy(STEPS + text).join(), order));

for (const edit of [
  `Edit the configuration of the kubelet and set:${fence('maxPods: 5', 'yaml')}`,
  `The file should look like this:${fence('[plugins]', 'toml')}`,
  `Add this line:${fence('net.ipv4.ip_forward = 0', 'text')}`,
  `\`/etc/sysctl.conf\`:${fence('net.ipv4.ip_forward = 0', '')}`,
  `Put this in \`/etc/default/kubelet\`:${fence('KUBELET_EXTRA_ARGS=--max-pods=5')}`,
  fence('{ "maxPods": 5 }', 'json'),
])
  test(`asks once about the edit ${JSON.stringify(edit)}, and binds the answer to its data`, () =>
    assert.equal(shownBy(STEPS + edit), [edit.trim()]));

for (const text of [
  'Check that the pods are running.',
  'Tell the team, and close the ticket.',
  'Do not drain, cordon or reboot the other workers.',
  'Never run `sudo iptables -F` on a node.',
  'All nodes must be Ready.',
  'Pods move to worker-2 and worker-3.',
  'Allow 30 minutes for each server.',
  'Stop at the first error.',
  '## See also\n- [Upgrade the control plane](upgrade.md)',
  '## Overview\n1. Drain the node\n2. Restart the kubelet\n3. Uncordon the node',
  `Move the pods to the other nodes:${fence('kubectl drain worker-1')}`,
  `On cp-1, make the node schedulable:${fence('kubectl uncordon worker-1')}`,
  `Check the kernel on all workers:${fence('uname -r')}`,
  `Example output:${fence('maxPods: 5', 'yaml')}`,
  `Verify that it looks like this:${fence('maxPods: 5', 'yaml')}`,
  fence('kubectl get node worker-1 -o yaml') + fence('kind: Node', 'yaml'),
  fence('graph TD', 'mermaid'),
  '|Topic|Search for|\n|-|-|\n|Draining|`kubectl drain`|',
])
  test(`does not ask about ${JSON.stringify(text)}`, () => assert.equal(shownBy(STEPS + text), []));

test('an answer makes a step of an order', () => {
  const context = createContext({ inventory, answerTo: () => ({ kind: 'correct', action: 'reboot', nodes: ['worker-2'] }) });
  const steps = markdownReader.read({ file: 'a.md', text: `${STEPS}Flash the firmware of worker-2.` }, context);
  assert.equal(steps.at(-1).document, { action: 'reboot', nodes: ['worker-2'] });
  assert.is(context.guesses.length, 1);
});

test('--var NODE narrows a role, but not a list of names', () => {
  const variables = new Map([['NODE', 'worker-1']]);
  const steps = `## Steps${fence('kubectl cordon <node>')}`;
  assert.equal(shownBy(`# Cordon the workers\n${steps}`, { variables }), []);
  assert.equal(shownBy(`# Plan\n${steps}\nworker-2 gets the same treatment.`, { variables }), ['worker-2 gets the same treatment.']);
});

const BACKUP = `# Plan\n## Prepare${fence('ssh cp-1 etcdctl snapshot save /var/backups/etcd.db')}`;
const TOGETHER = 'Do this for cp-1, cp-2 and cp-3 at the same time.';
const REBOOT = `\n\n1. Reboot the node:\n${fence('ssh <node> reboot')}`;

test('a sentence with no steps to repeat in its section names the nodes of those below it', () => {
  const expected = summary('a.md', `${BACKUP}## Steps\nDo the following on cp-1, cp-2 and cp-3 at the same time.${REBOOT}`);
  assert.match(expected, 'cp-1,cp-2,cp-3 by 3 (reboot');
  for (const text of [`${BACKUP}## Steps\n${TOGETHER}${REBOOT}`, `${BACKUP}${TOGETHER}${REBOOT}`]) {
    assert.is(summary('a.md', text), expected);
    assert.is(summary('a.md', text, { NODE: 'cp-1' }), expected);
    assert.equal(shownBy(text), [TOGETHER]);
  }
});

test('"Repeat this section for" names the nodes of its commands', () =>
  assert.match(
    summary('a.md', `# Plan\n## Control plane\nRepeat this section for cp-1 and cp-2.${fence('ssh <node> reboot')}`),
    'cp-1,cp-2 by 1',
  ));

test('with no steps below it, such a sentence repeats the section before it', () =>
  assert.match(summary('a.md', `# Plan\n## First${fence('ssh cp-1 reboot')}## Others\nDo this for cp-2.`), 'reboot cp-1; reboot cp-2'));

test('a guess quotes the sentence that gave its pace', () => {
  const [{ reason }, ...others] = guessesOf(`# Plan\n## Worker node\nTake two at a time.\n\n1. Go on:\n${fence('ssh <node> reboot')}`);
  assert.match(reason, 'pace from "Take two at a time."');
  assert.equal(others, []);
});

test.run();
