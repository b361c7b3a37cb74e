/** Usage: npm run lab -- options [FIRST_SEED [COUNT]]. It needs a control plane and kubeadm. `options.ts` has the method. */
import { startControlPlane } from '../controllers/control-plane.js';
import { compareOptions } from './options.js';
import { printTally, seedsFrom } from './tally.js';

const [first = 1, count = 300] = process.argv.slice(2).map(Number);
const plane = await startControlPlane({ controllers: false });
const comparisons = await compareOptions(plane, seedsFrom(first, count)).finally(plane.stop);
printTally('Options', comparisons);
const questioned = comparisons.filter(({ harm, alarm, isQuestioned }) => harm !== undefined && alarm === undefined && isQuestioned);
console.log(`${questioned.length} of these false passes get a question instead of the mistake`);
process.exit();
