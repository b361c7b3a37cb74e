import { spawn, spawnSync } from 'node:child_process';
import { chmodSync, lstatSync, readFileSync, readdirSync, statSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, folderWith, INVENTORY, PLAN, premortem, root } from './premortem.js';
import { requires } from '../requires.js';
import { long } from '../long.js';

const example = 'examples/master-reboot';
const run = suite('cli/run');

long(run)('findings go to standard output, and an error finding gives exit status 1', () => {
  const { status, stdout, stderr } = premortem(['lint', '--verbose', example]);
  assert.is(status, 1);
  assert.match(stdout, /dns\/replicas-on-control-plane/);
  assert.is(stderr, '');
});

long(run)('the same input gives the same output and status in a fresh process and a reused one', () => {
  for (const format of ['pretty', 'concise', 'json']) {
    const args = ['lint', '-f', format, example];
    assert.equal(premortem(args, { alone: true }), premortem(args));
  }
});

run('a file with undecodable bytes is reported at the first of them and not used, and the other files are linted', () => {
  const { folder, remove } = folderWith({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN });
  const file = join(folder, 'inventory-b.yaml');
  try {
    writeFileSync(file, Buffer.from(INVENTORY.replace('name: small', 'name: gr\u00f6\u00dfe'), 'latin1'));
    writeFileSync(join(folder, 'notes.txt'), Buffer.from('d\u00e9sol\u00e9', 'latin1'));
    const { status, stdout, stderr } = premortem(['lint', '-f', 'concise', folder]);
    assert.is(status, 2);
    assert.match(stdout, /inventory-b\.yaml:3:21: error this is not valid UTF-8: name the encoding of the file with --encoding/);
    assert.is(stdout.includes('notes.txt'), false, 'what is no document is left alone');
    assert.match(stdout, /[1-9]\d+ rules checked/);
    assert.is(/\n\s+at /.test(stderr), false);
    assert.is(premortem(['lint', file]).status, 2);
  } finally {
    remove();
  }
});

long(run)('lint is the default command', () => {
  assert.equal(premortem([example]), premortem(['lint', example]));
});

long(run)('--fail-on sets the severity threshold', () => {
  assert.is(premortem(['lint', '--fail-on', 'never', example]).status, 0);
  const { folder, remove } = folderWith({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN });
  assert.is(premortem(['lint', folder]).status, 0);
  remove();
});

long(run)('-f json prints JSON with the documented structure', () => {
  const report = JSON.parse(premortem(['lint', '-f', 'json', example]).stdout);
  assert.is(report.version, 1);
  assert.ok(report.findings.length > 0 && report.timelines.length === 1);
  for (const key of ['error', 'warning', 'info', 'causes', 'suppressed']) assert.type(report.summary[key], 'number');
});

long(run)('reads documents from standard input', () => {
  const { status, stdout } = premortem(['lint', '-f', 'json', '-'], {
    input: `${INVENTORY}---\n${PLAN.replace('  inventory: inventory.yaml\n', '')}`,
  });
  assert.is(status, 0, stdout);
  assert.is(JSON.parse(stdout).timelines.length, 1);
});

run('files that a plan references are read relative to the plan', () => {
  const { folder, remove } = folderWith({
    'clusters/a/inventory.yaml': INVENTORY,
    'plans/plan.yaml': PLAN.replace('inventory.yaml', '../clusters/*/inventory.yaml'),
  });
  const { status, stdout } = premortem(['lint', '-f', 'json', 'plans/plan.yaml'], { cwd: folder });
  assert.is(status, 0, stdout);
  assert.is(JSON.parse(stdout).timelines[0].cluster, 'small');
  remove();
});

run('without a path, lints the documents below the working directory', () => {
  const { folder, remove } = folderWith({
    'x/inventory.yaml': INVENTORY,
    'x/plan.yaml': PLAN,
    'package.json': '{"name":"x"}',
    'values.yaml': 'replicas: 3\n',
  });
  const { status, stdout, stderr } = premortem(['-f', 'json'], { cwd: folder });
  assert.is(status, 0, stdout + stderr);
  assert.is(JSON.parse(stdout).timelines.length, 1);
  remove();
});

