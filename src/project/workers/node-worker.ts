/** The worker thread that decides the drains for the node table of `review`. */
import { parentPort, workerData } from 'node:worker_threads';
import '../../registry/all.js';
import { loadConfiguration } from '../config/settings.js';
import { discoverPlans } from '../discovery/plans.js';
import { createStepper, type NodeTask, WORKER_SLICE } from '../maintenance/node-table.js';
import { NO_PROGRESS } from '../progress.js';
import { loadRuleset } from '../rules/ruleset.js';
import type { WorkerData } from './start.js';
import type { DrainQuestion } from '../../review/host.js';

const { paths, options, folders } = (workerData as WorkerData<NodeTask>).task;

// Messages stay queued until there is a listener.
void loadRuleset(folders).then((ruleset) => {
  const step = createStepper(() => {
    const config = loadConfiguration(options.config);
    return { paths, options, config, ruleset, inputs: discoverPlans(paths, options, config, NO_PROGRESS) };
  }, WORKER_SLICE);
  return parentPort!.on('message', (question: DrainQuestion) => parentPort!.postMessage(step(question)));
});
