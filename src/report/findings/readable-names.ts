import type { ReportedFinding } from '../../model/finding.js';
import { memoize } from '../../model/memoize.js';
import type { Report } from '../../model/report.js';
import type { Counterfactual, Impact, Timeline, Pivot } from '../../model/timeline.js';
import { identityText } from '../../model/wording.js';

type Rewrite = (text: string) => string;

/** A word that may be a step id, with a preceding "step" and the word that follows. */
const STEP_REFERENCE = /(?<![\w./#=-])(step )?(\w(?:[\w./#-]*\w)?)(?=( \w+)?)/g;
/** Only the DNS workload is named with its kind; every other workload is `namespace/name`. */
const WITH_KIND = /(?<![\w./-])([a-z\d-]+)\/(?:Deployment|DaemonSet|StatefulSet)\/(?=[a-z\d])/g;

type Named = Partial<Pick<Timeline, 'steps' | 'stepNames'>>;

const UNNAMED: Named = {};

const namesById = memoize(({ stepNames = [] }: Named) => new Map(stepNames.map((one) => [one.id, one])));

function partsOf(path: string, plan: Named): readonly string[] {
  const known = namesById(plan).get(path) ?? namesById(plan).get(path.split('/')[0]!);
  if (known) return [known.name, ...known.details, ...path.slice(known.id.length).split('/')];
  const [, position, rest = ''] = /^step-(\d+(?:\/\d+)*)(?:\/(.+))?$/.exec(path) ?? [];
  return position === undefined ? path.split('/') : [`step ${position.replaceAll('/', '.')}`, ...rest.split('/')];
}

/**
 * A step id in words: `step-2/drain#3` is `step 2 (drain, batch 3)`, `reboot#2` is `reboot (batch 2)`, and `each.2` of a runbook is
 * `the loop (line 9)`. The action is left out if `verb`, the word that follows, repeats it.
 */
export function stepName(id: string, plan: Named = UNNAMED, verb = ''): string {
  const [path, ...batches] = id.split(/#(?=\d+(?:#|$))/);
  const [name, ...parts] = partsOf(path!, plan);
  const details = [
    ...parts.filter((part) => part !== '' && `${part}s` !== verb).map((part) => (/^\d+$/.test(part) ? `part ${part}` : part)),
    ...(batches.length > 0 ? [`batch ${batches.join('.')}`] : []),
  ];
  return details.length === 0 ? name! : `${name} (${details.join(', ')})`;
}

/** Where space is short, a step of a runbook is called by its line, as in `line 6 (worker-1)`. Any other step keeps its id. */
export function briefStepName(id: string, plan: Named): string {
  const [path, ...batches] = id.split('#');
  const [position, ...details] = namesById(plan).get(path!.split('/')[0]!)?.details ?? [];
  if (position === undefined || !/^line \d+$|:\d+$/.test(position)) return id;
  const rest = [...details, ...(batches.length > 0 ? [`batch ${batches.join('.')}`] : [])];
  return rest.length > 0 ? `${position} (${rest.join(', ')})` : position;
}

/** The report with generated step ids and workload paths reworded in its sentences. Ids, keys and fingerprints stay as they are. */
export const withReadableNames = memoize((report: Report): Report => {
  // Input findings quote what the user wrote, or what they should write.
  const reword = (finding: ReportedFinding): ReportedFinding =>
    rewriteFinding(finding, (finding.rule.startsWith('input/') ? stepRewriter : readableText)(planOf(finding, report)));
  return {
    ...report,
    findings: report.findings.map(reword),
    suppressed: report.suppressed.map((one) => ({ ...one, finding: reword(one.finding) })),
    timelines: report.timelines.map((timeline) => rewriteTimeline(timeline, readableText(timeline))),
  };
});

/** The message of a finding, with the steps of a runbook called by their lines. Their ids are generated, so its author has never seen them. */
export function messageWithLines(finding: ReportedFinding, report: Report): string {
  const plan = planOf(finding, report);
  return plan.stepNames?.length ? stepRewriter(plan)(finding.message) : finding.message;
}

const byPlan = memoize((timelines: readonly Timeline[]) => Map.groupBy(timelines, ({ plan }): string | undefined => plan));

/** The plan whose steps a finding mentions. Two runbooks may have the same ids. */
export function planOf({ plan, cluster, evidence }: ReportedFinding, { timelines }: Pick<Report, 'timelines'>): Named {
  const candidates = byPlan(timelines)
    .get(plan)
    ?.filter((one) => one.cluster === (cluster ?? one.cluster));
  return (candidates ?? timelines).find(({ planFile }) => planFile === evidence[0].place.file) ?? candidates?.[0] ?? UNNAMED;
}

/** Rewords the generated step ids and workload paths in a sentence. */
export const readableText =
  (plan: Named): Rewrite =>
  (text) =>
    stepRewriter(plan)(text).replace(WITH_KIND, '$1/');

const stepRewriter = memoize((plan: Named): Rewrite => {
  const names = namesById(plan);
  const paths = new Set([...names.keys(), ...(plan.steps ?? []).flatMap(({ step }) => prefixesOf(step.id))]);
  const isStep = (word: string): boolean => /^step-\d+(?:[/#][^.]*)?$/.test(word) || paths.has(word.split('#', 1)[0]!);
  return (text) =>
    text.replace(STEP_REFERENCE, (whole, noun: string | undefined, word: string, next: string | undefined, offset: number) => {
      if (!isStep(word)) return whole;
      // An id such as `drain` or `each` is also an ordinary word.
      const isName =
        noun !== undefined || next === ` ${word}s` || (next === undefined && /\b(?:before|after) $/.test(text.slice(0, offset)));
      if (/^[a-z]+$/.test(word) && !isName) return whole;
      const name = stepName(word, plan, next?.trim());
      return name.startsWith('step ') || name !== stepName(word, UNNAMED, next?.trim()) ? name : `${noun ?? ''}${name}`;
    });
});

/** `a`, `a/b` and `a/b/c` for `a/b/c`. */
const prefixesOf = (id: string): string[] => id.split('/').map((_, i, parts) => parts.slice(0, i + 1).join('/'));

function rewriteFinding(finding: ReportedFinding, rewrite: Rewrite): ReportedFinding {
  if (finding.missing) return finding;
  const [primary, ...related] = finding.evidence.map((evidence) => ({ ...evidence, label: rewrite(evidence.label) }));
  const similar = finding.similar?.map((message) => rewrite(message));
  return {
    ...finding,
    ...(similar && { similar }),
    ...(finding.harms && { harms: finding.harms.map((harm) => ({ ...harm, message: rewrite(harm.message) })) }),
    ...(finding.conditions && { conditions: finding.conditions.map(rewrite) }),
    message: rewrite(finding.message),
    identity: identityText(finding),
    evidence: [primary!, ...related],
  };
}

function rewriteTimeline(timeline: Timeline, rewrite: Rewrite): Timeline {
  const { impacts, counterfactuals, pivots, stuck, coverage } = timeline;
  return {
    ...timeline,
    impacts: impacts.map((impact) => rewriteImpact(impact, rewrite)),
    premises: timeline.premises.map((one) => ({
      ...one,
      text: (one.about === 'start-times' ? rewrite : stepRewriter(timeline))(one.text),
    })),
    counterfactuals: counterfactuals.map((mitigation) => rewriteMitigation(mitigation, rewrite)),
    pivots: pivots.map((pivot) => rewritePivot(pivot, rewrite)),
    assumptions: timeline.assumptions.map((one) => ({
      ...one,
      fact: rewrite(one.fact),
      ...(one.trusted && { trusted: rewrite(one.trusted) }),
    })),
    varied: timeline.varied.map((one) => ({ ...one, what: rewrite(one.what) })),
    ...(coverage?.unrecognizedIds && {
      coverage: { ...coverage, unrecognizedIds: coverage.unrecognizedIds.map((id) => stepName(id, timeline)) },
    }),
    ...(stuck && { stuck: { ...stuck, step: stepName(stuck.step, timeline), why: rewrite(stuck.why) } }),
  };
}

function rewriteMitigation(mitigation: Counterfactual, rewrite: Rewrite): Counterfactual {
  const { change, recheck } = mitigation;
  return {
    ...mitigation,
    change: rewrite(change),
    ...(recheck && {
      recheck: { added: recheck.added.map(rewrite), kept: recheck.kept.map((harm) => ({ ...harm, message: rewrite(harm.message) })) },
    }),
  };
}

function rewritePivot(pivot: Pivot, rewrite: Rewrite): Pivot {
  const { fact, assumedClause, negation, values } = pivot;
  return {
    ...pivot,
    fact: rewrite(fact),
    ...(assumedClause !== undefined && { assumedClause: rewrite(assumedClause) }),
    ...(negation !== undefined && { negation: rewrite(negation) }),
    values: values.map((value) => (value.clause === undefined ? value : { ...value, clause: rewrite(value.clause) })),
  };
}

function rewriteImpact(impact: Impact, rewrite: Rewrite): Impact {
  const { cause, endedBy, target, worst } = impact;
  return {
    ...impact,
    cause: cause.map((link) => ({ ...link, event: rewrite(link.event), ...(link.label !== undefined && { label: rewrite(link.label) }) })),
    ...(endedBy !== undefined && { endedBy: rewrite(endedBy) }),
    ...(target !== undefined && { target: target.replace(WITH_KIND, '$1/') }),
    ...(worst.when !== undefined && {
      worst: {
        ...worst,
        when: rewrite(worst.when),
        ...(worst.conditions && { conditions: worst.conditions.map((clause) => rewrite(clause)) }),
      },
    }),
  };
}
