import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { installedAddons } from '../../../src/kubernetes/installed-addons.js';
import { addonsIn } from '../../../src/kubernetes/versions/addons.js';
import { BUILT_IN_TABLES } from '../../../src/kubernetes/versions/tables.js';
import { findingsOf, nodes, object, run, service, workload } from '../../kubernetes/dependencies/cluster.js';

const test = suite('installed add-ons');

const upgrade = (to) => ({ action: 'upgrade', component: 'control-plane', to });
const messages = (rule, objects, ...steps) => findingsOf(`upgrade/${rule}`, objects, steps).map(({ message }) => message);
const found = (image, kind = 'Deployment') =>
  installedAddons({ workloads: [{ name: 'a', kind, images: [image] }] }, '1.34')
    .map(({ name, version }) => `${name} ${version}`)
    .join();

/** The repository in each project's own manifests, chart or installation guide. */
const DEFAULT_IMAGES = {
  'AAD Pod Identity': 'mcr.microsoft.com/oss/azure/aad-pod-identity/nmi',
  'Amazon EBS CSI driver': 'public.ecr.aws/ebs-csi-driver/aws-ebs-csi-driver',
  'Amazon EFS CSI driver': 'public.ecr.aws/efs-csi-driver/amazon/aws-efs-csi-driver',
  'Amazon VPC CNI': '602401143452.dkr.ecr.us-west-2.amazonaws.com/amazon-k8s-cni',
  'Argo CD': 'quay.io/argoproj/argocd',
  'AWS cloud controller manager': 'registry.k8s.io/provider-aws/cloud-controller-manager',
  'AWS Load Balancer Controller': 'public.ecr.aws/eks/aws-load-balancer-controller',
  Calico: 'quay.io/calico/node',
  'cert-manager': 'quay.io/jetstack/cert-manager-controller',
  Cilium: 'quay.io/cilium/cilium',
  CloudNativePG: 'ghcr.io/cloudnative-pg/cloudnative-pg',
  'Cluster Autoscaler': 'registry.k8s.io/autoscaling/cluster-autoscaler',
  Contour: 'ghcr.io/projectcontour/contour',
  'CSI snapshot controller': 'registry.k8s.io/sig-storage/snapshot-controller',
  Descheduler: 'registry.k8s.io/descheduler/descheduler',
  ECK: 'docker.elastic.co/eck/eck-operator',
  'Envoy Gateway': 'docker.io/envoyproxy/gateway',
  'External Secrets Operator': 'ghcr.io/external-secrets/external-secrets',
  ExternalDNS: 'registry.k8s.io/external-dns/external-dns',
  'F5 NGINX Ingress Controller': 'nginx/nginx-ingress',
  Flannel: 'ghcr.io/flannel-io/flannel',
  'Flux kustomize-controller': 'ghcr.io/fluxcd/kustomize-controller',
  Gatekeeper: 'openpolicyagent/gatekeeper',
  'ingress-nginx': 'registry.k8s.io/ingress-nginx/controller',
  Istio: 'registry.istio.io/release/pilot',
  'Istio add-on for AKS': 'mcr.microsoft.com/oss/v2/istio/pilot',
  Karpenter: 'public.ecr.aws/karpenter/controller',
  KEDA: 'ghcr.io/kedacore/keda',
  'kube-state-metrics': 'registry.k8s.io/kube-state-metrics/kube-state-metrics',
  'Kubernetes Dashboard': 'docker.io/kubernetesui/dashboard-api',
  kured: 'ghcr.io/kubereboot/kured',
  Kyverno: 'ghcr.io/kyverno/kyverno',
  Linkerd: 'cr.l5d.io/linkerd/controller',
  Longhorn: 'longhornio/longhorn-manager',
  MetalLB: 'quay.io/metallb/controller',
  'Metrics Server': 'registry.k8s.io/metrics-server/metrics-server',
  'NFS CSI driver': 'registry.k8s.io/sig-storage/nfsplugin',
  'OpenTelemetry Operator': 'ghcr.io/open-telemetry/opentelemetry-operator/opentelemetry-operator',
  'Prometheus Operator': 'quay.io/prometheus-operator/prometheus-operator',
  Reloader: 'ghcr.io/stakater/reloader',
  Rook: 'docker.io/rook/ceph',
  'Sealed Secrets': 'bitnami/sealed-secrets-controller',
  'Secrets Store CSI Driver': 'registry.k8s.io/csi-secrets-store/driver',
  Strimzi: 'quay.io/strimzi/operator',
  Traefik: 'docker.io/traefik',
  Vault: 'hashicorp/vault',
  Velero: 'velero/velero',
  'Vertical Pod Autoscaler': 'registry.k8s.io/autoscaling/vpa-recommender',
  'vSphere cloud provider': 'registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere',
  'Weave Net': 'weaveworks/weave-kube',
};

test('recognizes every add-on by its default image, also in a mirror and with a digest', () => {
  assert.equal(
    Object.keys(DEFAULT_IMAGES),
    addonsIn(BUILT_IN_TABLES).map(({ name }) => name),
  );
  for (const [name, image] of Object.entries(DEFAULT_IMAGES))
    for (const reference of [`${image}:v1.2.3`, `mirror:5000/proxy/${image}:v1.2.3@sha256:00`])
      assert.is(found(reference), `${name} v1.2.3`);
});

