/** Gives each runbook that has no cluster an assumed one. */
import type { Configuration } from '../../engine/policy/settings.js';
import { assumeCluster, type Assumption } from '../../input/load/assumed/assume.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Runbook } from '../../input/runbooks/open.js';
import type { RunOptions } from '../../model/options.js';

export function onAssumedCluster(file: Parsed, runbook: Runbook, assumption: Assumption, isRequested: boolean): Parsed {
  const { inventory, variables, description, inventedVersion } = assumption;
  const assumed = { inventory, variables, cluster: { description, inventedVersion, isRequested } };
  const filled = new Set(variables.keys()).difference(runbook.variables);
  return { ...file, runbook: { ...runbook, filled, variables: new Map([...variables, ...runbook.variables]) }, assumed };
}

/** A file that was named and cannot be read may be the cluster, so nothing is assumed then. */
export function withAssumedClusters(inputs: DiscoveredInputs, options: RunOptions, config: Configuration): DiscoveredInputs {
  if (inputs.problems.length > 0) return inputs;
  const parsed = inputs.parsed.map((file): Parsed => {
    const { runbook, lacksCluster } = file;
    if (!runbook || !lacksCluster || runbook.reader.needsCluster) return file;
    const isRequested = options.assumeCluster === true || config.of(file.file).assumeCluster === true;
    return onAssumedCluster(file, runbook, assumeCluster(file, runbook), isRequested);
  });
  return { ...inputs, parsed };
}
