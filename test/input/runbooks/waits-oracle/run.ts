/** `npm run oracle -- waits [FIRST_SEED [COUNT]]` prints each false pass and false alarm, and the totals. */
import { pollingScript } from './generate.js';
import { judgeScripts } from './oracle.js';

const [first = 1000, count = 300] = process.argv.slice(2).map(Number);
const results = await judgeScripts(Array.from({ length: count }, (_, index) => pollingScript(first + index)));

const ofKind = (kind) => results.filter((result) => result.kind === kind);
const falsePasses = ofKind('harmful').filter(({ passes }) => passes);
const reported = ofKind('harmful').filter(({ passes }) => !passes);
const guarded = ofKind('sound').filter(({ ignoresFailure }) => !ignoresFailure);
const unguarded = ofKind('sound').filter(({ ignoresFailure }) => ignoresFailure);
const falseAlarms = guarded.filter(({ passes }) => !passes);

for (const result of [...falseAlarms, ...falsePasses]) {
  const { script, executions, concerns, passes } = result;
  const reason = passes ? `False pass (${executions.at(-1)})` : `False alarm (${concerns[0].rule}: ${concerns[0].message})`;
  console.log(`Seed ${first + results.indexOf(result)}: ${reason}\n${script}`);
}

const printShare = (title, part, all) => console.log(`${title}: ${part.length} of ${all.length}`);
const hasWrongWait = ({ concerns }) => concerns.some(({ rule }) => rule === 'plan/wrong-wait');
const onlyAsks = ({ concerns }) => concerns.every(({ meaning }) => meaning === 'doubt');
printShare('Harmful scripts that pass', falsePasses, ofKind('harmful'));
printShare('Other harmful scripts that get plan/wrong-wait', reported.filter(hasWrongWait), reported);
printShare('Sound scripts that fail, although they never go on after a broken server', falseAlarms, guarded);
printShare('Of those, with nothing but questions', falseAlarms.filter(onlyAsks), falseAlarms);
printShare(
  'Sound scripts that go on after a broken server, and fail',
  unguarded.filter(({ passes }) => !passes),
  unguarded,
);
printShare('Scripts that stop or never end in some execution, and are not judged', ofKind('stalling'), results);
process.exitCode = Number(falsePasses.length > 0);
