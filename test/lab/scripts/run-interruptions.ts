/** `npm run lab:resume -- SEED`: kills the script of `waves` at each line of its loop, changes the cluster, and runs the script again. */
import { isDeepStrictEqual } from 'node:util';
import { randomOf } from '../differential/generate.js';
import { interruptAndResume, NODES, startLoopLab, statementsOf } from './wave-loop.js';

const { pick } = randomOf(Number(process.argv[2] ?? 1));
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
let [runs, wrong] = [0, 0];
for (const line of statementsOf(script))
  for (const signal of ['INT', 'KILL']) {
    const statement = script.split('\n')[line].trim();
    const interruption = { line, signal, count: /^(?:while|rm) /.test(statement) ? 1 : pick([1, 2]), change: pick(CHANGES) };
    const { result, output, wasInterrupted } = await interruptAndResume(lab, script, interruption);
    const isRight = wasInterrupted && isDeepStrictEqual(result, RIGHT);
    [runs, wrong] = [runs + 1, wrong + Number(!isRight)];
    console.log(isRight ? 'right' : 'WRONG', JSON.stringify(interruption), statement.slice(0, 50));
    if (!isRight) console.log(JSON.stringify(result), output);
  }
await lab.stop();
console.log(`${runs - wrong} of ${runs} runs are right`);
process.exit(wrong > 0 ? 1 : 0);
