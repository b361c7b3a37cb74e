import type { Finding } from '../../../model/finding.js';
import { type Place, token } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import { didYouMean } from '../../../source/nearest.js';
import type { Parsed } from '../../read/fragment.js';
import { unusedInput } from '../../read/explain/problem.js';
import { isSnapshot } from '../../read/kubectl/snapshot.js';
import { isNative } from '../../read/native/kind.js';

const DAY = 86_400_000;

/** Both are dates such as `2026-11-24`. NaN if one is not. */
export const daysBetween = (day: string, today: string): number => Math.round((Date.parse(today) - Date.parse(day)) / DAY);

/** The passing of time alone fails no pipeline. */
export const ONLY_OLD = { severity: 'info', irrelevant: 'old data is used as it is' } as const;

/**
 * Checks the age of snapshots and of `provenance` entries. Data older than `after` days gets an info, unless `after` is 0. An entry that
 * matches no field or has an invalid or future date gets a warning, since its author expects it to be checked. `today` is a date such as
 * `2026-11-24`.
 */
export function staleFacts({ file, documents }: Pick<Parsed, 'file' | 'documents'>, today: string, after: number): Finding[] {
  return documents.flatMap((document, index) => {
    if (isSnapshot(document)) return staleSnapshot(document.collectedAt, { file, pointer: `/${index}/collectedAt` }, today, after);
    if (!isNative(document, 'ClusterInventory')) return [];
    const { metadata, spec } = document as { metadata?: { name?: unknown }; spec?: { provenance?: unknown } | null };
    const entries = typeof spec?.provenance === 'object' && spec.provenance !== null ? Object.entries(spec.provenance) : [];
    return entries.flatMap(([pointer, entry]: [string, { observed?: unknown; source?: unknown } | null]): Finding[] => {
      const { observed, source } = entry ?? {};
      const at = `/${index}/spec/provenance/${token(pointer)}`;
      const cluster = typeof metadata?.name === 'string' && { cluster: metadata.name };
      const invalid = (message: string, place: Place): Finding => ({
        ...unusedInput('input/reference', place, message, 'invalid', { irrelevant: 'provenance does not change a fact' }),
        ...cluster,
      });
      const mismatch = unmatchedPointerReason(pointer, spec as Readonly<Record<string, unknown>>);
      const pointerProblems = mismatch === undefined ? [] : [invalid(mismatch, { file, pointer: at, key: true })];
      if (typeof observed !== 'string') return pointerProblems;
      const date = observed.slice(0, 10);
      const day = /^\d{4}-\d{2}-\d{2}/.test(observed) ? Date.parse(`${date}T00:00:00Z`) : Number.NaN;
      const days = Math.round((Date.parse(`${today}T00:00:00Z`) - day) / DAY);
      const datePlace = { file, pointer: `${at}/observed` };
      if (Number.isNaN(days))
        return [...pointerProblems, invalid(`"${observed}" is not a date such as ${today}: the age of ${pointer} is unknown`, datePlace)];
      if (days < 0) return [...pointerProblems, invalid(`${pointer} was observed on ${date}, which is after today, ${today}`, datePlace)];
      if (after === 0 || days <= after) return pointerProblems;
      const by = typeof source === 'string' ? ` (${source})` : '';
      const text = `${pointer} was observed ${days} days ago, on ${date}${by}: it may have changed since`;
      const message = identified(text, 'stale-fact', pointer, days, date, by);
      return [...pointerProblems, { ...unusedInput('input/stale', datePlace, message, 'verify it again', ONLY_OLD), ...cluster }];
    });
  });
}

function staleSnapshot(collectedAt: unknown, place: Place, today: string, after: number): Finding[] {
  const day = String(collectedAt).slice(0, 10);
  const days = daysBetween(day, today);
  if (after === 0 || Number.isNaN(days) || days <= after) return [];
  const message = identified(
    `the snapshot was collected ${days} days ago, on ${day}: the cluster may have changed since`,
    'stale-snapshot',
    days,
    day,
  );
  return [unusedInput('input/stale', place, message, 'run premortem collect again', ONLY_OLD)];
}

/**
 * Why a `provenance` pointer matches no field. Undefined if it does, or if the field may come from a dump. List items are addressed by
 * index or name.
 */
function unmatchedPointerReason(pointer: string, spec: Readonly<Record<string, unknown>>): string | undefined {
  const [head, ...tokens] = pointer.split('/').map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
  if (head !== '') return `"${pointer}" matches no field: a pointer begins with a slash, as in /${Object.keys(spec)[0] ?? 'nodes'}`;
  let current: unknown = spec;
  for (const part of tokens) {
    if (Array.isArray(current)) {
      const items: readonly unknown[] = current;
      current = items[Number(part)] ?? items.find((item) => hasName(item, part));
      if (current === undefined) return `${pointer} matches no field of this inventory: there is no "${part}"`;
    } else {
      const known: Readonly<Record<string, unknown>> = typeof current === 'object' && current !== null ? { ...current } : {};
      if (!Object.hasOwn(known, part)) {
        const suggestion = didYouMean(part, Object.keys(known));
        return suggestion === '' ? undefined : `${pointer} matches no field of this inventory${suggestion}`;
      }
      current = known[part];
    }
  }
  return undefined;
}

/** Whether an inventory list item is named `part`, or is a node group (`worker`) to which a node of that name (`worker-2`) belongs. */
function hasName(item: unknown, part: string): boolean {
  const { name, count } = (item ?? {}) as { readonly name?: unknown; readonly count?: unknown };
  return name === part || (typeof name === 'string' && count !== undefined && part.startsWith(`${name}-`));
}
