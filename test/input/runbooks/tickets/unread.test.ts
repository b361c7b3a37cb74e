import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../../cli/premortem.js';
import { CLUSTER, lintRunbook, runbook } from '../helpers.js';
import { check } from '../../../../src/check.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { catalogueRules } from '../../../engine/judge/rules.js';
import { fence, summary } from './helpers.js';
import { long } from '../../../long.js';

const CYCLE = fence('kubectl drain worker-1 --ignore-daemonsets\nkubectl uncordon worker-1');
const UNREAD = 'Reboot the storage array.\n\nReboot the switch. Reboot the router.\n';

function run(files, ...args) {
  const { folder, remove } = folderWith({ 'cluster.yaml': CLUSTER, ...files });
  try {
    return premortem([...args, ...Object.keys(files), 'cluster.yaml'], { cwd: folder });
  } finally {
    remove();
  }
}

long(test)('unread text alone gives the verdict INCOMPLETE, lists each sentence once and exits with 1', () => {
  const { stdout, status } = run({ 'a.md': UNREAD + CYCLE }, 'lint');
  assert.is(status, 1);
  assert.match(stdout, /^INCOMPLETE: [^]*^0 errors, 3 questions/m);
  const [findings, doubts] = stdout.split('To accept a risk');
  assert.equal(findings.match(/a\.md:\d+/g), ['a.md:1', 'a.md:3', 'a.md:3']);
  assert.equal([...new Set(doubts.match(/a\.md:\d+/g))], ['a.md:1', 'a.md:3']);
  assert.match(stdout, /3 questions about the plan:[^]*Next: premortem review a\.md cluster\.yaml\n/);
  assert.not.match(stdout, /DO NOT START|Guessed from/);
});

long(test)('unread text follows the risks, which decide the verdict', () => {
  for (const format of [[], ['--verbose'], ['-f', 'markdown'], ['-f', 'html']]) {
    const { stdout } = run({ 'a.md': `${UNREAD}\nThen:${fence('ssh cp-1 reboot\nssh cp-2 reboot')}` }, 'lint', ...format);
    assert.match(stdout, /no quorum[^]*3 questions about the plan/);
    assert.match(stdout, 'DO NOT START');
    // A page also has it among its risks.
    assert.is(stdout.match(/(?<!\| )Reboot the storage array/g).length, format[0] === '-f' ? 2 : 1);
  }
});

test('the verdict is INCOMPLETE for a table, for a runbook without steps and for several runbooks', () => {
  for (const files of [{ 'a.csv': 'Action,Node\nFlash,cp-1' }, { 'a.md': UNREAD }, { 'a.md': UNREAD + CYCLE, 'b.md': CYCLE }])
    assert.match(run(files, 'lint').stdout.trim().split('\n\n').at(-1), /^INCOMPLETE/);
});

test('only the findings of prose count as unread text', () => {
  const isUnread = (file, text) => lintRunbook(file, text).findings.find(({ rule }) => rule === 'input/plan').doubt.cause === 'unread-text';
  assert.is(isUnread('a.md', fence('./reboot-all.sh')), true);
  assert.is(isUnread('a.sh', './reboot-all.sh'), false);
});

test('nodes in a further column of a table are reported', () => {
  for (const [text, expected] of [
    ['Action,Node,Node\nReboot,cp-2,cp-3', 'reboot cp-2; error@2'],
    ['Action,Node,Node\nReboot,cp-2,cp-9', 'reboot cp-2; error@2'],
    ['Action,Node,Host\nReboot,cp-2,cp-3', 'reboot cp-2; error@2'],
    ['Action,Node,Partner\nReboot,cp-2,cp-3', 'reboot cp-2; warning@2'],
    ['Action,Node,IP\nReboot,cp-2,192.0.2.12', 'reboot cp-2'],
    ['Action,Node,Node\nReboot,cp-2,-', 'reboot cp-2'],
  ])
    assert.is(summary('a.csv', text), expected, text);
});

test('the word "pass" hides a password, but not the nodes of a round', () => {
  const { stdout } = run({ 'a.md': 'First pass: worker-1. Reboot worker-2.\n\nGrafana pass: hunter. Reboot worker-3.' }, 'import');
  assert.match(stdout, 'First pass: worker-1');
  assert.not.match(stdout, 'hunter');
});

test('a kubelet that is pointed at containerd before its upgrade does not need dockershim', () => {
  const text = CLUSTER.replace('v1.34.2', 'v1.23.9').replaceAll(
    'internalIP',
    'kubeletVersion: v1.23.9, containerRuntimeVersion: docker://20.10.6, internalIP',
  );
  const flag = '--container-runtime-endpoint=unix:///run/containerd/containerd.sock';
  const upgrade = 'apt-get install -y kubelet=1.24.9-00\nsystemctl restart kubelet';
  const isReported = (commands) =>
    check([runbook('a.md', `On worker-1:${fence(commands)}`), parseInput({ file: 'c.yaml', text })], catalogueRules, {
      changes: false,
    }).report.findings.some(({ rule }) => rule === 'upgrade/dockershim-gone');
  for (const edit of [
    `echo 'KUBELET_EXTRA_ARGS=${flag}' > /etc/default/kubelet`,
    `cat > /etc/default/kubelet <<EOF\nKUBELET_EXTRA_ARGS=${flag}\nEOF`,
    `sed -i 's#--network-plugin=cni#${flag}#' /var/lib/kubelet/kubeadm-flags.env`,
  ]) {
    assert.not.ok(isReported(`${edit}\n${upgrade}`), edit);
    assert.ok(isReported(`${upgrade}\n${edit}`), edit);
  }
  assert.ok(isReported(`ssh worker-2 "echo KUBELET_EXTRA_ARGS=${flag} > /etc/default/kubelet"\n${upgrade}`));
});

test.run();
