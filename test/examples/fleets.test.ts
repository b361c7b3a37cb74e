/**
 * Runs the scripts of the CI templates for fleets (GitHub matrix, GitLab `parallel` and Indexed Job) as their runners would. Each must give
 * the same report as one unsharded run.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { git, put, repository as committed } from '../cli/git.js';
import { entry, folderWith, INVENTORY, premortem, root } from '../cli/premortem.js';
import { drill, texts } from '../gitops/pull-request.js';
import { sampleOf } from '../long.js';
import { requiresPrograms } from '../requires.js';

const test = suite('examples/gitops: fleets');
const withShell = requiresPrograms(test, 'sh');
const ci = (name: string): unknown => load(readFileSync(join(root, 'examples/gitops/ci', name), 'utf8'));

/** The sample repository with two more clusters, one of them changed in its last commit, and a PATH in which `npx` and `premortem` start the built command line. */
function repository() {
  const clusters = Object.fromEntries(
    ['b', 'c'].map((name) => [`data/repository/clusters/${name}/inventory.yaml`, INVENTORY.replace('small', name)]),
  );
  const { folder, remove } = folderWith({
    ...clusters,
    'bin/premortem': `#!/bin/sh\nexec '${process.execPath}' '${entry}' "$@"\n`,
    'bin/npx': `#!/bin/sh\n[ "$1 $2 $3 $4" = "--yes --package own.tgz premortem" ] || exit 99\nshift 4\nexec '${process.execPath}' '${entry}' "$@"\n`,
  });
  for (const name of ['premortem', 'npx']) chmodSync(join(folder, 'bin', name), 0o755);
  const repository = join(folder, 'data/repository');
  cpSync(join(root, 'examples/gitops'), repository, { recursive: true });
  // One quick drill and no plan, since this tests the scripts.
  rmSync(join(repository, 'changes'), { recursive: true });
  writeFileSync(join(repository, 'premortem.yaml'), 'inventory: clusters/prod\ndrills: [own.yaml]\n');
  put(repository, texts({ 'own.yaml': drill({ action: 'cordon', node: 'cp-1', duration: '1s' })['drill.yaml'] }));
  committed(repository);
  put(repository, { 'clusters/b/inventory.yaml': `${INVENTORY.replace('small', 'b')}# changed\n` });
  git(repository, 'commit', '-qam', 'the change');
  const run = (script: string, env: Record<string, string>, shell: 'sh' | 'bash' = 'sh') => {
    const clean = { PATH: `${join(folder, 'bin')}:${process.env['PATH']}`, LANG: 'C', HOME: folder, PREMORTEM_PACKAGE: 'own.tgz', ...env };
    const args = shell === 'bash' ? ['--noprofile', '--norc', '-e', '-o', 'pipefail', '-c', script] : ['-e', '-c', script];
    const { status, stdout, stderr } = spawnSync(shell, args, { cwd: repository, encoding: 'utf8', env: clean });
    return { status, stdout, stderr };
  };
  /** What one run over everything says. */
  const whole = (...args: string[]) => premortem(['lint', '-q', ...args], { cwd: repository });
  return { folder, repository, run, whole, remove };
}
type Step = { readonly run?: string; readonly env?: Record<string, string> };
type Workflow = {
  readonly jobs: Record<
    string,
    { readonly if?: string; readonly strategy?: { readonly matrix: { readonly shard: number[] } }; readonly steps: readonly Step[] }
  >;
};

