import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { fence, guessedLines, summary } from './helpers.js';

const STEPS = `# Plan\n## Steps${fence('kubectl drain cp-1\nkubectl uncordon cp-1')}`;
const DONE = 'drain cp-1; uncordon cp-1';
const DRAIN = 'kubectl drain worker-1';
const RESTART = fence('systemctl restart containerd');
const APPLY = 'kubeadm upgrade apply v1.35.0';
const PLAN_OUTPUT = `[upgrade] Running checks\nCOMPONENT   CURRENT\nkubelet-1   v1.34.2\nYou can now apply the upgrade:\n\n${APPLY}\n_____`;

for (const text of [
  'The cache on cp-2 survives the reboot.',
  'The provider will cordon and restart the old nodes.',
  'The node must be rebooted.',
  'Otherwise the next `ssh cp-2 reboot` loses it.',
  'The operator ran `ssh cp-2 reboot` too early.',
  'The Service is then removed with `kubectl -n shop patch service web -p {}`.',
  'Afterwards `./finish.sh` is run.',
  '- Node reboot',
  '1. Reboot of cp-2 broke the watch.',
  '1. Restart counts rose on all nodes.',
  '1. Power off events were logged.',
  '1. 节点重启造成 kube-proxy 断连。',
  '1. 重启 cp-2 导致连接中断。',
  'Danach muss der Server neu gestartet werden.',
  'Reiniciar los nodos de dos en dos.',
  '## Strategy\nDrain two nodes at a time.',
  '## Notes\n|Phase|Impact|\n|-|-|\n|last|reboot|',
])
  test(`asks about a description, and reports nothing: ${JSON.stringify(text)}`, () => {
    assert.is(summary('a.md', STEPS + text), DONE);
    assert.ok(guessedLines(STEPS + text).includes((STEPS + text).split('\n').length));
  });

for (const text of [
  'A k3s restart pulls images.',
  '- Restart counts',
  '- Restart count per node',
  '- The upgrade is a swap and `systemctl restart k3s`.',
  '- Our machines run an agent now: `qm shutdown` talks to it.',
  '- One lesson: `systemctl restart` returns before the kubelet is Ready.',
  '- A trap: `virsh destroy` does not delete the disk.',
  '> Never run `ssh cp-2 reboot`.',
  '- `--timeout`: stop the drain after ten minutes',
  'The node does not reboot.',
  'Example output:\n```\nreboot   system boot  6.8.0\n```',
])
  test(`does not ask about a remark on commands: ${JSON.stringify(text)}`, () => {
    assert.is(summary('a.md', STEPS + text), DONE);
    assert.equal(guessedLines(STEPS + text), []);
  });

for (const [text, expected] of [
  ['Finish by calling `./finish.sh cp-2`.', './finish.sh cp-2'],
  ['Point it at the new pods via `kubectl -n shop delete service web`.', 'kubectl -n shop delete service web'],
  ['Run `fleetctl rotate prod`.', 'fleetctl rotate prod'],
  ['Execute `/opt/bin/finish`.', '/opt/bin/finish'],
])
  test(`a command in backticks is a step: ${text}`, () => assert.match(summary('a.md', STEPS + text), `${DONE}; ${expected}`));

test('a command with a remark stays a step if the sentence asks for it, or names its node', () => {
  for (const text of [
    '## On cp-2\n- The last one: `sudo reboot` takes five minutes.',
    '- Reboot cp-2: `sudo reboot` takes five minutes.',
    '- Last: `ssh cp-2 reboot` takes five minutes.',
  ])
    assert.is(summary('a.md', STEPS + text), `${DONE}; reboot cp-2`);
});

test('a command that is the subject of a list item is simulated', () => {
  for (const text of [
    '- Each node in turn: `sudo reboot` takes five minutes.',
    '- Final cleanup: `kubectl delete namespace shop` removes the rest.',
  ])
    assert.match(summary('a.md', STEPS + text), /uncordon cp-1; .*(?:reboot|delete)/);
});

test('the name of a command stays a step if the sentence asks for it, or if the command runs without a target', () => {
  for (const text of [
    '- Last: `qm shutdown`.',
    '- Each machine in turn: `qm shutdown` takes a minute.',
    '- Shut down the machines: `qm shutdown` takes a minute.',
    '- Last: `vagrant halt` takes a minute.',
  ])
    assert.match(summary('a.md', STEPS + text), /uncordon cp-1; .*(?:shutdown|halt)/, text);
});

