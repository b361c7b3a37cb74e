import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { IMPACT_KINDS, KINDS } from '../../src/model/impacts/kinds.js';

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const filesIn = (folder, suffix) =>
  readdirSync(new URL(`../../${folder}`, import.meta.url), { recursive: true })
    .filter((name) => name.endsWith(suffix))
    .map((name) => `${folder}/${String(name)}`);

test('each impact kind has its own chart letter and rank', () => {
  for (const field of ['letter', 'rank'])
    assert.is(new Set(IMPACT_KINDS.map((kind) => KINDS[kind][field])).size, IMPACT_KINDS.length, field);
});

test('each impact kind has a rule, and rules test only for kinds that exist', () => {
  for (const kind of IMPACT_KINDS) assert.match(read(`rules/outage/${kind}/rule.yaml`), `outage.kind == "${kind}"`);
  for (const file of filesIn('rules', 'rule.yaml'))
    for (const [, kind] of read(file).matchAll(/\b(?:outage|impact)\.kind [!=]= "([^"]*)"/g)) assert.ok(kind in KINDS, `${file}: ${kind}`);
});

// node-not-ready is also the name of a gate, so one match does not make a list of kinds.
test('a schema that enumerates outage kinds lists all of them', () => {
  const schemas = [...filesIn('src/input/read/schema', '.json'), ...filesIn('src/report/schema', '.json')];
  assert.ok(schemas.length > 0);
  for (const file of schemas)
    JSON.parse(read(file), (key, value) => {
      if (key === 'enum' && value.filter((name) => IMPACT_KINDS.includes(name)).length > 1)
        assert.equal(value.toSorted(), IMPACT_KINDS.toSorted(), file);
      return value;
    });
});

test.run();
