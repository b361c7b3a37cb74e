/** Changes whose `diff` runs validation and the check of overrides. */
import { mkdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { put } from '../cli/git.js';
import { CHART, release } from '../gitops/chart.js';
import { deployment, type Files, texts } from '../gitops/pull-request.js';
import { changeInOne, gitopsRuns } from './gitops.js';
import { measure } from './production.js';

const NAMES = Array.from({ length: 20 }, (_, index) => `app-${index}`);

const overlay = (newTag: string): Files => ({
  'base/kustomization.yaml': { resources: ['all.yaml'] },
  'base/all.yaml': NAMES.map((name) => deployment(1, {}, name)),
  'prod/kustomization.yaml': {
    resources: ['../base'],
    images: NAMES.map((name, index) => ({ name: `example.com/${name}`, newTag: index === 0 ? newTag : '2' })),
    patches: NAMES.map((name) => ({ target: { name }, patch: '[{ "op": "replace", "path": "/spec/replicas", "value": 2 }]' })),
  },
});

function chart(tag: string): Files {
  const workload = (name: string) => deployment(2, { containers: [{ name, image: `{{ index .Values.images \`${name}\` }}` }] }, name);
  const images = Object.fromEntries(NAMES.map((name, index) => [name, `example.com/${name}:${index === 0 ? tag : 2}`]));
  return { 'chart/Chart.yaml': CHART, 'chart/templates/all.yaml': NAMES.map(workload), 'release.yaml': release({ images }) };
}

function bump(folder: string, files: (tag: string) => Files): string[] {
  put(folder, { ...texts(files('2'), 'base/'), ...texts(files('3'), 'head/') });
  return ['diff', join(folder, 'base'), join(folder, 'head')];
}

export const diffCommands = (folder: string): Record<string, readonly string[]> => ({
  ...Object.fromEntries(gitopsRuns(folder).map(({ name, diff }) => [name.split(' /')[0], diff])),
  'diff, 400 kustomizations': changeInOne(folder, 400),
  'diff, 20 patches and 20 pins': bump(join(folder, 'overlay'), overlay),
  'diff, 20 chart values': bump(join(folder, 'chart'), chart),
});

/** As in the action, the charts and the shared builds are cached, and the other renders are not. */
export function cachedBump(cli: string, [base, head, earlier]: string[], folder: string): void {
  process.env.XDG_CACHE_HOME = folder;
  mkdirSync(join(folder, 'premortem/builds'), { recursive: true });
  function job(program: string, ...flags: string[]): number {
    rmSync(join(folder, 'premortem/renders'), { recursive: true, force: true });
    return measure(folder, [resolve(program), 'diff', resolve(base), resolve(head), ...flags]).cpu;
  }
  const first = job(cli, '--allow-remote');
  const pairs = Array.from({ length: 3 }, () => [job(cli, '--allow-remote'), earlier ? job(earlier, '--allow-remote') : job(cli)]);
  const [own, other] = [0, 1].map((index) => Math.min(...pairs.map((pair) => pair[index])));
  const baseline = earlier ? 'the earlier build (target: 0.5 of 8207a5a5)' : 'diff';
  console.log(`diff --allow-remote / ${baseline}  ${(own / other).toFixed(2)}  (${own.toFixed(2)} s / ${other.toFixed(2)} s of CPU)`);
  console.log(`with an empty cache  ${(first / other).toFixed(2)}`);
}
