/** The repair of each mistake as lines in the language of its plan. */
import type { Change } from '../../advice/repair/change.js';
import { editable } from '../../advice/repair/effect.js';
import { planChange } from '../../advice/repair/plan-edits.js';
import { suggest, suggestOption } from '../../advice/repair/runbook/suggestions.js';
import type { Checked } from '../../engine/judge/checked.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Finding } from '../../model/finding.js';
import type { Mistake, Repair, ShownEdit } from '../../model/mistake.js';
import { isExcerpt } from '../../model/plan.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import type { Sources } from '../reporter.js';
import { shownDiff } from '../text/shown-diff.js';

type Simulated = Checked['simulated'][number];

/** The changed lines, with the one line that lies between two of them, or else precedes them. */
function shownChange(change: Change, sources: Sources, isOwnFile: boolean): ShownEdit {
  const diff = shownDiff(change, sources).filter(({ kind }) => kind !== 'file');
  const isChanged = (index: number): boolean => diff[index]?.kind === '+' || diff[index]?.kind === '-';
  const isShown = (index: number): boolean => isChanged(index) || (diff[index]!.kind === ' ' && diff[index + 1]?.kind === '+');
  const shown = [...diff.keys()].filter(isShown);
  const lines = shown.flatMap((index, position) => [
    ...(position > 0 && shown[position - 1] !== index - 1 ? ['  ...'] : []),
    `${diff[index]!.kind} ${diff[index]!.text.replace(/\r$/, '')}`.trimEnd(),
  ]);
  return { ...(!isOwnFile && { instruction: `in ${change.file}` }), lines };
}

function editsOf(repair: Repair, pair: Simulated, parsed: Parsed | undefined, checked: Checked, sources: Sources): ShownEdit[] {
  const { repaired, option, mistake } = repair;
  if (repair.needsConsent || !parsed || !isUserFile(parsed.file) || isExcerpt(pair.plan)) return [];
  const shown = (changes: readonly Change[]): ShownEdit[] =>
    changes.map((change) => shownChange(change, sources, change.file === mistake.place.file));
  const { runbook } = parsed;
  if (!runbook) {
    const document = editable(parsed);
    const change = document && planChange(document, pair.plan, repaired);
    return change && !('trouble' in change) ? shown([change]) : [];
  }
  const { format } = runbook.reader;
  if (option) return shown(suggestOption(mistake.place, option, checked.sources, format));
  const { changes, instructions } = suggest(pair, repaired, checked.sources, { format, aliases: runbook.aliases }, true);
  // A part of a diff is not safe to paste.
  const whole =
    instructions.length > 0 && changes.length > 0
      ? suggest(pair, repaired, checked.sources, { format, aliases: runbook.aliases }, false)
      : { changes, instructions };
  const withLines = whole.instructions.some(({ lines }) => lines.length > 0) ? whole.instructions : [];
  return [
    ...shown(whole.changes),
    ...withLines.map(({ text, lines }) => ({ instruction: text, lines: lines.map((one) => withoutSecrets(one)) })),
  ];
}

function positionOf({ place }: Mistake, { plan }: Simulated, sources: Sources): string {
  const { file, line } = sources.locate(place);
  return isExcerpt(plan) ? 'a command' : file === plan.at.file ? `line ${line}` : `${file}:${line}`;
}

/** Gives each mistake its position and its lines, and each question the position of the line that it asks about. */
export function withRepairLines(findings: readonly Finding[], checked: Checked, files: readonly Parsed[], sources: Sources): Finding[] {
  return findings.map((finding) => {
    const { mistake, plan, cluster, evidence } = finding;
    const pair =
      mistake &&
      checked.simulated.find((one) => one.plan.name === (plan ?? one.plan.name) && one.inventory.name === (cluster ?? one.inventory.name));
    const repair = pair?.repairs.find((one) => one.mistake.key === mistake!.key);
    if (!mistake || !pair || !repair) return finding;
    if (mistake.isQuestion)
      return { ...finding, mistake: { ...mistake, position: positionOf({ ...mistake, place: evidence[0].place }, pair, sources) } };
    const edits = editsOf(
      repair,
      pair,
      files.find(({ file }) => file === pair.plan.at.file),
      checked,
      sources,
    );
    return { ...finding, mistake: { ...mistake, position: positionOf(mistake, pair, sources), edits } };
  });
}
