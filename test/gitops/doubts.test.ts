import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { CHART, release } from './chart.js';
import { annotated, application } from './prepared.js';
import { deployment, diffOf, type Files, hasRenderers, IDLE_DRILL, object, snapshot } from './pull-request.js';
import { long } from '../long.js';

const test = suite('gitops: which unjudged edits are doubts');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const RBAC = 'rbac.authorization.k8s.io/v1';
const settings = (name: string, value: string, namespace = 'shop') => ({
  ...object('v1', 'ConfigMap', name, undefined, namespace),
  data: { value },
});
const running = (name: string, image: string, argument: string, pod = {}, namespace = 'shop') =>
  deployment(2, { containers: [{ name, image, args: [argument] }], ...pod }, name, namespace);
const mounting = (name: string) => ({ volumes: [{ name, configMap: { name } }] });
const role = (name: string, resource: string) => ({
  ...object(RBAC, 'Role', name),
  rules: [{ apiGroups: [''], verbs: ['get'], resources: [resource] }],
});
const gateway = (name: string, hostname: string, from: string) =>
  object('gateway.networking.k8s.io/v1', 'Gateway', name, { listeners: [{ name, hostname, allowedRoutes: { namespaces: { from } } }] });
const encrypted = (name: string, value: string) => ({
  ...object('v1', 'Secret', name),
  stringData: { a: `ENC[${value}]` },
  sops: { mac: value },
});

/** Nothing but the dependency graph shows that `guard` admits pods. */
const UNCHANGED: Files = {
  'guard.yaml': [
    running('guard', 'example.com/guard:1', 'a', { ...mounting('rules'), serviceAccountName: 'guard' }),
    object('v1', 'Service', 'guard', { selector: { app: 'guard' }, ports: [{ port: 443 }] }),
    {
      ...object(RBAC, 'RoleBinding', 'guard'),
      roleRef: { kind: 'Role', name: 'guard' },
      subjects: [{ kind: 'ServiceAccount', name: 'guard' }],
    },
    {
      ...object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'guard'),
      webhooks: [{ name: 'guard.example.com', clientConfig: { service: { name: 'guard', namespace: 'shop' } } }],
    },
  ],
  'edge.yaml': running('edge', 'traefik:v3.1.0', 'a', {}, 'edge'),
};

const ofApplications = (value: string): Files => ({
  'web.yaml': running('web', 'example.com/web:1', value, mounting('web')),
  'web-settings.yaml': settings('web', value),
  'reader.yaml': role('reader', value),
  'database.yaml': object('example.com/v1', 'Database', 'books', { owner: value }),
  'alerts.yaml': object('monitoring.coreos.com/v1', 'PrometheusRule', 'coredns', { groups: [{ name: value }] }, 'kube-system'),
  'own-gateway.yaml': gateway('own', value, 'Same'),
  'infra/bucket.tf': `resource "aws_s3_bucket" "logs" {\n  bucket = "${value}"\n}\n`,
  'login.yaml': object('gateway.envoyproxy.io/v1alpha1', 'SecurityPolicy', 'login', { targetRefs: [{ kind: 'HTTPRoute', name: value }] }),
  'spread.yaml': deployment(
    2,
    {
      affinity: {
        podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: { topologyKey: value } }] },
      },
    },
    'spread',
  ),
  'teams.yaml': `owner: ${value}\n`,
});

