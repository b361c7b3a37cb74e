/** The worker thread that answers the questions of `review` about a cluster, reads its runbooks and verifies their edits. */
import { parentPort, workerData } from 'node:worker_threads';
import '../../plugins/registry/all.js';
import { readFiles } from '../../maintenance/linter.js';
import { CommandError } from '../../model/command-error.js';
import { unlessThrows } from '../../model/values.js';
import type { Unsaved } from '../../review/host.js';
import { type Edits, editsInSlices } from '../review/edits.js';
import { createPacker, type PortableRead } from '../review/portable-read.js';
import { withUnsaved } from '../review/unsaved.js';
import { lazy } from '../../model/memoize.js';
import { useEncodings } from '../config/encodings.js';
import { loadConfiguration } from '../config/settings.js';
import { discoverPlans } from '../discovery/plans.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { createStepper } from '../review/answers.js';
import { type NodeRequest, type NodeTask, SLICE } from '../review/cluster-thread.js';
import { loadRuleset } from '../rules/ruleset.js';
import type { WorkerData } from './start.js';

const { paths, options, folders } = (workerData as WorkerData<NodeTask>).task;
useEncodings(options);

// Messages stay queued until there is a listener.
void loadRuleset(folders).then((ruleset) => {
  const context = lazy(() => {
    const config = loadConfiguration(options.config);
    return { paths, options, config, ruleset, inputs: discoverPlans(paths, options, config, NO_PROGRESS) };
  });
  const step = createStepper(context, SLICE);
  const pack = createPacker();
  let verify: () => Edits | undefined;
  function read(unsaved: Unsaved): PortableRead {
    const { config, inputs } = withUnsaved({ ...context(), unsaved: [] }, unsaved, options.config);
    const drafted = { ...context(), config, inputs };
    const files = readFiles(drafted, inputs.parsed);
    verify = editsInSlices(drafted, files, SLICE);
    return pack(files.read, files.parsed);
  }
  function replyTo(request: NodeRequest): unknown {
    if (request === 'edits') return verify();
    return 'unsaved' in request ? unlessThrows(() => read(request.unsaved), CommandError) : step(request.question, request.known);
  }
  return parentPort!.on('message', (request: NodeRequest) => parentPort!.postMessage(replyTo(request)));
});
