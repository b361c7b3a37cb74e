/** Finds the order, splits it by the window, and lints each part as the plan that `--emit` prints. */
import { decide, topicOf } from '../../decision/decide.js';
import { findOrder, excludeIfOutOfService, type SimulatedPlan } from '../../maintenance/order.js';
import { loadPlan, planText } from '../../maintenance/plans.js';
import { findPools } from '../../maintenance/pool-rollouts.js';
import { findPoolSettings } from '../../maintenance/pools.js';
import { hasRemedy } from '../../maintenance/preparation/remedies.js';
import { addDrainPrecautions } from '../../maintenance/preparation/waves.js';
import { upgradeOrder, withControlPlaneAt } from '../../maintenance/upgrade-order.js';
import { buildWaveSteps, type NodeMaintenance } from '../../maintenance/wave-steps.js';
import { counts, type Harm, worstResult } from '../../model/decision.js';
import { type Finding, isCountedSeparately } from '../../model/finding.js';
import { sumOf, uniqueBy } from '../../model/collections.js';
import type { Part, Wave, Waves } from '../../model/maintenance.js';
import type { Report } from '../../model/report.js';
import { type SimulationTask, withLikelyRun } from '../../simulate/explore/work.js';
import { type Emitted, emitPlan, type Language } from '../fix/emit.js';
import { fixPlan } from '../fix/fix.js';
import { type LintedVersion, lintPairs, reportOf } from '../fix/linter.js';
import { isAtLeast, thresholdOf } from '../policy/fail-on.js';
import type { Progress } from '../progress.js';
import { runWork } from '../workers/run-work.js';
import { assessorOf } from './assessor.js';
import { aboutCluster, type Cluster, withPlan } from './cluster.js';
import { waveLoopFor, withoutWaitForAllPods } from './wave-loop.js';

export interface WavesRequest {
  readonly nodes: readonly string[];
  /** The arguments that select the nodes, if kubectl takes them too. */
  readonly selection?: readonly string[] | undefined;
  readonly work: NodeMaintenance;
  readonly maxWave: number | undefined;
  readonly window: number | undefined;
  /** The nodes of managed pools are maintained like any other. */
  readonly isInPlace: boolean;
  /** Deployments are surged, primaries moved and Jobs awaited before each drain, where that avoids a harm. */
  readonly prepares: boolean;
}

export interface PlannedWaves {
  readonly result: Waves;
  /** The ChangePlan of each part. */
  readonly plans: readonly string[];
  readonly emit: (part: number, language: Language) => Promise<Emitted>;
  /** The script or playbook for a part as a loop around `waves --next`, or why it cannot be one. */
  readonly loop: (part: number, language: Language) => ReturnType<typeof waveLoopFor>;
  /** Masks the credentials in the user's commands. */
  readonly mask: <T>(value: T) => T;
}

/** As many waves as fit into each window, and at least one. `before` is the duration of what opens the first window. */
function splitByWindow(
  waves: readonly Wave[],
  before: number | undefined,
  window = Number.POSITIVE_INFINITY,
): { from: number; to: number }[] {
  const ranges: { from: number; to: number }[] = before === undefined ? [] : [{ from: 0, to: 0 }];
  let used = before ?? 0;
  for (const [index, { takes }] of waves.entries()) {
    if (ranges.length > 0 && (used += takes) <= window) ranges.at(-1)!.to++;
    else {
      used = takes;
      ranges.push({ from: index, to: index + 1 });
    }
  }
  return ranges;
}

/** If the plan fails, `fix` edits it: with a graceful stop of each API server, for example. */
function* lintPart(
  cluster: Cluster,
  text: string,
  simulated: SimulatedPlan | undefined,
): SimulationTask<{ version: LintedVersion } & Pick<Part, 'edits' | 'findings' | 'passes' | 'harms' | 'isIncomplete'>> {
  const { context, inventory } = cluster;
  const known = simulated?.generated.parsed.source.text === text ? simulated : undefined;
  const generated = known?.generated ?? loadPlan(inventory, text);
  const files = withPlan(cluster, generated, generated.problems());
  const pairs = [{ plan: generated.plan, inventory }];
  const fails = (finding: Finding): boolean => isAtLeast(finding.severity, thresholdOf(context, finding));
  const findingsOf = ({ findings }: Report): Finding[] => {
    const isAboutPlan = ({ plan, evidence }: Finding): boolean => plan !== undefined || evidence[0].place.file === generated.parsed.file;
    return findings.filter(
      (one) => isAboutPlan(one) && (one.severity !== 'info' || one.rule === 'input/plan') && isCountedSeparately(one, findings),
    );
  };
  const linting = lintPairs(context, files, pairs, undefined, false);
  const written = yield* known ? withLikelyRun(linting, pairs[0]!, known.run) : linting;
  const asWritten = reportOf(context, written).report;
  const isFixable = findingsOf(asWritten).some((finding) => fails(finding) && !finding.rule.startsWith('input/'));
  const fixed = isFixable ? yield* fixPlan(context, yield* lintPairs(context, files, pairs)) : undefined;
  const version = fixed?.best ?? written;
  const report = version === written ? asWritten : reportOf(context, version).report;
  const findings = findingsOf(report);
  return {
    version,
    edits: fixed?.fix.edits.map(({ description }) => description) ?? [],
    findings,
    passes: !findings.some(fails),
    // Without a list of pods every doubt would count, so the doubts come from the waves.
    harms: decide(report, report.timelines[0]!).harms.filter(({ result }) => result !== 'unknown'),
    isIncomplete: version.judged[0]!.timeline.coverage!.unrecognized.length > 0,
  };
}

