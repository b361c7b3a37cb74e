import type { Masker } from '../../model/masked.js';
import { cached } from '../../model/memoize.js';
import { COMMANDS_FILE, type Pair } from '../../model/plan.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { MaskedLines } from '../../engine/policy/masked-lines.js';
import type { Sources } from '../reporter.js';
import { lineOf, locator } from '../../source/location.js';
import { type Finder, findDirectSecrets, findSecrets } from '../../source/secrets/find.js';
import type { Source } from '../../source/source.js';
import { redactedLines } from './redact.js';
import { hasSubstitutions, maskerFor } from './secrets.js';
import { withIncludes } from '../../input/runbooks/open.js';
import { baseName } from '../../source/paths.js';
import type { Finding } from '../../model/finding.js';
import { escape } from '../../model/escape.js';
import { withoutEmbeddedFiles } from './embedded-files.js';

export interface MaskedSources extends Sources, Pick<MaskedLines, 'released'> {
  /** Masks the credentials of the run in any result. */
  readonly mask: Masker;
  /** A line with its embedded files, to which an acceptance is bound. Never print it. */
  readonly wholeLine?: Sources['line'];
}

/** The sources as reporters see them: places become lines and columns, and lines have no credentials. `pairs` are the plans that were read. */
export function reportSources(
  parsed: readonly Parsed[],
  sources: ReadonlyMap<string, Source>,
  configs: readonly Parsed[],
  pairs: readonly Pair[],
): MaskedSources {
  const all = [...withIncludes(parsed), ...configs];
  const files = new Map(all.map((one) => [one.file, one]));
  const locate = locator(new Map([...sources, ...configs.map(({ file, source }) => [file, source] as const)]));
  // The plan of `--run` has a folder only to get its cluster's configuration. Its text is the same for every cluster.
  const isCommands = (file: string): boolean => baseName(file) === COMMANDS_FILE;
  const commands = [...files.keys()].find(isCommands);
  function maskedBy(find: Finder): Pick<MaskedLines, 'line' | 'mask'> {
    const mask = maskerFor(parsed, pairs, find);
    const lines = new Map<string, (n: number) => string | undefined>();
    function line(name: string, n: number): string | undefined {
      const file = name === COMMANDS_FILE ? (commands ?? name) : name;
      const known = files.get(file);
      // A custom rule, which holds no credentials.
      if (!known) return sources.has(file) ? lineOf(sources.get(file)!, n) : undefined;
      const shown = cached(lines, file, () => redactedLines(known, find));
      return mask(shown(n));
    }
    return { line, mask };
  }
  const { line: wholeLine, mask } = maskedBy(findSecrets);
  const quotable = new Map<string, string | undefined>();
  return {
    mask,
    locate: (place) => (isCommands(place.file) ? { ...locate(place), file: COMMANDS_FILE } : locate(place)),
    wholeLine,
    released: hasSubstitutions(parsed) ? maskedBy(findDirectSecrets) : undefined,
    line: (file, n) =>
      cached(quotable, `${n} ${file}`, () => {
        const text = wholeLine(file, n);
        const { syntax, runbook } = files.get(file) ?? {};
        return text && !runbook && (syntax === 'json' || syntax === 'yaml') ? withoutEmbeddedFiles(text) : text;
      }),
  };
}

/** One line for each finding about the input, as compilers print them. */
export const problemLines = (findings: readonly Finding[], { locate, mask }: MaskedSources): string[] =>
  findings.map(({ severity, message, evidence }) => {
    const { file, line, column } = locate(evidence[0].place);
    return escape(`${file}:${line}:${column}: ${severity}: ${mask(message)}`);
  });
