import { createHash } from 'node:crypto';
import { suite } from 'uvu';
import type { Report } from '../../src/model/report.js';
import { escape } from '../../src/model/escape.js';
import { html } from '../../src/report/formats/html.js';
import { finding, at, plain, report, timeline } from './build.js';
import { about, reporters } from './formats.js';
import { golden } from './golden.js';
import { attribute, document, type Element, type Page, textOf } from './html.js';
import { clocked, incident, sources } from './incident.js';
import { CONTROL_CHARACTERS, NASTY, nastySources, poison } from './nasty.js';
import * as assert from 'uvu/assert';
import { long } from '../long.js';

const test = suite('html');
const print = (one: Report, from = sources) => reporters.html(one, from, plain(100));
const named = ({ elements }: Page, tag: string) => elements.filter(({ tagName }) => tagName === tag);

/** Attributes that load something or run something, wherever they stand. */
const LOADS = /^(src|srcset|action|formaction|data|poster|background|ping|xlink:href|style|on\w+)$/i;

function harmless(page: Page, name: string): void {
  const allowed = new Set([...document(print(incident)).elements, ...document(print(clocked)).elements].map(({ tagName }) => tagName));
  for (const element of page.elements) {
    assert.ok(allowed.has(element.tagName), `${name}: <${element.tagName}>`);
    for (const { name: key, value } of element.attrs) {
      assert.not.match(key, LOADS, `${name}: ${element.tagName} ${key}`);
      if (key === 'href') assert.match(value, /^#(?:f-[0-9a-f]{16}|plan-\d+)$/, name);
    }
  }
  assert.is(named(page, 'script').length, 1, name);
  assert.is(named(page, 'style').length, 1, name);
}

test('reads like the text report, also without its style and script', () => {
  const { page: _, ...bare } = about;
  golden('lint.html', html(incident, sources, plain(100), bare));
});

test('the page shows the verdict, then the chart, the outages with their source lines, and the mitigations', () => {
  const page = document(print(incident));
  assert.is(textOf(named(page, 'h1')[0]!), 'DO NOT START');
  assert.equal(
    named(page, 'details')
      .filter((one) => attribute(one, 'id') !== undefined)
      .map((one) => [
        attribute(one, 'class'),
        textOf(named({ elements: page.elements.filter((inner) => inner.parentNode === one), texts: [] }, 'summary')[0]!),
      ]),
    [
      [
        'error',
        'error DNS lookups fail on ~15 of 44 nodes, T+9m until kube-proxy is restarted; 2 of 3 lookups at peak outage/dns-resolution',
      ],
      ['warning', 'warning ~15 of 44 nodes may be NotReady, T+1m46s to T+5m outage/node-not-ready'],
      ['warning', 'warning Both CoreDNS replicas run on nodes that this plan reboots dns/replicas-on-control-plane'],
    ],
  );
  harmless(page, 'the incident');
});

test('the chart has a labelled bar for every interval, which links to its finding', () => {
  const page = document(print(incident));
  const bars = named(page, 'a').map((one) => [attribute(one, 'aria-label'), attribute(one, 'href')] as const);
  assert.equal(
    bars.map(([label]) => label),
    [
      'reboot-cp-b: reboot cp-b, T+0s to T+6m',
      'move-dns: evict coredns on cp-a, T+6m to T+9m',
      'restart-dns: restart coredns, T+9m to T+18m',
      'reboot-cp-a: reboot cp-a, T+18m to T+26m',
      '~15 nodes via cp-b: kube-proxy receives no endpoint updates, T+1m until restarted',
      '~15 nodes via cp-b: some DNS lookups fail, T+9m until restarted',
      '~15 nodes via cp-a: kube-proxy receives no endpoint updates, T+18m until restarted',
      'NotReady: ~15 nodes via cp-b: possible only, T+1m46s to T+5m',
    ],
  );
  const ids = new Set(named(page, 'details').map((one) => attribute(one, 'id')));
  for (const [label, href] of bars.slice(4)) assert.ok(ids.has(href!.slice(1)), label);
  const shape = (one: Element) => page.elements.find(({ tagName, parentNode }) => tagName === 'rect' && parentNode === one)!;
  const stale = shape(named(page, 'a')[4]!);
  assert.equal([attribute(stale, 'data-from'), attribute(stale, 'data-endless')], ['60000', '']);
});

test("the Content Security Policy allows only the page's own style and script, by hash", () => {
  const text = print(incident);
  const page = document(text);
  const policy = attribute(named(page, 'meta').find((one) => attribute(one, 'http-equiv') === 'Content-Security-Policy')!, 'content')!;
  const hash = (tag: string) =>
    `'sha256-${createHash('sha256')
      .update(textOf(named(page, tag)[0]!))
      .digest('base64')}'`;
  assert.is(policy, `default-src 'none'; style-src ${hash('style')}; script-src ${hash('script')}; base-uri 'none'; form-action 'none'`);
  assert.not.match(text, /https?:\/\/(?!www\.w3\.org\/)/);
});

test('renders pages for several clusters, for no findings, and for unreadable input', () => {
  const one = finding('a/b', 'x', [{ place: at('a.yaml', '1:1+1'), label: 'y' }], { plan: 'p', cluster: 'c1' });
  const page = document(print(report([one], [timeline({ plan: 'p', cluster: 'c0' }), timeline({ plan: 'p', cluster: 'c1' })])));
  assert.is(textOf(named(page, 'h1')[0]!), 'DO NOT START');
  assert.is(named(page, 'section').length, 2);
  const [nav] = named(page, 'nav');
  assert.is(textOf(nav!).trim().replace(/\s+/g, ' '), 'DO NOT START p on c1');
  const link = named(page, 'a').find((element) => textOf(element) === 'p on c1')!;
  const part = named(page, 'section').find((element) => `#${attribute(element, 'id')}` === attribute(link, 'href'))!;
  assert.match(textOf(part), /^\s*Plan p on c1/);
  assert.match(textOf(named(document(print(report([], [timeline()]))), 'h1')[0]!), /^NO IMPACT PREDICTED/);
  assert.match(textOf(named(document(print(report([], [], { invalid: true }))), 'h1')[0]!), /^NO VERDICT/);
});

long(test)('hostile text is escaped', () => {
  for (const whole of [incident, clocked])
    for (let seed = 0; seed < NASTY.length; seed++) {
      const poisoned: Report = poison(whole, { next: seed, seed });
      const text = print(poisoned, nastySources(seed));
      assert.not.match(text, CONTROL_CHARACTERS);
      const page = document(text);
      harmless(page, `seed ${seed}`);
      const [story] = named(page, 'summary').filter((one) => textOf(one).startsWith('error '));
      assert.ok(textOf(story!).includes(escape(poisoned.findings[0]!.message)), `seed ${seed}`);
    }
});

test.run();
