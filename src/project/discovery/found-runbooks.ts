/** Finds the runbooks that take nodes down, in the folders for which no configuration has `plans`. */
import { basename, relative, sep } from 'node:path';
import { assumeCluster, firstTrial } from '../../input/load/assumed/assume.js';
import { seemsToTakeNodesDown } from './other-runbooks.js';
import { hintsAtNodeDowntime, takesNodesDown } from '../../input/load/assumed/node-downtime.js';
import type { Runbook } from '../../input/runbooks/open.js';
import { isTemplate } from '../../input/runbooks/templates/tags.js';
import { runbookTooLarge } from '../../source/limits.js';
import { isTerraformJson } from '../../source/terraform.js';
import { type Finding, NOT_LINTED } from '../../model/finding.js';
import { identified } from '../../model/wording.js';
import { isHiddenIn } from './files.js';
import { fileNote } from './file-problem.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { loadRunbook, readerFor } from './runbooks.js';
import { isTestFolder } from './cluster-files.js';
import { mayChangeCluster, mentionsCluster } from '../../input/load/assumed/relevance.js';
import type { Trial } from '../../input/load/assumed/trial.js';

export interface Candidate {
  readonly file: string;
  readonly text: string;
}

export interface FoundPlan extends Candidate {
  readonly included: Runbook['included'];
  readonly isValid: boolean;
}

export interface FoundRunbooks {
  /** The scripts and playbooks. */
  readonly plans: readonly FoundPlan[];
  /** Those that are linted only on request: other formats and languages, test data, and what changes a cluster but takes no node down. */
  readonly others: readonly string[];
}

export const NO_RUNBOOKS: FoundRunbooks = { plans: [], others: [] };

/** The files below a folder that may be runbooks. `read` gives undefined for one that is no text. */
export interface Scan {
  readonly folder: string;
  readonly files: readonly string[];
  readonly read: (file: string) => string | undefined;
  /** Whether the configuration of a file says which runbooks are plans. */
  readonly listsPlans: (file: string) => boolean;
  /** Limits `others`, each of which may cost a reading. */
  readonly isWanted?: (file: string) => boolean;
}

export const isTestData = (folder: string, file: string): boolean =>
  relative(folder, file)
    .split(sep)
    .slice(0, -1)
    .some((name, depth) => isTestFolder(name, depth));

/** The hinted files, and the scripts that name one of those, however indirectly. */
export function withCallers(hinted: readonly Candidate[], scripts: readonly Candidate[]): Set<Candidate> {
  const reached = new Set(hinted);
  for (const { file } of reached) {
    const name = basename(file);
    for (const script of scripts) if (!reached.has(script) && script.text.includes(name)) reached.add(script);
  }
  return reached;
}

/** Undefined for a file that no reader takes. */
function trialOf({ file, text }: Candidate, config: Configuration): Trial | undefined {
  const parsed = loadRunbook(file, text, true, config);
  if (!parsed?.runbook) return undefined;
  const first = firstTrial(parsed, parsed.runbook);
  // The work on hosts that the first cluster lacks may have been left out.
  const isDecided = takesNodesDown(first) || (first.listed === undefined && first.uses.every(({ isKnown }) => isKnown));
  return isDecided ? first : assumeCluster(parsed, parsed.runbook).trial;
}

/** The usual ways to reach other hosts. The project's own list. */
const REMOTE = /\b(?:p?ssh|pdsh|clush|ansible|salt|oc)\b/;

export const candidatesOf = ({ files, read }: Pick<Scan, 'files' | 'read'>): Candidate[] =>
  files.flatMap((file) => {
    const text = read(file);
    return text === undefined ? [] : { file, text };
  });

export function findRunbooks(scan: Scan, config: Configuration): FoundRunbooks {
  const { folder, listsPlans, isWanted = () => true } = scan;
  const all = candidatesOf(scan);
  const hinted = new Set(all.filter(({ text }) => hintsAtNodeDowntime(text) || isTerraformJson(text)));
  const formats = new Map(all.map((one) => [one, runbookTooLarge(one.text) === undefined ? readerFor(one)?.format : undefined]));
  const usable = all.filter(({ file }) => !isTestData(folder, file) && !isTemplate(file));
  const scripts = usable.filter((candidate) => formats.get(candidate) === 'shell');
  const reached = withCallers([...hinted], scripts);
  // A playbook reaches its roles without naming their files.
  const entries = usable.filter((one) => formats.get(one) === 'ansible' || (reached.has(one) && formats.get(one) === 'shell'));
  const trials = new Map<Candidate, Trial | undefined>();
  const tried = (candidate: Candidate): Trial | undefined => trials.getOrInsertComputed(candidate, () => trialOf(candidate, config));
  const plans = entries.flatMap((candidate): FoundPlan[] => {
    const trial = listsPlans(candidate.file) ? undefined : tried(candidate);
    return trial && takesNodesDown(trial) ? [{ ...candidate, included: trial.included, isValid: trial.isRead }] : [];
  });

  function changesCluster(candidate: Candidate): boolean {
    const { text } = candidate;
    const format = formats.get(candidate);
    const isHinted = reached.has(candidate) || mentionsCluster(text) || REMOTE.test(text);
    const trial = format === 'ansible' || (format === 'shell' && isHinted) ? tried(candidate) : undefined;
    return trial !== undefined && mayChangeCluster(trial);
  }

  // A plan in a hidden folder is not linted in every run, so it stands for no file outside such folders.
  const includes = (plan: FoundPlan, file: string): boolean =>
    plan.file !== file && plan.included.has(file) && (!isHiddenIn(folder, plan.file) || isHiddenIn(folder, file));
  const isCalled = (plan: FoundPlan): boolean => plans.some((other) => includes(other, plan.file) && !includes(plan, other.file));
  const isCovered = (file: string): boolean => plans.some((plan) => plan.file === file || includes(plan, file));
  const others = all
    .filter(({ file }) => isWanted(file) && !isCovered(file))
    .filter((one) => !listsPlans(one.file) && ((hinted.has(one) && seemsToTakeNodesDown(one)) || changesCluster(one)));
  return { plans: plans.filter((plan) => !isCalled(plan)), others: others.map(({ file }) => file) };
}

export function notLintedNote(file: string): Finding {
  const text = `${file} may change a cluster, and was not linted: name it on the command line, or under plans in premortem.yaml`;
  return fileNote(NOT_LINTED, { file, pointer: '' }, identified(text, 'runbooks/not-linted', file), 'it is no plan of this run');
}
