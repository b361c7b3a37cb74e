/**
 * Checks the tables of removed flags, removed gates and locked gates against released Kubernetes binaries, and prints the differences. Run
 * it by hand before changing these tables:
 *
 *   npm run lab -- releases FOLDER
 *
 * FOLDER has one folder for each release, named by its version, with `kube-apiserver`, `kube-controller-manager`, `kube-scheduler`,
 * `kube-proxy` and `kubelet` in its `bin`, as in conda-forge's `kubernetes-server`. It makes about 900 calls and takes two minutes.
 *
 * It checks the removed flags and feature gates against released binaries, because the documentation is often one minor version late.
 * Versions after 1.34 were not probed.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { lockedGates, removedGates } from '../../src/kubernetes/versions/gates.js';
import { removedFlags } from '../../src/kubernetes/versions/removals.js';
import { BUILT_IN_TABLES } from '../../src/kubernetes/versions/tables.js';

const folder = process.argv[2];
if (folder === undefined) throw new Error('say which folder holds the releases');
const minorOf = (version: string): number => Number(version.split('.')[1]);
const releases = readdirSync(folder)
  .filter((name) => /^1\.\d+\.\d+$/.test(name))
  .sort((a, b) => minorOf(a) - minorOf(b));

/** What a program says to a flag beside `--version`: its version, where it knows the flag. */
function outputWithFlag(release: string, program: string, flag: string): string {
  const { stdout, stderr } = spawnSync(join(folder!, release, 'bin', program), [flag, '--version'], { encoding: 'utf8', timeout: 20_000 });
  return `${stdout}${stderr}`;
}

let asked = 0;
/** The last release before a minor must accept something, and the first of that minor must not. `knows` is undefined if it does not apply to a release. */
function compare(what: string, minor: string, knows: (release: string) => boolean | undefined): void {
  const before = releases.findLast((release) => minorOf(release) < minorOf(minor));
  const after = releases.find((release) => minorOf(release) >= minorOf(minor));
  for (const [release, expected] of [
    [before, true],
    [after, false],
  ] as const) {
    if (release === undefined) continue;
    asked++;
    if (knows(release) === !expected)
      console.log(`${what}: by the table it went with ${minor}, but ${release} ${expected ? 'has it no more' : 'still has it'}`);
  }
}

for (const [program, flags] of removedFlags(BUILT_IN_TABLES))
  if (program !== 'etcd')
    for (const { name, in: minor } of flags)
      compare(`--${name} of ${program}`, minor, (release) => !outputWithFlag(release, program, `--${name}=1`).includes('unknown flag'));

const isUnknown = (answer: string) => answer.includes('unrecognized feature gate');
for (const { name, in: minor } of removedGates(BUILT_IN_TABLES))
  compare(`gate ${name}`, minor, (release) => !isUnknown(outputWithFlag(release, 'kube-apiserver', `--feature-gates=${name}=true`)));
for (const { name, in: minor, value } of lockedGates(BUILT_IN_TABLES))
  compare(`free choice of ${name}`, minor, (release) => {
    const answer = outputWithFlag(release, 'kube-apiserver', `--feature-gates=${name}=${!value}`);
    return isUnknown(answer) ? undefined : !answer.includes('locked to');
  });
console.log(`${asked} questions to ${releases.join(', ')}`);
