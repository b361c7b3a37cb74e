/** The worker thread of `pool.ts`. It receives each inventory and plan once, and jobs refer to them by number. */
import { parentPort } from 'node:worker_threads';
import '../../plugins/registry/all.js';
import type { Inventory } from '../../model/inventory.js';
import { type Plan, simulatedSteps } from '../../model/plan.js';
import { simulateRequest } from '../../engine/simulate/explore/work.js';
import { type WorkerResponse, type WorkerRequest, serializeRun } from './pool.js';

const inventories: Inventory[] = [];
const plans: Plan[] = [];

parentPort!.on('message', (request: WorkerRequest) => {
  if ('newInventory' in request) inventories.push(request.newInventory);
  else if ('newPlan' in request) plans.push(request.newPlan);
  else {
    const { number, inventory, plan, ...options } = request;
    const jobPlan = plans[plan]!;
    const run = simulateRequest({ inventory: inventories[inventory]!, plan: jobPlan, ...options });
    const answer: WorkerResponse = { number, run: serializeRun(run, simulatedSteps(jobPlan)) };
    parentPort!.postMessage(answer);
  }
});
