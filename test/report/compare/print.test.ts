/** Comparisons as text, Markdown and JSON: escaping of user text, and the size limit of a comment. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Difference } from '../../../src/report/compare/difference.js';
import { differenceGithub } from '../../../src/report/compare/difference-github.js';
import { differenceJson } from '../../../src/report/compare/difference-json.js';
import { differenceMarkdown } from '../../../src/report/compare/comment.js';
import { differenceText, type Shown } from '../../../src/report/compare/print.js';
import type { Report } from '../../../src/model/report.js';
import { harmless, render } from '../gfm.js';
import { textOf } from '../html.js';
import { incident, sources } from '../incident.js';
import { CONTROL_CHARACTERS, NASTY, nastySources, poison, CI_COMMANDS } from '../nasty.js';
import { long } from '../../long.js';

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
  return { before: side, after: side, status: 1, ruleProblems: [], failing: report.findings, remarks: [word] };
};

long(test)('user text cannot inject terminal escapes, workflow commands or markup', () => {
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

test('a comment stays below 15,000 characters, puts regressions first and mentions omissions', () => {
  const shown = bothSides(incident);
  const one = all(incident, 'x');
  const lengthy = '&<@'.repeat(100_000);
  const better: Difference = { ...one, plan: 'mended', fresh: [], worse: [], accepted: [], open: [] };
  for (const differences of [
    [
      {
        ...one,
        plan: lengthy,
        changes: [lengthy, lengthy],
        fresh: Array.from({ length: 500 }, () => ({ ...one.fresh[0]!, message: lengthy })),
      },
    ],
    [...Array.from({ length: 300 }, (_, i) => ({ ...better, cluster: `c${i}` })), one],
    [{ ...one, cluster: '\u0301'.repeat(200_000), changes: ['a\u0301'.repeat(200_000)] }],
  ]) {
    const text = differenceMarkdown(differences, shown);
    assert.ok(text.length < 15_000, `${text.length}`);
    const page = render(text);
    harmless(page, 'long');
    const [first] = page.elements.filter(({ tagName }) => tagName === 'strong').map(textOf);
    assert.ok(first !== undefined, 'something is said of a plan');
    assert.match(text, /error/, 'and of what is worst');
  }
  const many = differenceMarkdown([...Array.from({ length: 300 }, (_, i) => ({ ...better, cluster: `c${i}` })), one], shown);
  assert.match(many, /Of these, \d+ shortened and \d+ left out: /);
  assert.not.match(differenceMarkdown([one], shown), /left out/);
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
  const shown = { ...bothSides(incident), status: 0, failing: [], remarks: [] };
  const few = differenceText(['p', 'q', 'r'].map(quiet), shown);
  assert.match(few, /^p on a: renames x to y: no prediction changes$/m);
  for (const print of [differenceText, differenceMarkdown]) {
    const many = print(['p', 'q', 'r', 's', 't'].map(quiet), shown);
    assert.match(many, /^The changes to p on a, q on a, r on a and 2 more do not affect any prediction\.$/m);
    assert.not.match(many, /renames/);
  }
});

/** What a reader sees before opening any block. */
const inView = (comment: string): string[] =>
  render(comment.split('<details>')[0]!)
    .elements.filter(({ tagName }) => ['h3', 'li', 'p'].includes(tagName))
    .map(textOf);

const NOTHING = { changes: [], fresh: [], gone: [], worse: [], better: [], accepted: [], open: [], lost: [], same: 0 };
const readable = { report: { ...incident, findings: [], timelines: [] }, sources, unread: new Map() };
const PASSED: Shown = { before: readable, after: readable, status: 0, ruleProblems: [], failing: [], remarks: [] };
const finding = (rule: string, severity: string, message: string, cluster = 'prod') => ({
  rule,
  severity,
  message,
  cluster,
  evidence: incident.findings[0]!.evidence,
});

