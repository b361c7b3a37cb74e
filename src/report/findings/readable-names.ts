import type { Finding } from '../../model/finding.js';
import { memoize } from '../../model/memoize.js';
import type { Report } from '../../model/report.js';
import type { Counterfactual, Impact, Timeline, Pivot } from '../../model/timeline.js';
import { identityText } from '../../model/wording.js';

type Rewrite = (text: string) => string;

/** A word that may be a step id, with a preceding "step" and the word that follows. */
const STEP_REFERENCE = /(?<![\w./#=-])(step )?(\w(?:[\w./#-]*\w)?)(?=( \w+)?)/g;
/** Only the DNS workload is named with its kind; every other workload is `namespace/name`. */
const WITH_KIND = /(?<![\w./-])([a-z\d-]+)\/(?:Deployment|DaemonSet|StatefulSet)\/(?=[a-z\d])/g;

/**
 * A step id in words: `step-2/drain#3` is `step 2 (drain, batch 3)`, and `reboot#2` is `reboot (batch 2)`. The action is left out if
 * `verb`, the word that follows, repeats it.
 */
export function stepName(id: string, verb = ''): string {
  const [path, ...batches] = id.split(/#(?=\d+(?:#|$))/);
  const [, position, rest = ''] = /^step-(\d+(?:\/\d+)*)(?:\/(.+))?$/.exec(path!) ?? [];
  const [name, ...parts] = position === undefined ? path!.split('/') : [`step ${position.replaceAll('/', '.')}`, ...rest.split('/')];
  const details = [
    ...parts.filter((part) => part !== '' && `${part}s` !== verb).map((part) => (/^\d+$/.test(part) ? `part ${part}` : part)),
    ...(batches.length > 0 ? [`batch ${batches.join('.')}`] : []),
  ];
  return details.length === 0 ? name! : `${name} (${details.join(', ')})`;
}

/** The report with generated step ids and workload paths reworded in its sentences. Ids, keys and fingerprints stay as they are. */
export function withReadableNames(report: Report): Report {
  const steps = stepRewriter(report.timelines);
  const all = readableText(report.timelines);
  return {
    ...report,
    // Input findings quote what the user wrote, or what they should write.
    findings: report.findings.map((finding) => rewriteFinding(finding, finding.rule.startsWith('input/') ? steps : all)),
    timelines: report.timelines.map((timeline) => rewriteTimeline(timeline, all)),
  };
}

/** Rewords the generated step ids and workload paths in a sentence. */
export const readableText = memoize((timelines: readonly Timeline[]): Rewrite => {
  const steps = stepRewriter(timelines);
  return (text) => steps(text).replace(WITH_KIND, '$1/');
});

function stepRewriter(timelines: readonly Timeline[]): Rewrite {
  const paths = new Set(timelines.flatMap(({ steps }) => steps.flatMap(({ step }) => prefixesOf(step.id))));
  const isStep = (word: string): boolean => /^step-\d+(?:[/#][^.]*)?$/.test(word) || paths.has(word.split('#', 1)[0]!);
  return (text) =>
    text.replace(STEP_REFERENCE, (whole, noun: string | undefined, word: string, next: string | undefined) => {
      if (!isStep(word)) return whole;
      const name = stepName(word, next?.trim());
      return name.startsWith('step ') ? name : `${noun ?? ''}${name}`;
    });
}

/** `a`, `a/b` and `a/b/c` for `a/b/c`. */
const prefixesOf = (id: string): string[] => id.split('/').map((_, i, parts) => parts.slice(0, i + 1).join('/'));

function rewriteFinding(finding: Finding, rewrite: Rewrite): Finding {
  if (finding.missing) return finding;
  const [primary, ...related] = finding.evidence.map((evidence) => ({ ...evidence, label: rewrite(evidence.label) }));
  const similar = finding.similar?.map((message) => rewrite(message));
  return {
    ...finding,
    ...(similar && { similar }),
    ...(finding.conditions && { conditions: finding.conditions.map(rewrite) }),
    message: rewrite(finding.message),
    identity: identityText(finding),
    evidence: [primary!, ...related],
  };
}

function rewriteTimeline(timeline: Timeline, rewrite: Rewrite): Timeline {
  const { impacts, counterfactuals, pivots, stuck } = timeline;
  return {
    ...timeline,
    impacts: impacts.map((impact) => rewriteImpact(impact, rewrite)),
    premises: timeline.premises.map((one) => (one.about === 'start-times' ? { ...one, text: rewrite(one.text) } : one)),
    counterfactuals: counterfactuals.map((mitigation) => rewriteMitigation(mitigation, rewrite)),
    pivots: pivots.map((pivot) => rewritePivot(pivot, rewrite)),
    ...(stuck && { stuck: { ...stuck, step: stepName(stuck.step), why: rewrite(stuck.why) } }),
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
