import '../../plugins/registry/all.js';
import { readInputs } from '../../check.js';
import { useEncodings } from '../../project/config/encodings.js';
import { loadConfiguration } from '../../project/config/settings.js';
import { withAssumedClusters } from '../../project/discovery/assumed-clusters.js';
import { discoverInputs, inputPaths } from '../../project/discovery/discover.js';
import { withRunbookOptions } from '../../project/discovery/runbooks.js';
import { importedPlan } from '../../report/imported-plan.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { reportSources } from '../../report/masking/sources.js';
import { withIncludes } from '../../input/runbooks/open.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { runbookOptions } from '../flags/runbook-options.js';
import { refuseOverwriting, writeOutput } from '../output.js';
import { printInputProblems } from '../input-problems.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Read } from '../../input/load/read.js';

/** Prints the ChangePlan of one runbook for one cluster, which is assumed if none is given. */
export async function run(paths: readonly string[], values: Values): Promise<number> {
  useEncodings(values);
  const config = loadConfiguration(values.config);
  const discovered = discoverInputs(paths, values.inventory, config, NO_PROGRESS);
  const { parsed, problems, inventory } = withAssumedClusters(withRunbookOptions(discovered, runbookOptions(values)), {}, config);
  const read = readInputs(parsed, { inventory });

  const sources = reportSources(parsed, read.sources, config.parsed(), read.pairs);
  const unreadable = [...problems, ...config.problems()];
  printInputProblems([...unreadable, ...read.findings], sources, 'warning');
  if (read.invalid || unreadable.length > 0) return 2;

  const plan = planOfOnlyRunbook(parsed, read);
  refuseOverwriting(values.output, inputPaths(withIncludes(parsed), config));
  writeOutput(plan, values.output);
  return read.findings.some(({ severity }) => severity === 'error') ? 1 : 0;
}

function planOfOnlyRunbook(parsed: readonly Parsed[], read: Read): string {
  const [file, ...others] = parsed.filter(({ runbook }) => runbook);
  if (!file?.runbook || others.length > 0)
    throw new CommandError('import needs exactly one runbook', 'name a shell script, an Ansible playbook, a Markdown file or a step table');
  const pairs = read.pairs.filter(({ plan }) => plan.at.file === file.file);
  const [pair] = pairs;
  const [reading] = read.readings;
  if (!pair || !reading || pairs.length > 1)
    throw new CommandError(`import needs exactly one cluster, and found ${pairs.length}`, 'choose one with --inventory PATH');
  return importedPlan(file, file.runbook, pair.inventory, reading);
}
