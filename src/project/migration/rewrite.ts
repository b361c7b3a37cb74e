/** What the migrations of all kinds of entry have in common. */
import type { Outcome } from '../../advice/repair/edit.js';
import type { Bounds } from '../../model/concern.js';
import type { Place } from '../../model/place.js';
import { hasShortId } from '../../engine/policy/acceptances/outdated.js';
import { hasSameSubject } from '../../engine/policy/concern-id.js';
import { locator } from '../../source/location.js';
import type { Source } from '../../source/source.js';
import type { AcceptedFinding } from './earlier-report.js';

/** The migration of one entry. */
export interface Rewrite {
  readonly place: Place;
  /** What the entry accepts afterwards, as clauses. */
  readonly accepts: readonly string[];
  readonly outcome: Outcome;
}

export const describeAccepted = ({ at, message }: AcceptedFinding): string => `${at.file}:${at.line}: ${message}`;

/** The findings whose entry the report locates at a place. */
export function acceptedAt(place: Place, source: Source, all: readonly AcceptedFinding[]): AcceptedFinding[] {
  const { line, column } = locator(new Map([[place.file, source]]))(place);
  return all.filter(({ entry }) => entry.line === line && entry.column === column);
}

export const idOf = ({ doubt, finding }: Bounds): string | undefined => doubt ?? finding;

/** The ids with which an entry accepts a finding today. */
export const currentIds = ({ doubt, accept }: AcceptedFinding): string[] => [doubt, ...accept.map(idOf)].filter((id) => id !== undefined);

/** Whether the id of an entry can be an earlier one of a finding. A short id shows nothing about its subject. */
export function mayBeFor(entry: Bounds, finding: AcceptedFinding): boolean {
  const id = idOf(entry);
  return id !== undefined && currentIds(finding).some((current) => hasShortId(entry) || hasSameSubject(id, current));
}

/** Guards against a report that was made before the file was edited. Only its reason ties an entry with a short id to a finding. */
export const wasGivenFor = (entry: Bounds & { readonly reason?: string }, finding: AcceptedFinding): boolean =>
  mayBeFor(entry, finding) && (!hasShortId(entry) || entry.reason === finding.entry.reason);