test('recognizes flattened names, architectures and images without a tag', () => {
  for (const [image, expected] of [
    ['rancher/mirrored-calico-node:v3.29.1', 'Calico v3.29.1'],
    ['rancher/mirrored-library-traefik:2.11.18', 'Traefik 2.11.18'],
    ['rancher/mirrored-metrics-server:v0.7.2', 'Metrics Server v0.7.2'],
    ['k8s.gcr.io/metrics-server-amd64:v0.3.6', 'Metrics Server v0.3.6'],
    ['registry.example/quay.io-jetstack-cert-manager-controller:v1.16.0', 'cert-manager v1.16.0'],
    ['traefik:v3.1.0', 'Traefik v3.1.0'],
    ['quay.io/cilium/cilium@sha256:00', 'Cilium '],
  ])
    assert.is(found(image), expected);
});

test('takes no other image for an add-on', () => {
  for (const image of `nginx traefik/whoami acme/auth-traefik acme/controller acme/gateway acme/custom-metrics-server node acme/pilot
    mcr.microsoft.com/aks/karpenter/controller gke.gcr.io/metrics-server quay.io/ceph/ceph hashicorp/vault-k8s calico/node-driver-registrar
    ghcr.io/cloudnative-pg/postgresql velero/velero-plugin-for-aws rajchaudhuri/weave-kube ghcr.io/flannel-io/flannel-cni-plugin
    quay.io/keycloak/keycloak-gatekeeper amazon-k8s-cni-init acme/brook/ceph acme/brook-ceph`.split(/\s+/))
    assert.is(found(`${image}:1.2.3`), '', image);
  assert.is(found('quay.io/argoproj/argocd:v2.8.0', 'CronJob'), '');
});

test('warns about an outdated add-on for a target beyond its table, and names the release to move to', () => {
  const cluster = [...nodes('v1.31.4-eks-ae9a62a'), ...workload('karpenter', 'public.ecr.aws/karpenter/controller:1.2.1')];
  const check = (to) =>
    findingsOf('upgrade/addon-unsupported', cluster, [run(`eksctl upgrade cluster --name prod --version ${to} --approve`)]).map(
      ({ severity, message }) => `${severity}: ${message.replace(/ after step [^;]*/, '')}`,
    );
  const warning = 'warning: Karpenter 1.2.1 supports Kubernetes 1.25 to 1.32, but runs on';
  assert.equal(check('1.32'), []);
  assert.equal(check('1.36'), [`${warning} 1.36; the next release known to support it is 1.13`]);
  assert.equal(check('1.37'), [`${warning} 1.37; the table of 2026-08-21 has no release for that version`]);
});

test('says that a range is only tested where the source does', () => {
  const [message] = messages('addon-unsupported', [...nodes(), ...workload('keda', 'ghcr.io/kedacore/keda:2.20.0')], upgrade('1.32.0'));
  assert.match(message, /^KEDA 2.20.0 is tested with Kubernetes 1.33 to 1.35, .*; the last release known to support it is 2.19$/);
});

test('names a retired add-on once, also while it is supported', () => {
  const cluster = [...nodes('v1.33.4'), ...workload('ingress', 'registry.k8s.io/ingress-nginx/controller:v1.15.1')];
  const steps = [upgrade('1.34.0'), upgrade('1.35.0')];
  assert.equal(messages('addon-retired', cluster, ...steps), ['ingress-nginx is retired, and gets no fixes for new Kubernetes versions']);
  assert.equal(messages('addon-unsupported', cluster, ...steps), []);
  assert.match(messages('addon-unsupported', cluster, ...steps, upgrade('1.36.0')).join(), /; the project is retired$/);
  assert.equal(messages('addon-retired', cluster, upgrade('1.33.5')), []);
});

const inNamespace = (namespace, objects) => objects.map((item) => ({ ...item, metadata: { ...item.metadata, namespace } }));

test('names the controllers without a table once, and no application or part of Kubernetes', () => {
  const webhook = { name: 'policy.acme.example', clientConfig: { service: { namespace: 'kube-system', name: 'policy' } } };
  const cluster = [
    ...nodes(),
    ...inNamespace('db', workload('acme-operator', 'acme/db-operator:1.0.0')),
    ...workload('policy', 'acme/policy:1.0.0'),
    service('policy'),
    object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'policy', { webhooks: [webhook] }),
    ...workload('router', 'cloudnativelabs/kube-router:v2.0.0', ['n1'], { kind: 'DaemonSet' }),
    ...workload('upgrades', 'rancher/system-upgrade-controller:v0.14.0'),
    ...workload('calico-node', 'calico/node:v3.30.0', ['n1'], { kind: 'DaemonSet' }),
    ...workload('calico-kube-controllers', 'calico/kube-controllers:v3.30.0'),
    ...workload('csi-attacher', 'registry.k8s.io/sig-storage/csi-attacher:v4.0.0'),
    ...workload('disks', 'acme/disks:1.0.0', ['n1'], {
      pod: { containers: ['acme/disks:1.0.0', 'sig-storage/csi-attacher:v4.0.0'].map((image, index) => ({ name: `c${index}`, image })) },
    }),
    ...workload('coredns', 'registry.k8s.io/coredns/coredns:v1.11.3'),
    ...workload('kube-controller-manager', 'registry.k8s.io/kube-controller-manager:v1.31.4'),
    ...inNamespace('shop', [...workload('orders', 'shop/order-controller:1.0.0'), ...workload('web', 'nginx:1.27')]),
  ];
  assert.equal(messages('addon-without-table', cluster, upgrade('1.32.0'), upgrade('1.33.0')), [
    'no support table for 5 controllers: db/acme-operator, kube-system/disks, kube-system/policy, kube-system/router, kube-system/upgrades',
  ]);
  assert.equal(messages('addon-without-table', cluster, upgrade('1.31.9')), []);
});

