import { type Finding, isMoreSevere } from '../../model/finding.js';
import { identityOf, wordsOf } from '../../engine/judge/findings/fingerprint.js';
import { type Difference, originalSeverity } from './difference.js';

/** Identifies a finding across two comparisons of one change. The wording of an outage is ignored. */
const keyOf = (finding: Finding): string => JSON.stringify([identityOf(finding), finding.rule.startsWith('outage/') || wordsOf(finding)]);
const aboutOf = ({ plan, cluster }: Difference): string => JSON.stringify([plan, cluster]);

/**
 * Corrects a comparison for a change that removes facts or edits rules. `real` uses the inputs after the change, and `restored` uses them
 * with the old facts and rules put back. A finding that improves only in `real` is lost. One that is new or worse in `restored` is reported
 * as such.
 */
export function withRemovedFacts(real: readonly Difference[], restored: readonly Difference[]): Difference[] {
  const others = new Map(restored.map((one) => [aboutOf(one), one]));
  return real.map((one) => {
    const other = others.get(aboutOf(one));
    if (!other) return one;
    const there = (findings: readonly Finding[]) => {
      const keys = new Set(findings.map(keyOf));
      return (finding: Finding) => keys.has(keyOf(finding));
    };
    const before = (shifts: Difference['worse']) => shifts.map((shift) => shift.before);
    const after = (shifts: Difference['worse']) => shifts.map((shift) => shift.after);
    const isFixed = there([...other.gone, ...before(other.better)]);
    const reported = [...one.fresh, ...after(one.worse), ...one.accepted.map((each) => each.after)];
    const isReported = (finding: Finding) =>
      reported.some((each) => keyOf(each) === keyOf(finding) && !isMoreSevere(finding.severity, originalSeverity(each)));
    const more = other.fresh.filter((finding) => finding.rule !== 'input/unknown' && !isReported(finding));
    const isSuperseded = there(more);
    const { only, lacks: _, ...rest } = one;
    // If the cluster's inventory was deleted, only the restored comparison simulates it, so take the edits from there.
    const about = only === 'before' && !other.only ? { ...rest, changes: other.changes } : one;
    return {
      ...about,
      gone: one.gone.filter(isFixed),
      better: one.better.filter((shift) => isFixed(shift.before)),
      lost: [
        ...one.lost,
        ...[...one.gone, ...before(one.better)].filter((finding) => finding.rule !== 'input/unknown' && !isFixed(finding)),
      ],
      // Their impact indices refer to another timeline.
      fresh: [...one.fresh.filter((finding) => !isSuperseded(finding)), ...more.map((finding) => ({ ...finding, impacts: [] }))],
      worse: [...one.worse, ...other.worse.filter((shift) => !isReported(shift.after))],
    };
  });
}
