import { parseVersion } from '../../kubernetes/versions.js';
import { dataDate, lastReadBefore, newestMinor, notesUpTo, type Program, PROGRAM_NAMES } from '../../kubernetes/versions/releases.js';
import type { VersionTables } from '../../kubernetes/versions/tables.js';
import { identified } from '../../model/wording.js';
import { type Unknown, unusableFact } from './cel/value.js';

/** The result of a function whose argument cannot be parsed. */
export const invalid = (expected: 'version' | 'duration' | 'number', given: string): Unknown =>
  unusableFact(identified(`"${given}" is not a ${expected}`, 'invalid-argument', given, expected));

/** The result for a version that is newer than the version tables. */
export function beyondTable(tables: VersionTables, program: Program, version: string): Unknown {
  const name = PROGRAM_NAMES[program];
  const newest = lastReadBefore(tables, program, version);
  const { major, minor } = parseVersion(version)!;
  return unusableFact(
    newest
      ? identified(
          `${name} ${version} is newer than the latest known patch (${major}.${minor}.${newest.patch}, released ${newest.patchReleased})`,
          'unknown-patch-version',
          name,
          version,
          major,
          minor,
          newest.patch,
        )
      : identified(
          `${name} ${version} is newer than the tables of defects and removals (${newestMinor(tables, program)}, as of ${dataDate(tables, program)})`,
          'unknown-minor-version',
          name,
          version,
        ),
    `read the release notes of ${name} ${version}, and check for a premortem update`,
    `newer ${newest ? 'patch' : 'minor'} of ${program}`,
  );
}

/** The result for a minor whose release notes the tables cover only up to a pre-release. */
export function partlyCovered(tables: VersionTables, program: Program, version: string): Unknown {
  const target = `${PROGRAM_NAMES[program]} ${version}`;
  return unusableFact(
    identified(`what ${target} removes after ${notesUpTo(tables, program, version)} is unknown`, 'versions/later-removals', target),
    `read the release notes of ${target}, and check for a premortem update`,
    `later removals of ${program}`,
  );
}

/** The result for a bare minor such as `1.34`, whose patch a provider chooses. */
export function patchNotSpecified(program: Program, version: string): Unknown {
  const target = `${PROGRAM_NAMES[program]} ${version}`;
  return unusableFact(
    identified(`the patch of ${target} is not specified, and some of its patches have known bugs`, 'versions/no-patch', target),
    'check which patch is installed, and prefer the newest',
    `no patch of ${program}`,
  );
}
