import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { withWaitingHarms } from '../../../src/engine/judge/findings/waiting-harms.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules } from '../../engine/judge/rules.js';
import { CLUSTER, cluster, runbook } from './helpers.js';
import { long } from '../../long.js';

const questionsIn = (...given) => read([runbook(...given), cluster]).findings.filter(({ doubt, plan }) => doubt && plan);
const ROLL = 'set -e\nkubectl drain "$NODE"\nssh "$NODE" reboot\nkubectl uncordon "$NODE"\n';

test('asks once for a value, with the command line of the run', () => {
  const [question, ...others] = questionsIn('roll.sh', ROLL, { variables: { POOL: 'a b' }, args: ['--yes'] });
  assert.equal(others, []);
  assert.is(question.severity, 'error');
  assert.is(question.evidence.length, 3);
  assert.match(question.remediation, "premortem lint roll.sh cluster.yaml --var NODE=VALUE --var 'POOL=a b' -- --yes");
});

test('asks once for a version that several commands need', () => {
  const text =
    'set -e\nssh cp-1 kubeadm upgrade apply -y v$TO\nssh cp-1 apt-get install -y kubelet=$TO-1.1\nssh cp-1 systemctl restart kubelet\n';
  assert.equal(
    questionsIn('up.sh', text).map(({ remediation }) => remediation),
    ['fill in the values and run: premortem lint up.sh cluster.yaml --var TO=VALUE'],
  );
});

test('asks once for an inventory', () => {
  const text = ['workers', 'batch_a', 'batch_b'].map((hosts) => `- { hosts: ${hosts}, serial: 1, tasks: [reboot: {}] }\n`).join('');
  const [question, ...others] = questionsIn('site.yml', text, { args: ['--forks', '1'] });
  assert.equal(others, []);
  assert.is(question.severity, 'error');
  assert.match(question.remediation, 'premortem lint site.yml cluster.yaml -- --forks 1 -i FILE');
});

test('binds a question to the command of each of its lines', () => {
  const textsOf = (text) => questionsIn('roll.sh', text)[0].doubt.content.texts;
  assert.not.equal(textsOf(ROLL), textsOf(ROLL.replace('reboot', 'poweroff')));
});

long(test)('does not take an unknown version for the old one', () => {
  const text = `set -e
ssh cp-1 kubeadm upgrade apply -y v$TO
for n in $OTHERS; do ssh $n kubeadm upgrade node; done
ssh worker-1 'apt-get install -y kubelet=1.35.4-1.1 && systemctl restart kubelet'`;
  const nodes = parseInput({
    file: 'cluster.yaml',
    text: CLUSTER.replaceAll('roles: [worker]', 'roles: [worker], kubeletVersion: v1.34.2'),
  });
  const isSkewed = (OTHERS) =>
    check([runbook('up.sh', text, { variables: { OTHERS } }), nodes], catalogueRules, { changes: false }).report.findings.some(
      ({ rule }) => rule === 'kubelet/newer-than-apiserver',
    );
  assert.equal([isSkewed('cp-2,cp-3'), isSkewed('cp-2')], [false, true]);
});

for (const [guess, header, files] of [
  ['inventory', 'hosts: workers', {}],
  ['serial', 'hosts: all, serial: "{{ size }}"', { 'hosts.ini': 'worker-[1:4]' }],
] as const)
  test(`an outage waits for an unknown ${guess} only while the question fails the run`, () => {
    const playbook = runbook('site.yml', `- { ${header}, tasks: [reboot: {}] }`, { files });
    const { report } = check([playbook, cluster], catalogueRules, { changes: false });
    const questions = report.findings.filter(({ guessesHosts }) => guessesHosts);
    const countsOutage = (failing) =>
      withWaitingHarms(report, failing).findings.some(({ impacts, severity }) => impacts && severity !== 'info');
    assert.equal([questions.length, countsOutage(questions), countsOutage([])], [1, false, true]);
  });

test.run();
