/** The application behind `waves --next`. It judges observations; the caller decides where they come from and how often. */
import { type Evidence, isLeftDrained, mayWaitForCordonedNode, nodeStages, withOwnCordons } from '../../gate/maintenance-progress.js';
import type { NextWaveAnswer } from '../../gate/output/next-wave.js';
import type { ClusterState } from '../../gate/state.js';
import { passes, type Verdict } from '../../gate/verdict.js';
import { matchesSelectorString } from '../../kubernetes/selector.js';
import { compareNames } from '../../model/compare-text.js';
import type { NextWave, NodeStage } from '../../model/maintenance.js';
import { MAINTENANCE_MARK } from '../../model/maintenance-mark.js';
import { shellWord } from '../../model/shell-words.js';
import { didYouMean } from '../../source/nearest.js';
import { loadConfiguration } from '../config/settings.js';
import { inputPaths } from '../discovery/discover.js';
import { CommandError, quoted } from '../errors.js';
import type { Gate, OpenedGate } from '../gate/gate.js';
import { discoverFacts, type Observation } from '../gate/inputs.js';
import type { RunOptions } from '../options.js';
import type { Progress } from '../progress.js';
import { openCluster } from './cluster.js';
import { withCurrentVersion } from './current-version.js';
import { loadForecast, timeLeft } from './forecast.js';
import { decideNextWave, NO_WAVE, nodesAt } from './next-wave.js';
import { versionOfWaves } from './target-version.js';
import type { WavesRequest } from './waves.js';

export interface RolloutRequest extends Omit<WavesRequest, 'nodes' | 'window'>, Pick<Evidence, 'isMarked'> {
  readonly names: readonly string[];
  readonly selector: string | undefined;
  readonly paths: readonly string[];
  /** The path of the forecast. */
  readonly forecast: string | undefined;
  readonly options: RunOptions;
}

export interface Rollout {
  /** The gate, for which the cordon of an interrupted node is no fault. */
  readonly gate: Gate;
  /** Whether the last observation has a node that must be finished first. Pods may be Pending until then, so the gate cannot pass. */
  readonly resumesAtOnce: (verdict: Verdict) => boolean;
  /** The answer for the last observation of `gate`. */
  readonly decide: (verdict: Verdict, observation: () => Observation) => Promise<NextWaveAnswer>;
  /** Every file that was read. */
  readonly files: readonly string[];
}

/** The selection applies to the earlier snapshot, so that it stays the same whatever the work does to labels. */
function selectedNodes({ nodes, file }: ClusterState, { names, selector }: RolloutRequest): string[] {
  const unknown = names.find((name) => !nodes.has(name));
  if (unknown !== undefined)
    throw new CommandError(`${quoted(unknown)} is neither a node of ${file} nor a file${didYouMean(unknown, nodes.keys())}`);
  const matching = [...nodes.values()].filter(({ labels }) =>
    selector === undefined ? names.length === 0 : matchesSelectorString(labels, selector),
  );
  if (selector !== undefined && matching.length === 0) throw new CommandError(`no node of ${file} matches ${quoted(selector)}`);
  return [...new Set([...names, ...matching.map(({ name }) => name)])].sort(compareNames);
}

/** Throws a CommandError for invalid input, and if the cluster cannot show what is done. */
export function openRollout(opened: OpenedGate, request: RolloutRequest, progress: Progress): Rollout {
  const { work, isMarked, options, paths } = request;
  const { question } = opened;
  const before = opened.before!;
  const selected = selectedNodes(before, request);
  if (!isMarked && work.upgradesTo === undefined && !(work.reboots && selected.every((name) => before.nodes.get(name)!.bootId)))
    throw new CommandError(
      work.reboots ? `${before.file} lacks the boot IDs that show what is done` : 'no node shows that this work is done',
      'mark each node, and add --marked',
    );
  const forecast = request.forecast === undefined ? undefined : loadForecast(request.forecast);
  const config = loadConfiguration(options.config);
  const own = [before.file, opened.current?.state.file, forecast?.file].flatMap((file) => file ?? []);
  const facts = discoverFacts(options.inventory ?? paths, own, config, progress);
  let now: ClusterState | undefined;
  let stages = new Map<string, NodeStage>();
  const returnedNodes = (): string[] => nodesAt(stages, 'returned').filter((name) => now!.nodes.get(name)!.isReady);
  const drainedNodes = (verdict: Verdict): string[] =>
    isMarked && mayWaitForCordonedNode(verdict) ? nodesAt(stages, 'interrupted').filter((name) => isLeftDrained(now!, name)) : [];

  function compare(state: ClusterState): ReturnType<Gate['compare']> {
    const compared = opened.compare(state);
    now = state;
    stages = compared.comparison ? nodeStages(before, state, selected, { ...work, isMarked }) : new Map();
    return { ...compared, verdict: withOwnCordons(compared.verdict, stages) };
  }

  async function nextWave(verdict: Verdict, observation: () => Observation): Promise<NextWave> {
    if (verdict.unreadable !== undefined) return { ...NO_WAVE, status: 'not yet' };
    const returned = returnedNodes().map(shellWord).join(' ');
    if (returned !== '') {
      const mark = shellWord(`${MAINTENANCE_MARK}=done ${new Date(before.time).toISOString()}`);
      return {
        ...NO_WAVE,
        status: 'go',
        commands: [`kubectl uncordon ${returned}`, `kubectl annotate --overwrite node ${returned} ${mark}`],
      };
    }
    const drained = drainedNodes(verdict);
    const isOpen = passes(question, verdict) || drained.length > 0;
    if (!isOpen || nodesAt(stages, 'returned').length > 0) return { ...NO_WAVE, status: 'not yet' };
    const remaining = nodesAt(stages, 'pending', 'interrupted');
    if (remaining.length === 0) return { ...NO_WAVE, status: 'finished' };
    progress.stage('simulating');
    const cluster = await openCluster(paths, options, progress, observation().parsed, facts);
    const upgradesTo = work.upgradesTo && versionOfWaves(withCurrentVersion(cluster, undefined), work.upgradesTo, selected);
    const { restarts, time } = verdict;
    const open = drained.length > 0 ? new Map([...stages].filter(([name]) => drained.includes(name))) : stages;
    return cluster.sources.mask(
      decideNextWave(cluster, { ...request, work: { ...work, upgradesTo }, stages: open, forecast, restarts, time }),
    );
  }

  return {
    gate: { ...opened, compare },
    resumesAtOnce: (verdict) => returnedNodes().length + drainedNodes(verdict).length > 0,
    decide: async (verdict, observation) => ({
      ...(await nextWave(verdict, observation)),
      question,
      verdict,
      stages,
      joined: [...(now?.nodes.keys() ?? [])].filter((name) => !before.nodes.has(name)),
      timeLeft: forecast && timeLeft(forecast, nodesAt(stages, 'pending', 'interrupted')),
    }),
    files: [...own, ...inputPaths(facts.parsed, config)],
  };
}
