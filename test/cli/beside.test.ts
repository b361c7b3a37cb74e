/**
 * Files in a plan's directory are used if the plan names no inventory, reported if they are unused or unreadable, and never overwritten.
 */
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, INVENTORY, PLAN, premortem } from './premortem.js';
import { long } from '../long.js';

const beside = suite('cli/beside');

const FREE = PLAN.replace('  inventory: inventory.yaml\n', '');
const NODES = JSON.stringify({
  apiVersion: 'v1',
  kind: 'List',
  items: ['cp-1', 'cp-2', 'real-1'].map((name) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, ...(name.startsWith('cp') && { labels: { 'node-role.kubernetes.io/control-plane': '' } }) },
    status: { nodeInfo: { kubeletVersion: 'v1.29.4' } },
  })),
});

function within<T>(files: Readonly<Record<string, string>>, use: (folder: string) => T): T {
  const { folder, remove } = folderWith(files);
  try {
    return use(folder);
  } finally {
    remove();
  }
}

beside('a plan without an inventory reference uses the inventory in its directory, even if only the plan is an argument', () => {
  const other = FREE.replace('restart-dns', 'another');
  within({ 'inventory.yaml': INVENTORY, 'plan.yaml': FREE, 'other.yaml': other, 'sub/dump.yaml': 'a: 1\n' }, (folder) => {
    const lint = premortem(['lint', '-f', 'json', 'plan.yaml'], { cwd: folder });
    assert.is(lint.status, 0, lint.stdout);
    const { timelines } = JSON.parse(lint.stdout);
    assert.equal(
      timelines.map(({ plan, cluster }: { plan: string; cluster: string }) => [plan, cluster]),
      [['restart-dns', 'small']],
      'the other plan was not asked for',
    );
    assert.is(premortem(['simulate', 'plan.yaml'], { cwd: folder }).status, 0);
    assert.is(premortem(['simulate', join(folder, 'plan.yaml')]).status, 0);
  });
});

long(beside)(
  'an inventory can be referenced by absolute path; a file that is not an inventory is rejected without showing its content',
  () => {
    within({ 'facts/inventory.yaml': INVENTORY, 'plans/notes.txt': 'a secret of this machine\n' }, (folder) => {
      const named = (name: string) =>
        premortem(['simulate', '-'], { cwd: folder, input: PLAN.replace('inventory: inventory.yaml', `inventory: ${join(folder, name)}`) });
      assert.is(named('facts/inventory.yaml').status, 0);
      const plan = PLAN.replace('inventory: inventory.yaml', `inventory: ${join(folder, 'plans/notes.txt')}`);
      writeFileSync(join(folder, 'plans/plan.yaml'), plan);
      const { status, stdout } = premortem(['lint', 'plans/plan.yaml'], { cwd: folder });
      assert.is(status, 2);
      assert.match(stdout, /plans\/notes\.txt cannot be used here/);
      assert.not.match(stdout, /a secret of/);
      writeFileSync(
        join(folder, 'plans/plan.yaml'),
        PLAN.replace('inventory: inventory.yaml', `inventory: ${join(folder, 'facts/inventory.yaml')}`),
      );
      assert.is(premortem(['lint', 'plans/plan.yaml'], { cwd: folder }).status, 0);
    });
  },
);

beside('files that each hold a plan and its inventory are not merged, but a dump in their directory is used', () => {
  const bad = `${INVENTORY}---\n${FREE}`;
  const good = bad.replace('provider: coredns', 'provider: coredns\n    replicas: 7').replace('restart-dns', 'other');
  within({ 'bad.yaml': bad, 'good.yaml': good, 'nodes.json': NODES }, (folder) => {
    const one = premortem(['lint', '-f', 'concise', 'bad.yaml'], { cwd: folder });
    assert.is(one.stdout.match(/good\.yaml/g)?.length, 1, one.stdout);
    assert.match(
      one.stdout,
      /^bad\.yaml:\S+ info good\.yaml next to bad\.yaml is not used: it contains its own plan and inventory, .* \[input\/ignored\]$/m,
    );
    const all = JSON.parse(premortem(['lint', '-f', 'json', '.'], { cwd: folder }).stdout);
    assert.equal(
      all.timelines.map(({ plan }: { plan: string }) => plan),
      ['restart-dns', 'other'],
    );
    const messages = all.findings.map(({ message }: { message: string }) => message).join('\n');
    assert.is(/replicas of|is not used/.test(messages), false, messages);
    assert.match(
      premortem(['lint', 'bad.yaml'], { cwd: folder }).stdout,
      /restart-dns on small: 1 step, 8 nodes/,
      'seven of its own, and real-1 of the dump',
    );
  });
});

beside("reports inputs in the plan's directory that its inventory reference excludes, with a warning for a dump", () => {
  within({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN, 'nodes.json': NODES }, (folder) => {
    const { stdout } = premortem(['lint', '-f', 'concise'], { cwd: folder });
    assert.match(
      stdout,
      /^plan\.yaml:5:\d+: warning restart-dns is checked only against inventory\.yaml: nodes\.json in the same directory is not used \[input\/ignored\]$/m,
    );
  });
  within({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN, 'b.yaml': INVENTORY.replace('name: small', 'name: other') }, (folder) => {
    assert.match(
      premortem(['lint', '-f', 'concise'], { cwd: folder }).stdout,
      /info restart-dns .* b\.yaml in the same directory is not used/,
    );
    const chosen = premortem(['lint', '-f', 'concise', '.', '--inventory', 'b.yaml'], { cwd: folder });
    assert.not.match(chosen.stdout, /not used/, 'chosen on purpose');
  });
});

