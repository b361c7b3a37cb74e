import { SEVERITIES, type Severity } from '../../../model/finding.js';
import type { Description } from '../../../model/rule-description.js';
import { IMPACT_KINDS } from '../../../model/impacts/kinds.js';
import { possibleSeverities } from '../../../model/impacts/severity.js';
import { versionsOf } from './defects.js';
import type { Rule } from './rule.js';

/** Describes a rule for `explain` and `rules`. The first sentence of `why` is the summary. */
export function describe(rule: Rule): Description {
  const { id, severityText, meaning, confidence, why, fix, unless, inferred, since, until, defects, sources } = rule;
  const own = { ...(since !== undefined && { since }), ...(until !== undefined && { until }) };
  const either = severitiesOf(id, severityText);
  const grade = either[0] ?? 'by condition';
  const versions = [...(Object.keys(own).length > 0 ? [own] : []), ...versionsOf(defects)];
  return {
    id,
    severity: either.length < 2 ? grade : `${either.slice(0, -1).join(', ')} or ${either.at(-1)}`,
    grade,
    ...(meaning && { meaning }),
    confidence,
    what: firstSentence(why),
    why: rest(why),
    fix: fix.trim(),
    ...(unless !== undefined && { unless: unless.trim() }),
    ...(inferred !== undefined && { inferred: inferred.trim() }),
    ...(versions.length > 0 && { versions }),
    sources,
  };
}

/** The severities that a rule can have, most severe first. Empty if its expression names none. */
function severitiesOf(id: string, text: string): readonly Severity[] {
  if (text === 'outage.severity') {
    const kind = IMPACT_KINDS.find((one) => id === `outage/${one}`);
    return kind === undefined ? SEVERITIES : possibleSeverities(kind);
  }
  return SEVERITIES.filter((severity) => text === severity || text.includes(`"${severity}"`) || text.includes(`'${severity}'`));
}

/** The index of the full stop that ends the first sentence. */
const endOf = (text: string): number => /\.(\s|$)/.exec(text)?.index ?? text.length;

/** The first sentence of a text, without its full stop. */
export function firstSentence(text: string): string {
  return text.slice(0, endOf(text)).replace(/\s+/g, ' ').trim();
}

/** The text after the first sentence, or the whole text if it has only one. */
function rest(text: string): string {
  return text.slice(endOf(text) + 1).trim() || text.trim();
}
