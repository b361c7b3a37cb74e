/** The worker thread that answers the questions of `review` about a cluster. */
import { parentPort, workerData } from 'node:worker_threads';
import '../../plugins/registry/all.js';
import { lazy } from '../../model/memoize.js';
import { loadConfiguration } from '../config/settings.js';
import { discoverPlans } from '../discovery/plans.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { createStepper, type Stepper } from '../review/answers.js';
import { type NodeTask, SLICE } from '../review/cluster-thread.js';
import { loadRuleset } from '../rules/ruleset.js';
import type { WorkerData } from './start.js';

const { paths, options, folders } = (workerData as WorkerData<NodeTask>).task;

// Messages stay queued until there is a listener.
void loadRuleset(folders).then((ruleset) => {
  const context = lazy(() => {
    const config = loadConfiguration(options.config);
    return { paths, options, config, ruleset, inputs: discoverPlans(paths, options, config, NO_PROGRESS) };
  });
  const step = createStepper(context, SLICE);
  return parentPort!.on('message', (message: Parameters<Stepper>) => parentPort!.postMessage(step(...message)));
});
