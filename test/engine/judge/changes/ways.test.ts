/** One published change, brought in each way in which a plan can upgrade a component. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../../cli/premortem.js';
import { hasRenderers } from '../../../gitops/pull-request.js';
import { requires } from '../../../requires.js';
import { table } from '../../../kubernetes/versions/case.js';
import {
  calico,
  cilium,
  configMap,
  coreDns,
  definition,
  dumpOf,
  ingress,
  lint,
  nginx,
  nodes,
  object,
  reportOf,
  run,
  snapshotOf,
  upgrade,
  workload,
} from './cluster.js';

const test = suite('the ways of upgrading a component');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const SNIPPET = ingress({ 'configuration-snippet': 'more_set_headers "X: y";' });
const WITH_SNIPPET = snapshotOf([...nodes(), ...nginx('1.11.8'), SNIPPET]);
const BREAKS =
  /^warning upgrade\/published-change: step \S+ brings ingress-nginx v?1\.12\.1, which may break the Ingress shop\/web: [^\n]+$/;
const HELM = 'helm upgrade ingress ingress-nginx/ingress-nginx -n kube-system';
const URL = 'https://raw.githubusercontent.com/kubernetes/ingress-nginx';

test('a step, a chart, an image and a URL each bring the change', () => {
  for (const step of [
    upgrade('ingress-nginx', '1.12.1'),
    run(`${HELM} --version 4.12.1`),
    run(`${HELM} --version 4.11.8 --set controller.replicaCount=2,controller.image.tag=v1.12.1`),
    run('helm upgrade ingress ./ingress-nginx-4.12.1.tgz'),
    run('helm upgrade ingress oci://registry.example/charts/ingress-nginx:4.12.1'),
    run('kubectl -n kube-system set image deploy/ingress-nginx-controller controller=mirror.example/ingress-nginx/controller:v1.12.1'),
    run(`kubectl apply -f ${URL}/controller-v1.12.1/deploy/static/provider/cloud/deploy.yaml`),
  ])
    assert.match(lint(WITH_SNIPPET, step), BREAKS, JSON.stringify(step));
});

rendering('a local manifest and a local chart bring the version of their image', () => {
  const manifest = (version) => JSON.stringify(nginx(version)[0]);
  const { folder, remove } = folderWith({
    'cluster.json': WITH_SNIPPET,
    'new.yaml': manifest('1.12.1'),
    'edge/Chart.yaml': 'apiVersion: v2\nname: edge\nversion: 1.0.0\n',
    'edge/templates/controller.yaml': manifest('{{ .Values.release }}'),
    'values.yaml': 'release: 1.12.1\n',
    'apply.sh': 'kubectl apply -f new.yaml\n',
    'minor.sh': 'helm upgrade edge ./edge -n kube-system -f values.yaml\n',
    'patch.sh': 'helm upgrade edge ./edge -n kube-system --set release=1.11.9\n',
  });
  const breaks = (plan) => {
    const { findings } = JSON.parse(premortem(['lint', plan, 'cluster.json', '-f', 'json'], { cwd: folder }).stdout);
    return findings.some(({ severity, rule, message }) => BREAKS.test(`${severity} ${rule}: ${message}`));
  };
  try {
    assert.equal(['apply.sh', 'minor.sh', 'patch.sh'].map(breaks), [true, true, false]);
  } finally {
    remove();
  }
});

test('a version before the change, or one that runs already, brings nothing', () => {
  assert.is(lint(WITH_SNIPPET, run(`${HELM} --version 4.11.8`)), '');
  assert.is(lint(snapshotOf([...nodes(), ...nginx('1.12.1'), SNIPPET]), run(`${HELM} --version 4.13.9`)), '');
  assert.is(lint(WITH_SNIPPET, run(`kubectl apply -f ${URL}/controller-v1.12.1/docs/examples/http-svc.yaml`)), '');
  assert.match(lint(WITH_SNIPPET, upgrade('ingress-nginx', '1.12.1'), upgrade('ingress-nginx', '1.13.9')), BREAKS);
});

test('an unknown target is no pass, and names the changes that it may bring', () => {
  const labelled = nginx('1.11.8').map((one) => ({
    ...one,
    metadata: { ...one.metadata, annotations: { 'meta.helm.sh/release-name': 'edge', 'meta.helm.sh/release-namespace': 'kube-system' } },
  }));
  const cluster = snapshotOf([...nodes(), ...labelled, SNIPPET]);
  for (const command of [
    HELM,
    `${HELM} --version '^4.12'`,
    `${HELM} --version 9.0.0`,
    'helm upgrade edge acme/edge -n kube-system --version 2.0.0',
    `kubectl apply -f ${URL}/main/deploy/static/provider/cloud/deploy.yaml`,
  ]) {
    const text = lint(cluster, run(command));
    assert.match(text, /^warning upgrade\/notes-not-read: .* does not show which version of ingress-nginx/m, command);
    assert.match(text, 'which may break the Ingress shop/web: from 1.12 on, the controller stops serving', command);
  }
});

test('a target beyond the notes is unknown, and a later patch is only noted', () => {
  const cluster = snapshotOf([...nodes(), ...coreDns('1.14.6', 'cache')]);
  const [finding] = reportOf(cluster, [upgrade('coredns', '1.15.0')]).findings.filter(({ rule }) => rule === 'upgrade/notes-not-read');
  assert.equal(finding.doubt, { cause: 'rule' });
  assert.match(lint(cluster, upgrade('coredns', '1.14.8')), /^info input\/unknown: .* were read only up to 1.14.7[^\n]*$/);
  assert.is(lint(cluster, upgrade('coredns', '1.14.7')), '');
  const read = table('BreakingChanges', { component: 'coredns', readUpTo: '1.15', changes: [] });
  assert.is(lint([cluster, read], upgrade('coredns', '1.15.2')), '');
  assert.match(lint(snapshotOf([...nodes(), ...cilium('1.15.9')]), upgrade('cilium', '1.16.5')), /^info .* read only after 1.16/);
});

const HEADER = 'header {; set ra; }';
const HEADER_BREAKS =
  /^error upgrade\/published-change: step \S+ brings CoreDNS v?1\.13\.1, which breaks the Corefile directive header: [^\n]+$/;

test("CoreDNS comes with kubeadm, with a provider's add-on, and with a chart of another version", () => {
  const cluster = snapshotOf([...nodes('v1.34.1', {}, { 'node-role.kubernetes.io/control-plane': '' }), ...coreDns('1.12.1', HEADER)]);
  for (const command of [
    'kubeadm upgrade apply v1.35.2',
    'aws eks update-addon --cluster-name c --addon-name coredns --addon-version v1.13.1-eksbuild.1',
    'eksctl update addon --cluster c --name coredns --version v1.13.1-eksbuild.1',
    'helm upgrade dns coredns/coredns --version 1.45.0',
  ])
    assert.match(lint(cluster, run(command)), HEADER_BREAKS, command);
  for (const command of [
    'kubeadm upgrade apply v1.34.2',
    'helm upgrade dns coredns/coredns --version 1.43.2',
    'aws eks update-addon --addon-name coredns',
  ])
    assert.is(lint(cluster, run(command)), '', command);
  assert.match(lint(cluster, run('kubeadm upgrade apply v1.38.0')), 'does not show which version of CoreDNS is installed');
});

test('a Corefile that an earlier step has corrected is judged as corrected', () => {
  const cluster = snapshotOf([...nodes(), ...coreDns('1.12.1', HEADER)]);
  const correct = { action: 'configure', set: { 'dns/corefile': '.:53 {\n header {\n response set ra\n }\n}' } };
  assert.is(lint(cluster, correct, upgrade('coredns', '1.13.1')), '');
  assert.match(lint(cluster, upgrade('coredns', '1.13.1'), correct), HEADER_BREAKS);
});

test('a removed directive fails new pods even if the running version has removed it too', () => {
  const cluster = snapshotOf([...nodes(), ...coreDns('1.12.1', 'proxy . 10.0.0.2')]);
  for (const to of ['1.12.1', '1.13.1'])
    assert.match(lint(cluster, upgrade('coredns', to)), /^error dns\/corefile-plugin-removed: .* proxy/);
});

test('the release of a distribution brings the change, under its released fingerprint', () => {
  const rke2 = (one) => [...nodes('v1.31.4+rke2r1'), ...nginx('1.10.5-hardened6', 'rancher/nginx-ingress-controller'), one];
  const step = upgrade('cluster', 'v1.31.5+rke2r1');
  const found = (text) => reportOf(text, [step]).findings.filter(({ rule }) => rule === 'upgrade/bundled-component');
  const [used] = found(snapshotOf(rke2(ingress({ 'server-snippet': 'x' }, '/a(.*)'))));
  assert.match(used.message, /snippet annotation.*pattern in a path.*; this affects the Ingress shop\/web$/);
  assert.is(used.identity, 'bundled/ingress-nginx 1.12');
  assert.equal(found(snapshotOf(rke2(ingress()))), []);
  assert.equal(
    found(earlier(snapshotOf(rke2(ingress())))).map(({ identity }) => identity),
    [used.identity],
  );
  const k3s = snapshotOf([...nodes('v1.33.4+k3s1'), ...coreDns('1.12.3', HEADER)]);
  assert.match(
    lint(k3s, upgrade('cluster', 'v1.34.2+k3s1')),
    /^error upgrade\/bundled-component: .* brings CoreDNS 1.13.1 .* directive header$/m,
  );
  const talos = snapshotOf([
    ...nodes('v1.33.4', { osImage: 'Talos (v1.11.2)', containerRuntimeVersion: 'containerd://2.1.4' }),
    ...coreDns('1.12.3', HEADER),
  ]);
  assert.match(
    lint(talos, run('talosctl upgrade -n n1 --image ghcr.io/siderolabs/installer:v1.12.0')),
    /brings CoreDNS .* directive header$/m,
  );
});

test('a package of containerd concerns the nodes that get it', () => {
  const cluster = snapshotOf([...nodes('v1.33.4', { kernelVersion: '3.10.0-1160.el7.x86_64' }, {}, ['old']), ...nodes()]);
  const install = (node, version = '-2.0.5') => ({ ...run(`yum install -y containerd.io${version}`), node });
  assert.match(lint(cluster, install('n1'), install('old')), 'brings containerd 2.0.5, which may break the node old:');
  assert.match(lint(cluster, install('n1')), /^info [^\n]* no input shows the schema of images[^\n]*$/);
  assert.is(lint(cluster, install('old', '-1.7.28')), '');
  assert.match(lint(cluster, install('old', '')), 'an unknown version of containerd, which may break the node old');
});

test("a provider's pool brings its node image, and containerd with it", () => {
  const pool = (name, info, names) => nodes('v1.32.9', info, { 'kubernetes.azure.com/agentpool': name }, names);
  const cluster = snapshotOf([...pool('apps'), ...pool('win', { osImage: 'Windows Server 2019 Datacenter' }, ['w1', 'w2'])]);
  const command = (name, version) => run(`az aks nodepool upgrade -g g --cluster-name c -n ${name} -k ${version}`);
  assert.is(lint(cluster, command('apps', '1.33.5')), '');
  assert.is(lint(cluster, run('az aks upgrade -g g -n c -k 1.33.5 --control-plane-only --yes')), '');
  for (const step of [command('win', '1.33.5'), run('az aks upgrade -g g -n c -k 1.33.5 --yes')])
    assert.match(lint(cluster, step), /^error upgrade\/platform-change: step \S+ breaks the nodes w1 and w2: [^\n]+$/);
  const own = table('BreakingChanges', {
    component: 'containerd',
    changes: [{ since: '2.0', effect: 'our shim fails', remedy: 'Port it.' }],
  });
  assert.match(lint([cluster, own], command('apps', '1.35.1')), 'brings containerd 2.0, which may break the cluster: our shim fails');
  assert.match(lint(cluster, command('apps', '1.37.1')), 'the notes of AKS were read only up to 1.36');
});

test('the CLI of Cilium and the manifests of Calico are upgrades', () => {
  const old = nodes('v1.33.4', { kernelVersion: '5.4.0-216-generic' });
  assert.match(
    lint(snapshotOf([...old, ...cilium('1.17.5')]), run('cilium upgrade --version 1.18.2')),
    /^error .* Cilium 1.18.2, which breaks the nodes n1 and n2/,
  );
  const cluster = snapshotOf([...old, ...calico('3.30.7'), definition('ippools.crd.projectcalico.org', 'v1')]);
  for (const command of [
    'kubectl apply --server-side -f https://raw.githubusercontent.com/projectcalico/calico/v3.31.2/manifests/tigera-operator.yaml',
    'helm upgrade calico projectcalico/tigera-operator --version v3.31.2',
  ])
    assert.match(lint(cluster, run(command)), 'no input shows whether Calico uses its eBPF data plane', command);
});

test('only a change before the upgrade, or with it, applies a remedy', () => {
  const helm = run(`${HELM} --version 4.12.1`);
  const patch = run(`kubectl patch cm ingress-nginx-controller -p '{"data":{"annotations-risk-level": "Critical"}}'`);
  assert.is(lint(WITH_SNIPPET, patch, helm), '');
  assert.is(lint(WITH_SNIPPET, run(`${helm.command} --set controller.config.annotations-risk-level=Critical`)), '');
  assert.match(lint(WITH_SNIPPET, helm, patch), BREAKS);
  for (const command of [
    'kubectl get cm -o yaml | grep annotations-risk-level=Critical',
    'kubectl apply -f a.yaml # annotations-risk-level=Critical',
    'echo annotations-risk-level=Critical; ./a.sh',
    'helm repo add annotations-risk-level=Critical https://charts.example',
  ])
    assert.match(lint(WITH_SNIPPET, run(command), helm), BREAKS, command);
  const config = configMap('ingress-nginx-controller', { 'annotations-risk-level': 'Critical' });
  assert.is(lint(dumpOf([...nodes(), ...nginx('1.11.8'), SNIPPET, config]), helm), '');
});

test('an Ingress of another controller uses nothing', () => {
  const ingressClass = (controller) =>
    object('networking.k8s.io/v1', 'IngressClass', 'nginx', { spec: { controller } }, { namespace: undefined });
  const check = (controller) =>
    lint(snapshotOf([...nodes(), ...nginx('1.11.8'), SNIPPET, ingressClass(controller)]), upgrade('ingress-nginx', '1.12.1'));
  assert.is(check('nginx.org/ingress-controller'), '');
  assert.match(check('k8s.io/ingress-nginx'), BREAKS);
});

/** The snapshot as a `collect` without the features wrote it. */
function earlier(text) {
  const { features: _, ...snapshot } = JSON.parse(text);
  const items = snapshot.items.map((item) =>
    item.kind === 'ConfigMap' && item.metadata.name === 'cilium-config' ? { ...item, data: {} } : item,
  );
  return JSON.stringify({ ...snapshot, items }, (key, value) =>
    /^nginx\.ingress|^pathType$|^versions$|awsCredentials$/.test(key) ? undefined : value,
  );
}

