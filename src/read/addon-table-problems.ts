import type { AddonReleaseRow, AddonSupportSpec } from '../generated/documents.js';
import { compareVersions, parseVersion } from '../kubernetes/versions.js';

type Field = Exclude<keyof AddonReleaseRow, 'partial'>;

/** Pairs of fields of which the second may not be lower than the first. */
const ORDERED: readonly (readonly [Field, Field])[] = [
  ['from', 'to'],
  ['minKubernetes', 'maxKubernetes'],
  ['minKubernetes', 'checkedUpTo'],
  ['checkedFrom', 'checkedUpTo'],
  ['checkedFrom', 'maxKubernetes'],
  ['checkedUpTo', 'maxKubernetes'],
  ['maxKubernetes', 'failsAfter'],
];

const isMinorBefore = (a: string | undefined, b: string | undefined): boolean =>
  a !== undefined && b !== undefined && compareVersions({ ...parseVersion(a)!, patch: 0 }, { ...parseVersion(b)!, patch: 0 }) < 0;

/** The faults of an AddonSupport table that its schema cannot express, with pointers below `spec`. */
export function addonTableProblems({ releases = [], ...table }: AddonSupportSpec): { pointer: string; message: string }[] {
  if (releases.length === 0 && !table.sameMinorSince && !table.retired)
    return [{ pointer: '', message: 'the table says nothing: it needs releases, sameMinorSince or retired' }];
  return releases.flatMap((row, index) => {
    const at = (field: Field, message: string) => ({ pointer: `/releases/${index}/${field}`, message });
    const previous = releases[index - 1];
    const problems = ORDERED.filter(([low, high]) => isMinorBefore(row[high], row[low])).map(([low, high]) =>
      at(high, `${high} ${row[high]} is lower than ${low} ${row[low]}`),
    );
    if (previous && (compareVersions(parseVersion(row.from)!, parseVersion(previous.from)!) <= 0 || isMinorBefore(row.from, previous.to)))
      problems.push(at('from', `${row.from} must come after the releases of the previous row`));
    if (!row.maxKubernetes && !row.checkedUpTo && !table.newestKubernetes)
      problems.push(at('from', 'the range has no end: set maxKubernetes or checkedUpTo, or newestKubernetes for the table'));
    if (row.failure && !row.maxKubernetes) problems.push(at('failure', 'failure needs maxKubernetes, the last version that works'));
    return problems;
  });
}
