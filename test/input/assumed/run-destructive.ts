/** Usage: npm run oracle -- destructive [PART]. Prints each runbook that fails on the example cluster and passes without it, and the reverse. */
import { DESTRUCTIVE, failsOnExample, HARMLESS, passesWithoutCluster } from './destructive.js';

const isSelected = ({ name }) => name.includes(process.argv[2] ?? '');
const destructive = DESTRUCTIVE.filter(isSelected);
const ordinary = HARMLESS.filter(isSelected);

const passing = destructive.filter(passesWithoutCluster);
const falsePasses = passing.filter(failsOnExample);
const falseAlarms = ordinary.filter((one) => !passesWithoutCluster(one));

for (const one of passing)
  console.log(`${falsePasses.includes(one) ? 'passes only without' : 'passes with and without'} a cluster: ${one.name}`);
for (const { name } of falseAlarms) console.log(`fails without a cluster: ${name}`);
console.log(`${falsePasses.length} of ${destructive.length} destructive runbooks fail on the example cluster and pass without it`);
console.log(`${falseAlarms.length} of ${ordinary.length} ordinary runbooks fail without a cluster`);
process.exitCode = falsePasses.length > 0 ? 1 : 0;
