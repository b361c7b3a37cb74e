/**
 * The public JSON format. Every documented field is present with its type, and the output of `lint` and `simulate` for the example has no
 * undocumented field.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 as Ajv } from 'ajv/dist/2020.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { isCountedSeparately, type Finding } from '../../src/model/finding.js';
import { folderWith, premortem, root } from '../cli/premortem.js';
import { closed } from './closed-schema.js';
import { long } from '../long.js';

const test = suite('the JSON contract');

type Tree = Readonly<Record<string, unknown>>;

/** Fails where a value does not fit the schema that `premortem schema` prints of a kind. */
function schemaAssertion(kind: string) {
  const { stdout, status } = premortem(['schema', kind]);
  assert.is(status, 0);
  const schema = JSON.parse(stdout) as Tree;
  const compiled = (one: object) =>
    new Ajv({ strict: true, allowUnionTypes: true, formats: { uri: true, date: /^\d{4}-\d\d-\d\d$/ } }).compile(one);
  const [strict, loose] = [compiled(closed(schema) as object), compiled(schema)];
  return (value: unknown, at: string) => {
    if (!strict(value))
      throw new Error(
        `${at}: ${strict.errors!.map(({ instancePath, message, params }) => `${instancePath} ${message} ${JSON.stringify(params)}`).join('; ')}`,
      );
    assert.ok(loose({ ...(value as Tree), more: 1 }), 'a field more breaks no reader');
  };
}
const report = schemaAssertion('report');
const timeline = schemaAssertion('timeline');
const difference = schemaAssertion('difference');

interface Printed {
  readonly summary: Record<'error' | 'warning' | 'info' | 'causes', number>;
  readonly findings: readonly {
    readonly rule: string;
    readonly severity: 'error' | 'warning' | 'info';
    readonly causeOf: number[];
    readonly impacts?: number[];
  }[];
  readonly timelines: readonly {
    readonly impacts: unknown[];
    readonly counterfactuals: { removes: number[]; shortens: number[]; leaves: number[] }[];
  }[];
}

/** What holds between fields. */
function consistent({ findings, summary, timelines }: Printed): void {
  const own = findings.filter(
    (one) => !one.mistake?.derived && isCountedSeparately(one as unknown as Finding, findings as unknown as readonly Finding[]),
  );
  for (const severity of ['error', 'warning', 'info'] as const)
    assert.is(summary[severity], own.filter((each) => each.severity === severity).length, severity);
  assert.is(summary.causes, findings.length - own.length);
  for (const { causeOf } of findings) for (const outage of causeOf) assert.match(findings[outage]!.rule, /^outage\//);
  for (const { impacts, counterfactuals } of timelines)
    for (const { removes, shortens, leaves } of counterfactuals) {
      const all = [...removes, ...shortens, ...leaves];
      assert.is(new Set(all).size, all.length, 'an impact is removed, shortened or left, one of them');
      assert.ok(all.every((index) => index < impacts.length));
    }
  for (const { impacts } of timelines)
    for (const { kind: what, afterRetries, fraction } of impacts as { kind: string; fraction: number; afterRetries?: unknown }[])
      if (what === 'dns-resolution' && fraction > 0) assert.ok(afterRetries, 'what fails of lookups is told with what retries leave');
  if (timelines.length === 1)
    for (const { impacts } of findings) for (const index of impacts ?? []) assert.ok(index < timelines[0]!.impacts.length);
}

/** A plan that leaves the mode, the replacement and the balancer's action open. */
const OPEN = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: open }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.19.3 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.19.3 }
    - { name: worker, count: 12, kubeletVersion: v1.19.3, kubeProxyVersion: v1.19.3 }
  loadBalancers:
    - { name: api, vendor: f5-bigip, fronts: kube-apiserver, members: [cp-1, cp-2] }
  dns: { provider: coredns, pods: [{ name: dns-a, node: cp-1, ip: 10.0.0.2 }, { name: dns-b, node: cp-2, ip: 10.0.1.2 }] }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: reboot }