const NEW_GROUP = run('aws eks create-nodegroup --nodegroup-name next --ami-type AL2023_x86_64_STANDARD');
const EKS = nodes('v1.32.9-eks-113cf36', { osImage: 'Amazon Linux 2' });
const autoscaler = (container = {}, pod = {}) =>
  workload('cluster-autoscaler', 'registry.k8s.io/autoscaling/cluster-autoscaler:v1.32.1', ['n1'], {
    container: { args: ['--cloud-provider=aws'], ...container },
    pod,
  });

test('what an input cannot show is not checked, in one line', () => {
  const unchecked = (fact) => new RegExp(`^info input/unknown: [^\\n]* is not fully checked: the input does not show ${fact}[^\\n]*$`);
  const step = upgrade('ingress-nginx', '1.12.1');
  assert.match(lint(earlier(WITH_SNIPPET), step), unchecked('the annotations and paths of Ingresses'));
  assert.match(lint(dumpOf([...nodes(), ...nginx('1.11.8')]), step), unchecked('the annotations and paths of Ingresses'));
  assert.is(lint(earlier(snapshotOf([...nodes(), ...nginx('1.11.8')])), step), '');
  const masked = ingress({}, '/hooks/a8Kq2.Zr7Xw91bd');
  assert.match(lint(snapshotOf([...nodes(), ...nginx('1.11.8'), masked]), step), unchecked('the masked paths'));
  const agents = snapshotOf([...nodes(), ...cilium('1.18.5', { 'enable-node-port': 'true' })]);
  assert.match(lint(earlier(agents), upgrade('cilium', '1.19.0')), unchecked('the settings of Cilium'));
  const imports = snapshotOf([...nodes(), ...coreDns('1.12.1', 'import /etc/coredns/custom/*.override')]);
  assert.match(lint(imports, upgrade('coredns', '1.13.1')), unchecked('the files that the Corefile imports'));
  assert.match(
    lint(earlier(snapshotOf([...EKS, ...workload('cli', 'amazon/aws-cli:2.17.0')])), NEW_GROUP),
    unchecked('how pods authenticate to the AWS API'),
  );
  assert.match(
    lint(snapshotOf([...EKS, ...autoscaler({ envFrom: [{ secretRef: { name: 'aws' } }] })]), NEW_GROUP),
    unchecked('how pods authenticate'),
  );
});

