import { spawnSync } from 'node:child_process';
import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { put, repository } from '../cli/git.js';
import { entry, folderWith, root } from '../cli/premortem.js';
import { requiresPrograms } from '../requires.js';
import { BLOCKS, budget, snapshot, texts } from './pull-request.js';

const test = suite('gitops: CI templates');
const withShell = requiresPrograms(test, 'sh');
type Inputs = Record<string, { default: string; type?: 'string' | 'boolean'; options?: string[] }>;
type Variables = Record<string, unknown>;
const documents = (file: string) => loadAll(readFileSync(join(root, file), 'utf8'));
const [{ spec }, { premortem: job }] = documents('.gitlab/ci/premortem.yml') as [
  { spec: { inputs: Inputs } },
  { premortem: { script: string[]; variables: Variables } },
];

/** Runs a template's script, with default inputs, on a change with one open and one accepted finding. */
function run(shell: string, script: string, variables: Record<string, unknown>, inputs: Inputs, more: Record<string, string>) {
  const program = `#!/bin/sh\nexec "${process.execPath}" "${entry}" "$@"\n`;
  const config = { drills: ['patch-in-batches'], ignores: [{ rule: BLOCKS, paths: 'accepted.yaml', reason: 'drained by hand' }] };
  const { folder, remove } = folderWith(
    texts({ '.bin/premortem': program, 'cluster.json': snapshot(), 'premortem.yaml': config, 'template.yaml': 'kind: {{ x }}: y' }),
  );
  process.on('exit', remove);
  chmodSync(join(folder, '.bin/premortem'), 0o755);
  repository(folder);
  put(folder, texts({ 'pdb.yaml': budget({ maxUnavailable: 0 }), 'accepted.yaml': budget({ maxUnavailable: 0 }, 'db') }));
  const defaults = Object.entries(variables).map(([name, value]) => [
    name,
    String(value).replace(/.*inputs\.([\w-]+).*/, (_, input) => inputs[input]!.default),
  ]);
  const env = { ...Object.fromEntries(defaults), PATH: `${folder}/.bin:${process.env['PATH']}`, ...more };
  return {
    ...spawnSync(shell, ['-e', '-c', script], { cwd: folder, env, encoding: 'utf8' }),
    folder,
    read: (file: string) => readFileSync(join(folder, file), 'utf8'),
  };
}

// The allowed keys are those of GitLab's class Gitlab::Ci::Config::Header::Input.
test('the inputs of the GitLab template follow the rules of GitLab', () => {
  for (const [name, input] of Object.entries(spec.inputs)) {
    for (const key of Object.keys(input))
      assert.ok(['default', 'description', 'options', 'regex', 'type'].includes(key), `${name}: ${key}`);
    assert.type(input.default, input.type ?? 'string');
    assert.ok(input.options?.includes(input.default) ?? true, name);
  }
  const used = new Set(JSON.stringify(job).match(/(?<=\$\[\[ inputs\.)[\w-]+/g));
  assert.equal([...used].sort(), Object.keys(spec.inputs).sort());
  for (const line of job.script) assert.type(line, 'string');
});

withShell('the GitLab job simulates a change of manifests', () => {
  const { status, stdout, stderr, read, folder } = run('sh', job.script.join('\n'), job.variables, spec.inputs, {
    CI_MERGE_REQUEST_DIFF_BASE_SHA: 'HEAD',
  });
  assert.is(status, 1, stdout + stderr);
  assert.match(read('premortem.md'), 'outage/drain-blocked');
  assert.equal(read('premortem.md').match(/<!-- premortem.*/g), ['<!-- premortem diff -->']);
  for (const file of ['premortem.xml', 'premortem.html']) assert.match(read(file), BLOCKS);
  assert.match(read('gl-code-quality-report.json'), BLOCKS);
  assert.match(readdirSync(join(folder, '.premortem-cache'), { recursive: true }).join(), /^\d+,\d+\/builds$/);
});

withShell('the GitLab job reports a missing premortem package, and never fetches one from a registry', () => {
  const { status, stderr } = run('/bin/sh', job.script.join('\n'), job.variables, spec.inputs, { PATH: '/nonexistent' });
  assert.is(status, 2);
  assert.match(stderr, 'set the input package');
});

test.run();
