/** Answers the questions of `review` about a cluster in slices of time, so that a newer question need not wait for an older one. */
import { canAffordThorough } from '../../maintenance/drains.js';
import { nodeRow } from '../../maintenance/drainable/node-rows.js';
import { list } from '../../model/list.js';
import { memoizeRecent } from '../../model/memoize.js';
import { type NodeRow, workloadsWith } from '../../model/staging.js';
import type { Answer, Question } from '../../review/cluster/questions.js';
import { CommandError } from '../../model/command-error.js';
import type { Files, FixContext } from '../../maintenance/linter.js';
import { assessorOf } from '../../maintenance/assessor.js';
import { aboutCluster, type Cluster, clusterIn, refuseOversized, selectNodes } from '../../maintenance/cluster.js';
import { assessDrains } from '../../maintenance/drainable/drainable.js';
import { elapsed } from '../system/elapsed.js';
import { offersFor } from './offers.js';
import { recommend } from './recommendations.js';
import { lackingPatches, stageChoices, type StagedCluster } from './staged-cluster.js';
import { stagedFiles, stagedWaves } from './staged-waves.js';

/** `rows` gets each row of the table of nodes as soon as it is decided. */
function* answerFor(staged: StagedCluster, question: Question, rows: NodeRow[]): Generator<unknown, Answer> {
  const { cluster, prepares, settings, choices } = staged;
  const { inventory } = cluster;
  const unverified = lackingPatches(staged, workloadsWith(choices, 'patch'));
  if (unverified.length > 0) return { why: `the patch of ${list(unverified)} no longer applies, and was unstaged`, unverified };
  switch (question.asks) {
    case 'nodes': {
      const nodes = selectNodes(inventory, [], undefined);
      const isThorough = canAffordThorough(inventory, nodes.length);
      for (const node of nodes) yield rows.push(nodeRow(assessorOf(cluster), [node], isThorough, prepares));
      return { ...aboutCluster(cluster, nodes), rows, isThorough };
    }
    case 'drain': {
      const nodes = selectNodes(inventory, question.nodes, undefined);
      const drainable = yield* assessDrains(cluster, { drains: [nodes], detailed: nodes, isDecisive: false });
      return { ...drainable, row: nodeRow(assessorOf(cluster), nodes, true, prepares) };
    }
    case 'offers':
      return { harms: yield* offersFor(staged, question) };
    case 'recommendations':
      return { recommendations: yield* recommend(staged, question.nodes) };
    case 'waves':
      return stagedWaves(staged).answer;
    case 'files':
      return question.onlySettings ? { summary: [], changes: settings ? [settings] : [] } : stagedFiles(staged);
  }
}

/** An unfinished step has the rows that were decided after the first `known` ones. */
export type Step = { readonly answer: Answer } | { readonly rows: readonly NodeRow[] };
export type Stepper = (question: Question, known: number) => Step;

interface Job {
  readonly work: ReturnType<typeof answerFor>;
  readonly rows: NodeRow[];
  answer?: Answer;
}

/** The answers for this many sets of choices are kept, so that an undo is usually answered at once. */
const KEPT_STAGINGS = 4;

/** Each step works for `slice` milliseconds, but always finishes a drain, or the waves. `files` are the inputs, if they have been read. */
export function createStepper(readContext: () => FixContext, slice: number, files?: Files): Stepper {
  const clusters = new Map<string | undefined, Cluster>();
  function open(name: string | undefined): Cluster {
    const { inputs, ...context } = readContext();
    const parsed = files?.parsed ?? inputs.parsed.flatMap((one) => (one.runbook ? [] : { ...one, factsOnly: true as const }));
    const cluster = clusterIn({ ...context, inputs: { ...inputs, parsed } }, name, files);
    refuseOversized(cluster);
    return cluster;
  }
  const stagings = memoizeRecent((): { staged?: StagedCluster; readonly jobs: Map<string, Job> } => ({ jobs: new Map() }), KEPT_STAGINGS);
  return (question, known) => {
    const { cluster: name, configFile, choices, ...topic } = question;
    const staging = stagings(JSON.stringify([name, configFile, choices]));
    function* work(rows: NodeRow[]): Job['work'] {
      staging.staged ??= yield* stageChoices(
        clusters.getOrInsertComputed(name, () => open(name)),
        question,
      );
      return yield* answerFor(staging.staged, question, rows);
    }
    const job = staging.jobs.getOrInsertComputed(JSON.stringify(topic), (): Job => {
      const rows: NodeRow[] = [];
      return { work: work(rows), rows };
    });
    try {
      for (const end = elapsed() + slice; !job.answer;) {
        const step = job.work.next();
        if (step.done) job.answer = step.value;
        else if (elapsed() >= end) return { rows: job.rows.slice(known) };
      }
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      job.answer = { why: [error.message, error.hint].filter(Boolean).join(': ') };
    }
    // The names of the scripts depend on what the working directory holds at the time.
    if (topic.asks === 'files') staging.jobs.delete(JSON.stringify(topic));
    return { answer: job.answer };
  };
}