requiresPrograms(test, 'bash')('the GitHub matrix workflow gives the same reports as one run, and fails if a shard is missing', () => {
  const { run, whole, repository: folder, remove } = repository();
  try {
    const { shard, merge } = (ci('github-fleet.yml') as Workflow).jobs;
    const shards = shard!.strategy!.matrix.shard;
    const scripts = (steps: readonly Step[]) => steps.filter((step) => step.run !== undefined);
    for (const { run: script } of [...scripts(shard!.steps), ...scripts(merge!.steps)])
      assert.not.match(script!, /\$\{\{/, 'no value becomes part of a script');
    for (const index of shards)
      for (const { run: script, env } of scripts(shard!.steps)) {
        const values = Object.entries(env!).map(([name, value]) => [
          name,
          value.replace('${{ matrix.shard }}', String(index)).replace('${{ strategy.job-total }}', String(shards.length)),
        ]);
        const { status, stderr } = run(script!, Object.fromEntries(values) as Record<string, string>, 'bash');
        assert.is(status, 0, stderr);
      }
    const [last] = scripts(merge!.steps);
    const summary = join(folder, '.git/summary');
    const merged = run(last!.run!, { GITHUB_STEP_SUMMARY: summary }, 'bash');
    const since = ['--changed-since', 'HEAD^'];
    assert.is(merged.status, whole(...since).status, merged.stderr);
    assert.is(merged.stdout, whole(...since, '-f', 'github').stdout, 'on the same lines');
    assert.is(readFileSync(join(folder, 'premortem.sarif'), 'utf8'), whole(...since, '-f', 'sarif').stdout);
    assert.is(readFileSync(summary, 'utf8'), whole(...since, '-f', 'markdown').stdout, 'where the annotations say that the rest is');
    rmSync(join(folder, 'shard-2.json'));
    const broken = run(last!.run!, {}, 'bash');
    assert.is(broken.status, 2);
    assert.match(broken.stderr, /shard 2\/4 is missing/);
    assert.is(merge!.if, 'always()', 'a job that is skipped because a shard failed would count as passed');
  } finally {
    remove();
  }
});

withShell('the parallel GitLab jobs check changed files on a merge request and all files on the default branch', () => {
  const { run, whole, repository: folder, remove } = repository();
  try {
    const jobs = ci('gitlab-fleet.yml') as Record<string, { readonly parallel?: number; readonly script: readonly string[] }>;
    const { parallel, script } = jobs['premortem-shard']!;
    const base = git(folder, 'rev-parse', 'HEAD^').trim();
    const pipelines = [
      [{ CI_MERGE_REQUEST_DIFF_BASE_SHA: base }, ['--changed-since', base]],
      [{}, []],
    ] as const;
    for (const [env, since] of sampleOf(pipelines, 1)) {
      for (let index = 1; index <= parallel!; index++) {
        const { status, stderr } = run(script.join('\n'), { ...env, CI_NODE_INDEX: String(index), CI_NODE_TOTAL: String(parallel) });
        assert.is(status, 0, stderr);
      }
      const merged = run(jobs['premortem']!.script.join('\n'), {});
      const expected = whole(...since);
      assert.is(merged.status, expected.status, merged.stderr);
      assert.is(merged.stdout, expected.stdout);
      assert.is(readFileSync(join(folder, 'premortem.xml'), 'utf8'), whole(...since, '-f', 'junit').stdout);
    }
  } finally {
    remove();
  }
});

interface Job {
  readonly kind: string;
  readonly spec: {
    readonly completionMode: string;
    readonly completions: number;
    readonly template: {
      readonly spec: {
        readonly containers: readonly {
          readonly command: readonly string[];
          readonly args: readonly string[];
          readonly workingDir: string;
        }[];
      };
    };
  };
}

withShell('each pod of the Indexed Job writes a report, fails if it cannot, and never reuses a stale one', () => {
  const { folder, run, whole, remove } = repository();
  try {
    const { kind, spec } = ci('indexed-job.yaml') as Job;
    assert.equal([kind, spec.completionMode], ['Job', 'Indexed']);
    const [container] = spec.template.spec.containers;
    assert.equal(container!.command, ['sh', '-c']);
    assert.is(container!.workingDir, '/data/repository');
    const script = container!.args[0]!.replaceAll('/data/', `${folder}/data/`);
    const pod = (index: number) => run(script, { JOB_COMPLETION_INDEX: String(index) });
    for (let index = 0; index < spec.completions; index++) {
      const { status, stderr } = pod(index);
      assert.is(status, 0, stderr);
    }
    const reports = readdirSync(join(folder, 'data/shards')).map((name) => join(folder, 'data/shards', name));
    assert.is(reports.length, spec.completions);
    assert.is(run('premortem merge "$@"'.replace('"$@"', reports.map((name) => `'${name}'`).join(' ')), {}).stdout, whole().stdout);
    writeFileSync(join(folder, 'data/repository/premortem.yaml'), 'rules: nowhere\n');
    assert.is.not(pod(0).status, 0, 'the report that was there before is not taken for its own');
    mkdirSync(join(folder, 'data/gone'));
    assert.is.not(run(script.replaceAll(`${folder}/data/shards`, '/proc/shards'), { JOB_COMPLETION_INDEX: '0' }).status, 0);
  } finally {
    remove();
  }
});

test('the image of the Indexed Job has premortem on its PATH', () => {
  const image = readFileSync(join(root, 'Dockerfile'), 'utf8');
  assert.match(image, /^RUN .*ln -s \/opt\/premortem\/dist\/cli\.cjs \/usr\/local\/bin\/premortem$/m);
});

test.run();
