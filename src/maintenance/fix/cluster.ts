/** `fix` for a cluster without a plan: the patches that make its nodes drainable, and their edits of a repository. */
import { roleOf } from '../../gitops/desired/classify.js';
import { canAffordThorough, outcomeOfDrain } from '../drains.js';
import { harmsByWorkload } from '../what-if.js';
import { counts } from '../../model/decision.js';
import type { ClusterFix } from '../../model/patches.js';
import { qualifiedName } from '../../model/resource.js';
import { showsBudgets } from '../../kubernetes/disruption-budget.js';
import { editManifests } from '../../advice/cluster/manifests.js';
import { objectsInFile } from '../../advice/catalogue/patches/objects.js';
import { isRefusal } from '../../advice/catalogue/patches/step.js';
import { hasClusterData } from '../../input/load/documents.js';
import type { Parsed } from '../../input/read/fragment.js';
import { parseInput } from '../../input/read/parse.js';
import type { Change } from '../../advice/repair/change.js';
import { patchText } from '../../advice/repair/diff.js';
import { type DiscoveredInputs, withoutInput } from '../../input/load/discovered-inputs.js';
import { aboutCluster, type Cluster } from '../cluster.js';
import { assessorOf } from '../assessor.js';
import { type DecidedDrain, findPatches } from '../drainable/patches.js';
import { maskedLines } from '../../report/masking/redact.js';
import { printable } from '../../report/text/shown-diff.js';
import { objectsOfCluster } from '../drainable/edited-cluster.js';
import type { Masked } from '../../model/masked.js';

/** Also matches a plan with a syntax error, which must be reported as one. */
const PLAN = /\bkind["']?\s*:\s*["']?(?:ChangePlan|Drill)\b/;

export const isClusterWithoutPlan = ({ parsed }: DiscoveredInputs): boolean =>
  !parsed.some(({ runbook, source, factsOnly }) => runbook ?? (!factsOnly && PLAN.test(source.text))) &&
  parsed.some((one) => hasClusterData(one) && roleOf(one) === 'input');

/** The files that declare objects or configure their rendering. */
export const manifestsAmong = ({ parsed }: DiscoveredInputs): Parsed[] =>
  parsed.filter((one) => !one.runbook && one.problems.length === 0 && ['manifest', 'tool'].includes(roleOf(one)));

/** The inputs without the repository, so that the cluster is judged as it is. A dump of pods alone still needs the manifests. */
export function withoutRepository(inputs: DiscoveredInputs): DiscoveredInputs {
  const observed = inputs.parsed.filter((one) => roleOf(one) === 'input');
  const hasWorkloads = (one: Parsed): boolean => objectsInFile(one).some(({ kind }) => kind === 'Deployment' || kind === 'StatefulSet');
  if (!observed.some(hasWorkloads)) return inputs;
  // A repository may have nothing but charts.
  const problems = inputs.problems.filter((problem) => problem.identity !== withoutInput(problem.evidence[0].place.file).identity);
  return { ...inputs, parsed: observed, problems };
}

function masked(file: string, text: string): string {
  const lineAt = maskedLines(parseInput({ file, text }));
  const lines = text.split('\n').map((line, index) => line.replace(/^[^\r]*/, (own) => lineAt(index + 1) ?? own));
  return lines.join('\n');
}

/** The lines of a unified diff, without credentials. */
const diffOf = (changes: readonly Change[]): string[] =>
  patchText(changes.map(({ file, before = '', after }) => ({ file, before: masked(file, before), after: masked(file, after) })))
    .split('\n')
    .slice(0, -1)
    .map(printable);

export interface FixRequest {
  readonly nodes: readonly string[];
  readonly manifests: readonly Parsed[];
  /** Also remove the notes about probes and preStop sleeps. */
  readonly withNotes: boolean;
  /** Adds the user's flags to a command of kubectl. */
  readonly kubectl: (command: string) => string;
}

/** Yields after each drain that it decides. */
export function* fixCluster(
  cluster: Cluster,
  { nodes, manifests, withNotes, kubectl }: FixRequest,
): Generator<void, { fix: Masked<ClusterFix>; files: readonly Change[] }> {
  const { inventory } = cluster;
  const isThorough = canAffordThorough(inventory, nodes.length);
  const results: DecidedDrain[] = [];
  for (const name of nodes)
    yield void results.push({ name, nodes: [name], harms: harmsByWorkload(outcomeOfDrain(assessorOf(cluster), [name], isThorough)) });
  const about = aboutCluster(cluster, nodes);
  const noted = new Set(withNotes ? about.notes.flatMap(({ workloads }) => workloads) : []);
  const workloads = inventory.workloads.filter((workload) => noted.has(qualifiedName(workload)));
  const { changes, remaining } = yield* findPatches(cluster, results, isThorough, workloads);
  const { files, outcomes } = editManifests(manifests, manifests.length > 0 ? changes : [], objectsOfCluster(cluster));
  const changed = new Set(changes.map(({ target }) => qualifiedName(target)));
  const notes = about.notes.map((note) => ({ ...note, workloads: note.workloads.filter((name) => !changed.has(name)) }));
  const unsafe = results.flatMap(({ name, harms }) => (harms.some(counts) ? name : []));
  const fix = {
    ...about,
    notes: notes.filter((note) => note.workloads.length > 0),
    changes: changes.map((found, index) => {
      const change = { ...found, commands: found.commands.map(kubectl) };
      const outcome = outcomes[index] ?? [];
      return isRefusal(outcome) ? { ...change, files: [], notInFiles: outcome.reason } : { ...change, files: outcome };
    }),
    remaining,
    diff: diffOf(files),
    nodes: nodes.length,
    unsafe,
    safeBefore: nodes.length - unsafe.length,
    safeAfter: nodes.length - new Set(remaining.flatMap(({ drains }) => drains)).size,
    isThorough,
    withNotes,
    listsBudgets: showsBudgets(inventory),
  };
  return { fix: cluster.sources.mask(fix), files };
}
