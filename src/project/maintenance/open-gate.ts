/** Reads the snapshots, facts, configuration and rules of a gate. */
import { type Gate, createGate, checkedBaseline } from '../../maintenance/gate/gate.js';
import type { ClusterState } from '../../maintenance/gate/state.js';
import { hasNextStep, type Question } from '../../maintenance/gate/verdict.js';
import type { RuleProblem } from '../../engine/judge/rule/rule.js';
import { loadConfiguration } from '../config/settings.js';
import { inputPaths } from '../discovery/discover.js';
import { CommandError } from '../../model/command-error.js';
import type { RunOptions } from '../../model/options.js';
import type { Progress } from '../../model/progress.js';
import { loadRuleset } from '../rules/ruleset.js';
import { today } from '../system/today.js';
import { discoverFacts, loadSnapshot } from './gate-inputs.js';
import type { Observation } from '../../maintenance/gate/observation.js';
import { NO_FACTS } from '../../input/load/discovered-inputs.js';
import { checkCommands } from '../../maintenance/gate/check-step.js';
import { namedClusterPaths } from '../discovery/inventories.js';

interface GateOptions extends RunOptions, Pick<Question, 'expectsReboots'> {
  readonly node: string | undefined;
  /** The paths of snapshots. */
  readonly since: string | undefined;
  readonly current: string | undefined;
  readonly accept?: readonly string[] | undefined;
  readonly strict?: boolean | undefined;
}

export interface OpenedGate extends Gate {
  /** The same gate with another earlier state. */
  readonly since: (before: ClusterState) => Gate;
  readonly current: Observation | undefined;
  readonly ruleProblems: readonly RuleProblem[];
  /** Every file that was read. */
  readonly files: readonly string[];
}

/** Reads everything but the cluster. Throws a CommandError for invalid options and snapshots. */
export async function openGate(paths: readonly string[], options: GateOptions, progress: Progress): Promise<OpenedGate> {
  const { node, run: commands = [], accept = [], strict = false, expectsReboots } = options;
  checkCommands(commands);
  const before = options.since === undefined ? undefined : checkedBaseline(loadSnapshot(options.since, progress).state);
  const current = options.current === undefined ? undefined : loadSnapshot(options.current, progress);
  if (before && current && before.time > current.state.time)
    throw new CommandError(`${before.file} was collected after ${current.state.file}`, '--since names the earlier snapshot');
  const snapshots = [before, current?.state].flatMap((state) => state?.file ?? []);
  const config = loadConfiguration(options.config);
  const facts = hasNextStep({ node, commands })
    ? discoverFacts(namedClusterPaths(paths, options.inventory), snapshots, config, progress)
    : NO_FACTS;
  const ruleset = await loadRuleset(
    [current?.state.file ?? '.', ...facts.parsed.map(({ file }) => file)].flatMap((file) => config.of(file).rules),
  );
  function gateSince(state: ClusterState | undefined): Gate {
    const question = { node, commands, accept, strict, expectsReboots, since: state && { file: state.file, time: state.time } };
    return createGate({ question, options, config, facts, ruleset, progress, today }, state);
  }
  return {
    ...gateSince(before),
    since: (state) => gateSince(checkedBaseline(state)),
    current,
    ruleProblems: ruleset.problems,
    files: [...snapshots, ...inputPaths(facts.parsed, config)],
  };
}
