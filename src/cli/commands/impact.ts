import '../../plugins/registry/all.js';
import { read } from '../../input/load/read.js';
import { findImpacts } from '../../maintenance/impact.js';
import type { Masked } from '../../model/masked.js';
import { useEncodings } from '../../project/config/encodings.js';
import { loadConfiguration } from '../../project/config/settings.js';
import { discoverInputs, inputPaths } from '../../project/discovery/discover.js';
import { glob, isGlob } from '../../project/discovery/glob.js';
import { type MaskedSources, reportSources } from '../../report/masking/sources.js';
import { type ClusterImpact, impactJson } from '../../report/impact/json.js';
import { gapLines, impactLines } from '../../report/impact/tree.js';
import { joinSections, line, paint } from '../../report/text/paint.js';
import type { Values } from '../command.js';
import { outputCapabilities, refuseOverwriting, writeOutput } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { namedClusterPaths } from '../../project/discovery/inventories.js';
import { printInputProblems } from '../input-problems.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Configuration } from '../../engine/policy/settings.js';

/** Prints what relies on an object, for each cluster that has it. */
export async function run([object = '', ...paths]: readonly string[], values: Values): Promise<number> {
  useEncodings(values);
  const config = loadConfiguration(values.config);
  const progress = terminalProgress(values.quiet === true);
  const { parsed, problems } = discoverInputs(clusterPaths(paths, values, config), undefined, config, progress);
  const inputs = read(asFacts(parsed), {});
  progress.end();

  const sources = reportSources(parsed, inputs.sources, config.parsed(), []);
  const unreadable = [...problems, ...config.problems()];
  printInputProblems([...unreadable, ...inputs.findings], sources, values.quiet ? 'error' : 'warning');
  if (inputs.invalid || unreadable.length > 0) return 2;

  const impacts = findImpacts(inputs.inventories, object, sources.mask);
  refuseOverwriting(values.output, inputPaths(parsed, config));
  writeOutput(formatImpacts(impacts, sources, inputs.inventories.length, values), values.output);
  return 0;
}

/** The paths of the command line, or else those of the configuration. */
function clusterPaths(paths: readonly string[], values: Values, config: Configuration): readonly string[] {
  const given = namedClusterPaths(paths, values.inventory);
  if (given.length > 0) return given;
  const configured = config.of('.').inventory ?? [];
  return configured.flatMap(({ value }) => (isGlob(value) ? glob(value) : value || '.'));
}

const asFacts = (files: readonly Parsed[]): Parsed[] =>
  files.filter(({ runbook }) => !runbook).map((file) => ({ ...file, factsOnly: true }));

function formatImpacts(impacts: Masked<readonly ClusterImpact[]>, { locate }: MaskedSources, clusters: number, values: Values): string {
  if (values.format === 'json') return impactJson(impacts, locate);
  const { colour, columns, unicode } = outputCapabilities(values);
  const sections = impacts.flatMap(({ cluster, trees, gaps }) => [
    clusters > 1 ? [line(`Cluster ${cluster}`, 'bold')] : [],
    ...trees.map((tree) => impactLines(tree, locate, { width: columns, unicode, verbose: values.verbose })),
    gapLines(gaps),
  ]);
  return paint(joinSections(sections), colour);
}
