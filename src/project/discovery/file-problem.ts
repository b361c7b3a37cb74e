import type { Finding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import type { Wording } from '../../model/wording.js';
import { problem, unusedInput } from '../../input/read/explain/problem.js';
import { folderOf } from '../../source/paths.js';

/** A finding about a file or folder that could not be used. */
export function fileProblem(file: string, message: Wording, at: Place = { file, pointer: '' }): Finding {
  return problem('input/file', at, message, '');
}

/** A warning about a skipped file that may describe the cluster of its folder. */
export function skippedFile(file: string, message: Wording, remediation: string): Finding {
  return unusedInput('input/file', { file, pointer: '' }, message, '', {
    doubt: { paths: [folderOf(file)], through: 'disruption' },
    remediation,
  });
}

/** A note about a file that cannot change the result. */
export const fileNote = (rule: `input/${string}`, place: Place, message: Wording, irrelevant: string): Finding =>
  unusedInput(rule, place, message, '', { severity: 'info', irrelevant });
