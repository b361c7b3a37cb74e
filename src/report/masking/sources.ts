import type { Masker } from '../../model/masked.js';
import { memoize } from '../../model/memoize.js';
import { COMMANDS_FILE, type Pair } from '../../model/plan.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { MaskedLines } from '../../engine/policy/masked-lines.js';
import type { Sources } from '../reporter.js';
import { lineOf, locator } from '../../source/location.js';
import type { Locate, Source } from '../../source/source.js';
import { redactedLines } from './redact.js';
import { type QuotedLine, quotedLines, withoutTellingColumns } from './quoted-lines.js';
import { maskersFor } from './secrets.js';
import { withIncludes } from '../../input/runbooks/open.js';
import { baseName } from '../../source/paths.js';
import type { Finding } from '../../model/finding.js';
import { escape } from '../../model/escape.js';
import { parseInput } from '../../input/read/parse.js';

export interface MaskedSources extends Sources {
  /** Masks the credentials of the run in any result. */
  readonly mask: Masker;
  /** The input to which an acceptance is bound. It has embedded files and the lengths of credentials, so never print it. */
  readonly blanked: MaskedLines;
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
  const locateInFile = locator(new Map([...sources, ...configs.map(({ file, source }) => [file, source] as const)]));
  // The plan of `--run` has a folder only to get its cluster's configuration. Its text is the same for every cluster.
  const isCommands = (file: string): boolean => baseName(file) === COMMANDS_FILE;
  const commands = [...files.keys()].find(isCommands);
  const fileNamed = (name: string): string => (name === COMMANDS_FILE ? (commands ?? name) : name);
  const locate: Locate = (place) => (isCommands(place.file) ? { ...locateInFile(place), file: COMMANDS_FILE } : locateInFile(place));
  // A custom rule holds no credentials.
  const lineOfRule = (file: string, n: number): string | undefined => (sources.has(file) ? lineOf(sources.get(file)!, n) : undefined);

  const { mask, blank } = maskersFor(parsed, pairs);
  const redactedLinesOf = memoize(redactedLines);
  function blankedLine(name: string, n: number): string | undefined {
    const known = files.get(fileNamed(name));
    return known ? blank(redactedLinesOf(known)(n)?.blanked) : lineOfRule(name, n);
  }
  const quotesOf = memoize((file: Parsed) => quotedLines(file, blank));
  function quoted(name: string, n: number): QuotedLine | undefined {
    const known = files.get(fileNamed(name));
    return known && quotesOf(known)(n);
  }
  return {
    mask,
    blanked: { locate, line: blankedLine, mask: blank },
    locate: (place) => withoutTellingColumns(locate(place), (n) => quoted(place.file, n)?.hidden ?? []),
    line: (file, n) => (files.has(fileNamed(file)) ? quoted(file, n)?.text : lineOfRule(file, n)),
    linesOfVersion(file, text) {
      const known = files.get(file);
      const lines = known && quotesOf(versionOf(known, text));
      return (n) => lines?.(n)?.text;
    },
  };
}

/** The same kind of file with another text. The credentials of a runbook are found in its text alone. */
function versionOf(known: Parsed, text: string): Parsed {
  const { file, source, syntax } = known;
  if (text === source.text) return known;
  return syntax === 'runbook' ? { ...known, source: { ...source, text }, documents: [] } : parseInput({ file, text });
}

/** One line for each finding about the input, as compilers print them. */
export const problemLines = (findings: readonly Finding[], { locate, mask }: MaskedSources): string[] =>
  findings.map(({ severity, message, evidence }) => {
    const { file, line, column } = locate(evidence[0].place);
    return escape(`${file}:${line}:${column}: ${severity}: ${mask(message)}`);
  });
