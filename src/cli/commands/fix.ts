import '../../plugins/registry/all.js';
import { cachingParser } from '../../gitops/parser.js';
import type { FixContext } from '../../maintenance/linter.js';
import type { Progress } from '../../model/progress.js';
import { useEncodings } from '../../project/config/encodings.js';
import { loadConfiguration } from '../../project/config/settings.js';
import { configuredInventories } from '../../project/discovery/ad-hoc-plans.js';
import { hasAdHocPlans } from '../../model/options.js';
import { discoverInputs, inputPaths } from '../../project/discovery/discover.js';
import { isFolder, STDIN } from '../../project/discovery/files.js';
import { discoverPlans } from '../../project/discovery/plans.js';
import { isClusterWithoutPlan } from '../../maintenance/fix/cluster.js';
import type { Language } from '../../maintenance/fix/emit.js';
import { fixProject, type ProjectFix } from '../../maintenance/fix/fix.js';
import { describeEmitted, describeFix } from '../../maintenance/fix/summary.js';
import { toolMetadata } from '../../project/reporting/about.js';
import { formatReport } from '../../project/reporting/format-report.js';
import { loadRuleset } from '../../project/rules/ruleset.js';
import { today } from '../../project/system/today.js';
import { writesOf } from '../../project/system/write-changes.js';
import { runWork } from '../../project/workers/run-work.js';
import { CommandError } from '../../model/command-error.js';
import { type ClusterFixValues, runOnCluster } from '../fix-cluster.js';
import { optionsOf } from '../flags/options.js';
import { noteWrites, outputCapabilities, printRuleProblems, refuseOverwriting, writeOutput, writeOutputs } from '../output.js';
import { runArguments } from '../run-arguments.js';
import { isPath } from '../selected-nodes.js';
import { terminalProgress } from '../terminal/progress.js';
import { printToStderr } from '../terminal/streams.js';
import { namedClusterPaths } from '../../project/discovery/inventories.js';

type FixValues = ClusterFixValues & { readonly emit?: Language; readonly migrate?: string; readonly mitigate?: boolean };

const PATCH_FILE = /\.(?:diff|patch)$/;
const CLUSTER_OPTIONS = ['live', 'context', 'kubeconfig', 'selector', 'notes', 'format'] as const;

/** Repairs the plans among the paths. A cluster without a plan gets patches instead. */
export async function run(paths: readonly string[], values: FixValues): Promise<number> {
  useEncodings(values);
  checkUsage(paths, values);
  if (values.migrate !== undefined) return (await import('../migrate.js')).runMigration(values.migrate, values);
  const progress = terminalProgress(values.quiet ?? false);
  const given = optionsOf(values);
  const options = { ...given, today: given.today ?? today() };
  const config = loadConfiguration(options.config);
  const named = namedClusterPaths(paths.filter(isPath), options.inventory);
  const clusterPaths = named?.length ? named : configuredInventories(config);
  const parse = cachingParser();
  const onCluster = (inputs = discoverInputs(clusterPaths ?? [], undefined, config, progress, undefined, { parse })): Promise<number> =>
    runOnCluster(paths, values, inputs, progress);
  if (clusterOptionOf(values)) return onCluster();

  const hooks = { parse, assumesClusters: !isForPlan(values) };
  const written = discoverPlans(paths, options, config, progress, hooks);
  if (!isForPlan(values) && isClusterWithoutPlan(written)) return onCluster(paths.every(isPath) ? written : undefined);
  // A script in a repository of manifests must not keep those from being patched, so runbooks are searched for only now.
  const mayFind = !isForPlan(values) && (paths.length === 0 || paths.some(isFolder));
  const inputs = mayFind ? discoverPlans(paths, options, config, progress, { ...hooks, findsRunbooks: true }) : written;
  refuseOverwriting(values.output, inputPaths(inputs.parsed, config));
  const ruleset = await loadRuleset(inputs.parsed.flatMap(({ file }) => config.of(file).rules));
  return runOnPlans({ paths, options, config, ruleset, inputs }, values, progress);
}

const clusterOptionOf = (values: FixValues): string | undefined => CLUSTER_OPTIONS.find((name) => values[name] !== undefined);

const isForPlan = (values: FixValues): boolean => hasAdHocPlans(values) || values.emit !== undefined;

function checkUsage(paths: readonly string[], values: FixValues): void {
  if (values.migrate !== undefined && (paths.length > 0 || isForPlan(values) || clusterOptionOf(values)))
    throw new CommandError('--migrate takes no plan or cluster', 'the report names the files to edit');
  if (values.write && values.emit)
    throw new CommandError('--write and --emit exclude each other', 'save the new runbook with --output FILE');
  if (values.write && hasAdHocPlans(values))
    throw new CommandError('--run and --drill have no plan file to write', 'save a script with --emit shell --output FILE');
  const clusterOption = clusterOptionOf(values);
  if (clusterOption && isForPlan(values)) throw new CommandError(`--${clusterOption} is for a cluster without a plan`);
}

async function runOnPlans(context: FixContext, values: FixValues, progress: Progress): Promise<number> {
  const { ruleset } = context;
  const fixed = await runWork(fixProject(context, { language: values.emit, mitigates: values.mitigate }), progress);
  const result = { ...fixed, sources: { ...fixed.sources, withArguments: runArguments(context.paths, values) } };
  progress.end();
  if (printRuleProblems(ruleset.problems) !== 0) return 2;
  if (result.isInvalid) {
    writeOutput(await formatReport({ ...result, about: toolMetadata(ruleset.rules) }, 'pretty', outputCapabilities(values)), values.output);
    return 2;
  }
  if (result.plans.length === 0 && (values.emit || result.removals.length === 0))
    throw new CommandError('there is no plan to fix', 'name a ChangePlan or a runbook, or use --run or --drill');
  return values.emit ? printEmitted(result, values) : printRepairs(result, values);
}

function printEmitted(result: ProjectFix, values: FixValues): number {
  const { text, failures } = result.emitted[0]!;
  const isRefused = text === '' || failures.length > 0;
  if (!values.quiet || isRefused) printToStderr(`${describeEmitted(result, values).join('\n')}\n`);
  if (!isRefused) writeOutput(text, values.output);
  return isRefused ? 1 : 0;
}

function printRepairs(result: ProjectFix, values: FixValues): number {
  const changes = [...result.changes, ...result.removals];
  const files = changes.map(({ file }) => file);
  if (values.write && files.includes(STDIN)) throw new CommandError('--write cannot replace standard input', 'save the plan to a file');
  const text = `${describeFix(result, values).join('\n')}\n`;
  // `git apply` refuses a text without a diff.
  const isEmptyPatch = PATCH_FILE.test(values.output ?? '') && files.length === 0;
  writeOutputs([{ text: isEmptyPatch ? '' : text, file: values.output }], values.write ? writesOf(changes) : []);
  if (isEmptyPatch) printToStderr(text);
  if (!values.quiet && files.length > 0) noteWrites(files, values.write);
  return values.write ? result.status : result.unwrittenStatus;
}
