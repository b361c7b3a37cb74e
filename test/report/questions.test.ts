/** The readings of lines, and the loop in which a program answers the questions of the JSON report. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { withInsertion } from '../../src/model/question.js';
import { clusterWith, deployment, DRAIN, type Files, lint, loop, REBOOT, run, UNCORDON, WORKERS } from '../advice/mistakes/cluster.js';
import { long, longExcept } from '../long.js';

const test = suite('readings and questions in JSON');

const report = (files: Files) => lint(files, '--no-mitigations', '--fail-on', 'review-first');
const readingsOf = (files: Files) =>
  Object.fromEntries(
    report(files).timelines[0].runbookLines.map(({ line, reading, actions = [] }) => [line, [reading, ...actions].join(' ')]),
  );
function answered(files: Files, { insert }) {
  const [, mark, text] = /^(\uFEFF?)(.*)$/s.exec(files[insert.file] ?? '');
  return { ...files, [insert.file]: mark + withInsertion(text, insert) };
}

const SCRIPT = `set -e
say() {
  echo "$1"
}
unused() { kubectl get ns; }
say start
kubectl get pods -A
kubectl cordon w-4
until kubectl get node w-4 | grep -qw Ready; do
  sleep 5
done
./cmdb.py
./chat.sh # premortem: changes nothing in the cluster
kubectl uncordon w-4
`;

test('each command of a script has one reading, also on the page', () => {
  assert.equal(readingsOf({ 'p.sh': SCRIPT }), {
    1: 'harmless',
    3: 'harmless',
    5: 'unreached',
    6: 'call',
    7: 'query',
    8: 'step cordon',
    9: 'step wait',
    10: 'step wait',
    12: 'question run',
    13: 'declaration run',
    14: 'step uncordon',
  });
  for (const format of ['html', 'ticket', 'markdown'])
    assert.match(run({ 'p.sh': SCRIPT }, 'lint', '--no-mitigations', '-f', format).stdout, /reads +7 \| kubectl get[^]*unknown +12 \| /);
});

long(test)('a step has its nodes, and one after a blocked drain is not reached', () => {
  const lines = report({ 'p.sh': loop('w-3 w-4', DRAIN, UNCORDON) }).timelines[0].runbookLines;
  assert.equal(lines.find(({ line }) => line === 4).nodes, ['w-3', 'w-4']);
  const stuck = clusterWith([deployment('db', [3], { budget: { minAvailable: 1 } })]);
  const blocked = { 'p.sh': 'set -e\nkubectl drain w-3 --ignore-daemonsets\nssh w-3 sudo reboot\n', 'cluster.json': stuck };
  assert.is(readingsOf(blocked)[3], 'unreached reboot');
});

test('the tasks of a playbook have readings, also those that never run', () => {
  const text = `- hosts: w-4
  gather_facts: false
  tasks:
    - debug: { msg: hello }
    - stat: { path: /etc/motd }
    - reboot:
      when: false
    - command: kubectl cordon w-4
    - sysctl: { name: net.ipv4.ip_forward, value: 0 }
  handlers:
    - name: unused
      service: { name: kubelet, state: restarted }
`;
  const { 4: debug, 5: stat, 6: reboot, 8: cordon, 9: sysctl, 12: handler } = readingsOf({ 'p.yml': text });
  assert.equal([debug, stat, reboot, cordon, handler], ['harmless', 'query', 'unreached', 'step cordon', 'unreached']);
  assert.not.match(sysctl, /harmless|query/);
});

const CORDON = ['kubectl cordon w-4', 'kubectl uncordon w-4'];
const ASKED: Record<string, Files> = {
  'a command in a loop': { 'p.sh': loop(WORKERS, DRAIN, './flash.sh "$node"', UNCORDON) },
  'a continued command with CRLF': { 'p.sh': `${CORDON[0]}\ncd /tmp &&\n  ./job.sh \\\n  --all\n${CORDON[1]}\n`.replaceAll('\n', '\r\n') },
  'the first line after a byte-order mark': { 'p.sh': `\uFEFF./job.sh\n${CORDON.join('\n')}\n` },
  'the input of ssh': { 'p.sh': `${CORDON[0]}\nssh w-4 <<EOF\n/opt/job\nEOF\n${CORDON[1]}\n` },
  'a poll': { 'p.sh': loop(WORKERS, DRAIN, UNCORDON, 'until ./storage-ok; do', '  sleep 5', 'done') },
  'an included script': { 'p.sh': `. ./lib.sh\ntell\n${CORDON.join('\n')}\n`, 'lib.sh': 'tell() {\n\t./chat.sh\n}\n' },
  'a task': {
    'p.yml': `- hosts: w-4\n  tasks:\n    - name: Report\n      command: /opt/report.sh\n${CORDON.map((one) => `    - command: ${one}\n`).join('')}`,
    'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
    'hosts.ini': 'w-4\n',
  },
  'a code block': { 'p.md': `# Patch\n\n1. Run:\n\n   \`\`\`sh\n   ${CORDON[0]}\n   ./job.sh\n   ${CORDON[1]}\n   \`\`\`\n` },
  'a guess': { 'p.md': '| No. | What we do |\n|---|---|\n| 1 | drain w-4 |\n', 'p.md.answers.yaml': '# ours' },
};

for (const [name, files] of Object.entries(ASKED))
  longExcept(test, ['a continued command', 'the input of', 'a guess'])(
    `each answer to the question about ${name} is a valid edit that settles it`,
    () => {
      const [question, ...others] = report(files).questions;
      assert.equal(others, []);
      assert.ok(question.answers.length > 0);
      for (const answer of question.answers) {
        const after = report(answered(files, answer));
        assert.is.not(after.status, 2, answer.answer);
        assert.equal(after.questions?.filter(({ text }) => text === question.text) ?? [], [], answer.answer);
      }
    },
  );

long(test)('the simulation checks an answer: a true one passes, and another shows its harm', () => {
  const files = { 'p.sh': loop('cp-1 cp-2 cp-3', DRAIN, REBOOT, 'read -rp "Go on? " _', UNCORDON) };
  const { answers, findings } = report(files).questions[0];
  assert.ok(report(files).findings[findings[0]].question);
  const verdictWith = (answer) => report(answered(files, answer)).verdict.code;
  assert.is.not(verdictWith(answers[0]), 'do-not-start');
  assert.is(verdictWith(answers.find(({ answer }) => answer === 'waits for nothing')), 'do-not-start');
});

for (const command of [
  'ssh "$node" sudo ufw enable',
  ...['kops', 'eksctl', 'talosctl', 'aws ec2', 'gcloud compute', 'az vm', 'doctl compute', 'terraform'].map((tool) => `${tool} frobnicate`),
  'aws-vault exec prod -- aws ec2 frobnicate',
  'until aws ec2 frobnicate; do sleep 5; done',
])
  longExcept(test, ['ssh "$node" sudo'])(`${command} can harm, so neither an answer nor the advice proposes a comment`, () => {
    const { questions } = report({ 'p.sh': loop(WORKERS, DRAIN, command, UNCORDON) });
    assert.equal(
      questions.flatMap(({ answers }) => answers),
      [],
    );
    assert.not.match(JSON.stringify(questions), 'changes nothing');
  });

long(test)('a request to some service has an answer', () => {
  const script = (...lines: string[]) => ({ 'p.sh': loop(WORKERS, DRAIN, ...lines, UNCORDON) });
  assert.is(report(script('curl -X POST https://cmdb.example.com/hosts -d state=patched')).questions[0].answers[0].kind, 'nothing');
});

test.run();
