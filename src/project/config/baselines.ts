import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Baseline } from '../../engine/policy/baseline.js';
import type { BaselineDocument } from '../../generated/documents.js';
import type { Finding } from '../../model/finding.js';
import { identified } from '../../model/wording.js';
import { mismatches } from '../../input/read/explain/mismatch.js';
import type { Parsed } from '../../input/read/fragment.js';
import { parseInput } from '../../input/read/parse.js';
import { readOwnFile, normalizePath, relativeToCwd } from '../discovery/files.js';
import { type ChangeSet, readFileAtCommit } from '../changes/git.js';
import { isSymlink, firstProblemPosition } from '../discovery/unrecognized.js';
import { fileProblem } from '../discovery/file-problem.js';
import type { Settings, Baselines } from '../../engine/policy/settings.js';

const NAME = 'premortem-baseline.json';

/** The path of the baseline for some settings, whether or not it exists. */
export const baselinePath = ({ baseline, file }: Settings): string =>
  baseline?.value ?? normalizePath(join(file === undefined ? '.' : dirname(file), NAME));

/** Reads a baseline. An invalid one accepts nothing. */
export function readBaseline(parsed: Parsed): { readonly findings: BaselineDocument['findings']; readonly problems: readonly Finding[] } {
  if (parsed.problems.length > 0) return { findings: [], problems: parsed.problems };
  const [document] = parsed.documents;
  const problems = mismatches('BaselineDocument', document, 0, parsed);
  return { findings: problems.length > 0 ? [] : (document as BaselineDocument).findings, problems };
}

export function loadBaselines(all: readonly Settings[]): Baselines {
  const by = new Map<string, Baseline>();
  const parsed: Parsed[] = [];
  const problems: Finding[] = [];
  for (const file of new Set(all.map(baselinePath))) {
    if (!existsSync(file)) continue;
    const content = readOwnFile(file);
    if (typeof content !== 'string') {
      problems.push(
        fileProblem(file, identified(`cannot read the baseline ${file}: ${content.why}`, 'unreadable-file', file, content.why)),
      );
      continue;
    }
    const one = parseInput({ file, text: content });
    const read = readBaseline(one);
    // A configuration can name any file, so the content of one that is not a baseline is never shown.
    if (read.problems.length > 0 && (isSymlink(file) || (basename(file) !== NAME && !/"fingerprint"|"findings"/.test(content)))) {
      const position = firstProblemPosition(one, read.problems);
      problems.push(fileProblem(file, identified(`${file} is not a valid baseline${position}`, 'invalid-baseline', file, position)));
      continue;
    }
    parsed.push(one);
    problems.push(...read.problems);
    by.set(file, { file, findings: read.findings });
  }
  return { by, pathOf: baselinePath, parsed, problems };
}

/** The baselines before a change, including deleted ones. An invalid one accepts nothing. */
export function loadBaseBaselines({ base, files, was }: ChangeSet, { by }: Baselines): Baseline[] {
  const here = [...by.keys()];
  const gone = files.filter((file) => basename(file) === NAME && !existsSync(file));
  return [...here, ...gone].flatMap((file) => {
    const content = readFileAtCommit(base, was.get(relativeToCwd(file)) ?? file);
    return content === undefined ? [] : [{ file, findings: readBaseline(parseInput({ file, text: content })).findings }];
  });
}
