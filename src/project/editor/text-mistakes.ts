/** The first stage of a check: whether a file is a plan at all, and the mistakes that its text shows. */
import { buildReport, judgeText } from '../../check.js';
import { selectRules } from '../../engine/judge/rule/ruleset.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { runToCompletion } from '../../engine/simulate/explore/work.js';
import type { Parser } from '../../gitops/parser.js';
import { assumeCluster } from '../../input/load/assumed/assume.js';
import { isReadableAlone, mayTouchCluster, touchesCluster } from '../../input/load/assumed/relevance.js';
import { type DiscoveredInputs, NO_FACTS } from '../../input/load/discovered-inputs.js';
import { isInvalidCluster, isPlan, looksLikeInput } from '../../input/load/documents.js';
import type { Parsed } from '../../input/read/fragment.js';
import { readFiles } from '../../maintenance/linter.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { annotationsOf, isSyntaxError } from '../../report/editor/annotations.js';
import { finalReport } from '../../report/masking/final-report.js';
import { isDocument } from '../../source/file-names.js';
import { loadConfiguration } from '../config/settings.js';
import { onAssumedCluster } from '../discovery/assumed-clusters.js';
import { readTextFile } from '../discovery/files.js';
import { discoverPlans } from '../discovery/plans.js';
import { loadRunbook, withRunbookOptions } from '../discovery/runbooks.js';
import { loadRuleset } from '../rules/ruleset.js';
import { withToday } from '../system/today.js';
import { includedBy, lintedDocument } from './linted-document.js';
import { type CheckRequest, type DocumentCheck, NO_PLAN } from './request.js';

/** A runbook is read for an assumed cluster, so that its first result does not wait for a large snapshot. */
function runbookInputs(opened: Parsed, { options, wasPlan }: CheckRequest): DiscoveredInputs | undefined {
  const parsed = withRunbookOptions({ ...NO_FACTS, parsed: [opened] }, options).parsed[0]!;
  const runbook = parsed.runbook!;
  if (!isReadableAlone(runbook) || !mayTouchCluster(parsed, runbook)) return undefined;
  const assumption = assumeCluster(parsed, runbook);
  const isHalfTyped = wasPlan && !assumption.trial.isRead;
  if (!isHalfTyped && !touchesCluster(assumption.trial, runbook)) return undefined;
  return { ...NO_FACTS, parsed: [onAssumedCluster(parsed, runbook, assumption, false)] };
}

function planInputs(
  text: string,
  { file, options, wasPlan }: CheckRequest,
  config: Configuration,
  parse: Parser,
): DiscoveredInputs | undefined {
  if (!isDocument(file) || !(wasPlan || /ChangePlan|Drill/.test(text))) return undefined;
  const parsed = parse({ file, text });
  if (parsed.problems.length === 0)
    return parsed.documents.some(isPlan) ? discoverPlans([file], options, config, NO_PROGRESS, { parse }) : undefined;
  const isMeantAsPlan = wasPlan || (looksLikeInput(parsed) && !isInvalidCluster(parsed));
  return isMeantAsPlan ? { ...NO_FACTS, parsed: [parsed] } : undefined;
}

export async function checkText(request: CheckRequest, parse: Parser): Promise<DocumentCheck> {
  const { file } = request;
  const text = readTextFile(file);
  if (typeof text !== 'string') return NO_PLAN;
  const config = loadConfiguration(request.options.config);
  const opened = loadRunbook(file, text, true, config);
  const inputs = opened ? runbookInputs(opened, request) : planInputs(text, request, config, parse);
  if (!inputs) return NO_PLAN;
  const ruleset = await loadRuleset(config.of(file).rules);
  const context = { paths: [file], options: withToday(request.options), config, ruleset, inputs };
  const { read, parsed } = readFiles(context, inputs.parsed);
  const judged = read.pairs.map((pair) => runToCompletion(judgeText(pair)));
  const checked = buildReport(read, judged, selectRules(ruleset, undefined));
  const document = lintedDocument(file, { ...finalReport(checked, context), simulated: checked.simulated, parsed, configuration: config });
  const annotations = annotationsOf(document).filter((one) => one.kind === 'mistake' || isSyntaxError(one));
  return { format: opened ? 'runbook' : 'plan', included: includedBy(document), annotations, hovers: [] };
}
