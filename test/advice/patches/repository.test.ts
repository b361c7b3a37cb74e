/** `fix` with a snapshot and the repository that deploys its workloads. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../cli/premortem.js';
import { type Files, filesOf, run } from '../../engine/decision/cluster.js';
import { fix, PROBE, server } from './cluster.js';
import { long } from '../../long.js';

const test = suite('fix with a repository');

const WEB = `# The shop's front end.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1 # enough for now
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: main
          image: app:1
          readinessProbe: { httpGet: { path: /ready, port: 8080 } }
`;
const SLEEP_LINE = '          lifecycle: { preStop: { sleep: { seconds: 5 } } }\n';
const BUDGET = `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: web
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: web
`;
const FIXED = WEB.replace('replicas: 1', 'replicas: 2') + SLEEP_LINE + BUDGET;
const KUSTOMIZATION = 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nnamespace: shop\nresources: [web.yaml]\n';
const CHART = {
  'repo/chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'repo/chart/templates/api.yaml': 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {{ .Release.Name }}\n{{- if .Values.x }}\n',
};

const single = filesOf([server('shop/web', [1], { container: PROBE })]);

/** The manifest after a command that gets the folder. */
function after(files: Files, act: (folder: string) => void): string {
  const { folder, remove } = folderWith(files);
  try {
    act(folder);
    return readFileSync(join(folder, 'repo/web.yaml'), 'utf8');
  } finally {
    remove();
  }
}
const written = (files: Files) => after(files, (cwd) => premortem(['fix', 'cluster.json', 'repo', '--write'], { cwd }));

long(test)('the output is a patch of the file that owns the object, and --write applies it', () => {
  const files = { ...single, ...CHART, 'repo/web.yaml': WEB, 'repo/kustomization.yaml': KUSTOMIZATION };
  const applied = after(files, (cwd) => {
    const { stdout, stderr, status } = premortem(['fix', 'cluster.json', 'repo'], { cwd });
    assert.equal([status, stderr], [0, 'premortem: nothing was written: add --write to apply the diff\n']);
    assert.not.match(stdout, 'kubectl');
    assert.is(spawnSync('git', ['apply'], { cwd, input: stdout }).status, 0);
  });
  assert.is(applied, FIXED);
  assert.is(written(files), FIXED);
});

test('line endings are kept, also without a final one', () => {
  const crlf = (text: string) => text.replaceAll('\n', '\r\n');
  assert.is(written({ ...single, 'repo/web.yaml': crlf(WEB.trimEnd()) }), crlf(FIXED));
});

long(test)('a budget is relaxed in its own file, and a constraint joins the others', () => {
  const strict = BUDGET.replace('maxUnavailable: 1', 'minAvailable: 2');
  const files = filesOf([server('shop/web', [1, 2], { budget: { minAvailable: 2 } })]);
  assert.match(written({ ...files, 'repo/web.yaml': strict }), /^spec:\n {2}selector:\n.*\n.*\n {2}maxUnavailable: 1\n$/m);
  const zonal = '      topologySpreadConstraints:\n        - { topologyKey: zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway }\n';
  const loose = filesOf([server('shop/web', [1, 1], { budget: { minAvailable: 0 } })]);
  assert.match(written({ ...loose, 'repo/web.yaml': WEB + zonal }), `${zonal}        - { topologyKey: kubernetes.io/hostname, maxSkew: 1,`);
});

test('no file is edited unless it decides what the cluster gets', () => {
  const helm = filesOf([server('shop/web', [1], { annotations: { 'meta.helm.sh/release-name': 'store' } })]);
  const cases: [Files, string][] = [
    [{ ...single, 'repo/web.yaml': WEB.replace('name: web', 'name: other') }, 'no plain manifest declares Deployment shop/web'],
    [{ ...single, 'repo/web.yaml': WEB, 'repo/prod/web.yaml': WEB }, 'occurs in repo/prod/web.yaml and repo/web.yaml'],
    [{ ...single, 'repo/web.yaml': WEB.replace('replicas: 1', 'replicas: 3') }, 'declares 3 replicas, but the cluster has 1'],
    [{ ...single, 'repo/web.yaml': WEB.replace('replicas: 1', 'replicas: &n 1') }, 'cannot be edited automatically'],
    [
      { ...single, 'repo/web.yaml': WEB, 'repo/kustomization.yaml': `${KUSTOMIZATION}replicas: [{ name: web, count: 1 }]\n` },
      'may override',
    ],
    [{ ...filesOf([server('shop/web', [1]), server('test/web', [2, 3])]), 'repo/web.yaml': WEB }, 'several namespaces'],
    [{ ...helm, 'repo/web.yaml': WEB }, 'a chart renders it'],
  ];
  for (const [files, reason] of cases) {
    const { changes, diff } = fix(files, 'repo');
    assert.match(changes[0].notInFiles, reason);
    assert.is(diff, undefined);
  }
  assert.match(
    run({ ...helm, ...CHART }, 'fix', 'cluster.json', 'repo').stdout,
    /Helm release shop\/store, which would undo[\s\S]*\nkubectl /,
  );
});

test('beside a diff, the commands for other workloads are comments', () => {
  const files = { ...filesOf([server('shop/web', [1]), server('shop/api', [2, 2])]), 'repo/web.yaml': WEB };
  assert.match(run(files, 'fix', 'cluster.json', 'repo').stdout, '\n#     kubectl -n shop create poddisruptionbudget api ');
});

test('the diff shows no credential, and --write keeps them', () => {
  const env = '          env:\n            - name: DB_PASSWORD\n              value: tr0ub4dor-and-3\n';
  const secret = '---\napiVersion: v1\nkind: Secret\nmetadata: { name: web }\nstringData:\n  dsn: c0rrect-h0rse\n';
  const files = { ...single, 'repo/web.yaml': WEB + env + secret };
  for (const format of ['pretty', 'json']) {
    const { stdout } = run(files, 'fix', 'cluster.json', 'repo', '-f', format);
    assert.match(stdout, 'DB_PASSWORD');
    assert.not.match(stdout, /tr0ub4dor|h0rse/);
  }
  assert.match(written(files), env + SLEEP_LINE + secret + BUDGET);
});

test.run();
