import type { AcceptedDocument, AcceptedImpactDocument } from '../../../generated/documents.js';
import type { Finding } from '../../../model/finding.js';
import { identified, type Worded } from '../../../model/wording.js';
import { type Baseline, entryPlace, severityGrowth } from '../baseline.js';
import { howConcernsGrew } from '../bounds.js';
import { growth, longer } from '../impact-size.js';

/** The maximum number of rules named in a message. */
const MAX_NAMED = 3;

/**
 * Findings for baselines that accept more or worse findings than before. A new baseline file is allowed, unless another one was deleted:
 * that is treated as a rename.
 */
export function grownBaselines(before: readonly Baseline[], after: readonly Baseline[]): Finding[] {
  const lost = before.filter(({ file }) => !after.some((one) => one.file === file)).flatMap(({ findings }) => findings);
  return after.flatMap((baseline): Finding[] => {
    const old = before.find(({ file }) => file === baseline.file)?.findings ?? (lost.length > 0 ? lost : undefined);
    return old === undefined ? [] : [...added(old, baseline), ...raised(old, baseline)];
  });
}

function added(old: readonly AcceptedDocument[], baseline: Baseline): Finding[] {
  const was = pairing(old, baseline);
  const all = baseline.findings.flatMap((entry, index) => (was.has(entry) ? [] : [{ rule: entry.rule, index }]));
  const more = `${all.length === 1 ? 'one finding' : `${all.length} findings`} more than before (${rulesOf(all)})`;
  const message = identified(`the baseline accepts ${more}: it can only shrink`, 'baseline-additions', all.length, rulesOf(all));
  return all.length === 0 ? [] : [grown(baseline, all, message, 'added')];
}

function raised(old: readonly AcceptedDocument[], baseline: Baseline): Finding[] {
  const was = pairing(old, baseline);
  const all = baseline.findings.flatMap((entry, index) => {
    const before = was.get(entry);
    const [how] = before ? growthOf(before, entry) : [];
    return how === undefined ? [] : [{ rule: entry.rule, index, how, formerRule: before?.rule }];
  });
  const [first] = all;
  if (!first) return [];
  const others = rulesOf(all.slice(1));
  const more = all.length === 1 ? '' : `, and of ${all.length - 1} more (${others})`;
  const text = `the baseline accepts more of ${first.rule} than before (${first.how})${more}: it can only shrink`;
  return [grown(baseline, all, identified(text, 'baseline-increase', first.rule, first.formerRule, others), 'raised')];
}

const rulesOf = (all: readonly { readonly rule: string }[]): string =>
  [...new Set(all.map(({ rule }) => rule))].slice(0, MAX_NAMED).join(', ');

function grown(baseline: Baseline, all: readonly { readonly index: number }[], message: Worded, label: string): Finding {
  return {
    rule: 'suppression/grown',
    severity: 'error',
    confidence: 'high',
    ...message,
    evidence: [{ place: entryPlace(baseline, all[0]!.index), label }],
    references: [],
    ...(all.length > 1 && { count: all.length }),
  };
}

/** Maps each entry to its earlier version: by fingerprint, or else by `likeness`, which survives a change of step ids. */
function pairing(old: readonly AcceptedDocument[], { findings }: Baseline): ReadonlyMap<AcceptedDocument, AcceptedDocument> {
  const byName = new Map(old.map((entry) => [entry.fingerprint, entry]));
  const names = new Set(findings.map(({ fingerprint }) => fingerprint));
  const gone = old.filter(({ fingerprint, likeness }) => likeness !== undefined && !names.has(fingerprint));
  const found = new Map<AcceptedDocument, AcceptedDocument>();
  for (const entry of findings) {
    const at = gone.findIndex(({ likeness }) => likeness === entry.likeness);
    const was = byName.get(entry.fingerprint) ?? (at >= 0 ? gone.splice(at, 1)[0] : undefined);
    if (was) found.set(entry, was);
  }
  return found;
}

/** Clauses that describe how an entry accepts more than before. */
function growthOf(before: AcceptedDocument, now: AcceptedDocument): string[] {
  if (before.rule !== now.rule) return [`${now.rule}, was ${before.rule}`];
  return [
    ...severityGrowth(before, now),
    ...(now.impact ? (before.impact ? wider(before.impact, now.impact) : ['it has an impact now']) : []),
    ...widerConcerns(before, now),
  ];
}

function widerConcerns(before: AcceptedDocument, now: AcceptedDocument): string[] {
  if (!before.concerns) return [];
  const concerns = now.concerns?.map((bounds) => ({ bounds }));
  return concerns ? howConcernsGrew(before.concerns, concerns) : ['it is no longer bound to its concerns'];
}

/** How an impact limit was relaxed. Dropping `together` counts, because a weaker comparison is then used. */
function wider(before: AcceptedImpactDocument, now: AcceptedImpactDocument): string[] {
  const { together, total } = before;
  return [
    ...growth(before, now),
    ...(together !== undefined && now.together === undefined ? ['it no longer limits the share of nodes affected at once'] : []),
    ...(now.share > before.share && now.together !== undefined ? ['the share of the nodes'] : []),
    ...(total !== undefined && now.total !== undefined && longer(now.total, total) ? ['the total impact'] : []),
  ];
}
