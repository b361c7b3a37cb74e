import { setTimeout as sleep } from 'node:timers/promises';
import { maskedResult } from '../../maintenance/gate/output/masking.js';
import { gateJson, verdictFields } from '../../maintenance/gate/output/json.js';
import { timestamp } from '../../maintenance/gate/output/phrases.js';
import { type Conclusion, gateText } from '../../maintenance/gate/output/text.js';
import { hasNextStep, passes, type Question, type Verdict } from '../../maintenance/gate/verdict.js';
import { conclusionOf } from '../../maintenance/gate/watch/view.js';
import { useEncodings } from '../../project/config/encodings.js';
import { type OpenedGate, openGate } from '../../project/maintenance/open-gate.js';
import { NO_PROGRESS, type Progress } from '../../model/progress.js';
import { pretty } from '../../report/formats/pretty.js';
import type { Kubectl } from '../collect/kubectl.js';
import { CollectionError } from '../collect/objects.js';
import type { Target } from '../command.js';
import { optionsOf } from '../flags/options.js';
import { outputTargets } from '../flags/targets.js';
import { liveCluster } from '../gate/live-cluster.js';
import { checkUsage, type GateValues, timingOf } from '../gate/options.js';
import { ownChecksOf } from '../gate/own-checks.js';
import { type Polling, pollGate } from '../gate/poll.js';
import { limitedKubectl, waitingNotes } from '../gate/waiting.js';
import { eventDisplay, screenDisplay } from '../gate/watch-display.js';
import { watchRollout } from '../gate/watch.js';
import { nodeNameOf } from '../node-name.js';
import { note, type Output, outputCapabilities, printRuleProblems, refuseOverwriting, writeOutputs } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { terminal } from '../terminal/streams.js';
import '../../plugins/registry/all.js';
import type { Masked } from '../../model/masked.js';
import type { Rollout } from '../../maintenance/gate/watch/rollout.js';

/** The exit status is 0 only if the cluster has recovered and the next step is safe. */
export async function run([word, ...paths]: readonly string[], values: GateValues): Promise<number> {
  useEncodings(values);
  const node = word === undefined ? undefined : nodeNameOf(word);
  checkUsage(node, values);
  const loop = loopOf(values);
  const targets = outputTargets(values);
  const progress = terminalProgress(values.quiet === true);
  const gate = await openGate(paths, requestOf(node, values), progress).finally(progress.end);
  if (gate.ruleProblems.length > 0) return printRuleProblems(gate.ruleProblems);
  for (const { output } of targets) refuseOverwriting(output, gate.files);
  if (values.watch) return watch(gate, loop, values, progress).finally(progress.end);

  const checking = gate.current ? checkSnapshot(gate, loop) : poll(gate, loop, values, progress);
  const verdict = maskedResult(await checking.finally(progress.end), values.check);
  writeOutputs(targets.map((target) => verdictOutput(gate.question, verdict, target, values)));
  return passes(gate.question, verdict) ? 0 : 1;
}

function requestOf(node: string | undefined, values: GateValues): Parameters<typeof openGate>[1] {
  const { since, current, accept, strict } = values;
  return { ...optionsOf(values), node, since, current, accept, strict };
}

const loopOf = (values: GateValues): Loop => ({
  timing: timingOf(values),
  ownChecks: ownChecksOf(values.check ?? [], values.alerts ?? []),
  clock: { now: Date.now, sleep },
});

type Loop = Omit<Polling, 'gate' | 'cluster'>;

function verdictOutput(
  question: Question,
  verdict: Masked<Verdict>,
  { format, output }: Target,
  values: GateValues,
  conclusion?: Conclusion,
): Output {
  const look = outputCapabilities({ ...values, ...(output !== undefined && { output }) });
  if (format === 'json') return { text: gateJson(question, verdict, look), file: output };
  const details = look.verbose && verdict.step ? `${pretty(verdict.step.report, verdict.step.sources, { ...look, verbose: false })}\n` : '';
  return { text: details + gateText(question, verdict, look, conclusion), file: output };
}

async function checkSnapshot(gate: OpenedGate, { ownChecks }: Loop): Promise<Verdict> {
  const { verdict, comparison } = gate.compare(gate.current!.state);
  const checked = (await ownChecks(gate.question))(verdict);
  return comparison && hasNextStep(gate.question) ? gate.checkStep(gate.current!, comparison, checked) : checked;
}

const poll = (gate: OpenedGate, loop: Loop, values: GateValues, progress: Progress): Promise<Verdict> =>
  pollGate({ ...loop, gate, cluster: liveCluster(limitedKubectl(values), gate, Date.now, progress) }, waitingNotes(values, progress));

/** Without `--since`, the cluster is compared with its state at the start. Standard output gets the progress, and every target the verdict. */
async function watch(opened: OpenedGate, loop: Loop, values: GateValues, progress: Progress): Promise<number> {
  const kubectl = limitedKubectl(values);
  const gate = opened.before ? opened : opened.since(await firstState(opened, kubectl, loop, progress));
  progress.end();

  const targets = outputTargets(values);
  const shown = targets.find(({ output }) => output === undefined || output === '-');
  const isJson = shown?.format === 'json';
  const hasScreen = !isJson && canShowScreen();
  const look = outputCapabilities({ color: values.color } as GateValues);
  const display = values.quiet ? undefined : hasScreen ? await screenDisplay(loop.timing.wait, look) : eventDisplay(isJson, look);
  const show = (latest: Rollout, earlier: Rollout | undefined): void =>
    display?.show(maskedResult(latest, values.check), earlier && maskedResult(earlier, values.check));
  const polling = { ...loop, gate, cluster: liveCluster(kubectl, gate, Date.now, NO_PROGRESS) };
  const rollout = await watchRollout(polling, values.selector, show).finally(display?.close);

  const verdict = maskedResult(rollout.verdict, values.check);
  const conclusion = conclusionOf(gate.question, maskedResult(rollout, values.check), loop.timing.wait);
  const outputs = targets.flatMap((target): Output[] => {
    if (target === shown && isJson) return [resultEvent(gate.question, verdict, conclusion)];
    const followsEvents = target === shown && display !== undefined && !hasScreen;
    const output = verdictOutput(gate.question, verdict, target, values, conclusion);
    return followsEvents ? [{ text: '\n', file: undefined }, output] : [output];
  });
  writeOutputs(outputs);
  return rollout.result === 'passed' ? 0 : 1;
}

function canShowScreen(): boolean {
  const { TERM, INK_SCREEN_READER, CI } = process.env;
  return terminal('stdout') !== undefined && TERM !== 'dumb' && INK_SCREEN_READER !== 'true' && !CI;
}

function resultEvent(question: Question, verdict: Masked<Verdict>, { word, text }: Conclusion): Output {
  const event = { type: 'result', time: timestamp(verdict.time), message: `${word}: ${text}`, gate: verdictFields(question, verdict) };
  return { text: `${JSON.stringify(event)}\n`, file: undefined };
}

async function firstState(gate: OpenedGate, kubectl: Kubectl, { timing, clock }: Loop, progress: Progress) {
  const cluster = liveCluster(kubectl, { ...gate, isBaseline: true }, clock.now, progress);
  for (const deadline = clock.now() + timing.wait; ; await clock.sleep(timing.interval))
    try {
      return { ...(await cluster.observe()), file: 'the first poll' };
    } catch (error) {
      if (!(error instanceof CollectionError) || clock.now() >= deadline) throw error;
      note(`waiting: ${error.message}`);
    }
}
