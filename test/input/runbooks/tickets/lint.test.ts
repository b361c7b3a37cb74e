import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { runbookSteps } from '../../../../src/input/runbooks/interpret.js';
import { put } from '../../../cli/git.js';
import { folderWith, premortem, root } from '../../../cli/premortem.js';
import { CLUSTER, runbook } from '../helpers.js';
import { corpusTests, corpusUrl } from '../../../corpus.js';
import { long, longExcept } from '../../../long.js';

const textOf = (...path) => readFileSync(join(root, ...path), 'utf8');
const OUTAGE = 'outage/etcd-no-quorum';

function inFolder(files, use) {
  const { folder, remove } = folderWith({ 'cluster.yaml': textOf('examples/runbooks/table/cluster.yaml'), ...files });
  const run = (command, file, ...args) => premortem([command, file, 'cluster.yaml', ...args], { cwd: folder }).stdout;
  const findings = (file) =>
    JSON.parse(run('lint', file, '-f', 'json'))
      .findings.map(({ rule, severity, message }) => `${rule} ${severity} ${message.replace(/; rests on .*guess(es)?$/, '')}`)
      .sort((a, b) => a.localeCompare(b))
      .join('\n');
  try {
    use({ run, findings, folder });
  } finally {
    remove();
  }
}

for (const [kind, file, line] of [
  ['markdown', 'kernel-update.md', 13],
  ['table', 'change.csv', 4],
])
  longExcept(test, ['table'])(`the ${kind} example and its import lose etcd quorum, unless nodes go one at a time`, () => {
    const text = textOf('examples/runbooks', kind, file);
    inFolder({ [file]: text }, ({ run, findings, folder }) => {
      const direct = findings(file);
      const plan = run('import', file);
      assert.match(direct, OUTAGE);
      assert.match(plan, `# ${file}:${line}:`);
      put(folder, { 'plan.yaml': plan, [file]: text.replace(/two at a time|in parallel/, 'one at a time') });
      assert.is(findings('plan.yaml'), direct);
      assert.not.match(findings(file), OUTAGE);
    });
  });

long(test)('a Chinese ticket of the master-reboot incident predicts its DNS outage', () => {
  const rows = ['操作', '-', '重启 Master-3', '驱逐 Master-1 上的 CoreDNS', '重启 Master-1', '驱逐 Master-2 上的 CoreDNS', '重启 Master-2'];
  inFolder(
    { 'ticket.md': rows.map((row) => `|${row}|\n`).join(''), 'cluster.yaml': textOf('examples/master-reboot/inventory.yaml') },
    ({ findings }) => assert.match(findings('ticket.md'), 'outage/dns-resolution'),
  );
});

test('an HTML comment suppresses a finding', () =>
  inFolder(
    { 'a.md': 'Reboot cp-1.\n\nReboot the array. <!-- premortem-ignore: input/plan -- not ours -->\n\nReboot the switch.' },
    ({ run }) => {
      assert.equal(run('lint', 'a.md', '-f', 'concise').match(/a\.md:\d+(?=.* error .*input\/plan)/g), ['a.md:5']);
    },
  ));

const GUIDE = new URL('plans/truong.upgrade-ha-1.14.0-to-1.15.0.md', corpusUrl);
corpusTests(test)('a public kubeadm guide upgrades the masters and then the workers in turn', () => {
  const text = CLUSTER.replaceAll('cp-', 'k8s-master').replaceAll('worker-', 'k8s-worker');
  const parsed = runbook('guide.md', readFileSync(GUIDE, 'utf8'));
  const { steps } = runbookSteps(parsed, parsed.runbook, read([parseInput({ file: 'cluster.yaml', text })]).inventories[0]);
  const upgrades = steps.map(({ document }) => document).filter(({ command, each }) => each ?? command?.startsWith('kubeadm upgrade'));
  assert.equal(
    upgrades.map(({ nodes, each }) => nodes ?? each),
    [['k8s-master1'], ['k8s-master2'], ['k8s-master3'], { nodes: ['k8s-worker1', 'k8s-worker2', 'k8s-worker3'], batch: 1 }],
  );
});

test.run();
