/** Gives each runbook that has no cluster an assumed one. */
import type { Configuration } from '../../engine/policy/settings.js';
import { assumeCluster } from '../../input/load/assumed/assume.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { RunOptions } from '../../model/options.js';

/** A file that was named and cannot be read may be the cluster, so nothing is assumed then. */
export function withAssumedClusters(inputs: DiscoveredInputs, options: RunOptions, config: Configuration): DiscoveredInputs {
  if (inputs.problems.length > 0) return inputs;
  const parsed = inputs.parsed.map((file): Parsed => {
    const { runbook, lacksCluster } = file;
    if (!runbook || !lacksCluster || runbook.reader.needsCluster) return file;
    const { inventory, variables, description, inventedVersion } = assumeCluster(file, runbook);
    const isRequested = options.assumeCluster === true || config.of(file.file).assumeCluster === true;
    const assumed = { inventory, variables, cluster: { description, inventedVersion, isRequested } };
    return { ...file, runbook: { ...runbook, variables: new Map([...variables, ...runbook.variables]) }, assumed };
  });
  return { ...inputs, parsed };
}