const ofCluster = (value: string): Files => ({
  'rules.yaml': settings('rules', value),
  'guard-role.yaml': role('guard', value),
  'edge-settings.yaml': settings('options', value, 'edge'),
  'proxy.yaml': settings('kube-proxy', value, 'kube-system'),
  'restarter.yaml': running('restarter', 'ghcr.io/kubereboot/kured:1.15.0', value, {}, 'tools'),
  'placed.yaml': deployment(2, { nodeSelector: { disk: value } }, 'placed'),
  'pool.yaml': object('metallb.io/v1beta1', 'IPAddressPool', 'pool', { addresses: [value] }),
  'policy.yaml': object('networking.k8s.io/v1', 'NetworkPolicy', 'deny', { podSelector: { matchLabels: { app: value } } }),
  'shared-gateway.yaml': gateway('shared', value, 'All'),
  'store.yaml': object('example.com/v1', 'Database', 'store', { storage: { size: value } }),
  'hidden.yaml': encrypted('hidden', value),
  'hosts/kubelet.yaml': { apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration', clusterDomain: value },
  'hosts/containerd.toml': `root = "/${value}"\n`,
  'infra/eks.tf': `resource "aws_eks_cluster" "prod" {\n  version = "${value}"\n  role_arn = aws_iam_role.main.arn\n}\n`,
  'infra/role.tf': `resource "aws_iam_role" "main" {\n  name = "${value}"\n}\n`,
  'infra/prod.tfvars': `release = "${value}"\n`,
  'limits.yaml': object('gateway.envoyproxy.io/v1alpha1', 'SecurityPolicy', 'limits', { targetRefs: [{ kind: 'Gateway', name: value }] }),
  'port.yaml': object(
    'v1',
    'Service',
    'edge',
    { selector: { app: 'edge' }, ports: [{ port: value.charCodeAt(0), targetPort: 80 }] },
    'edge',
  ),
  'runbooks/cloud.sh': `aws ec2 terminate-instances --instance-ids $(kubectl get ${value})\n`,
  'runbooks/unknown.sh': `ssh ${value} ./flash\n`,
  'runbooks/all.sh': `ssh ${value} sudo reboot\n`,
  'runbooks/page.md': `\`\`\`sh\nkubectl drain ${value}\n\`\`\`\n`,
});

function filesOf(base: Files, changes: Files) {
  const { status, findings, json } = diffOf({ ...UNCHANGED, ...base }, changes, ['--fail-on-doubt']);
  const doubted = findings.filter(({ rule }) => rule === 'input/unjudged').map(({ location }) => location.file);
  return { status, doubted: doubted.sort(), listed: json.unjudged.map(({ file }) => file).sort() };
}

test('the settings of applications are listed, and pass', () => {
  const expected = { status: 0, doubted: [], listed: Object.keys(ofApplications('a')).sort() };
  assert.equal(filesOf({ ...ofCluster('a'), ...ofApplications('a') }, ofApplications('b')), expected);
});

test('an edit of a part on which the cluster relies is a doubt', () => {
  const plans = ['runbooks/all.sh', 'runbooks/cloud.sh'];
  const { status, doubted } = filesOf(ofCluster('a'), ofCluster('b'));
  assert.equal([status, [...doubted, ...plans].sort()], [1, Object.keys(ofCluster('a')).sort()]);
});

test('additions that nothing uses pass, and so do prose and other scripts', () => {
  const changes = {
    'a.yaml': [settings('notes', 'a'), role('reader', 'pods')],
    'list.sh': '# no reboot\nls ~/.ssh\naws ec2 describe-instances\n',
    'README.md': 'Never reboot.\n',
  };
  assert.equal(filesOf({}, changes), { status: 0, doubted: [], listed: ['a.yaml', 'a.yaml'] });
});

test('a deleted claim, a deleted controller, a new maintenance tool and a bump without a snapshot are doubts', () => {
  const plan = (version: string) => object('upgrade.cattle.io/v1', 'Plan', 'all', { upgrade: { image: 'rancher/k3s-upgrade' }, version });
  const base = { 'claim.yaml': object('v1', 'PersistentVolumeClaim', 'data', {}), 'upgrade.yaml': plan('v1.30.4+k3s1') };
  const changes = {
    'claim.yaml': undefined,
    'edge.yaml': undefined,
    'tool.yaml': ofCluster('a')['restarter.yaml'],
    'upgrade.yaml': plan('v1.30.5+k3s1'),
  };
  assert.equal([...new Set(filesOf(base, changes).doubted)], Object.keys(changes));
});

test('a further source of an Application is judged by its objects, unless another source changes its revision', () => {
  const from = (targetRevision: string, ...paths: string[]) => ({
    'app.yaml': application(undefined, { sources: paths.map((path) => ({ repoURL: 'https://example.com/own', path, targetRevision })) }),
  });
  const base = { ...from('HEAD', 'a'), 'a/a.yaml': settings('a', 'a'), 'b/b.yaml': settings('b', 'b') };
  assert.equal(filesOf(base, from('HEAD', 'a', 'b')).doubted, []);
  assert.equal(filesOf(base, from('v2', 'a', 'b')).doubted, ['app.yaml']);
});

const collected = (day: string) =>
  JSON.stringify({
    ...JSON.parse(snapshot()),
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterSnapshot',
    collectedAt: `${day}T10:00:00Z`,
    sources: { nodes: 'collected', pods: 'collected' },
  });

test('the verdict names the age of the snapshot, and that the change edits it', () => {
  const base = { ...IDLE_DRILL, 'clusters/prod/cluster.json': collected('2026-01-01'), 'apps/web.yaml': deployment(2) };
  const remarksOf = (more: Files) => diffOf(base, { 'apps/web.yaml': deployment(3), ...more }, ['--today', '2026-01-11']).remarks;
  assert.match(remarksOf({}), /^The verdict rests on the snapshot of prod \(collected on 2026-01-01, 10 days ago\)/);
  assert.match(
    remarksOf({ 'clusters/prod/cluster.json': collected('2026-01-10') }),
    /^This change also edits the snapshot of prod.*\n.*1 day ago/,
  );
});

long(test)('a manifest of a Node, or of a Pod on one, is no snapshot', () => {
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'gpu-1' }, spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } };
  const pod = object('v1', 'Pod', 'probe', { nodeName: 'gpu-1', containers: [{ name: 'probe', image: 'example.com/probe:1' }] });
  for (const manifest of [node, [node, pod], { apiVersion: 'v1', kind: 'List', items: [node] }]) {
    const base = { 'node.yaml': manifest, 'web.yaml': deployment(2) };
    assert.is(filesOf(base, { 'cart.yaml': deployment(2, {}, 'cart') }).status, 0);
    assert.equal(filesOf(base, { 'web.yaml': deployment(2, { nodeSelector: { disk: 'ssd' } }) }).doubted, ['web.yaml']);
  }
});

