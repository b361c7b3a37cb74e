import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readTextFile } from '../../../src/project/discovery/files.js';
import { streamDump } from '../../../src/project/discovery/large-dump/read.js';
import { NO_PROGRESS } from '../../../src/model/progress.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { folderWith, premortem } from '../../cli/premortem.js';
import { node, POD, readTexts } from './captures.js';
import { long, longExcept } from '../../long.js';

const test = suite('read: cluster-info dumps that are cut off');

const json = (list) => `${JSON.stringify(list, undefined, 4)}\n`;
const yaml = (list) => `${list.kind === 'NodeList' ? '' : '---\n'}${dump(list, { sortKeys: true, noRefs: true })}`;
const marker = (edge, namespace, name) => `==== ${edge} logs for container web of pod ${namespace}/${name} ====\n`;
const LINES = 'error: café is closed\n{"kind":"Event"}\n==== ready ====\n';

/** In kubectl's order, with two pods in each of two namespaces. The items of a typed list have no kind. */
function dumpOf(print) {
  const list = (kind, ...items) => print({ kind: `${kind}List`, apiVersion: 'v1', items: items.map(({ kind: _, ...item }) => item) });
  const namespaces = ['kube-system', 'shop'].flatMap((namespace) => [
    list('Event'),
    list('ReplicationController'),
    list('Pod', ...['a', 'b'].map((name) => ({ ...POD, metadata: { name, namespace } }))),
    ...['a', 'b'].map((name) => marker('START', namespace, name) + LINES + marker('END', namespace, name)),
  ]);
  return list('Node', node('w-1'), node('w-2')) + namespaces.join('');
}

const cutOff = (text) => parseInput({ file: '0.txt', text }).cutOff;

for (const [name, whole] of [
  ['JSON', dumpOf(json)],
  ['YAML', dumpOf(yaml)],
  ['JSON with CRLF', dumpOf(json).replaceAll('\n', '\r\n')],
  ['YAML with CRLF', dumpOf(yaml).replaceAll('\n', '\r\n')],
]) {
  longExcept(test, ['YAML with CRLF'])(`${name}: a cut at any character of the logs keeps the objects before it, with a warning`, () => {
    const [first, last] = [
      whole.indexOf('==== START'),
      whole.indexOf('kube-system/b ====', whole.indexOf('END logs', whole.indexOf('kube-system/b'))),
    ];
    for (let end = first + 1; end < last + 'kube-system/b ===='.length; end++) {
      const { invalid, messages, inventories } = readTexts(whole.slice(0, end));
      assert.not.ok(invalid, `${end}: ${messages}`);
      assert.match(
        messages,
        /warning the dump is cut off in the logs of namespace kube-system: any later namespaces are missing/,
        `${end}`,
      );
      assert.equal(
        [inventories[0].nodes.length, inventories[0].workloads.map(({ namespace }) => namespace)],
        [2, ['kube-system', 'kube-system']],
      );
    }
  });

  test(`${name}: a whole dump has no warning, and one that ends between lists has`, () => {
    assert.is(cutOff(whole), undefined);
    assert.is(readTexts(whole).inventories[0].workloads.length, 4);
    const end = whole.lastIndexOf(name.startsWith('JSON') ? '\n{' : '\n---', whole.lastIndexOf('PodList'));
    assert.match(cutOff(whole.slice(0, end)).message, /cut off before the pods of a namespace/);
  });

  test(`${name}: a cut inside an object is an error on the last line`, () => {
    const text = whole.slice(0, whole.lastIndexOf('nodeName') + 'nodeName: w'.length);
    const { invalid, messages } = readTexts(text);
    assert.ok(invalid);
    assert.match(messages, new RegExp(`^${text.split('\n').length} error`, 'm'));
  });
}

const WHOLE = dumpOf(json);
const CUT = WHOLE.slice(0, WHOLE.indexOf('is closed'));
const START_LINE = CUT.split('\n').length - 1;

test('the warning has a fixed identity and points at the unfinished log', () => {
  const { rule, severity, identity, evidence } = cutOff(CUT);
  assert.equal([rule, severity, identity], ['input/ignored', 'warning', 'dump/cut-off']);
  assert.is(readTexts(CUT).locate(evidence[0].place).line, START_LINE);
});

test('output after an unfinished log is an error, so that no object is skipped', () => {
  const budgets = { apiVersion: 'v1', items: [], kind: 'List' };
  for (const more of [json(budgets), yaml(budgets), marker('START', 'shop', 'a')])
    assert.match(readTexts(`${CUT}\n${more}`).messages, /^\d+ error/m);
});

test('an annotation of premortem does not keep the logs from being skipped', () => {
  const text = CUT.replace('"name": "a"', '"name": "a", "annotations": { "premortem.dev/note": "x" }');
  assert.is(cutOff(text).identity, 'dump/cut-off');
});

test('a log may hold invalid UTF-8, and a dump with logs is not streamed', () => {
  const { folder, remove } = folderWith({});
  const file = join(folder, 'dump.txt');
  const read = (bytes) => (writeFileSync(file, bytes), readTextFile(file));
  try {
    assert.is(read(Buffer.from(WHOLE, 'latin1')).replaceAll(/[é\uFFFD]/g, '?'), WHOLE.replaceAll('é', '?'));
    assert.is(cutOff(read(Buffer.from(CUT).subarray(0, -2))).identity, 'dump/cut-off');
    assert.is(streamDump(file, NO_PROGRESS), undefined);
  } finally {
    remove();
  }
});

long(test)('drainable reads a cut dump from standard input, and prints the warning', () => {
  const { stdout, stderr } = premortem(['drainable', '-', '-f', 'json'], { input: CUT });
  assert.equal(
    JSON.parse(stdout)
      .nodes.map(({ name }) => name)
      .sort(),
    ['w-1', 'w-2'],
  );
  assert.match(stderr, `<stdin>:${START_LINE}:1: warning: the dump is cut off`);
});

test.run();
