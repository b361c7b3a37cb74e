/** The tolerations of configuration files: those that have expired, and those from before a change. */
import type { Finding } from '../../model/finding.js';
import { uniqueBy } from '../../model/collections.js';
import { formatAllowance, type Toleration } from '../../model/toleration.js';
import { identified } from '../../model/wording.js';
import { readConfig } from '../../read/config.js';
import { problem } from '../../read/explain/problem.js';
import type { Parsed } from '../../read/fragment.js';
import { parseInput } from '../../read/parse.js';
import { allTolerationsIn } from '../../read/tolerations.js';
import { type ChangeSet, readFileAtCommit } from '../changes/git.js';
import { type Configuration, relativeToCwd, type Settings } from './settings.js';

export function expiredTolerations(all: readonly Settings[], today: string): Finding[] {
  const expired = all.flatMap(({ tolerations }) => tolerations.filter(({ until = today }) => until < today));
  return uniqueBy(expired, ({ place }) => JSON.stringify(place)).map((one) => {
    const { until, reason, place } = one;
    const message = identified(`${formatAllowance(one)} was tolerated until ${until}: ${reason}`, 'toleration/expired', reason);
    return problem('suppression/expired', place!, message, 'expired', 'warning');
  });
}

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
