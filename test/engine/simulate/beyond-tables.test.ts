import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { dataDate, newestMinor } from '../../../src/kubernetes/versions/releases.js';
import { BUILT_IN_TABLES } from '../../../src/kubernetes/versions/tables.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('versions beyond the tables of defects');

const assumed = (version: string, etcd: string) =>
  check(
    [
      parseInput({
        file: 'case.yaml',
        text: `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes: [{ name: a, kubeletVersion: ${version} }, { name: b, count: 9, kubeletVersion: ${version} }]
  etcd: { version: ${etcd} }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: case }
spec: { steps: [{ action: reboot, node: a, mode: graceful, duration: 3m }] }
`,
      }),
    ],
    [],
  ).report.timelines[0]!.assumptions.filter(({ fact }) => fact.endsWith('does differently'));

test("versions newer than the defect tables are simulated as the newest known one, and reported once with the tables' date", () => {
  assert.equal(
    assumed('v1.99.0', '3.99.0').map(({ fact, assumed: value, why }) => [fact, value, why]),
    [
      [
        'what the kubelet v1.99.0 does differently',
        `nothing: it is simulated as ${newestMinor(BUILT_IN_TABLES, 'kubernetes')}`,
        `it is newer than the version data of ${dataDate(BUILT_IN_TABLES, 'kubernetes')}`,
      ],
      [
        'what etcd 3.99.0 does differently',
        `nothing: it is simulated as ${newestMinor(BUILT_IN_TABLES, 'etcd')}`,
        `it is newer than the version data of ${dataDate(BUILT_IN_TABLES, 'etcd')}`,
      ],
    ],
  );
});

test('a known version causes no assumption', () => assert.equal(assumed('v1.31.4', '3.5.21'), []));

test.run();
