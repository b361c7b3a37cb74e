/** Usage: npm run lab -- modules [FIRST_SEED [COUNT]]. It needs a control plane, and Ansible as `modules.ts` says, which also has the method. */
import { startCluster } from '../differential/cluster.js';
import { compareModule } from './modules.js';
import { type Comparison, printTally, seedsFrom } from './tally.js';

const [first = 1, count = 30] = process.argv.slice(2).map(Number);
const plane = await startCluster('daemonset');
const comparisons: Comparison[] = [];
for (const seed of seedsFrom(first, count)) comparisons.push(await compareModule(plane, seed));
plane.stop();
printTally('Modules', comparisons);
process.exit();
