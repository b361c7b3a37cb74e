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
import { acceptedAt, currentIds, describeAccepted, idOf, mayBeFor, type Rewrite, wasGivenFor } from './rewrite.js';

interface PlacedEntry {
  readonly entry: Suppression | IgnoreDocument;
  readonly place: Place;
  readonly rewrite: (findings: readonly AcceptedFinding[]) => Outcome;
}

const EDITED = 'its reason or its position is not that in the report: undo that edit, or create the report again';

/** Rewrites each entry that has no current id yet. One that the report seems to show in another form is left to the user. */
function rewritesOf(entries: readonly PlacedEntry[], { source }: Parsed, all: readonly AcceptedFinding[]): Rewrite[] {
  const findingsOf = ({ entry, place }: PlacedEntry): AcceptedFinding[] =>
    acceptedAt(place, source, all).filter((finding) => idOf(entry) === undefined || wasGivenFor(entry, finding));
  const isCurrent = ({ entry }: PlacedEntry, finding: AcceptedFinding): boolean => currentIds(finding).includes(idOf(entry)!);
  const matched = new Set(entries.flatMap(findingsOf));
  const unmatched = all.filter((finding) => !matched.has(finding) && !entries.some((one) => isCurrent(one, finding)));
  return entries.flatMap((one) => {
    const { entry, place, rewrite } = one;
    const own = findingsOf(one);
    if (idOf(entry) === undefined || (own.length > 0 ? own : all).some((finding) => isCurrent(one, finding))) return [];
    const candidates = own.length > 0 ? own : unmatched.filter((finding) => mayBeFor(entry, finding));
    const findings = uniqueBy(candidates, (finding) => currentIds(finding).join());
    if (findings.length === 0) return [];
    return { place, accepts: findings.map(describeAccepted), outcome: own.length > 0 ? rewrite(findings) : editFailure(EDITED) };
  });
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
  const entries = [{ ignores: config.ignores, pointer: '/0' }, ...overrides].flatMap(({ ignores = [], pointer: part }) =>
    ignores.map((entry, index): PlacedEntry => {
      const pointer = `${part}/ignores/${index}`;
      return { entry, place: { file, pointer: `${pointer}/rule` }, rewrite: (findings) => entryEdits(document, pointer, entry, findings) };
    }),
  );
  return rewritesOf(entries, parsed, accepted);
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

export function migrateComments(parsed: Parsed, accepted: readonly AcceptedFinding[]): Rewrite[] {
  const entries = suppressionsOf(parsed).suppressions.map(
    (entry): PlacedEntry => ({ entry, place: entry.place, rewrite: (findings) => commentEdits(parsed, entry, findings) }),
  );
  return rewritesOf(entries, parsed, accepted);
}
