/** What a change adds to the tolerations and baselines of the configuration. */
import type { Toleration } from '../../model/toleration.js';
import { readConfig } from '../../input/read/config.js';
import type { Parsed } from '../../input/read/fragment.js';
import { parseInput } from '../../input/read/parse.js';
import { allTolerationsIn } from '../../input/read/tolerations.js';
import { type ChangeSet, readFileAtCommit } from '../changes/git.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { relativeToCwd } from '../discovery/files.js';
import type { Project } from '../../engine/policy/project-policy.js';
import { grownBaselines } from '../../engine/policy/baseline-growth.js';
import { grownTolerations } from '../../engine/policy/toleration-growth.js';
import { loadBaseBaselines } from './baselines.js';

/** An invalid configuration tolerates nothing. */
export const tolerationsOfFiles = (files: readonly Parsed[]): Toleration[] =>
  files.flatMap((parsed) => allTolerationsIn(readConfig(parsed).config, parsed.file));

/** The tolerations that the configurations of this run had before a change. */
export function tolerationsBefore({ base, files, was }: ChangeSet, config: Configuration): Toleration[] {
  const earlier = config.parsed().flatMap((parsed) => {
    const file = relativeToCwd(parsed.file);
    if (!files.includes(file)) return parsed;
    const text = readFileAtCommit(base, was.get(file) ?? file);
    return text === undefined ? [] : parseInput({ file: parsed.file, text });
  });
  return tolerationsOfFiles(earlier);
}

/** The findings about the baselines and tolerations that accept more than they did before a change. */
export const policyGrowthSince =
  (since: ChangeSet, config: Configuration): NonNullable<Project['policyGrowth']> =>
  (baselines) => [
    ...(baselines ? grownBaselines(loadBaseBaselines(since, baselines), [...baselines.by.values()]) : []),
    ...grownTolerations(tolerationsBefore(since, config), tolerationsOfFiles(config.parsed())),
  ];
