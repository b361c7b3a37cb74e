/**
 * The releases in the names of the folders printed these entries. `reports-0.10.0/` has the JSON report of that release for each folder,
 * without the fields that say nothing about acceptances. Never regenerate either: users have stored such files too.
 */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../cli/premortem.js';

const test = suite('stored acceptances');
const STORED = import.meta.dirname;
const copies = [];
test.after(() => copies.forEach(({ remove }) => remove()));

/** A copy of a stored project, such as `0.8.0/edit`, with the commands that a user runs in it. */
function project(name: string) {
  const copy = folderWith({});
  copies.push(copy);
  const cwd = copy.folder;
  cpSync(join(STORED, name.includes('/') ? `acceptances-${name}` : name), cwd, { recursive: true });
  const inputs = readdirSync(cwd).filter((file) => /^(?:plan|patch|drain|more|cluster|snapshot|inventory)\./.test(file));
  const cluster = inputs.some((file) => /^(?:cluster|snapshot|inventory)/.test(file)) ? [] : [join(STORED, 'cluster.yaml')];
  const report = join(STORED, 'reports-0.10.0', `${name.replace('/', '-')}.json`);
  const run = (...args: string[]) => {
    const result = premortem([...args, '--today', '2027-01-05'], { cwd });
    return { ...result, text: result.stdout.replaceAll(/\s+(?:# )?/g, ' ') };
  };
  const read = (file = 'premortem.yaml') => readFileSync(join(cwd, file), 'utf8');
  return {
    cwd,
    report,
    run,
    read,
    lint: (...args: string[]) => run('lint', ...inputs, ...cluster, ...args),
    fix: (...args: string[]) => run('fix', ...inputs, ...cluster, ...args),
    migrate: (...args: string[]) => run('fix', '--migrate', report, ...args),
    edit: (file: string, from: string, to: string) => writeFileSync(join(cwd, file), read(file).replace(from, to)),
  };
}

/** These have an entry that is bound to less than one of today. */
const OUTDATED = `master-reboot 0.7.0/baseline 0.7.0/comment 0.7.0/doubts 0.8.0/encoded-file 0.8.0/host-work 0.8.0/named-workloads
  0.8.0/playbook 0.9.0/literal 0.9.0/lookup`.split(/\s+/);

const ALL = ['0.7.0', '0.8.0', '0.9.0'].flatMap((version) =>
  readdirSync(join(STORED, `acceptances-${version}`)).map((kind) => `${version}/${kind}`),
);

const withoutIds = (text: string) =>
  text.replaceAll(/(?:doubt|finding)(?:: |=)['"]?\w+['"]?|,? *command: (?:\[.*\]|'.*?'|".*?"|[^,}\n]*[^,}\s])\n?|dataLoss: \w+/g, '');

for (const name of ['master-reboot', ...ALL].filter((one) => !['0.8.0/edit', '0.8.0/harms'].includes(one)))
  test(`${name} is accepted ${OUTDATED.includes(name) ? 'only after' : 'before and after'} the migration`, () => {
    const { lint, migrate, read } = project(name);
    const before = lint();
    assert.is(before.status, Number(OUTDATED.includes(name)), before.stdout);
    if (before.status === 1) assert.match(before.text, /no longer applies: [^.]*older than premortem 0\.10\.0.* premortem fix --migrate/);
    const stored = read();
    assert.is(migrate().status, 0);
    assert.is(read(), stored, 'nothing is written without --write');

    assert.is(migrate('--write').status, 0);
    assert.is(withoutIds(read()), withoutIds(stored), 'every reason, owner, date and comment stays');
    const after = lint('--fail-on', 'review-first');
    assert.is(after.status, 0, after.stdout);
    assert.match(migrate().stdout, 'no entry to migrate');
  });

test('the entries of 0.8.0/harms still apply, and do not accept the node that stays cordoned', () => {
  const { lint, migrate } = project('0.8.0/harms');
  const { findings, suppressed } = JSON.parse(lint('-f', 'json').stdout);
  assert.is(suppressed.length, 3);
  assert.equal(
    findings.filter(({ mistake }) => mistake?.repair).map(({ rule }) => rule),
    ['plan/not-undone'],
  );
  assert.match(migrate().stdout, 'no entry to migrate');
});

test('an id of 16 digits accepts nothing under any threshold, and fix keeps its entry', () => {
  const { lint, fix, read } = project('0.7.0/doubts');
  const stored = read();
  const { findings, suppressed } = JSON.parse(lint('--fail-on', 'error', '-f', 'json').stdout);
  assert.equal(suppressed, []);
  assert.match(
    findings.find(({ rule }) => rule === 'suppression/outdated').message,
    'accepts nothing until you run premortem fix --migrate',
  );
  fix('--write');
  assert.is(read(), stored);
});

test('fix keeps an entry that may be outdated, and removes it once another one has replaced it', () => {
  const { cwd, lint, run, read, edit } = project('0.9.0/lookup');
  cpSync(join(STORED, 'cluster.yaml'), join(cwd, 'cluster.yaml'));
  const fix = () => run('fix', '.', 'plan.sh', '--write');
  const stored = read();
  fix();
  assert.is(read(), stored);
  const [current] = /^ +- \{ rule: input\/plan.*\n/m.exec(lint('--verbose').stdout);
  edit('premortem.yaml', 'ignores:\n', `ignores:\n${current.replace('REASON', 'again')}`);
  fix();
  assert.equal(read().match(/reason: .*/g), ['reason: "again" }']);
});

test('the migration shows what each entry will accept, and a diff', () => {
  const { stdout } = project('0.7.0/doubts').migrate();
  assert.match(stdout, /^premortem.yaml:4 will accept:\n {2}plan.sh:4: .*unrecognized command/m);
  assert.match(stdout, /^- {4}doubt: '3abc2fb17d5e050a'\n\+ {4}doubt: ['"]?\w{32}/m);
  assert.match(stdout, /^\+ {4}command: .ssh <node> sudo \/opt\/flash.sh.$/m);
});

test('a migrated entry ends with an edit that the old one covered', () => {
  for (const [name, from, to] of [
    ['0.9.0/lookup', 'images/stable', 'images/nightly'],
    ['0.7.0/comment', 'set -e', 'set -e\nssh() { command ssh "$@" --force; }'],
    ['0.7.0/baseline', 'flash.sh', 'flash.sh --force'],
  ]) {
    const { lint, migrate, edit } = project(name);
    migrate('--write');
    edit('plan.sh', from, to);
    assert.is(lint().status, 1, name);
  }
});

test('a comment keeps its owner, date and reason', () => {
  const { migrate, read } = project('0.7.0/comment');
  const stored = read('plan.sh');
  migrate('--write');
  assert.match(read('plan.sh'), /doubt=\w{32} /);
  assert.is(withoutIds(read('plan.sh')), withoutIds(stored));
});

test('dataLoss: true is narrowed only for named workloads that lose no volume', () => {
  const { lint, migrate, read } = project('0.7.0/doubts');
  assert.match(lint().text, 'also accepts the loss of volumes, until you write dataLoss: ephemeral or run premortem fix --migrate');
  migrate('--write');
  assert.equal(read().match(/dataLoss: \w+/g), ['dataLoss: ephemeral', 'dataLoss: true']);

  const other = project('0.7.0/doubts');
  writeFileSync(join(other.cwd, 'report.json'), readFileSync(other.report, 'utf8').replaceAll('"ephemeral"', '"persistent"'));
  other.run('fix', '--migrate', 'report.json', '--write');
  assert.not.match(other.read(), 'ephemeral');
});

test('a freed argument stays, and a credential leaves the entry without being shown', () => {
  const freed = project('0.9.0/entries');
  freed.migrate('--write');
  assert.match(freed.read(), 'CHG-*');
  const { migrate, read } = project('0.9.0/literal');
  assert.not.match(migrate('--write').stdout, 'Tr0ub4dor');
  assert.not.match(read(), 'Tr0ub4dor');
});

test('an old id that stood for two findings becomes two entries with its reason', () => {
  const { cwd, report, run, read } = project('0.7.0/doubts');
  const json = JSON.parse(readFileSync(report, 'utf8'));
  const twin = JSON.stringify(json.suppressed[0]).replaceAll(/"doubt":"(\w{6})\w{4}/g, '"doubt":"$1abcd');
  writeFileSync(join(cwd, 'report.json'), JSON.stringify({ ...json, suppressed: [...json.suppressed, JSON.parse(twin)] }));
  assert.is(run('fix', '--migrate', 'report.json', '--write').status, 0);
  assert.is(new Set(read().match(/doubt: ['"]?\w{32}/g)).size, 2);
  assert.is(read().match(/reason: the tool only stages the firmware\n {4}owner: sre/g).length, 2);
});

test('an entry that has moved since the report is left alone', () => {
  const { migrate, read, edit } = project('0.9.0/lookup');
  edit('premortem.yaml', 'ignores:\n', `ignores:\n  - { rule: input/plan, doubt: '${'ab'.repeat(16)}', reason: agreed }\n`);
  const stored = read();
  const { status, text } = migrate('--write');
  assert.equal([status, /is not migrated, because its reason or its position/.test(text), read()], [1, true, stored]);
});

test('an edited reason stops the migration only of a short id, which nothing else ties to its finding', () => {
  for (const [name, status] of [
    ['0.9.0/lookup', 0],
    ['0.8.0/named-workloads', 0],
    ['0.7.0/doubts', 1],
  ] as const) {
    const { cwd, migrate, read, lint } = project(name);
    writeFileSync(join(cwd, 'premortem.yaml'), read().replaceAll(/reason: ['"]?/g, '$&reworded '));
    const result = migrate('--write');
    assert.not.match(result.stdout, 'no entry to migrate');
    assert.equal([result.status, lint().status], [status, status], result.stdout);
  }
});

test('the id of an unjudged edit is migrated from a report of diff, and then ends with a further edit', () => {
  const { cwd, report, run, edit } = project('0.8.0/edit');
  const before = run('diff', 'base', 'head');
  assert.is(before.status, 1);
  assert.match(before.text, 'premortem fix --migrate');
  assert.is(premortem(['fix', '--migrate', report, '--write'], { cwd: join(cwd, 'head') }).status, 0);
  assert.is(run('diff', 'base', 'head').status, 0);
  edit('base/config.yaml', "mtu: '1450'", "mtu: '1450', backend: wireguard");
  assert.is(run('diff', 'base', 'head').status, 1);
});

test('a wrong report or a plan beside it is a usage error', () => {
  const { run, report } = project('0.7.0/doubts');
  for (const [args, message] of [
    [['none.json'], /cannot read the report none.json.*premortem 0\.10\.0/s],
    [['premortem.yaml'], /premortem.yaml:1:1: this is not a JSON report/],
    [[report, 'plan.sh'], /--migrate takes no plan/],
  ]) {
    const { status, stderr } = run('fix', '--migrate', ...args);
    assert.is(status, 2);
    assert.match(stderr, message);
  }
});

test('the digest in a snapshot of 0.9.0 still shows that a manifest keeps the pod template', () => {
  const { status, stdout } = project('0.9.0/digests').run('lint', '--run', 'kubectl apply -f web.json', 'snapshot.json');
  assert.is(status, 0, stdout);
  assert.match(stdout, 'NO IMPACT PREDICTED');
});

test('the short comments and the entries of 0.10.0 need no migration', () => {
  const { status, stdout } = project('0.10.0/answers').lint();
  assert.is(status, 0, stdout);
  assert.match(stdout, 'ONLY ACCEPTED RISKS: 1 outage and 2 steps');
});

test('the entries, the toleration, the baseline and the comments of 0.11.0 still accept what they showed', () => {
  const { run } = project('0.11.0/stored');
  const accepted = run('lint');
  assert.is(accepted.status, 0, accepted.stdout);
  assert.match(accepted.text, /ONLY ACCEPTED RISKS.*2 of 2 plans have this verdict/);
  const { findings } = JSON.parse(run('lint', 'patch.sh', '--no-ignores', '-f', 'json').stdout);
  const messages = findings.map(({ message }) => message).join('\n');
  assert.match(messages, 'harden');
  assert.match(messages, 'orders-db');
  assert.not.match(messages, /notify|wait-for-node/);
});

test.run();
