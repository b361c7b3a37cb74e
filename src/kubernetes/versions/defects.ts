import type { DefectRow } from '../../generated/documents.js';
import type { DefectId } from '../../generated/versions.js';
import { memoize } from '../../model/memoize.js';
import { defectStatus } from '../versions.js';
import type { Program } from './releases.js';
import { BUILT_IN_TABLES, type VersionTables } from './tables.js';

/** A defect and the versions that fix it. */
export interface Fix extends Readonly<DefectRow> {
  readonly program: Program;
  readonly confidence: NonNullable<DefectRow['confidence']>;
}

/** The defects by id. A later row replaces an earlier one. */
export const defectsOf = memoize(
  (tables: VersionTables): ReadonlyMap<string, Fix> =>
    new Map(
      tables
        .of('Defects')
        .flatMap(({ program, defects }) => defects.map((row) => [row.id, { program, confidence: 'high', ...row }] as const)),
    ),
);

/** The built-in defects, for code that models one of them. */
export const FIXES = Object.fromEntries(defectsOf(BUILT_IN_TABLES)) as Readonly<Record<DefectId, Fix>>;

/** Whether this kube-apiserver version can fail `/readyz` while it serves requests. */
export const readyzPanics = (version: string | undefined): boolean => defectStatus(FIXES.readyzPanics, version) === 'affected';