test('a values file of Argo CD fails without the source that it names', () => {
  const chart = { repoURL: 'https://charts.example', chart: 'web', targetRevision: '1.0.0' };
  const using = (options: object) => ({ ...chart, helm: { valueFiles: ['$values/web.yaml'], ...options } });
  const from = (ref: string) => ({ repoURL: 'https://example.com/own', ref });
  const base = { 'app.yaml': application(undefined, { sources: [using({}), from('values')] }), 'web.yaml': 'replicas: 2\n' };
  for (const spec of [
    { sources: [using({})] },
    { sources: [using({ ignoreMissingValueFiles: true }), from('settings')] },
    { sources: [{ ...chart, chart: 'other' }, using({})] },
    { source: using({}) },
  ]) {
    const { status, findings } = diffOf(base, { 'app.yaml': application(undefined, spec) });
    assert.is(status, 2, JSON.stringify(spec));
    assert.match(findings.map(({ message }) => message).join(), 'needs a source with "ref: values"');
  }
});

test('the configuration of the guide judges a plan in changes/', () => {
  const guide = readFileSync(new URL('../../docs/guides/check-pull-requests.md', import.meta.url), 'utf8');
  const base = {
    'premortem.yaml': /# premortem.yaml\n[^`]+/.exec(guide)[0],
    'clusters/prod/snapshot.json': snapshot(),
    'apps/web.yaml': deployment(2),
  };
  const withStep = (step: object) =>
    diffOf(base, {
      'changes/plan.yaml': {
        apiVersion: 'premortem.dev/v1alpha1',
        kind: 'ChangePlan',
        metadata: { name: 'plan' },
        spec: { steps: [step] },
      },
    });
  assert.is(withStep({ action: 'wait', duration: '1m' }).status, 0);
  const harmful = withStep({ action: 'run', command: 'ssh cp-1 sudo reboot' });
  assert.equal([harmful.status, harmful.rules.some((rule) => rule.startsWith('outage/'))], [1, true]);
});

