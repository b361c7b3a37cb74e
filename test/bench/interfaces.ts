/** Each interface on a script of 100 lines and on one of 1,000, beside a small snapshot. Ten times the text should cost at most ten times as much. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { editLatency } from './editor.js';
import { longestWait } from './keys.js';
import { writeDump } from './production-cluster.js';
import { measure } from './production.js';
import { branchingScript, carelessScript, longScript } from './runbook.js';

/** A repository whose last commit has the script with fewer mistakes. */
function repositoryWith(folder: string, lines: number): string {
  const home = mkdtempSync(join(folder, 'interfaces-'));
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=bench', '-c', 'user.email=bench@example.com', ...args], { cwd: home });
  writeDump(join(home, 'cluster.json'), { workers: 12 });
  writeFileSync(join(home, 'patch.sh'), longScript(lines));
  git('init', '-q');
  git('add', '.');
  git('commit', '-qm', 'Add the script');
  writeFileSync(join(home, 'patch.sh'), carelessScript(lines));
  return home;
}

export async function interfaces(cli: string, folder: string): Promise<void> {
  const sizes = [100, 1000].map((lines) => ({ lines, home: repositoryWith(folder, lines) }));
  const cpuOf = (home: string, ...args: string[]): number => 1000 * measure(home, [cli, ...args]).cpu;
  const costs = {
    'lint, CPU': ({ home }) => cpuOf(home, 'lint', 'patch.sh'),
    'fix, CPU': ({ home }) => cpuOf(home, 'fix', 'patch.sh'),
    'diff, CPU': ({ home }) => cpuOf(home, 'diff', 'HEAD'),
    'the longest wait of a key, CPU': ({ home }) => longestWait(cli, home, ['patch.sh'], ['5', 'r']),
    'an edit': ({ home, lines }) => editLatency(home, carelessScript(lines)),
  };
  for (const [name, costOf] of Object.entries(costs)) {
    const small = await costOf(sizes[0]);
    const large = await costOf(sizes[1]);
    console.log(`${name.padEnd(34)} ${(large / small).toFixed(1)}  (${large.toFixed(0)} ms / ${small.toFixed(0)} ms)  at most 10`);
  }
  const { home } = sizes[0];
  const [fixed, branching] = [false, true].map((hasConditions) => {
    writeFileSync(join(home, 'some.sh'), branchingScript(hasConditions));
    return cpuOf(home, 'lint', 'some.sh');
  });
  console.log(
    `${'four conditions / none, CPU'.padEnd(34)} ${(branching / fixed).toFixed(1)}  (${branching.toFixed(0)} ms / ${fixed.toFixed(0)} ms)  at most 2`,
  );
}