long(beside)('the files that init writes add no sample nodes to the real cluster', () => {
  within({ 'nodes.json': NODES }, (folder) => {
    premortem(['init'], { cwd: folder });
    const { stdout } = premortem(['lint', '-f', 'json'], { cwd: folder });
    const { timelines, findings } = JSON.parse(stdout);
    assert.is(timelines[0].nodes, 3, 'the dump alone');
    // The drills that `init` configures run on it. One that needs a fact that no dump has reports that.
    assert.equal(
      findings.filter(({ rule }: { rule: string }) => rule.startsWith('input/') && rule !== 'input/unknown' && rule !== 'input/drill'),
      [],
    );
  });
  within({}, (folder) => {
    premortem(['init'], { cwd: folder });
    const { status, stdout } = premortem(['lint', '-f', 'concise'], { cwd: folder });
    assert.is(status, 1);
    assert.match(stdout, /error no node is known: save the output of kubectl get nodes -o json next to the plan \[input\/reference\]/);
    assert.not.match(stdout, /every known node/);
  });
});

beside('a table with custom columns gets a hint, whatever its file is called', () => {
  const table = 'NAME   CPU   MEMORY\ncp-1   4     16Gi\n';
  within({ 'nodes.txt': table, 'notes.txt': 'call Bob\n', 'plan.yaml': PLAN }, (folder) => {
    const { stdout, stderr } = premortem(['lint', '-f', 'concise'], { cwd: folder });
    assert.match(stdout, /^nodes\.txt.* info this is a table printed by kubectl: add -o yaml or -o json/m);
    assert.match(stderr, /not read: notes\.txt: no supported content/);
  });
});

const CUT = PLAN.slice(0, PLAN.indexOf(', action')).replace('steps:', 'steps: [');
for (const [name, text] of Object.entries({
  truncated: CUT,
  'tab indentation': '\tfoo: [',
  binary: '\0\u0001\0\u0002',
  empty: '',
})) {
  beside(`a plan with a syntax error exits with 2: ${name}`, () => {
    within({ 'inventory.yaml': INVENTORY, 'plan.yaml': text }, (folder) => {
      const { status, stdout } = premortem(['lint', '-f', 'concise'], { cwd: folder });
      assert.is(status, 2, stdout);
      assert.match(stdout, /^plan\.yaml:\d+:\d+: error .*\[input\/syntax\]$/m);
    });
  });
}

beside('a truncated plan or dump in any directory is an error, but Helm templates and notes are skipped', () => {
  within({ 'a/inventory.yaml': INVENTORY, 'a/plan.yaml': PLAN, 'b/nodes.json': NODES.slice(0, 80) }, (folder) => {
    const { status, stdout } = premortem(['lint', '-f', 'concise'], { cwd: folder });
    assert.is(status, 2, stdout);
    assert.match(stdout, /^b\/nodes\.json:/m);
  });
  const template = 'apiVersion: v1\nkind: ConfigMap\ndata:\n  x: {{ .Values.x }}\n{{- if .y }}\n';
  within(
    { 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN, 'chart/x.yaml': template, 'notes.txt': 'a: [b', 'empty.yaml': '# nothing\n' },
    (folder) => {
      const { status, stdout, stderr } = premortem(['lint', '-f', 'concise'], { cwd: folder });
      assert.is(status, 0, stdout);
      assert.match(stderr, /not read: .*chart\/x\.yaml/);
    },
  );
});

beside('-o refuses to overwrite an input, and writes through a symlink', () => {
  within({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN }, (folder) => {
    symlinkSync('plan.yaml', join(folder, 'same.yaml'));
    symlinkSync('report.txt', join(folder, 'link'));
    for (const [command, target] of [
      ['lint', 'plan.yaml'],
      ['lint', 'same.yaml'],
      ['simulate', 'inventory.yaml'],
    ] as const) {
      const { status, stdout, stderr } = premortem([command, '-o', target, 'plan.yaml'], { cwd: folder });
      assert.is(status, 2);
      assert.is(stdout, '');
      assert.match(stderr, /would overwrite "\w+\.yaml", which is an input/);
    }
    assert.is(readFileSync(join(folder, 'plan.yaml'), 'utf8'), PLAN);
    assert.is(premortem(['lint', '-o', 'link', 'plan.yaml'], { cwd: folder }).status, 0);
    assert.match(readFileSync(join(folder, 'report.txt'), 'utf8'), /NO IMPACT PREDICTED/);
  });
});

beside('a dangling symlink is reported once, and the plan in its directory is still checked', () => {
  within({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN }, (folder) => {
    symlinkSync('/nowhere/x.yaml', join(folder, 'dead.yaml'));
    const { status, stdout } = premortem(['lint', '-f', 'concise'], { cwd: folder });
    assert.is(status, 2);
    assert.is(stdout.match(/cannot read dead\.yaml/g)?.length, 1, stdout);
    assert.match(stdout, /^1 error, /m);
  });
});

beside('a directory without inputs is reported as a directory, without a line number', () => {
  within({ 'nothing/readme.md': '' }, (folder) => {
    const { status, stdout } = premortem(['lint', 'nothing'], { cwd: folder });
    assert.is(status, 2);
    assert.match(stdout, /the directory "nothing" contains no supported plan/);
    assert.match(stdout, /--> nothing\n/);
    assert.not.match(stdout, /1:1|line not shown/);
  });
});

beside('a missing inventory file is reported once, with the reason', () => {
  within({ 'plan.yaml': PLAN }, (folder) => {
    const { stdout, status } = premortem(['lint', '-f', 'concise'], { cwd: folder });
    assert.is(status, 2);
    assert.equal(
      stdout.match(/^plan\.yaml:.* error .*$/gm)?.map((line) => line.replace(/^\S+ /, '')),
      ['error cannot read inventory.yaml: there is no such file or folder [input/file]'],
    );
  });
});

beside.run();
