/** Binds the entries of a baseline to today's concerns. */
import { setValue } from '../../advice/repair/mapping.js';
import { entryPlace } from '../../engine/policy/baseline.js';
import type { AcceptedDocument, BoundsDocument } from '../../generated/documents.js';
import type { Parsed } from '../../input/read/fragment.js';
import { definedFields } from '../../model/values.js';
import { readBaseline } from '../config/baselines.js';
import type { AcceptedFinding } from './earlier-report.js';
import { acceptedAt, currentIds, describeAccepted, idOf, type Rewrite } from './rewrite.js';

/** A baseline has no command and no scope, so it takes the id of the whole doubt. */
const concernsOf = (accepted: AcceptedFinding): BoundsDocument[] =>
  accepted.accept.map(({ doubt, finding, target, downtime, share, dataLoss, severity }) =>
    definedFields({ doubt: doubt && (accepted.doubt ?? doubt), finding, target, downtime, share, dataLoss, severity }),
  );

function isOutdated({ concerns }: AcceptedDocument, finding: AcceptedFinding): boolean {
  if (!concerns) return finding.accept.length > 0;
  return concerns.flatMap((concern) => idOf(concern) ?? []).some((id) => !currentIds(finding).includes(id));
}

export function migrateBaseline(parsed: Parsed, accepted: readonly AcceptedFinding[]): Rewrite[] {
  const { file, source } = parsed;
  const { findings: entries } = readBaseline(parsed);
  return entries.flatMap((entry, index) => {
    const place = entryPlace({ file, findings: entries }, index);
    const finding = acceptedAt(place, source, accepted).find(({ rule }) => rule === entry.rule);
    if (!finding || !isOutdated(entry, finding)) return [];
    const outcome = setValue({ source, syntax: 'json' }, `/0/findings/${index}`, ['concerns'], concernsOf(finding));
    return { place, accepts: [describeAccepted(finding)], outcome };
  });
}
