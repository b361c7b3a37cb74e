import { suite } from 'uvu';
import type { Report } from '../../src/model/report.js';
import { fitToLimit } from '../../src/report/text/size-limit.js';
import { escape } from '../../src/model/escape.js';
import { fenced, inline, inlineHtml } from '../../src/report/text/markdown.js';
import { at, finding, plain, report, timeline } from './build.js';
import { markdown } from '../../src/report/formats/markdown.js';
import { about, reporters } from './formats.js';
import { harmless, render } from './gfm.js';
import { type Page, textOf } from './html.js';
import { incident, sources } from './incident.js';
import { CONTROL_CHARACTERS, NASTY, nastySources, poison, CI_COMMANDS } from './nasty.js';
import * as assert from 'uvu/assert';
import { long } from '../long.js';

const test = suite('markdown');
const print = (one: Report, from = sources) => reporters.markdown(one, from, plain(100));

test('shows the verdict, then the timeline, the collapsed findings and the mitigations', () => {
  const { elements } = render(print(incident));
  const [heading] = elements;
  assert.is(textOf(heading!), 'DO NOT START');
  const order = elements.map(({ tagName }) => tagName).filter((tag) => ['h2', 'pre', 'details', 'table'].includes(tag));
  assert.equal(order, [
    'h2',
    'pre',
    'details',
    'pre',
    'details',
    'pre',
    'details',
    'pre',
    'table',
    'details',
    'pre',
    'details',
    'pre',
    'details',
    'pre',
  ]);
  const summaries = elements.filter(({ tagName }) => tagName === 'summary').map(textOf);
  assert.equal(summaries.slice(0, 3), [
    'error: DNS lookups fail on ~15 of 44 nodes, T+9m until kube-proxy is restarted; 2 of 3 lookups at peak outage/dns-resolution',
    'warning: ~15 of 44 nodes may be NotReady, T+1m46s to T+5m outage/node-not-ready',
    'warning: Both CoreDNS replicas run on nodes that this plan reboots dns/replicas-on-control-plane',
  ]);
  harmless(render(print(incident)), 'the incident');
});

long(test)('hostile text makes no element, no link, no mention, and is shown as it is', () => {
  const tags = (page: Page) =>
    page.elements.map(({ tagName }) => tagName).filter((tag) => !['p', 'span', 'ul', 'ol', 'li', 'code'].includes(tag));
  const shape = tags(render(print(incident)));
  for (let seed = 0; seed < NASTY.length; seed++) {
    const poisoned: Report = poison(incident, { next: seed, seed });
    const text = print(poisoned, nastySources(seed));
    assert.not.match(text, CONTROL_CHARACTERS);
    assert.not.match(text, CI_COMMANDS);
    const page = render(text);
    harmless(page, `seed ${seed}`);
    assert.equal(
      tags(page).filter((tag) => tag === 'details' || tag === 'summary'),
      shape.filter((tag) => tag === 'details' || tag === 'summary'),
    );
    const [summary] = page.elements.filter(({ tagName }) => tagName === 'summary').map(textOf);
    const message = escape(poisoned.findings[0]!.message).trim();
    assert.ok(summary!.startsWith(`error: ${message.slice(0, 300)}`.trimEnd()), `${summary} ${message}`);
  }
});

test('each hostile string is escaped in a paragraph, heading, list, table and summary', () => {
  for (const word of NASTY) {
    const shown = escape(word).trim();
    const one = inline(word, 1000);
    const page = render(`${one}\n\n## ${one}\n\n- ${one}\n\n| a |\n|---|\n| ${one} |\n\n**${one.replace(/^\s*$/, 'x')}**\n`);
    harmless(page, word);
    for (const tag of ['h2', 'li', 'td'])
      assert.is(textOf(page.elements.find(({ tagName }) => tagName === tag)!).trim(), shown, `${tag} ${word}`);
    const html = render(`<details>\n<summary>${inlineHtml(word, 1000)}</summary>\n\nx\n\n</details>\n`);
    harmless(html, word);
    assert.is(textOf(html.elements.find(({ tagName }) => tagName === 'summary')!), shown, word);
    const code = render(fenced(`a\n${shown}\nb\n`, 1000));
    assert.equal(
      code.elements.map(({ tagName }) => tagName),
      ['pre', 'code'],
      word,
    );
    assert.is(textOf(code.elements[0]!), `a\n${shown}\nb\n`);
  }
});

