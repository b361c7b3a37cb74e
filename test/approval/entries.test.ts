import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../cli/premortem.js';
import { app, DATA, drainCommand, type Files, filesOf, json, run, snapshotOf } from '../engine/decision/cluster.js';
import { diff, pasted, STRICT } from './accepting.js';
import { long } from '../long.js';

const test = suite('approval: entries');

const SINGLE = [app('shop/web', [1])];
const DRAIN = `set -e\n${drainCommand('worker-1')}\nkubectl uncordon worker-1\n`;
const lint = (files: Files, ...args: string[]) => run(files, 'lint', '--no-mitigations', ...args);
const textOf = (files: Files, ...args: string[]) => lint(files, ...args).stdout.replaceAll(/\s+(?:# )?/g, ' ');
const accepted = (files: Files, ...args: string[]) => pasted(files, lint(files, ...args).stdout);
const withEntries = (files: Files, from: string | RegExp, to: string): Files => ({
  ...files,
  'premortem.yaml': files['premortem.yaml'].replaceAll(from, to),
});
const project = (script: string, apps = []): Files => ({
  ...filesOf(apps),
  'premortem.yaml': `${STRICT}plans: [plan.sh]\n`,
  'plan.sh': script,
});

const withUid = (uid: string) => snapshotOf([...SINGLE, [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kube-system', uid } }]]);

long(test)('an entry follows the uid of its cluster into a new snapshot, and into no other cluster', () => {
  const files = { 'premortem.yaml': STRICT, 'plan.sh': DRAIN, 'may/a.json': withUid('1'), 'june/b.json': withUid('1') };
  const settled = accepted(files, 'plan.sh', '--inventory', 'may');
  assert.match(settled['premortem.yaml'], "plan: plan.sh, clusterUid: '1', target: shop/web");
  assert.not.match(settled['premortem.yaml'], 'does not identify');
  assert.is(lint(settled, 'plan.sh', '--inventory', 'june').status, 0);
  assert.is(lint({ ...settled, 'may/a.json': withUid('2') }, 'plan.sh', '--inventory', 'may').status, 1);
  assert.is(lint({ ...settled, 'may/a.json': snapshotOf(SINGLE) }, 'plan.sh', '--inventory', 'may').status, 1);
});

const named = (name: string) => `apiVersion: premortem.dev/v1alpha1\nkind: ClusterInventory\nmetadata: { name: ${name} }\nspec: {}\n`;

long(test)('an entry names the cluster that an inventory names, and the block says so if nothing does', () => {
  const files = project(DRAIN, SINGLE);
  assert.match(textOf(files), 'The input does not identify its cluster');
  const settled = accepted({ ...files, 'name.yaml': named('staging') });
  assert.match(settled['premortem.yaml'], 'cluster: staging');
  assert.equal([lint(settled).status, lint({ ...settled, 'name.yaml': named('prod') }).status], [0, 1]);
});

test('an entry applies to its own plan from any folder, and not to a plan of the same name', () => {
  const files = { ...filesOf(SINGLE), 'premortem.yaml': `${STRICT}inventory: cluster.json\n`, 'may/plan.sh': DRAIN, 'june/plan.sh': DRAIN };
  const settled = accepted(files, 'may/plan.sh');
  const { folder, remove } = folderWith(settled);
  const statuses = ['may', 'june'].map((name) => premortem(['lint', 'plan.sh', '--no-mitigations'], { cwd: join(folder, name) }).status);
  remove();
  assert.equal(statuses, [0, 1]);
  assert.is(lint(settled, '--run', drainCommand('worker-1')).status, 1);
});

const changePlan = (name: string) =>
  `apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: ${name} }\nspec:\n  steps:\n    - { action: drain, node: worker-1, flags: { ignoreDaemonsets: true } }\n    - { action: uncordon, node: worker-1 }\n`;

long(test)('an entry applies to one plan of a file, unless it names only the file', () => {
  const settled = accepted({ ...filesOf(SINGLE), 'premortem.yaml': STRICT, 'plans.yaml': changePlan('may') });
  assert.match(settled['premortem.yaml'], 'plan: plans.yaml#may,');
  const both = { ...settled, 'plans.yaml': `${changePlan('may')}---\n${changePlan('june')}` };
  assert.equal([lint(settled).status, lint(both).status, lint(withEntries(both, '#may', '')).status], [0, 1, 0]);
});

long(test)('the entry of a plan also applies to the translation that fix checks', () => {
  const settled = accepted({ ...filesOf(SINGLE), 'premortem.yaml': STRICT, 'plan.yaml': changePlan('may') });
  assert.is(run(settled, 'fix', 'plan.yaml', 'cluster.json', '--emit', 'shell').status, 0);
});

test('a stored entry still applies to every plan and cluster, and gets its narrow form', () => {
  const settled = accepted({ ...project(DRAIN, SINGLE), 'name.yaml': named('prod') });
  assert.not.match(textOf(settled), 'narrow form');
  const stored = withEntries(settled, 'plan: plan.sh, cluster: prod, ', '');
  assert.is(lint({ ...stored, 'name.yaml': named('staging'), 'other.sh': DRAIN }, 'other.sh').status, 0);
  assert.match(textOf(stored), /also accepts the same risk in other plans and clusters\. .* plan: plan.sh, cluster: prod, target/);
  assert.match(textOf(withEntries(settled, 'plan: plan.sh, ', '')), 'in other plans. ');
  assert.match(textOf(withEntries(settled, 'cluster: prod, ', '')), 'in other clusters. ');
});

test('an id covers the workloads that its message leaves out', () => {
  const withPairs = (last: string) => ['a', 'b', 'c', 'd', last].map((name) => app(`shop/${name}`, [1, 1], { service: false }));
  const idWith = (last: string) => json(project(DRAIN, withPairs(last)), 'lint', '--no-mitigations').findings.find(isTogether);
  const isTogether = ({ rule }) => rule === 'workload/replicas-on-one-node';
  const [one, other] = [idWith('e'), idWith('f')];
  assert.is(one.message, other.message);
  assert.equal(one.concerns, [{ targets: ['shop/a', 'shop/b', 'shop/c', 'shop/d', 'shop/e'] }]);
  assert.is.not(one.accept[0].finding, other.accept[0].finding);
});

long(test)('an accepted harm has its predicted and its granted size', () => {
  const files = project(DRAIN, [app('shop/web', [1], { spec: DATA })]);
  const sizesOf = (own: Files, ...args: string[]) => {
    const { findings, suppressed } = json(own, 'lint', '--no-mitigations', ...args);
    const of = (name: string) => [...findings, ...suppressed].find(({ rule }) => rule === `outage/${name}`).concerns[0];
    return [of('service-unreachable'), of('irreversible-loss')];
  };
  const [outage, loss] = sizesOf(files);
  assert.match(outage.predicted.downtime, /^(?:\d+s|1m(?:\d+s)?)$/);
  assert.equal([outage.granted, loss], [undefined, { targets: ['shop/web'], predicted: { dataLoss: 'ephemeral' } }]);
  const grantsOf = (own: Files, ...args: string[]) => sizesOf(own, ...args).map(({ granted }) => granted);
  assert.equal(grantsOf(accepted(files)), [{ downtime: '2m' }, { dataLoss: 'ephemeral' }]);
  assert.equal(grantsOf(files, '--tolerate', 'shop/web=5m'), [{ downtime: '5m' }, undefined]);
  const wide = { ...files, 'premortem.yaml': `${files['premortem.yaml']}ignores: [{ rule: outage/*, reason: any }]\n` };
  assert.equal(grantsOf(wide)[0], { downtime: 'any', dataLoss: 'persistent' });
});

test('the emptyDir of one replica is ephemeral data', () => {
  const { findings } = json(project(DRAIN, [app('shop/db', [1, 2], { kind: 'StatefulSet', spec: DATA })]), 'lint', '--no-mitigations');
  const { concerns } = findings.find(({ rule }) => rule === 'workload/replica-data-lost');
  assert.equal(concerns, [{ targets: ['shop/db'], predicted: { dataLoss: 'ephemeral' } }]);
});

const release = (version: string): Files => ({
  'clusters/prod/apps.yaml':
    'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: { name: apps, namespace: flux-system }\nspec: { interval: 10m, path: ./apps, prune: true, sourceRef: { kind: GitRepository, name: flux-system } }\n',
  'apps/longhorn.yaml': `apiVersion: source.toolkit.fluxcd.io/v1\nkind: HelmRepository\nmetadata: { name: longhorn, namespace: longhorn-system }\nspec: { interval: 1h, url: 'https://charts.example.com' }\n---\napiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: longhorn, namespace: longhorn-system }\nspec:\n  interval: 10m\n  chart: { spec: { chart: longhorn, version: ${version}, sourceRef: { kind: HelmRepository, name: longhorn } } }\n`,
  'premortem.yaml': STRICT,
});

test('the entry for an edit is bound to both sides, and is listed once the edit is merged', () => {
  const head = pasted(release('1.7.3'), diff(release('1.7.2'), release('1.7.3')).stdout);
  const merging = diff(release('1.7.2'), head);
  assert.is(merging.status, 0);
  assert.not.match(merging.stdout, 'unused');
  assert.is(diff({ ...release('1.8.1'), 'premortem.yaml': head['premortem.yaml'] }, head).status, 1);
  const unused = json(head, 'lint').findings.filter(({ rule }) => rule === 'suppression/unused');
  assert.equal(
    unused.map(({ severity }) => severity),
    ['info'],
  );
});

const freed = (script: string, argument: string) => withEntries(accepted(project(script)), argument, '*');

long(test)('a free argument matches another value, and never an option, a path or a second command', () => {
  const files = freed('ssh worker-1 "fwctl install 1.2.3"\n', '1.2.3');
  assert.match(files['premortem.yaml'], `command: "ssh <node> 'fwctl install *'"`);
  const statusWith = (value: string) => lint({ ...files, 'plan.sh': `ssh worker-1 "fwctl install ${value}"\n` }).status;
  assert.equal(['1.2.3', 'v2.0.0-rc.1+7'].map(statusWith), [0, 0]);
  for (const value of ['--force', '+x', '1 --force', '1;wipe', '1|wipe', '$(wipe)', '$V', '', '@args', 'a=b', '../x', '1>x', '*', 'reboot'])
    assert.is(statusWith(value), 1, value);
});

test('a free argument is no program behind a wrapper', () => {
  const files = freed('ssh worker-1 sudo fwctl apply\n', 'fwctl');
  assert.equal([lint(files).status, lint({ ...files, 'plan.sh': 'ssh worker-1 sudo wipectl apply\n' }).status], [0, 1]);
});

test('the id beside a command accepts nothing without it, and an asterisk of the plan is not free', () => {
  const files = accepted(project('fwctl load a*\n'));
  assert.is(lint(files).status, 0);
  assert.is(lint({ ...files, 'plan.sh': 'fwctl load ab\n' }).status, 1);
  assert.is(lint(withEntries(files, /command: '.*?', /g, '')).status, 1);
});

test('each command of an entry must occur, and no other', () => {
  const loop = (words: string) => `for part in ${words}; do fwctl load $part; done\n`;
  const files = accepted(project(loop('bios nic')));
  assert.equal(
    ['bios nic', 'bios', 'bios nic disk'].map((words) => lint({ ...files, 'plan.sh': loop(words) }).status),
    [0, 1, 1],
  );
});

test('an argument can be freed in a playbook and in a ChangePlan', () => {
  const plans = {
    'plan.yml': '- hosts: worker-1\n  vars: { version: 1.2.3 }\n  tasks:\n    - command: fwctl install {{ version }}\n',
    'plan.yaml': changePlan('plan').replace(/ {4}- [^]*/, '    - { action: run, node: worker-1, command: fwctl install 1.2.3 }\n'),
  };
  for (const [name, text] of Object.entries(plans)) {
    const files = withEntries(
      accepted({ ...filesOf([]), 'premortem.yaml': STRICT, 'inventory.ini': 'worker-1\n', [name]: text }, name),
      "1.2.3'",
      "*'",
    );
    const statusWith = (value: string) => lint({ ...files, [name]: text.replace('1.2.3', value) }, name).status;
    assert.equal(['1.2.4', '--force'].map(statusWith), [0, 1], name);
  }
});

test('a pattern that frees a program or an option is an error at its position', () => {
  const id = `doubt: '${'0'.repeat(32)}'`;
  for (const [fields, problem] of [
    [`command: '* apply', ${id}`, 'a program'],
    [`command: 'a; b* c', ${id}`, 'a program'],
    [`command: 'kubectl exec db -- *', ${id}`, 'a program'],
    [`command: ['a', 'fwctl --*'], ${id}`, 'an option'],
    [`command: 'fwctl *.*', ${id}`, 'only one *'],
    ["command: 'fwctl *'", 'needs the doubt'],
  ]) {
    const { status, stdout } = lint({ ...project(':'), 'premortem.yaml': `ignores:\n- { rule: input/plan, ${fields}, reason: x }\n` });
    assert.is(status, 2, fields);
    assert.match(stdout, problem);
    assert.match(stdout, 'premortem.yaml:2:');
  }
});

test('neither the words of an entry nor its id have a credential', () => {
  for (const script of [
    'ssh worker-1 fwctl --password VALUE',
    'ssh worker-1 "fwctl --token=VALUE"',
    'export BMC_PASSWORD=VALUE\nfwctl login "$BMC_PASSWORD"',
    'API_TOKEN=VALUE fwctl login',
    'fwctl https://admin:VALUE@bmc.example.org',
    "fwctl -H 'Authorization: Bearer VALUE'",
  ]) {
    const [one, other] = ['hunter2', 'Xk29fLq0Zp81vBn4'].map(
      (value) => json(project(script.replace('VALUE', value)), 'lint', '--no-mitigations').findings.find(({ doubt }) => doubt).accept,
    );
    assert.match(one[0].command, '<hidden>', script);
    assert.equal(one, other, script);
  }
});

long(test)('a reason with punctuation arrives whole, and the placeholder satisfies only a severity', () => {
  const reason = "the owner's word, see: {ticket} #12";
  const files = accepted(project(`${DRAIN}fwctl apply\n`, SINGLE));
  const { status, suppressed } = json(withEntries(files, 'reviewed', reason), 'lint', '--no-mitigations');
  assert.equal([status, ...new Set(suppressed.map(({ suppression }) => suppression.reason))], [0, reason]);
  const placeholders = withEntries(files, 'reviewed', 'REASON');
  assert.is(lint(placeholders, '--fail-on', 'warning', '--fail-on-doubt').status, 0);
  assert.match(textOf(placeholders), /its reason is still REASON.*its reason is still REASON.*INCOMPLETE/);
  assert.not.match(textOf(placeholders), 'unused');
  const toleration = `${STRICT}plans: [plan.sh]\ntolerate: [{ workloads: [shop/web], downtime: 5m, reason: REASON }]\n`;
  assert.is(lint({ ...project(DRAIN, SINGLE), 'premortem.yaml': toleration }).status, 1);
});

test('the encoding and the line ends of a file end no acceptance, and another letter does', () => {
  const script = 'set -e\nssh worker-1 fwctl \\\n  --from settings.ini\n';
  const text = 'room = café\nlevel = 1\n';
  const { folder: cwd, remove } = folderWith(accepted({ ...project(script), 'settings.ini': text }));
  const statusWith = (content: string | Buffer, file = 'settings.ini') => {
    writeFileSync(join(cwd, file), content);
    return premortem(['lint', '--no-mitigations', '--encoding', 'windows-1252'], { cwd }).status;
  };
  const statuses = [
    statusWith(Buffer.from(text.replace('é', 'è'), 'latin1')),
    statusWith(Buffer.from(text, 'latin1')),
    statusWith(`\uFEFF${text.replaceAll('\n', '\r\n')}`),
    statusWith(Buffer.from(`\uFEFF${text}`, 'utf16le')),
    statusWith(`\uFEFF${script.replaceAll('\n', '\r\n')}`, 'plan.sh'),
  ];
  remove();
  assert.equal(statuses, [1, 0, 0, 0, 0]);
});

test('a run over the project lists each entry that applies to nothing, and fix removes only those', () => {
  const living = accepted(project('fwctl load two\n'))['premortem.yaml'];
  const entryOf = (files: Files) => /^ {2}- .*\n/m.exec(accepted(files)['premortem.yaml'])[0];
  const outage = (fields: string) => `  - { rule: outage/service-unreachable, ${fields}, target: shop/web, downtime: 2m, reason: x }\n`;
  const kept = outage('plan: unlisted.sh') + outage('plan: generated');
  const dead = [
    entryOf(project('fwctl load one\n')),
    entryOf(project('oldctl load\n')),
    outage('plan: deleted.sh'),
    outage('plan: plan.sh'),
    outage("until: '2020-01-01'"),
  ];
  const files = {
    ...project('fwctl load two\n'),
    'unlisted.sh': DRAIN,
    'premortem.yaml': living + dead[0] + kept + dead.slice(1).join(''),
  };
  const unusedIn = (...paths: string[]) => json(files, 'lint', ...paths).findings.filter(({ rule }) => rule === 'suppression/unused');
  assert.equal([unusedIn().length, unusedIn('plan.sh').length], [dead.length, 0]);
  assert.match(run(files, 'fix').stdout, `\n-${dead[0]}`);
  const { folder: cwd, remove } = folderWith(files);
  premortem(['fix', '--write'], { cwd });
  const after = readFileSync(join(cwd, 'premortem.yaml'), 'utf8');
  remove();
  assert.is(after, living + kept);
});

test.run();
