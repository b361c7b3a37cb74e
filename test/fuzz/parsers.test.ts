import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseInput } from '../../src/input/read/parse.js';
import { read } from '../../src/input/load/read.js';
import { propertyTests } from '../property.js';
import { cluster, runbook } from '../input/runbooks/helpers.js';
import { mutatedSamples, readSample, samplesByFormat } from './parsers.js';

const test = suite('fuzzing the parsers');

propertyTests(test)('no mutated sample of any format makes a parser throw', async ({ forAll }) => {
  const byFormat = samplesByFormat();
  for (const format of ['shell', 'ansible', 'markdown', 'yaml', 'json', 'lines', 'haproxy']) assert.ok(byFormat.has(format), format);
  await forAll(mutatedSamples(byFormat), { seed: 1, cases: 400, inCi: 100 }, (sample, checked) => {
    readSample(sample);
    checked();
  });
});

test('a table with a damaged column name is not read', () => {
  const table = (header: string) =>
    `NAME  TYPE       CLUSTER-IP  EXTERNAL-IP  ${header}\nweb   ClusterIP  10.96.0.5   <none>       80/TCP\n`;
  const servicesOf = (text: string) =>
    read([parseInput({ file: 'input.txt', text: `$ kubectl version\nServer Version: v1.34.3\n$ kubectl get svc\n${text}` })]).inventories[0]
      .services;
  assert.equal([servicesOf(table('PORT(S)')).length, servicesOf(table('PORT(S)PORT(S)')).length], [1, 0]);
});

test('a long line that resembles a prompt of tmsh is rejected, where a pattern once backtracked for hours', () => {
  const text = `ltm pool a {\n}\n[root${'@lb'.repeat(20_000)}] conn`;
  assert.match(read([parseInput({ file: 'bigip.conf', text })]).findings[0].message, 'outside any object');
});

test('a very long line is refused before it is parsed', () => {
  for (const head of ['premortem-host w-1 begin 1\npremortem-host w-1 mount', 'NAME STATUS ROLES AGE VERSION\nw-1']) {
    const { invalid, findings, sources } = read([parseInput({ file: 'facts.txt', text: head + ' a'.repeat(5_000_000) })]);
    assert.equal([invalid, findings.map(({ message }) => message)], [true, ['a line may have at most 250000 characters']]);
    assert.is(sources.get('facts.txt').locate(findings[0].evidence[0].place.pointer).start, head.indexOf('\n') + 1);
  }
});

test('of a runbook that is too large, only an excerpt is kept', () => {
  const large = runbook('steps.csv', `Step,Command\n${'1,kubectl drain worker-1\n'.repeat(50_000)}`);
  assert.ok(large.source.text.length <= 200);
  assert.match(read([large, cluster]).findings[0].message, 'a runbook file may have at most 1000000 characters');
});

test.run();
