/** Plants a mistake only where the text shows that the result is one. docs/development/mutants.md gives the conditions. */
import { extname } from 'node:path';
import { rewrite } from '../../../src/source/source.js';
import { ansibleSteps } from './ansible.js';
import { markdownSteps } from './markdown.js';
import { shellSteps } from './shell.js';
import { does, type Edit, lineStart, type Part, partsOf, type Read, type Step } from './steps.js';

/** A drain, the next uncordon, and the steps between them, of which at least one is work or an unknown command. */
interface Maintenance {
  readonly drain: Step;
  readonly between: readonly Step[];
  readonly uncordon: Step;
}

/** Gives no edits if the text does not allow the mistake. */
type Planter = (maintenances: readonly Maintenance[], steps: readonly Step[], read: Read) => readonly Edit[];

const isWork = (step: Step) => does(step, 'work');
const within = (steps: readonly Step[], part: Part) => steps.filter(({ path }) => path.includes(part));
const removalOf = ({ file, start, end, filler }: Part): Edit => ({ file, start, end, text: filler! });

function maintenancesOf(steps: readonly Step[]): Maintenance[] {
  return steps.flatMap((drain, index) => {
    if (!does(drain, 'drain') || does(drain, 'work', 'uncordon')) return [];
    const following = steps.slice(index + 1).filter((step) => partsOf(drain, step));
    const next = following.findIndex((step) => does(step, 'drain'));
    const later = next < 0 ? following : following.slice(0, next);
    // In a runbook, a command that is not known as work may belong to a list of examples.
    const work = later.find((step) => does(step, 'work', 'change') || (drain.node === undefined && step.effects.length === 0));
    // An uncordon in the handler of a failure is nested more deeply than the drain.
    const uncordons = later.filter((step) => does(step, 'uncordon'));
    const uncordon = uncordons.find(({ path }) => path.length <= drain.path.length) ?? uncordons.at(-1);
    if (!uncordon || isWork(uncordon) || uncordon.node !== drain.node) return [];
    const between = later.slice(0, later.indexOf(uncordon)).filter((step) => partsOf(step, uncordon));
    return between.includes(work!) && !between.some((step) => does(step, 'retire')) ? [{ drain, between, uncordon }] : [];
  });
}

const removeSerial: Planter = (maintenances) =>
  maintenances.flatMap(({ drain, uncordon }) => (drain.parallel && drain.parallel === uncordon.parallel ? [drain.parallel] : []));

const ignoreDrain: Planter = (maintenances) =>
  maintenances.flatMap(({ drain, between }) => {
    const isChecked = between.slice(0, between.findIndex(isWork)).some((step) => does(step, 'pods', 'prompt', 'unread'));
    return drain.ignoring && between.some(isWork) && !isChecked ? [drain.ignoring] : [];
  });

const removeUncordon: Planter = ([first], steps) => {
  const uncordons = steps.filter((step) => does(step, 'uncordon'));
  const mayBeSettled = steps.slice(steps.indexOf(first.drain)).some((step) => does(step, 'unread', 'retire'));
  if (mayBeSettled || uncordons.some((step) => !step.removal || does(step, 'drain', 'work'))) return [];
  return uncordons.flatMap(({ removal }) => removal!);
};

