import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Finding } from '../../src/model/finding.js';
import type { Timeline } from '../../src/model/timeline.js';
import { stepName, withReadableNames } from '../../src/report/findings/readable-names.js';
import { fingerprintsOf } from '../../src/engine/judge/findings/fingerprint.js';
import { pretty } from '../../src/report/formats/pretty.js';
import { PRINTED } from '../../src/report/schema/schemas.js';
import { wrapCommand } from '../../src/report/text/wrap.js';
import { premortem, root } from '../cli/premortem.js';
import { at, change, finding, impact, plain, report, sourcesOf, step, timeline } from './build.js';
import { long } from '../long.js';

const test = suite('default report');

const sources = sourcesOf({ 'plan.yaml': 'a line\n'.repeat(40) });
const here = { place: at('plan.yaml', '1:1+1'), label: 'here' };
const warning = (rule: string, more: Partial<Finding> = {}) => finding(rule, 'message', [here], { severity: 'warning', ...more });
const print = (findings: Finding[], more: Partial<Timeline> = {}, verbose = false) =>
  pretty(report(findings, [timeline({ steps: [step('reboot', 'reboot', 0, 60)], ...more })]), sources, { ...plain(100), verbose });
const lineCount = (text: string) => text.trimEnd().split('\n').length;
const unwrapped = (text: string) => text.replace(/\s+/g, ' ');
const headings = (text: string, severity: string) => text.split('\n').filter((line) => line.startsWith(`${severity}[`)).length;

function lintSpecs(inventory: object, steps: object[], ...flags: string[]): string {
  const input = Object.entries({ ClusterInventory: inventory, ChangePlan: { steps } })
    .map(([kind, spec]) => `apiVersion: premortem.dev/v1alpha1\nkind: ${kind}\nmetadata: {name: a}\nspec: ${JSON.stringify(spec)}\n`)
    .join('---\n');
  const { status, stdout, stderr } = premortem(['lint', '-', ...flags], { input });
  assert.ok(status === 0 || status === 1, stdout + stderr);
  return stdout;
}

long(test)('the example names its three hazards in at most 60 lines', () => {
  const lint = (...flags: string[]) => premortem(['lint', 'examples/master-reboot', ...flags], { cwd: root }).stdout;
  const text = lint();
  assert.ok(lineCount(text) <= 60, text);
  for (const expected of [
    'both CoreDNS replicas run on control-plane nodes',
    'Action On Service Down',
    'kubernetes#87615',
    'premortem collect',
  ])
    assert.match(unwrapped(text), expected);
  // The verbose report has a heading for the missing wait, and also one for its harm.
  for (const [output, warnings] of [
    [text, 2],
    [lint('--verbose'), 3],
  ] as const) {
    assert.equal([headings(output, 'error'), headings(output, 'warning')], [2, warnings]);
    assert.match(output, '\n2 errors, 2 warnings;');
  }
});

test('hundreds of findings fit in 60 lines, and every rule keeps a heading', () => {
  const many = Array.from({ length: 300 }, (_, i) => finding(`area/rule-${i % 15}`, `node-${i} fails`, [here], { remediation: 'Fix it.' }));
  const text = print(many);
  assert.ok(lineCount(text) <= 60, text);
  for (const { rule } of many) assert.match(text, `error[${rule}]`);
  const shown = headings(text, 'error');
  assert.match(text, `\n${shown} errors (+${300 - shown} similar);`);
  assert.is(headings(print(many, {}, true), 'error'), 300);
});

test('input errors are never grouped', () => {
  assert.is(headings(print(Array.from({ length: 6 }, () => finding('input/schema', 'unknown field', [here]))), 'error'), 6);
});