test("names an add-on's other controller if the one with its version is absent, and all of a long list", () => {
  const check = (objects) => messages('addon-without-table', [...nodes(), ...objects], upgrade('1.32.0')).join();
  assert.is(check(workload('helm', 'ghcr.io/fluxcd/helm-controller:v1.0.0')), 'no support table for 1 controller: kube-system/helm');
  const many = 'a b c d e f g h i j k l'.split(' ').flatMap((name) => workload(name, `acme/${name}-operator:1.0.0`));
  assert.match(check(many), /^no support table for 12 controllers: kube-system\/a, .*\/l$/);
});

const standard = (name, version?) => ({ 'app.kubernetes.io/name': name, ...(version && { 'app.kubernetes.io/version': version }) });
const labelled = (...workloads) =>
  installedAddons(
    { workloads: workloads.map(([image, labels, kind], index) => ({ name: `w${index}`, kind, labels, images: [image] })) },
    '1.34',
  )
    .map(({ name, version }) => `${name} ${version}`)
    .join();

test('recognizes a renamed image by its labels, and takes only a version that the tag does not contradict', () => {
  for (const { name, tables } of addonsIn(BUILT_IN_TABLES))
    for (const component of tables[0].components ?? [])
      assert.is(labelled(['corp/x:stable', standard(component, '1.2.3')]), `${name} 1.2.3`);
  assert.is(labelled(['corp/x:1.14.7-r2', standard('cert-manager', '1.14.5')]), 'cert-manager 1.14.7-r2');
  assert.is(labelled(['corp/x:1.12.0', standard('cert-manager', '1.20.0')]), 'cert-manager ');
  assert.is(labelled(['corp/x', { 'helm.sh/chart': 'ingress-nginx-4.11.3' }]), 'ingress-nginx 1.11.3');
  assert.is(labelled(['corp/x', { ...standard('kyverno', '3.2.6'), 'helm.sh/chart': 'kyverno-3.2.6' }]), 'Kyverno ');
  assert.is(labelled(['cilium/cilium@sha256:00', standard('cilium', '1.17.4')]), 'Cilium 1.17.4');
  assert.is(labelled(['descheduler/descheduler:v0.30.0', standard('descheduler'), 'CronJob']), 'Descheduler v0.30.0');
});

test('the labels of a helper or of an excluded variant add no release', () => {
  assert.is(labelled(['argoproj/argocd:v3.1.0'], ['redis:7.2.0', standard('argo-cd', '7.2.0')]), 'Argo CD v3.1.0');
  assert.is(labelled(['mcr.microsoft.com/aks/karpenter/controller:0.7.0', standard('karpenter', '0.7.0')]), '');
});

const definition = (name) => object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', name, {}, { namespace: undefined });

test("names an add-on by the workload's own labels, its Helm release or its CRDs", () => {
  const check = (...objects) => messages('addon-unsupported', [...nodes(), ...objects], upgrade('1.32.0')).join();
  const [deployment] = workload('x', 'corp/x:stable');
  const having = (more) => ({ ...deployment, metadata: { ...(deployment.metadata as object), ...more } });
  assert.match(check(having({ labels: standard('karpenter', '0.37.0') })), 'Karpenter 0.37.0 (found by its labels) supports');
  assert.match(check(having({ annotations: { 'meta.helm.sh/release-name': 'velero' } })), 'Velero (found by its Helm release): support');
  assert.match(check(definition('scaledobjects.keda.sh')), 'KEDA (found by its CRDs): support');
  assert.is(check(definition('scaledobjects.keda.sh'), ...workload('keda', 'kedacore/keda:2.17.0')), '');
});

test('names CRDs without a table, and an image that only resembles that of an add-on', () => {
  const definitions = ['rollouts.argoproj.io', 'gateways.gateway.networking.k8s.io', 'backups.velero.io'].map(definition);
  assert.equal(
    messages('addon-without-table', [...nodes(), ...definitions, ...workload('x', 'corp/kyverno-fips:1.9.0')], upgrade('1.32.0')),
    ['no support table for 1 controller: kube-system/x; nor for the controllers of the CRDs in argoproj.io'],
  );
});

test.run();
