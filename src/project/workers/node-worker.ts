/** The worker thread that answers the questions of `review` about a cluster, and reads its runbooks. */
import { parentPort, workerData } from 'node:worker_threads';
import '../../plugins/registry/all.js';
import { readInputs } from '../../check.js';
import { declarationsUnder } from '../../engine/policy/declarations.js';
import { CommandError } from '../../model/command-error.js';
import { unlessThrows } from '../../model/values.js';
import type { Unsaved } from '../../review/host.js';
import { createPacker, type PortableRead } from '../review/portable-read.js';
import { withUnsaved } from '../review/unsaved.js';
import { lazy } from '../../model/memoize.js';
import { loadConfiguration } from '../config/settings.js';
import { discoverPlans } from '../discovery/plans.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { createStepper } from '../review/answers.js';
import { type NodeRequest, type NodeTask, SLICE } from '../review/cluster-thread.js';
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
  const pack = createPacker();
  function read(unsaved: Unsaved): PortableRead {
    const { config, inputs } = withUnsaved({ ...context(), unsaved: [] }, unsaved, options.config);
    const { parsed, inventory } = inputs;
    const readOptions = { today: options.today, inventory, declarations: declarationsUnder(config, options) };
    return pack(readInputs(parsed, readOptions, ruleset.rules), parsed);
  }
  const replyTo = (request: NodeRequest): unknown =>
    'unsaved' in request ? unlessThrows(() => read(request.unsaved), CommandError) : step(request.question, request.known);
  return parentPort!.on('message', (request: NodeRequest) => parentPort!.postMessage(replyTo(request)));
});