rendering('a bump of one release is judged with its own settings, on the Ingresses of its own class', () => {
  const own = '{{ .Release.Name }}';
  const template = [
    running(own, 'registry.k8s.io/ingress-nginx/controller:{{ .Values.tag }}', 'a'),
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: `${own}-ingress-nginx-controller` },
      data: { 'annotations-risk-level': '{{ .Values.risk }}' },
    },
    { apiVersion: 'networking.k8s.io/v1', kind: 'IngressClass', metadata: { name: own }, spec: { controller: `k8s.io/${own}` } },
  ];
  const ingress = {
    ...object('networking.k8s.io/v1', 'Ingress', 'web', { ingressClassName: 'public' }),
    metadata: { name: 'web', annotations: { 'nginx.ingress.kubernetes.io/configuration-snippet': 'x' } },
  };
  const breaks = (bumped: string, lenient: string) => {
    const at = (name: string, tag: string) => ({
      [`${name}.yaml`]: release(
        { tag, risk: name === lenient ? 'Critical' : 'High' },
        { chart: { spec: { chart: './ingress-nginx', sourceRef: { kind: 'GitRepository', name: 'flux-system' } } } },
        name,
      ),
    });
    const base = {
      'ingress-nginx/Chart.yaml': { ...CHART, name: 'ingress-nginx' },
      'ingress-nginx/templates/all.yaml': template,
      'ingress.yaml': ingress,
    };
    const { rules } = diffOf({ ...base, ...at('internal', 'v1.11.5'), ...at('public', 'v1.11.5') }, at(bumped, 'v1.12.6'));
    return rules.join();
  };
  assert.equal([breaks('public', 'internal'), breaks('public', 'public'), breaks('internal', '')], ['manifest/published-change', '', '']);
});

rendering('a bump is tested against the objects of builds that it does not change', () => {
  const controller = (tag: string) => ({
    'edge/all.yaml': running('edge', `registry.k8s.io/ingress-nginx/controller:${tag}`, 'a', {}, 'edge'),
  });
  const annotations = { 'nginx.ingress.kubernetes.io/configuration-snippet': 'x' };
  const base = {
    ...controller('v1.11.5'),
    'shop/kustomization.yaml': { resources: ['ingress.yaml'], namePrefix: 'a-' },
    'shop/ingress.yaml': annotated(object('networking.k8s.io/v1', 'Ingress', 'web', {}), annotations),
  };
  assert.equal(diffOf(base, controller('v1.12.6')).rules, ['manifest/published-change']);
});

rendering('the repair of a root has no effect on what it deploys', () => {
  const base = {
    'root/kustomization.yaml': { resources: ['a.yaml', 'b.yaml'] },
    'root/a.yaml': application({ path: 'shop' }),
    'root/b.yaml': application({ path: 'notes' }),
    'shop/web.yaml': [{ ...deployment(2), metadata: { name: 'web' } }],
    'notes/notes.yaml': settings('notes', 'a'),
  };
  const { json, status } = diffOf(base, { 'root/b.yaml': application({ path: 'notes' }, {}, { name: 'notes' }) }, ['--fail-on', 'error']);
  assert.equal([status, json.unjudged.map(({ file }) => file)], [0, ['root/b.yaml']]);
  assert.not.match(JSON.stringify(json), 'default/web');
});

rendering('a version that only the folder crds adds is not served after an upgrade', () => {
  const side = (...versions: string[]): Files => ({
    'chart/Chart.yaml': CHART,
    'chart/crds/cart.yaml': object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'carts.example.com', {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Cart', plural: 'carts' },
      versions: versions.map((name) => ({ name, served: true, storage: name === 'v1', schema: { openAPIV3Schema: { type: 'object' } } })),
    }),
    'release.yaml': release({}),
    'cart.yaml': object(`example.com/${versions.at(-1)}`, 'Cart', 'main'),
  });
  assert.match(
    diffOf(side('v1'), side('v1', 'v2')).findings[0].message,
    'does not serve the version v2, because its deployer does not update it',
  );
});

test.run();