const deep = (levels: number) => `${'['.repeat(levels)}${']'.repeat(levels)}`;
const bomb = `a: &a [x,x,x,x,x,x,x,x,x]\n${'bcdefghij'
  .split('')
  .map((name, index) => `${name}: &${name} [${`*${'abcdefghi'[index]},`.repeat(8)}*${'abcdefghi'[index]}]`)
  .join('\n')}\n`;
const header = 'apiVersion: premortem.dev/v1alpha1\nkind: ClusterInventory\nmetadata: { name: x }\n';

/** Everything here is a message with its file, and exit status 2; the good plan beside it is linted all the same. */
const BAD: Readonly<Record<string, readonly [text: string, says: RegExp]>> = {
  'an empty file': ['', /empty/],
  'only comments': ['# nothing\n', /empty|only comments/],
  'not YAML': ['a: [1, 2\nb: }', /bad\.yaml/],
  binary: ['\u0000\u0001\u0002\ufffd', /bad\.yaml/],
  'wrong kind': ['apiVersion: premortem.dev/v1alpha1\nkind: ClusterInventroy\nmetadata: { name: x }\nspec: {}\n', /ClusterInventory/],
  'unknown field': [`${header}spec:\n  nodse: []\n`, /nodes/],
  'a version without quotes': [`${header}spec:\n  kubernetesVersion: 1.3e1\n`, /quote/],
  '100 levels': [`${header}spec: ${deep(120)}\n`, /deep|nest|level/],
  'an alias bomb': [`${bomb}kind: x\n`, /alias|kind|large|many/],
  'a cyclic alias': [`${header}spec: &s\n  nodes: *s\n`, /creates a cycle/],
  'a duplicate key': [`${header}spec:\n  nodes: []\n  nodes: []\n`, /twice|duplicate/],
};

for (const [name, [text, says]] of Object.entries(BAD)) {
  run(`bad input: ${name}`, () => {
    const { folder, remove } = folderWith({ 'bad.yaml': text, 'good/inventory.yaml': INVENTORY, 'good/plan.yaml': PLAN });
    const concise = premortem(['lint', '-f', 'concise', 'bad.yaml', 'good'], { cwd: folder });
    const { timelines } = JSON.parse(premortem(['lint', '-f', 'json', 'bad.yaml', 'good'], { cwd: folder }).stdout);
    const pretty = premortem(['lint', 'bad.yaml'], { cwd: folder });
    remove();
    assert.is(concise.status, 2, concise.stdout + concise.stderr);
    assert.match(concise.stdout, says);
    assert.match(concise.stdout, /bad\.yaml/);
    assert.not.match(concise.stdout + concise.stderr + pretty.stdout + pretty.stderr, /\n\s+at .*:\d+:\d+|this is a bug/);
    assert.is(pretty.status, 2);
    assert.is(timelines.length, 1, 'the good plan is linted all the same');
  });
}

