import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Finding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import type { Parsed } from '../../input/read/fragment.js';
import { isObservation } from '../../input/read/native/kind.js';
import { usesSiblingFiles } from '../../input/load/inventory-files.js';
import { looksLikeInput, isRecognized } from '../../input/load/documents.js';
import { parseInput, invalidInput } from '../../input/read/parse.js';
import {
  type Candidate,
  containsInputs,
  canonicalPath,
  isSkippedName,
  isInputName,
  readTextFile,
  normalizePath,
  walk,
  type WalkResult,
} from './files.js';
import { trackedIgnoredFiles } from '../changes/git.js';
import { isUnrecognized, firstProblemPosition } from './unrecognized.js';
import { readLargeDump } from './large-dump/read.js';
import { fileProblem } from './file-problem.js';
import type { Configuration, Settings } from '../../engine/policy/settings.js';
import { removedInventories } from './inventories.js';
import type { Progress } from '../../model/progress.js';
import { isLfsPointer, UNFETCHED } from '../../source/open.js';
import { folderOfRules, isBesideRule, isRuleFile, unconfiguredRulesFinding } from './unconfigured-rules.js';
import { configuredPlans, loadRunbook, readerFor } from './runbooks.js';
import type { FoundRunbooks } from './found-runbooks.js';
import { isZip, unsupportedFormat, withSupportedFormats } from './unsupported.js';
import { readWorkbook, withSheets } from './workbooks.js';
import { isWorkbookName } from '../../source/sheets.js';
import { withoutInput } from '../../input/load/discovered-inputs.js';

/** How a command reads its files. */
export interface InputFilter {
  /** Keeps the manifests of a GitOps repository apart from observed facts. */
  readonly skips?: (file: string) => boolean;
  /** Cached versions, for a command that discovers its inputs several times. */
  readonly parse?: typeof parseInput | undefined;
  readonly walk?: typeof walk;
  /** Finds the runbooks among the files of a folder that an argument names. Without it, only named runbooks are read. */
  readonly findRunbooks?: (folder: string, files: readonly string[], config: Configuration, hasHidden: boolean) => FoundRunbooks;
  /** The paths hold something else to check, so a folder without plans or facts is no error. */
  readonly mayBeEmpty?: boolean;
}

export type Loader = ReturnType<typeof createLoader>;

