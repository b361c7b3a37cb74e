import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { token } from '../../src/model/place.js';
import { readLargeDump, streamDump } from '../../src/project/discovery/large-dump/read.js';
import { piecesOf } from '../../src/project/discovery/large-dump/scanner.js';
import { NO_PROGRESS } from '../../src/model/progress.js';
import { maskedLines } from '../../src/report/masking/redact.js';
import type { Parsed } from '../../src/input/read/fragment.js';
import { kubectl } from '../../src/input/read/kubectl/kubectl.js';
import { parseInput } from '../../src/input/read/parse.js';
import { locator } from '../../src/source/location.js';
import { clusterObjects, planOf, rollingPatch } from '../bench/production-cluster.js';
import { catalogueRules } from '../engine/judge/rules.js';
import { long } from '../long.js';

const test = suite('streamed JSON dumps');
const folder = mkdtempSync(join(tmpdir(), 'premortem-dump-'));
const file = join(folder, 'dump.json');
test.after(() => rmSync(folder, { recursive: true }));

function readBothWays(text: string | Buffer) {
  writeFileSync(file, text);
  return { streamed: streamDump(file, NO_PROGRESS) as Parsed, whole: parseInput({ file, text: readFileSync(file, 'utf8') }) };
}

const locate = ({ source }: Parsed, pointer: string) => locator(new Map([[file, source]]))({ file, pointer });
const pointers = (value: unknown, at: string): string[] =>
  typeof value === 'object' && value
    ? Object.entries(value).flatMap(([key, inner]) => [`${at}/${token(key)}`, ...pointers(inner, `${at}/${token(key)}`)])
    : [];

const env = [
  { name: 'DB_PASSWORD', value: 'hunter2' },
  { name: 'DISABLE_HTTP2', value: '1' },
];
const pod = (name: string) => ({
  metadata: { name, annotations: { note: 'é😀 }]\\" "items": [{ \\' } },
  spec: { containers: [{ name, image: `${name}:v1`, command: [name, '--v=2'], env }] },
});
const items = [
  { apiVersion: 'v1', kind: 'Pod', ...pod('web') },
  { apiVersion: 'v1', kind: 'Pod', ...pod('kube-proxy') },
  { apiVersion: 'v1', kind: 'Secret', metadata: { name: 's' }, data: { a: 'aHVudGVyMg==' } },
];
const list = { apiVersion: 'v1', other: [{ a: 1 }], items, kind: 'List', metadata: { resourceVersion: '' } };
const indented = JSON.stringify(list, undefined, 4);

for (const [layout, text] of Object.entries({
  indented,
  'one line': JSON.stringify(list),
  'byte-order mark and CRLF': `\uFEFF${indented.replaceAll('\n', '\r\n')}`,
  'appended lists': `${indented}\n${indented}\n`,
  'bare array': JSON.stringify([...items, null], undefined, 1),
}))
  test(`${layout}: every value has the position that it has in the file`, () => {
    const { streamed, whole } = readBothWays(text);
    assert.equal(streamed.problems, []);
    for (const pointer of pointers(whole.documents, '')) {
      assert.equal(locate(streamed, pointer), locate(whole, pointer), pointer);
      assert.is(streamed.source.raw(pointer), whole.source.raw(pointer));
    }
  });

test('lines of a streamed dump are shown as written, without secrets', () => {
  const { streamed, whole } = readBothWays(indented);
  const shown = (parsed: Parsed) => indented.split('\n').map((_, index) => maskedLines(parsed)(index + 1));
  assert.equal(shown(streamed), shown(whole));
  assert.not.match(shown(streamed).join(), /hunter2|aHVud/);
});

test('unused fields are dropped, and the settings of simulated programs keep their indexes', () => {
  const replica = (name: string) => ({ ...pod(name), metadata: { name, ownerReferences: [{ kind: 'DaemonSet', name: 'agent' }] } });
  const { streamed } = readBothWays(
    JSON.stringify({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items: ['first', 'web', 'kube-proxy'].map(replica) }),
  );
  const [first, web, proxy] = (streamed.documents[0] as { items: ReturnType<typeof pod>[] }).items;
  assert.equal(first!.spec.containers[0]!.env, env, 'the dependency graph reads one pod of each owner');
  assert.is(web!.spec.containers[0]!.env, undefined);
  assert.equal(proxy!.spec.containers[0]!.env, env);
});

test('objects that a custom rule binds keep all their fields', () => {
  const { streamed } = readBothWays(indented);
  const { fragments } = kubectl.read(streamed.documents[0], 0, { ...streamed, ruleKinds: [{ group: '', kind: 'Pod' }] });
  assert.equal(fragments[0]!.resources![0]!.content, items[0]);
});

test('items of a streamed dump are found wherever a chunk ends', () => {
  writeFileSync(file, JSON.stringify(list));
  for (const chunk of [1, 2, 7]) {
    const handle = openSync(file, 'r');
    const found = Array.from(piecesOf(handle, chunk), ({ isItem, bytes }) => (isItem ? [JSON.parse(bytes.toString())] : []));
    closeSync(handle);
    assert.equal(found.flat(), items);
  }
});

long(test)('a streamed dump gives the same report as the whole file', () => {
  const objects = [...clusterObjects({ workers: 4, mixed: true, verbose: true })];
  const { streamed, whole } = readBothWays(JSON.stringify({ ...list, items: objects }));
  const plan = parseInput({ file: 'plan.json', text: planOf([rollingPatch(1)]) });
  const report = (dump: Parsed) => check([dump, plan], catalogueRules, { inventory: [file], runs: 1, changes: false }).report;
  const expected = report(whole);
  assert.ok(expected.timelines[0]!.impacts.length > 0);
  assert.equal(report(streamed), expected);
});

test('a broken dump is an error at its line, and nothing of it is used', () => {
  const lineOfProblem = (parsed: Parsed) => locate(parsed, parsed.problems[0]!.evidence[0].place.pointer).line;
  for (const text of [
    indented.replace('"Secret"', 'Secret'),
    indented.replace('"List",', '"List"'),
    indented.slice(0, indented.indexOf('Secret')),
  ]) {
    const { streamed, whole } = readBothWays(text);
    assert.equal(streamed.documents, []);
    assert.is(lineOfProblem(streamed), lineOfProblem(whole));
  }
  assert.is(readBothWays(indented.slice(0, indented.lastIndexOf(']'))).streamed.problems.length, 1);
});

test('undecodable bytes in a streamed dump are an error', () => {
  const { streamed } = readBothWays(Buffer.from(indented.replaceAll(/[^\0-~]/g, '').replace('"Secret"', '"Prüfer"'), 'latin1'));
  assert.is(streamed.problems[0]!.message, 'this is not valid UTF-8: save the file as UTF-8');
});

test('a dump above the size limit is refused', () => {
  writeFileSync(file, indented);
  truncateSync(file, 5 * 1024 ** 3);
  assert.match((readLargeDump(file, NO_PROGRESS) as { why: string }).why, /5120 MB.*4096 MB/);
});

test.run();
