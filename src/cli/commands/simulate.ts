import '../../registry/all.js';
import { checkIncrementally } from '../../check.js';
import { decide } from '../../decision/decide.js';
import { summarize } from '../../judge/findings/order.js';
import { suppressionsOf } from '../../read/suppressions.js';
import { decisionJson } from '../../report/maintenance/harms.js';
import { timelinesJson, timelineText } from '../../report/simulation/timeline.js';
import { concise } from '../../report/formats/concise.js';
import { assess } from '../../report/simulation/assessment.js';
import { liveJson, liveText } from '../../report/simulation/live.js';
import { CommandError, type Values } from '../command.js';
import { loadBaselines } from '../../project/config/baselines.js';
import { loadConfiguration } from '../../project/config/settings.js';
import { discoverInputs, inputPaths } from '../../project/discovery/discover.js';
import { parseSimulateOptions } from '../flags/simulate-options.js';
import { writeOutput, outputCapabilities, refuseOverwriting } from '../output.js';
import { runWork } from '../../project/workers/run-work.js';
import { terminalProgress } from '../terminal/progress.js';
import { selectRules, loadRuleset } from '../../project/rules/ruleset.js';
import { parseSeed } from '../flags/seed.js';
import { applyPolicy, type Policy, withFindings } from '../../project/policy/apply-policy.js';
import { maskerFor, maskReport } from '../../project/reporting/secrets.js';
import { reportSources } from '../../project/reporting/sources.js';
import { printToStderr } from '../terminal/streams.js';
import { today } from '../../project/system/today.js';
import { runbookOptions } from '../flags/runbook-options.js';
import { withIncludes } from '../../runbooks/open.js';
import { withRunbookOptions } from '../../project/discovery/runbooks.js';

/** Prints the predicted timelines of the plans that are named; 0 where every one could be simulated. */
export async function run(paths: readonly string[], values: Values): Promise<number> {
  const progress = terminalProgress(values.quiet ?? false);
  const { adapt, live, runs } = parseSimulateOptions(values);
  const seed = parseSeed(values);
  const config = loadConfiguration(values.config);
  const { parsed, problems, inventory } = withRunbookOptions(
    discoverInputs(paths, values.inventory, config, progress),
    runbookOptions(values),
  );
  // Findings of rules are not printed, but a step with an error must not look safe.
  const known = await loadRuleset(parsed.flatMap(({ file }) => config.of(file).rules));
  const rules = selectRules(known, values.only);
  refuseOverwriting(values.output, inputPaths(parsed, config));
  const printsTimeline = values.verbose === true || !(values.now !== undefined || values.at || values.cards || values.rehearse);
  progress.stage('simulating');
  const work = checkIncrementally(parsed, rules, {
    adapt,
    // Of the short outputs, only --now uses the safe waits, which take many runs.
    answers: printsTimeline || values.format === 'json' || values.now !== undefined,
    ...seed,
    inventory,
    runs,
  });
  const checked = await runWork(work, progress);
  const { sources, simulated } = checked;
  progress.end();
  const mask = maskerFor(parsed, simulated);
  const shown = reportSources(parsed, sources, config.parsed(), mask);
  const accepted = loadBaselines(config.all());
  const policy: Policy = {
    configuration: config,
    comments: withIncludes(parsed).flatMap((one) => suppressionsOf(one).suppressions),
    ignores: true,
    today: values.today ?? today(),
    baselines: accepted,
    locate: shown.locate,
    folderOfRule: (rule) => known.homes.get(rule),
    // Only lint reports unused suppressions.
    isFullyChecked: () => false,
    tolerations: [],
  };
  const kept = applyPolicy(checked.report, [], policy, { inventories: simulated.map((one) => one.inventory), isGenerated: false });
  const report = maskReport(withFindings(checked.report, kept), mask);
  const look = outputCapabilities(values);
  if (report.timelines.length > 0) {
    const besides = simulated.map(({ plan, inventory: cluster }) => mask(live(plan, cluster)));
    const text =
      values.format === 'json'
        ? timelinesJson(
            report.timelines,
            shown,
            report.timelines.map((timeline, i) => ({
              decision: decisionJson(decide(report, timeline)),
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
  const wrong = [...read, ...problems, ...config.problems()].filter(({ severity }) => severity === 'error');
  if (wrong.length > 0) {
    const summary = { ...report.summary, ...summarize(wrong) };
    printToStderr(concise({ ...report, findings: wrong, summary }, shown, { ...look, colour: false }));
  }
  if (report.timelines.length === 0 && wrong.length === 0) throw new CommandError(`there is no plan in ${paths.join(', ')}`);
  return report.invalid || problems.length > 0 || config.problems().length > 0 || report.timelines.length === 0 ? 2 : 0;
}