test("any pod that uses the node's role is named before Amazon Linux 2023", () => {
  const isNamed = (objects, ...before) => {
    const [one, other] = [snapshotOf, dumpOf].map((write) =>
      lint(write([...EKS, ...objects]), ...before, NEW_GROUP).includes("the node's role"),
    );
    assert.is(one, other, JSON.stringify(objects[0].spec.template.spec));
    return one;
  };
  const app = (container) => workload('app', 'shop:1', ['n1'], { container });
  const optionalKey = { name: 'AWS_ACCESS_KEY_ID', valueFrom: { secretKeyRef: { name: 'aws-secret', key: 'id', optional: true } } };
  for (const objects of [
    autoscaler(),
    workload('ebs', 'public.ecr.aws/ebs-csi-driver/aws-ebs-csi-driver:v1.45.0', ['n1'], {
      container: { args: ['controller'], env: [optionalKey] },
    }),
    app({ args: ['--provider', 'aws'] }),
    app({ env: [{ name: 'QUEUE', value: 'https://sqs.eu-west-1.amazonaws.com/1/orders' }] }),
    app({ command: ['sh', '-c', 'pg_dump | aws s3 cp - "$TARGET"'] }),
    workload('logs', 'public.ecr.aws/aws-observability/aws-for-fluent-bit:2.32', ['n1'], { kind: 'DaemonSet' }),
  ])
    assert.ok(isNamed(objects), JSON.stringify(objects[0].spec.template.spec));
  const injected = (name) => [autoscaler()[0], autoscaler({ env: [{ name, value: 'x' }] })[1]];
  const account = object(
    'v1',
    'ServiceAccount',
    'scaler',
    {},
    { annotations: { 'eks.amazonaws.com/role-arn': 'arn:aws:iam::111122223333:role/a' } },
  );
  for (const objects of [
    app({ env: [{ name: 'DB', value: 'db.abc.eu-west-1.rds.amazonaws.com' }] }),
    workload('app', '111122223333.dkr.ecr.eu-west-1.amazonaws.com/shop:1'),
    workload('ebs-csi-node', 'public.ecr.aws/ebs-csi-driver/aws-ebs-csi-driver:v1.45.0', ['n1'], {
      kind: 'DaemonSet',
      container: { args: ['node'] },
    }),
    autoscaler({}, { hostNetwork: true }),
    autoscaler({ volumeMounts: [{ name: 'aws', mountPath: '/root/.aws' }] }),
    injected('AWS_WEB_IDENTITY_TOKEN_FILE'),
    injected('AWS_CONTAINER_CREDENTIALS_FULL_URI'),
    [autoscaler({}, { serviceAccountName: 'scaler' })[0], account],
  ])
    assert.not.ok(isNamed(objects), JSON.stringify(objects[0].spec.template.spec));
  const [controller, pod] = workload('lb', 'public.ecr.aws/eks/aws-load-balancer-controller:v2.7.2');
  const reported = { ...pod, status: { ...pod.status, containerStatuses: [{ name: 'lb', ready: true, restartCount: 0 }] } };
  assert.equal([isNamed([controller, pod]), isNamed([controller, reported])], [false, true]);
  const associate = (name) => run(`aws eks create-pod-identity-association --namespace kube-system --service-account ${name}`);
  assert.equal(
    [isNamed(autoscaler(), associate('cluster-autoscaler')), isNamed(autoscaler(), associate('cluster-autoscaler-2'))],
    [false, true],
  );
});