run('bad input: missing, unreadable and empty files', () => {
  const { folder, remove } = folderWith({
    'inventory.yaml': INVENTORY,
    'plan.yaml': PLAN,
    'none/readme.md': '',
    'lost/plan.yaml': PLAN.replace('inventory.yaml', 'gone.yaml'),
  });
  symlinkSync('nowhere', join(folder, 'vanished.yaml'));
  const lintPaths = (...paths: string[]) => premortem(['lint', '-f', 'concise', ...paths], { cwd: folder });
  for (const path of ['gone.yaml', 'vanished.yaml', 'none', 'lost']) {
    const { status, stdout, stderr } = lintPaths(path);
    assert.is(status, 2, path);
    assert.match(stdout, /input\//, path);
    assert.not.match(stderr, /\n\s+at /);
  }
  assert.match(lintPaths('gone.yaml').stdout, /gone\.yaml.*no such file/);
  assert.match(lintPaths('lost').stdout, /gone\.yaml/);
  assert.is(lintPaths('inventory.yaml', 'plan.yaml', 'gone.yaml').status, 2, '2 wins');
  assert.is(premortem(['lint', '-f', 'concise', example, 'gone.yaml']).status, 2, '2 wins over 1');
  remove();
});

run('an error in the configuration is reported at its line by lint and simulate', () => {
  const { folder, remove } = folderWith({
    'premortem.yaml': 'failOn: error\nrulez: [x]\n',
    'inventory.yaml': INVENTORY,
    'plan.yaml': PLAN,
  });
  const linted = premortem(['lint', '-f', 'concise'], { cwd: folder });
  const simulated = premortem(['simulate', 'plan.yaml'], { cwd: folder });
  remove();
  assert.is(linted.status, 2);
  assert.match(linted.stdout, /^premortem\.yaml:2:1: error "rulez" is not known here; did you mean "rules"\?/m);
  assert.is(simulated.status, 2);
  assert.match(simulated.stderr, /^premortem\.yaml:2:1: .*rulez/m);
  assert.match(simulated.stderr, /^1 error,/m, 'the count is that of what is printed');
});

run('an unknown rule in the configuration is an error, and findings of disabled rules count as suppressed', () => {
  const slip = (text: string) => {
    const { folder, remove } = folderWith({ 'premortem.yaml': text, 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN });
    const result = premortem(['lint', '-f', 'concise'], { cwd: folder });
    remove();
    return result;
  };
  const disabled = slip('disable: [outage/dns-rsolution]\n');
  assert.is(disabled.status, 2);
  assert.match(
    disabled.stdout,
    /^premortem\.yaml:1:11: error there is no rule "outage\/dns-rsolution"; did you mean "outage\/dns-resolution"\?/m,
  );
  assert.match(slip('severity: { outage/dns-rsolution: info }\n').stdout, /^premortem\.yaml:1:13: error there is no rule/m);
  assert.is(slip('disable: [outage/*, input/window]\n').status, 0);
  const { folder, remove } = folderWith({ 'off.yaml': 'disable: [outage/dns-resolution]\n' });
  const off = premortem(['lint', '--fail-on', 'error', '-f', 'concise', '--config', join(folder, 'off.yaml'), example]).stdout;
  remove();
  assert.match(off, /, 1 suppressed;/);
});

run('a past window is a warning, and an undescribed command fails --fail-on-unknown without showing its password', () => {
  const { folder, remove } = folderWith({
    'inventory.yaml': INVENTORY,
    'plan.yaml': PLAN.replace('{ duration: 1h }', '{ start: "2020-01-01T22:00", duration: 1h }').replace(
      'action: wait, duration: 1m',
      "action: run, command: 'curl -u admin:hunter2 https://x', duration: 1m",
    ),
  });
  const lintWith = (...args: string[]) => premortem(['lint', '--fail-on', 'error', '-f', 'concise', ...args], { cwd: folder });
  const [now, then, unknown] = [lintWith(), lintWith('--today', '2020-01-01'), lintWith('--fail-on-unknown')];
  const shown = premortem(['lint'], { cwd: folder }).stdout + premortem(['simulate', 'plan.yaml', '--cards'], { cwd: folder }).stdout;
  remove();
  assert.match(now.stdout, /warning the window ended on 2020-01-01, before today/);
  assert.not.match(then.stdout, /the window ended/);
  assert.is(now.status, 0);
  assert.is(unknown.status, 1);
  assert.not.match(shown, /hunter2/);
});

run('bad input: symlink loops, Git LFS pointers, huge and binary files, and empty standard input', () => {
  const { folder, remove } = folderWith({
    'loop/inventory.yaml': INVENTORY,
    'loop/plan.yaml': PLAN,
    'loop/other/nodes.json': 'version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n',
  });
  symlinkSync('../loop', join(folder, 'loop/again'));
  writeFileSync(join(folder, 'huge.yaml'), '');
  truncateSync(join(folder, 'huge.yaml'), 600 * 1024 * 1024);
  writeFileSync(join(folder, 'binary.yaml'), Buffer.from([0x7f, 0x45, 0x4c, 0x46, 2, 1, 1, 0, 0, 0, 0, 0, 0xff, 0xfe, 0]));
  const lintPaths = (...paths: string[]) => premortem(['lint', '-f', 'concise', ...paths], { cwd: folder });
  const loop = lintPaths('loop');
  assert.is(loop.status, 0, 'a circle of links is walked once');
  assert.match(
    loop.stdout,
    /^loop\/other\/nodes\.json:1:1: warning Git LFS has not fetched this file: git lfs pull .* are unknown \[input\/file\]$/m,
  );
  assert.match(lintPaths('huge.yaml', 'loop').stdout, /^huge\.yaml:1:1: error cannot read huge\.yaml: it has 600 MB/m);
  assert.match(lintPaths('binary.yaml', 'loop').stdout, /^binary\.yaml:1:1: error this is a binary file/m);
  assert.is(lintPaths('binary.yaml', 'loop').status, 2);
  assert.match(lintPaths('-').stdout, /^<stdin>:1:1: error the file is empty/m);
  remove();
});

// Root can read every file, so the command runs as another user.
const unprivileged = process.getuid?.() === 0 ? { uid: 65_534 } : {};
const canDropPrivileges = spawnSync(process.execPath, [entry, '--version'], unprivileged).status === 0;
const withoutPrivileges = requires(run, 'a checkout that other users can read', canDropPrivileges);
withoutPrivileges('a file without read permission is an input error', () => {
  const { folder, remove } = folderWith({ 'locked.yaml': 'a: 1\n', 'inventory.yaml': INVENTORY });
  chmodSync(join(folder, 'locked.yaml'), 0o000);
  chmodSync(folder, 0o755);
  const refused = spawnSync(process.execPath, [entry, 'lint', '-f', 'concise', 'locked.yaml', 'inventory.yaml'], {
    cwd: folder,
    encoding: 'utf8',
    ...unprivileged,
  });
  assert.is(refused.status, 2);
  assert.match(refused.stdout, /^locked\.yaml:1:1: error cannot read locked\.yaml: permission denied/m);
  remove();
});

run('init writes missing files and overwrites nothing', () => {
  const { folder, remove } = folderWith({ 'plan.yaml': 'mine\n' });
  const first = premortem(['init'], { cwd: folder });
  const again = premortem(['init'], { cwd: folder });
  const quiet = premortem(['init', '-q'], { cwd: folder });
  const kept = readFileSync(join(folder, 'plan.yaml'), 'utf8');
  const all = readdirSync(folder).sort();
  writeFileSync(join(folder, 'plan.yaml'), readFileSync(join(folder, 'inventory.yaml')));
  const linted = premortem(['lint', 'inventory.yaml'], { cwd: folder });
  remove();
  assert.is(kept, 'mine\n');
  assert.match(first.stdout, /wrote premortem\.yaml\nwrote inventory\.yaml\nkept {2}plan\.yaml/);
  assert.not.match(again.stdout, /wrote/);
  assert.equal(quiet, { status: 0, stdout: '', stderr: '' });
  assert.equal(all, ['.premortem', 'inventory.yaml', 'plan.yaml', 'premortem.yaml']);
  assert.match(linted.stdout, /^NO VERDICT: no plan was found.*\n0 errors/);
  assert.is(linted.status, 0);
});

run('init writes no plan and no inventory into a GitOps repository', () => {
  const application = 'apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: { name: web }\n';
  const dump = 'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web, uid: a1, resourceVersion: "7" }\nstatus: { replicas: 1 }\n';
  const written = (file: string, text: string) => {
    const { folder, remove } = folderWith({ [file]: text });
    const { stdout } = premortem(['init'], { cwd: folder });
    remove();
    return stdout;
  };
  for (const [file, text] of Object.entries({ 'argocd/web.yaml': application, 'web/kustomization.yaml': '', 'web/Chart.yaml': '' }))
    assert.match(written(file, text), new RegExp(`^wrote premortem.yaml\n\nThis is a GitOps repository \\(it has ${file}\\)`));
  assert.match(written('web.yaml', dump), /wrote plan\.yaml/);
});

run('every command has help, on standard output, without doing anything', () => {
  for (const name of ['lint', 'simulate', 'explain', 'rules', 'schema', 'init']) {
    const { status, stdout, stderr } = premortem([name, '--help']);
    assert.is(status, 0, name);
    assert.match(stdout, new RegExp(`^premortem ${name}: .+\n\nusage: premortem ${name}`));
    assert.is(stderr, '');
  }
});

run('--help shows the usual options, and the command help shows all of them', () => {
  const [short, full] = [premortem(['lint', '--help']).stdout, premortem(['help', 'lint']).stdout];
  assert.match(short, /--fail-on LEVEL[^]*Run premortem help lint for all \d+ options/);
  assert.not.match(short, '--fail-on-doubt');
  assert.match(full, '--fail-on-doubt');
  assert.is(premortem(['help', 'init']).stdout, premortem(['init', '--help']).stdout);
});

long(run)('schema, rules, explain and simulate print to standard output, or to the file given with -o', () => {
  const { folder, remove } = folderWith({});
  for (const args of [
    ['schema', 'plan'],
    ['rules'],
    ['rules', '--relations'],
    ['explain', 'kube-proxy/dead-watch'],
    ['simulate', `${example}/plan.yaml`, '--fail-on', 'error'],
  ]) {
    const { status, stdout, stderr } = premortem(args);
    assert.is(status, 0, args.join(' '));
    assert.ok(stdout.length > 200 && stdout.endsWith('\n'), args.join(' '));
    assert.is(stderr, '');
    const file = join(folder, 'out');
    assert.equal(premortem([...args, '-o', file]), { status: 0, stdout: '', stderr: '' });
    assert.is(readFileSync(file, 'utf8'), stdout);
  }
  remove();
  assert.type(JSON.parse(premortem(['schema', 'plan']).stdout).$id, 'string');
});

run('explains an exit status of 1 that comes from --fail-on or --fail-on-unknown', () => {
  const { folder, remove } = folderWith({ 'plan.yaml': PLAN, 'inventory.yaml': INVENTORY });
  try {
    const only = ['lint', '--only', 'node/swap-at-boot', '--fail-on', 'error'];
    const steps = PLAN.replace(
      '{ id: only, action: wait, duration: 1m }',
      '{ id: a, action: reboot, node: worker-1, mode: graceful, duration: 3m }',
    );
    writeFileSync(join(folder, 'plan.yaml'), steps);
    const unknown = premortem([...only, '--fail-on-unknown'], { cwd: folder });
    assert.is(unknown.status, 1);
    assert.match(unknown.stderr, /exit status 1: 1 rule could not be checked because data is missing, and --fail-on-unknown was given/);
    assert.not.match(premortem([...only, '--fail-on-unknown', '-q'], { cwd: folder }).stderr, /exit status/);
    const annotated = premortem([...only.slice(0, -1), 'info', '-f', 'github', '-q'], { cwd: folder });
    assert.match(annotated.stdout, /^::error title=premortem::exit status 1: 1 note at or above the threshold, which is info here/m);
    assert.not.match(premortem(only, { cwd: folder }).stderr, /exit status/);
  } finally {
    remove();
  }
});

run("--inventory overrides the plan's inventory, and --only restricts the rules", () => {
  const { folder, remove } = folderWith({
    'other/inventory.yaml': INVENTORY.replace('name: small', 'name: other'),
    'inventory.yaml': INVENTORY,
    'plan.yaml': PLAN,
  });
  const lintJson = (...args: string[]) => premortem(['lint', '-f', 'json', 'plan.yaml', ...args], { cwd: folder });
  assert.is(JSON.parse(lintJson('--inventory', 'other/inventory.yaml').stdout).timelines[0].cluster, 'other');
  const gone = lintJson('--inventory', 'gone.yaml');
  const one = JSON.parse(premortem(['lint', '-f', 'json', '--only', 'kube-proxy/dead-watch', example]).stdout);
  remove();
  assert.is(gone.status, 2);
  assert.match(gone.stdout, /the files that replace/);
  assert.ok(one.findings.every(({ rule }: { rule: string }) => rule === 'kube-proxy/dead-watch' || rule.startsWith('input/')));
  assert.is(one.summary.rules.decided + one.summary.rules.unknown, 1);
});

run('invalid command lines give a one-sentence error and exit status 2', () => {
  for (const args of [
    ['lnit'],
    ['lint', '--formt'],
    ['explain'],
    ['explain', 'dns/replicas-on-contrl-plane'],
    ['schema', 'plam'],
    ['lint', '--only', 'dns/nothing', example],
    ['lint', '--today', 'tomorrow', example],
    ['simulate', '--today', '2026-02-30', example],
    ['simulate', '--only', 'dns/nothing', example],
    ['lint', '-'.repeat(3), example],
    ['lint', '--config', 'gone.yaml', example],
  ]) {
    const { status, stdout, stderr } = premortem(args);
    assert.is(status, 2, args.join(' '));
    assert.is(stdout, '', args.join(' '));
    assert.match(stderr, /^premortem: .+\n/, args.join(' '));
    assert.ok(stderr.split('\n').length <= 3, stderr);
  }
  assert.match(premortem(['explain', 'dns/replicas-on-contrl-plane']).stderr, /did you mean "dns\/replicas-on-control-plane"/);
});

run("explain lists the rules of an area, and --only suggests the area's glob", () => {
  const rules = premortem(['rules']).stdout.split('\n');
  for (const area of ['dns', 'dns/', 'dns/*']) {
    const { status, stdout, stderr } = premortem(['explain', area]);
    assert.is(`${status} ${stderr}`, '0 ');
    const names = (lines: readonly string[]) => lines.flatMap((line) => line.split(' ')[0] || []);
    assert.equal(
      names(stdout.split('\n')),
      names(rules).filter((name) => name.startsWith('dns/')),
    );
  }
  assert.match(premortem(['lint', '--only', 'dns', example]).stderr, /there is no rule "dns"; did you mean "dns\/\*"\?/);
});

long(run)('-o replaces a file atomically, keeps symlinks and modes, and leaves no temporary file', () => {
  const { folder, remove } = folderWith({ 'old.json': 'x'.repeat(1_000_000) });
  chmodSync(join(folder, 'old.json'), 0o600);
  symlinkSync('old.json', join(folder, 'link.json'));
  const { status, stdout } = premortem(['lint', '-f', 'json', '-o', join(folder, 'link.json'), example]);
  assert.is(status, 1);
  assert.is(stdout, '');
  assert.is(JSON.parse(readFileSync(join(folder, 'old.json'), 'utf8')).version, 1);
  assert.ok(lstatSync(join(folder, 'link.json')).isSymbolicLink());
  assert.is(statSync(join(folder, 'old.json')).mode & 0o777, 0o600);
  assert.equal(readdirSync(folder).sort(), ['link.json', 'old.json']);
  const refused = premortem(['lint', '-o', join(folder, 'no/such/folder'), example]);
  assert.is(refused.status, 2);
  assert.match(refused.stderr, /cannot write .*no such file or folder/);
  remove();
});

run('exits quietly when the output pipe is closed', async () => {
  const child = spawn(process.execPath, [entry, 'lint', '-f', 'json', example], { cwd: root, stdio: ['ignore', 'pipe', 'pipe'] });
  child.stdout.destroy();
  let stderr = '';
  child.stderr.on('data', (chunk: Buffer) => {
    stderr += chunk;
  });
  const status = await new Promise((resolve) => child.on('close', resolve));
  assert.is(stderr, '');
  assert.is(status, 1, 'the exit status stays what the findings say');
});

long(run)('uses colour only on request or on a terminal', () => {
  const escape = '\u001b[';
  const shown = (args: string[], env: Record<string, string> = {}) =>
    premortem(['lint', ...args, example], { env }).stdout.includes(escape);
  assert.is(shown([]), false);
  assert.is(shown([], { CI: 'true' }), false);
  assert.is(shown(['--color', 'always']), true);
  assert.is(shown([], { FORCE_COLOR: '1' }), true);
  assert.is(shown(['--color', 'never'], { FORCE_COLOR: '1' }), false);
  assert.is(shown([], { NO_COLOR: '1', TERM: 'xterm-256color' }), false);
});

run('secrets in a dump are not printed', () => {
  const { folder, remove } = folderWith({
    'inventory.yaml': INVENTORY.replace('    - { name: worker,', '    - { name: worker, labels: { password: hunter2 }, nonsense: 1,'),
    'plan.yaml': PLAN,
  });
  const { stdout } = premortem(['lint', folder]);
  assert.match(stdout, /nonsense/);
  assert.not.match(stdout, /hunter2/);
  remove();
});

run('prints help and version', () => {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  assert.equal(premortem(['--version']), { status: 0, stdout: `${version}\n`, stderr: '' });
  assert.match(premortem(['--help']).stdout, /usage: premortem/);
  assert.match(premortem(['lint', '--help']).stdout, /--fail-on LEVEL/);
});

run.run();
