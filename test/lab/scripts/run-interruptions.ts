/**
 * `npm run lab:resume -- SEED [PART ...]`: restarts the API server under the script of `waves`. Then kills the script at each of its lines,
 * changes the cluster, and runs the script again. With parts, only the runs whose title contains one of them are made.
 */
import { isDeepStrictEqual } from 'node:util';
import { randomOf } from '../differential/generate.js';
import { interruptAndResume, NODES, OUTAGES, restartApiServerUnder, startLoopLab, statementsOf } from './wave-loop.js';

const [seed = '1', ...parts] = process.argv.slice(2);
const { pick } = randomOf(Number(seed));
const RESTART = 'kubectl rollout restart deployment/web';
const UNCORDON = `kubectl uncordon ${NODES.join(' ')}`;
const CHANGES = [
  '',
  UNCORDON,
  RESTART,
  `${UNCORDON}; ${RESTART}`,
  ...[3, 4, 6].map((count) => `kubectl scale deployment/web --replicas=${count}`),
];
const RIGHT = { status: 0, reboots: NODES, undrained: [], cordoned: [] };

const lab = await startLoopLab();
const script = await lab.emit(NODES);
const lines = script.split('\n');
let [runs, wrong] = [0, 0];

async function check(title: string, run: () => Promise<{ isRight: boolean; result: object; output: string }>) {
  if (parts.length > 0 && !parts.some((part) => title.includes(part))) return;
  const began = Date.now();
  const { isRight, result, output } = await run();
  [runs, wrong] = [runs + 1, wrong + Number(!isRight)];
  console.log(isRight ? 'right' : 'WRONG', `${Math.round((Date.now() - began) / 1000)}s`, title);
  if (!isRight) console.log(JSON.stringify(result), output);
}

for (const [name, statement] of Object.entries(OUTAGES)) {
  const count = pick([1, 2]);
  await check(`outage during ${name}, pass ${count}`, async () => {
    const outcome = await restartApiServerUnder(lab, script, NODES, statement, count);
    return { ...outcome, isRight: !outcome.wasInterrupted && isDeepStrictEqual(outcome.result, { ...RIGHT, watched: 0 }) };
  });
}
for (const line of statementsOf(script))
  for (const signal of ['INT', 'KILL']) {
    const isInLoop = line > lines.indexOf('while :; do') && lines[line].startsWith(' ');
    const [count, change] = [isInLoop ? pick([1, 2]) : 1, pick(CHANGES)];
    await check(`SIG${signal} before ${lines[line].trim().slice(0, 50)} (line ${line + 1}, pass ${count}), then: ${change}`, async () => {
      const outcome = await interruptAndResume(lab, script, { line, signal, count, change });
      return { ...outcome, isRight: outcome.wasInterrupted && isDeepStrictEqual(outcome.result, RIGHT) };
    });
  }
await lab.stop();
console.log(`${runs - wrong} of ${runs} runs are right`);
process.exit(wrong > 0 || runs === 0 ? 1 : 0);