spec:
  window: { start: 2026-11-24T22:00:00+01:00, zone: Europe/Berlin }
  steps:
    - { id: reboot, action: reboot, nodes: [cp-1, cp-2], batch: 1, wait: 5m }
    - { id: move, action: evict, node: cp-1, pods: coredns }
`;

long(test)('the JSON of lint and simulate for the example matches the schema', () => {
  const lint = JSON.parse(premortem(['lint', 'examples/master-reboot', '--format', 'json']).stdout);
  report(lint, 'lint');
  consistent(lint);
  assert.ok(lint.findings.length > 5 && lint.timelines[0].impacts.length > 5 && lint.timelines[0].counterfactuals.length > 5);
  const simulated = JSON.parse(premortem(['simulate', 'examples/master-reboot', '--format', 'json']).stdout);
  timeline(simulated, 'simulate');
  const { answers, ...rest } = simulated;
  assert.ok(answers.faults.tried > 0 && answers.spare.length > 0 && answers.stops.length > 0);
  assert.equal(rest, lint.timelines[0]);
});

long(test)('the JSON for a plan and inventory with many unknown facts matches the schema', () => {
  const { folder, remove } = folderWith({ 'open.yaml': OPEN });
  try {
    const lint = JSON.parse(premortem(['lint', folder, '--format', 'json']).stdout);
    report(lint, 'lint');
    consistent(lint);
    assert.ok(lint.timelines[0].pivots.length > 0);
    assert.ok(lint.findings.some((each: { missing?: unknown }) => each.missing !== undefined));
  } finally {
    remove();
  }
});

long(test)('the JSON of diff matches the schema', () => {
  const { folder, remove } = folderWith({
    'a/open.yaml': OPEN,
    'b/open.yaml': OPEN.replace('batch: 1, wait: 5m', 'batch: 2').replace('count: 12', 'count: 13'),
  });
  try {
    const printed = JSON.parse(premortem(['diff', 'a', 'b', '-f', 'json'], { cwd: folder }).stdout);
    difference(printed, 'diff');
    assert.ok(printed.differences[0].changes.length > 0);
    assert.ok(printed.summary.new + printed.summary.worse > 0);
  } finally {
    remove();
  }
});

long(test)('the JSON with suppressed findings and a gate that never passes matches the schema', () => {
  const { folder, remove } = folderWith({
    'premortem.yaml': 'ignores: [{ rule: outage/*, reason: known, until: 2027-01-31, owner: sre, ticket: OPS-1 }]\n',
    'stuck.yaml': readFileSync(join(root, 'rules/plan/gate-never-holds/bad.yaml'), 'utf8'),
    'open.yaml': OPEN,
  });
  try {
    const lint = JSON.parse(premortem(['lint', '--today', '2026-11-24', '--format', 'json'], { cwd: folder }).stdout);
    report(lint, 'lint');
    assert.ok(lint.suppressed.length > 0);
    assert.ok(lint.timelines.some((one: { stuck?: unknown }) => one.stuck !== undefined));
  } finally {
    remove();
  }
});

long(test)('the schema rejects extra, invalid and missing fields', () => {
  const lint = JSON.parse(premortem(['lint', 'examples/master-reboot', '--format', 'json']).stdout);
  assert.throws(() => report({ ...lint, more: 1 }, 'lint'), /"more"/);
  assert.throws(() => report({ ...lint, findings: [{ ...lint.findings[0], severity: 'fatal' }] }, 'lint'), /findings\/0\/severity/);
  const { location: _, ...without } = lint.findings[0];
  assert.throws(() => report({ ...lint, findings: [without] }, 'lint'), /findings\/0 .*"location"/);
});

test('the report of a runbook without a cluster fits the schema', () => {
  const lines = ['ssh worker-1 sudo reboot', 'for node in cp-1 cp-2 cp-3; do ssh "$node" sudo reboot; ./wait.sh "$node"; done'];
  for (const line of lines) {
    const { folder, remove } = folderWith({ 'plan.sh': `${line}\n` });
    const printed = JSON.parse(premortem(['lint', 'plan.sh', '-f', 'json'], { cwd: folder }).stdout);
    remove();
    assert.ok(printed.findings.some(({ mistake, question }) => (mistake ?? question)?.harms));
    report(printed, line);
  }
});

test.run();
