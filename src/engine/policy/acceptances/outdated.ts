/** Recognizes the entries that wait for `fix --migrate`. They accept nothing. The migration itself is in `project/migration/`. */
import type { AcceptedDocument } from '../../../generated/documents.js';
import type { Bounds } from '../../../model/concern.js';
import { type ReportedFinding, openConcerns } from '../../../model/finding.js';
import { OTHER_CONTENT } from '../concern-id.js';

export const OUTDATED_ENTRY = 'suppression/outdated';

export const MIGRATION = 'premortem fix --migrate';

export const OUTDATED = `it is older than premortem 0.10.0, and accepts nothing until you run ${MIGRATION}`;

export const MAYBE_OUTDATED = `if it is older than premortem 0.10.0, run ${MIGRATION}`;

/** Such an id covers only the first line of a step. */
export const hasShortId = ({ doubt }: Bounds): boolean => doubt?.length === 16;

/** A later id of an earlier release looks like that of other content. Only a `position` shows that an entry is current. */
export const mayBeOutdated = (entry: Bounds, lapses: readonly string[]): boolean =>
  lapses.includes(OTHER_CONTENT) && entry.position === undefined;

/** The fingerprint of a baseline entry covers neither the content of a doubt nor all targets of a harm. */
export function lacksConcerns(entry: AcceptedDocument, finding: ReportedFinding): boolean {
  if (entry.concerns) return false;
  const harmsTargets = finding.severity !== 'info' && openConcerns(finding).some(({ target }) => target !== undefined);
  return finding.doubtId !== undefined || harmsTargets;
}
