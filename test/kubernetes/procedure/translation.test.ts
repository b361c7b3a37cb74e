/** What `fix` makes of a runbook runs every command of the original, or is not printed. Both run against the same stubs. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { propertyTests, randomIntegers } from '../../property.js';
import { fix, plan } from '../../advice/repair/fix-project.js';
import { clusterOf } from './sites.js';
import { stubs } from './stubs.js';
import { long } from '../../long.js';

const test = suite('translating a runbook');
const property = propertyTests(test);
const cluster = clusterOf('kubeadm');
let lab: ReturnType<typeof stubs>;
test.before(() => void (lab = stubs()));
test.after(() => lab.remove());

/** The first two choices of each part are plain. */
const PARTS = [
  ['', 'kubectl label node $n stage=$STAGE', 'kubectl get nodes', 'cp notes.txt /tmp/notes.txt', 'curl -fsS https://example.com/$TICKET'],
  [
    'kubectl drain $n --ignore-daemonsets',
    'kubectl drain $n --ignore-daemonsets --grace-period=30 --timeout=300s',
    'timeout 200 kubectl drain $n --ignore-daemonsets',
    'kubectl --context prod drain $n --ignore-daemonsets',
    'kubectl drain $n --ignore-daemonsets || true',
    'kubectl cordon $n',
  ],
  [
    'ssh $n sudo systemctl restart kubelet',
    'ssh $n sudo mv /opt/a-$STAGE /opt/b',
    'ssh ops@$n sudo mv /opt/a /opt/b',
    'ssh -p 2222 $n sudo systemctl restart kubelet',
    'ssh $n "sudo mv /opt/a-$TICKET /opt/b"',
    'ssh $n "sudo timeout 20 systemctl restart kubelet"',
    'if [ -n "$TICKET" ]; then ssh $n sudo systemctl restart kubelet; fi',
  ],
  ['', 'sleep 30', 'kubectl wait --for=condition=Ready node/$n --timeout=7m', 'timeout 40 kubectl wait --for=condition=Ready node/$n'],
  ['kubectl uncordon $n', 'kubectl uncordon "$n"', 'kubectl uncordon $n >/dev/null'],
];

function runbookOf(seed: number) {
  const below = randomIntegers(seed);
  const unusual = below(PARTS.length + 3);
  const body = PARTS.map((choices, index) => choices[index === unusual ? below(choices.length) : below(2)]).filter(Boolean);
  const nodes = [['w-1', 'w-2'], ['w-3'], ['w-4', 'w-1']][below(3)];
  const lines = below(2)
    ? [`for n in ${nodes.join(' ')}; do`, ...body.map((line) => `  ${line}`), 'done']
    : nodes.flatMap((node) => body.map((line) => line.replaceAll('$n', node)));
  const commands = ['STAGE=blue', ...lines, ''].join('\n');
  const isMarkdown = below(3) === 0;
  const text = isMarkdown ? `# Patching\n\nRun:\n\n\`\`\`sh\n${commands}\`\`\`\n` : `#!/bin/bash\nset -e\n${commands}`;
  return { commands, text, file: isMarkdown ? 'roll.md' : 'roll.sh' };
}

/** The calls of a script, each with its host. A call of the original may have got further flags. */
const callsOf = (script: string) => lab.run(script, { TICKET: 'T-7' }).calls.map((call) => call.split(' '));
const covers = (call: string[], own: string[]) =>
  own.every((word) => call.includes(word)) && call.slice(0, 3).join() === own.slice(0, 3).join();

function assertRunsAll(original: string, result: string) {
  let rest = callsOf(result);
  for (const own of callsOf(original)) {
    const index = rest.findIndex((call) => covers(call, own));
    assert.ok(index >= 0, `${own.join(' ')} is lost in:\n${result}\nfrom:\n${original}`);
    rest = rest.slice(index + 1);
  }
}

