/** The repair of each mistake as lines in the language of its plan. */
import type { Change } from '../../advice/repair/change.js';
import type { DiffLine } from '../../advice/repair/diff.js';
import { editable } from '../../advice/repair/effect.js';
import { planChange } from '../../advice/repair/plan-edits.js';
import { isAtDrainModule } from '../../advice/repair/runbook/ansible.js';
import { inModuleTerms } from '../../advice/repair/runbook/drain-module.js';
import { identityText } from '../../model/wording.js';
import { hasDiffs, suggest } from '../../advice/repair/runbook/suggestions.js';
import { newTermsOf } from '../../advice/repair/runbook/vocabulary/new-terms.js';
import { namesInventedObject } from '../../model/assumed-cluster.js';
import { firstOf } from '../../model/list.js';
import type { Checked } from '../../engine/judge/checked.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Finding } from '../../model/finding.js';
import { IN_FILE, type Mistake, type Repair, type RunbookEdit, type ShownEdit } from '../../model/mistake.js';
import { isExcerpt, type Plan } from '../../model/plan.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import type { Sources } from '../reporter.js';
import { shownDiff } from '../text/shown-diff.js';

type Simulated = Checked['simulated'][number];

/** The number that a line of a diff has in the old text. */
function oldLineOf(diff: readonly DiffLine[], index: number): number {
  const hunk = diff.findLastIndex(({ kind }, at) => kind === '@' && at < index && diff[at]!.text.startsWith('@@'));
  const first = Number(/-(\d+)/.exec(diff[hunk]!.text)![1]);
  return first + diff.slice(hunk, index).filter(({ kind }) => kind === ' ' || kind === '-').length;
}

/** The changed lines, with the one line that lies between two of them, or else precedes them. An edit by hand needs their numbers. */
function shownChange(change: Change, sources: Sources, isOwnFile: boolean, isNumbered = false): ShownEdit {
  const diff = shownDiff(change, sources).filter(({ kind }) => kind !== 'file');
  const isChanged = (index: number): boolean => diff[index]?.kind === '+' || diff[index]?.kind === '-';
  const isShown = (index: number): boolean => isChanged(index) || (diff[index]!.kind === ' ' && diff[index + 1]?.kind === '+');
  const shown = [...diff.keys()].filter(isShown);
  function headingAt(index: number, position: number): string[] {
    if (shown[position - 1] === index - 1) return [];
    if (isNumbered) return [`# line ${oldLineOf(diff, index)}`];
    return position > 0 ? ['  ...'] : [];
  }
  const lines = shown.flatMap((index, position) => [
    ...headingAt(index, position),
    `${diff[index]!.kind} ${diff[index]!.text.replace(/\r$/, '')}`.trimEnd(),
  ]);
  return { ...(!isOwnFile && { instruction: IN_FILE + change.file }), lines };
}

/** A report does not wrap the line that names them. */
const MAX_TERMS = 2;

/** An edit that `fix` does not write, with what the reader has to check. Lines with an invented name are not safe to paste. */
export function shownSuggestion({ changes, newTerms }: RunbookEdit, sources: Sources, ownFile: string, most = MAX_TERMS): ShownEdit[] {
  if (newTerms.length === 0 || newTerms.some(namesInventedObject)) return [];
  const reason = `only a suggestion, because the runbook does not use ${firstOf(newTerms, most)}`;
  return changes.map((change) => {
    const { instruction, lines } = shownChange(change, sources, change.file === ownFile, true);
    return { instruction: instruction === undefined ? reason : `${reason}; ${instruction}`, lines };
  });
}

const isEditable = (parsed: Parsed | undefined, { plan }: Simulated): parsed is Parsed =>
  parsed !== undefined && isUserFile(parsed.file) && !isExcerpt(plan);

const parsedPlan = ({ plan }: Simulated, files: readonly Parsed[]): Parsed | undefined => files.find(({ file }) => file === plan.at.file);

/** The edits that turn a runbook into another plan. A part of a diff is not safe to apply, so there are all or none. */
export function runbookChanges(pair: Simulated, wanted: Plan, { sources }: Checked, files: readonly Parsed[]): readonly Change[] {
  const parsed = parsedPlan(pair, files);
  if (!isEditable(parsed, pair) || !parsed.runbook) return [];
  const { reader, aliases } = parsed.runbook;
  const { changes, instructions } = suggest(pair, wanted, sources, { format: reader.format, aliases }, true);
  return instructions.length > 0 || newTermsOf(pair, sources, reader.format)(changes).length > 0 ? [] : changes;
}

