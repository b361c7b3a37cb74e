import { gzipSync } from 'node:zlib';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { manifestOf } from '../../../src/cli/collect/helm-secret.js';
import { currentReleases, revisionOf as revisionWith } from '../../../src/input/collect/helm-releases.js';
import { onFiles } from '../../maintenance/shop.js';

const test = suite('collect: Helm releases');

const revisionOf = (secret) => revisionWith(secret, manifestOf(secret));
const base64 = (data: string | Buffer) => Buffer.from(data).toString('base64');
const secret = (version: number, status: string, release: string | Buffer) => ({
  metadata: { namespace: 'shop', labels: { name: 'legacy', owner: 'helm', status, version: `${version}` } },
  data: { release: base64(base64(release)) },
});
const stored = (manifest: string) => gzipSync(JSON.stringify({ config: { password: 'planted-value' }, manifest }));
const MANIFEST = `---
# Source: legacy/templates/secret.yaml
apiVersion: v1
kind: Secret
metadata: { name: db }
stringData: { password: planted-manifest }
--- # a comment
apiVersion: "policy/v1beta1"
kind: PodDisruptionBudget
metadata: { name: web
---
apiVersion: v1
kind: List
items:
  - { apiVersion: batch/v1beta1, kind: CronJob, metadata: { name: "Planted name" } }
  - { apiVersion: planted-token, kind: Thing }
`;

test('only API versions, kinds and names are kept, also of lists and of YAML that does not parse', () => {
  const revision = revisionOf(secret(3, 'deployed', stored(MANIFEST)));
  assert.equal(revision.objects!.map(Object.values), [
    ['v1', 'Secret', 'db'],
    ['policy/v1beta1', 'PodDisruptionBudget', ''],
    ['batch/v1beta1', 'CronJob', ''],
  ]);
  assert.not.match(JSON.stringify(revision), /planted/i);
});

test('the deployed revision counts, or else the last, and one that cannot be decoded has no objects', () => {
  const current = (...secrets: object[]) => currentReleases(secrets.map(revisionOf));
  const [deployed, failed] = [secret(2, 'deployed', stored('')), secret(10, 'failed', JSON.stringify({ manifest: '' }))];
  assert.equal(current(failed, deployed), [{ namespace: 'shop', name: 'legacy', revision: 2, objects: [] }]);
  assert.equal(current(secret(9, 'failed', 'x'), failed)[0], { namespace: 'shop', name: 'legacy', revision: 10, objects: [] });
  assert.equal(current(secret(1, 'deployed', '{"password": planted')), [{ namespace: 'shop', name: 'legacy', revision: 1 }]);
});

function upgradable(helmReleases: object[] | undefined) {
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'a' }, status: { nodeInfo: { kubeletVersion: 'v1.24.17' } } };
  const metadata = { name: 'web', namespace: 'shop', uid: '1', annotations: { 'meta.helm.sh/release-name': 'legacy' } };
  const items = [node, { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { template: { spec: { containers: [] } } } }];
  const header = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterSnapshot', collectedAt: '2026-12-26T00:00:00Z', sources: {} };
  const text = JSON.stringify({ ...header, serverVersion: { gitVersion: 'v1.24.17' }, requestedApis: [], helmReleases, items });
  return onFiles({ 'snapshot.json': text }, 'upgradable', '--today', '2026-12-26').stdout.replaceAll(/\s+/g, ' ');
}

test('upgradable warns about a removed API in a release, and says if releases are unknown', () => {
  const found = upgradable(currentReleases([revisionOf(secret(3, 'deployed', stored(MANIFEST)))]));
  assert.match(found, /warning kube-apiserver 1\.25\S* no longer serves batch\/v1beta1\/cronjobs, which Helm release shop\/legacy holds/);
  assert.match(upgradable(undefined), 'unknown the APIs in Helm releases Fix: Collect the releases with --helm-releases');
  assert.match(upgradable([{ namespace: 'shop', name: 'legacy', revision: 1 }]), 'could not be decoded: shop/legacy');
  assert.not.match(upgradable([]), 'Helm');
});

test.run();
