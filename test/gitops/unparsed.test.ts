import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { cachingParser } from '../../src/gitops/parser.js';
import { FolderTree } from '../../src/project/gitops/tree.js';
import { onlyDeclaresObjects, roleOf } from '../../src/gitops/desired/classify.js';
import { parseInput } from '../../src/input/read/parse.js';
import { folderWith } from '../cli/premortem.js';
import { deployment, node, object, texts } from './pull-request.js';

const test = suite('gitops: skipping repeated parsing and staging');

test('the quick check for plain manifests never matches a plan, inventory or dump', () => {
  const web = deployment(2);
  const inputs = texts({
    node: node('w-1'),
    dumped: { ...web, metadata: { name: 'web', uid: 'a' } },
    status: [web, { ...web, status: { replicas: 2 } }],
    pod: object('v1', 'Pod', 'web', { nodeName: 'w-1' }),
    kubeadm: { apiVersion: 'kubeadm.k8s.io/v1beta3', kind: 'ClusterConfiguration' },
    plan: [web, { kind: 'ChangePlan', spec: {} }],
    encrypted: { ...web, sops: { mac: 'ENC[AES256_GCM,data:x]' } },
    untyped: { apiVersion: 1, kind: 'Dashboard' },
  });
  for (const [name, text] of Object.entries(inputs)) assert.not(onlyDeclaresObjects(text), name);
  assert.ok(onlyDeclaresObjects(`# web\n---\n${texts({ web: [web, web] })['web']}`));
  const root = join(import.meta.dirname, '../../examples');
  for (const file of readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.yaml'))) {
    const text = readFileSync(join(root, file), 'utf8');
    if (onlyDeclaresObjects(text)) assert.not(['input', 'encrypted', 'other'].includes(roleOf(parseInput({ file, text }))), file);
  }
});

test("recorded reads stay valid in another tree unless a file's content, a listing or a file's existence differs", () => {
  const files = { 'a/one.yaml': 'x: 1', 'b/two.yaml': 'x: 2', 'c.yaml': 'x: 3' };
  const changes = [{ 'c.yaml': 'x: 4' }, { 'a/one.yaml': 'x: 4' }, { 'b/three.yaml': 'x: 4' }, { 'a/.sourceignore': '*' }];
  const sides = [{}, ...changes].map((change, index) => texts({ ...files, ...change }, `${index}/`));
  const { folder, remove } = folderWith(Object.assign({}, ...sides));
  try {
    const [base, ...heads] = sides.map((_, index) => new FolderTree(join(folder, String(index)), [], cachingParser()));
    const { reads } = base!.record(() => [base!.parsed('a/one.yaml'), base!.list('b'), base!.text('a/.sourceignore')]);
    assert.equal(
      heads.map((head) => head.repeats(reads)),
      [true, false, false, false],
    );
  } finally {
    remove();
  }
});

test.run();
