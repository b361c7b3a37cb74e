/** What `--allow-remote` downloads, and what a failed download means. `npm run lab -- downloads` tries every fault at every request. */
import { hash } from 'node:crypto';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { long } from '../long.js';
import { requiresPrograms } from '../requires.js';
import { CHART, release } from './chart.js';
import { bumpWithFault, deployedFrom, remoteDiff, serveVersions, SOURCES } from './faulty-servers.js';
import { application, fluxKustomization } from './prepared.js';
import { deployment, object, texts } from './pull-request.js';

const test = suite('gitops: downloads');
const withTools = requiresPrograms(test, 'helm', 'kustomize', 'tar');
const withServer = (title, use) =>
  withTools(title, async () => {
    const server = await serveVersions();
    await use(server).finally(server.close);
  });

for (const source of SOURCES) {
  const declare = source === 'http' ? withTools : long(withTools);
  declare(`a bump by ${source} is tried again, and asks no other server`, async () => {
    const { status, output, otherRequests } = await bumpWithFault({ source, version: '1.0.1', fault: 429, at: 0 });
    assert.equal([status, otherRequests], [0, []], output);
    assert.match(output, 'replicas 2 to 3');
  });

  withTools(`a bump by ${source} fails if only one side cannot be downloaded`, async () => {
    const { status, output } = await bumpWithFault({ source, version: '2.0.0', fault: 404, at: 0 });
    assert.is(status, 1, output);
    assert.match(output, 'could not be downloaded: the server answered 404 Not Found');
    assert.match(output, 'THIS CHANGE FAILS: 1 build could not be checked.');
  });
}

withServer('a misspelt chart and a missing version are named, without the credentials of the URL', async (server) => {
  const at = (login, version, chart = 'web') => deployedFrom('http', `${login}@${server.host}`, version, { chart });
  const misspelt = await remoteDiff(at('me:planted', '1.0.0'), at('me:planted', '1.0.0', 'wbe'), '-f', 'markdown');
  assert.match(misspelt.output, /no chart of that name \\?\(did you mean web/);
  const missing = await remoteDiff(at('planted', '1.0.0'), at('planted', '3.x'), '-f', 'json');
  assert.match(missing.output, 'has no such version');
  assert.not.match(misspelt.output + missing.output, 'planted');
});

withServer('an unchanged release is downloaded if its values name what the change deletes', async ({ host, requests }) => {
  const maps = { 'settings.yaml': object('v1', 'ConfigMap', 'settings'), 'spare.yaml': object('v1', 'ConfigMap', 'spare') };
  const base = { ...deployedFrom('http', host, '1.0.0', { values: { mount: 'settings' } }), ...maps };
  assert.equal([(await remoteDiff(base, { 'spare.yaml': undefined })).status, requests], [0, []]);
  assert.match(
    (await remoteDiff(base, { 'settings.yaml': undefined })).output,
    /error ConfigMap shop\/settings is deleted, but Deployment/,
  );
});

withServer(
  'an unchanged release is downloaded if a ConfigMap that it names loses a key, and not for another value',
  async ({ host, requests }) => {
    const settings = (data) => ({ 'settings.yaml': { ...object('v1', 'ConfigMap', 'settings'), data } });
    const base = { ...deployedFrom('http', host, '1.0.0', { values: { mount: 'settings' } }), ...settings({ a: '1', b: '1' }) };
    await remoteDiff(base, settings({ a: '1', b: '2' }));
    assert.equal(requests, []);
    await remoteDiff(base, settings({ a: '1' }));
    assert.match(JSON.stringify(requests), '1.0.0');
  },
);

withServer(
  'a change of a file that nothing deploys downloads only a release whose values name a repository',
  async ({ host, requests }) => {
    const changeBeside = (values) => {
      const base = {
        ...texts(deployedFrom('http', host, '1.0.0', { values }), 'apps/web/'),
        'clusters/prod/web.yaml': fluxKustomization('web'),
        'far/a.yaml': deployment(2, {}, 'far'),
      };
      return remoteDiff(base, { 'far/a.yaml': deployment(3, {}, 'far') });
    };
    await changeBeside({ title: 'a' });
    assert.equal(requests, []);
    await changeBeside({ repoURL: 'https://git.example.com/fleet' });
    assert.match(JSON.stringify(requests), '1.0.0');
  },
);

withServer('a bump of Kubernetes downloads only the charts of its own cluster', async ({ host, requests }) => {
  const plan = (version) => ({
    'clusters/east/upgrade.yaml': object('upgrade.cattle.io/v1', 'Plan', 'all', { upgrade: { image: 'rancher/k3s-upgrade' }, version }),
  });
  const east = texts(deployedFrom('http', host, '1.0.0'), 'clusters/east/');
  const west = texts(deployedFrom('http', host, '2.0.0'), 'clusters/west/');
  await remoteDiff({ ...east, ...west, ...plan('v1.30.4+k3s1') }, plan('v1.30.5+k3s1'));
  assert.match(JSON.stringify(requests), '1.0.0');
  assert.not.match(JSON.stringify(requests), '2.0.0');
});

withServer('a remote file is downloaded for a change of a manifest that is listed after it', async ({ host }) => {
  const configMapGenerator = [{ name: 'page', files: [`page=http://${host}/1.0.0.yaml`] }];
  const base = {
    'clusters/prod/web.yaml': fluxKustomization('web'),
    'apps/web/kustomization.yaml': { configMapGenerator, resources: ['web.yaml'] },
    'apps/web/web.yaml': deployment(2),
  };
  assert.match((await remoteDiff(base, { 'apps/web/web.yaml': deployment(3) })).output, 'replicas 2 to 3');
});

withServer('the name of a chart is not added to an OCI address that ends with it', async ({ host }) => {
  const app = application({ repoURL: `oci://${host}/charts/web`, chart: 'web', targetRevision: '9.0.0' });
  assert.match(
    (await remoteDiff({ 'web.yaml': deployment(2) }, { 'app.yaml': app })).output,
    `chart web 9.0.0 of oci://${host}/charts could not`,
  );
});

withServer('the digest of an OCIRepository overrules its tag', async ({ host, paths }) => {
  function pinnedTo(version) {
    const ref = { tag: '1.0.0', digest: `sha256:${hash('sha256', paths[`/v2/web/manifests/${version}`])}` };
    const source = object('source.toolkit.fluxcd.io/v1', 'OCIRepository', 'web', { url: `oci://${host}/web`, insecure: true, ref });
    return { 'web.yaml': [source, release({}, { chart: undefined, chartRef: { kind: 'OCIRepository', name: 'web' } })] };
  }
  const { output } = await remoteDiff(pinnedTo('1.0.0'), pinnedTo('2.0.0'), '--show-diff');
  assert.match(output, 'spec.selector is immutable');
  assert.not.match(output, 'does not show');
});

withServer('Chart.lock selects the version of a dependency, and an outdated lock is named', async ({ host }) => {
  const dependencies = (version) => [{ name: 'web', repository: `http://${host}`, version }];
  const wrapper = (range, locked) => ({
    'chart/Chart.yaml': { ...CHART, name: 'wrapper', dependencies: dependencies(range) },
    'chart/Chart.lock': { dependencies: dependencies(locked) },
    'release.yaml': release({}),
  });
  assert.match((await remoteDiff(wrapper('>=1', '1.0.0'), wrapper('>=1', '2.0.0'))).output, 'spec.selector is immutable');
  assert.match((await remoteDiff(wrapper('^1', '1.0.0'), wrapper('^2', '1.0.0'))).output, /warning .*has web 1.0.0 instead of \^2/);
});

test.run();
