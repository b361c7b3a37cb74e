/**
 * `npm run lab -- vrrp FIRST_SEED COUNT [FILE]` prints each disagreement, and the totals. Seeds that FILE has recorded are only compared.
 *
 * Two or three hosts have random tracked scripts and preemption. The state is compared once nothing changes any more. It also prints
 * failovers that take over a second longer than predicted. A reboot only stops and starts both services.
 *
 * It stops and starts keepalived and HAProxy, and compares whether the virtual IP serves after each command.
 */
import '../../../src/plugins/registry/all.js';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { type Comparison, compare, declaredSettings } from './compare.js';
import { generate } from './generate.js';
import { observe, type State } from './observe.js';

const AT_ONCE = 10;
const [first = '1', count = '50', file] = process.argv.slice(2);
const trials = Array.from({ length: Number(count) }, (_, index) => generate(Number(first) + index));
const recorded: Record<number, State[]> = file && existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};

const waiting = trials.filter(({ seed }) => !recorded[seed]);
async function work(): Promise<void> {
  for (let trial = waiting.shift(); trial; trial = waiting.shift()) {
    recorded[trial.seed] = await observe(trial);
    if (file) writeFileSync(file, JSON.stringify(recorded));
  }
}
await Promise.all(Array.from({ length: AT_ONCE }, work));

const totals: Record<string, Record<string, number>> = {};
function add(input: string, comparisons: readonly Comparison[]): void {
  const own = (totals[input] ??= { sequences: 0, commands: 0, outages: 0, 'false pass': 0, 'false alarm': 0, 'short gap': 0, agrees: 0 });
  own.sequences++;
  for (const { isOutage, result } of comparisons) {
    own.commands++;
    own.outages += Number(isOutage);
    own[result]++;
  }
}

for (const trial of trials) {
  const states = recorded[trial.seed];
  const declared = declaredSettings(trial, states[0].server);
  const inputs = { 'keepalived.conf': compare(trial, states), ...(declared && { ClusterInventory: compare(trial, states, declared) }) };
  for (const [input, comparisons] of Object.entries(inputs)) {
    add(input, comparisons);
    if (comparisons.every(({ result }) => result === 'agrees')) continue;
    console.log(`seed ${trial.seed} with ${input}, first served by ${states[0].server}: ${JSON.stringify(trial.hosts)}`);
    for (const [index, { line, result }] of comparisons.entries()) console.log(`  ${line}: ${result} ${JSON.stringify(states[index + 1])}`);
  }
}
console.table(totals);
process.exitCode = Number(Object.values(totals).some((own) => own['false pass'] > 0));
