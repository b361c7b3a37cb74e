import { type Doubt, joinDoubts, type Unused } from './doubt.js';
import type { Evidence, Finding } from './finding.js';
import type { Place } from './place.js';
import { withSimilar, worded, type Wording } from './wording.js';

/** How many locations one finding keeps as evidence. Further remarks are only counted. */
const MAX_EVIDENCE = 20;

/** One occurrence of a problem in the input. Remarks with the same `rule` and `key` become one finding, with the scopes of all their doubts. */
export type Remark = RemarkText &
  (({ readonly severity: Finding['severity'] } & Unused) | { readonly severity: 'error'; readonly doubt?: never });

interface RemarkText {
  readonly rule: 'input/schema' | 'input/ignored' | 'input/contradiction' | 'input/reference' | 'input/unknown';
  readonly key: string;
  /** The message if this is the only remark of its key. */
  readonly message: Wording;
  /** The message for several remarks of one key. Defaults to the first message, followed by a count of the others. */
  readonly many?: (count: number, subjects: string) => Wording;
  /** The name of the affected object, which `many` lists. */
  readonly subject?: string;
  readonly evidence: readonly [Evidence, ...Evidence[]];
  readonly remediation?: string;
  readonly missing?: Finding['missing'];
}

interface Group {
  readonly first: Remark;
  readonly evidence: Evidence[];
  readonly subjects: string[];
  readonly doubts: Doubt[];
  count: number;
}

/** Collects remarks. Findings are in the order of the first remark of each key. */
export class Remarks {
  private readonly groups = new Map<string, Group>();

  add(remark: Remark): void {
    const key = `${remark.rule} ${remark.key}`;
    let group = this.groups.get(key);
    if (!group) this.groups.set(key, (group = { first: remark, evidence: [], subjects: [], doubts: [], count: 0 }));
    group.count++;
    if (group.evidence.length < MAX_EVIDENCE) group.evidence.push(...remark.evidence);
    if (remark.subject !== undefined) group.subjects.push(remark.subject);
    if (remark.doubt) group.doubts.push(remark.doubt);
  }

  findings(): Finding[] {
    return [...this.groups.values()].map(({ first, evidence, subjects, doubts, count }) => ({
      rule: first.rule,
      severity: first.severity,
      confidence: 'high',
      ...worded(count === 1 ? first.message : (first.many?.(count, some(subjects)) ?? withSimilar(worded(first.message), count - 1))),
      evidence: evidence as [Evidence, ...Evidence[]],
      references: [],
      ...(first.remediation !== undefined && { remediation: first.remediation }),
      ...(first.missing !== undefined && { missing: first.missing, identity: worded(first.message).identity ?? first.missing.fact }),
      ...(count > 1 && { count }),
      ...(doubts.length > 0 && { doubt: joinDoubts(doubts) }),
    }));
  }
}

/** Up to four distinct names, and a count of the rest. */
export function some(names: readonly string[]): string {
  const distinct = [...new Set(names)];
  return distinct.length > 4 ? `${distinct.slice(0, 4).join(', ')} and ${distinct.length - 4} more` : distinct.join(', ');
}

export const evidence = (place: Place, label: string): Evidence => ({ place, label });
