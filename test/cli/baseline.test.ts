import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, FRAGILE, INVENTORY, PLAN, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli/baseline');

/** The master that DNS runs on is stopped without a word, and is back before its pods are evicted. */
const files = (minutes: number) => ({
  'inventory.yaml': FRAGILE.replace('      onMarkedDown: shutdown-sessions\n', ''),
  'plan.yaml': PLAN.replace(
    '{ id: only, action: wait, duration: 1m }',
    `{ id: first, action: reboot, nodes: [cp-1], mode: abrupt, duration: ${minutes}m }`,
  ),
});
const lint = (cwd: string, ...args: string[]) => premortem(['lint', '-f', 'concise', '--today', '2026-11-24', ...args], { cwd });

long(test)('baseline write makes lint pass, a worse impact is reported again, and prune removes fixed findings', () => {
  const { folder, remove } = folderWith(files(2));
  try {
    assert.is(lint(folder).status, 1);
    const written = premortem(['baseline', 'write'], { cwd: folder });
    assert.is(written.status, 0, written.stderr);
    const file = join(folder, 'premortem-baseline.json');
    const first = readFileSync(file, 'utf8');
    const quiet = lint(folder);
    assert.is(quiet.status, 0, quiet.stdout);
    assert.not.match(quiet.stdout, /: (error|warning) /);
    assert.is(lint(folder, '--no-ignores').status, 1);

    // Moved lines, and a plan under another name of its file, are nothing new.
    writeFileSync(join(folder, 'renamed.yaml'), `# a remark\n\n${files(2)['plan.yaml']}`);
    writeFileSync(join(folder, 'plan.yaml'), '# moved\n');
    premortem(['lint'], { cwd: folder });
    const moved = lint(folder, 'renamed.yaml');
    assert.is(moved.status, 0, moved.stdout);

    writeFileSync(join(folder, 'renamed.yaml'), files(4)['plan.yaml']);
    const worse = lint(folder, 'renamed.yaml');
    assert.is(worse.status, 1, worse.stdout);
    assert.match(worse.stdout, /worse than accepted: .*it lasts 4m, was 2m.*\[outage\//);

    assert.is(premortem(['baseline', 'write', 'renamed.yaml'], { cwd: folder }).status, 2, 'it only shrinks');
    writeFileSync(join(folder, 'renamed.yaml'), files(4)['plan.yaml']);
    premortem(['baseline', 'prune', 'renamed.yaml'], { cwd: folder });
    const accepted = (text: string) => JSON.parse(text).findings as { fingerprint: string; impact?: { seconds: number | null } }[];
    for (const entry of accepted(readFileSync(file, 'utf8'))) {
      const before = accepted(first).find(({ fingerprint }) => fingerprint === entry.fingerprint);
      assert.ok(before, 'nothing was added');
      assert.equal(entry.impact, before.impact, 'nothing that got worse was accepted');
    }

    writeFileSync(join(folder, 'renamed.yaml'), PLAN);
    const idle = lint(folder);
    assert.match(
      idle.stdout,
      /premortem-baseline\.json:\d+:\d+: warning .*no longer occur.*: premortem baseline prune.*\[suppression\/unused\]/,
    );
    assert.is(premortem(['baseline', 'prune', 'renamed.yaml'], { cwd: folder }).status, 0);
    assert.equal(accepted(readFileSync(file, 'utf8')), []);
  } finally {
    remove();
  }
});

long(test)('a baseline entry that is larger than its finding is reported until prune lowers it', () => {
  const { folder, remove } = folderWith(files(4));
  try {
    const second = (of: string) => writeFileSync(join(folder, 'second.yaml'), of.replace('restart-dns', 'second'));
    second(files(4)['plan.yaml']);
    premortem(['baseline', 'write'], { cwd: folder });
    assert.not.match(lint(folder).stdout, /suppression\//);
    writeFileSync(join(folder, 'plan.yaml'), files(2)['plan.yaml']);
    second(files(2)['plan.yaml']);
    const loose = lint(folder);
    assert.is(loose.status, 0, loose.stdout);
    assert.match(
      loose.stdout,
      /premortem-baseline\.json:\d+:\d+: info the baseline accepts more of outage\/[a-z-]+ than is found \(it lasts 2m, was 4m.*prune lowers it \[suppression\/loose\]/,
    );
    assert.is(loose.stdout.match(/\[suppression\/loose\]/g)?.length, 1, 'one note, however many entries are loose');
    assert.match(loose.stdout, /, and of \d+ more \(outage\//);
    premortem(['baseline', 'prune'], { cwd: folder });
    const pruned = lint(folder);
    assert.is(pruned.status, 0, pruned.stdout);
    assert.not.match(pruned.stdout, /suppression\//);
  } finally {
    remove();
  }
});

long(test)("a baseline entry still matches after its step is renamed, but not after the step's nodes change", () => {
  const { folder, remove } = folderWith(files(2));
  const lintPlan = (plan: string) => {
    writeFileSync(join(folder, 'plan.yaml'), plan);
    return lint(folder);
  };
  try {
    premortem(['baseline', 'write'], { cwd: folder });
    const plan = files(2)['plan.yaml'];
    const renamed = lintPlan(plan.replace('id: first', 'id: the-masters'));
    assert.is(renamed.status, 0, renamed.stdout);
    assert.not.match(renamed.stdout, /suppression\/unused/);
    const other = lintPlan(plan.replace('id: first', 'id: the-masters').replace('[cp-1]', '[cp-1, cp-3]'));
    assert.is(other.status, 1, other.stdout);
    lintPlan(plan.replace('id: first', 'id: the-masters'));
    const before = JSON.parse(readFileSync(join(folder, 'premortem-baseline.json'), 'utf8')).findings.length;
    premortem(['baseline', 'prune'], { cwd: folder });
    assert.is(JSON.parse(readFileSync(join(folder, 'premortem-baseline.json'), 'utf8')).findings.length, before);
    assert.is(lint(folder).status, 0);
  } finally {
    remove();
  }
});

long(test)('findings of a locked rule cannot be baselined; an invalid baseline is reported at its line and suppresses nothing', () => {
  const { folder, remove } = folderWith({ ...files(2), 'premortem.yaml': 'locked: [outage/*]\n' });
  try {
    const { stderr } = premortem(['baseline', 'write'], { cwd: folder });
    assert.match(stderr, /not accepted, because they cannot be suppressed: .*outage\//);
    assert.match(lint(folder).stdout, /: error .*\[outage\//);
    writeFileSync(join(folder, 'premortem-baseline.json'), '{\n  "version": 1,\n  "findngs": []\n}\n');
    const broken = lint(folder);
    assert.is(broken.status, 2);
    assert.match(broken.stdout, /premortem-baseline\.json:3:3: error "findngs" is not known here; did you mean "findings"/);
  } finally {
    remove();
  }
});

test('baseline write writes nothing if an input is unreadable', () => {
  const { folder, remove } = folderWith({ ...files(2), 'broken.yaml': 'apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nspec: {\n' });
  const { status, stderr } = premortem(['baseline', 'write'], { cwd: folder });
  const there = existsSync(join(folder, 'premortem-baseline.json'));
  remove();
  assert.is(status, 2);
  assert.match(stderr, /an input could not be read, so the baseline was not changed/);
  assert.not.ok(there);
});

long(test)('prune removes only entries that the run covered, not those of other folders or of a plan of the same name elsewhere', () => {
  const { folder, remove } = folderWith({ ...files(2), 'premortem.yaml': 'failOn: error\n', 'other/inventory.yaml': INVENTORY });
  const file = join(folder, 'premortem-baseline.json');
  const prune = (cwd: string, ...paths: string[]) => premortem(['baseline', 'prune', ...paths], { cwd });
  try {
    premortem(['baseline', 'write'], { cwd: folder });
    const first = readFileSync(file, 'utf8');
    assert.match(
      prune(folder, 'other').stderr,
      /0 findings removed, \d+ left, \d+ of them unchanged because not all of their inputs were checked/,
    );
    assert.is(prune(join(folder, 'other')).status, 0);
    assert.is(readFileSync(file, 'utf8'), first);
    assert.not.match(lint(join(folder, 'other')).stdout, /suppression\/unused/);

    mkdirSync(join(folder, 'twin'));
    for (const [name, text] of Object.entries(files(2))) writeFileSync(join(folder, 'twin', name), text);
    writeFileSync(join(folder, 'plan.yaml'), PLAN);
    prune(folder, 'plan.yaml', 'inventory.yaml');
    assert.is(readFileSync(file, 'utf8'), first, 'the plan of the same name on the same cluster has it still');
    writeFileSync(join(folder, 'twin/plan.yaml'), PLAN);
    prune(folder);
    assert.not.match(readFileSync(file, 'utf8'), /outage\//);
  } finally {
    remove();
  }
});

long(test)('a baselined outage is reported again if it affects more nodes, and prune never makes a passing run fail', () => {
  const { folder, remove } = folderWith(files(4));
  try {
    premortem(['baseline', 'write'], { cwd: folder });
    const file = join(folder, 'premortem-baseline.json');
    const document = JSON.parse(readFileSync(file, 'utf8'));
    for (const { impact } of document.findings) {
      if (!impact) continue;
      impact.share /= 2;
      if (impact.together) impact.together /= 2;
    }
    writeFileSync(file, JSON.stringify(document));
    writeFileSync(join(folder, 'plan.yaml'), files(1)['plan.yaml']);
    const before = lint(folder);
    assert.is(before.status, 1, before.stdout);
    assert.match(before.stdout, /worse than accepted: \d+% of the nodes, was \d+%/);
    writeFileSync(join(folder, 'plan.yaml'), files(4)['plan.yaml']);
    writeFileSync(file, '');
    rmSync(file);
    premortem(['baseline', 'write'], { cwd: folder });
    writeFileSync(join(folder, 'plan.yaml'), files(2)['plan.yaml']);
    assert.is(lint(folder).status, 0);
    premortem(['baseline', 'prune'], { cwd: folder });
    const after = lint(folder);
    assert.is(after.status, 0, after.stdout);
  } finally {
    remove();
  }
});

test('baseline rejects any subcommand but write and prune', () => {
  assert.match(premortem(['baseline', 'prun']).stderr, /baseline takes write or prune, not "prun"; did you mean "prune"/);
});

test.run();
