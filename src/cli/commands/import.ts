import '../../plugins/registry/all.js';
import { readInputs } from '../../check.js';
import { loadConfiguration } from '../../project/config/settings.js';
import { discoverInputs, inputPaths } from '../../project/discovery/discover.js';
import { withRunbookOptions } from '../../project/discovery/runbooks.js';
import { importedPlan } from '../../report/imported-plan.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { reportSources, problemLines } from '../../report/masking/sources.js';
import { withIncludes } from '../../input/runbooks/open.js';
import { CommandError, type Values } from '../command.js';
import { runbookOptions } from '../flags/runbook-options.js';
import { refuseOverwriting, writeOutput } from '../output.js';
import { printToStderr } from '../terminal/streams.js';

/** Prints the ChangePlan of one runbook for one cluster. */
export async function run(paths: readonly string[], values: Values): Promise<number> {
  const config = loadConfiguration(values.config);
  const { parsed, problems, inventory } = withRunbookOptions(
    discoverInputs(paths, values.inventory, config, NO_PROGRESS),
    runbookOptions(values),
  );
  const read = readInputs(parsed, inventory ? { inventory } : {});
  const sources = reportSources(parsed, read.sources, config.parsed(), read.pairs);
  const unreadable = [...problems, ...config.problems()];
  const findings = [...unreadable, ...read.findings].filter(({ severity }) => severity !== 'info');
  for (const text of problemLines(findings, sources)) printToStderr(`${text}\n`);
  if (read.invalid || unreadable.length > 0) return 2;

  const [file, ...others] = parsed.filter(({ runbook }) => runbook);
  if (!file?.runbook || others.length > 0)
    throw new CommandError('import needs exactly one runbook', 'name a shell script, an Ansible playbook, a Markdown file or a step table');
  const clusters = read.pairs.filter(({ plan }) => plan.at.file === file.file).map((pair) => pair.inventory);
  if (clusters.length !== 1)
    throw new CommandError(`import needs exactly one cluster, and found ${clusters.length}`, 'choose one with --inventory PATH');
  refuseOverwriting(values.output, inputPaths(withIncludes(parsed), config));
  writeOutput(importedPlan(file, file.runbook, clusters[0]!, read.readings[0]!), values.output);
  return findings.some(({ severity }) => severity === 'error') ? 1 : 0;
}
