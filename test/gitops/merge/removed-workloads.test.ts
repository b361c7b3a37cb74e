import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { annotated, prepared } from '../prepared.js';
import { deployment, diffOf, IDLE_DRILL, object } from '../pull-request.js';
import { edited, kustomization, mergeManifests, repository, service, web } from './repository.js';

const test = suite('gitops: workloads that a merge removes, moves or scales to zero');

const namespace = (name: string) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
const moved = deployment(2, {}, 'web', 'shopp');
const ingress = object('networking.k8s.io/v1', 'Ingress', 'web', { defaultBackend: { service: { name: 'web', port: { number: 80 } } } });

test('a move to a namespace that nothing declares is a warning', () => {
  assert.equal(mergeManifests({ web: deployment(2) }, { web: moved }).fresh, [
    'warning manifest/dependency-broken prod: Deployment shop/web moves to the namespace shopp, which no rendered manifest declares: unless it exists, the workload is deleted and not created again',
  ]);
  const kept = mergeManifests({ web: deployment(2), 'clusters/prod/apps.yaml': kustomization('apps', { prune: false }) }, { web: moved });
  assert.match(kept.fresh.join(), /the workload is no longer updated$/);
});

test('a move to a namespace that is declared, or in use, passes', () => {
  assert.equal(mergeManifests({ web: deployment(2) }, { web: [moved, namespace('shopp')] }).fresh, []);
  const other = { 'clusters/prod/cart.yaml': kustomization('cart'), 'cart/cart.yaml': deployment(2, {}, 'cart', 'shopp') };
  assert.equal(mergeManifests({ web: deployment(2), ...other }, { web: moved }).fresh, []);
});

test('a Service or a route that stays fails, and an application is retired whole without a finding', () => {
  const base = { web: web(), service: service(), ingress };
  assert.match(mergeManifests(base, { web: undefined }).fresh.join(), /^warning manifest\/service-without-pods/);
  assert.match(mergeManifests(base, { web: undefined, service: undefined }).fresh.join(), /Service shop\/web is deleted, but Ingress/);
  const retired = diffOf(repository(base), { 'apps/web.yaml': undefined, 'apps/service.yaml': undefined, 'apps/ingress.yaml': undefined }, [
    '--fail-on',
    'review-first',
  ]);
  assert.is(retired.status, 0);
});

const inventory = {
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ClusterInventory',
  metadata: { name: 'prod' },
  spec: { nodes: [{ name: 'cp-1', roles: ['control-plane'] }, { name: 'w-1' }] },
};

test('an inventory is not called a snapshot, and does not show what a Namespace contains', () => {
  const base = repository({ web: deployment(2), old: namespace('old'), 'clusters/prod/inventory.yaml': inventory, ...IDLE_DRILL });
  const { remarks, json } = diffOf(base, { 'apps/old.yaml': undefined });
  assert.not.match(remarks, /rests on the snapshot/);
  assert.match(remarks, /Only the manifests and the inventory of prod were checked: a snapshot/);
  assert.match(JSON.stringify(json.unjudged), /whether data is deleted with it/);
});

const scaler = object('keda.sh/v1alpha1', 'ScaledObject', 'web', { scaleTargetRef: { name: 'web' }, minReplicaCount: 0 });
const idle = (replicas?: number) => ({ web: web({ 'spec.replicas': replicas }), service: service(), scaler });

test('a workload that can scale to zero still has pods', () => {
  for (const replicas of [undefined, 0]) {
    const base = idle(replicas);
    const { fresh, actions } = mergeManifests(base, { web: edited(base.web, { 'spec.template.spec.containers[0].image': 'web:2' }) });
    assert.equal([fresh, actions], [[], ['restart Deployment shop/web']]);
  }
});

test('it loses them with its autoscaler, or when that is paused at zero', () => {
  const paused = annotated(scaler, { 'autoscaling.keda.sh/paused-replicas': '0' });
  assert.match(mergeManifests(idle(0), { scaler: undefined }).fresh.join(), /service-without-pods/);
  assert.match(prepared(repository(idle()), { 'apps/scaler.yaml': paused }).fresh.join(), /service-without-pods/);
});

test.run();