/** The insertion of a copy of `moved` after `anchor`, with the indentation and the dash of the anchor. */
function copyAfter(anchor: Part, moved: Part, text: string): Edit[] {
  const leadOf = ({ start }: Part) => text.slice(lineStart(text, start), start);
  if (![anchor, moved].every((part) => /^\s*(?:- +)?$/.test(leadOf(part)))) return [];
  const body = moved.text.replaceAll(`\n${' '.repeat(leadOf(moved).length)}`, `\n${' '.repeat(leadOf(anchor).length)}`);
  const end = anchor.end + /^(?:[ \t]+#.*)?/.exec(text.slice(anchor.end))![0].length;
  return [{ file: anchor.file, start: end, end, text: `\n${leadOf(anchor)}${body}` }];
}

const moveUncordon: Planter = (maintenances, steps, read) => {
  const moves = maintenances.map(({ drain, between, uncordon }) => {
    const [anchor, moved] = partsOf(drain, uncordon)!;
    if (!between.some(isWork) || anchor.filler === undefined || moved.filler === undefined) return [];
    if ([anchor, moved].some((part) => within(steps, part).some(isWork))) return [];
    if (within(steps, moved).some((step) => does(step, 'drain', 'wait'))) return [];
    const words = new Set(
      within(steps, moved).flatMap(({ path }) => path.slice(path.indexOf(moved)).flatMap(({ text }) => text.split(/\W+/))),
    );
    const skipped = between.filter(({ path }) => !path.includes(anchor) && !path.includes(moved));
    if (skipped.some(({ sets = [] }) => sets.some((name) => words.has(name)))) return [];
    const copy = copyAfter(anchor, moved, read(anchor.file)!);
    return copy.length > 0 ? [...copy, removalOf(moved)] : [];
  });
  return moves.find((edits) => edits.length > 0) ?? [];
};

const removeWait: Planter = (maintenances, steps) =>
  maintenances.flatMap(({ drain, between, uncordon }) => {
    const loop = drain.path.findLast((part) => part.isLoop && uncordon.path.includes(part));
    const outage = between.findLast(isWork);
    if (!loop || !outage || !does(outage, 'outage') || does(outage, 'wait')) return [];
    const body = within(steps, loop);
    const [before, after] = [body.slice(0, body.indexOf(outage)), body.slice(body.indexOf(outage) + 1)];
    if (body.some((step) => does(step, 'prompt', 'unread')) || before.some((step) => does(step, 'wait'))) return [];
    // A wait goes with its polling loop or its call: the outermost part that holds neither the work nor the uncordon.
    const outermost = ({ path }: Step) => path.find((part) => !outage.path.includes(part) && !uncordon.path.includes(part));
    const waits = [...new Set(after.filter((step) => does(step, 'wait') && step !== uncordon).map(outermost))];
    if (waits.some((part) => part?.filler === undefined) || does(uncordon, 'wait')) return [];
    const rest = after.filter(({ path }) => !waits.some((part) => path.includes(part!)));
    const removedNames = after.filter((step) => !rest.includes(step)).flatMap(({ sets = [] }) => sets);
    const isIdle = (step: Step) =>
      does(step, 'uncordon', 'message') &&
      !step.path
        .at(-1)!
        .text.split(/\W+/)
        .some((word) => removedNames.includes(word));
    return rest.every(isIdle) ? waits.map((part) => removalOf(part!)) : [];
  });

const PLANTERS = {
  'serial removed': removeSerial,
  'drain ignored': ignoreDrain,
  'uncordon removed': removeUncordon,
  'uncordon moved': moveUncordon,
  'wait removed': removeWait,
};

export type Mutation = keyof typeof PLANTERS;

export const MUTATIONS = Object.keys(PLANTERS) as Mutation[];

export interface Mutant {
  readonly mutation: Mutation;
  /** The new text of each edited file. */
  readonly files: Readonly<Record<string, string>>;
}

/** A function that is called twice gives its edits twice, and a removed block holds its removed lines. */
function apply(text: string, edits: readonly Edit[]): string {
  const kept: Edit[] = [];
  for (const edit of edits.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    const last = kept.at(-1);
    if (!last || (edit.start >= last.end && edit.start > last.start)) kept.push(edit);
    else if (edit.end > last.end) kept.push({ ...edit, start: last.end });
  }
  return rewrite(text, kept).text;
}

function stepsOf(entry: string, read: Read): Step[] {
  if (/^\.ya?ml$/.test(extname(entry))) return ansibleSteps(entry, read);
  return (extname(entry) === '.md' ? markdownSteps : shellSteps)(entry, read(entry)!);
}

/** An edit that also removes a drain or work, or breaks the syntax, may leave no mistake. */
const countMaintenanceSteps = (steps: readonly Step[]) => steps.filter((step) => does(step, 'drain', 'work')).length;

/** At most one mutant of each kind. `read` gives the files of the repository. */
export function mutantsOf(entry: string, read: Read): Mutant[] {
  const steps = stepsOf(entry, read);
  const maintenances = maintenancesOf(steps);
  if (maintenances.length === 0) return [];
  return MUTATIONS.flatMap((mutation) => {
    const edits = Map.groupBy(PLANTERS[mutation](maintenances, steps, read), ({ file }) => file);
    const files = Object.fromEntries([...edits].map(([file, own]) => [file, apply(read(file)!, own)]));
    if (edits.size === 0) return [];
    const remaining = stepsOf(entry, (file) => files[file] ?? read(file));
    return countMaintenanceSteps(remaining) === countMaintenanceSteps(steps) ? [{ mutation, files }] : [];
  });
}
