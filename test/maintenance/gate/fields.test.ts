/** Every field that `collect` keeps is compared, or is declared irrelevant. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { customResourcesOf } from '../../../src/input/collect/health.js';
import type { Resource } from '../../../src/input/collect/resources.js';
import { proofsOf } from '../../../src/maintenance/gate/proof.js';
import { treatmentAt, WHOLE_KINDS } from '../../../src/maintenance/gate/recovery/fields.js';
import { checkedDifferences, differencesOf } from '../../../src/maintenance/gate/recovery/recovery.js';
import { restartsBetween } from '../../../src/maintenance/gate/restarts.js';
import { clusterStateOf } from '../../../src/maintenance/gate/state.js';
import { qualifiedKind } from '../../../src/model/resource.js';
import { type Fields, OTHER_FIELDS } from '../../../src/kubernetes/kept-fields.js';
import { metadataFields } from '../../../src/input/read/kubectl/allow-lists/metadata.js';
import { at, type Item } from './cluster.js';
import { RESOURCES_OF_GATE } from './compare.js';
import { long } from '../../long.js';

const test = suite('gate: fields');

const pathsOf = (fields: Fields, path: string[] = []): string[][] =>
  typeof fields === 'object'
    ? Object.entries(fields).flatMap(([key, below]) => (key === OTHER_FIELDS ? [] : pathsOf(below, [...path, key])))
    : [path];

const custom = customResourcesOf(
  [{ metadata: { name: 'widgets.example.com' }, spec: { group: 'example.com', names: { kind: 'Widget' } } }],
  [],
);
const LISTED = [...RESOURCES_OF_GATE, ...custom].filter(({ fields, isForGate }) => fields ?? isForGate);
const collectedPaths = ({ fields, gateFields }: Resource) => [
  ...pathsOf(fields ? { metadata: metadataFields() } : {}),
  ...pathsOf(fields ?? gateFields!),
];

/** The treatment of the longest declared prefix of a path. */
const treatmentOf = (kind: string, path: string[]) =>
  path.map((_, index) => treatmentAt(kind, path.slice(0, index + 1).join('.'))).findLast(Boolean) ?? WHOLE_KINDS[kind];

function comparisonOf(before: Item[], now: Item[]) {
  const [earlier, later] = [before, now].map((items, index) =>
    clusterStateOf('a.json', { collectedAt: at(10 * index), sources: {}, items, health: {} }),
  );
  return { before: earlier!, now: later!, next: undefined, returned: proofsOf(earlier!, later!, restartsBetween(earlier!, later!)) };
}

function objectWith({ group, kind }: Resource, path: string[], value: unknown) {
  const object: Item = { apiVersion: group ? `${group}/v1` : 'v1', kind, metadata: { name: 'a', namespace: 'b' } };
  path.slice(0, -1).reduce((parent, key) => (parent[key] ??= {}), object)[path.at(-1)!] = value;
  return object;
}

long(test)('a change in a field that no check claims is reported', () => {
  let count = 0;
  for (const resource of LISTED)
    for (const path of collectedPaths(resource).filter((one) => !treatmentOf(qualifiedKind(resource), one))) {
      const found = differencesOf(comparisonOf([objectWith(resource, path, 1)], [objectWith(resource, path, 2)]));
      assert.ok(
        found.some(({ check }) => check === 'object'),
        `${resource.name} ${path.join('.')}`,
      );
      count++;
    }
  assert.ok(count > 1000, `only ${count} fields`);
});

const LISTS =
  /^(?:conditions|taints|addresses|notReadyAddresses|ingress|drivers|\w*[cC]ontainerStatuses|endpoints|subsets|ownerReferences)$/;

/** An object with every collected field. Reading one adds its path to `read`. */
function recorded(resource: Resource, values: Item, read: Set<string>) {
  const object = objectWith(resource, ['kind'], resource.kind);
  // The presence of an error is itself a fault.
  for (const path of collectedPaths(resource).filter((one) => !one[1]?.endsWith('Error') || values[one.join('.')]))
    path.reduce((parent, key, index) => {
      if (index < path.length - 1) return LISTS.test(key) ? (parent[key] ??= [{}])[0] : (parent[key] ??= {});
      const value = Object.hasOwn(values, path.join('.')) ? values[path.join('.')] : Object.hasOwn(values, key) ? values[key] : parent[key];
      const get = () => (read.add(path.join('.')), value);
      return Object.defineProperty(parent, key, { get, enumerable: true, configurable: true });
    }, object);
  return object;
}

/** States that lead the checks into their branches. What is not named here is undefined. */
const HEALTHY = {
  type: 'Ready',
  nodeName: 'a',
  replicas: 0,
  status: 'True',
  phase: 'Running',
  holderIdentity: 'a',
  renewTime: at(0),
  leaseDurationSeconds: 15,
  leaseTransitions: 0,
  restartCount: 0,
  attached: true,
};
const VARIANTS = [
  {
    restartCount: 9,
    generation: 2,
    observedGeneration: 1,
    leaseTransitions: 99,
    renewTime: at(10),
    hard: { pods: '1' },
    'spec.hard': { pods: '1' },
    used: { pods: '2' },
  },
  { restartCount: 9, status: 'False', attached: false, 'status.attachError.message': 'no', 'status.detachError.message': 'no' },
  { status: 'Unknown', phase: 'Failed', type: 'Degraded', deletionTimestamp: at(1) },
  { type: 'Warning' },
  { status: 'Unknown' },
  { 'status.attachError.message': 'no' },
  { renewTime: at(-1) },
  {},
];

test('a field that a check claims is read by the gate', () => {
  const unread = LISTED.flatMap((resource) => {
    const kind = qualifiedKind(resource);
    const claimed = collectedPaths(resource).filter((path) => typeof treatmentOf(kind, path) === 'string');
    const read = new Set<string>();
    const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'a' }, status: { conditions: [{ type: 'Ready', status: 'True' }] } };
    const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'a', namespace: 'b' }, spec: { ports: [{}] } };
    const probeFails = {
      apiVersion: 'v1',
      kind: 'Event',
      type: 'Warning',
      involvedObject: { kind: 'Pod', namespace: 'b', name: 'a' },
      reason: 'Unhealthy',
    };
    const others = kind === 'Node' ? [] : [node, service];
    const events = kind === 'Pod' ? [probeFails] : [];
    const earlier = [...others, recorded(resource, HEALTHY, read)];
    for (const variant of VARIANTS)
      checkedDifferences(comparisonOf(earlier, [...others, ...events, recorded(resource, { ...HEALTHY, ...variant }, read)]));
    return claimed.map((path) => path.join('.')).flatMap((path) => (read.has(path) ? [] : `${kind} ${path}`));
  });
  assert.equal(unread, []);
});

test.run();
