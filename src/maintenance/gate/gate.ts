/** The two tests of `premortem gate`. They judge observations; the caller decides where they come from and how often. */
import { toleratesAnyDowntime, tolerationsFor } from '../../engine/policy/acceptances/tolerations.js';
import { withCommonFields } from './common-fields.js';
import { withHealthFields } from '../../input/collect/health.js';
import { withRequests } from '../../input/collect/requests.js';
import { type Resource, collectedResources } from '../../input/collect/resources.js';
import type { PastRestart } from './next-step.js';
import { withAccepted } from './accept.js';
import { proofsOf } from './proof.js';
import { withAttribution } from './reach/attribution.js';
import { withCauses } from './reach/causes.js';
import { maintainedNodes } from './reach/maintained-nodes.js';
import type { Tolerates } from './reach/tolerated.js';
import { blocksIfStrict, type Comparison, type Difference } from './recovery/difference.js';
import { startingPods } from './recovery/pod-groups.js';
import { differencesOf } from './recovery/recovery.js';
import { marksOf } from './settle.js';
import { countBy } from '../../model/collections.js';
import { restartsBetween } from './restarts.js';
import { healthSources, stepSources, unreadSources, unseenIn } from './sources.js';
import { type ClusterState, differenceOfClusters } from './state.js';
import { type Question, unreadableAt, type Verdict } from './verdict.js';
import { resourceRequestsOf } from '../../engine/judge/rule/requests.js';
import { firstOf } from '../../model/list.js';
import { parseTolerateOption, type Toleration } from '../../model/toleration.js';
import { didYouMean } from '../../source/nearest.js';
import { CommandError, quoted } from '../../model/command-error.js';
import type { Observation } from './observation.js';
import { checkNextStep, type StepContext } from './check-step.js';

export interface Gate {
  readonly question: Question;
  readonly before: ClusterState | undefined;
  /** What to collect for the rules and the health checks. */
  readonly resources: readonly Resource[];
  /** The first test. There is no comparison if a needed list is missing. Throws a CommandError for an unknown node or another cluster. */
  readonly compare: (now: ClusterState) => { readonly verdict: Verdict; readonly comparison?: Comparison };
  /** Adds the second test. Throws a CommandError for invalid input and for a command that is not understood. */
  readonly checkStep: (observation: Observation, comparison: Comparison, verdict: Verdict) => Verdict;
}

/** A toleration for the whole cluster would leave the comparison nothing to find, so it applies only to the next step. */
const isScoped = ({ namespaces, selector, workloads }: Toleration): boolean => (namespaces ?? selector ?? workloads) !== undefined;

/**
 * What the user tolerates, for the faults that the gate finds.
 * Applies the configuration of the snapshot `file`, `--tolerate` and the annotations of owners.
 */
const toleratesIn =
  ({ options, config, today }: StepContext, file: string): Tolerates =>
  (workload, inventory) => {
    const tolerations = options.tolerate?.flatMap((text) => parseTolerateOption(text) ?? []) ?? [];
    const policy = { tolerations, ignores: !options.noIgnores, today: options.today ?? today() };
    const all = tolerationsFor(inventory, config.of(file), policy);
    return toleratesAnyDowntime(workload, { ...all, listed: all.listed.filter(isScoped) });
  };

export function createGate(context: StepContext, before: ClusterState | undefined): Gate {
  const { question, ruleset } = context;
  const { node } = question;
  const resources = withHealthFields(withRequests(collectedResources(), resourceRequestsOf(ruleset.rules)));
  let firstSeen = new Map<string, number>();
  let returned: Comparison['returned'] | undefined;
  let previous: Verdict | undefined;
  // A node that one poll finds cordoned may show no sign of its maintenance in the next.
  const maintained = new Set<string>();
  let differences: readonly Difference[] = [];

  function compare(now: ClusterState): ReturnType<Gate['compare']> {
    const { time } = now;
    const unread = unreadSources(now, healthSources(), before);
    if (unread.length > 0) return { verdict: cannotList(time, unread) };
    checkIdentity(before, now, node);
    const found = before ? restartsBetween(before, now) : [];
    firstSeen = new Map(found.map(({ key }) => [key, firstSeen.get(key) ?? time]));
    const restarts = found.map(
      (restart): PastRestart => ({
        ...restart,
        time: Math.min(time, restart.time ?? firstSeen.get(restart.key)!),
        isExact: restart.time !== undefined,
      }),
    );
    returned = proofsOf(before ?? now, now, found, returned);
    const expectsReboots =
      question.expectsReboots ?? (question.commands.length === 0 && (node !== undefined || found.some(({ what }) => what === 'reboot')));
    const comparison = { ...withCommonFields(before ?? now, now), next: node, returned, expectsReboots };
    const asStrict = (one: Difference): Difference => (question.strict && blocksIfStrict(one) ? { ...one, outcome: 'blocks' } : one);
    const all = withAccepted(differencesOf(comparison).map(asStrict), question.accept);
    for (const name of maintainedNodes(comparison, all)) maintained.add(name);
    const reach = { comparison, maintained };
    const attributed = before && !question.strict ? withAttribution(all, differences, reach, toleratesIn(context, now.file)) : all;
    differences = withCauses(attributed, reach);
    const scope = before && { compared: countBy(now.all, ({ kind }) => kind), unseen: unseenIn(before, now) };
    return { comparison, verdict: { time, differences, restarts, returned, marks: marksOf(comparison, found, differences), ...scope } };
  }

  return {
    question,
    before,
    resources,
    compare,
    checkStep(observation, comparison, verdict) {
      const unread = unreadSources(comparison.now, stepSources(resources), before);
      if (unread.length > 0) return cannotList(verdict.time, unread);
      const earlier = previous && timesOf(previous) === timesOf(verdict) ? previous.step : undefined;
      previous = { ...verdict, step: checkNextStep(context, observation, verdict.restarts, startingPods(comparison), earlier) };
      return previous;
    },
  };
}

const cannotList = (time: number, names: readonly string[]): Verdict => unreadableAt(time, `cannot list ${firstOf(names, 5)}`);

const timesOf = ({ restarts }: Verdict): string => restarts.map(({ key, time }) => `${key} ${time}`).join();

export function checkedBaseline(state: ClusterState): ClusterState {
  const unread = unreadSources(state, healthSources(), undefined);
  if (unread.length === 0) return state;
  throw new CommandError(
    `${state.file} lacks ${firstOf(unread, 5)}, so recovery cannot be checked`,
    'grant the role in docs/reference/snapshots.md and collect again',
  );
}

function checkIdentity(before: ClusterState | undefined, now: ClusterState, node: string | undefined): void {
  const difference = before && differenceOfClusters(before, now);
  if (difference !== undefined)
    throw new CommandError(
      `${before!.file} and ${now.file} are of different clusters: ${difference}`,
      'check --since and the kubeconfig context',
    );
  if (node !== undefined && !now.nodes.has(node))
    throw new CommandError(`the cluster has no node ${quoted(node)}${didYouMean(node, now.nodes.keys())}`);
}
