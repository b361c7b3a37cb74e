import type { SuppressionDocument } from '../generated/documents.js';
import type { Bounds } from './concern.js';
import type { ReportedFinding } from './finding.js';
import type { Place } from './place.js';

/** Accepts findings, through a comment in a document, an entry in the configuration, or a baseline. */
export interface Suppression extends Bounds {
  readonly by: 'comment' | 'config' | 'baseline';
  /** `area/hazard`, or `area/*` for a whole area. */
  readonly rules: readonly string[];
  /** Without a reason, it suppresses nothing. */
  readonly reason?: string;
  /** The last day on which it applies, such as `2027-01-31`. */
  readonly until?: string;
  readonly owner?: string;
  readonly ticket?: string;
  /** The location of the comment or entry. */
  readonly place: Place;
  /** For a comment, the 1-based line that it applies to. */
  readonly line?: number;
  /** The file that its `plan` names does not exist. */
  readonly lacksPlanFile?: true;
  /** The whole rule is disabled. */
  readonly disabled?: true;
  /** For a configuration entry, globs of the files that it applies to. Defaults to all files below the configuration. */
  readonly paths?: readonly string[];
}

/** A finding and the suppression that hides it. */
export interface Suppressed {
  readonly finding: ReportedFinding;
  readonly suppression: Suppression;
  /** The suppression is bound to no content, so it would not satisfy `review-first`. */
  readonly isUnbound?: true;
}

/** Offsets within a comment's text. */
interface Part {
  readonly start: number;
  readonly end: number;
}

/** A parsed comment before schema validation, with the position of each part. */
export interface SuppressionComment {
  readonly document: Readonly<Record<string, unknown>>;
  /** By JSON Pointer into `document` (`/rules/0`, `/until`). `''` is the whole comment. */
  readonly parts: ReadonlyMap<string, Part>;
}

const MARK = /(?:^|#)\s*premortem-ignore:/;
const TOKEN = /(\w[\w-]*)=("[^"]*"|[^\s,]*)|[^\s,]+/g;

/**
 * Parses `premortem-ignore: RULE[, RULE] [until=DATE] [owner=NAME] [ticket=ID] -- reason`, given without the `#`. Values with spaces are
 * quoted. Undefined for any other comment.
 */
export function parseSuppression(comment: string): SuppressionComment | undefined {
  const mark = MARK.exec(comment);
  if (!mark) return undefined;
  const from = mark.index + mark[0].length;
  const dashes = /(?:^|\s)--(?=\s|$)/.exec(comment.slice(from));
  const stop = dashes ? from + dashes.index : comment.length;
  const document: Record<string, unknown> = {};
  const rules: string[] = [];
  const begin = mark.index + mark[0].search(/premortem/);
  const parts = new Map<string, Part>([['', { start: begin, end: comment.trimEnd().length }]]);
  for (const token of comment.slice(from, stop).matchAll(TOKEN)) {
    const part = { start: from + token.index, end: from + token.index + token[0].length };
    const [, key, value] = token;
    if (key === undefined) {
      parts.set(`/rules/${rules.length}`, part);
      rules.push(token[0]);
    } else {
      parts.set(`/${key}`, part);
      document[key] = value!.startsWith('"') ? value!.slice(1, -1) : value!;
    }
  }
  document['rules'] = rules;
  const reason = dashes
    ? comment
        .slice(stop)
        .replace(/^\s*--/, '')
        .trim()
    : '';
  if (reason !== '') document['reason'] = reason;
  return { document, parts };
}

/** The inverse of `parseSuppression`. Line breaks, quotes and `#` in values become spaces, except the `#` of a plan. */
export function printSuppression({ rules, until, owner, ticket, reason, ...bounds }: SuppressionDocument): string {
  const plain = (text: string) => text.replace(/\s*[\r\n#"]\s*/g, ' ').trim();
  function word(text: string, keepsHash: boolean): string {
    const shown = keepsHash ? text.split('#').map(plain).join('#') : plain(text);
    return /[\s,]/.test(shown) ? `"${shown}"` : shown;
  }
  const named = Object.entries({ ...bounds, until, owner, ticket }).flatMap(([key, value]) =>
    value === undefined ? [] : [`${key}=${word(value, key === 'plan')}`],
  );
  return `premortem-ignore: ${[rules.join(', '), ...named].join(' ')}${reason === undefined ? '' : ` -- ${plain(reason)}`}`;
}

/** Matches a rule id against `area/hazard` or `area/*`. */
export function matches(pattern: string, rule: string): boolean {
  return pattern === rule || (pattern.endsWith('/*') && rule.startsWith(pattern.slice(0, -1)));
}