export function changesOf({ repaired, needsConsent, edit }: Repair, pair: Simulated, files: readonly Parsed[]): readonly Change[] {
  const parsed = parsedPlan(pair, files);
  if (needsConsent || !isEditable(parsed, pair)) return [];
  if (parsed.runbook) return edit?.newTerms.length === 0 ? edit.changes : [];
  const document = editable(parsed);
  const change = document && planChange(document, pair.plan, repaired);
  return change && !('trouble' in change) ? [change] : [];
}

/** A format that premortem cannot edit gets instructions with lines. A script or playbook without a verified edit gets words alone. */
function instructionsOf(repair: Repair, pair: Simulated, checked: Checked, parsed: Parsed | undefined): ShownEdit[] {
  if (repair.needsConsent || repair.option || !isEditable(parsed, pair) || !parsed.runbook) return [];
  const { reader, aliases } = parsed.runbook;
  if (hasDiffs(reader.format)) return [];
  const { instructions } = suggest(pair, repair.repaired, checked.sources, { format: reader.format, aliases }, false);
  if (instructions.every(({ lines }) => lines.length === 0)) return [];
  return instructions.map(({ text, lines }) => ({ instruction: text, lines: lines.map((one) => withoutSecrets(one)) }));
}

const pairOf = ({ plan, cluster }: Finding, { simulated }: Pick<Checked, 'simulated'>): Simulated | undefined =>
  simulated.find((one) => one.plan.name === (plan ?? one.plan.name) && one.inventory.name === (cluster ?? one.inventory.name));

function repairOf(finding: Finding, checked: Pick<Checked, 'simulated'>): { pair: Simulated; repair: Repair } | undefined {
  const pair = pairOf(finding, checked);
  const repair = pair?.repairs.find(({ mistake }) => mistake.key.replace(/\?$/, '') === finding.mistake?.key);
  return pair && repair && { pair, repair };
}

/** The repair of a mistake with the real text of its files. Never print it. */
export function repairChanges(finding: Finding, checked: Pick<Checked, 'simulated'>, files: readonly Parsed[]): readonly Change[] {
  const found = repairOf(finding, checked);
  return found ? changesOf(found.repair, found.pair, files) : [];
}

/** A place in words, such as `line 6`. Only another file than that of the plan is named. */
export function positionOf({ place }: Pick<Mistake, 'place'>, { plan }: Pick<Simulated, 'plan'>, sources: Sources): string {
  const { file, line } = sources.locate(place);
  return isExcerpt(plan) ? 'a command' : file === plan.at.file ? `line ${line}` : `${file}:${line}`;
}

function inTermsOfModule(finding: Finding, mistake: Mistake): Finding {
  const words = { fault: inModuleTerms(mistake.fault), repair: inModuleTerms(mistake.repair) };
  return { ...finding, identity: identityText(finding), message: inModuleTerms(finding.message), mistake: { ...mistake, ...words } };
}

/** Gives each mistake its position and its lines, and each question the position of the line that it asks about. */
export function withRepairLines(findings: readonly Finding[], checked: Checked, files: readonly Parsed[], sources: Sources): Finding[] {
  return findings.map((finding) => {
    const { mistake, evidence } = finding;
    const pair = mistake && pairOf(finding, checked);
    if (!mistake || !pair) return finding;
    if (mistake.isQuestion)
      return { ...finding, mistake: { ...mistake, position: positionOf({ ...mistake, place: evidence[0].place }, pair, sources) } };
    const repair = repairOf(finding, checked)?.repair;
    const parsed = parsedPlan(pair, files);
    const changes = repair ? changesOf(repair, pair, files) : [];
    const diffs = changes.map((change) => shownChange(change, sources, change.file === mistake.place.file));
    const suggested = repair?.edit ? shownSuggestion(repair.edit, sources, mistake.place.file) : [];
    const edits = repair && diffs.length === 0 ? [...suggested, ...instructionsOf(repair, pair, checked, parsed)] : diffs;
    const isVerified = mistake.isVerified && (diffs.length > 0 || !parsed?.runbook);
    const shown = { ...mistake, isVerified, position: positionOf(mistake, pair, sources), edits };
    return isAtDrainModule(mistake.place, checked.sources) ? inTermsOfModule(finding, shown) : { ...finding, mistake: shown };
  });
}
