/** Reads version tables, both the built-in ones at build time and the user's. */
import { VERSION_KINDS, type VersionTable } from '../../generated/versions.js';
import type { Finding } from '../../model/finding.js';
import { memoize } from '../../model/memoize.js';
import { recordOf } from '../../model/values.js';
import { didYouMean } from '../../source/nearest.js';
import { problem } from './explain/problem.js';
import type { Adapter, Parsed } from './fragment.js';
import { isNative } from './native/kind.js';
import { readDocument } from './native/normalize.js';
import { rowProblems } from './version-checks.js';

interface TablesRead {
  readonly tables: readonly VersionTable[];
  readonly problems: readonly Finding[];
}

/** An invalid table yields problems and no rows. */
function readVersionTable(written: unknown, index: number, parsed: Parsed): TablesRead {
  const report = (pointer: string, message: string): Finding =>
    problem('input/schema', { file: parsed.file, pointer: `/${index}${pointer}` }, message, 'invalid version table');
  const { kind: name } = recordOf(written);
  const kind = VERSION_KINDS.find((known) => known === name);
  if (kind === undefined) {
    const hint = typeof name === 'string' ? didYouMean(name, VERSION_KINDS) : '';
    const message = `this is not a version table: its kind must be one of ${VERSION_KINDS.join(', ')}${hint}`;
    return { tables: [], problems: [report(name === undefined ? '' : '/kind', message)] };
  }
  const { document, findings } = readDocument(`${kind}Document`, written, index, parsed);
  if (findings.length > 0) return { tables: [], problems: findings };
  const { spec } = document as VersionTable;
  const problems = rowProblems(kind, spec).map(({ pointer, message }) => report(`/spec${pointer}`, message));
  return { tables: problems.length > 0 ? [] : [{ kind, spec } as VersionTable], problems };
}

/** Reads a file that holds nothing but version tables. */
export function readVersionTables(parsed: Parsed): TablesRead {
  const read = parsed.documents.map((document, index) => readVersionTable(document, index, parsed));
  return { tables: read.flatMap(({ tables }) => tables), problems: [...parsed.problems, ...read.flatMap(({ problems }) => problems)] };
}

export const isVersionTable = (document: unknown): boolean => VERSION_KINDS.some((kind) => isNative(document, kind));

export const holdsVersionTables = ({ documents }: Parsed): boolean => documents.some(isVersionTable);

const knownTables = memoize((_: Parsed['documents']) => new Map<string, readonly VersionTable[]>());

/** The valid tables among the documents of an input. The adapter reports the others. */
export const validTablesIn = (parsed: Parsed): readonly VersionTable[] =>
  knownTables(parsed.documents).getOrInsertComputed(parsed.file, () =>
    parsed.documents.flatMap((document, index) => (isVersionTable(document) ? readVersionTable(document, index, parsed).tables : [])),
  );

/** Validates the user's tables. They hold no facts of a cluster. */
export const versionTables: Adapter = {
  accepts: isVersionTable,
  read(document, index, parsed) {
    const { problems } = readVersionTable(document, index, parsed);
    return { fragments: [], plans: [], problems, invalid: problems.length > 0 };
  },
};
