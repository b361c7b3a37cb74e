import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { put, repository } from './git.js';
import { folderWith, premortem, root } from './premortem.js';
import { long } from '../long.js';

const test = suite('command line: runbooks');

const example = (name) => readFileSync(join(root, 'examples/runbooks/shell', name), 'utf8');
const CLUSTER = example('cluster.yaml');
const OUTAGE = 'outage/etcd-no-quorum';

function inFolder(files, use) {
  const { folder, remove } = folderWith({ 'cluster.yaml': CLUSTER, ...files });
  try {
    use((...args) => premortem(args, { cwd: folder }), folder);
  } finally {
    remove();
  }
}

long(test)('the example runbook loses the etcd quorum unless it waits for the shutdown', () => {
  const lint = (...args) => premortem(['lint', 'examples/runbooks/shell', '-f', 'concise', ...args], { cwd: root });
  assert.match(lint().stdout, /reboot-control-plane\.sh:8:3: .*etcd-no-quorum/);
  assert.is(lint('--var', 'WAIT_FOR_SHUTDOWN=yes', '--fail-on', 'error').status, 0);
});

long(test)('the plan that import prints has the same findings as its runbook', () =>
  inFolder(
    {
      'roll.sh': 'for n; do ssh $n reboot; done\nssh $OTHER reboot\n./tool --password=hunter2\nssh cp-3 "echo hunter2 | sudo -S reboot"\n',
    },
    (run, folder) => {
      const findings = (...args) =>
        JSON.parse(run('lint', '-f', 'json', ...args).stdout)
          .findings.map(({ rule, severity, message }) => `${rule} ${severity} ${message}`)
          .sort((a, b) => a.localeCompare(b));
      const { stdout, status } = run('import', 'roll.sh', '--', 'cp-1', 'cp-2');
      assert.is(status, 1);
      assert.match(stdout, '# roll.sh:1: for n; do');
      assert.not.match(stdout, 'hunter2');
      const direct = findings('roll.sh', 'cluster.yaml', '--', 'cp-1', 'cp-2');
      put(folder, { 'plan.yaml': stdout });
      assert.match(direct.join(), OUTAGE);
      assert.equal(findings('plan.yaml'), direct);
    },
  ),
);

long(test)('linting a directory reads the runbooks that take nodes down', () =>
  inFolder({ 'ops/roll.sh': 'ssh cp-1 reboot; ssh cp-2 reboot', 'build.sh': 'make' }, (run) => {
    const { stdout } = run('lint', '-f', 'concise');
    assert.match(stdout, OUTAGE);
    assert.not.match(stdout, 'build.sh');
  }),
);

long(test)('a change to an included file is a change to its runbook', () =>
  inFolder(
    {
      'ops/premortem.yaml': 'inventory: ../cluster.yaml\nplans: [{ path: "*.sh", vars: { A: cp-1 }, args: [cp-2] }]',
      'ops/roll.sh': '. ../lib/take.sh; take $A; take $1',
      'lib/take.sh': 'take() { kubectl cordon $1; kubectl uncordon $1; }',
    },
    (run, folder) => {
      repository(folder);
      put(folder, { 'lib/take.sh': 'take() {\n  ssh $1 reboot\n}' });
      assert.match(run('lint', '--changed-since', 'HEAD', '-f', 'concise').stdout, /lib\/take\.sh:2:3: .*etcd-no-quorum/);
      const { status, stdout, stderr } = run('diff', 'HEAD');
      assert.equal([status, stderr], [1, '']);
      assert.match(stdout, OUTAGE);
    },
  ),
);

test('a runbook cannot include files outside the repository', () =>
  inFolder(
    { 'outside.sh': 'kubectl cordon cp-3', 'repo/.git/HEAD': '', 'repo/roll.sh': '. ../outside.sh\n. ./link.sh\nkubectl cordon cp-1' },
    (run, folder) => {
      symlinkSync('../outside.sh', join(folder, 'repo/link.sh'));
      const { stdout, stderr } = run('import', 'repo/roll.sh', 'cluster.yaml');
      assert.not.match(stdout, 'cp-3');
      assert.is(stderr.match(/not in the repository/g).length, 2);
    },
  ));

test('ignore comments work in runbooks, and bad input exits with 2', () =>
  inFolder(
    {
      'a.sh': './bounce.py # premortem-ignore: input/plan -- reviewed\nkubectl uncordon cp-1',
      'b.sh': 'true\nx # premortem: { action: rebot }',
    },
    (run) => {
      assert.is(run('lint', 'a.sh', '--fail-on', 'error').status, 0);
      const { status, stdout } = run('lint', 'b.sh', '-f', 'concise');
      assert.is(status, 2);
      assert.match(stdout, /b\.sh:2:3: .*reboot/);
      assert.is(run('lint', 'a.sh', '--var', 'X').status, 2);
      assert.is(run('lint', 'cluster.yaml', '--', 'typo.yaml').status, 2);
    },
  ));

test.run();
