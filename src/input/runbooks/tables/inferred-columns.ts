/** Identifies columns by their cells. Checks and waits are never inferred, since a wrong one would make a plan look safer. */
import type { Inventory } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { definiteTarget } from '../markdown/prose/steps.js';
import { targetOf } from '../markdown/prose/targets.js';
import { type CellKind, changesIn, hasDisruptiveCommand, kindOfCell } from './cells.js';
import type { Column, Columns, Row } from './columns.js';

/** The first cells of one column. */
export interface Sample {
  readonly index: number;
  readonly texts: readonly string[];
  /** Of the cells that are not empty. */
  readonly kinds: () => readonly CellKind[];
}

const SAMPLE = { rows: 50, columns: 30, characters: 500 };

export function samplesOf(body: readonly Row[], inventory: Inventory): Sample[] {
  const rows = body.slice(0, SAMPLE.rows);
  return Array.from({ length: Math.min(SAMPLE.columns, Math.max(0, ...rows.map(({ cells }) => cells.length))) }, (_, index) => {
    const texts = rows.map(({ cells }) => cells[index]?.text.slice(0, SAMPLE.characters) ?? '');
    return { index, texts, kinds: lazy(() => texts.map((text) => kindOfCell(text, inventory)).filter((kind) => kind !== 'empty')) };
  });
}

const countOf = (sample: Sample | undefined, ...wanted: CellKind[]): number =>
  sample?.kinds().filter((kind) => wanted.includes(kind)).length ?? 0;
const isMostly = (sample: Sample, ...wanted: CellKind[]): boolean => countOf(sample, ...wanted) * 2 > sample.kinds().length;

/** `0:05:00` is a duration, unless such values rise from row to row, as times after midnight do, and no other column has times. */
function holdsDurations(sample: Sample, hasTimes: boolean): boolean {
  const texts = sample.texts.filter(Boolean).map((text) => text.padStart(8, '0'));
  const rises = !hasTimes && texts.every((text, row) => text >= (texts[row - 1] ?? '')) && texts[0] !== texts.at(-1);
  return isMostly(sample, 'duration') || (texts.length > 0 && texts.every((text) => /^00:\d\d:\d\d$/.test(text)) && !rises);
}

/** The column with the most instructions that change the cluster, and then with the most of any kind. */
function actionColumn(free: readonly Sample[], command: Sample | undefined, inventory: Inventory): Sample | undefined {
  const changes = ({ texts }: Sample): number =>
    texts.filter((text, row) => !command?.texts[row] && changesIn(text, inventory).length > 0).length;
  return free
    .filter((sample) => countOf(sample, 'instruction') > 0)
    .map((sample) => ({ sample, steps: changes(sample) + sample.texts.filter(hasDisruptiveCommand).length }))
    .filter(({ steps }) => steps > 0)
    .toSorted((a, b) => b.steps - a.steps || countOf(b.sample, 'instruction') - countOf(a.sample, 'instruction'))[0]?.sample;
}

/** Whether commands carry out the actions of their rows. Those of a rollback or a check do not. */
function carriesOut({ texts }: Sample, action: Sample, inventory: Inventory): boolean {
  const matches = texts.flatMap((command, row) => {
    const changes = command ? changesIn(action.texts[row]!, inventory) : [];
    return changes.length === 0
      ? []
      : changes.some(({ verb }) => verb!.command.test(command.replaceAll('uncordon', verb!.action === 'uncordon' ? '$&' : '')));
  });
  return matches.length === 0 ? texts.some(hasDisruptiveCommand) : matches.filter(Boolean).length * 2 > matches.length;
}

/** The column with the title of actions, unless its cells are labels: "Step" may head the numbers of steps, and "Task" a ticket number. */
function titledActionColumn({ action, step, description }: Columns, samples: readonly Sample[]): number | undefined {
  if (action === undefined) return undefined;
  const sample = samples[action];
  if (!sample || countOf(sample, 'instruction', 'command') > 0) return action;
  if (action === step || action === description) return undefined;
  const holdsLabels = sample.texts.every((text) => /^(?:[a-z]*-?[\d.]+)?$/i.test(text));
  return holdsLabels ? undefined : action;
}

/** The columns that the titles leave open. */
export function inferColumns(titled: Columns, samples: readonly Sample[], inventory: Inventory): Columns {
  const found: Partial<Record<Column, number>> = {};
  const { description: _description, action: _action, step, number, ...definite } = titled;
  const titledAction = titledActionColumn(titled, samples);
  const titledNumber = number === step ? undefined : number;
  const taken = new Set([...Object.values(definite), titledAction, titledNumber]);
  const free = (): Sample[] => samples.filter(({ index }) => !taken.has(index));
  const assign = (column: Column, sample: Sample | undefined): void => {
    if (sample) taken.add((found[column] = sample.index));
  };
  const infer = (column: Column, fits: (sample: Sample) => boolean): void =>
    assign(column, titled[column] === undefined ? free().find(fits) : undefined);

  if (titledAction === undefined) {
    const hasWords = (sample: Sample): boolean => countOf(sample, 'instruction') * 4 >= countOf(sample, 'command');
    assign('action', actionColumn(free().filter(hasWords), samples[titled.command ?? -1], inventory));
  }
  const action = samples[found.action ?? titledAction ?? -1];
  infer(
    'command',
    (sample) => isMostly(sample, 'command') && (action ? carriesOut(sample, action, inventory) : sample.texts.some(hasDisruptiveCommand)),
  );
  // Beside actions that name their own nodes, a column of nodes may be something else, such as where pods move to.
  const lacksNodes = (text: string): boolean => changesIn(text, inventory).length > 0 && !targetOf(text, inventory);
  const needsNodes = (): boolean => !action || (found.command ?? titled.command) !== undefined || action.texts.some(lacksNodes);
  infer('target', (sample) => countOf(sample, 'nodes') * 2 >= Math.max(1, sample.kinds().length) && needsNodes());
  infer('number', (sample) => (sample.index === 0 || sample.index === step) && isMostly(sample, 'number'));
  const hasTimes =
    titled.start !== undefined ||
    free().some((sample) => isMostly(sample, 'time') && !sample.texts.every((text) => /^(?:0?0:|$)/.test(text)));
  infer('duration', (sample) => holdsDurations(sample, hasTimes));
  infer('date', (sample) => isMostly(sample, 'date'));
  const isTime = (sample: Sample): boolean => isMostly(sample, 'time') && !holdsDurations(sample, false);
  infer('start', isTime);
  infer('end', (sample) => sample.index - 1 === (found.start ?? titled.start) && isTime(sample));
  return found;
}

/** Whether a table without a known title for its actions holds steps, rather than particulars or a list of symptoms and remedies. */
export function holdsSteps(columns: Columns, samples: readonly Sample[], inventory: Inventory, isWholeFile: boolean): boolean {
  const main = samples[columns.action ?? columns.command ?? -1];
  if (!main) return false;
  const hasTargets = countOf(samples[columns.target ?? -1], 'nodes') > 0;
  const isOrdered = (columns.number ?? columns.start) !== undefined;
  const hasNodes = (text: string): boolean =>
    hasDisruptiveCommand(text) || changesIn(text, inventory).some((clause) => hasTargets || definiteTarget(clause));
  const isList = hasTargets || countOf(main, 'instruction', 'command') > 1;
  return (
    isWholeFile ||
    (columns.action === undefined && (isOrdered || hasTargets)) ||
    (main.texts.some(hasNodes) && (isOrdered || (isList && isMostly(main, 'instruction', 'command'))))
  );
}
