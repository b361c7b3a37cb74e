import { type ReportedFinding, missingFactNames } from '../../model/finding.js';
import type { Cause } from '../../report/findings/arrangement.js';
import { describeCause } from '../../report/sections/mistakes.js';
import { causeChain } from '../../report/findings/cause-chain.js';
import { planOf, readableText, stepName } from '../../report/findings/readable-names.js';
import { messageOf } from '../title.js';
import { fixesOf } from '../../report/findings/verified-fixes.js';
import { escape } from '../../model/escape.js';
import { shorten } from '../../report/text/escape.js';
import { type Line, line } from '../../report/text/paint.js';
import { plural } from '../../model/list.js';
import { hang, wrap } from '../../report/text/wrap.js';
import type { Item } from '../list.js';
import type { State } from '../state.js';
import type { Subject } from '../subject.js';
import { mistakeOf, outageOf, timelineOf } from './finding.js';
import { collectAdvice } from '../../report/sections/missing-facts.js';

interface Pane {
  readonly columns: number;
  readonly ellipsis: string;
}

/** The pane below the list: what the selected finding is, why it happens, and its best fix. Each fix always gets a row. */
export function detail(item: Item | undefined, subject: Subject, { size, look }: State, room: number): Line[] {
  if (!item) return [];
  const finding = subject.report.findings[item.index]!;
  const pane: Pane = { columns: Math.min(size.columns, 130), ellipsis: look.unicode ? '…' : '...' };
  const indented = (text: string) => wrap(text, pane.columns - 1).map((row) => ` ${row}`);
  if (item.missing) {
    const advice = collectAdvice(item.missing.flatMap(({ missing }) => missing ?? [])) ?? '';
    const texts = [`Some rules were not checked. ${advice}`, `They need: ${missingFactNames(item.missing).join('; ')}.`];
    return clip(texts.flatMap(indented), room, pane).map((row) => line(row));
  }
  const outage = outageOf(subject, finding);
  const causes = outage
    ? causeChain(outage, timelineOf(subject, finding)).map(({ text }) => readableText(planOf(finding, subject.report))(text))
    : [];
  const head = [
    ...clip(indented(messageOf(finding, subject.report)), Math.ceil(room / 3), pane).map((row) => line(row, 'bold')),
    ...clip(indented(`[${finding.rule}]  ${whereOf(finding, subject)}`), 2, pane).map((row) => line(row, 'dim')),
  ];
  const free = room - head.length;
  const mistake = outage ? undefined : mistakeOf(subject, item.index);
  if (mistake) return [...head, ...mistakeRows(mistake, free, pane).map((row) => line(row))];
  const about = aboutOf(finding, subject, pane.ellipsis).flatMap((text) => hang(' ', text, pane.columns, 3));
  const fixes = fixRows(finding, subject, pane);
  const fixRoom = causes.length > 0 ? Math.max(Math.floor(free / 4), Math.min(2 * fixes.length, Math.ceil(free / 2))) : free - about.length;
  const fix = fixes.flatMap((rows) => clip(rows, Math.max(1, Math.floor(fixRoom / fixes.length)), pane));
  const why = whyRows(causes, free - fix.length, pane);
  const context = clip(about, free - fix.length - why.length, pane);
  return [...head, ...[...context, ...why, ...fix].map((row) => line(row))];
}

/** The repair gets its rows first. */
function mistakeRows(mistake: Cause, room: number, pane: Pane): string[] {
  const { consequences, advice } = describeCause(mistake);
  const repair = clip(
    advice.flatMap((text) => hang(' ', escape(text), pane.columns, 6)),
    Math.ceil(room / 2),
    pane,
  );
  const harms = consequences.flatMap((text) => hang(' - ', escape(text), pane.columns, 3));
  return [...clip(harms, room - repair.length, pane), ...repair];
}

/** The first rows of a text, ending in an ellipsis if there are more. */
function clip(rows: readonly string[], count: number, { columns, ellipsis }: Pane): readonly string[] {
  if (rows.length <= count) return rows;
  if (count <= 0) return [];
  return [...rows.slice(0, count - 1), shorten(`${rows[count - 1]} ${ellipsis}`, columns, ellipsis)];
}

/** Numbered causes. Each gets one row, and spare rows go to the earliest causes. Those that do not fit are counted. */
function whyRows(causes: readonly string[], room: number, pane: Pane): string[] {
  if (room <= 0) return [];
  const shown = causes.length <= room ? causes : causes.slice(0, room - 1);
  let spare = Math.max(0, room - causes.length);
  const rows = shown.flatMap((cause, index) => {
    const lead = `${index === 0 ? ' Why:' : '     '} ${index + 1}. `;
    const kept = clip(hang(lead, cause, pane.columns, lead.length), 1 + spare, pane);
    spare -= kept.length - 1;
    return kept;
  });
  const hidden = causes.length - shown.length;
  return hidden === 0 ? rows : [...rows, `      ${plural(hidden, 'more cause')}: press Enter`];
}

/** The rows of each simulated fix, or else the advice of the rule. */
function fixRows(finding: ReportedFinding, subject: Subject, { columns }: Pane): string[][] {
  const fixes = fixesOf(finding, timelineOf(subject, finding));
  if (fixes.length > 0)
    return fixes.map(({ label, text }) => hang(' ', `${label}: ${readableText(planOf(finding, subject.report))(text)}`, columns, 6));
  const advice = finding.remediation?.trim().replace(/\s+/g, ' ');
  return advice === undefined ? [] : [hang(' Fix: ', advice, columns, 6)];
}

function whereOf(finding: ReportedFinding, { sources }: Subject): string {
  const { file, line: row, column } = sources.locate(finding.evidence[0].place);
  const more = (finding.count ?? 1) - 1;
  return `${file}:${row}:${column}${more > 0 ? ` and ${plural(more, 'place')} more` : ''}`;
}

/** Longer step names are cut; the plan tab shows them whole. */
const STEP = 72;

function aboutOf(finding: ReportedFinding, { report }: Subject, mark: string): string[] {
  const { steps, causeOf, confidence, missing } = finding;
  const outages = (causeOf ?? []).flatMap((index) => report.findings[index]?.rule ?? []);
  return [
    ...(outages.length === 0 ? [] : [`a cause of ${[...new Set(outages)].join(', ')}`]),
    ...(steps === undefined || steps.length === 0
      ? []
      : [
          `in ${steps
            .slice(0, 4)
            .map((id) => shorten(escape(stepName(id, planOf(finding, report))), STEP, mark))
            .join(', ')}${steps.length > 4 ? ` and ${plural(steps.length - 4, 'step')} more` : ''}`,
        ]),
    ...(confidence === 'high' ? [] : [`confidence ${confidence}`]),
    ...(missing?.collect === undefined ? [] : [`$ ${missing.collect}`]),
  ];
}
