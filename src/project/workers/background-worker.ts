/** The worker thread of `background.ts`. It analyzes pairs one at a time and abandons cancelled ones. */
import { parentPort, workerData } from 'node:worker_threads';
import { judgeInSlices, type BackgroundRequest, type BackgroundResponse } from './background.js';
import type { FleetTask } from './fleet.js';
import { selectRules } from '../../engine/judge/rule/ruleset.js';
import type { Inventory } from '../../model/inventory.js';
import { loadRuleset } from '../rules/ruleset.js';
import type { WorkerData } from './start.js';
import '../../plugins/registry/all.js';

const { folders, only } = (workerData as WorkerData<FleetTask>).task;
const rules = loadRuleset(folders).then((known) => selectRules(known, only));
const dropped = new Set<number>();
let inventory: Inventory;
let before: Promise<void> = rules.then(() => undefined);

const respond = (response: BackgroundResponse) => parentPort!.postMessage(response);

parentPort!.on('message', (order: BackgroundRequest) => {
  if ('drop' in order) {
    dropped.add(order.drop);
    return;
  }
  const { number, plan, ways } = order;
  inventory = order.inventory ?? inventory;
  const pair = { plan, inventory };
  const stop = () => {
    if (dropped.has(number)) throw new Dropped();
  };
  before = before.then(async () => {
    try {
      stop();
      const result = await judgeInSlices(pair, await rules, ways, (far) => respond({ number, far }), stop);
      respond({ number, result });
    } catch (error) {
      if (!(error instanceof Dropped)) throw error;
    } finally {
      dropped.delete(number);
    }
  });
});

/** The request was cancelled. */
class Dropped extends Error {}