for (const comment of ['# 所有节点执行', '# all nodes'])
  test(`a comment selects all nodes after the drain of a named one too: ${comment}`, () => {
    const stop = `${comment}\nsystemctl stop kubelet`;
    assert.is(summary('a.md', fence(stop)), 'cp-1,cp-2,cp-3,w1,w2,w3,w4 by 7 (restart kubelet)');
    assert.is(summary('a.md', fence(`${DRAIN}\n${stop}`)), `drain w1; ${summary('a.md', fence(stop))}`);
  });

test('a dry run does not stand for the drain that the text mentions', () =>
  assert.equal(guessedLines(`${fence(`${DRAIN} --dry-run=server`)}- Then the real drain of it`), [5]));

test('does not ask about the effects that a section explains', () =>
  assert.equal(guessedLines(`# Plan${fence('talosctl -n cp-1 upgrade')}## What happens\n1. Shut down the node`), []));

test('asks about a prerequisite for more nodes than the steps have', () =>
  assert.equal(guessedLines(`# Plan\n## Prerequisites\n- Reboot all masters.\n## Steps${fence('ssh cp-1 reboot')}`), [3]));

const CASES = {
  'takes no description for a repetition': [
    [`${STEPS}Repeat incidents are likely.`, DONE],
    [`${STEPS}日志中重复出现报错。`, DONE],
  ],
  'takes no event in a table for an error': [['|Time|Event|\n|-|-|\n|22:00|Reboot cp-2|\n|22:10|DNS errors on worker-1|', 'reboot cp-2']],
  'reports an unread disruptive command as an error': [
    [fence(`${DRAIN}\nThen do this: sync;sync;reboot`, ''), 'drain w1; error@4'],
    [fence(`${DRAIN}\nFinally: reboot`, ''), 'drain w1; error@4'],
    [fence(`${DRAIN}\nOn the node, type reboot`, ''), 'drain w1; error@4'],
    [`${STEPS}Afterwards shutdown -r now on it`, `${DONE}; error@7`],
    [`${STEPS}最后用 systemctl restart kubelet 收尾`, `${DONE}; error@7`],
    [`${fence('ssh cp-1 systemctl restart kubelet')}Later, systemctl restart kubelet again`, 'restart kubelet cp-1; error@5'],
    [fence('$ uptime\nssh cp-2 reboot'), 'error@4'],
    [`${STEPS}Reboot storage nodes.`, `${DONE}; error@7`],
  ],
  'does not run a block that is mostly output': [
    ...['', 'sh'].map((language) => [`On cp-1:${fence(`kubeadm upgrade plan\n${PLAN_OUTPUT}`, language)}`, '']),
    [fence(`${DRAIN}\nnode/worker-1 cordoned\nevicting pod a\nevicting pod b\nnode/worker-1 drained\nreboot`, ''), 'drain w1; error@8'],
    [fence('mytool prepare\nmytool check\nmytool report\nssh cp-1 reboot'), 'mytool prepare; mytool check; mytool report; reboot cp-1'],
  ],
  'asks for an ambiguous host': [
    [`${fence(DRAIN)}Tip: on worker-2 you can look at the logs:${fence('journalctl')}Then:${RESTART}`, 'drain w1; error@11'],
    [`# Plan${fence(DRAIN)}## On worker-2${fence('uptime')}## Restart${RESTART}`, 'drain w1; error@11'],
    [`${fence(`${DRAIN}\nkubectl taint node worker-2 a=b:NoSchedule`)}${RESTART}`, 'drain w1; taint w2; error@8'],
    [`${fence(`${DRAIN}\nkubectl drain worker-2`)}${RESTART}`, 'drain w1; drain w2; error@8'],
    [`${fence(`${DRAIN}\nssh cp-1 systemctl restart kubelet`)}Reboot the node.`, 'drain w1; restart kubelet cp-1; error@6'],
    [`${fence('ssh worker-1 reboot\nkubectl label node worker-2 a=b')}${RESTART}`, 'reboot w1; label w2; error@8'],
  ],
  'keeps the host of the step before if no other is in question': [
    [fence(`kubectl cordon worker-2\n${DRAIN}\nreboot`), 'cordon w2; drain w1; reboot w1'],
    [fence(`${DRAIN}\nreboot\nkubectl drain worker-2\nreboot`), 'drain w1; reboot w1; drain w2; reboot w2'],
  ],
  'does not repeat the steps of several groups of nodes': [
    [
      `For the first master:${fence(APPLY)}For remaining control-plane nodes:${fence('systemctl restart kubelet')}Repeat per master, one by one.`,
      `${APPLY} cp-1; cp-2,cp-3 by 1 (restart kubelet); error@9`,
    ],
  ],
};

for (const [title, cases] of Object.entries(CASES))
  for (const [text, expected] of cases) test(`${title}: ${JSON.stringify(text)}`, () => assert.is(summary('a.md', text), expected));

test.run();
