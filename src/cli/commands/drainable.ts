import { useEncodings } from '../../project/config/encodings.js';
import '../../plugins/registry/all.js';
import { assessDrains, type DrainRequest } from '../../maintenance/drainable/drainable.js';
import { drainableJson, drainableLines, drainableMarkdown } from '../../report/maintenance/drainable.js';
import { paint } from '../../report/text/paint.js';
import { CommandError } from '../../model/command-error.js';
import { outputCapabilities, writeOutput } from '../output.js';
import { runArguments } from '../run-arguments.js';
import { isPath, selectFromArguments, type SelectionValues } from '../selected-nodes.js';
import { terminalProgress } from '../terminal/progress.js';
import { type Cluster, failsOnOpenRisk } from '../../maintenance/cluster.js';
import type { Drainable } from '../../model/maintenance.js';
import type { Progress } from '../../model/progress.js';
import type { Masked } from '../../model/masked.js';

/** With more names than this, as for a counted group, the pods of each would bury the table. */
const MAX_DETAILED = 10;

type DrainableValues = SelectionValues & { readonly together?: boolean };

/** Says which nodes can be drained. The exit status is 1 if one of them is not safe. */
export async function run(words: readonly string[], values: DrainableValues): Promise<number> {
  useEncodings(values);
  const progress = terminalProgress(values.quiet === true);
  const { cluster, nodes, named } = await selectFromArguments(words, values, progress).finally(progress.end);
  const request = requestOf(nodes, named, values);
  const answer = assessWithProgress(cluster, request, progress);

  writeOutput(formatAnswer(answer, words, values), values.output);
  const isSafe = answer.nodes.every(({ result }) => result === 'safe');
  return !isSafe && (request.isDecisive || failsOnOpenRisk(cluster)) ? 1 : 0;
}

function requestOf(nodes: readonly string[], named: readonly string[], { selector, together }: DrainableValues): DrainRequest {
  const isDecisive = named.length > 0 || selector !== undefined;
  if (together && !isDecisive) throw new CommandError('--together needs the nodes of the wave', 'name them, or select them with -l');
  const drains = together ? [nodes] : nodes.map((name) => [name]);
  const wanted = together ? nodes : named;
  return { drains, detailed: wanted.length <= MAX_DETAILED ? wanted : [], isDecisive };
}

function assessWithProgress(cluster: Cluster, request: DrainRequest, progress: Progress): Masked<Drainable> {
  const work = assessDrains(cluster, request);
  let step = work.next();
  for (; !step.done; step = work.next()) progress.stage(`simulating: ${step.value} of ${request.drains.length} drains`);
  progress.end();
  return step.value;
}

function formatAnswer(answer: Masked<Drainable>, words: readonly string[], values: DrainableValues): string {
  const complete = runArguments(words.filter(isPath), values, ['selector', 'together']);
  if (values.format === 'json') return drainableJson(answer);
  if (values.format === 'markdown') return drainableMarkdown(answer, values.verbose === true, complete);
  const display = outputCapabilities(values);
  return paint(drainableLines(answer, display, complete), display.colour);
}
