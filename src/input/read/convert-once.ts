/** Discovery, pairing and the checks of fixes all ask for the facts of a document, which take long to convert for a dump. */
import { BUILT_IN_TABLES, type VersionTables } from '../../kubernetes/versions/tables.js';
import { memoize } from '../../model/memoize.js';
import { countRead } from '../../model/work-counters.js';
import type { Parsed, Reading } from './fragment.js';

/** What the facts of a document depend on, apart from its content and its position in the file. */
type Circumstances = Pick<Parsed, 'file' | 'ruleKinds' | 'versionTables'>;

const knownReadings = memoize((_tables: VersionTables) => memoize((_document: object) => new Map<string, Reading>()));

/** Calls `convert` the first time. All callers share the result for as long as the document lives, so none may change it. */
export function convertOnce(document: object, index: number, circumstances: Circumstances, convert: () => Reading): Reading {
  const { file, ruleKinds = [], versionTables = BUILT_IN_TABLES } = circumstances;
  return knownReadings(versionTables)(document).getOrInsertComputed(JSON.stringify([file, index, ruleKinds]), () => {
    countRead(file, 'converted');
    return convert();
  });
}
