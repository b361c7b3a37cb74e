/** `premortem waves --next`: waits like the gate, and prints the nodes that may go now. */
import { setTimeout as sleep } from 'node:timers/promises';
import { maskedResult } from '../maintenance/gate/output/masking.js';
import { type NextWaveAnswer, nextWaveJson, nextWaveLines, nextWaveRecord, nextWaveText } from '../maintenance/gate/output/next-wave.js';
import type { NextWave } from '../model/maintenance.js';
import { type OpenedGate, openGate } from '../project/maintenance/open-gate.js';
import type { Rollout, RolloutRequest } from '../maintenance/waves/rollout.js';
import type { Progress } from '../model/progress.js';
import { withoutSecrets } from '../source/secrets/find.js';
import { CommandError } from '../model/command-error.js';
import { optionsOf } from './flags/options.js';
import { liveCluster } from './gate/live-cluster.js';
import { type GateValues, timingOf } from './gate/options.js';
import { type OwnChecks, ownChecksOf } from './gate/own-checks.js';
import { pollGate, type Timing } from './gate/poll.js';
import { limitedKubectl, waitingNotes } from './gate/waiting.js';
import { checkSelector, nodeNameOf } from './node-name.js';
import { storedSnapshot } from './open-cluster.js';
import { writeFiles } from '../project/system/writing/write-files.js';
import { note, outputCapabilities, printRuleProblems, refuseOverwriting, writeOutput } from './output.js';
import { isPath } from './selected-nodes.js';
import { terminalProgress } from './terminal/progress.js';
import { printToStderr } from './terminal/streams.js';
import { openRollout } from '../project/maintenance/open-rollout.js';
import type { Masked } from '../model/masked.js';
import { isPageFormat } from '../report/reporters.js';

export interface NextValues extends GateValues {
  readonly live?: boolean;
  readonly forecast?: string;
  readonly marked?: boolean;
  readonly maintenance?: string;
  readonly continue?: boolean;
  readonly skip?: readonly string[];
  readonly record?: string;
}

const EXIT_STATUS: Readonly<Record<NextWave['status'], number>> = { go: 0, finished: 0, failed: 1, 'not yet': 3 };

function checkUsage({ since, selector, format, targets, maintenance, forecast }: NextValues): void {
  if (since === undefined) throw new CommandError('--next needs --since', 'collect a snapshot before the first node');
  if (maintenance !== undefined && forecast === undefined) throw new CommandError('--maintenance needs --forecast');
  if (targets) throw new CommandError('--next prints one format');
  if (isPageFormat(format)) throw new CommandError('--next has no Markdown, HTML or ticket', 'use --format json');
  checkSelector(selector);
}

async function decideOnce(gate: OpenedGate, rollout: Rollout, ownChecks: OwnChecks, values: NextValues): Promise<Masked<NextWaveAnswer>> {
  const { state, parsed } = gate.current!;
  const verdict = (await ownChecks(gate.question))(rollout.gate.compare(state).verdict);
  // The forecast of a maintenance is for the live cluster, wherever its snapshot is.
  return rollout.decide(maskedResult(verdict, values.check), () => ({
    state,
    parsed: values.maintenance === undefined ? parsed : storedSnapshot(values.current!),
  }));
}

/** A node that may not go now may do so later, when a Job has finished for example. So each refusal is followed by a new poll. */
async function decideLive(
  rollout: Rollout,
  ownChecks: OwnChecks,
  timing: Timing,
  values: NextValues,
  progress: Progress,
): Promise<Masked<NextWaveAnswer>> {
  const { gate, resumesAtOnce } = rollout;
  const cluster = liveCluster(limitedKubectl(values), { ...gate, isSimulated: true }, Date.now, progress);
  const onWaiting = waitingNotes(values, progress);
  const deadline = Date.now() + timing.wait;
  for (let reported = ''; ; await sleep(timing.interval)) {
    const remaining = { ...timing, wait: Math.max(0, deadline - Date.now()) };
    const verdict = await pollGate(
      { gate, cluster, ownChecks, timing: remaining, clock: { now: Date.now, sleep } },
      onWaiting,
      resumesAtOnce,
    );
    const answer = await rollout.decide(maskedResult(verdict, values.check), cluster.snapshot);
    if (EXIT_STATUS[answer.status] === 0 || answer.isFinal || Date.now() >= deadline) return answer;
    const [first] = answer.refused;
    const reason = first ? `${first.node} may not go, because ${first.reason}` : reported;
    progress.end();
    if (reason !== reported && !values.quiet) note(`waiting: ${reason}`);
    reported = reason;
  }
}

