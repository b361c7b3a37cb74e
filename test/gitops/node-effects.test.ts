/** What the effect of a merge says about new versions, without a snapshot or a download. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { mergeLines, mergeSections } from '../../src/report/compare/merge-summary.js';
import { application, prepared } from './prepared.js';
import { object } from './pull-request.js';

const test = suite('gitops: the effect of a new version');

const linesOf = (base, change) => mergeSections(prepared(base, change).effects).flatMap(mergeLines);
const bumped = (apiVersion, kind, specOf) =>
  linesOf(...['v1.33.1', 'v1.33.2'].map((version) => ({ 'clusters/prod/nodes.yaml': object(apiVersion, kind, 'all', specOf(version)) })));

test('a new version of Talos says first that nodes reboot', () => {
  const spec = (version) => ({ talos: { version }, parallelism: 2, nodeSelector: { matchLabels: { pool: 'edge' } } });
  assert.equal(bumped('tuppr.home-operations.com/v1alpha1', 'TalosUpgrade', spec).slice(0, 2), [
    'Effect of the merge on prod: nodes restarted, 1 changed in place',
    '  restart Nodes of TalosUpgrade all: every node with pool=edge stops its pods and reboots, 2 at a time; Talos v1.33.1 to v1.33.2',
  ]);
});

test('a Plan says whether it drains', () => {
  const line = (more) =>
    bumped('upgrade.cattle.io/v1', 'Plan', (version) => ({
      version,
      concurrency: 3,
      nodeSelector: {},
      upgrade: { image: 'rancher/k3s-upgrade' },
      ...more,
    }))[1];
  assert.match(line({}), 'every node restarts Kubernetes without a drain, 3 at a time');
  assert.match(line({ drain: { force: true } }), 'every node is drained');
});

test('a MachineDeployment replaces its machines, unless its strategy is OnDelete', () => {
  const lines = (strategy) =>
    bumped('cluster.x-k8s.io/v1beta1', 'MachineDeployment', (version) => ({ clusterName: 'a', strategy, template: { spec: { version } } }));
  assert.match(lines({ rollingUpdate: { maxUnavailable: '20%' } })[1], /^ {2}replace .* with maxSurge 1 and maxUnavailable 20%/);
  assert.is(lines({ type: 'OnDelete' })[0], 'Effect of the merge on prod: 1 changed in place');
});

const files = (version, values) => ({
  'app.yaml': application({ path: 'chart' }),
  'chart/Chart.yaml': {
    apiVersion: 'v2',
    name: 'own',
    version: '1.0.0',
    dependencies: [{ name: 'nodes', version, repository: 'https://charts.example.invalid' }],
  },
  'chart/values.yaml': { nodes: values },
});

test('a chart that wraps a remote one shows both versions and the changed values', () => {
  const [heading, , line] = linesOf(
    files('4.2.0', { kubernetesVersion: '1.33.1', mode: 'a' }),
    files('3.9.0', { kubernetesVersion: '1.32.4', mode: 'b' }),
  );
  assert.match(line, /from chart nodes 4\.2\.0 to 3\.9\.0; reconfigured: nodes.kubernetesVersion 1\.33\.1 to 1\.32\.4 and nodes.mode$/);
  assert.match(heading, /: nodes may be replaced/);
});

test('a Kubernetes version among the values of a remote chart is checked', () => {
  const fresh = (key, to) =>
    prepared(...['1.33.1', to].map((one) => files('4.2.0', { [key]: one }))).fresh.filter((one) => /minor/.test(one));
  assert.match(
    fresh('kubernetesVersion', '1.32.4').join(),
    /^warning manifest\/minor-downgrade .* from 1.33.1 to 1.32.4, unless the chart/,
  );
  assert.match(fresh('k8s_version', 'v1.35.0').join(), /^warning manifest\/skipped-minor/);
  assert.equal([fresh('kubernetesVersion', '1.34.0'), fresh('kubeVersion', '1.30.0')], [[], []]);
});

test.run();
