/** For every rule that can be an error, following each alternative of its fix removes or lowers the finding. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { describe } from '../../../../src/engine/judge/rule/describe.js';
import { catalogueRules } from '../rules.js';
import { caseText, type FixCase, type FixCases } from './case.js';
import { CONNECTIONS } from './connections.js';
import { CONTROL_PLANE } from './control-plane.js';
import { edited, lint, oneLine } from './lint.js';
import { OUTAGES } from './outages.js';
import { UPGRADES } from './upgrades.js';
import { WORKLOADS } from './workloads.js';

const CASES: FixCases = { ...CONNECTIONS, ...CONTROL_PLANE, ...OUTAGES, ...UPGRADES, ...WORKLOADS };
const RULES = catalogueRules.filter((rule) => !['warning', 'info'].includes(describe(rule).grade));

const patternOf = (quote: string) => new RegExp(quote.replaceAll(/[$()*+.?[\]|]/g, '\\$&').replaceAll(' \\.\\.\\. ', '.*?'), 'gi');

/** An alternative ends with its sentence, at a semicolon or at the word "or". */
function unquotedAlternatives(fix: string, cases: readonly FixCase[]): string[] {
  const quoted = cases.flatMap(({ quote }) => [...fix.matchAll(patternOf(quote))]);
  const alternatives = [...fix.matchAll(/(.+?)(?:[.;] |,? or,? (?!later)|$)/g)];
  return alternatives
    .filter((one) => !quoted.some(({ index, 0: words }) => index < one.index + one[1].length && one.index < index + words.length))
    .map((one) => one[1]);
}

test('exactly the rules that can be an error have cases', () => {
  assert.equal(Object.keys(CASES).sort(), RULES.map(({ id }) => id).sort());
});

test('a new alternative without a case is found', () => {
  const cases = [{ quote: 'Upgrade', given: [], edits: [] }];
  assert.equal(unquotedAlternatives('Upgrade to 1.2 or later, or wait. Reboot.', cases), ['wait', 'Reboot.']);
});

for (const rule of RULES) {
  const cases = CASES[rule.id] ?? [];
  const originals = new Map<string, ReturnType<typeof lint>>();

  test(`${rule.id}: every alternative has a case or an exemption`, () => {
    const fix = oneLine(rule.fixItems?.map(({ say }) => say).join(' ') ?? rule.fix);
    const missing = unquotedAlternatives(fix, cases);
    assert.ok(missing.length === 0, `no case quotes: ${missing.join(' | ')}`);
    for (const { quote, exemption } of cases) if (exemption) assert.match(fix, patternOf(quote));
  });

  for (const { quote, given, edits, onlyReduces } of cases.filter(({ exemption }) => !exemption))
    test(`${rule.id}: ${quote}`, () => {
      const text = edited(caseText(`${rule.id}/bad`), given);
      const original = originals.get(text) ?? lint(rule, text);
      originals.set(text, original);
      assert.match(original.advice, patternOf(quote), `the advice is "${original.advice}"`);
      const followed = lint(rule, edited(text, edits));
      const isReduced = onlyReduces && followed.rank === original.rank && followed.harm < original.harm;
      assert.ok(followed.rank < original.rank || isReduced, `what remains is ${followed.messages}`);
      assert.ok(!followed.stuck || (isReduced && original.stuck), `the plan no longer ends: ${followed.stuck}`);
    });
}

test.run();