function record(file: string, answer: Masked<NextWaveAnswer>, values: NextValues): void {
  const checks = [...(values.check ?? []), ...(values.alerts ?? [])].map((text) => withoutSecrets(text));
  const content = nextWaveRecord(answer, checks, { ...outputCapabilities(values), colour: false });
  writeFiles([{ file, content, action: 'append' }]);
}

type NextRequest = Pick<RolloutRequest, 'work' | 'maxWave' | 'isInPlace' | 'prepares' | 'controlPlane' | 'pace'>;

/** Opens the gate and the rollout, decides the next wave, and prints the answer. */
export async function runNextWave(words: readonly string[], values: NextValues, request: NextRequest): Promise<number> {
  checkUsage(values);
  const timing = timingOf(values);
  const ownChecks = ownChecksOf(values.check ?? [], values.alerts ?? []);
  const progress = terminalProgress(values.quiet === true);
  const gate = await openGate([], gateRequestOf(values, request), progress).finally(progress.end);
  if (gate.ruleProblems.length > 0) return printRuleProblems(gate.ruleProblems);

  try {
    const rollout = openRollout(gate, { ...request, ...rolloutOptionsOf(words, values, gate) }, progress);
    for (const file of [values.output, values.record]) refuseOverwriting(file, rollout.files);
    const deciding = gate.current ? decideOnce(gate, rollout, ownChecks, values) : decideLive(rollout, ownChecks, timing, values, progress);
    return printAnswer(await deciding.finally(progress.end), values);
  } finally {
    progress.end();
  }
}

const marksNodes = ({ marked, maintenance }: NextValues): boolean => marked === true || maintenance !== undefined;

function gateRequestOf(values: NextValues, { work }: NextRequest): Parameters<typeof openGate>[1] {
  const { since, current, accept, strict } = values;
  // A script that marks its nodes waits for each reboot itself, and resumes a node that it has only drained.
  const expectsReboots = work.reboots && !marksNodes(values);
  return { ...optionsOf(values), run: undefined, node: undefined, since, current, accept, strict, expectsReboots };
}

type RolloutOptions = Omit<Parameters<typeof openRollout>[1], keyof NextRequest>;

function rolloutOptionsOf(words: readonly string[], values: NextValues, gate: OpenedGate): RolloutOptions {
  const isNode = (word: string): boolean => !isPath(word) || gate.before!.nodes.has(nodeNameOf(word));
  return {
    names: words.filter(isNode).map(nodeNameOf),
    selector: values.selector,
    skipped: (values.skip ?? []).map(nodeNameOf),
    paths: words.filter(isPath),
    maintenance: values.maintenance,
    isMarked: marksNodes(values),
    continues: values.continue === true,
    forecast: values.forecast,
    options: optionsOf(values),
  };
}

/** Standard output is for the script, and standard error for the person who watches it. Returns the exit status. */
function printAnswer(answer: Masked<NextWaveAnswer>, values: NextValues): number {
  if (values.record !== undefined) record(values.record, answer, values);
  const status = EXIT_STATUS[answer.status];
  if (values.format !== 'json' && (!values.quiet || status !== 0))
    printToStderr(nextWaveText(answer, { ...outputCapabilities(values), colour: false }));
  writeOutput(values.format === 'json' ? nextWaveJson(answer) : nextWaveLines(answer), values.output);
  return status;
}
