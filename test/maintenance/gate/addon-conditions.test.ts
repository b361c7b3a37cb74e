/** The conditions whose meaning an add-on or platform declares. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { keptPartOf } from '../../../src/input/collect/trim.js';
import { conditionDifferences } from '../../../src/maintenance/gate/recovery/conditions.js';
import { nodeDifferences } from '../../../src/maintenance/gate/recovery/nodes.js';
import { at } from './cluster.js';
import { resourceOf } from './compare.js';
import { checking, DELETED, host, item } from './states.js';

const test = suite('gate: the conditions of add-ons and platforms');
const check = checking((comparison) => conditionDifferences(comparison, new Map()));
const READY = { type: 'Ready', status: 'True' };
const condition = (type: string, status?: string, reason?: string) => ({ type, status, reason, lastTransitionTime: at(5) });

/** The outcomes for an object that was only Ready, and has gained these conditions. */
const gains = (apiVersion: string, kind: string, conditions: object[], ...fields: object[]) =>
  check(
    [item(apiVersion, kind, 'x', { 'status.conditions': [READY] })],
    [item(apiVersion, kind, 'x', { 'status.conditions': [READY, ...conditions] }, ...fields)],
  ).outcome;

test('a NodeClaim is healthy if its state is consistent, and while it is being disrupted', () => {
  const claim = (...conditions: object[]) => gains('karpenter.sh/v1', 'NodeClaim', conditions);
  assert.is(claim(condition('ConsistentStateFound', 'True')), '');
  assert.is(claim(condition('ConsistentStateFound', 'False', 'ConsistencyCheckFailed')), 'blocks');
  assert.is(claim(...['DisruptionReason', 'Drained', 'VolumesDetached'].map((type) => condition(type, 'True'))), '');
  assert.is(gains('example.com/v1', 'NodeClaim', [condition('ConsistentStateFound', 'True')]), 'blocks');
});

test('an object whose status names a node that is being removed is excused', () => {
  const claim = (ready: object) =>
    item('karpenter.sh/v1', 'NodeClaim', 'default-x7k2p', { status: { nodeName: 'a', conditions: [ready] } });
  const outcomeWith = (...fields: object[]) =>
    check([host('a'), claim(READY)], [host('a', ...fields), claim(condition('Ready', 'False'))]).outcome;
  assert.equal([outcomeWith(DELETED), outcomeWith()], ['node-leaving', 'blocks']);
});

test('a CloudNativePG cluster is healthy during a backup, and not if it cannot archive or recover', () => {
  const database = (conditions: object[], ...fields: object[]) => gains('postgresql.cnpg.io/v1', 'Cluster', conditions, ...fields);
  assert.is(database([condition('LastBackupSucceeded', 'False', 'BackupStarted')]), '');
  assert.is(database([condition('LastBackupSucceeded', 'False', 'LastBackupFailed')]), 'blocks');
  for (const type of ['ContinuousArchiving', 'ConsistentSystemID'])
    assert.equal([database([condition(type, 'True')]), database([condition(type, 'False')])], ['', 'blocks']);
  assert.is(database([], { 'status.phase': 'Cluster is unrecoverable and needs manual intervention' }), 'blocks');
  assert.is(database([], { 'status.phase': 'Cluster in healthy state' }), '');
});

test('an error of an Argo CD Application is a fault although it has no status, and a warning is none', () => {
  const application = (type: string) => gains('argoproj.io/v1alpha1', 'Application', [{ type, lastTransitionTime: at(5) }]);
  assert.equal([application('ComparisonError'), application('OrphanedResourceWarning')], ['blocks', '']);
});

/** The differences between two collected states of an Application. */
function applicationGoes(from: object, to: object) {
  const collected = (status: object) => {
    const application = item('argoproj.io/v1alpha1', 'Application', 'argocd/shop', { status });
    return keptPartOf(application, resourceOf(application))!.content;
  };
  return check([collected(from)], [collected(to)]);
}
const health = (status: string, more = {}) => ({ health: { status, ...more }, operationState: { phase: 'Succeeded' } });

test('an Argo CD Application is at fault if its health becomes worse than Progressing', () => {
  const states = ['Suspended', 'Progressing', 'Missing', 'Degraded', 'Unknown'];
  assert.equal(
    states.map((state) => applicationGoes(health('Healthy'), health(state)).outcome),
    ['', '', 'blocks', 'blocks', 'blocks'],
  );
  assert.is(applicationGoes(health('Missing'), health('Degraded')).text, 'blocks: Application argocd/shop has the health Degraded');
  assert.is(applicationGoes(health('Degraded'), health('Degraded')).outcome, 'there-before');
});

test('an Argo CD Application that has never been synced is not at fault for being Missing', () => {
  assert.is(applicationGoes({}, { health: { status: 'Missing' } }).outcome, '');
});

test('the time of an Argo CD health decides if the earlier snapshot lacks the health', () => {
  const outcomeSince = (minutes: number) => applicationGoes({}, health('Degraded', { lastTransitionTime: at(minutes) })).outcome;
  assert.equal([outcomeSince(-5), outcomeSince(5)], ['there-before', 'blocks']);
});

test('collect keeps no source, parameter or message of an Argo CD Application with its health', () => {
  const source = { repoURL: 'https://ci:hunter2@git.example.com/shop', helm: { parameters: [{ name: 'password', value: 'hunter2' }] } };
  const application = item('argoproj.io/v1alpha1', 'Application', 'argocd/shop', {
    spec: { source, destination: { namespace: 'shop', server: 'https://ci:hunter2@example.com' } },
    status: { health: { status: 'Degraded', message: 'hunter2' }, operationState: { phase: 'Failed', syncResult: { source } } },
  });
  const { spec, status } = keptPartOf(application, resourceOf(application))!.content;
  assert.equal(
    [spec, status],
    [{ destination: { namespace: 'shop' } }, { health: { status: 'Degraded' }, operationState: { phase: 'Failed' } }],
  );
});

test('an AKS node gets worse when an event is scheduled for its machine, and not when the event is over', () => {
  const node = (status: string) => host('a', { 'status.conditions[1]': condition('VMEventScheduled', status) });
  const outcomeOf = (from: string, to: string) => checking(nodeDifferences)([node(from)], [node(to)]).outcome;
  assert.equal([outcomeOf('False', 'True'), outcomeOf('True', 'False')], ['blocks', 'listed']);
});

test.run();
