/** Changes whose `diff` runs validation and the check of overrides. */
import { rmSync } from 'node:fs';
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

/** As in the action, the charts are cached and the renders are not. The target allows twice the offline `diff` and both renders. */
export function addedByDownloads(cli: string, sides: string[], folder: string): void {
  process.env.XDG_CACHE_HOME = folder;
  function withoutRenders(...flags: string[]): number {
    rmSync(join(folder, 'premortem/renders'), { recursive: true, force: true });
    return measure(folder, [cli, 'diff', ...sides.map((side) => resolve(side)), ...flags]).cpu;
  }
  const pairs = Array.from({ length: 3 }, () => [withoutRenders('--allow-remote'), withoutRenders()]);
  const [remote, offline] = [0, 1].map((index) => Math.min(...pairs.map((pair) => pair[index])));
  console.log(`diff --allow-remote / diff  ${(remote / offline).toFixed(2)}  (${remote.toFixed(2)} s / ${offline.toFixed(2)} s of CPU)`);
}
