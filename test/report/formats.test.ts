import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Finding } from '../../src/model/finding.js';
import { fnv1a } from '../../src/model/fnv1a.js';
import { fingerprints } from '../../src/engine/judge/findings/fingerprint.js';
import { isFormat } from '../../src/report/reporters.js';
import { reporters } from './formats.js';
import { timelineText } from '../../src/report/simulation/timeline.js';
import { at, finding, impact, plain, report, sourcesOf, timeline } from './build.js';

const test = suite('formats');
const folder = fileURLToPath(new URL('../../src/report/', import.meta.url));
const sources = sourcesOf({});

test('every reporter file is registered under its file name', () => {
  const files = readdirSync(`${folder}formats`).filter((file) => file.endsWith('.ts'));
  const written = files
    .filter((file) => /^export const \w+: (Full)?Reporter\b/m.test(readFileSync(`${folder}formats/${file}`, 'utf8')))
    .map((file) => file.slice(0, -3));
  assert.ok(written.length >= 3);
  assert.equal(Object.keys(reporters).sort(), written.sort());
  assert.ok(isFormat('json'));
  assert.not.ok(isFormat('toString'));
});

test('no module in report/ uses the file system, the clock or random numbers', () => {
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts')))
    assert.not.match(readFileSync(folder + file, 'utf8'), /from 'node:|\bprocess\.|\bconsole\.|\bnew Date|Date\.now|Math\.random/, file);
});

test('the hash is FNV-1a of 64 bits', () => {
  // Test vectors of draft-eastlake-fnv.
  assert.is(fnv1a(''), 'cbf29ce484222325');
  assert.is(fnv1a('a'), 'af63dc4c8601ec8c');
  assert.is(fnv1a('foobar'), '85944171f73967e8');
});

const node = (index: number, message: string, more: Partial<Finding> = {}) =>
  finding('kubelet/old', message, [{ place: { file: 'inventory.yaml', pointer: `/0/spec/nodes/${index}/kubeletVersion` }, label: '' }], {
    cluster: 'a',
    ...more,
  });

test('a fingerprint survives moved lines, renamed files, other figures and the order of findings', () => {
  const [before] = fingerprints([node(2, 'kubelet fails for 40s from 9:00')]);
  assert.equal(fingerprints([node(7, 'kubelet fails for 50s from 12:30')]), [before]);
  const elsewhere = node(2, 'kubelet fails for 40s from 9:00');
  const moved = { ...elsewhere, evidence: [{ place: { ...elsewhere.evidence[0].place, file: 'clusters/a.yaml' }, label: '' }] as const };
  assert.equal(fingerprints([moved]), [before]);
  assert.is(new Set(fingerprints([elsewhere, moved])).size, 2);
  const two = fingerprints([node(0, 'node-a is old'), node(1, 'node-b is old')]);
  assert.is.not(two[0], two[1]);
  assert.equal(fingerprints([node(9, 'node-b is old'), node(4, 'node-a is old')]), [...two].reverse());
});

test('a fingerprint differs by rule, plan, cluster, field and subject, and survives a renamed file', () => {
  const one = node(0, 'old');
  const place = one.evidence[0].place;
  const others = [
    { ...one, rule: 'kubelet/older' },
    { ...one, plan: 'p' },
    { ...one, cluster: 'b' },
    node(0, 'kubelet of cp-1 is old'),
    node(0, 'kubelet of cp-2 is old'),
    node(0, 'old', { evidence: [{ place: { ...place, pointer: '/0/spec/nodes/0/kubeProxyVersion' }, label: '' }] }),
    node(0, 'old', { evidence: [{ place: { ...place, key: true }, label: '' }] }),
  ];
  assert.is(new Set([one, ...others].map((each) => fingerprints([each])[0])).size, 8);
  const renamed = node(0, 'old', { evidence: [{ place: { ...place, file: 'b.yaml' }, label: '' }] });
  assert.equal(fingerprints([renamed]), fingerprints([one]));
  assert.is(new Set(fingerprints([one, renamed])).size, 2, 'two that are alike are two');
});

test('json: absent facts are left out, an endless outage is null, times are seconds', () => {
  const json = JSON.parse(
    reporters.json(report([node(0, 'old')], [timeline({ impacts: [impact('dns-resolution', 0.25, null)] })]), sources, plain(100)),
  );
  assert.equal(Object.keys(json.findings[0]), [
    'rule',
    'severity',
    'confidence',
    'cluster',
    'fingerprint',
    'message',
    'location',
    'related',
    'steps',
    'causeOf',
    'references',
  ]);
  assert.is(json.timelines[0].impacts[0].from, 0.25);
  assert.is(json.timelines[0].impacts[0].to, null);
  assert.is(json.timelines[0].impacts[0].worst.to, null);
  assert.equal(json.findings[0].label, undefined);
});

test('concise: prints location, severity, message, rule and number of similar findings, then the summary', () => {
  const one = finding('a/b', 'two\nlines', [{ place: at('a b.yaml', '3:7+2'), label: '' }], { count: 44, severity: 'warning' });
  assert.is(
    reporters.concise(report([one]), sources, plain(100)),
    [
      'a b.yaml:3:7: warning two\\nlines (in 44 places) [a/b]',
      '0 errors, 1 warning, 0 info, 0 causes, 0 suppressed; 12 rules checked, 1 unknown; NO VERDICT: 0 of 0 plan steps simulated',
      '',
    ].join('\n'),
  );
});

test('simulate says so when there is no impact', () => {
  assert.is(timelineText(report([]), sources, plain(100)), 'no plan was simulated\n');
  assert.match(
    timelineText(report([], [timeline()]), sources, plain(100)),
    /\nno impact predicted\n[^]*\nExplored: 9 assignments, 32 timings, all scenarios simulated\.\n$/,
  );
});

test('simulate reports adjacent intervals as one outage, with the changes during it', () => {
  const names = (from: number, to: number | null, fraction: number, via = 'cp-b') =>
    impact('dns-resolution', from, to, { fraction, class: { kubeProxyBackend: via } });
  const text = timelineText(
    report([], [timeline({ impacts: [names(60, 120, 0.5), names(120, 180, 1), names(120, 300, 1, 'cp-a'), names(200, 300, 0.5)] })]),
    sources,
    plain(100),
  );
  const heads = text.match(/^\d+ {2}DNS lookups fail, .+/gm);
  assert.equal(heads, ['1  DNS lookups fail, T+1m to T+3m', '2  DNS lookups fail, T+2m to T+5m', '3  DNS lookups fail, T+3m20s to T+5m']);
  assert.match(text, '\n   ~15 nodes with kube-proxy via cp-b; likely\n   T+1m to T+2m: 1 of 2 lookups\n   T+2m to T+3m: all lookups\n\n');
});

test.run();
