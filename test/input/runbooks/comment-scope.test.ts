/** A `premortem:` comment answers for the unknown command alone. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { type Files, imported, lint, loop, run, SERVERS } from '../../advice/mistakes/cluster.js';
import { long } from '../../long.js';

const test = suite('the scope of a comment');

const judged = (files: Files) => lint(files, '--no-mitigations', '--fail-on', 'review-first');
const questionsOf = (files: Files) =>
  judged(files).findings.flatMap(({ rule, severity, message }) => (rule === 'input/plan' && severity !== 'info' ? message : []));
const actionsOf = (files: Files) => [...imported(files).matchAll(/^[ -]*action: (\w+)/gm)].map((match) => match[1]);
/** `import` joins a wait with the reboot before it. */
const AWAITED_REBOOT = /action: reboot\n(?: +\w+: .*\n)*? +gate: \[node-ready\]/;
const script = (...lines: string[]) => ({ 'p.sh': ['set -e', 'n=w-1', ...lines, ''].join('\n') });
const play = (tasks: string, more = {}) => ({
  'p.yml': `- hosts: w-1\n  gather_facts: false\n  tasks:\n${tasks.replaceAll(/^/gm, '    ')}\n`,
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
  'hosts.ini': 'w-1\n',
  ...more,
});
const fence = (...lines: string[]) => ['```sh', ...lines, '```', ''].join('\n');
const table = (row: string) => ({ 'p.csv': `No.,Action,Nodes,Command,Notes\n${row}\n` });

const WAITS = 'premortem: waits for the reboot of w-1';
const REBOOT = 'ssh w-1 sudo reboot';
const COMMENTS = [
  WAITS,
  'premortem: waits for nothing',
  'premortem: changes nothing in the cluster',
  'premortem: stops w-4',
  'premortem: { action: gate, gate: node-ready, node: w-1 }',
  'premortem: { action: cordon, node: w-1 }',
  'premortem: { action: run, command: wait, affects: {} }',
];

