/** What the findings about an upgrade path say, as data, so that they can be compared across the versions of the path. */
import { MAX_STEPS } from '../../engine/judge/cel/evaluate.js';
import type { Term } from '../../engine/judge/cel/terms.js';
import { print } from '../../engine/judge/cel/value.js';
import type { Match } from '../../engine/judge/join.js';
import { type Judgement, judgeWithOrigins } from '../../engine/judge/judge.js';
import type { World } from '../../engine/judge/relation.js';
import type { Rule } from '../../engine/judge/rule/rule.js';
import { parseVersion } from '../../kubernetes/versions.js';
import type { Finding } from '../../model/finding.js';
import { pick } from '../../model/values.js';
import { identityText } from '../../model/wording.js';

export interface Statement {
  readonly finding: Finding;
  /** Equal for the findings of a rule that differ only in versions, steps and times. */
  readonly topic: string;
  /** The items of the lists in its message. */
  readonly items: readonly string[];
  /** The rows of its first match. Empty if no match led to it. */
  readonly rows: Match['rows'];
}

/** The fields that say where on the path something happens. */
const POSITION_FIELDS: ReadonlySet<string> = new Set(['step', 'planStep', 'at', 'ahead', 'behind', 'minors']);

/** What remains of a term without its position on the path. Of a version, that is its suffix, which names another build. */
function topicOfTerm({ value, fields }: Term, rows: Match['rows']): unknown {
  if (fields.length > 0 && fields.every((field) => POSITION_FIELDS.has(field))) return undefined;
  // This field is a sentence with a step and versions, so the change that it describes stands for it.
  if (fields.includes('message')) return Object.values(rows).map(({ row: { values } }) => pick(values, ['component', 'id', 'objects']));
  const version = typeof value === 'string' ? parseVersion(value) : undefined;
  return version ? (version.vendor ?? version.pre) : print(value);
}

function statementOfMatches(finding: Finding, { say }: Rule, matches: readonly Match['rows'][], { inventory }: World): Statement {
  const topics = new Set<string>();
  const items: string[] = [];
  for (const rows of matches) {
    const terms = say.terms?.(rows, { left: MAX_STEPS, inventory }) ?? [{ value: finding.message, fields: [] }];
    topics.add(JSON.stringify(terms.map((term) => topicOfTerm(term, rows))));
    items.push(...terms.flatMap(({ value }) => (Array.isArray(value) ? value.map(print) : [])));
  }
  return { finding, topic: [...topics].join(), items, rows: matches[0]! };
}

/** Applies the rules, and gives each finding with its statement. */
export function judgeStatements(rules: readonly Rule[], world: World): { judged: Judgement; statements: Statement[] } {
  const { origins, ...judged } = judgeWithOrigins(rules, world);
  const statements = judged.findings.map((finding): Statement => {
    const matches = origins.matches.get(finding);
    if (matches) return statementOfMatches(finding, rules.find(({ id }) => id === finding.rule)!, matches, world);
    const identity = identityText(finding);
    const topic = origins.unusable.find((fact) => fact.identity === identity)?.topic ?? identity;
    return { finding, topic: JSON.stringify([topic, finding.missing?.rules]), items: [], rows: {} };
  });
  return { judged, statements };
}
