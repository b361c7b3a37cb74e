import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { createHostRanking } from '../../../src/engine/simulate/scheduler/host-ranking.js';
import { createKnownShortages } from '../../../src/engine/simulate/scheduler/insufficient-resources.js';
import { rankLeastAllocated } from '../../../src/engine/simulate/scheduler/least-allocated.js';

const test = suite('scheduling in large clusters');

test('if every host has a penalty, the scheduler scores 100 hosts and takes the best', () => {
  const ranking = createHostRanking(1000);
  for (let host = 0; host < 1000; host++) ranking.update(host, host === 700 ? 2 : 1);
  let scored = 0;
  const best = ranking.best(() => (scored++, 1));
  assert.equal([best, scored], [700, 100]);
});

test('the leading hosts are tried in the order of their scores, and equal ones by index', () => {
  const ranking = createHostRanking(100);
  const scores = Array.from({ length: 100 }, (_, host) => (host * 37) % 50);
  scores.forEach((score, host) => ranking.update(host, score));
  const tried = [];
  assert.is(
    ranking.leading((host) => (tried.push(host), false)),
    undefined,
  );
  const expected = [...scores.keys()].sort((a, b) => scores[b] - scores[a] || a - b).slice(0, 12);
  assert.equal(tried, expected);
  assert.is(
    ranking.leading((host) => host === expected[5]),
    expected[5],
  );
});

test("the scheduler's search continues past infeasible hosts", () => {
  const ranking = createHostRanking(1000);
  for (let host = 0; host < 1000; host++) ranking.update(host, host);
  assert.is(
    ranking.best((host) => (host === 3 ? 2 : Infinity)),
    3,
  );
});

test('pods of a full pool stop scanning the emptier hosts of other pools', () => {
  const names = Array.from({ length: 600 }, (_, index) => `${index < 500 ? 'gpu' : 'app'}-${index}`);
  const left = new Map(names.map((name, index) => [name, { share: 1 - index / 600 }]));
  const hosts = names.map((name) => ({ name }));
  const cordoned = new Set();
  const cordons = { version: () => cordoned.size, isSchedulable: (name) => !cordoned.has(name) };
  let changed;
  const search = rankLeastAllocated(hosts, cordons, { of: (name) => left.get(name), whenChanged: (then) => (changed = then) });
  const pool = { key: () => 'app', includes: ({ name }) => name.startsWith('app') };
  function find() {
    let visited = 0;
    const host = search.inPool((name) => (visited++, name.startsWith('app') ? 0 : Infinity), pool);
    return { host, isShort: visited < 20 };
  }
  assert.equal(find(), { host: 'app-500', isShort: false });
  assert.equal(find(), { host: 'app-500', isShort: true });
  left.get('app-500').share = 0;
  changed('app-500');
  cordoned.add('app-501');
  assert.equal(find(), { host: 'app-502', isShort: true });
  cordoned.clear();
  assert.equal(find(), { host: 'app-501', isShort: true });
});

test('a cached resource shortage applies only to identical pods, and only until the cluster changes', () => {
  let version = 0;
  const shortages = createKnownShortages(() => version);
  const pod = { priority: 0, requests: { cpu: '2' } };
  const shortage = { resource: 'cpu', asked: 2000, most: 500 };
  shortages.add(pod, false, shortage);
  assert.is(shortages.get({ ...pod }, false), shortage);
  for (const other of [{ priority: 1 }, { requests: { cpu: '1' } }, { nodeSelector: { pool: 'a' } }])
    assert.is(shortages.get({ ...pod, ...other }, false), undefined);
  version++;
  assert.is(shortages.get(pod, false), undefined);
});

test.run();
