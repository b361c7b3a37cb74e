import '../../plugins/registry/all.js';
import { assessDrains } from '../../maintenance/drainable/drainable.js';
import { drainableJson, drainableLines, drainableMarkdown } from '../../report/maintenance/drainable.js';
import { paint } from '../../report/text/paint.js';
import { CommandError } from '../command.js';
import { outputCapabilities, writeOutput } from '../output.js';
import { selectFromArguments, type SelectionValues } from '../selected-nodes.js';
import { terminalProgress } from '../terminal/progress.js';

/** With more names than this, as for a counted group, the pods of each would bury the table. */
const MAX_DETAILED = 10;

export async function run(words: readonly string[], values: SelectionValues & { readonly together?: boolean }): Promise<number> {
  const progress = terminalProgress(values.quiet === true);
  const { cluster, nodes, named } = await selectFromArguments(words, values, progress).finally(progress.end);
  const isDecisive = named.length > 0 || values.selector !== undefined;
  if (values.together && !isDecisive) throw new CommandError('--together needs the nodes of the wave', 'name them, or select them with -l');
  const drains = values.together ? [nodes] : nodes.map((name) => [name]);
  const wanted = values.together ? nodes : named;
  const work = assessDrains(cluster, { drains, detailed: wanted.length <= MAX_DETAILED ? wanted : [], isDecisive });
  let step = work.next();
  for (; !step.done; step = work.next()) progress.stage(`simulating: ${step.value} of ${drains.length} drains`);
  progress.end();
  const answer = step.value;
  const display = outputCapabilities(values);
  const texts = {
    json: () => drainableJson(answer),
    markdown: () => drainableMarkdown(answer, values.verbose === true),
    pretty: () => paint(drainableLines(answer, display), display.colour),
  };
  writeOutput(texts[(values.format ?? 'pretty') as keyof typeof texts](), values.output);
  return isDecisive && answer.nodes.some(({ result }) => result !== 'safe') ? 1 : 0;
}
