/** Changes that must not pass in silence, although a program, a download or a format is missing. */
import { chmodSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../cli/premortem.js';
import { requires } from '../requires.js';
import { application, prepared } from './prepared.js';
import { deployment, diffOf, hasRenderers, object, texts } from './pull-request.js';
import { long } from '../long.js';

const test = suite('gitops: checks that cannot run');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const KUSTOMIZE = '#!/usr/bin/env sh\ncat repository/web.yaml\n';

/** Scales a Deployment, with these scripts in the folder `bin`. */
function diffWith(scripts, files = {}, args = []) {
  const side = (replicas, prefix) => texts({ 'web.yaml': deployment(replicas), 'kustomization.yaml': { resources: ['web.yaml'] } }, prefix);
  const { folder, remove } = folderWith({ ...side(2, 'base/'), ...side(3, 'head/'), ...texts(scripts, 'bin/'), ...files });
  for (const name of Object.keys(scripts)) chmodSync(join(folder, 'bin', name), 0o755);
  if (scripts.mise) symlinkSync('mise', join(folder, 'bin/kustomize'));
  const env = { PATH: `${folder}/bin:${process.env.PATH}`, INSTALLS: `${folder}/bin` };
  const result = premortem(['diff', 'base', 'head', ...args], { cwd: folder, env, alone: true });
  remove();
  return result;
}

long(test)('a wrapper script finds its interpreter', () =>
  assert.match(diffWith({ kustomize: KUSTOMIZE }).stdout, /update +Deployment shop\/web/),
);

long(test)('a program that cannot start fails the check', () => {
  for (const kustomize of ['#!/nonexistent\n', '#!/bin/sh\necho no version is set >&2; exit 126\n']) {
    const { status, stderr } = diffWith({ kustomize });
    assert.is(status, 2);
    assert.match(stderr, 'kustomize cannot be started');
  }
});

long(test)('a build that times out on both sides fails the check', () => {
  const { status, stdout } = diffWith({ kustomize: '#!/bin/sh\nexec sleep 20\n' }, {}, ['--render-timeout', '1']);
  assert.is(status, 1);
  assert.match(stdout, /error cannot render .*time limit of 1s/);
});

rendering('a root that fails on one side creates and deletes nothing that its ApplicationSet deploys', () => {
  const repoURL = 'https://example.com/fleet.git';
  const set = (name, path) => ({
    ...object('argoproj.io/v1alpha1', 'ApplicationSet', name, undefined, 'argocd'),
    spec: {
      generators: [{ list: { elements: [{ site: 'east' }] } }],
      template: {
        metadata: { name: `${name}-{{site}}` },
        spec: application({ repoURL, path }, { destination: { name: '{{site}}' } }).spec,
      },
    },
  });
  const chart = application({ repoURL: 'https://charts.example.com', chart: 'cache', targetRevision: '1.0.0' }, {}, { name: 'cache' });
  const root = (resources) => ({ 'root/kustomization.yaml': { resources, commonAnnotations: { team: 'platform' } } });
  const files = {
    'root/set.yaml': set('tools', 'components/tools/{{site}}'),
    'components/tools/east/kustomization.yaml': { resources: ['web.yaml', 'cache.yaml'] },
    'components/tools/east/web.yaml': deployment(2),
    'components/tools/east/cache.yaml': chart,
  };
  const [working, broken] = [root(['set.yaml']), root(['set.yaml', 'set.yaml'])];
  for (const [before, after] of [
    [working, broken],
    [broken, working],
  ]) {
    const { actions, unknown } = prepared({ ...files, ...before }, after);
    assert.equal(actions, []);
    assert.match(unknown.join(), /root: not rendered/);
  }
});

long(test)('a version manager gets only a version number from the repository', () => {
  const manager = '#!/bin/sh\n[ "$1" = which ] && read -r name version < .tool-versions && echo "$INSTALLS/$version/$name"\n';
  const installed = { '5.4.1/kustomize': KUSTOMIZE, 'path:own/kustomize': KUSTOMIZE };
  const asdf = { ...installed, asdf: manager, kustomize: '#!/bin/sh\nexec asdf exec "kustomize" "$@"\n' };
  assert.match(diffWith(asdf, { '.tool-versions': 'helm 3.1.0\nkustomize 5.4.1\n' }).stdout, 'Deployment shop/web');
  assert.match(diffWith({ ...installed, mise: manager }, { 'mise.toml': '[tools]\nkustomize = "5.4.1"\n' }).stdout, 'Deployment shop/web');
  assert.is(diffWith(asdf, { '.tool-versions': 'kustomize path:own\n' }).status, 2);
});

rendering('a local base that stops building fails, although its overlay has a remote resource', () => {
  const [remote, patches] = ['https://example.invalid/proxy.yaml', [{ patch: JSON.stringify(deployment(1, {}, 'proxy')) }]];
  const files = (common, prod) => ({
    'common/web.yaml': deployment(2),
    'common/kustomization.yaml': { resources: ['web.yaml'], ...common },
    'prod/kustomization.yaml': { resources: ['../common', remote], ...prod },
  });
  assert.equal([diffOf(files({}, {}), files({ patches }, {})).status, diffOf(files({}, {}), files({}, { patches })).status], [2, 0]);
});

test('a comment in a YAML file that is not read changes nothing, but a directive may', () => {
  const unjudged = (text) => prepared({ 'vars.yml': 'kube_proxy_mode: ipvs\n' }, { 'vars.yml': text }).unjudged;
  const edits = ['# Ours.\nkube_proxy_mode: ipvs\n', '#cloud-config\nkube_proxy_mode: ipvs\n', 'kube_proxy_mode: nftables\n'];
  assert.equal(edits.map(unjudged), ['', 'vars.yml: unsupported format', 'vars.yml: unsupported format']);
});

test('a changed node group in a format that is not read is named', () => {
  const unjudged = (file, text, more = {}) => prepared({ ...more, [file]: text }, { [file]: text.replace('old', 'new') }).unjudged;
  for (const [file, text] of Object.entries({
    'stack.json': '{"Resources": {"old": {"Type": "AWS::EKS::Nodegroup"}}}',
    'azure.json': '{"resources": [{"type": "Microsoft.ContainerService/managedClusters", "name": "old"}]}',
    'lib/stack.py': 'cluster.add_nodegroup_capacity("old")',
  }))
    assert.is(unjudged(file, text, { 'cdk.json': '{}' }), `${file}: unsupported format`);
  assert.equal([unjudged('package.json', '{"name": "old"}'), unjudged('graph.ts', 'new NodeGroup("old")')], ['', '']);
});

test('a binding that a renamed ServiceAccount leaves behind is a warning, unless another binding grants its role', () => {
  const runningAs = (name) => ({ 'web.yaml': [object('v1', 'ServiceAccount', name), deployment(2, { serviceAccountName: name })] });
  const binding = (kind, name) => ({
    ...object('rbac.authorization.k8s.io/v1', kind, name),
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
    subjects: [{ kind: 'ServiceAccount', name, namespace: 'shop' }],
  });
  const fresh = (kind, more = {}) =>
    prepared({ ...runningAs('old'), 'old.yaml': binding(kind, 'old') }, { ...runningAs('new'), ...more }).fresh.join();
  assert.match(fresh('RoleBinding'), /^warning .*RoleBinding shop\/old still names ServiceAccount shop\/old, .* lack ClusterRole view$/);
  assert.match(fresh('ClusterRoleBinding', { 'new.yaml': binding('RoleBinding', 'new') }), 'ClusterRoleBinding old still names');
  assert.is(fresh('RoleBinding', { 'new.yaml': binding('ClusterRoleBinding', 'new') }), '');
  assert.is(fresh('RoleBinding', { 'old.yaml': undefined }), '');
});

test.run();
