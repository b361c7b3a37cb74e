import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { budget, madeBy, nodes, pinned } from '../simulate/dumps.js';

const test = suite('data that pods keep');

const file = fileURLToPath(new URL('../../../rules/workload/data-left-behind/rule.yaml', import.meta.url));
const { rules } = loadRules([{ id: 'workload/data-left-behind', file, text: readFileSync(file, 'utf8') }]);
const WORKERS = ['n1', 'n2', 'n3'];

/** A Ceph OSD and an agent on each node, both with hostPath volumes. */
const ceph = [
  ...nodes(WORKERS),
  ...WORKERS.flatMap((node, index) => [
    ...pinned(`osd-${index}`, node, 'osd', 'CephCluster', { volumes: [{ name: 'data', hostPath: { path: '/dev' } }] }),
    ...pinned(`crash-${node}`, node, 'crash', 'CephCluster', { volumes: [{ name: 'log', hostPath: { path: '/var/log' } }] }),
  ]),
  budget('osd', { app: 'osd' }, { maxUnavailable: 1 }, madeBy('CephCluster')),
];

function findingsAfterReplacing(replaced: readonly string[]): string[] {
  const steps = replaced.map((node) => ({ action: 'replace', node, duration: '10m', gate: 'node-ready' }));
  const plan = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'plan' }, spec: { steps } };
  const files = [
    parseInput({ file: 'cluster.json', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items: ceph }) }),
    parseInput({ file: 'plan.json', text: JSON.stringify(plan) }),
  ];
  const { findings } = check(files, rules, { changes: false }).report;
  return findings.filter(({ rule }) => rule === 'workload/data-left-behind').map(({ severity, message }) => `${severity}: ${message}`);
}

test('replacing one storage node keeps the data, and replacing all in turn loses it', () => {
  const [one, ...others] = findingsAfterReplacing(['n1']);
  assert.match(one!, /^warning: .* deletes a node with local data of db\/osd-0 and 2 more/);
  assert.equal(others, [], 'agents keep none');
  assert.equal(findingsAfterReplacing(WORKERS), [
    'error: the plan deletes every node with local data of db/osd-0 and 2 more: the data is lost unless it is replicated between steps',
  ]);
});

test.run();
