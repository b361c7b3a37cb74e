/**
 * Usage: npm run lab -- endings FIRST COUNT FOLDER. Seeds that FOLDER has recorded are only linted again.
 *
 * It fails if a script that ends early passes, or if more than one in ten of the others fail.
 *
 * It runs generated scripts that reboot emulated nodes, with deadlines and with calls that are made once. premortem is told how long a
 * reboot takes. It compares whether a script ends early, at which line, and which nodes stay cordoned. Each deadline is several seconds
 * from every duration of the lab.
 */
import { isDeepStrictEqual } from 'node:util';
import { MAX_FALSE_ALARM_SHARE, recordedSeeds } from '../seeds.js';
import { ENDINGS } from './family.js';
import { judgeEnding } from './judge.js';

const { seeds, folder } = await recordedSeeds(ENDINGS);
const results = seeds.map((seed) => ({ seed, ...judgeEnding(seed, folder) }));
const early = results.filter(({ observed }) => observed.line !== undefined);
const whole = results.filter(({ observed }) => observed.line === undefined);
const passed = early.filter(({ passes }) => passes);
const alarms = whole.filter(({ passes }) => !passes);
const wrongLines = early.filter(({ observed, predicted }) => observed.line !== predicted.line);
const wrongNodes = early.filter(({ observed, predicted }) => !isDeepStrictEqual(observed.cordoned, predicted.cordoned));

for (const { seed, observed, predicted, passes, findings } of new Set([...passed, ...alarms, ...wrongLines, ...wrongNodes]))
  console.log([`${seed}: ${JSON.stringify({ observed, predicted, passes })}`, ...findings].join('\n    '));
console.log(`End early and pass: ${passed.length} of ${early.length}`);
console.log(`End at another line than predicted: ${wrongLines.length} of ${early.length}`);
console.log(`Leave other nodes cordoned than predicted: ${wrongNodes.length} of ${early.length}`);
console.log(`Run to their end and fail: ${alarms.length} of ${whole.length}`);
process.exit(passed.length > 0 || alarms.length > whole.length * MAX_FALSE_ALARM_SHARE ? 1 : 0);
