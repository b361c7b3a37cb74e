import { readFileSync } from 'node:fs';
import { registered } from '../../../src/model/registry.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { UPGRADE_PLAN_FIELDS } from '../../../src/plugins/platforms/system-upgrade-controller/job-settings.js';
import { namesIn, qualifiedKind } from '../../../src/model/resource.js';
import { ceph, longhorn, metalLbObject, pooled, postgres } from './clusters.js';
import { collected, drain, inputWarnings, type Json, lint, NODES, object } from './helpers.js';

const test = suite('fields of custom resources');

/** The names of the fields in each mapping, from the CustomResourceDefinitions of the listed releases. */
const SCHEMAS = JSON.parse(readFileSync(new URL('schema-fields.json', import.meta.url), 'utf8'));
const REQUESTS = registered('addons').flatMap(({ requests }) => requests);
const DECLARED = {
  ...Object.fromEntries(REQUESTS.flatMap((request) => (request.fields ? [[qualifiedKind(request), request.fields]] : []))),
  'Plan.upgrade.cattle.io': UPGRADE_PLAN_FIELDS,
};

test('the field declarations of each custom resource match its CRD schema exactly', () => {
  assert.equal(Object.keys(DECLARED).sort(), Object.keys(SCHEMAS).sort());
  for (const [kind, declarations] of Object.entries(DECLARED)) {
    const { fields, versions } = SCHEMAS[kind];
    assert.equal(Object.keys(declarations).sort(), Object.keys(fields).sort(), kind);
    for (const [path, declared] of Object.entries(declarations)) {
      // The pools of an object store have no name.
      const names = Object.values(declared)
        .flatMap((list) => namesIn(list))
        .filter((name) => name !== 'name' || !kind.startsWith('CephObjectStore'));
      assert.is(names.sort().join(' '), fields[path], `${path} of ${kind} ${versions}`);
    }
  }
});

test('only EC2NodeClass, NodeClaim, PodUnavailableBudget and Setting are collected without field declarations', () => {
  const undeclared = REQUESTS.filter(({ group, fields }) => group.includes('.') && !fields).map(({ kind }) => kind);
  assert.equal(undeclared.sort(), ['EC2NodeClass', 'NodeClaim', 'PodUnavailableBudget', 'Setting']);
});

const warnings = (items: Json[], node = 'n1') => inputWarnings(lint([...pooled(), ...items], [drain(node)], false, 1).findings);

test('a field that is set and not simulated is reported, if the plan affects its installation', () => {
  const items = postgres(2, { postgresql: { synchronous: { number: 0, failoverQuorum: true } }, newField: 1 });
  assert.equal(warnings(items).sort(), [
    'spec.newField of Cluster db/db is not simulated: premortem does not recognize it',
    'spec.postgresql.synchronous.failoverQuorum of Cluster db/db is not simulated: it can change placement, replication or disruption',
  ]);
  assert.equal(warnings(items, 'n3'), []);
  assert.match(warnings(ceph([{ crushRoot: 'a' }, { crushRoot: 'b' }])).join(), 'spec.crushRoot of CephBlockPool db/pool-0 and 1 more');
});

test('fields with default or zero values are not reported', () => {
  const volume = {
    diskSelector: [],
    migrationNodeID: '',
    dataLayout: { type: 'replicated' },
    staleReplicaTimeout: 30,
    frontend: 'blockdev',
  };
  const cluster = { mon: { count: 3, stretchCluster: { zones: [] } }, removeOSDsIfOutAndSafeToRemove: false, dashboard: { enabled: true } };
  assert.equal(warnings([...longhorn(NODES, {}, volume), ...ceph(undefined, { spec: cluster })]), []);
});

test('collect keeps the name of a field that is not simulated, but not its value', () => {
  const secret = 'correct-horse';
  const kept = JSON.stringify(
    collected([
      ...postgres(1, {
        newField: { note: secret },
        postgresql: { ldap: { bindPassword: secret }, synchronous: { standbyNamesPre: [secret] } },
      }),
      metalLbObject('BGPPeer', 'router', { spec: { password: secret } }),
      object('upgrade.cattle.io/v1', 'Plan', 'up', { spec: { postCompleteLabels: { a: secret } } }),
    ]),
  );
  assert.not.match(kept, secret);
  for (const name of ['newField', 'standbyNamesPre', 'postCompleteLabels']) assert.match(kept, name);
});

test.run();