/** Reads and parses the files below the paths given to `take`, collecting the results. */
export function createLoader(configuration: Configuration, progress: Progress, before?: (file: string) => Settings, filter?: InputFilter) {
  const known = new Map<string, Parsed | undefined>();
  const parsed: Parsed[] = [];
  const problems: Finding[] = [];
  const unrecognized: Parsed[] = [];
  const gitIgnored = new Set<string>();
  /** Unreadable files that were already reported. */
  const unread = new Set<string>();
  /** Findings about rules that no configuration enables, by folder. */
  const unconfigured = new Map<string, Finding>();
  /** By folder: the files that may be runbooks, and the finding if it has no other input. */
  const folders = new Map<
    string,
    { readonly files: readonly string[]; readonly hasHidden: boolean; readonly whenEmpty: Finding | undefined }
  >();

  const canonicalFolders = new Map<string, string>();
  const canonicalFolder = (folder: string): string => canonicalFolders.getOrInsertComputed(folder, () => canonicalPath(folder));

  /** Walks a path, and adds the files that git tracks although it would ignore them. */
  function scan(path: string): WalkResult {
    progress.stage(`scanning ${path}`);
    const found = (filter?.walk ?? walk)(path);
    if (found.ignored.length === 0) return found;
    const names = trackedIgnoredFiles(path).filter((name) => isInputName(basename(name)) && !name.split('/').some(isSkippedName));
    const tracked = new Set(names.map((name) => normalizePath(join(path, name))));
    const added = [...tracked].filter((file) => existsSync(file)).map((file) => ({ file, asked: false }));
    return { ...found, candidates: [...found.candidates, ...added], ignored: found.ignored.filter((one) => !tracked.has(one)) };
  }

  /** The possible inputs below a folder. None is read. */
  const list = (folder: string): string[] => scan(folder).candidates.flatMap(({ file }) => (filter?.skips?.(file) ? [] : file));

  /** Loads one file of `list`. The result may have no supported content. */
  const openFacts = (file: string): Parsed | undefined =>
    open({ file, asked: false }, undefined, true) ?? unrecognized.find((one) => one.file === file);

  /** Loads the inputs below a path and returns their names. Each file is read once, however many paths lead to it. */
  const take = (path: string, place?: Place, factsOnly = false): string[] => {
    const { candidates, unreadable, ignored, folder, configs = [], scripts = [], hasHidden = false } = scan(path);
    for (const one of ignored) if (!one.endsWith('/') || containsInputs(one)) gitIgnored.add(one);
    for (const { file, why } of unreadable) {
      // A folder is walked again for each plan that uses its sibling files.
      if (place === undefined && unread.has(file)) continue;
      unread.add(file);
      problems.push(fileProblem(file, cannotRead(file, why), place));
    }
    const wanted = candidates.filter(({ file, asked }) => (asked && place !== undefined) || !filter?.skips?.(file));
    const mayBeEmpty = place === undefined ? filter?.mayBeEmpty : wanted.length < candidates.length;
    const taken = wanted.flatMap((candidate) => open(candidate, place, factsOnly)?.file ?? []);
    if (folder && !factsOnly && !place)
      for (const plan of configuredPlans(path, configs, configuration)) taken.push(...take(plan.path, plan.place));
    if (!folder || factsOnly) return taken;
    const isEmpty = !mayBeEmpty && taken.length === 0 && unreadable.length === 0;
    const whenEmpty = isEmpty ? fileProblem(normalizePath(path), withoutInput(normalizePath(path)), place) : undefined;
    if (place === undefined) folders.set(path, { files: [...scripts, ...candidates.map(({ file }) => file)], hasHidden, whenEmpty });
    else if (whenEmpty) problems.push(whenEmpty);
    return taken;
  };
  const open = ({ file, asked }: Candidate, place?: Place, factsOnly = false): Parsed | undefined => {
    const id = canonicalPath(file);
    // A file that was skipped in its folder is still read if an argument names it.
    if (known.has(id) && (known.get(id) || !asked || place)) return known.get(id);
    if (!asked && isBesideRule(file)) {
      const settings = configuration.of(file);
      const applied = settings.cases.some((folder) => id.startsWith(`${canonicalFolder(folder)}/`));
      if (!applied && isRuleFile(file) && basename(file) === 'rule.yaml')
        unconfigured.set(folderOfRules(file), unconfiguredRulesFinding(file, settings.file));
      if (applied || isRuleFile(file)) return undefined;
    }
    progress.stage(`reading ${file}`);
    const workbook = asked && isWorkbookName(file) ? readWorkbook(file) : undefined;
    const large = workbook ? undefined : readLargeDump(file, progress);
    const streamed = large && 'source' in large ? large : undefined;
    const unreadable = [workbook, large].find((one) => one !== undefined && 'why' in one);
    const found = unreadable ?? (workbook && 'text' in workbook ? workbook.text : (streamed?.source.text ?? readTextFile(file)));
    const content = asked && typeof found === 'string' && isLfsPointer(found) ? { file, why: UNFETCHED } : found;
    let result: Parsed | undefined;
    const text = typeof content === 'string' ? content : content.undecodable?.text;
    const runbook = factsOnly || streamed || isZip(text ?? '') ? undefined : loadRunbook(file, content, asked && !place, configuration);
    const isUndecodableRunbook = typeof content !== 'string' && text !== undefined && isRunbookText(file, text);
    const unsupported =
      asked && !runbook && !isUndecodableRunbook && !streamed && text !== undefined ? unsupportedFormat(file, text) : undefined;
    if (runbook) result = workbook && 'sheets' in workbook ? withSheets(runbook, workbook) : runbook;
    else if (unsupported && !isRecognized(parseInput({ file, text: text! })))
      problems.push(fileProblem(file, cannotRead(file, unsupported), place));
    else if (typeof content !== 'string' && content.undecodable) {
      const whole = parseInput({ file, text: content.undecodable.text });
      const broken = invalidInput(whole, content.undecodable.at, content.undecodable.message);
      if (place && asked && isUnrecognized(whole) && !looksLikeInput(broken)) refuse(file, place, content.why);
      else if (asked || isRecognized(whole) || looksLikeInput(broken)) result = broken;
      else unrecognized.push(broken);
    } else if (typeof content !== 'string') problems.push(fileProblem(file, cannotRead(file, content.why), place));
    else {
      result = streamed ?? (filter?.parse ?? parseInput)({ file, text: content });
      const settings = configuration.of(file);
      if (factsOnly) result = { ...result, factsOnly: true };
      const configured = factsOnly || !usesSiblingFiles(result) ? undefined : settings.inventory;
      if (configured)
        result = { ...result, inventory: [...configured.map(({ value }) => value), ...removedInventories(before?.(file), settings)] };
      if (isUnrecognized(result) && !streamed?.problems.length && (!asked || place)) {
        if (place && asked) refuse(file, place, `nothing that premortem reads${firstProblemPosition(result, result.problems)}`);
        else if (!isObservation(result)) unrecognized.push(result);
        result = undefined;
      } else if (result.problems.length > 0 && isUnrecognized(result)) result = withSupportedFormats(result);
    }
    known.set(id, result);
    if (result) parsed.push(result);
    return result;
  };

  /** Reports a reference to an unsupported file without revealing its content. */
  const refuse = (file: string, place: Place, why: string) => {
    problems.push(fileProblem(place.file, identified(`${file} cannot be used here: ${why}`, 'unusable-file', file, why), place));
  };

  /** Takes a runbook that was found in a folder, in place of whatever its file was read as. */
  const addRunbook = (runbook: Parsed): void => {
    const id = canonicalPath(runbook.file);
    const index = parsed.indexOf(known.get(id)!);
    if (index < 0) parsed.push(runbook);
    else parsed[index] = runbook;
    known.set(id, runbook);
  };

  const isComparison = filter?.skips !== undefined;
  return { take, list, openFacts, addRunbook, isComparison, folders, known, parsed, problems, unrecognized, gitIgnored, unconfigured };
}

const isRunbookText = (file: string, text: string): boolean => !isZip(text) && readerFor({ file, text }) !== undefined;

function cannotRead(file: string, why: string): string {
  return `cannot read ${file}: ${why}`;
}
