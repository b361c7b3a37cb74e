import type { Finding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import type { Wording } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';

/** A finding about a file or folder that could not be used. */
export function fileProblem(file: string, message: Wording, at: Place = { file, pointer: '' }): Finding {
  return problem('input/file', at, message, '');
}
