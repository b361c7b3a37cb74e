import '../../plugins/registry/all.js';
import { decide } from '../../engine/decision/decide.js';
import { summarize } from '../../engine/judge/findings/order.js';
import { decisionJson } from '../../report/maintenance/harms.js';
import { timelinesJson, timelineText } from '../../report/simulation/timeline.js';
import { concise } from '../../report/formats/concise.js';
import { assess } from '../../report/simulation/assessment.js';
import { liveJson, liveText } from '../../report/simulation/live.js';
import { CommandError, type Values } from '../command.js';
import { parseSimulateOptions } from '../flags/simulate-options.js';
import { writeOutput, outputCapabilities, refuseOverwriting } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { parseSeed } from '../flags/seed.js';
import { printToStderr } from '../terminal/streams.js';
import { runbookOptions } from '../flags/runbook-options.js';
import { simulateProject } from '../../project/simulate.js';
import { verdictJson } from '../../report/text/headline.js';
import { verdictOfPlan } from '../../engine/decision/verdict.js';

/** Prints the predicted timelines of the plans that are named; 0 where every one could be simulated. */
export async function run(paths: readonly string[], values: Values): Promise<number> {
  const progress = terminalProgress(values.quiet ?? false);
  const { adapt, live, runs } = parseSimulateOptions(values);
  const seed = parseSeed(values);
  const printsTimeline = values.verbose === true || !(values.now !== undefined || values.at || values.cards || values.rehearse);
  // Of the short outputs, only --now uses the safe waits, which take many runs.
  const answers = printsTimeline || values.format === 'json' || values.now !== undefined;
  const options = { config: values.config, inventory: values.inventory, only: values.only, today: values.today, ...runbookOptions(values) };
  const onFilesRead = (files: readonly string[]): void => refuseOverwriting(values.output, files);
  const request = { options, simulation: { adapt, answers, runs, ...seed }, describe: live, onFilesRead };
  const { report, sources: shown, descriptions: besides, problems } = await simulateProject(paths, request, progress);
  progress.end();
  const look = outputCapabilities(values);
  if (report.timelines.length > 0) {
    const text =
      values.format === 'json'
        ? timelinesJson(
            report.timelines,
            shown,
            report.timelines.map((timeline, i) => ({
              decision: decisionJson(decide(report, timeline)),
              verdict: verdictJson(verdictOfPlan(report, timeline)),
              ...liveJson(assess(report, timeline), besides[i]!),
            })),
            report.suppressed,
          )
        : [
            ...report.timelines.map((timeline, i) => liveText(assess(report, timeline), besides[i]!, shown, look)),
            ...(printsTimeline ? [timelineText(report, shown, look)] : []),
          ]
            .filter((part) => part !== '')
            .join('\n');
    writeOutput(text, values.output);
  }
  const read = report.findings.filter(({ rule }) => rule.startsWith('input/'));
  const wrong = [...read, ...problems].filter(({ severity }) => severity === 'error');
  if (wrong.length > 0) {
    const summary = { ...report.summary, ...summarize(wrong) };
    printToStderr(concise({ ...report, findings: wrong, summary }, shown, { ...look, colour: false }));
  }
  if (report.timelines.length === 0 && wrong.length === 0) throw new CommandError(`there is no plan in ${paths.join(', ')}`);
  return report.invalid || problems.length > 0 || report.timelines.length === 0 ? 2 : 0;
}
