/**
 * `npm run oracle -- balancer-edits FIRST_SEED COUNT` prints each disagreement, and the verdicts for each effect.
 *
 * HAProxy runs in a network namespace of its own. Each client idles for 10 seconds, and then all servers go silent. An edit is harmful too
 * if the hang grows by a quarter plus one second, or if watches are no longer closed.
 */
import { countBy } from '../../../src/model/collections.js';
import { baselineOf, type Observation, observe, type Prediction, predict } from './compare.js';
import { editOf } from './edits.js';
import { STYLES } from './styles.js';

const AT_ONCE = 12;
const [first = 1, count = 200] = process.argv.slice(2).map(Number);

console.log('Silent servers without an edit:', JSON.stringify(await Promise.all(STYLES.map(baselineOf))));

const edits = Array.from({ length: count }, (_, index) => editOf(first + index));
const results: (Observation & Prediction)[] = [];

async function compareRemaining(): Promise<void> {
  for (let edit = edits.shift(); edit; edit = edits.shift()) {
    const result = { ...(await observe(edit)), ...(await predict(edit)) };
    results.push(result);
    const agrees = result.effect === 'stops' ? result.verdict === 'do-not-start' : result.passes === (result.effect === 'harmless');
    if (!agrees) console.log(edit.description, JSON.stringify(result));
  }
}

await Promise.all(Array.from({ length: AT_ONCE }, compareRemaining));

console.log(countBy(results, ({ effect, passes, verdict }) => `${effect}: ${passes ? 'passes' : verdict}`));
const harmless = results.filter(({ effect }) => effect === 'harmless');
const falseAlarms = harmless.filter(({ passes }) => !passes);
const hasFalsePass = results.some(({ effect, passes }) => effect === 'stops' && passes);
process.exitCode = Number(hasFalsePass || falseAlarms.length * 10 > harmless.length);
