/** What the manifests and charts of a plan restore, remove and need. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../cli/premortem.js';
import { hasRenderers } from '../../gitops/pull-request.js';
import { requires } from '../../requires.js';
import { dump, env, node, NODES, object, service } from './objects.js';
import { drain, findingsOf, workload } from './simulated.js';

const test = suite('dependencies/applied');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const OWNED = { annotations: { 'meta.helm.sh/release-name': 'base', 'meta.helm.sh/release-namespace': 'shop' } };
const configMap = (name: string, metadata = {}) => object('v1', 'ConfigMap', name, {}, metadata);
const web = workload('Deployment', 'web', ['w-1'], { container: { envFrom: [{ configMapRef: { name: 'settings' } }] } });
const REMOVE = 'kubectl -n shop delete cm settings';
const LOSS = /irreversible-loss: .*ConfigMap shop\/settings/;

/** The findings of a script beside a dump and other files. */
function lint(items: readonly object[], script: string, files: Record<string, string>) {
  const { folder, remove } = folderWith({ 'cluster/dump.json': dump([...NODES, ...items]), 'plan.sh': `set -e\n${script}\n`, ...files });
  try {
    const { findings } = JSON.parse(premortem(['lint', 'plan.sh', 'cluster', '-f', 'json'], { cwd: folder }).stdout);
    return findings.map(({ severity, rule, message }) => `${severity} ${rule}: ${message}`).join('\n');
  } finally {
    remove();
  }
}

test('kubectl create restores a deleted ConfigMap only if it names that ConfigMap', () => {
  const after = (command: string) => findingsOf(web, REMOVE, command, drain('w-1'));
  assert.is(after('kubectl -n shop create configmap settings --from-file=x'), '');
  assert.match(after('kubectl -n shop create configmap other --from-file=x'), /^error irreversible-loss/);
  assert.match(after('kubectl create namespace other'), /^error irreversible-loss/);
  assert.match(after('kubectl apply -f unread.yaml'), /^warning irreversible-loss/);
  assert.is(findingsOf([...web, configMap('settings', OWNED)], REMOVE, 'helm upgrade base repo/base -n shop', drain('w-1')), '');
});

test('applying a manifest from the repository restores the objects in it', () => {
  const script = `${REMOVE}\nkubectl apply -f manifests/new.yaml\n${drain('w-1')}`;
  const withManifest = (name: string) => lint(web, script, { 'manifests/new.yaml': JSON.stringify(configMap(name)) });
  assert.not.match(withManifest('settings'), LOSS);
  assert.match(withManifest('other'), /^error outage\/irreversible-loss: .*ConfigMap shop\/settings/m);
});

rendering("helm upgrade with a local chart is simulated with the chart's replicas and objects", () => {
  const [controller, ...pods] = workload('Deployment', 'api', ['w-1', 'w-2']);
  const api = { ...controller!, metadata: { ...controller!.metadata, ...OWNED } };
  const items = [...web, api, ...pods, service('api'), configMap('settings', OWNED)];
  const chart = {
    'base/Chart.yaml': 'apiVersion: v2\nname: base\nversion: 1.0.0\n',
    'base/values.yaml': 'replicas: 2\nsettings: true\n',
    'base/templates/api.yaml': JSON.stringify(api).replace('"replicas":2', '"replicas": {{ .Values.replicas }} '),
    'base/templates/settings.yaml': `{{ if .Values.settings }}\n${JSON.stringify(configMap('settings'))}\n{{ end }}`,
  };
  const upgrade = (options: string) => lint(items, `helm upgrade base ./base -n shop ${options}`, chart);
  const unchanged = upgrade('--reset-values');
  assert.match(unchanged, /with the chart's images and replicas, but what else changes/);
  assert.not.match(unchanged, /outage\//);
  const reduced = upgrade('--set replicas=0,settings=false');
  assert.match(reduced, /outage\/service-unreachable: .*shop\/api/);
  assert.match(reduced, LOSS);
  assert.not.match(upgrade('--set replicas=0 --reuse-values'), /outage\/|the chart's images/);
});

test('new pods wait while Cilium has lost its API endpoint, but not while Flannel has', () => {
  const servers = [2, 3].map((n) => ({
    ...node(`cp-${n}`, `10.0.0.1${n}`, { 'node-role.kubernetes.io/control-plane': '' }),
    spec: { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] },
  }));
  const withAgent = (name: string) => {
    const agent = workload('DaemonSet', name, ['w-1', 'w-2', 'w-3'], { container: env({ KUBERNETES_SERVICE_HOST: '10.0.0.11' }) });
    return findingsOf(
      [...servers, ...agent, ...workload('Deployment', 'web', ['w-1'])],
      { action: 'shutdown', node: 'cp-1', mode: 'graceful' },
      drain('w-1'),
    );
  };
  assert.match(withAgent('cilium'), /dependency-unavailable: pods wait for the API endpoint of shop\/cilium/);
  assert.not.match(withAgent('kube-flannel'), /dependency-unavailable/);
});

test.run();
