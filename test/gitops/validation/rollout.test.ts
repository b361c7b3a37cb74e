import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { application, prepared } from '../prepared.js';
import { object } from '../pull-request.js';
import { CONTAINER, configMap, mergeManifests, NAMESPACE, web } from '../merge/repository.js';

const test = suite('validation: whether a rollout finishes');

test('a probe of a port that the container no longer declares is reported', () => {
  const moved = (probe: string, port: string | number, more: object = {}) => {
    const probed = { [`${CONTAINER}.${probe}.httpGet.port`]: port };
    const head = web({ ...probed, ...more, [`${CONTAINER}.ports`]: [{ name: 'main', containerPort: 9090 }] });
    return mergeManifests({ web: web(probed) }, { web: head }).fresh.join();
  };
  assert.match(moved('readinessProbe', 'http'), /^error manifest\/dependency-broken .*has no port named http/);
  assert.match(moved('livenessProbe', 8080), /^warning manifest\/dependency-broken .*declares no port 8080/);
  assert.is(moved('livenessProbe', 8080, { [`${CONTAINER}.args`]: ['--health=:8080'] }), '');
  assert.is(moved('livenessProbe', 9999), '');
});

const MOUNT = { 'spec.template.spec.volumes': [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
const RECREATE = { ...MOUNT, 'spec.strategy.type': 'Recreate' };
const claim = (mode: string, spec: object = {}) =>
  object('v1', 'PersistentVolumeClaim', 'data', { accessModes: [mode], resources: { requests: { storage: '1Gi' } }, ...spec });

test('more pods than the access mode of their claim allows are reported', () => {
  const conflict = (own: object, head: object) =>
    mergeManifests({ claim: own, web: web(RECREATE, 1) }, { web: head })
      .fresh.join()
      .replace(/ manifest\/volume-conflict .*, so/, ':');
  assert.is(
    conflict(claim('ReadWriteOnce'), web(RECREATE, 2)),
    'warning: further pods of Deployment shop/web cannot start on another node',
  );
  assert.is(conflict(claim('ReadWriteOncePod'), web(RECREATE, 2)), 'error: further pods of Deployment shop/web cannot start');
  assert.match(conflict(claim('ReadWriteOnce'), web(MOUNT, 1)), /^warning: the rolling update .* stalls/);
  assert.is(conflict(claim('ReadWriteMany'), web(RECREATE, 2)), '');
  assert.is(conflict(claim('ReadWriteOnce'), web({ ...RECREATE, 'spec.template.spec.nodeName': 'w-1' }, 2)), '');
});

test('pods that their affinity keeps on one node can share a claim, and a conflict of the base is not new', () => {
  const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
  const conflicts = (affinity: object, before = 1) => {
    const fields = { ...RECREATE, 'spec.template.spec.affinity': affinity };
    const { fresh } = mergeManifests({ claim: claim('ReadWriteOnce'), web: web(fields, before) }, { web: web(fields, 3) });
    return fresh.filter((finding) => finding.includes('manifest/volume-conflict')).length;
  };
  const onHosts = (...values: string[]) => ({
    nodeAffinity: {
      [REQUIRED]: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values }] }] },
    },
  });
  const together = (topologyKey: string) => ({ podAffinity: { [REQUIRED]: [{ topologyKey, labelSelector: {} }] } });
  assert.equal([conflicts(onHosts('w-1')), conflicts(onHosts('w-1', 'w-2')), conflicts(onHosts('w-1', 'w-2'), 2)], [0, 1, 0]);
  assert.equal([conflicts(together('kubernetes.io/hostname')), conflicts(together('topology.kubernetes.io/zone'))], [0, 1]);
});

test('a new claim that does not fit its volume stays Pending', () => {
  const spec = { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, nfs: { server: 'nas', path: '/data' } };
  const volume = { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'nas' }, spec };
  const findings = (mode: string) => mergeManifests({ volume }, { claim: claim(mode, { volumeName: 'nas' }) }).fresh.join();
  assert.match(findings('ReadWriteMany'), 'stays Pending: PersistentVolume nas lacks the access mode ReadWriteMany');
  assert.is(findings('ReadWriteOnce'), '');
});

const SERVER = 'https://kubernetes.default.svc';
const SOURCE = { repoURL: 'https://git.example/shop/deploy.git', path: 'web' };
const project = (spec: object = {}) => {
  const limits = { sourceRepos: ['https://git.example/shop/*'], destinations: [{ server: SERVER, namespace: 'shop*' }], ...spec };
  return object('argoproj.io/v1alpha1', 'AppProject', 'shop', limits, 'argocd');
};
const member = (source: object = SOURCE, namespace = 'shop') =>
  application(source, { project: 'shop', destination: { server: SERVER, namespace } });
const denials = (changes: Record<string, object>) =>
  prepared({ 'argocd/project.yaml': project(), 'argocd/web.yaml': member(), 'web/a.yaml': configMap('a') }, changes)
    .fresh.join()
    .replace(/ manifest\/project-denied .* does not permit/, ':');

test('an AppProject limits the repository, the destination and the objects of its Applications', () => {
  assert.is(denials({ 'argocd/web.yaml': member(SOURCE, 'shop-2') }), '');
  assert.is(denials({ 'argocd/web.yaml': member(SOURCE, 'bank') }), 'error: its destination with the namespace bank');
  assert.is(denials({ 'argocd/web.yaml': member({ ...SOURCE, repoURL: 'https://git.example/bank/deploy' }) }), 'error: its repository');
  assert.is(denials({ 'web/b.yaml': configMap('b', {}, 'bank') }), 'error: the namespace bank');
  assert.is(denials({ 'web/b.yaml': NAMESPACE }), 'error: Namespace shop');
});

test('an allow list of an AppProject permits only its kinds', () => {
  const allowing = (kind: string) => denials({ 'argocd/project.yaml': project({ namespaceResourceWhitelist: [{ group: '', kind }] }) });
  assert.equal(['ConfigMap', '*', 'Secret'].map(allowing), ['', '', 'error: ConfigMap a']);
});

test('a denial is only a warning if the base has one of its kind', () => {
  const base = { 'argocd/project.yaml': project(), 'argocd/web.yaml': member(), 'web/a.yaml': configMap('a', {}, 'bank') };
  assert.match(prepared(base, { 'web/b.yaml': configMap('b', {}, 'mail') }).fresh.join(), /^warning manifest\/project-denied .*mail/);
});

test('a narrower AppProject is checked against the Applications that do not change', () => {
  assert.is(
    denials({ 'argocd/project.yaml': project({ namespaceResourceBlacklist: [{ group: '', kind: 'ConfigMap' }] }) }),
    'error: ConfigMap a',
  );
  assert.is(denials({ 'argocd/project.yaml': project({ sourceRepos: ['*', '!https://git.example/shop/*'] }) }), 'error: its repository');
});

test.run();
