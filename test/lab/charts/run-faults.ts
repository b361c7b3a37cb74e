/**
 * `npm run lab -- downloads` makes each request of a bump fail in each way, once and for good.
 *
 * A chart repository, a registry and the server of a remote base fail at each request in turn, once and for good. Known failure: in two
 * runs a remote base hangs, and the report names the time limit instead of the server.
 */
import { bumpWithFault, FAULTS, SOURCES } from '../../gitops/faulty-servers.js';

const totals = { harmful: 0, passed: 0, misnamed: 0, harmless: 0, failed: 0 };
function count(mistake, scenario, output) {
  totals[mistake]++;
  console.log(mistake, scenario, output);
}

async function tryFault(source, fault) {
  const harmless = await bumpWithFault({ source, version: '1.0.1', fault });
  totals.harmless++;
  if (harmless.status !== 0 || harmless.otherRequests.length > 0) count('failed', { source, fault }, harmless.output);
  for (let at = 0; at < harmless.requests; at++)
    for (const lasts of [false, true]) {
      const scenario = { source, version: '2.0.0', fault, at, lasts };
      const { status, output } = await bumpWithFault(scenario);
      const cause = typeof fault === 'number' ? `the server answered ${fault}` : 'could not be checked';
      totals.harmful++;
      if (status === 0) count('passed', scenario, output);
      else if (status !== 1 || !(output.includes('is immutable') || output.includes(cause))) count('misnamed', scenario, output);
    }
}

for (const fault of FAULTS) await Promise.all(SOURCES.map((source) => tryFault(source, fault)));
console.log(totals);
process.exit(Number(totals.passed + totals.misnamed + totals.failed > 0));
