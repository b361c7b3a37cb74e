/** The output of `waves` for a person. */
import { sumOf } from '../../model/collections.js';
import { counts, type Harm } from '../../model/decision.js';
import { approximateDuration } from '../../model/duration.js';
import type { Finding } from '../../model/finding.js';
import { firstOf, plural } from '../../model/list.js';
import type { ControlPlaneUpgrade, PoolBatch, PoolSettings, SerialHarms, Wave, Waves } from '../../model/maintenance.js';
import type { Masked } from '../../model/masked.js';
import type { DisplayOptions } from '../reporter.js';
import { escape } from '../../model/escape.js';
import { joinSections, type Line, line } from '../text/paint.js';
import { firstClauses } from '../text/phrases.js';
import { describeHarm, describeHarms, howToTolerateBriefly } from './harms.js';
import { clusterRemarks, paragraphLines } from './layout.js';
import { avoidedRemarks, obstacleRemarks } from './preparation.js';
import { precautionRemarks, repeatRemarks, waysOn, workRemarks } from './wave-remarks.js';
import { type Table, tableLines } from '../text/table.js';
import { isUsable } from '../../engine/decision/order.js';
import { headlineOf, headlineParagraphs } from '../text/headline.js';
import { readableVerdict, readableWavesText } from '../opening/of-waves.js';

/** How much of each list is printed. */
interface Room {
  readonly rows: number;
  readonly names: number;
  readonly clauses: number;
}

const BRIEF: Room = { rows: 12, names: 6, clauses: 3 };
const WHOLE: Room = { rows: Number.POSITIVE_INFINITY, names: Number.POSITIVE_INFINITY, clauses: Number.POSITIVE_INFINITY };

