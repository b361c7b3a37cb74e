/**
 * Replays published incidents. Each `examples/<name>/` has an inventory, the plan as it was executed, and the observed facts. The
 * prediction from the first two is compared with the third: a predicted fact must stay predicted, a known miss must be updated once it is
 * predicted, and exactly the listed rules must report findings. `UPDATE_GOLDEN=1` rewrites the list of rules.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { decideRun } from '../../src/engine/policy/outcome.js';
import type { Report } from '../../src/model/report.js';
import { parseInput } from '../../src/input/read/parse.js';
import { compare, describeExpected } from './compare.js';
import { observed } from './observed.js';
import { catalogueRules as rules } from '../engine/judge/rules.js';

const root = fileURLToPath(new URL('../..', import.meta.url));
const names = readdirSync(join(root, 'examples'))
  .filter((name) => existsSync(join(root, 'examples', name, 'observed.yaml')))
  .sort();
const model = readFileSync(join(root, 'docs/development/lab.md'), 'utf8');

function replay(name: string): Report {
  const parsed = ['inventory.yaml', 'plan.yaml'].map((file) =>
    parseInput({ file, text: readFileSync(join(root, 'examples', name, file), 'utf8') }),
  );
  return check(parsed, rules).report;
}

/** Its connections are reset for a second, which is only a note. */
const KNOWN_FALSE_PASSES = ['capa-5475'];
const ONLY_WARNINGS = ['capa-6254', 'etcd-operator-1663', 'kubernetes-65954'];

const table: string[] = [];
const COLUMN = 58;
const test = suite('published incidents');

test('there are at least eight incidents, and the docs give the right counts of predicted facts', () => {
  assert.ok(names.length >= 8);
  const sum = { reached: 0, facts: 0 };
  for (const name of names) {
    const { facts } = observed(join(root, 'examples', name, 'observed.yaml')).spec;
    const reached = facts.filter(({ miss }) => miss === undefined).length;
    sum.reached += reached;
    sum.facts += facts.length;
    const row = model.split('\n').find((line) => line.startsWith(`| [${name}](../../examples/${name}) |`));
    assert.ok(row, `docs/development/lab.md has no row for ${name}`);
    assert.match(row, new RegExp(`\\| ${reached} of ${facts.length} \\|$`), `${name}: ${reached} of ${facts.length}`);
    assert.ok(existsSync(join(root, 'examples', name, 'README.md')), name);
  }
  const totals = `${sum.reached} of ${sum.facts} observed facts of ${names.length} published incidents`;
  assert.ok(model.includes(totals), `docs/development/lab.md must say: ${totals}`);
});

for (const name of names) {
  const file = join(root, 'examples', name, 'observed.yaml');
  const { metadata, spec } = observed(file);
  const report = replay(name);

  test(`${name}: is valid and has exactly one plan and one cluster`, () => {
    assert.is(metadata.name, name);
    assert.equal(
      report.findings
        .filter(({ rule }) => rule.startsWith('input/') && !['input/unknown', 'input/assumed-graceful'].includes(rule))
        .map(({ message }) => message),
      [],
    );
    assert.is(report.timelines.length, 1);
  });

  test(`${name}: fails under review-first, unless it is a known false pass`, () => {
    const statusUnder = (threshold) => decideRun(report, { thresholdsAt: () => [threshold] }).status;
    assert.is(statusUnder('review-first'), Number(!KNOWN_FALSE_PASSES.includes(name)));
    assert.is(statusUnder('error'), Number(![...KNOWN_FALSE_PASSES, ...ONLY_WARNINGS].includes(name)));
  });

  table.push('', name.toUpperCase(), `         ${'observed'.padEnd(COLUMN)} | predicted`);
  for (const { what, expect, miss } of spec.facts) {
    const verdict = compare(expect, report);
    const outcome = miss === undefined ? (verdict.reached ? 'reached' : 'LOST') : verdict.reached ? 'GAINED' : 'missed';
    table.push(
      `${outcome.padEnd(8)} ${what}`,
      `         ${describeExpected(expect).padEnd(COLUMN)} | ${verdict.predicted}`,
      ...(miss === undefined ? [] : [`         ${miss}`]),
    );
    test(`${name}: ${what}`, () => {
      if (miss === undefined) assert.ok(verdict.reached, `observed: ${describeExpected(expect)}; predicted: ${verdict.predicted}`);
      else assert.not(verdict.reached, `no miss any more: predicted ${verdict.predicted}`);
    });
  }

  test(`${name}: exactly the expected rules report warnings or errors`, () => {
    const spoke = [...new Set(report.findings.filter(({ severity }) => severity !== 'info').map(({ rule }) => rule))].sort();
    if (process.env['UPDATE_GOLDEN'] === '1') {
      const text = readFileSync(file, 'utf8');
      writeFileSync(file, text.replace(/^ {2}rules: \[[^\]]*\]/m, `  rules: [${spoke.join(', ')}]`));
    } else assert.equal(spoke, [...spec.rules].sort());
  });
}

test("a fact described by keywords counts as predicted if an impact's fields or causes contain one", () => {
  const reached = (more: object, event = 'etcd loses cp-1') => {
    const impact = {
      kind: 'api-unavailable',
      class: {},
      from: 0,
      to: 1,
      share: 1,
      fraction: 1,
      certainty: 'likely',
      cause: [{ event }],
      ...more,
    };
    const report = { timelines: [{ impacts: [impact], steps: [] }], findings: [] } as unknown as Report;
    return compare({ kind: 'api-unavailable', tells: ['requests', '429'] }, report).reached;
  };
  assert.equal([reached({}), reached({ cutRequests: 12 }), reached({}, 'the API answers 429')], [false, true, true]);
});

test('prints the table of predictions and observations, including misses', () => {
  process.stdout.write(`\n${table.join('\n')}\n`);
  assert.ok(table.length > names.length);
});

test.run();
