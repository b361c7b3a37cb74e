import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { configMap, kustomization, release, repository, service, web } from './merge/repository.js';
import { deployment, diffOf, type Files, object } from './pull-request.js';

const test = suite('gitops: an edit is judged by what depends on it');

/** The reasons for which the change fails review-first. */
function doubts(base: Files, changes: Files) {
  const inApps = Object.fromEntries(Object.entries(changes).map(([name, content]) => [`apps/${name}.yaml`, content]));
  const { status, json } = diffOf(repository(base), inApps, ['--fail-on', 'review-first']);
  return status === 0 ? '' : json.unjudged.map(({ reason }) => reason).join();
}

const labelled = (value, labels: object) => ({ ...value, metadata: { ...value.metadata, labels } });
const claim = object('v1', 'PersistentVolumeClaim', 'data', {
  accessModes: ['ReadWriteMany'],
  resources: { requests: { storage: '1Gi' } },
});
const withoutLabel = (label: string, others: Files = {}) => doubts({ claim: labelled(claim, { [label]: 'web' }), ...others }, { claim });

test('a label that nothing selects or reads passes, also if pods are selected by it', () => {
  const monitor = object('monitoring.coreos.com/v1', 'ServiceMonitor', 'web', { selector: { matchLabels: { app: 'web' } } });
  for (const label of ['app', 'app.kubernetes.io/name', 'team', 'corp.test/owner'])
    assert.is(withoutLabel(label, { web: web(), service: service(), monitor }), '', label);
});

test('a label of a known controller, of software in the input, or that a setting names, is a doubt', () => {
  const flagged = deployment(1, { containers: [{ name: 'backup', image: 'example.com/backup:1', args: ['--filter=tier=web'] }] }, 'backup');
  assert.match(withoutLabel('recurring-job.longhorn.io/source'), /metadata.labels/);
  assert.match(withoutLabel('saver.test/skip', { saver: object('saver.test/v1', 'Schedule', 'daily', {}) }), /metadata.labels/);
  assert.match(withoutLabel('tier', { flagged }), /metadata.labels/);
});

test('a selector is found in a build that the change does not reach', () => {
  const schedule = object('saver.test/v1', 'Schedule', 'daily', {
    labelSelector: { matchExpressions: [{ key: 'keep', operator: 'Exists' }] },
  });
  const others = { 'clusters/prod/saver.yaml': kustomization('saver'), 'saver/daily.yaml': schedule };
  assert.match(withoutLabel('keep', others), /it loses a label by which Schedule shop\/daily selects it/);
});

test('an object of an application that is no longer selected is a doubt, unless the selector changes with it', () => {
  const monitor = (app: string) => object('monitoring.coreos.com/v1', 'ServiceMonitor', 'web', { selector: { matchLabels: { app } } });
  const base = { web: web(), service: labelled(service(), { app: 'web' }), monitor: monitor('web') };
  const renamed = { service: labelled(service(), { app: 'site' }) };
  assert.match(doubts(base, renamed), /^Service: it loses a label by which ServiceMonitor shop\/web selects it/);
  assert.is(doubts(base, { ...renamed, monitor: monitor('site') }), '');
});

test('a word in its name does not make an object a part of the cluster, but a part that uses it does', () => {
  const edit = (name: string, others: Files = {}) => doubts({ map: configMap(name), ...others }, { map: configMap(name, { MODE: 'b' }) });
  assert.is(edit('etcd-dashboard'), '');
  assert.is(doubts({}, { web: deployment(2, { containers: [{ name: 'web', image: 'example.com/web:1' }] }, 'reboot-notifier') }), '');
  const chart = { spec: { chart: 'external-dns', sourceRef: { kind: 'HelmRepository', name: 'charts' } } };
  assert.match(edit('zones', { dns: release('records', { chart, values: { existingConfig: 'zones' } }) }), /ConfigMap/);
});

test.run();
