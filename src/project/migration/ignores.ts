/** Gives the entries of `ignores` and the ignore comments today's ids. Their other fields stay as they are. */
import { combineEdits, type Edit, editFailure, type Outcome } from '../../advice/repair/edit.js';
import { type Editable, setValue } from '../../advice/repair/mapping.js';
import { placeItem } from '../../advice/repair/sequence.js';
import { hasSameCommands } from '../../engine/policy/bounds.js';
import type { IgnoreDocument } from '../../generated/documents.js';
import { readConfig } from '../../input/read/config.js';
import type { Parsed } from '../../input/read/fragment.js';
import { suppressionsOf } from '../../input/read/suppressions.js';
import { uniqueBy } from '../../model/collections.js';
import type { Bounds } from '../../model/concern.js';
import type { Place } from '../../model/place.js';
import type { Suppression } from '../../model/suppression.js';
import type { AcceptedFinding } from './earlier-report.js';
import { acceptedAt, currentIds, describeAccepted, idOf, type Rewrite, wasGivenFor } from './rewrite.js';

/** The findings of an entry for which the file has no current id yet, each once. */
function outdatedFindings(
  entry: Suppression | IgnoreDocument,
  place: Place,
  { source }: Parsed,
  all: readonly AcceptedFinding[],
): AcceptedFinding[] {
  const own = acceptedAt(place, source, all).filter((finding) => wasGivenFor(entry, finding));
  const isCurrent = (finding: AcceptedFinding): boolean => currentIds(finding).includes(idOf(entry)!);
  return own.some(isCurrent) ? [] : uniqueBy(own, (finding) => currentIds(finding).join());
}

/** An entry keeps its own command, with the arguments that it has freed, if that still matches. */
function newFields(entry: IgnoreDocument, finding: AcceptedFinding): Bounds {
  const field = entry.doubt === undefined ? 'finding' : 'doubt';
  const printed = finding.accept.find((one) => one[field] !== undefined);
  const id = { [field]: printed?.[field] ?? finding.doubt };
  return printed?.command === undefined || hasSameCommands(entry, printed) ? id : { ...id, command: printed.command };
}

/** One old id can stand for several findings. Each further one gets a copy of the entry. */
function entryEdits(document: Editable, pointer: string, entry: IgnoreDocument, findings: readonly AcceptedFinding[]): Outcome {
  const outcomes = findings.map((finding, index) => {
    const fields = Object.entries(newFields(entry, finding));
    const outcome = combineEdits(fields.map(([key, value]) => setValue(document, pointer, [key], value)));
    return index === 0 || 'trouble' in outcome ? outcome : placeItem(document, pointer, 'after', { copyOf: pointer, edits: outcome.edits });
  });
  return combineEdits(outcomes);
}

export function migrateIgnores(parsed: Parsed, accepted: readonly AcceptedFinding[]): Rewrite[] {
  const { file, source, syntax } = parsed;
  const { config } = readConfig(parsed);
  const overrides = (config.overrides ?? []).map(({ ignores }, index) => ({ ignores, pointer: `/0/overrides/${index}` }));
  const document: Editable = { source, syntax: syntax === 'json' ? 'json' : 'yaml' };
  return [{ ignores: config.ignores, pointer: '/0' }, ...overrides].flatMap(({ ignores = [], pointer: part }) =>
    ignores.flatMap((entry, index) => {
      const pointer = `${part}/ignores/${index}`;
      const place = { file, pointer: `${pointer}/rule` };
      const findings = outdatedFindings(entry, place, parsed, accepted);
      if (findings.length === 0) return [];
      return { place, accepts: findings.map(describeAccepted), outcome: entryEdits(document, pointer, entry, findings) };
    }),
  );
}

/** A comment has no command, so it takes the id of the whole doubt. */
function commentEdits({ file, source }: Parsed, comment: Suppression, [finding, ...others]: readonly AcceptedFinding[]): Outcome {
  if (others.length > 0) return editFailure('a comment holds only one id: paste the entries that lint prints');
  const old = idOf(comment)!;
  const start = source.text.indexOf(old, source.locate(comment.place.pointer).start);
  const id = comment.doubt === undefined ? idOf(finding!.accept[0]!) : finding!.doubt;
  const edit: Edit = { file, start, end: start + old.length, text: id ?? old };
  return { edits: [edit] };
}

export const migrateComments = (parsed: Parsed, accepted: readonly AcceptedFinding[]): Rewrite[] =>
  suppressionsOf(parsed).suppressions.flatMap((comment) => {
    const findings = outdatedFindings(comment, comment.place, parsed, accepted);
    if (findings.length === 0) return [];
    return { place: comment.place, accepts: findings.map(describeAccepted), outcome: commentEdits(parsed, comment, findings) };
  });