/** The decision about the whole maintenance, from the harms of the likely scenario and from the linted plans. */
function conclude(likely: readonly Harm[], parts: readonly Part[]): Pick<Waves, 'result' | 'doubts' | 'possible'> {
  const topics = new Set(likely.filter(counts).map(topicOf));
  const linted = parts.flatMap(({ harms }) => harms.filter(counts));
  return {
    result: worstResult([...likely, ...linted]),
    doubts: uniqueBy(
      likely.filter(({ result }) => result === 'unknown'),
      topicOf,
    ),
    possible: uniqueBy(
      linted.filter((harm) => harm.kind !== 'rule' && !topics.has(topicOf(harm))),
      topicOf,
    ),
  };
}

export async function planWaves(cluster: Cluster, request: WavesRequest, progress: Progress): Promise<PlannedWaves> {
  const { context, inventory } = cluster;
  const { window } = request;
  const assessor = assessorOf(cluster);
  const { upgradesTo } = request.work;
  const upgrade = upgradesTo === undefined ? undefined : upgradeOrder(assessor, request.work, upgradesTo, request.nodes);
  const selected = upgrade?.nodes ?? request.nodes;
  const pools = request.isInPlace ? [] : findPools(inventory, selected);
  const pooled = new Set(pools.flatMap((pool) => pool.nodes));
  const nodes = selected.filter((name) => !pooled.has(name));
  const inService = nodes.filter((name) => excludeIfOutOfService(inventory, name).length === 0);
  const { work, preparation } = addDrainPrecautions(assessor, request.work, inService, request.prepares);
  const { simulated, ...order } = findOrder(assessor, { ...request, work, nodes, onProgress: progress.stage });
  const layout = order.waves.map((wave) => wave.nodes);
  const controlPlane = upgrade?.controlPlane;
  // A provider that also replaces all nodes leaves nothing for a plan.
  const before = layout.length > 0 || controlPlane?.nodes.length ? controlPlane?.takes : undefined;
  const ranges = splitByWindow(order.waves, before, window);
  const [parts, versions]: [Part[], LintedVersion[]] = [[], []];
  for (const [index, { from, to }] of ranges.entries()) {
    const first = index === 0 ? (upgrade?.steps ?? []) : [];
    const steps = [...first, ...buildWaveSteps(inventory, work, layout, from, to)];
    const text = planText(ranges.length > 1 ? `waves-${index + 1}` : 'waves', steps, window);
    const found = index > 0 && controlPlane ? withControlPlaneAt(inventory, controlPlane.to) : inventory;
    const { version, ...linted } = await runWork(lintPart({ ...cluster, inventory: found }, text, simulated), progress);
    const likely = (index === 0 ? (before ?? 0) : 0) + sumOf(order.waves.slice(from, to), (wave) => wave.takes);
    const takes = linted.edits.length > 0 ? version.assessment.duration : likely;
    parts.push({ ...linted, from, to, takes });
    versions.push(version);
  }
  const settings = pools.map((pool) => {
    progress.stage(`simulating the pool ${pool.name}`);
    return findPoolSettings(assessor, pool);
  });
  const likelyHarms = [...order.waves, ...settings, ...(controlPlane ? [controlPlane] : [])].flatMap(({ harms }) => harms);
  const nouns = [work.commands.length > 0 && 'your work', work.upgradesTo && `upgrade to ${work.upgradesTo}`, work.reboots && 'reboot'];
  return {
    result: {
      ...aboutCluster(cluster, selected),
      ...order,
      ...conclude(likelyHarms, parts),
      acceptsDoubts: context.options.failOn === 'never',
      takes: sumOf(parts, ({ takes }) => takes),
      takesOneAtATime: order.takesOneAtATime + (before ?? 0),
      controlPlane,
      preparation,
      preventable: preparation ? [] : order.unavoidable.filter((harm) => hasRemedy(inventory, harm)),
      work: ['drain', ...nouns.filter((noun) => typeof noun === 'string'), 'uncordon'],
      window,
      parts,
      pools: settings,
    },
    plans: versions.map(({ files }) => files.parsed.at(-1)!.source.text),
    emit(part, language) {
      const { files, pairs } = versions[part]!;
      const plan = withoutWaitForAllPods(pairs[0]!.plan);
      return runWork(emitPlan(context, files, { ...pairs[0]!, plan }, { edits: [] }, language), progress);
    },
    loop(part, language) {
      const { from, to, edits } = parts[part]!;
      const own = { nodes: layout.slice(from, to).flat(), upgrade: part === 0 ? upgrade : undefined, remedies: work.remedies };
      return edits.length > 0 ? { obstacle: 'it needs the steps that fix has added' } : waveLoopFor(cluster, request, own, language);
    },
    mask: versions[0] ? reportOf(context, versions[0]).sources.mask : cluster.sources.mask,
  };
}
