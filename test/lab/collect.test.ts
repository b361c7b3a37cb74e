/** `collect` and `lint --run` against a real API server with RBAC. Skipped where the programs are missing. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, folderWith, premortem, root } from '../cli/premortem.js';
import { BUDGET, COREDNS, DRAIN, NODES, POD, SECRET, STATEFUL_SET } from '../input/collect/cluster.js';
import { APPLICATION, EXTENSIONS } from '../input/collect/application.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { CLIENT_SETTINGS, type ControlPlane, missing, startControlPlane } from './controllers/control-plane.js';

const test = suite('lab: collect');
const reason = missing();
const labTest = requires(test, `a control plane (${reason})`, !reason);

let plane: ControlPlane;
let work: ReturnType<typeof folderWith>;

async function kubectl(command: string, input?: string) {
  const { status, out, err } = await plane.kubectl(command.split(' '), input);
  assert.is(status, 0, err);
  return out;
}

/** Runs the command line in a folder of that name. PREMORTEM_BIN names an installed one to test instead. */
function run(name: string, ...args: string[]) {
  const cwd = join(work.folder, name);
  mkdirSync(cwd, { recursive: true });
  return premortem(args, { cwd, script: process.env.PREMORTEM_BIN ?? entry, alone: true, env: { HOME: work.folder, ...CLIENT_SETTINGS } });
}

function collectAs(user: string, ...flags: string[]) {
  const config = JSON.parse(readFileSync(plane.kubeconfig, 'utf8'));
  config.users[0].user.as = user;
  const file = join(work.folder, `${user}.kubeconfig`);
  writeFileSync(file, JSON.stringify(config));
  return run(user, 'collect', '--kubeconfig', file, '--context', 'lab', ...flags);
}

function lint(name: string) {
  const { status, stdout } = run(name, 'lint', '--run', DRAIN, '--format', 'json');
  const findings: Record<string, string>[] = JSON.parse(stdout).findings;
  const lines = findings.map(({ severity, rule, message }) => `${severity} ${rule} ${message}`);
  // A snapshot settles facts that a dump leaves unknown.
  return {
    status,
    findings: lines.filter((line) => !line.startsWith('info input/unknown') && !line.includes('the dump has pods of only')).sort(),
  };
}

labTest('the API server accepts the documented role and the cluster', async () => {
  work = folderWith({ 'raw/dump.json': '' });
  plane = await startControlPlane({ controllers: false, rbac: true });
  await kubectl('apply -f -', /```yaml\n([^`]+)/.exec(readFileSync(join(root, 'docs/reference/snapshots.md'), 'utf8'))![1]);
  await kubectl('create clusterrolebinding documented --clusterrole premortem-collect --user documented');
  await kubectl('apply -f -', readFileSync(join(root, 'test/input/collect/released-role.yaml'), 'utf8'));
  await kubectl('create clusterrolebinding released --clusterrole premortem-collect-released --user released');
  await kubectl('create clusterrolebinding admin --clusterrole cluster-admin --user administrator');
  await kubectl('create clusterrole restricted --verb list --resource nodes,pods');
  await kubectl('create clusterrolebinding restricted --clusterrole restricted --user restricted');
  await kubectl(
    'apply --validate=false -f -',
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...NODES, POD, STATEFUL_SET, BUDGET, COREDNS] }),
  );
  await plane.call('PATCH', '/api/v1/namespaces/default/pods/db-0/status', { status: POD.status }, 'application/merge-patch+json');
});

test.after(() => {
  plane?.stop();
  work?.remove();
});

labTest('with the documented role, the snapshot gives the findings of a raw dump', async () => {
  const { status, stderr } = collectAs('documented');
  assert.is(status, 0, stderr);
  assert.match(stderr, /forbidden, recorded as unknown: kubelets\n$/);
  assert.not.match(snapshotOf('documented'), SECRET);
  const { sources } = JSON.parse(snapshotOf('documented'));
  assert.equal([sources['jobs.batch'], sources['plans.upgrade.cattle.io']], ['empty', 'not-served']);
  for (const [file, command] of Object.entries({
    dump: 'get nodes,namespaces,pods,statefulsets,pdb,services,endpoints,endpointslices -A',
    coredns: 'get configmap coredns -n kube-system',
    version: 'version',
  }))
    writeFileSync(join(work.folder, `raw/${file}.json`), await kubectl(`${command} -o json`));
  const result = lint('documented');
  assert.is(result.status, 1);
  assert.match(result.findings.join('\n'), /^error outage\/drain-blocked .*default\/db/m);
  assert.equal(result, lint('raw'));
});

long(labTest)('a restricted user gets a snapshot that says what is missing', () => {
  assert.is(collectAs('restricted').status, 0);
  const { sources } = JSON.parse(readFileSync(join(work.folder, 'restricted/snapshot.json'), 'utf8'));
  assert.equal(
    [sources.pods, sources['poddisruptionbudgets.policy'], sources['plans.upgrade.cattle.io']],
    ['collected', 'forbidden', 'not-served'],
  );
  assert.match(lint('restricted').findings.join('\n'), 'warning input/unknown the snapshot is missing');
});

