import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { DRILLS } from '../../src/input/read/native/drills.js';
import { put } from './git.js';
import { folderWith, FRAGILE, INVENTORY, PLAN, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli/drills');

/** The drills that `init` suggests. */
const STANDARD = Object.keys(DRILLS).filter((name) => !['node-lost', 'zone-lost'].includes(name));
const ALL = `drills: [${STANDARD.join(', ')}]\n`;
/** The least to which every built-in drill applies. Drills set no durations, so each node and DNS pod multiplies their runs. */
const TINY = INVENTORY.replace(/^.*(name: cp-[23]|coredns-b).*\n/gm, '')
  .replace('cp-1, cp-2, cp-3', 'cp-1')
  .replace('count: 4', 'count: 2');
const TINY_FRAGILE = TINY.replace('node: worker-1', 'node: cp-1');

interface Report {
  readonly timelines: readonly { readonly plan: string; readonly cluster: string }[];
  readonly findings: readonly {
    readonly rule: string;
    readonly plan?: string;
    readonly severity: string;
    readonly message: string;
    readonly location: { readonly file: string; readonly line: number };
  }[];
}
const lint = (cwd: string, ...args: string[]) => {
  const { stdout, status, stderr } = premortem(['lint', '-f', 'json', '--today', '2026-11-24', ...args], { cwd });
  return { status, stderr, report: JSON.parse(stdout) as Report };
};

long(test)("built-in drills run against every inventory below the configuration, and their findings point to the user's files", () => {
  const { folder, remove } = folderWith({
    'premortem.yaml': ALL,
    'clusters/a/inventory.yaml': TINY_FRAGILE,
    'clusters/b/inventory.yaml': TINY_FRAGILE.replace('small', 'other'),
    'docs/notes.txt': 'nothing',
  });
  const { report, status } = lint(folder);
  const one = lint(folder, 'clusters/b').report;
  remove();
  assert.equal(
    report.timelines.map(({ plan, cluster }) => `${plan} ${cluster}`).sort(),
    STANDARD.flatMap((name) => [`${name} other`, `${name} small`]).sort(),
  );
  assert.is(status, 1);
  assert.ok(
    report.findings.every(({ location }) => !location.file.startsWith('drill:')),
    JSON.stringify(report.findings.map(({ location }) => location.file)),
  );
  assert.ok(
    report.findings.some(
      ({ rule, plan, location }) =>
        rule === 'dns/replicas-on-control-plane' && plan === 'control-plane-reboots' && location.file === 'clusters/a/inventory.yaml',
    ),
  );
  assert.equal([...new Set(one.timelines.map(({ cluster }) => cluster))], ['other']);
});

test('reports a drill that applies to no cluster and a mistyped drill name; linting one plan runs no drills', () => {
  const { folder, remove } = folderWith({
    'premortem.yaml': 'drills: [control-plane-reboots, balancer-lst]\n',
    'inventory.yaml': INVENTORY.replace(/ {4}- \{ name: cp-\d.*\n/g, '').replace(/ {2}etcd[\s\S]*?(?= {2}dns:)/, ''),
  });
  const { status, report } = lint(folder);
  put(folder, { 'premortem.yaml': ALL, 'plan.yaml': PLAN });
  const plan = lint(folder, 'plan.yaml').report;
  remove();
  assert.is(status, 2);
  const reported = report.findings.map(({ rule, message, location }) => `${location.file}:${location.line} ${rule} ${message}`).join('\n');
  assert.match(reported, /premortem\.yaml:1 input\/drill control-plane-reboots is not run on small: no node of the control plane is known/);
  assert.match(reported, /premortem\.yaml:1 input\/file there is no drill "balancer-lst"; did you mean "balancer-lost"/);
  assert.equal(
    plan.timelines.map((one) => one.plan),
    ['restart-dns'],
  );
});

test('drills do not run on manifests alone, and one note says so', () => {
  const manifest = (name: string) =>
    `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name}, namespace: shop }\nspec: { replicas: 1, selector: { matchLabels: { app: ${name} } }, template: { metadata: { labels: { app: ${name} } }, spec: { containers: [{ name: a, image: a }] } } }\n`;
  const { folder, remove } = folderWith({
    'premortem.yaml': 'drills: [control-plane-reboots, balancer-lost]\n',
    'clusters/small/inventory.yaml': TINY,
    ...Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [`apps/${name}/deployment.yaml`, manifest(name)])),
  });
  try {
    const { stdout } = premortem(['lint', '-f', 'concise'], { cwd: folder });
    const drillNotes = stdout.split('\n').filter((line) => /input\/drill/.test(line));
    assert.equal(drillNotes, [
      'premortem.yaml:1:10: info no drill is run on apps/a, apps/b, apps/c and 2 more: it has Kubernetes objects, but no node, pod or load balancer of a running cluster [input/drill]',
    ]);
  } finally {
    remove();
  }
});

