import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterInWords } from '../../src/report/compare/cluster-names.js';
import { folderWith, premortem } from '../cli/premortem.js';
import { clusterScoped } from './merge/predict.js';
import { configMap, CONTAINER, release, repository, web } from './merge/repository.js';
import { budget, diffOf, drill, type Files, running, snapshot, texts } from './pull-request.js';
import { long } from '../long.js';

const test = suite('gitops: the heading of a comment');

/** The heading, and all that a reader sees before opening a block. */
function commentOn(base: Files, changes: Files) {
  const { folder, remove } = folderWith({ ...texts(base, 'base/'), ...texts({ ...base, ...changes }, 'head/') });
  const { stdout } = premortem(['diff', join(folder, 'base'), join(folder, 'head'), '-f', 'markdown']);
  remove();
  return { heading: /^### (.*)/m.exec(stdout)?.[1], inView: stdout.split('<details>')[0]! };
}

const app = (fields: object = {}) => web({ [`${CONTAINER}.envFrom`]: [{ configMapRef: { name: 'web' } }], ...fields });
const storage = (type: string) => clusterScoped('storage.k8s.io/v1', 'StorageClass', 'fast', { provisioner: 'a', mountOptions: [type] });
const BASE = repository({ app: app(), settings: configMap('web'), db: release('db'), storage: storage('a') });
const SETTINGS = { 'apps/app.yaml': app({ [`${CONTAINER}.args`]: ['-v'], [`${CONTAINER}.workingDir`]: '/a' }) };
const STORAGE = { 'apps/storage.yaml': storage('b') };

test('it says that only the settings of applications were not judged, and lists no fields', () => {
  assert.match(commentOn(BASE, SETTINGS).heading, /^THIS CHANGE PASSES: .*only settings of applications were not judged/);
  assert.equal(diffOf(BASE, SETTINGS).json.unjudged[0]!.reason, 'Deployment: containers[web].args and 1 other field');
});

test('it names a file that no deployment reads', () => {
  assert.match(
    commentOn(BASE, { 'extra/map.yaml': configMap('extra') }).heading,
    /not judged in full: the effect of extra\/map.yaml is unknown/,
  );
});

test('it names the edit of a part of the cluster before other doubts, and all doubts are in view', () => {
  const { heading, inView } = commentOn(BASE, { ...SETTINGS, ...STORAGE, 'apps/db.yaml': release('db', {}, '16.0.0') });
  assert.match(heading, /^THIS CHANGE PASSES, but it leaves 2 doubts. Most important: the change to apps\/storage.yaml/);
  assert.match(inView, /Questions for the reviewer.*apps\/storage.yaml.*apps\/db.yaml/s);
});

test('it names the harm, and a doubt stays in view beside it', () => {
  const { heading, inView } = commentOn(BASE, { ...STORAGE, 'apps/settings.yaml': undefined });
  assert.match(heading, /^THIS CHANGE FAILS: ConfigMap shop\/web is deleted, but Deployment shop\/web needs it/);
  assert.match(inView, /Questions for the reviewer.*apps\/storage.yaml/s);
});

long(test)('a harm behind a new block is not gone', () => {
  const steps = ['w-1', 'w-2'].flatMap((nodes) => [
    { action: 'drain', nodes },
    { action: 'reboot', nodes },
    { action: 'uncordon', nodes },
  ]);
  const [single, ...pods] = running('cache', 'shop', ['w-2']);
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: single!.metadata,
    spec: { selector: { app: 'cache' }, ports: [{ port: 80 }] },
  };
  const base = {
    ...repository({ budget: budget({ minAvailable: 1 }) }),
    ...drill(...steps),
    'clusters/prod/cluster.json': snapshot(single!, ...pods, service),
  };
  const { summary } = diffOf(base, { 'apps/budget.yaml': budget({ minAvailable: 2 }) }).json as { summary: Record<string, number> };
  assert.equal([summary['gone'], summary['lost']! > 0], [0, true]);
});

test('the selector of a cluster generator is put into words', () => {
  assert.is(clusterInWords('prod'), 'prod');
  assert.is(
    clusterInWords('every cluster of hub with env In dev|test,legacy DoesNotExist,size=large'),
    'every cluster of hub whose label env is dev or test, legacy is not set and size is large',
  );
});

test.run();
