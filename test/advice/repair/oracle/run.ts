/** `npm run oracle -- repairs [FIRST_SEED [SCRIPTS [PLAYBOOKS]]]` prints each wrong edit, and the totals. `VERBOSE=1` also prints what is left. */
import { playbook, script } from './generate.js';
import { judge } from './oracle.js';

const [first = 1000, scripts = 300, playbooks = 100] = process.argv.slice(2).map(Number);

for (const [name, generate, count] of [
  ['Bash', script, scripts],
  ['Ansible', playbook, playbooks],
] as const) {
  const totals = { careless: 0, edited: 0, whole: 0, wrong: 0 };
  for (let seed = first; seed < first + count; seed++) {
    const { hasMistake, isEdited, isWhole, faults, text } = judge(generate(seed));
    totals.careless += Number(hasMistake);
    totals.edited += Number(isEdited);
    totals.whole += Number(isEdited && isWhole);
    totals.wrong += Number(faults.length > 0);
    if (faults.length > 0) console.log(`Seed ${seed}: ${faults.join('; ')}\n${text}`);
    else if (process.env.VERBOSE && !isWhole) console.log(`Seed ${seed} keeps a mistake or a question:\n${text}`);
  }
  if (totals.wrong > 0) process.exitCode = 1;
  const { careless, edited, whole, wrong } = totals;
  console.log(
    `${name}: of ${count}, ${careless} have a mistake, ${edited} get an edit, ${whole} have nothing left, and ${wrong} are wrong`,
  );
}