test('a custom drill is a file relative to the configuration, and runs once against each inventory', () => {
  const drill = PLAN.replace('kind: ChangePlan', 'kind: Drill')
    .replace('restart-dns', 'own')
    .replace(/ {2}(inventory|window).*\n/g, '');
  const { folder, remove } = folderWith({
    'premortem.yaml': 'drills: [drills/own.yaml, drills/gone.yaml]\n',
    'drills/own.yaml': drill,
    'clusters/a.yaml': INVENTORY,
    'clusters/b.yaml': INVENTORY.replace('small', 'other'),
  });
  const { report, status } = lint(folder);
  remove();
  assert.equal(report.timelines.map(({ plan, cluster }) => `${plan} ${cluster}`).sort(), ['own other', 'own small']);
  assert.is(status, 2);
  assert.ok(
    report.findings.some(
      ({ message, location }) => location.file === 'premortem.yaml' && /cannot read the drill drills\/gone\.yaml/.test(message),
    ),
  );
});

long(test)('diff reports the effect of an inventory change on each drill', () => {
  const { folder, remove } = folderWith({});
  for (const [side, text] of Object.entries({ a: INVENTORY, b: FRAGILE }))
    put(join(folder, side), { 'premortem.yaml': 'drills: [control-plane-reboots, patch-in-batches]\n', 'inventory.yaml': text });
  const { stdout, status } = premortem(['diff', 'a', 'b'], { cwd: folder });
  remove();
  assert.is(status, 1);
  assert.match(stdout, /^control-plane-reboots on small: changes dns\/pods\/coredns-a\/node: worker-1 -> cp-1; .*a new DNS outage, /m);
  assert.match(stdout, /^patch-in-batches on small: changes dns\/pods/m);
});

test('facts older than staleFactsAfter get a note at their line', () => {
  const old = `${INVENTORY}  provenance:\n    /nodes: { observed: 2026-05-01, source: kubectl get nodes }\n    /dns: { observed: 2026-11-01 }\n`;
  const { folder, remove } = folderWith({ 'inventory.yaml': old, 'plan.yaml': PLAN });
  const stale = () => lint(folder).report.findings.filter(({ rule }) => rule === 'input/stale');
  const [first, ...more] = stale();
  put(folder, { 'premortem.yaml': 'staleFactsAfter: 10\n' });
  const short = stale().length;
  put(folder, { 'premortem.yaml': 'staleFactsAfter: 0\n' });
  const never = stale().length;
  remove();
  assert.match(first!.message, /^\/nodes was observed 207 days ago, on 2026-05-01 \(kubectl get nodes\): it may have changed since$/);
  assert.equal([first!.severity, first!.location.line, more.length, short, never], ['info', 25, 0, 2, 0]);
});