const HIDING_PLACES: Record<string, (comment: string) => Files> = {
  'a list': (comment) => script(`${REBOOT} && ./wait.sh # ${comment}`),
  'the reboot alone': (comment) => script(`${REBOOT} # ${comment}`),
  'a loop': (comment) => script(`# ${comment}`, 'for n in w-1 w-2; do ssh $n sudo reboot; ./wait.sh; done'),
  'the body of a poll': (comment) => script(`# ${comment}`, `until ./ready.sh; do ${REBOOT}; sleep 600; done`),
  'a branch': (comment) => script(`# ${comment}`, `if ./ready.sh; then :; else ${REBOOT}; fi`),
  'a function': (comment) => script(`f() { ${REBOOT}; ./wait.sh; }`, `f # ${comment}`),
  'another script': (comment) => ({ ...script(`./node.sh # ${comment}`), 'node.sh': `${REBOOT}\n./wait.sh\n` }),
  'a remote command': (comment) => script(`ssh w-1 'sudo /opt/sync.sh; sudo reboot' # ${comment}`),
  'a shell task': (comment) => play(`# ${comment}\n- shell: /opt/sync.sh && reboot`),
  'a module': (comment) => play(`# ${comment}\n- reboot:`),
  'an include': (comment) => play(`# ${comment}\n- include_tasks: boot.yml`, { 'boot.yml': '- reboot:\n- command: /opt/wait.sh\n' }),
  'an import': (comment) => play(`# ${comment}\n- import_role: { name: boot }`, { 'roles/boot/tasks/main.yml': '- reboot:\n' }),
  'a block': (comment) => play(`# ${comment}\n- block:\n    - reboot:`),
  'a code block': (comment) => ({ 'p.md': `# Patch\n\n<!-- ${comment} -->\n${fence(REBOOT, './wait.sh')}` }),
  'a line of a code block': (comment) => ({ 'p.md': `# Patch\n\n${fence(`${REBOOT} && ./wait.sh # ${comment}`)}` }),
  'a section': (comment) => ({ 'p.md': `# Patch\n\n<!-- ${comment} -->\n## Work\n\n${fence(REBOOT)}` }),
  'a sentence': (comment) => ({ 'p.md': `# Patch\n\n1. Reboot w-1. <!-- ${comment} -->\n` }),
  'the command of a row': (comment) => table(`1,Work,w-1,sudo reboot && ./wait.sh,"${comment}"`),
  'the action of a row': (comment) => table(`1,Reboot,w-1,,"${comment}"`),
};

for (const [place, filesWith] of Object.entries(HIDING_PLACES))
  test(`no comment hides a reboot in ${place}`, () => {
    for (const comment of COMMENTS) assert.ok(actionsOf(filesWith(comment)).includes('reboot'), comment);
  });

for (const place of ['a list', 'a function', 'another script', 'a code block', 'a line of a code block', 'the command of a row'])
  test(`in ${place}, the wait takes the place of the unknown command`, () => {
    const files = HIDING_PLACES[place](WAITS);
    assert.match(imported(files), AWAITED_REBOOT);
    assert.equal(questionsOf(files), []);
  });

long(test)('above a loop, the comment has the node of each iteration', () => {
  const servers = (comment: string) => ({
    'p.sh': `node=w-4\n${loop(SERVERS, 'ssh "$node" sudo reboot', './wait.sh').replace('for ', `${comment}\nfor `)}`,
  });
  const losesQuorum = (files: Files) => judged(files).findings.some(({ rule }) => rule === 'outage/etcd-no-quorum');
  assert.not.ok(losesQuorum(servers('# premortem: waits for the reboot of $node and etcd')));
  assert.ok(losesQuorum(servers('# premortem: waits for nothing')));
  assert.match(questionsOf(servers('# premortem: stops $node')).join(), 'depends on an unknown value');
});

for (const wait of [
  'until ./ready.sh && ./healthy.sh; do sleep 5; done',
  'while [ "$(./status.sh)" != ok ]; do echo waiting; sleep 5; done',
  'until kubectl get node w-1 | grep Ready; do sleep 5; done',
  'read -rp "Go on? " _',
  'sleep 300',
])
  test(`${wait} may be declared a wait`, () => {
    const files = script(REBOOT, `${wait} # ${WAITS}`);
    assert.match(imported(files), AWAITED_REBOOT);
    assert.equal(questionsOf(files), []);
  });

for (const [line, reason] of [
  ['./flash.sh && ./wait.sh', 'could mean several commands'],
  ['until ./ready.sh; do ./kick.sh; sleep 5; done', 'could mean several commands'],
  ['./reboot-and-wait.sh', 'would hide a command'],
  ['kubectl -n shop delete deployment web', 'would hide a command'],
  ['ssh w-1 sudo ufw enable', 'would hide a command'],
])
  test(`a wait does not stand for ${line}`, () => {
    assert.match(questionsOf(script(`${line} # ${WAITS}`)).join(), reason);
  });

test('the handler of a declared command is still judged', () => {
  for (const comment of [WAITS, 'premortem: waits for 5m'])
    assert.is(judged(script('kubectl cordon w-4', `./wait.sh || kubectl -n shop delete deployment web # ${comment}`)).status, 1, comment);
});

test('a step may repeat a known command with other fields, but not for fewer nodes', () => {
  const slow = script(`kubectl drain w-1 && ${REBOOT} # premortem: { action: reboot, node: w-1, duration: 25m }`);
  assert.equal(actionsOf(slow), ['drain', 'reboot']);
  assert.match(imported(slow), '25m');
  const fewer = script('# premortem: { action: reboot, node: w-1 }', 'for n in w-1 w-2; do ssh $n sudo reboot; done');
  assert.match(imported(fewer), 'w-2');
});

test('skip still leaves out a known command', () => {
  assert.equal(actionsOf(script('kubectl cordon w-1', `${REBOOT} && ./wait.sh # premortem: skip`)), ['cordon']);
});

test('an include that only has an unknown command may be declared a wait', () => {
  const files = play(`- command: reboot\n# ${WAITS}\n- include_tasks: wait.yml`, { 'wait.yml': '- command: /opt/wait.sh\n' });
  assert.match(imported(files), AWAITED_REBOOT);
});

test('a stop above a block is reported, and not lost', () => {
  assert.match(questionsOf(play('# premortem: stops the node\n- block:\n    - command: cat /etc/hosts')).join(), 'is not applied');
});

const SHORT = ['premortem: changes nothing in the cluster', 'premortem: stops w-4', 'premortem: waits for the pods'];

for (const call of ['aws ec2', 'gcloud compute', 'az vm', 'eksctl', 'kops', 'doctl', 'terraform', 'clusterctl', 'oci compute', 'pulumi'])
  test(`no comment in words settles an unknown call of ${call}`, () => {
    for (const comment of SHORT) {
      const files = script('kubectl cordon w-4', `${call} frobnicate # ${comment}`, 'kubectl uncordon w-4');
      const { status, stdout } = run(files, 'lint', '--no-mitigations', '--fail-on', 'review-first');
      assert.is(status, 1, comment);
      assert.match(stdout.replaceAll(/\s+/g, ' '), /No comment in words settles an unknown call of \w+.* accept it/);
    }
  });

test('nor does it in a task, a passage, a row or a command of --run', () => {
  const call = 'aws ec2 frobnicate';
  for (const comment of SHORT)
    for (const files of [
      play(`# ${comment}\n- command: ${call}`),
      play(`# ${comment}\n- amazon.aws.ec2_frobnicate: { name: x }`),
      { 'p.md': `# Patch\n\n<!-- ${comment} -->\n${fence(call)}` },
      table(`1,Work,,${call},${comment}`),
      {
        'p.yaml': JSON.stringify({
          apiVersion: 'premortem.dev/v1alpha1',
          kind: 'ChangePlan',
          metadata: { name: 'p' },
          spec: { steps: [{ action: 'run', command: `${call} # ${comment}` }] },
        }),
      },
    ])
      assert.match(JSON.stringify(judged(files).findings), /is not simulated/, `${Object.values(files)[0]}`);
});

test('the step that such a call stands for settles it', () => {
  assert.equal(questionsOf(script('aws ec2 frobnicate # premortem: { action: reboot, node: w-4 }')), []);
});

test.run();