test('the verdict separates predicted impact from advice', () => {
  const outage = warning('outage/dns-resolution', { impacts: [0] });
  const advice = warning('plan/no-rollback', { meaning: 'advice' });
  const likely = { impacts: [impact('dns-resolution', 0, 60)] };
  assert.match(print([advice, outage], likely), /^Predicted impact:\nwarning\[outage[^]*^Advice.*\nwarning\[plan[^]*^REVIEW FIRST/m);
  assert.match(print([outage], { impacts: [impact('dns-resolution', 0, 60, { certainty: 'possible' })] }), /^REVIEW FIRST/m);
  assert.match(print([warning('workload/data-left-behind', { meaning: 'harm' })]), /^REVIEW FIRST/m);
  assert.match(print([advice]), /^NO IMPACT PREDICTED/m);
  assert.match(print([advice], likely), /^REVIEW FIRST: an impact is predicted/m);
  assert.match(print([advice, warning('input/plan')]), /^REVIEW FIRST/m);
});

test('an incomplete simulation does not claim that there is no impact', () => {
  const text = print(
    [
      warning('plan/no-rollback', { meaning: 'advice' }),
      finding('input/plan', 'x is not simulated', [here], { severity: 'info', doubt: {} }),
    ],
    {
      coverage: { total: 2, simulated: 1, unrecognized: [here.place] },
    },
  );
  assert.match(unwrapped(text), 'INCOMPLETE: x is not simulated. 0 errors, 1 warning; 1 of 2 plan steps simulated, 1 unrecognized');
});

test('a repeated finding and a continuous outage get one heading', () => {
  assert.is(headings(print([warning('a/b'), warning('a/b')]), 'warning'), 1);
  const phases = ['partial', 'total'].map((message, i) => warning('outage/api-unavailable', { message, impacts: [i] }));
  const from = (start: number) =>
    print(phases, { impacts: [impact('api-unavailable', 0, 20, { fraction: 0.5 }), impact('api-unavailable', start, 90)] });
  assert.equal(from(20).match(/^warning.*/gm), ['warning[outage/api-unavailable]: total']);
  assert.is(headings(from(60), 'warning'), 2);
});

test('a fix is called verified only for the outage that it affects', () => {
  const outage = warning('outage/dns-resolution', { impacts: [0], remediation: 'General advice.' });
  const impacts = [impact('dns-resolution', 0, 60), impact('api-unavailable', 0, 60)];
  const withFix = (effect: object) => print([outage], { impacts, counterfactuals: [change('wait', effect)] });
  assert.match(withFix({ removes: [0] }), 'Fix (availability verified by simulation): wait\n');
  const residues = [{ impacts: [0], share: 0.5, longest: 30_000 }];
  assert.match(withFix({ shortens: [0], residues }), 'Fix (partial): wait (shortens the worst case from 1m to 30s)');
  assert.match(withFix({ removes: [1] }), 'Fix: General advice.');
});

test('an assumption is shown only if the verdict depends on it', () => {
  const pivot = (error: boolean) => ({
    fact: 'mode',
    place: here.place,
    assumed: 'graceful',
    values: [
      { value: 'graceful', worst: 0, error: false },
      { value: 'abrupt', worst: 9000, error },
    ],
  });
  assert.match(print([], { pivots: [pivot(true)] }), 'The verdict assumes: mode is graceful');
  assert.not.match(print([], { pivots: [pivot(false)] }), 'graceful');
});

test('a clean plan takes a few lines, and skipped input one more', () => {
  const skipped = Array.from({ length: 20 }, () => warning('input/ignored', { severity: 'info', message: 'long '.repeat(40) }));
  assert.is(lineCount(print([])), 6);
  assert.is(print(skipped).match(/^.*long.*$/gm)?.length, 1);
});

test('--verbose lists every affected workload', () => {
  const impacts = Array.from({ length: 40 }, (_, i) => impact('service-unreachable', 0, 60, { target: `team-${i}/web` }));
  const text = print([], { impacts }, true);
  for (const { target } of impacts) assert.match(text, target!);
});

test('generated step ids are spelled out, and ids in JSON stay', () => {
  const names = ['step-2/drain#3', 'step-2/1', 'reboot#2', 'patch/1/drain#1#2', 'reboot'].map((id) => stepName(id));
  assert.equal(names, ['step 2 (drain, batch 3)', 'step 2.1', 'reboot (batch 2)', 'patch (part 1, drain, batch 1.2)', 'reboot']);
  const message = 'step step-2/drain#2 drains w-1 after reboot#2: kube-system/Deployment/coredns, reboot/web, step-1.sh, kubernetes#87615';
  assert.match(
    unwrapped(print([warning('a/b', { message })])),
    ': step 2 (batch 2) drains w-1 after reboot (batch 2): kube-system/coredns, reboot/web, step-1.sh, kubernetes#87615',
  );
  const original = report([warning('a/b', { message })], [timeline({})]);
  assert.equal(fingerprintsOf(withReadableNames(original)), fingerprintsOf(original));
});

test('a timeline bar starts in the column of its start time', () => {
  const text = print([warning('outage/dns-resolution', { impacts: [0] })], { impacts: [impact('dns-resolution', 600, 1800)] });
  const row = (start: string) => text.split('\n').find((line) => line.startsWith(start))!;
  assert.is(row('  DNS').indexOf('#'), row('Timeline').indexOf('|10'));
  assert.is(row('  DNS').length, row('Timeline').indexOf('|30'));
});

test('causes that differ only in the pod share one line, and causes about other workloads are omitted', () => {
  const cause = [0, 1, 2].map((i) => ({ at: 0, event: `db-${i} is terminated`, pod: `db-${i}`, place: here.place }));
  const other = (workload: string) => warning(`workload/${workload.length}`, { message: `stops all of ${workload}`, causeOf: [0] });
  const text = print([finding('outage/service-unreachable', 'down', [here], { impacts: [0] }), other('data/db'), other('shop/web')], {
    impacts: [impact('service-unreachable', 0, 60, { target: 'data/db', cause })],
  });
  assert.match(text, /1\. db-0 is terminated; likewise db-1 and db-2 .*\n +2\. stops all of data\/db/);
  assert.not.match(text, 'shop/web');
});

long(test)('the suggested fix for an outage depends on its cause', () => {
  const alone = { nodes: [{ name: 'cp-1', roles: ['control-plane'] }], dns: { pods: [{ name: 'coredns-a', node: 'cp-1' }] } };
  const text = unwrapped(lintSpecs(alone, [{ action: 'reboot', node: 'cp-1' }], '--verbose'));
  assert.match(text, 'Fix: With one API server, this downtime is unavoidable.');
  assert.match(text, 'Fix: The cluster has a single node');
  const inventory = { nodes: [{ name: 'w-1' }, { name: 'w-2' }], workloads: [{ name: 'agent', namespace: 'ops', kind: 'DaemonSet' }] };
  const { findings } = JSON.parse(lintSpecs(inventory, [{ action: 'run', command: 'kubectl drain w-1' }], '-f', 'json'));
  assert.match(findings.find(({ rule }) => rule === 'outage/drain-failed').remediation, /^Add --ignore-daemonsets\./);
});

test('a wrapped comment stays a comment', () => {
  assert.equal(wrapCommand('swapon --show # on every node of the pool', 20), ['swapon --show', '# on every node of', '# the pool']);
});

const workers = [{ name: 'w-1' }, { name: 'w-2' }];

long(test)('a drain step without flags gets a note, but a kubectl command without them fails', () => {
  const inventory = { nodes: workers, workloads: [{ name: 'agent', namespace: 'ops', kind: 'DaemonSet' }] };
  const text = lintSpecs(inventory, [{ action: 'drain', nodes: ['w-1'] }]);
  assert.match(text, 'kubectl drain needs --ignore-daemonsets\n');
  assert.not.match(text, 'outage/drain-failed');
  assert.match(lintSpecs(inventory, [{ action: 'run', command: 'kubectl drain w-1' }]), 'error[drain/refused]');
});

long(test)('a loop in a command is one mistake', () => {
  const nodes = [1, 2, 3].map((i) => ({ name: `cp-${i}`, roles: ['control-plane'] }));
  const text = lintSpecs({ nodes }, [{ action: 'run', command: 'for n in 1 2 3; do ssh cp-$n sudo reboot; done' }]);
  assert.is(text.match(/^error\[/gm).length, 1, text);
});

long(test)('a single drain lists its pods in text, Markdown and JSON, and several drains do not', () => {
  const nodes = ['w-1', 'w-2'].map((name) => ({ name }));
  const pods = nodes.map(({ name }, i) => ({ name: `web-${i}`, node: name }));
  const inventory = { nodes, workloads: [{ name: 'web', namespace: 'shop', kind: 'Deployment', replicas: 2, pods }] };
  const drains = nodes.map(({ name }) => ({ action: 'drain', node: name }));
  const single = (...flags: string[]) => lintSpecs(inventory, drains.slice(0, 1), ...flags);
  assert.match(single(), 'Drain of w-1, in the likely scenario: 1 pod moves\n  shop/web-0  to w-2\n');
  assert.match(single('-f', 'markdown'), '| shop/web-0 | to w-2 |');
  const [step] = JSON.parse(single('-f', 'json')).timelines[0].pods;
  const { properties } = PRINTED.report.$defs.StepPods.properties.pods.items;
  assert.equal([step.pods[0].to, Object.keys(step.pods[0]).filter((key) => !(key in properties))], ['w-2', []]);
  assert.not.match(lintSpecs(inventory, drains), 'Drain of');
});

long(test)('a managed control plane gets no rollback advice', () => {
  for (const managed of [true, false]) {
    const full = lintSpecs(
      { kubernetesVersion: 'v1.31.4', controlPlane: { managed }, nodes: workers },
      [{ action: 'upgrade', component: 'control-plane', to: 'v1.32.4' }],
      '--verbose',
    );
    assert.is(full.includes('[plan/no-rollback]'), !managed);
  }
});

long(test)('Talos gets no script for its hosts', () => {
  for (const osImage of ['Talos (v1.9.0)', 'Ubuntu 24.04']) {
    const nodes = [{ name: 'cp-1', roles: ['control-plane'] }, ...workers].map((node) => ({ ...node, osImage }));
    const full = lintSpecs({ nodes }, [{ action: 'reboot', nodes: ['cp-1'] }], '--verbose');
    assert.is(full.includes('-o host-facts.sh'), osImage.startsWith('Ubuntu'));
    for (const command of ['kubeadm certs', '/etc/fstab']) assert.not.match(full, command);
  }
});

test.run();
