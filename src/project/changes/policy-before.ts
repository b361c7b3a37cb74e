/** Reads from git what the base of a change accepted. */
import type { EarlierPolicy } from '../../engine/policy/project-policy.js';
import { loadBaseBaselines } from '../config/baselines.js';
import { relativeToCwd } from '../discovery/files.js';
import { type ChangeSet, readFileAtCommit } from './git.js';

export const policyBefore = (since: ChangeSet): EarlierPolicy => ({
  textOf({ file, source }) {
    const path = relativeToCwd(file);
    return since.files.includes(path) ? readFileAtCommit(since.base, since.was.get(path) ?? path) : source.text;
  },
  baselines: (now) => loadBaseBaselines(since, now),
});