long(test)('line-oriented formats name the drill of a finding if several drills ran', () => {
  const { folder, remove } = folderWith({
    'premortem.yaml': 'drills: [control-plane-reboots, dns-restarted]\n',
    'inventory.yaml': TINY,
  });
  const run = (...args: string[]) => premortem(['lint', '-q', ...args], { cwd: folder }).stdout;
  const outputs = ['concise', 'github', 'gitlab', 'sarif'].map((format) => [format, run('-f', format)] as const);
  put(folder, {
    'premortem.yaml': '',
    'plan.yaml': PLAN.replace(
      '{ id: only, action: wait, duration: 1m }',
      '{ id: a, action: reboot, node: cp-1, mode: abrupt, duration: 3m }',
    ),
  });
  const alone = run('-f', 'concise');
  remove();
  for (const [format, text] of outputs) assert.match(text, /\(during control-plane-reboots\)/, format);
  assert.not.match(alone, /\(during/, 'with one plan there is nothing to tell apart');
});

long(test)('after init, lint simulates one plan, and the drills once their lines are uncommented', () => {
  const { folder, remove } = folderWith({ 'inventory.yaml': TINY });
  const plans = () => lint(folder, '.').report.timelines.map(({ plan }) => plan);
  premortem(['init'], { cwd: folder });
  const atFirst = plans();
  const config = readFileSync(join(folder, 'premortem.yaml'), 'utf8');
  put(folder, { 'premortem.yaml': config.replaceAll(/^# (?=drills:| {2}- [a-z-]+ )/gm, '') });
  const withDrills = plans();
  remove();
  assert.equal(atFirst, ['patch-control-plane']);
  assert.equal(withDrills.toSorted(), [...STANDARD, ...atFirst].toSorted());
});

long(test)('a drill that no configuration lists gets a note, and runs only if it is given as an argument', () => {
  const own =
    'apiVersion: premortem.dev/v1alpha1\nkind: Drill\nmetadata: { name: own }\nspec:\n  steps:\n    - { id: a, action: reboot, node: cp-1, mode: graceful, duration: 3m }\n';
  const { folder, remove } = folderWith({
    'premortem.yaml': 'drills: [drills/own.yaml]\n',
    'drills/own.yaml': own,
    'clusters/inventory.yaml': INVENTORY,
  });
  try {
    assert.equal(
      lint(folder).report.timelines.map((one) => one.plan),
      ['own'],
    );
    for (const config of ['failOn: error\n', 'drills: [dns-restarted]\n']) {
      put(folder, { 'premortem.yaml': config });
      const { status, report } = lint(folder);
      assert.is.not(status, 2, config);
      assert.not.ok(report.timelines.some(({ plan }) => plan === 'own'));
      const notes = report.findings.filter(({ rule }) => rule === 'input/drill');
      assert.equal(
        notes.map(({ message, location }) => `${location.file}:${location.line} ${message}`),
        ['drills/own.yaml:2 this drill is not run: no configuration lists it under drills'],
      );
    }
    const asked = lint(folder, 'drills/own.yaml', '--inventory', 'clusters/inventory.yaml').report;
    assert.equal(
      asked.timelines.map((one) => one.plan),
      ['own'],
      'somebody asks for it',
    );
  } finally {
    remove();
  }
});

test('a provenance entry that matches no field, or has an invalid or future date, is reported', () => {
  const { folder, remove } = folderWith({
    'inventory.yaml': `${INVENTORY}  provenance:\n    nodes: { observed: 2026-11-20 }\n    /node: { observed: 2026-11-20 }\n    /nodes/cp-9: { observed: 2026-11-20 }\n    /nodes/cp-1: { observed: 2026-12-20 }\n    /nodes/0/kubeletVersion: { observed: yesterday }\n    /nodes: { observed: 2026-11-20 }\n    /certificates: { observed: 2026-11-20 }\n    /nodes/worker-3/kubeletVersion: { observed: 2026-11-20 }\n`,
  });
  const { report } = lint(folder);
  remove();
  const references = report.findings
    .filter(({ rule }) => rule === 'input/reference')
    .map(({ message, location }) => `${location.line} ${message}`);
  assert.equal(references.map((line) => line.replace(/^\d+ /, '')).sort(), [
    '"nodes" matches no field: a pointer begins with a slash, as in /kubernetesVersion',
    '"yesterday" is not a date such as 2026-11-24: the age of /nodes/0/kubeletVersion is unknown',
    '/node matches no field of this inventory; did you mean "nodes"?',
    '/nodes/cp-1 was observed on 2026-12-20, which is after today, 2026-11-24',
    '/nodes/cp-9 matches no field of this inventory: there is no "cp-9"',
  ]);
});

long(test)('the summary counts no rule as checked if nothing was simulated', () => {
  const { folder, remove } = folderWith({ 'inventory.yaml': INVENTORY });
  const { stdout } = premortem(['lint', '-f', 'concise'], { cwd: folder });
  assert.match(stdout, /; 0 rules checked, 0 unknown; NO VERDICT: 0 of 0 plan steps simulated$/m);
  assert.not.match(premortem(['lint'], { cwd: folder }).stdout, /rules checked/);
  remove();
});

test.run();
