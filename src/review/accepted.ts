import { SEVERITY_RANK } from '../model/finding.js';
import { memoize } from '../model/memoize.js';
import type { Suppressed } from '../model/suppression.js';
import { applyEdits, type EditFailure, editFailure } from '../advice/repair/edit.js';
import type { Change } from '../advice/repair/change.js';
import { withoutComment, withoutEntry } from '../advice/repair/remove-suppression.js';
import { plural } from '../model/list.js';
import type { Subject } from './subject.js';

/** A suppressed finding. `left` is the number of days until the suppression expires, if it does. */
export interface Accepted extends Suppressed {
  readonly left: number | undefined;
}

/** Days. Two weekly change meetings. */
const SOON = 14;

/** The suppressed findings, those that expire first at the top. */
export const acceptedOf = memoize(({ report, today }: Subject): readonly Accepted[] =>
  report.suppressed
    .map((one): Accepted => ({ ...one, left: one.suppression.until === undefined ? undefined : days(today, one.suppression.until) }))
    .toSorted(
      (a, b) => (a.left ?? Infinity) - (b.left ?? Infinity) || SEVERITY_RANK[b.finding.severity] - SEVERITY_RANK[a.finding.severity],
    ),
);

const days = (from: string, to: string): number =>
  Math.round((Date.parse(`${to}T00:00:00Z`) - Date.parse(`${from}T00:00:00Z`)) / 86_400_000);

export const expiresSoon = ({ left }: Accepted): boolean => left !== undefined && left <= SOON;

export function describeExpiry({ left, suppression: { until } }: Accepted): string {
  if (left === undefined) return 'no expiry';
  return left <= 0 ? `expires today (${until})` : `expires ${until}, in ${plural(left, 'day')}`;
}

/** The kind of suppression and its location. */
export function describeOrigin({ suppression: { by, place } }: Accepted, { sources }: Subject): string {
  const { file, line } = sources.locate(place);
  return `${by === 'comment' ? 'a comment' : by === 'config' ? 'the configuration' : 'the baseline'}, ${file}:${line}`;
}

/** The edit that removes a suppression and the number of findings that return, or why it cannot be made. */
export function withdrawal({ suppression }: Accepted, subject: Subject): { readonly change: Change; readonly back: number } | EditFailure {
  const { by, place } = suppression;
  const back = subject.report.suppressed.filter((one) => one.suppression.place === place).length;
  if (by === 'baseline') return editFailure(`${place.file} is a baseline, which premortem baseline writes: delete the entry there`);
  if (by === 'comment') {
    const document = subject.documents.get(place.file);
    const edit = document && withoutComment(document.source, place);
    if (!document || !edit) return editFailure(`${place.file} cannot be edited: remove the comment manually`);
    const { text } = document.source;
    return { change: { file: place.file, before: text, after: applyEdits(text, [edit])! }, back };
  }
  const source = subject.configs.get(place.file);
  if (!source) return editFailure(`${place.file} cannot be edited: remove the entry manually`);
  const after = withoutEntry(source, place);
  return typeof after === 'string' ? { change: { file: place.file, before: source.text, after }, back } : after;
}
