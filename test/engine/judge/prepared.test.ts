import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readInputs } from '../../../src/check.js';
import { judge } from '../../../src/engine/judge/judge.js';
import { prepare } from '../../../src/engine/judge/rule/prepare.js';
import { loadPrepared } from '../../../src/engine/judge/rule/prepared.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { simulationWork } from '../../../src/advice/mitigations/simulate.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { catalogueRules as rules, catalogueTexts as texts, folder } from './rules.js';
import { long } from '../../long.js';

const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => name.split(sep).join('/'));

const prepared = suite('judge/prepared');

long(prepared)('a precompiled rule reports the same findings as its source', () => {
  const { prepared: made, problems } = prepare(texts);
  assert.equal(problems, []);
  const bigint = (_: string, value: unknown) => (typeof value === 'bigint' ? { bigint: String(value) } : value);
  const back = (_: string, value: unknown) =>
    typeof value === 'object' && value !== null && 'bigint' in value ? BigInt(String(value.bigint)) : value;
  const fromData = loadPrepared(JSON.parse(JSON.stringify(made, bigint), back));
  assert.equal(
    fromData.map(({ id }) => id),
    rules.map(({ id }) => id),
  );
  let findings = 0;
  for (const name of names.filter((one) => /\/(bad|good)[-\w]*\.yaml$/.test(one))) {
    const { pairs } = readInputs([parseInput({ file: name, text: readFileSync(join(folder, name), 'utf8') })]);
    for (const { inventory, plan } of pairs) {
      const world = { inventory, plan, timeline: runToCompletion(simulationWork(inventory, plan, { runs: 1, changes: false })) };
      const own = (all: typeof rules) => all.filter(({ id }) => name.startsWith(`${id}/`));
      const found = judge(own(fromData), world);
      assert.equal(found, judge(own(rules), world), name);
      findings += found.findings.length;
    }
  }
  assert.ok(findings > 100);
});

prepared('a rule that does not load is a problem at its own line', () => {
  const { prepared: made, problems } = prepare([{ id: 'a/b', file: 'rules/a/b/rule.yaml', text: 'severity: error\nwen: true\n' }]);
  assert.equal(made.rules, []);
  assert.is(problems.find(({ message }) => message.includes('wen'))?.location.line, 2);
});

prepared.run();
