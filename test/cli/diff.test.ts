import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { git, put, repository } from './git.js';
import { folderWith, FRAGILE, INVENTORY, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli/diff');

const plan = (...steps: readonly string[]) => `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  inventory: inventory.yaml
  steps:
${steps.map((step) => `    - ${step}\n`).join('')}`;
const move = '{ id: move-dns, action: evict, pods: coredns-a, replacement: { node: worker-1, ip: 10.244.1.20 }, duration: 30s }';
const second = '{ id: move-rest, action: evict, pods: coredns-b, replacement: { node: worker-2, ip: 10.244.2.20 }, duration: 30s }';
const stop = '{ id: stop, action: reboot, node: cp-1, mode: abrupt, duration: 5m }';

/** By default, an edited plan fails for its old harms too. This threshold leaves only the comparison. */
const ONLY_NEW_ERRORS = { 'premortem.yaml': 'failOn: error\n' };

const good = { ...ONLY_NEW_ERRORS, 'inventory.yaml': FRAGILE, 'plan.yaml': plan(move, second, stop) };
const bad = { ...good, 'plan.yaml': plan(stop, move, second) };

long(test)('diff of two directories summarizes the change and its effect, and exits with 1 only for new findings', () => {
  const { folder, remove } = folderWith({});
  put(join(folder, 'a'), good);
  put(join(folder, 'b'), bad);
  const worse = premortem(['diff', 'a', 'b'], { cwd: folder });
  const better = premortem(['diff', 'b', 'a'], { cwd: folder });
  const same = premortem(['diff', 'a', 'a'], { cwd: folder });
  const json = JSON.parse(premortem(['diff', '-f', 'json', 'a', 'b'], { cwd: folder }).stdout);
  const markdown = premortem(['diff', '-f', 'markdown', 'a', 'b'], { cwd: folder }).stdout;
  remove();
  assert.is(worse.status, 1, worse.stderr);
  assert.match(worse.stdout, /^patch on small: moves stop \(step 3\) before move-dns \(step 1\): .*a new DNS outage.*, \d+[smh].*nodes/m);
  assert.match(worse.stdout, /^ {2}new +plan\.yaml:\d+:\d+: error .*\[outage\/dns-resolution\]/m);
  assert.is(better.status, 0, better.stdout);
  assert.match(better.stdout, /the DNS outage is gone/);
  assert.is(same.status, 0);
  assert.match(same.stdout, /^No finding has changed: \d+ findings? as before\.\n(\d+) of \1 plan steps? simulated after the change\.\n$/);
  assert.ok(json.summary.new > 0 && json.differences[0].new.some(({ rule }: { rule: string }) => rule === 'outage/dns-resolution'));
  assert.match(markdown, /^<!-- premortem diff -->\n\n### THIS CHANGE FAILS: [^\n]*DNS[^\n]*\.\n\n- \*\*New error:/);
});

long(test)('a longer outage is reported as worse, with the inventory fields that changed', () => {
  const { folder, remove } = folderWith({});
  put(join(folder, 'a'), bad);
  put(join(folder, 'b'), {
    ...bad,
    'plan.yaml': bad['plan.yaml'].replace('duration: 5m', 'duration: 25m'),
    'inventory.yaml': FRAGILE.replace('interval: 2s', 'interval: 20s'),
  });
  const { stdout, status } = premortem(['diff', 'a', 'b'], { cwd: folder });
  const back = premortem(['diff', 'b', 'a'], { cwd: folder });
  remove();
  assert.is(status, 1);
  assert.match(stdout, /changes stop: duration: 5m -> 25m/);
  assert.match(stdout, /changes loadBalancers\/api\/monitor\/interval: 2s -> 20s/);
  assert.match(stdout, /worse .*it lasts (\d+m|indefinitely), was \d+[smh].*\[outage\//);
  assert.is(back.status, 0, back.stdout);
});

long(test)('renaming a step or changing its batch size creates no new findings', () => {
  const { folder, remove } = folderWith({});
  const two = stop.replace('node: cp-1', 'nodes: [cp-1, worker-3], batch: 2');
  put(join(folder, 'a'), { ...bad, 'plan.yaml': plan(two.replace('batch: 2', 'batch: 1'), move) });
  put(join(folder, 'b'), { ...bad, 'plan.yaml': plan(two.replace('batch: 2', 'batch: 1'), move).replace('id: stop', 'id: reboot') });
  const renamed = premortem(['diff', 'a', 'b'], { cwd: folder });
  put(join(folder, 'b'), { ...bad, 'plan.yaml': plan(two, move) });
  const batches = premortem(['diff', 'a', 'b', '--only', 'balancer/*', '--only', 'kube-proxy/*'], { cwd: folder });
  remove();
  assert.is(renamed.status, 0, renamed.stdout);
  assert.match(renamed.stdout, /^No finding has changed/m);
  assert.not.match(batches.stdout, /^ {2}(new|gone) /m);
});

long(test)('detects a renamed node, load balancer or cluster, but treats one with further differences as new', () => {
  const { folder, remove } = folderWith({});
  put(join(folder, 'a'), bad);
  const compare = (edit: (text: string) => string) => {
    put(join(folder, 'b'), Object.fromEntries(Object.entries(bad).map(([name, text]) => [name, edit(text)])));
    return premortem(['diff', 'a', 'b'], { cwd: folder });
  };
  const node = compare((text) => text.replaceAll('cp-1', 'master-1'));
  const balancer = compare((text) => text.replace('name: api', 'name: front'));
  const cluster = compare((text) => text.replace('name: small', 'name: prod'));
  const other = compare((text) => text.replace('name: small', 'name: prod').replace('interval: 2s', 'interval: 3s'));
  remove();
  assert.match(node.stdout, /^patch on small: renames cp-1 to master-1: no prediction changes$/m);
  assert.match(balancer.stdout, /^patch on small: renames api to front: no prediction changes$/m);
  assert.match(cluster.stdout, /^patch on prod: renames small to prod: no prediction changes$/m);
  for (const { status, stdout } of [node, balancer, cluster]) {
    assert.is(status, 0, stdout);
    assert.not.match(stdout, /^ {2}(new|gone) /m);
  }
  assert.is(other.status, 1);
  assert.match(other.stdout, /^patch on prod: is new/m);
});

long(test)('detects a renamed plan, even if one step changed, but treats a plan with different steps as new', () => {
  const { folder, remove } = folderWith({});
  const other = plan('{ id: wait, action: wait, duration: 1m }').replace('name: patch', 'name: other');
  const compare = (text: string) => {
    put(join(folder, 'a'), { ...bad, 'other.yaml': other });
    put(join(folder, 'b'), { ...bad, 'other.yaml': other, 'plan.yaml': text });
    return premortem(['diff', 'a', 'b'], { cwd: folder });
  };
  const renamed = compare(bad['plan.yaml'].replace('name: patch', 'name: kernel'));
  const changed = compare(bad['plan.yaml'].replace('name: patch', 'name: kernel').replace('duration: 5m', 'duration: 25m'));
  const another = compare(
    plan('{ id: stop, action: reboot, nodes: [cp-1, worker-3], batch: 2, mode: abrupt, duration: 5m }').replace(
      'name: patch',
      'name: kernel',
    ),
  );
  remove();
  assert.is(renamed.status, 0, renamed.stdout);
  assert.match(renamed.stdout, /^kernel on small: renames patch to kernel: no prediction changes$/m);
  assert.is(changed.status, 1);
  assert.match(changed.stdout, /^kernel on small: renames patch to kernel; changes stop: duration: 5m -> 25m: .* gets worse/m);
  assert.is(another.status, 1);
  assert.match(another.stdout, /^kernel on small: is new: a new /m);
});

test('a plan that lost its inventory does not count as removed, and a reference to a missing folder is reported', () => {
  const { folder, remove } = folderWith({});
  const files = { 'clusters/inventory.yaml': FRAGILE, 'changes/plan.yaml': bad['plan.yaml'].replace(/ {2}inventory: .*\n/, '') };
  const compare = (after: Readonly<Record<string, string>>) => {
    put(join(folder, 'a'), { ...files, 'premortem.yaml': 'inventory: clusters\n' });
    rmSync(join(folder, 'b'), { recursive: true, force: true });
    put(join(folder, 'b'), after);
    return premortem(['diff', 'a', 'b'], { cwd: folder });
  };
  const alone = compare({ ...files, 'premortem.yaml': 'failOn: error\n' });
  const named = compare({ 'changes/plan.yaml': files['changes/plan.yaml'], 'premortem.yaml': 'inventory: clusters\n' });
  remove();
  for (const { status, stdout } of [alone, named]) {
    assert.is(status, 2, stdout);
    assert.match(stdout, /^patch on small: cannot be checked after the change, and is not compared$/m);
    assert.not.match(stdout, / is gone|^ {2}gone |CANNOT BE READ/m);
  }
  assert.match(alone.stdout, /^AFTER THE CHANGE there is no inventory for patch: .* \(changes\/plan\.yaml\): it is not compared/m);
  assert.match(named.stdout, /^AFTER THE CHANGE cannot read clusters: .* \(premortem\.yaml\): it is not compared/m);
});

long(test)('removing a fact from an inventory neither fixes a finding nor hides a regression in the plan', () => {
  const { folder, remove } = folderWith({});
  const unsaid = { 'inventory.yaml': FRAGILE.replace(/ {4}pods:\n( {6}- .*\n)+/, '') };
  assert.not.match(unsaid['inventory.yaml'], /coredns-/);
  const compare = (before: Readonly<Record<string, string>>, after: Readonly<Record<string, string>>) => {
    put(join(folder, 'a'), before);
    put(join(folder, 'b'), after);
    return premortem(['diff', 'a', 'b'], { cwd: folder });
  };
  const same = compare(bad, { ...bad, ...unsaid });
  const worse = compare(good, { ...bad, ...unsaid });
  remove();
  assert.is(same.status, 0, same.stdout);
  assert.match(same.stdout, /^patch on small: changes dns\/pods: removed: the DNS outage can no longer be checked/m);
  assert.match(
    same.stdout,
    /^ {2}lost +plan\.yaml:.* error DNS lookups fail .*: a fact that it depends on was removed \[outage\/dns-resolution\]$/m,
  );
  assert.match(same.stdout, /^dns\/pods of small is no longer specified\. Removing facts fixes nothing/m);
  assert.not.match(same.stdout, /DNS outage is gone|^ {2}gone .*outage\/dns/m);
  assert.is(worse.status, 1, worse.stdout);
  assert.match(worse.stdout, /^ {2}new +plan\.yaml:.* error DNS lookups fail .*\[outage\/dns-resolution\]$/m);
});

long(test)('only the clusters that a change touches are simulated; a changed configuration touches all', () => {
  const { folder, remove } = folderWith({});
  const wait = plan('{ id: wait, action: wait, duration: 1m }');
  const all = Object.fromEntries(
    [1, 2, 3, 4, 5].flatMap((n) => [
      [`c${n}/inventory.yaml`, FRAGILE.replace('name: small', `name: c${n}`)],
      [`c${n}/plan.yaml`, wait],
    ]),
  );
  put(join(folder, 'a'), all);
  put(join(folder, 'b'), { ...all, 'c3/plan.yaml': bad['plan.yaml'] });
  const one = premortem(['diff', 'a', 'b'], { cwd: folder });
  put(join(folder, 'b'), { 'premortem.yaml': 'failOn: warning\n' });
  const every = premortem(['diff', 'a', 'b'], { cwd: folder });
  remove();
  assert.is(one.status, 1, one.stdout);
  assert.match(one.stdout, /^patch on c3: adds stop.*: a new /m);
  assert.match(one.stdout, /^4 plans and drills were not simulated because this change does not affect them/m);
  assert.is(every.status, 1);
  assert.not.match(every.stdout, /were not simulated/);
});

long(test)('a second cluster or plan with an existing name is reported as new, and the original as unchanged', () => {
  const { folder, remove } = folderWith({});
  const files = { 'eu/inventory.yaml': FRAGILE, 'eu/plan.yaml': bad['plan.yaml'] };
  put(join(folder, 'a'), files);
  put(join(folder, 'b'), { ...files, 'us/inventory.yaml': INVENTORY, 'us/plan.yaml': good['plan.yaml'] });
  const cluster = premortem(['diff', 'a', 'b', '-f', 'json'], { cwd: folder });
  put(join(folder, 'c'), { ...files, 'eu/copy.yaml': bad['plan.yaml'].replace('duration: 5m', 'duration: 25m') });
  const copy = premortem(['diff', 'a', 'c', '-f', 'json'], { cwd: folder });
  remove();
  const differencesOf = ({ stdout }: { stdout: string }) =>
    JSON.parse(stdout).differences.map((one: Record<string, unknown>) => [
      one['plan'],
      one['cluster'],
      one['only'],
      (one['new'] as unknown[]).length > 0,
    ]);
  assert.equal(differencesOf(cluster).slice(0, 2), [
    ['patch', 'small (eu)', undefined, false],
    ['patch', 'small (us)', 'after', true],
  ]);
  assert.equal(differencesOf(copy).slice(0, 2), [
    ['patch (eu/copy.yaml)', 'small', 'after', true],
    ['patch (eu/plan.yaml)', 'small', undefined, false],
  ]);
  assert.not.match(copy.stdout, /renames patch/);
  assert.is(copy.status, 1);
});

long(test)('a drill that the change removes from the configuration is still run', () => {
  const { folder, remove } = folderWith({});
  put(join(folder, 'a'), { 'inventory.yaml': INVENTORY, 'premortem.yaml': 'drills: [control-plane-reboots]\n' });
  put(join(folder, 'b'), { 'inventory.yaml': FRAGILE, 'premortem.yaml': 'drills: []\n' });
  const { status, stdout } = premortem(['diff', 'a', 'b'], { cwd: folder });
  remove();
  assert.is(status, 1, stdout);
  assert.match(stdout, /^control-plane-reboots on small: changes dns\/pods.*: a new DNS outage/m);
  assert.match(stdout, /^This change removes 1 drill \(control-plane-reboots\): still run here, as in the previous configuration\.$/m);
});

test('a window is reported in minutes; one run writes several formats; the most severe findings come first', () => {
  const { folder, remove } = folderWith({});
  put(join(folder, 'a'), { ...good, 'plan.yaml': good['plan.yaml'].replace('steps:', 'window: { duration: 90m }\n  steps:') });
  put(join(folder, 'b'), { ...bad, 'plan.yaml': bad['plan.yaml'].replace('steps:', 'window: { duration: 1h }\n  steps:') });
  const { status, stderr } = premortem(['diff', 'a', 'b', '-f', 'json', '-o', 'a.json', '-f', 'markdown', '-o', 'b.md'], { cwd: folder });
  const text = premortem(['diff', 'a', 'b'], { cwd: folder }).stdout;
  const [json, markdown] = ['a.json', 'b.md'].map((name) => readFileSync(join(folder, name), 'utf8'));
  remove();
  assert.is(status, 1, stderr);
  assert.match(text, /changes the window\/duration: 1h30m -> 1h/);
  assert.ok(JSON.parse(json!).summary.new > 0);
  assert.match(markdown!, /^<!-- premortem diff -->/);
  const grades = [...text.matchAll(/^ {2}(?:new|worse) .*?: (error|warning|info) /gm)].map(([, grade]) => grade!);
  assert.equal(
    grades,
    grades.toSorted((a, b) => ['error', 'warning', 'info'].indexOf(a) - ['error', 'warning', 'info'].indexOf(b)),
  );
  assert.ok(new Set(grades).size > 1);
});

long(test)('diff of git revisions leaves the index, the working tree and the temporary directory unchanged', () => {
  const { folder, remove } = folderWith({
    ...Object.fromEntries(Object.entries(good).map(([name, text]) => [`ops/${name}`, text])),
    'src/ignored.ts': '',
  });
  try {
    repository(folder);
    put(join(folder, 'ops'), bad);
    git(folder, 'commit', '-qam', 'second');
    const env = { TMPDIR: join(folder, 'tmp') };
    mkdirSync(env.TMPDIR);
    const cwd = join(folder, 'ops');
    const two = premortem(['diff', 'HEAD~1', 'HEAD'], { cwd, env });
    assert.is(two.status, 1, two.stderr);
    assert.match(two.stdout, /^patch on small: moves stop/m);
    assert.match(two.stdout, /new +plan\.yaml:/);
    put(cwd, good);
    assert.is(premortem(['diff', 'HEAD'], { cwd }).status, 0, 'the working tree mends it');
    git(folder, 'checkout', '-q', '--', '.');
    // A renamed file and moved lines are nothing new.
    renameSync(join(cwd, 'plan.yaml'), join(cwd, 'other.yaml'));
    put(cwd, { 'other.yaml': `# remark\n\n${bad['plan.yaml']}` });
    const renamed = premortem(['diff', 'HEAD'], { cwd });
    assert.is(renamed.status, 0, renamed.stdout);
    assert.match(renamed.stdout, /^No finding has changed/m);
    assert.is(git(folder, 'status', '--porcelain', '-uno'), ' D ops/plan.yaml\n');
    assert.equal(readdirSync(env.TMPDIR), []);
    // What git says of a checkout that belongs to somebody else, as in many containers.
    put(folder, {
      'bin/git': `#!/bin/sh\necho "fatal: detected dubious ownership in repository at '/x'" >&2\necho '	git config --global --add safe.directory /x' >&2\nexit 128\n`,
    });
    chmodSync(join(folder, 'bin/git'), 0o755);
    const owned = premortem(['diff', 'HEAD'], { cwd, env: { PATH: [join(folder, 'bin'), process.env.PATH].join(delimiter) } });
    assert.is(owned.status, 2);
    assert.match(owned.stderr, /detected dubious ownership .*\ngit config --global --add safe\.directory \/x\n$/);
    const unknown = premortem(['diff', 'nowhere'], { cwd });
    assert.is(unknown.status, 2);
    assert.match(unknown.stderr, /"nowhere" is neither a path nor a git revision/);
    assert.is(premortem(['diff', '--', '--output=x'], { cwd }).status, 2);
    assert.not.ok(existsSync(join(cwd, 'x')));
  } finally {
    remove();
  }
});

test('an unknown fact on an unchanged line never fails the run; a baseline that grew does', () => {
  const { folder, remove } = folderWith({});
  put(join(folder, 'a'), { ...good, 'plan.yaml': plan(move) });
  put(join(folder, 'b'), { ...good, 'plan.yaml': plan(move, second) });
  const unknown = premortem(['diff', 'a', 'b', '--fail-on', 'info', '--only', 'input/unknown'], { cwd: folder });
  const entry = (fingerprint: string) => ({ fingerprint, rule: 'etcd/no-snapshot', severity: 'warning', message: 'x' });
  put(join(folder, 'a'), { 'premortem-baseline.json': JSON.stringify({ version: 1, findings: [entry('1')] }) });
  put(join(folder, 'b'), { 'premortem-baseline.json': JSON.stringify({ version: 1, findings: [entry('1'), entry('2')] }) });
  const grown = premortem(['diff', 'a', 'b'], { cwd: folder });
  remove();
  assert.is(unknown.status, 0, unknown.stdout);
  assert.is(grown.status, 1);
  assert.match(grown.stdout, /premortem-baseline\.json:.*the baseline accepts one finding more than before .*\[suppression\/grown\]/);
});

test.run();
