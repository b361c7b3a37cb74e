import '../../plugins/registry/all.js';
import { decide } from '../../engine/decision/decide.js';
import { decisionJson } from '../../report/maintenance/harms.js';
import { timelinesJson, timelineText } from '../../report/simulation/timeline.js';
import { HEADLINES } from '../../model/verdict.js';
import { concise } from '../../report/formats/concise.js';
import { assess } from '../../report/simulation/assessment.js';
import { type Live, liveJson, liveText } from '../../report/simulation/live.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { parseSimulateOptions } from '../flags/simulate-options.js';
import { note, writeOutput, outputCapabilities, refuseOverwriting } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { parseSeed } from '../flags/seed.js';
import { printToStderr } from '../terminal/streams.js';
import { runbookOptions } from '../flags/runbook-options.js';
import { useEncodings } from '../../project/config/encodings.js';
import { simulateProject, type SimulateRequest, type Simulations } from '../../project/simulate.js';
import { verdictLines } from '../../report/sections/verdict.js';
import { paint } from '../../report/text/paint.js';
import { columnsOf } from '../../report/text/wrap.js';
import { headlineOf, verdictJson } from '../../report/text/headline.js';
import { verdictOfPlan, verdictOfReport } from '../../engine/decision/verdict.js';

/** Prints the predicted timelines of the named plans. The exit status is 1 if one has an open harm or doubt. */
export async function run(paths: readonly string[], values: Values): Promise<number> {
  useEncodings(values);
  const progress = terminalProgress(values.quiet ?? false);
  const result = await simulateProject(paths, requestOf(values), progress);
  progress.end();

  const { report, errors, sources } = result;
  const hasPlan = report.timelines.length > 0;
  if (hasPlan) writeOutput(values.format === 'json' ? jsonOf(result) : textOf(result, values), values.output);

  if (errors.findings.length > 0) printToStderr(concise(errors, sources, { ...outputCapabilities(values), colour: false }));
  else if (!hasPlan) throw new CommandError(`there is no plan in ${paths.join(', ')}`);
  if (result.isInvalid || !hasPlan) return 2;
  if (result.fails && !values.quiet)
    note(`exit status 1: the verdict is ${HEADLINES[verdictOfReport(report).code]}, which premortem lint explains`);
  return result.fails ? 1 : 0;
}

/** A short output replaces the timeline, except with `--verbose`. */
function printsTimeline({ verbose, now, at, cards, rehearse }: Values): boolean {
  const hasShortOutput = now !== undefined || at || cards || rehearse;
  return verbose === true || !hasShortOutput;
}

function requestOf(values: Values): SimulateRequest<Live> {
  const { config, inventory, only, today } = values;
  const { adapt, live, runs } = parseSimulateOptions(values);
  // Of the short outputs, only --now uses the safe waits, which take many runs.
  const answers = printsTimeline(values) || values.format === 'json' || values.now !== undefined;
  return {
    simulation: { adapt, answers, runs, ...parseSeed(values) },
    options: { config, inventory, only, today, failOn: values['fail-on'], ...runbookOptions(values) },
    describe: live,
    onFilesRead: (files) => refuseOverwriting(values.output, files),
  };
}

function jsonOf({ report, sources, descriptions }: Simulations<Live>): string {
  const conclusions = report.timelines.map((timeline, index) => ({
    decision: decisionJson(decide(report, timeline)),
    verdict: verdictJson(verdictOfPlan(report, timeline)),
    ...liveJson(assess(report, timeline), descriptions[index]!),
  }));
  return timelinesJson(report.timelines, sources, conclusions, report.suppressed);
}

function textOf({ report, sources, descriptions, isInvalid }: Simulations<Live>, values: Values): string {
  const display = outputCapabilities(values);
  const parts = report.timelines.map((timeline, index) => liveText(assess(report, timeline), descriptions[index]!, sources, display));
  if (printsTimeline(values)) parts.push(timelineText(report, sources, display));
  if (isInvalid) parts.push(paint(verdictLines(headlineOf(verdictOfReport(report)), columnsOf(display.columns)), display.colour));
  return parts.filter((part) => part !== '').join('\n');
}
