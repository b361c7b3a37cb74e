import { countBy } from '../../../model/collections.js';
import { json, printJson } from '../../../report/formats/json.js';
import { decisionJson } from '../../../report/maintenance/harms.js';
import type { DisplayOptions } from '../../../report/reporter.js';
import { NOTHING_TO_MASK } from '../../../source/secrets/masker.js';
import { acceptPatternOf } from '../accept.js';
import { blocks } from '../recovery/difference.js';
import { hasRecovered, passes, type Question, type Verdict } from '../verdict.js';
import { isExcusedFault, obstaclesOf, timestamp, warningsOf } from './phrases.js';
import type { Masked } from '../../../model/masked.js';

const NO_REPORT = {
  version: 1,
  findings: [],
  suppressed: [],
  timelines: [],
  believed: [],
  summary: { error: 0, warning: 0, info: 0, causes: 0, suppressed: 0, rules: { decided: 0, unknown: 0 } },
  invalid: false,
} as const;

/** The field `gate` of the report. */
export function verdictFields(question: Question, verdict: Masked<Verdict>): Record<string, unknown> {
  const { step, time, differences, restarts, returned = [], compared = [], unseen = [], settleRestarts = [] } = verdict;
  const excused = differences.filter((one) => !blocks(one) && one.outcome !== 'listed');
  return {
    passed: passes(question, verdict),
    node: question.node,
    checkedAt: timestamp(time),
    since: question.since && timestamp(question.since.time),
    recovered: question.since && hasRecovered(verdict),
    safe: step && step.blocking.length === 0,
    decision: step && decisionJson(step.decision),
    safeFrom: step?.safeFrom === undefined ? undefined : timestamp(step.safeFrom),
    waitingFor: obstaclesOf(verdict).map(({ check, object, finding, message, fault }) => ({
      check,
      object,
      rule: finding?.rule,
      message,
      cause: fault?.cause,
      reason: fault?.reason,
      accept: fault && acceptPatternOf(fault),
    })),
    notBlocking: differences
      .filter(isExcusedFault)
      .map(({ check, object, message, outcome }) => ({ check, object, message, excusedBy: outcome })),
    changes: differences.filter(({ outcome }) => outcome === 'listed').map(({ check, object, message }) => ({ check, object, message })),
    excused: Object.fromEntries(countBy(excused, ({ outcome }) => outcome)),
    compared: Object.fromEntries(compared),
    notCompared: unseen,
    returned: [...returned].map(([node, { pods, withVolumes }]) => ({ node, proven: pods > 0, pods, withVolumes })),
    warnings: warningsOf(verdict).map(({ rule, message }) => ({ rule, message })),
    awaitedPods: step?.awaitedPods,
    restarts: restarts.map(({ what, node, pod, time: at, isExact }) => ({ what, node, pod, at: isExact ? timestamp(at) : undefined })),
    settleRestarts: settleRestarts.map(({ time: at, cause }) => ({ at: timestamp(at), cause })),
  };
}

/** The JSON report of `lint` for the next step, with the verdict under `gate`. */
export function gateJson(question: Question, verdict: Masked<Verdict>, look: DisplayOptions): string {
  const { step } = verdict;
  const sources = step?.sources ?? {
    locate: ({ file }) => ({ file, line: 1, column: 1, endLine: 1, endColumn: 1 }),
    line: () => undefined,
  };
  // The gate has a verdict of its own.
  const {
    version,
    verdict: _,
    ...report
  } = JSON.parse(json(step?.report ?? NOTHING_TO_MASK(NO_REPORT), sources, look)) as Record<string, unknown>;
  return printJson({ version, gate: verdictFields(question, verdict), ...report });
}
