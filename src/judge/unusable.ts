import { lastReadBefore, parseVersion } from '../kubernetes/versions.js';
import { NEWEST, type Program, TABLE_DATE } from '../kubernetes/versions/fix.js';
import { identified } from '../model/wording.js';
import { type Unknown, unusableFact } from './cel/value.js';

/** The result of a function whose argument cannot be parsed. */
export const invalid = (expected: 'version' | 'duration' | 'number', given: string): Unknown =>
  unusableFact(identified(`"${given}" is not a ${expected}`, 'invalid-argument', given, expected));

/** The result for a version that is newer than the bundled tables. */
export function beyondTable(program: Program, version: string): Unknown {
  const name = program === 'etcd' ? 'etcd' : 'Kubernetes';
  const newest = lastReadBefore(program, version);
  const { major, minor } = parseVersion(version)!;
  return unusableFact(
    newest
      ? identified(
          `${name} ${version} is newer than the latest known patch (${major}.${minor}.${newest.patch}, released ${newest.released})`,
          'unknown-patch-version',
          name,
          version,
          major,
          minor,
          newest.patch,
        )
      : identified(
          `${name} ${version} is newer than the tables of defects and removals (${NEWEST[program]}, as of ${TABLE_DATE})`,
          'unknown-minor-version',
          name,
          version,
        ),
    `read the release notes of ${name} ${version}, and check for a premortem update`,
  );
}