property('an edited or emitted script runs every command of the original, in order and on the same host', ({ forSeeds }) => {
  const outcomes = new Set();
  forSeeds({ seed: 1, cases: 10, inCi: 2 }, (seed, checked) => {
    const { commands, text, file } = runbookOf(seed);
    const { emitted, changes } = fix(text, cluster, file, {}, 'shell');
    const [{ text: script, obstacles, isOriginal }] = emitted;
    outcomes.add(script === '' ? 'refused' : isOriginal ? 'edited' : 'translated');
    if (script === '') assert.match(obstacles[0], /roll\.\w+:\d+: /);
    for (const result of [script, changes[0]?.after]) if (result) assertRunsAll(commands, result);
    checked();
  });
  assert.ok(outcomes.has('translated') && outcomes.size > 1, [...outcomes].join());
});

const obstaclesOf = (text: string, file: string, language: 'shell' | 'ansible') => {
  const [{ obstacles, text: emitted }] = fix(text, cluster, file, { hosts: '[all]\nw-4\n' }, language).emitted;
  assert.is(emitted === '', obstacles.length > 0);
  return obstacles.map((one) => one.slice(one.lastIndexOf(file) + file.length + 1));
};

test('a script is not made into a playbook if a time limit, a login, a value or a condition would be lost', () => {
  for (const [line, expected] of [
    ['kubectl cordon w-1', undefined],
    ['timeout 20 kubectl cordon w-1', 'the command timeout 20 kubectl cordon w-1'],
    ['ssh ops@w-1 sudo mv a b', 'the command ssh ops@w-1 sudo mv a b'],
    ['ssh w-1 sudo mv a $TARGET', 'a value that is known only at run time, in '],
    [`ssh w-1 "sudo find /opt -name '*.deb' -delete"`, 'a pattern, in find'],
    ['[ -e x ] || kubectl cordon w-1', 'the handling of a failure'],
    ['export KUBECONFIG=other', 'an exported variable'],
  ]) {
    const found = obstaclesOf(`#!/bin/bash\nkubectl cordon w-4\n${line}\n`, 'roll.sh', 'ansible');
    if (expected === undefined) assert.equal(found, []);
    else assert.match(found.join(), `3: ${expected}`);
  }
});

test('a playbook is made into a script only if its tasks are plain commands, reboots and pauses', () => {
  const playbook = (task: string) => `- hosts: w-4\n  tasks:\n    - command: systemctl restart kubelet\n    - ${task}\n`;
  const found = [
    'pause: { seconds: 30 }',
    'copy: { src: a, dest: /opt/b }',
    '{ command: uptime }',
    '{ command: mv a b, environment: { A: b } }',
    '{ command: mv a b, args: { chdir: /opt } }',
  ].map((task) => obstaclesOf(playbook(task), 'site.yml', 'shell').join());
  assert.equal(found, ['', '4: the module copy', '4: the command uptime', '4: the environment of a task', '4: the option chdir']);
});

test('the command of a run step runs as it was typed', () => {
  for (const command of [
    'timeout 9 kubectl cordon w-4',
    'kubectl drain w-3 w-4 --ignore-daemonsets',
    'kubectl cordon w-4 && ssh -p 2222 ops@w-4 "sudo mv a b || sudo systemctl restart kubelet"; false; kubectl uncordon w-4 # back',
    'for n in w-3 w-4; do [ "$n" = w-3 ] || kubectl label node "$n" a=b; done',
  ]) {
    const [{ text }] = fix(plan(`\n    - { action: run, command: ${JSON.stringify(command)} }`), cluster, 'plan.yaml', {}, 'shell').emitted;
    assert.equal(
      callsOf(text).filter((call) => !call.includes('get')),
      callsOf(command),
      text,
    );
  }
});

test('a command for both a node and the operator is not emitted', () => {
  const step = '\n    - { action: run, node: w-4, command: "kubectl cordon $NODE && sudo reboot" }';
  assert.match(obstaclesOf(plan(step), 'plan.yaml', 'shell').join(), '6: a command with parts for the node and for your machine');
});

long(test)('lines to paste into a loop do not assign its variable', () => {
  const page = '# Patch\n\n```sh\nfor node in w-1 w-2; do ssh "$node" sudo reboot; done\n```\n';
  const lines = fix(page, cluster, 'roll.md').plans[0].instructions.flatMap((one) => one.lines);
  assert.ok(lines.includes(': "${node:?}"') && lines.some((line) => line.includes('boot_id')), lines.join('\n'));
  assert.not.match(lines.join('\n'), /^node=/m);
});

test.run();
