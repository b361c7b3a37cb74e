/** Runs the tests, unmutated and then for each mutant, one process at a time. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withSourcePositions } from '../runner/bundle.js';
import type { Mutant } from './mutants.js';
import type { Job, MeasuredTest } from './worker.js';

export type Outcome = 'killed' | 'timed out' | 'survived' | 'not reached';

/** The limit is on CPU time, so that a busy machine kills no mutant. Elapsed time only ends a test that waits forever. */
const cpuLimit = (unmutatedSeconds: number): number => Math.ceil(15 + 3 * unmutatedSeconds);
const ELAPSED_PER_CPU_SECOND = 20;
const UNMUTATED_CPU_LIMIT = 600;

export interface Setup {
  readonly worker: string;
  readonly folder: string;
  /** The tests of a long run count too. */
  readonly isLong: boolean;
}

function runWorker({ worker, folder, isLong }: Setup, job: Job, cpuSeconds: number) {
  const jobFile = join(folder, 'job.json');
  writeFileSync(jobFile, JSON.stringify(job));
  // A test that fails or is stopped may leave its temporary files.
  const temporary = mkdtempSync(join(tmpdir(), 'mutant-'));
  try {
    return spawnSync('sh', ['-c', `ulimit -c 0; ulimit -t ${cpuSeconds}; exec "$@"`, 'sh', process.execPath, worker, jobFile], {
      env: {
        ...process.env,
        ...(isLong && { PREMORTEM_LONG: '1' }),
        MUTATION_FOLDER: folder,
        TMPDIR: temporary,
        NODE_OPTIONS: '--max-old-space-size=1024',
      },
      stdio: ['ignore', 'ignore', 'pipe'],
      encoding: 'utf8',
      timeout: cpuSeconds * ELAPSED_PER_CPU_SECOND * 1000,
    });
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
}

/** Throws unless the unmutated tests pass. The result judges a mutant by the tests that reach it, the quickest first. */
export function prepareJudge(setup: Setup, bundles: readonly string[]): (mutant: Mutant) => Outcome {
  const output = join(setup.folder, 'measured.json');
  const unmutated = runWorker(setup, { bundles, output }, UNMUTATED_CPU_LIMIT);
  if (unmutated.status !== 0) throw new Error(`the tests fail without a mutant:\n${withSourcePositions(unmutated.stderr)}`);
  const measured: MeasuredTest[] = JSON.parse(readFileSync(output, 'utf8'));
  measured.sort((a, b) => a.seconds - b.seconds);
  return ({ id, isStatic }) => {
    const reaching = measured.filter(({ reached }) => isStatic || reached.includes(id));
    if (reaching.length === 0) return 'not reached';
    const job = { mutant: id, tests: reaching.map(({ bundle, index }) => ({ bundle, index })) };
    const { status, signal } = runWorker(setup, job, cpuLimit(reaching.reduce((sum, { seconds }) => sum + seconds, 0)));
    if (signal === 'SIGINT') throw new Error('interrupted');
    return status === 0 ? 'survived' : signal ? 'timed out' : 'killed';
  };
}