test('each rule that fails a large change is in view, and nothing else', () => {
  const common = Array.from({ length: 400 }, (_, i) => finding('a/common', 'error', `fault ${i % 200}`, `c${i}`));
  const failing = [...common, ...Array.from({ length: 9 }, (_, i) => finding(`b/rare${i}`, 'error', 'a rare fault'))];
  const differences = [finding('c/mild', 'warning', 'a mild fault'), ...failing].map((one) => ({ ...NOTHING, fresh: [one] }));
  const lines = inView(differenceMarkdown(differences, { ...PASSED, status: 1, failing }));
  assert.is(lines[0], 'THIS CHANGE FAILS: fault 0 (and 408 more findings).');
  assert.match(lines[1]!, /^New error: fault 0 \(c0 and c200; .*; a\/common\)$/);
  for (const { rule } of failing) assert.match(lines.join(), rule);
  assert.equal([lines.length, lines.join().includes('mild')], [8, false]);
});

test('a missing fact that fails a change is named as the cause', () => {
  const failing = [finding('input/unknown', 'info', 'the kubelet version is unknown')];
  const lines = inView(differenceMarkdown([{ ...NOTHING, fresh: failing }], { ...PASSED, status: 1, failing }));
  assert.match(lines[1]!, 'New note: the kubelet version is unknown');
});

test('a doubt that fails a change is not called an error', () => {
  const doubt = { ...finding('input/unjudged', 'error', 'an edit was not judged'), doubt: {}, isRaised: true };
  const linesOf = (...failing: object[]) => inView(differenceMarkdown([{ ...NOTHING, fresh: failing }], { ...PASSED, status: 1, failing }));
  assert.is(linesOf(doubt)[0], 'THIS CHANGE FAILS: an edit was not judged.');
  assert.match(linesOf(doubt).slice(1).join('\n'), /^Questions for the reviewer:\nNew doubt: an edit was not judged/);
  assert.is(linesOf(doubt, finding('a/b', 'warning', 'a fault'))[0], 'THIS CHANGE FAILS: a fault (and 1 more finding).');
});

test('the effect of the merge is in view, and a long one begins there', () => {
  const commentOn = (count: number) => {
    const objects = ['delete', 'restart'].flatMap((action) =>
      Array.from({ length: count }, (_, i) => ({ action, object: `Deployment shop/${action}-${i}`, details: ['detail '.repeat(30)] })),
    );
    return differenceMarkdown([], { ...PASSED, effects: [{ cluster: 'prod', objects }] });
  };
  assert.is(inView(commentOn(1))[1], 'Effect of the merge on prod: 1 deleted, 1 restarted');
  assert.match(inView(commentOn(1))[3], /^restart Deployment shop\/restart-0: detail/);
  assert.not.match(commentOn(1), '<details>');
  assert.match(inView(commentOn(8))[2], /^delete Deployment shop\/delete-0/);
  assert.match(commentOn(8).split('<details>')[1], 'restart-7');
});

test('a pass names its warnings, accepted findings and limits', () => {
  const after = finding('a/b', 'error', 'an intended fault');
  const accepted = [{ after, how: [], known: false, suppression: { by: 'comment', reason: 'by hand', place: after.evidence[0].place } }];
  const differences = [{ ...NOTHING, accepted, fresh: [finding('c/d', 'warning', 'a mild fault')] }];
  const lines = inView(differenceMarkdown(differences, { ...PASSED, unjudged: [{ file: 'a.yaml', reason: 'encrypted' }] }));
  assert.is(
    lines[0],
    'THIS CHANGE PASSES, but it introduces 1 warning, has 1 accepted finding and was not judged in full. Most important: a mild fault.',
  );
  assert.match(lines[1]!, /^Accepted error: an intended fault.*by hand/);
  assert.match(lines[2]!, /^New warning: a mild fault/);
  assert.is(inView(differenceMarkdown([], PASSED))[0], 'THIS CHANGE PASSES: it adds no error or warning.');
});

test('exit status 2 is explained, even if the change reaches no cluster', () => {
  const ruleProblems = [{ rule: 'own/rule', message: 'say is missing', location: { file: 'rule.yaml', line: 1, column: 1 } }];
  const shown = { ...PASSED, status: 2, ruleProblems, reachesNoCluster: true };
  const headline = 'NO VERDICT: the check fails, because rule.yaml cannot be used.';
  assert.equal(inView(differenceMarkdown([], shown)).slice(0, 2), [headline, 'Invalid rule: say is missing (rule.yaml:1:1; own/rule)']);
  for (const print of [differenceText, differenceGithub]) assert.match(print([], shown), headline);
});

test.run();
