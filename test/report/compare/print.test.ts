/** Comparisons as text, Markdown and JSON: escaping of user text, and the size limit of a comment. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Difference } from '../../../src/report/compare/difference.js';
import { differenceGithub } from '../../../src/report/compare/difference-github.js';
import { differenceJson } from '../../../src/report/compare/difference-json.js';
import { differenceMarkdown, differenceText, type Shown } from '../../../src/report/compare/print.js';
import type { Report } from '../../../src/model/report.js';
import { harmless, render } from '../gfm.js';
import { textOf } from '../html.js';
import { incident, sources } from '../incident.js';
import { CONTROL_CHARACTERS, NASTY, nastySources, poison, CI_COMMANDS } from '../nasty.js';

const test = suite('compare/print');

/** A difference that lists every finding of a report as new, worse, better and gone. */
const all = ({ findings, timelines: [timeline] }: Report, word: string): Difference => ({
  plan: timeline!.plan,
  cluster: timeline!.cluster,
  changes: [`moves ${word} to the end`, word],
  fresh: findings,
  gone: findings,
  worse: findings.map((one) => ({ before: one, after: one, how: [word] })),
  better: findings.map((one) => ({ before: one, after: one, how: [word] })),
  accepted: findings.map((one) => ({
    after: one,
    how: [word],
    known: false,
    suppression: { by: 'comment', rules: [one.rule], reason: word, owner: word, place: one.evidence[0].place },
  })),
  open: findings,
  lost: findings,
  same: 3,
});
const bothSides = (report: Report, from = sources, word = 'x'): Shown => {
  const side = {
    report,
    sources: from,
    unread: new Map([
      [word, undefined],
      [`${word}.yaml`, word],
    ]),
  };
  return { before: side, after: side, failing: report.findings, remarks: [word] };
};

test('user text cannot inject terminal escapes, workflow commands or markup', () => {
  for (let seed = 0; seed < NASTY.length; seed++) {
    const report: Report = poison(incident, { next: seed, seed });
    const shown = bothSides(report, nastySources(seed), NASTY[seed]!);
    const word = NASTY[seed]!;
    const differences = [all(report, word), { ...all(report, word), plan: word, cluster: word }];
    for (const print of [differenceText, differenceMarkdown, differenceJson]) {
      const text = print(differences, shown);
      assert.not.match(text, CONTROL_CHARACTERS, `${print.name} ${seed}`);
      assert.not.match(text, CI_COMMANDS, `${print.name} ${seed}`);
    }
    // A runner executes commands at the start of a line, so only our annotations may begin one.
    for (const one of differenceGithub(differences, shown).split('\n'))
      assert.ok(!/^\s*::|##\[|##vso|##teamcity/i.test(one) || /^::(error|warning|notice) file=[^:]*,title=[^:]*::/.test(one), one);
    harmless(render(differenceMarkdown(differences, shown)), `seed ${seed}`);
    assert.is(JSON.parse(differenceJson(differences, shown)).differences[1].plan, word);
  }
});

test('a comment stays below 60,000 characters, puts regressions first and mentions omissions', () => {
  const shown = bothSides(incident);
  const one = all(incident, 'x');
  const long = '&<@'.repeat(100_000);
  const better: Difference = { ...one, plan: 'mended', fresh: [], worse: [], accepted: [], open: [] };
  for (const differences of [
    [{ ...one, plan: long, changes: [long, long], fresh: Array.from({ length: 500 }, () => ({ ...one.fresh[0]!, message: long })) }],
    [...Array.from({ length: 300 }, (_, i) => ({ ...better, cluster: `c${i}` })), one],
    [{ ...one, cluster: '\u0301'.repeat(200_000), changes: ['a\u0301'.repeat(200_000)] }],
  ]) {
    const text = differenceMarkdown(differences, shown);
    assert.ok(text.length < 60_000, `${text.length}`);
    const page = render(text);
    harmless(page, 'long');
    const [first] = page.elements.filter(({ tagName }) => tagName === 'strong').map(textOf);
    assert.ok(first !== undefined, 'something is said of a plan');
    assert.match(text, /error/, 'and of what is worst');
  }
  const many = differenceMarkdown([...Array.from({ length: 300 }, (_, i) => ({ ...better, cluster: `c${i}` })), one], shown);
  assert.match(many, /\d+ plans shortened, \d+ plans omitted: run premortem diff for the full report\.\n$/);
  assert.not.match(differenceMarkdown([one], shown), /for the full report/);
});

test('diff summarizes in one sentence the many plans that a change does not affect', () => {
  const quiet = (plan: string): Difference => ({
    plan,
    cluster: 'a',
    changes: ['renames x to y'],
    fresh: [],
    gone: [],
    worse: [],
    better: [],
    accepted: [],
    open: [],
    lost: [],
    same: 1,
  });
  const shown = { ...bothSides(incident), failing: [], remarks: [] };
  const few = differenceText(['p', 'q', 'r'].map(quiet), shown);
  assert.match(few, /^p on a: renames x to y: no prediction changes$/m);
  for (const print of [differenceText, differenceMarkdown]) {
    const many = print(['p', 'q', 'r', 's', 't'].map(quiet), shown);
    assert.match(many, /^The changes to p on a, q on a, r on a and 2 more do not affect any prediction\.$/m);
    assert.not.match(many, /renames/);
  }
});

test.run();
