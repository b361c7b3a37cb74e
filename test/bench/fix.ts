/** The CPU time of `fix` against that of `lint` or `drainable` on the same files. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { corpusFolder, hasCorpus } from '../corpus.js';
import { planOf, rollingPatch, writeDump } from './production-cluster.js';
import { measure } from './production.js';

const MOST = 5;
const MOST_ON_TYPICAL = 3;
const TYPICAL = join(corpusFolder, 'typical-cluster');

export function fixing(cli: string, folder: string, workers: number): void {
  function compare(name: string, most: number, ...paths: string[]): void {
    const lint = measure(folder, [cli, 'lint', ...paths]).cpu;
    const fix = measure(folder, [cli, 'fix', ...paths]).cpu;
    const verdict = fix / lint <= most ? 'ok' : 'TOO MUCH';
    console.log(
      `fix / lint, ${name}: ${(fix / lint).toFixed(1)} (CPU ${fix.toFixed(1)} s / ${lint.toFixed(1)} s), at most ${most}: ${verdict}`,
    );
  }

  compare('the example', MOST, fileURLToPath(new URL('../../examples/master-reboot', import.meta.url)));
  const typical = ['snapshot.json', 'facts.yaml', 'haproxy.cfg', 'certs.txt', 'nodrain.sh'].map((name) => join(TYPICAL, name));
  if (hasCorpus) compare('typical cluster, nodrain.sh', MOST_ON_TYPICAL, ...typical);
  else console.log('fix / lint, typical cluster: skipped, PREMORTEM_CORPUS is not set');
  writeDump(join(folder, 'cluster.json'), { workers });
  const inTwentyBatches = planOf([rollingPatch(Math.ceil(workers / 20))]);
  const plans = {
    '20 batches': inTwentyBatches,
    'all at once': planOf([rollingPatch(workers)]),
    'window too short': inTwentyBatches.replace('"spec": {', '"spec": { "window": { "duration": "50m" },'),
  };
  for (const [name, plan] of Object.entries(plans)) {
    writeFileSync(join(folder, 'plan.json'), plan);
    compare(`${workers} workers, ${name}`, MOST, 'cluster.json', 'plan.json');
  }
}

/** `PREMORTEM_DUMP` may name a further dump. */
export function advising(cli: string, folder: string): void {
  const dumps = [hasCorpus ? join(TYPICAL, 'snapshot.json') : [], process.env.PREMORTEM_DUMP ?? []].flat();
  if (dumps.length === 0) console.log('fix / drainable: skipped, PREMORTEM_CORPUS is not set');
  for (const dump of dumps) {
    const [drainable, fix] = ['drainable', 'fix'].map((command) => measure(folder, [cli, command, dump]).cpu);
    const verdict = fix / drainable <= MOST_ON_TYPICAL ? 'ok' : 'TOO MUCH';
    const times = `CPU ${fix.toFixed(1)} s / ${drainable.toFixed(1)} s`;
    console.log(`fix / drainable, ${dump}: ${(fix / drainable).toFixed(1)} (${times}), at most ${MOST_ON_TYPICAL}: ${verdict}`);
  }
}