test('a snapshot keeps no value that may be a credential', () => {
  const text = snapshotOf([
    ...nodes(),
    ingress({ 'auth-snippet': 'proxy_set_header X-Key hunter2;', 'auth-secret': 'auth/hunter2', 'auth-tls-secret': 'hunter2 /x' }),
    ...cilium('1.18.5', { 'etcd-config': 'password: hunter2', 'api-pin': '987654' }),
    ...autoscaler({ env: [{ name: 'AWS_ACCESS_KEY_ID', value: 'hunter2' }], args: ['s3://hunter2'] }),
  ]);
  assert.not.match(text, /hunter2|987654/);
});

test("a user's row may have a test, and a wrong one is an error at its field", () => {
  const own = (row) =>
    table('BreakingChanges', { component: 'acme', changes: [{ since: '2.0', effect: 'it fails', remedy: 'Port it.', ...row }] });
  const cluster = snapshotOf([...nodes(), ...workload('app', 'acme/client:1.4.0')]);
  const uses = (program) => own({ severity: 'error', for: ['container'], when: `container.program == "${program}"` });
  assert.match(
    lint([cluster, uses('client')], upgrade('acme', '2.1.0')),
    /^error .* brings acme 2.1.0, which breaks the workload kube-system\/app: it fails$/,
  );
  assert.is(lint([cluster, uses('other')], upgrade('acme', '2.1.0')), '');
  assert.match(lint([cluster, own({})], upgrade('acme', '2.1.0')), /^warning .* may break the cluster: it fails$/);
  const released = table('BreakingChanges', { component: 'coredns', changes: [{ since: '1.13', effect: 'it fails', remedy: 'Port it.' }] });
  const k3s = snapshotOf([...nodes('v1.33.4+k3s1'), ...coreDns('1.12.3', 'cache')]);
  assert.match(
    lint([k3s, released], upgrade('cluster', 'v1.34.2+k3s1')),
    /^warning upgrade\/bundled-component: .* in place of 1.12.3: it fails$/m,
  );
  const problem = (row) => {
    const { invalid, findings } = reportOf([cluster, own(row)], [upgrade('acme', '2.1.0')]);
    const { evidence, message } = findings.find(({ rule }) => rule === 'input/schema');
    return `${invalid} ${evidence[0].place.pointer}: ${message}`;
  };
  assert.match(problem({ for: ['containers'], when: 'true' }), /^true \/0\/spec\/changes\/0\/for\/0: .* did you mean "container"/);
  assert.match(problem({ for: ['node'], when: 'node.kernal == "a"' }), /^true \/0\/spec\/changes\/0\/when: node has no field "kernal"/);
  assert.match(problem({ when: 'true' }), 'must be given together');
});

test.run();