/** Doubts are listed once, below the table. */
const isSerious = (harm: Harm): boolean => counts(harm) && harm.result !== 'unknown';
const numbers = (from: number, to: number): string => (to === from + 1 ? `${to}` : `${from + 1}-${to}`);
export const workloadName = (key: string): string => key.replace(/\/[^/]*\//, '/');

function rowOf(waves: readonly Wave[], from: number, to: number, { names, clauses }: Room): Table['rows'][number] {
  const own = waves.slice(from, to);
  const { isControlPlane, waitsFor } = own[0]!;
  const lost = new Set(
    waves.slice(0, from).flatMap(({ harms }) => harms.flatMap(({ result, message }) => (result === 'data loss' ? message : []))),
  );
  const notes = [
    ...(from === 0 && waves.length > 1 ? ['first alone, to find a bad patch early'] : []),
    ...(isControlPlane && from > 0 ? ['one at a time, for the API and the etcd quorum'] : []),
    describeHarms(
      own.flatMap(({ harms }) => harms).filter((harm) => isSerious(harm) && !lost.has(harm.message)),
      Math.max(1, clauses - 2),
    ),
    ...(waitsFor.length > 0 ? [`drained in turn, for ${firstOf(waitsFor.map(workloadName), Math.max(1, clauses - 2))}`] : []),
  ];
  const all = own.flatMap((wave) => wave.nodes);
  const listed =
    all.length > names ? `${firstOf(all, names)}${own.length > 1 ? ', in turn' : ''}` : all.join(own.length > 1 ? ', then ' : ', ');
  return { cells: [numbers(from, to), listed, approximateDuration(sumOf(own, ({ takes }) => takes)), notes.filter(Boolean).join('; ')] };
}

function controlPlaneRow({ to, nodes, takes, harms }: ControlPlaneUpgrade, { clauses }: Room): Table['rows'][number] {
  const work = nodes.length > 0 ? `back up etcd, and upgrade the control plane to ${to}` : `upgrade it to ${to} through the provider`;
  const note = [work, describeHarms(harms.filter(isSerious), Math.max(1, clauses - 2))].filter(Boolean).join('; ');
  return {
    cells: nodes.length > 0 ? ['0', nodes.join(', then '), approximateDuration(takes), note] : ['0', 'the control plane', '', note],
  };
}

/** The control-plane nodes of one window share a row, and so do workers that go one at a time without a harm. */
function tableOf({ waves, parts, controlPlane }: Waves, room: Room): { table: Table; omitted: string[] } {
  const isPlain = ({ nodes, harms, isControlPlane }: Wave): boolean => nodes.length === 1 && !isControlPlane && !harms.some(isSerious);
  const continuesRow = (index: number): boolean => waves[index - 1]!.isControlPlane || waves.slice(index - 1, index + 1).every(isPlain);
  const starts = [...waves.keys()].filter((index) => index <= 1 || !continuesRow(index) || parts.some(({ from }) => from === index));
  const rows = starts.map((from, index) => rowOf(waves, from, starts[index + 1] ?? waves.length, room));
  const isCut = rows.length > room.rows;
  const table: Table = {
    columns: [{ head: 'WAVE' }, { head: 'NODES', overflow: 'wrap' }, { head: 'TAKES' }, { head: 'NOTE', overflow: 'wrap' }],
    rows: [
      ...(controlPlane ? [controlPlaneRow(controlPlane, room)] : []),
      ...(isCut ? [...rows.slice(0, room.rows - 2), rows.at(-1)!] : rows),
    ],
  };
  return { table, omitted: isCut ? [`Waves ${numbers(starts[room.rows - 2]!, starts.at(-1)!)} are not shown. --verbose lists all.`] : [] };
}

/** Without `--verbose`, the longest line of options that is printed. */
const MAX_OPTIONS = 80;

const acceptRemarks = (harms: readonly Harm[], { clauses }: Room): string[] =>
  howToTolerateBriefly(harms, clauses === WHOLE.clauses ? clauses : MAX_OPTIONS, 'add --verbose for the options').map((text) =>
    text.startsWith('--') ? `To accept that: ${text}` : `${text[0]!.toUpperCase()}${text.slice(1)}.`,
  );

function harmRemarks(
  serial: SerialHarms & Partial<Pick<Waves, 'preventable' | 'parts'>>,
  possible: readonly Harm[],
  room: Room,
  isRefused = false,
): string[] {
  const { unavoidable, alsoOneAtATime, preventable = [], parts = [] } = serial;
  const { clauses } = room;
  const groups = [
    ['--prepare may avoid', preventable],
    ['No order avoids', unavoidable.filter((harm) => counts(harm) && !preventable.some(({ message }) => message === harm.message))],
    ['Also with one node at a time', alsoOneAtATime],
    ['In less likely scenarios', possible],
  ] as const;
  const accepted = unavoidable.filter((harm) => harm.accepted).map(describeHarm);
  // A toleration must also cover a named harm where it lasts longer than in the likely scenario.
  const tolerable = [...groups.flatMap(([, own]) => own), ...parts.flatMap(({ harms }) => harms)].filter(({ needs }) => needs);
  return [
    ...groups.flatMap(([title, own]) => (own.length > 0 ? `${title}: ${describeHarms(own, clauses)}.` : [])),
    // A refusal ends with the options that it needs, which are fewer.
    ...(isRefused ? [] : acceptRemarks(tolerable, room)),
    ...(accepted.length > 0 ? [`Accepted: ${firstClauses(accepted, clauses)}.`] : []),
  ];
}

function windowRemarks({ window, parts }: Waves, { rows }: Room): string[] {
  if (window === undefined || parts.length === 0) return [];
  const texts = parts.map(
    ({ from, to, takes }) =>
      `${to === from ? 'the control plane' : `${to === from + 1 ? 'wave' : 'waves'} ${numbers(from, to)}`} (${approximateDuration(takes)})`,
  );
  return [`It takes ${plural(parts.length, 'window')} of ${approximateDuration(window)}: ${firstClauses(texts, rows)}.`];
}

/** A fix for a host is the same whatever the order. Most other fixes are about the steps of a plan, which `waves` writes itself. */
function findingText({ severity, rule, message, remediation }: Finding): string {
  const fix = rule.startsWith('node/') && severity !== 'info' && remediation ? `. Fix: ${remediation.replaceAll(/\s+/g, ' ').trim()}` : '';
  return `${severity}[${rule}]: ${message}${fix}`;
}

/** The harms and doubts of a plan that passes have remarks of their own, except for the doubts about its steps. */
function lintRemarks(answer: Waves, { clauses }: Room): string[] {
  const findings = answer.parts.flatMap(({ findings: own, passes }) =>
    own.filter(
      ({ rule, impacts, harms, doubt, severity }) =>
        !(impacts ?? harms ?? doubt) || /^input\/(?:plan|reference|version-data)$/.test(rule) || (!passes && severity === 'error'),
    ),
  );
  // Each wave has a step for the same command.
  const texts = [...new Set(findings.map(findingText).map(readableWavesText(answer)))];
  return [...texts.slice(0, clauses), ...(texts.length > clauses ? [`... and ${plural(texts.length - clauses, 'more finding')}.`] : [])];
}

function orderRemarks(answer: Waves, room: Room): string[] {
  const { waves, takes, takesOneAtATime, limitedBy, possible, leftOut, work, parts, preparation } = answer;
  const limits = limitedBy.length > 0 ? ` Larger waves are prevented by ${firstOf(limitedBy, Math.min(room.clauses, 10))}.` : '';
  const isSerial = waves.every(({ nodes }) => nodes.length === 1);
  const against = isSerial ? ', one node at a time' : `, against ${approximateDuration(takesOneAtATime)} one at a time`;
  return [
    ...(parts.length > 0 ? [`About ${approximateDuration(takes)}${against} (${work.join(', ')}).${limits}`] : []),
    ...windowRemarks(answer, room),
    ...workRemarks(answer),
    ...answer.uncheckedBoots,
    ...precautionRemarks(answer, room.clauses),
    ...(preparation ? avoidedRemarks(preparation, room.names) : []),
    ...harmRemarks(answer, possible, room, !isUsable(answer)),
    ...repeatRemarks(answer, room.names),
    ...(preparation ? obstacleRemarks(preparation, room.clauses) : []),
    ...leftOut.slice(0, room.clauses).map(({ node, reason, remedy }) => `Left out: ${node}, because ${reason}. ${remedy}`),
    ...(leftOut.length > room.clauses
      ? [
          `Also left out: ${firstOf(
            leftOut.slice(room.clauses).map(({ node }) => node),
            room.names,
          )}.`,
        ]
      : []),
    ...lintRemarks(answer, room),
  ];
}

function batchText(title: string, { nodes, arguments: flags, takes, limitedBy, refusal }: PoolBatch): string {
  if (refusal) return `${title}: not available, because ${refusal}.`;
  if (nodes === 0) return `${title}: not safe, because of ${limitedBy}.`;
  const limit = limitedBy === undefined ? '' : ` More is prevented by ${limitedBy}.`;
  return `${title}: ${plural(nodes, 'node')} at once, about ${approximateDuration(takes)}${flags ? ` (${flags})` : ''}.${limit}`;
}

const poolRemarks = ({ name, provider, size, surge, unavailable, serial, warnings }: PoolSettings, room: Room): string[] => [
  `${provider} replaces the ${plural(size, 'node')} of the pool ${name} in its own order.${surge.refusal ? '' : ' The largest safe settings:'}`,
  ...(surge.refusal ? [`${surge.refusal}.`] : [batchText('With surge nodes', surge), batchText('Without surge nodes', unavailable)]),
  ...warnings.map((warning) => `Warning: ${warning}.`),
  ...harmRemarks(serial, [], room),
];

export const describePool = (pool: PoolSettings): string => poolRemarks(pool, WHOLE).join(' ');

const doubtRemarks = ({ doubts }: Waves, room: Room): string[] =>
  doubts.length > 0 ? [`Unknown: ${describeHarms(doubts, room.clauses)}.`] : [];

function verdictOf(answer: Waves): string[] {
  const { parts, window } = answer;
  const details = [
    parts.some(({ takes }) => takes > (window ?? Infinity)) && 'A single wave takes longer than the window',
    (parts.some(({ isIncomplete }) => isIncomplete) || answer.commands.some(({ isVouched }) => isVouched)) &&
      'Your work was not simulated, and its duration is a guess',
    parts.length > 0 && isUsable(answer) && !answer.isEmitted && 'Print this order with --emit plan, shell or ansible',
  ].filter((detail) => detail !== false);
  return headlineParagraphs(headlineOf(readableVerdict(answer), details));
}

/** The workloads without a readiness probe have a note for the whole cluster. */
function requestRemarks({ waves }: Waves, { clauses }: Room): string[] {
  const notes = waves.flatMap(({ harms }) => harms).filter(({ cause }) => cause !== undefined && cause !== 'no-readiness-probe');
  return notes.length > 0 ? [`Note: ${firstClauses([...new Set(notes.map(describeHarm))], clauses)}.`] : [];
}

function sectionsOf(answer: Waves, room: Room): string[][] {
  const ending = [
    ...requestRemarks(answer, room),
    ...clusterRemarks(answer, room.clauses),
    ...doubtRemarks(answer, room),
    ...verdictOf(answer),
  ];
  return [orderRemarks(answer, room), ...answer.pools.map((pool) => poolRemarks(pool, room)), ending];
}

export function wavesLines(answer: Masked<Waves>, { columns, verbose }: Pick<DisplayOptions, 'columns' | 'verbose'>): Line[] {
  const room = verbose ? WHOLE : BRIEF;
  const { table, omitted } = tableOf(answer, room);
  const rows = table.rows.length > 0 ? [...tableLines(table, { width: columns }), ...omitted.map((text) => line(text, 'dim'))] : [];
  return joinSections([
    rows,
    ...sectionsOf(answer, room).map((texts) => paragraphLines(texts, columns)),
    waysOn(answer).flatMap(({ text, paste }) => [...paragraphLines([text], columns), ...paste.map((one) => line(`  ${escape(one)}`))]),
  ]);
}

/** What follows the opening of a page. */
export function wavesDetails(answer: Waves): { readonly table: Table; readonly paragraphs: readonly string[] } {
  const room = { ...WHOLE, clauses: 10 };
  const rest = { ...answer, notChecked: [], uncheckedBoots: [] };
  const paragraphs = [
    ...orderRemarks(rest, room),
    ...answer.pools.flatMap((pool) => poolRemarks(pool, room)),
    ...requestRemarks(answer, room),
    ...clusterRemarks(rest, room.clauses),
  ];
  return { table: tableOf(answer, { ...WHOLE, clauses: 5 }).table, paragraphs };
}
