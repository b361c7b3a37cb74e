import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { graphOf } from '../../../src/kubernetes/dependencies/graph.js';
import { streamDump } from '../../../src/project/discovery/large-dump/read.js';
import { NO_PROGRESS } from '../../../src/model/progress.js';
import type { Parsed } from '../../../src/input/read/fragment.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { folderWith, premortem, root } from '../../cli/premortem.js';
import { APPLICATION, EXTENSIONS } from '../../input/collect/application.js';
import { deployment, dump, env, NODES, object, pod, service, template } from './objects.js';

const test = suite('impact, and rules over the graph');
const CLUSTER = [
  ...NODES,
  object('apps/v1', 'StatefulSet', 'db', { spec: { template: template('db') } }),
  pod('db-0', 'StatefulSet', 'w-1', { role: 'primary' }),
  pod('db-1', 'StatefulSet', 'w-2'),
  service('db'),
  service('primary', { selector: { role: 'primary' } }),
  deployment('web', env({ DB_URL: 'postgres://web:hunter2@primary:80' })),
  deployment('web', env({ LOG_SERVER: '10.0.0.22' }), {}, { namespace: 'other' }),
];
const work = folderWith({ 'dump.json': dump(CLUSTER) });
test.after(work.remove);
const impact = (...args: string[]) => premortem(['impact', ...args], { cwd: work.folder });
const treeOf = (object: string) =>
  impact(object, 'dump.json')
    .stdout.split('\n\n')[0]!
    .replace(/ +dump.json:\d+/g, '')
    .split('\n')
    .map((line) => line.replace(/^\W+/, (indent) => ' '.repeat(indent.length)));

test('the impact tree follows only the dependents of the affected pods', () => {
  assert.equal(treeOf('w-1'), [
    'Node w-1',
    '   StatefulSet shop/db, 1 of 2 pods: runs on it',
    '      Service shop/db, 1 of 2 pods: selector',
    '      Service shop/primary: selector',
    '         Deployment shop/web: env DB_URL (port 80, inferred)',
  ]);
  assert.not.match(treeOf('w-2').join(), 'primary');
  assert.equal(treeOf('10.0.0.22'), ['Address 10.0.0.22', '   Deployment other/web: env LOG_SERVER (inferred)']);
});

test('the JSON of impact has the evidence and the unknown kinds, but no values', () => {
  const { stdout, status } = impact('svc/shop/primary', 'dump.json', '-f', 'json');
  const [{ objects, unknown }] = JSON.parse(stdout).clusters;
  const [{ id, evidence }] = objects[0].dependents;
  assert.equal([status, id, evidence[0].via, evidence[0].basis], [0, 'Deployment shop/web', 'env DB_URL', 'inferred']);
  assert.match(dump(CLUSTER).split('\n')[evidence[0].line - 1]!, 'postgres://');
  assert.ok(unknown.some(({ missing }: { missing: string }) => missing === 'NetworkPolicy'));
  assert.not.match(stdout, 'hunter2');
});

test('impact reports an unknown or ambiguous object as an error', () => {
  for (const [object, message] of [
    ['svc/primari', /is not in the input.*primary/],
    ['web', /matches 2 objects[^]*Deployment\/shop\/web/],
  ] as const) {
    const { status, stderr } = impact(object, 'dump.json');
    assert.match(stderr, message);
    assert.is(status, 2);
  }
});

test('the custom rule from the docs finds a client whose only backend is drained', () => {
  const text = /```yaml\n(severity[^`]+need: dependency[^`]+)/.exec(readFileSync(join(root, 'docs/guides/write-a-rule.md'), 'utf8'))![1]!;
  const { rules, problems } = loadRules([{ id: 'team/only-backend', file: 'rule.yaml', text }]);
  assert.equal(problems, []);
  const messagesFor = (node: string) => {
    const plan = `apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: p }\nspec: { steps: [{ action: drain, node: ${node} }] }`;
    const inputs = Object.entries({ 'dump.json': dump(CLUSTER), 'plan.yaml': plan }).map(([file, text]) => parseInput({ file, text }));
    const { findings } = check(inputs, rules, { changes: false, runs: 1 }).report;
    return findings.filter(({ rule }) => rule === 'team/only-backend').map(({ message }) => message);
  };
  assert.equal(messagesFor('w-1'), ['Deployment shop/web loses Service shop/primary (env DB_URL)']);
  assert.equal(messagesFor('w-2'), []);
});

test('a dump gives the same graph whether it is streamed or read whole', () => {
  const file = join(work.folder, 'streamed.json');
  const annotations = { proxy: 'http://primary.shop' };
  const owned = (name: string) => pod(name, 'Cluster', 'w-1', {}, template('own', env({ A: 'db:80' })).spec);
  const text = dump([
    ...CLUSTER,
    ...APPLICATION,
    ...EXTENSIONS,
    owned('own-1'),
    owned('own-2'),
    object('apps/v1', 'DaemonSet', 'agent', { spec: { template: { ...template('agent'), metadata: { annotations } } } }),
  ]);
  writeFileSync(file, text);
  const [streamed, whole] = [streamDump(file, NO_PROGRESS) as Parsed, parseInput({ file, text })].map((one) => read([one]).inventories[0]!);
  assert.ok(graphOf(whole!).edges.some(({ from, type }) => from === 'Cluster shop/own' && type === 'address'));
  assert.equal(graphOf(streamed!).edges, graphOf(whole!).edges);
  assert.equal(
    streamed!.workloads.map(({ mounts }) => mounts),
    whole!.workloads.map(({ mounts }) => mounts),
  );
});

test.run();
