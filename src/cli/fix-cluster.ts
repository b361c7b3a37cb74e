/** `fix` for a cluster without a plan. */
import { shellWord } from '../model/shell-words.js';
import type { DiscoveredInputs } from '../input/load/discovered-inputs.js';
import { STDIN } from '../project/discovery/files.js';
import { fixCluster, manifestsAmong, withoutRepository } from '../maintenance/fix/cluster.js';
import type { Progress } from '../model/progress.js';
import { writesOf } from '../project/system/write-changes.js';
import { clusterFixJson, clusterFixText } from '../report/maintenance/patches.js';
import { CommandError } from '../model/command-error.js';
import { noteWrites, refuseOverwriting, writeOutputs } from './output.js';
import { selectFromArguments, type SelectionValues } from './selected-nodes.js';

export type ClusterFixValues = SelectionValues & { readonly write?: boolean; readonly notes?: boolean };

/** `inputs` are the files that the paths among the words select. */
export async function runOnCluster(
  words: readonly string[],
  values: ClusterFixValues,
  inputs: DiscoveredInputs,
  progress: Progress & { readonly end: () => void },
): Promise<number> {
  const manifests = manifestsAmong(inputs).filter(({ file }) => file !== STDIN);
  if (values.write && manifests.length === 0)
    throw new CommandError('--write needs a plan or manifests', 'add the path of the repository, or run the printed commands');
  refuseOverwriting(
    values.output,
    manifests.map(({ file }) => file),
  );
  const { cluster, nodes } = await selectFromArguments(words, values, progress, withoutRepository(inputs)).finally(progress.end);
  const kubectl = (command: string): string => withKubectlFlags(command, values);
  const work = fixCluster(cluster, { nodes, manifests, kubectl, withNotes: values.notes === true });
  let step = work.next();
  for (let drains = 1; !step.done; step = work.next()) progress.stage(`simulating: ${drains++} drains`);
  progress.end();
  const { fix, files } = step.value;
  const text = values.format === 'json' ? clusterFixJson(fix) : clusterFixText(fix, values.verbose === true, kubectl);
  writeOutputs([{ text, file: values.output }], values.write ? writesOf(files) : []);
  if (files.length > 0 && !values.quiet)
    noteWrites(
      files.map(({ file }) => file),
      values.write,
    );
  return fix.remaining.length === 0 ? 0 : 1;
}

function withKubectlFlags(command: string, values: ClusterFixValues): string {
  const given = (['kubeconfig', 'context'] as const).filter((name) => values[name] !== undefined);
  const flags = given.map((name) => shellWord(`--${name}=${values[name]}`));
  return command.replace(/^kubectl/, () => ['kubectl', ...flags].join(' '));
}
