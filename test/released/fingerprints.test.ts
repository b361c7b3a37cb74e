/** Released fingerprints and baselines hold however messages are worded. If this fails, read docs/development/recipes.md. */
import { readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { compareWithBaseline, entryOf } from '../../src/engine/policy/baseline.js';
import { pair } from '../../src/report/compare/pairs.js';
import { loadRules } from '../../src/engine/judge/rule/load.js';
import type { Relation } from '../../src/engine/judge/relation.js';
import type { Rule } from '../../src/engine/judge/rule/rule.js';
import type { Report } from '../../src/model/report.js';
import { parseInput } from '../../src/input/read/parse.js';
import { fnv1a } from '../../src/model/fnv1a.js';
import { fingerprints } from '../../src/engine/judge/findings/fingerprint.js';
import { root } from '../cli/premortem.js';
import { FROZEN, readProjectFile } from './frozen.js';

const test = suite('released fingerprints');

const { rules } = loadRules(
  readdirSync(join(root, 'rules'), { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'))
    .filter((name) => name.endsWith('/rule.yaml'))
    .map((name) => ({ id: name.replace('/rule.yaml', ''), file: name, text: readProjectFile(`rules/${name}`) })),
);

/** Drops every name, adds a new one, differs on each call and sorts arbitrarily. */
let calls = 0;
const scramble = () => `object-${fnv1a(String(calls++))} is affected`;

function reportOf(files: readonly string[], applied: readonly Rule[]) {
  const inputs = files.map((file) => parseInput({ file, text: readProjectFile(file) }));
  return check(inputs, applied, { changes: false, ...(files.length > 1 && { inventory: files.slice(1) }) }).report;
}

function scrambledReportOf(files: readonly string[]): Report {
  const report = reportOf(
    files,
    rules.map((rule) => ({ ...rule, say: scramble })),
  );
  const findings = report.findings.map((finding) => ({
    ...finding,
    message: scramble(),
    ...(finding.missing && { missing: { ...finding.missing, fact: scramble() } }),
  }));
  return { ...report, findings };
}

test('every bundled rule has an identity', () => {
  assert.equal(
    rules.filter((rule) => !rule.identity).map((rule) => rule.id),
    [],
  );
});

for (const { files, entries } of FROZEN)
  test(`${files[0]} keeps its fingerprints and its baseline with scrambled messages`, () => {
    const { findings, timelines } = scrambledReportOf(files);
    const named = fingerprints(findings).map((name, index) => ({ name, finding: findings[index]! }));
    const released = entries.map(({ rule, fingerprint, likeness }) => {
      const found = named.find(({ name }) => name === fingerprint);
      assert.ok(found, `${rule} ${fingerprint} is no longer reported`);
      assert.is(entryOf(found, timelines).likeness, likeness, `the likeness of ${rule} ${fingerprint} changed`);
      return found;
    });
    const compared = compareWithBaseline(released, { file: 'baseline.json', findings: entries }, timelines);
    assert.is(compared.length, released.length);
    assert.equal(
      compared.flatMap(({ finding, worse }) => worse.map((how) => `${finding.rule}: ${how}`)),
      [],
    );
  });

const EXAMPLE = ['test/released/master-reboot/plan.yaml', 'test/released/master-reboot/inventory.yaml'];

test('diff matches findings whose messages were reworded', () => {
  const side = ({ findings, timelines }: Report) => ({ found: findings.map((finding) => ({ finding })), timelines });
  const { both, gone, fresh } = pair(side(reportOf(EXAMPLE, rules)), side(scrambledReportOf(EXAMPLE)), new Map());
  assert.ok(both.length > 5);
  assert.equal([gone, fresh], [[], []]);
});

function customRule(fields: object) {
  const text = JSON.stringify({ severity: 'warning', confidence: 'high', why: 'w', fix: 'f', sources: ['s'], ...fields });
  return loadRules([{ id: 'team/custom', file: 'rule.yaml', text }]).rules[0]!;
}

const findingsOf = (files: readonly string[], rule: Rule) => reportOf(files, [rule]).findings.filter((one) => one.rule === rule.id);

const withScrambledField = (relation: Relation, field: string): Relation => ({
  ...relation,
  rows: (world) => relation.rows(world).map((row) => ({ ...row, values: { ...row.values, [field]: scramble() } })),
});

for (const [relation, field, when, folder, released] of [
  ['gate', 'why', 'row.never', 'plan/gate-never-holds', '361548fe96d75d60'],
  ['halt', 'why', 'true', 'plan/step-never-ends', 'e13bf851582e1401'],
  ['outage', 'target', 'row.kind == "workload-no-majority"', 'outage/workload-no-majority', 'b738f163b6e44ef4'],
] as const)
  test(`a custom rule without an identity keeps its fingerprint when ${relation}.${field} is reworded`, () => {
    const rule = customRule({ for: { row: relation }, when, say: `tell on-call: {{row.${field}}}` });
    const reworded = { ...rule, for: [{ name: 'row', relation: withScrambledField(rule.for[0]!.relation, field) }] };
    const findings = findingsOf([`rules/${folder}/bad.yaml`], reworded);
    assert.match(findings[0]!.message, /object-/);
    assert.equal(fingerprints(findings), [released]);
  });

test('matches with the same identity are merged, and the message counts the others', () => {
  const rule = customRule({ for: { stop: 'stop' }, say: '{{stop.node}} stops', identity: 'plan' });
  assert.equal(
    findingsOf(EXAMPLE, rule).map(({ message }) => message),
    ['master-3 stops (and 2 more like it)'],
  );
});

test.run();