test('a code fence is longer than any run of backticks inside it', () => {
  const nested = '```\n````\nx';
  assert.is(textOf(render(fenced(nested, 1000)).elements[0]!), `${nested}\n`);
  assert.match(fenced('a\n'.repeat(100), 20), /^```text\n(a\n){10}\.\.\. 90 more lines\n```$/);
});

long(test)('the output stays below 60,000 characters and says what was cut', () => {
  const many = Array.from({ length: 3000 }, (_, i) =>
    finding('a/b', `finding ${i} ${'long '.repeat(i % 50)}`, [{ place: at('a.yaml', `${i + 1}:1+1`), label: `label ${i}` }], {
      severity: i < 2990 ? 'warning' : 'error',
      remediation: 'do something about it',
    }),
  );
  const text = print(report(many));
  assert.ok(text.length < 60_000, `${text.length}`);
  assert.ok(text.length > 40_000, `${text.length}`);
  assert.match(
    text,
    /\*\*Cut to fit\*\*: \d+ findings shortened to the heading, \d+ parts of lowest severity omitted; `premortem lint` prints all\./,
  );
  // The most severe findings are printed in full, wherever they were in the list.
  for (let i = 2990; i < 3000; i++) assert.match(text, new RegExp(`<b>error</b>: finding ${i} `));
  harmless(render(text), 'many');
  const roomy = markdown(report(many), sources, plain(100), { ...about, room: 200_000 });
  assert.ok(roomy.length > 190_000 && roomy.length < 200_000, `${roomy.length}`);
  const endless = 'x`<&|'.repeat(40_000);
  const huge: Report = poison(incident, { next: 0 });
  const lengthy = {
    ...huge,
    timelines: huge.timelines.map((one) => ({
      ...one,
      plan: endless,
      cluster: endless,
      impacts: one.impacts.map((each) => ({ ...each, target: endless })),
    })),
  };
  assert.ok(print(lengthy).length < 60_000);
  const textOfCluster = (i: number) => (i < 3 ? endless : endless.slice(0, 2000));
  const fleet = report(
    Array.from({ length: 500 }, (_, i) =>
      finding('a/b', textOfCluster(i), [{ place: at('a.yaml', '1:1+1'), label: textOfCluster(i) }], { plan: 'p', cluster: `c${i}` }),
    ),
    Array.from({ length: 500 }, (_, i) => timeline({ plan: 'p', cluster: `c${i}` })),
  );
  const whole = print(fleet);
  assert.ok(whole.length < 60_000, `${whole.length}`);
  assert.match(whole, /^<!-- premortem -->\n## DO NOT START\n\n.* 500 of 500 plans have this verdict/);
});

test('to fit the limit, sections are shortened before they are dropped', () => {
  const piece = (rank: number, length: number, short?: number) => ({
    rank,
    full: 'x'.repeat(length),
    ...(short !== undefined && { short: 'y'.repeat(short) }),
  });
  assert.equal(fitToLimit([piece(0, 10), piece(1, 10)], 100), { text: `${'x'.repeat(10)}\n\n${'x'.repeat(10)}`, shortened: 0, dropped: 0 });
  assert.equal(fitToLimit([piece(1, 50, 5), piece(0, 50, 5)], 70), { text: `yyyyy\n\n${'x'.repeat(50)}`, shortened: 1, dropped: 0 });
  assert.equal(fitToLimit([piece(2, 50), piece(0, 50)], 70), { text: 'x'.repeat(50), shortened: 0, dropped: 1 });
});

test.run();
