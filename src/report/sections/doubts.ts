/** How to settle each doubt, and the line that accepts it. */
import { isNeverHidden } from '../../engine/policy/suppress.js';
import { uniqueBy } from '../../model/collections.js';
import type { Finding } from '../../model/finding.js';
import { plural } from '../../model/list.js';
import type { Sources } from '../reporter.js';
import { hanging, paragraph } from '../text/frame.js';
import { type Line, line } from '../text/paint.js';
import { describeDoubt } from '../../engine/decision/conditions.js';

/** The entry of `ignores` that accepts one doubt, or all findings of a rule. The id is quoted, because it may look like a number. */
export const ignoreEntry = (rule: string, doubtId: string | undefined, until?: string): string =>
  `- { rule: ${rule}, ${doubtId ? `doubt: '${doubtId}', ` : ''}${until ? `until: ${until}, ` : ''}reason: REASON }`;

function doubtLines(finding: Finding, sources: Sources, columns: number): Line[] {
  const { rule, evidence, doubtId, isLocked, severity, remediation } = finding;
  const { file, line: row } = sources.locate(evidence[0].place);
  // Warnings and errors have their remediation below their own heading.
  const fix = severity === 'info' && remediation ? hanging('    Fix: ', remediation, columns, 6) : [];
  const acceptance = isLocked || isNeverHidden(rule) ? 'This doubt cannot be accepted.' : ignoreEntry(rule, doubtId);
  return [...hanging('  ', `${file}:${row}: ${describeDoubt(finding)}`, columns, 6), ...fix, line(`    ${acceptance}`)];
}

/** Lists up to `most` of the unsettled doubts among some findings. Guesses have a section of their own, and are listed only if they fail. */
export function doubtSection(findings: readonly Finding[], sources: Sources, columns: number, most = Infinity): Line[] {
  const unsettled = findings.filter(({ doubtId, guess, isRaised }) => doubtId && (!guess || isRaised));
  const doubts = uniqueBy(unsettled, ({ doubtId }) => doubtId);
  if (doubts.length === 0) return [];
  const hidden = doubts.length - most;
  return [
    ...paragraph('Unsettled doubts. To accept one, add its line to ignores in premortem.yaml, with your reason:', 0, columns),
    ...doubts.slice(0, most).flatMap((finding) => doubtLines(finding, sources, columns)),
    ...(hidden > 0 ? [line(`  ... and ${plural(hidden, 'more doubt')} (-f json has all)`)] : []),
  ];
}