const snapshotOf = (user: string) => readFileSync(join(work.folder, `${user}/snapshot.json`), 'utf8');

interface Tree {
  id: string;
  evidence: { via: string; port?: number }[];
  dependents: Tree[];
}
const flatten = ({ id, evidence, dependents }: Tree): string[] => [
  ...evidence.map(({ via, port }) => `${id}: ${via} ${port ?? ''}`.trim()),
  ...dependents.flatMap(flatten),
];
const impact = (user: string, object: string): string[] =>
  flatten(JSON.parse(run(user, 'impact', object, '-f', 'json').stdout).clusters[0].objects[0]);

long(labTest)('references are stored, and none of the planted credentials', async () => {
  await kubectl('apply --validate=false -f -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...APPLICATION, ...EXTENSIONS] }));
  const { status, stderr } = collectAs('administrator', '--secret-names', '--no-kubelets');
  assert.is(status, 0, stderr);
  const text = snapshotOf('administrator');
  for (const planted of [SECRET, btoa(SECRET)]) assert.not.match(text, planted);
  assert.match(text, '"env DB_URL -> db.default.svc:5432 (url)"');
  const { names, items } = JSON.parse(text);
  assert.equal([names.Secret, names.ConfigMap.includes('default/settings')], [['default/password'], true]);
  for (const kind of ['Job', 'APIService', 'CustomResourceDefinition', 'NetworkPolicy', 'Ingress', 'ValidatingWebhookConfiguration'])
    assert.ok(
      items.some((item: { kind: string }) => item.kind === kind),
      kind,
    );
  assert.match(text, 'shutdownGracePeriod');
  assert.equal(impact('administrator', 'svc/default/db'), [
    'Deployment default/web: env DB_URL 5432',
    'Service default/web: selector',
    'Ingress default/web: path / 80',
    'Job default/migrate: args --host',
  ]);
});

long(labTest)('with the role of the previous release, collect succeeds and says what the role lacks', () => {
  const { status, stderr } = collectAs('released', '--helm-releases', '--no-kubelets');
  assert.is(status, 0, stderr);
  assert.match(stderr, /the role lacks jobs\.batch, .*networkpolicies.*apiservices/);
  assert.match(stderr, /forbidden, recorded as unknown: .*helm-releases/);
  assert.is(JSON.parse(snapshotOf('released')).helmReleases, undefined);
  assert.not.match(snapshotOf('released'), SECRET);
  assert.ok(impact('released', 'svc/default/db').includes('Deployment default/web: env DB_URL 5432'));
  assert.not.match(lint('released').findings.join('\n'), 'the snapshot is missing');
});

const withHelm = requires(test, `a control plane (${reason}) and helm`, !reason && spawnSync('helm', ['version']).status === 0);
withHelm('--helm-releases keeps the objects of the deployed revision, and neither values nor rendered Secrets', () => {
  const chart = folderWith({
    'Chart.yaml': 'apiVersion: v2\nname: legacy\nversion: 1.0.0\n',
    'templates/NOTES.txt': 'The password is {{ .Values.password }}',
    'templates/secret.yaml': `apiVersion: v1
kind: Secret
metadata: { name: "legacy-{{ .Release.Revision }}", annotations: { password: "{{ .Values.password }}" } }
stringData: { password: "{{ .Values.password }}" }
`,
  });
  for (const verb of ['install', 'upgrade']) {
    const args = [verb, 'legacy', chart.folder, '--set', `password=${SECRET}`, '--kubeconfig', plane.kubeconfig];
    const { status, stderr } = spawnSync('helm', args, { encoding: 'utf8', env: { PATH: process.env.PATH, HOME: work.folder } });
    assert.is(status, 0, stderr);
  }
  chart.remove();
  const { status, stderr } = collectAs('administrator', '--helm-releases', '--no-kubelets');
  assert.is(status, 0, stderr);
  const text = snapshotOf('administrator');
  for (const planted of [SECRET, btoa(SECRET), 'H4sI', btoa('H4sIAA')]) assert.not.match(text + stderr, planted);
  assert.equal(JSON.parse(text).helmReleases, [
    { namespace: 'default', name: 'legacy', revision: 2, objects: [{ apiVersion: 'v1', kind: 'Secret', name: 'legacy-2' }] },
  ]);
});

long(labTest)('drainable and upgradable collect first with --live', () => {
  const live = ['--live', '--kubeconfig', plane.kubeconfig, '-f', 'json'];
  assert.equal(JSON.parse(run('live', 'drainable', ...live).stdout).nodes.length, NODES.length);
  const { upgrade } = JSON.parse(run('live', 'upgradable', '--helm-releases', ...live).stdout);
  // This cluster has no kube-proxy pod, and kube-proxy could run outside a pod.
  assert.equal([upgrade.path.length, upgrade.unchecked], [1, ['the version of kube-proxy on worker-1 and worker-2']]);
});

long(labTest)('a user without permissions gets an error', () => {
  const { status, stderr } = collectAs('nobody');
  assert.match(stderr, 'forbidden to list any resource');
  assert.is(status, 2);
});

test.run();
