/** The lines to add to a runbook, or change in it, so that it reads as a fixed plan. */
import { describeDuration } from '../../../model/duration.js';
import { uniqueBy } from '../../../model/collections.js';
import { conditionOf } from '../../../model/gate-words.js';
import type { OptionEdit } from '../../../model/mistake.js';
import { type Place, samePlace } from '../../../model/place.js';
import { firstOf, list } from '../../../model/list.js';
import type { ActionStep, Gate, Pair, Plan, Step } from '../../../model/plan.js';
import { shellWord } from '../../../model/shell-words.js';
import { drainFlags } from '../../../kubernetes/procedure/kubectl.js';
import { wordsFor } from '../../../kubernetes/procedure/shell.js';
import { siteOf } from '../../../kubernetes/procedure/site.js';
import { locationOf } from '../../../source/location.js';
import type { Source } from '../../../source/source.js';
import { isTerraformJson } from '../../../source/terraform.js';
import type { Change } from '../change.js';
import { applyEdits, type Edit } from '../edit.js';
import { filesOf, withAccess } from './access/access.js';
import { isUnclear } from './access/calls.js';
import { unclearEtcdCheck } from './access/etcd-service.js';
import { ansibleEdits, ansibleInsertion, followsInPlaybook, type HostAliases, isAtDrainModule, taskOf } from './ansible.js';
import { drainModuleEdits } from './drain-module.js';
import { scriptMove } from './moves.js';
import { optionEdits } from './options.js';
import { addsLines, type InsertionPlace, insertionPlaces } from './insertions.js';
import { drainedRanges, type Need, needsOf } from './needs.js';
import { scriptInsertion, typedInsertion } from './shell-insertion.js';
import { followsInScript, shellEdits, shellInsertion } from './shell.js';

export interface Instruction {
  /** Starts with the file and line. */
  readonly text: string;
  readonly lines: readonly string[];
}

export interface Suggestions {
  readonly edits: readonly Edit[];
  readonly changes: readonly Change[];
  readonly instructions: readonly Instruction[];
  /** Some lines are missing, because the runbook does not show how they would reach the cluster or a host. */
  readonly isUnclear?: true;
}

/** Whether premortem edits the text of a format. */
export const hasDiffs = (format: string): boolean => format === 'shell' || format === 'ansible';

/** These run unattended, so their lines must exit at a failure. */
const isScript = (format: string): boolean => format === 'shell' || format === 'template' || format === 'recipes';

/** Iterations of a loop repeat the same need at the same line. */
const distinct = <T>(items: readonly T[]): T[] => uniqueBy(items, (item) => JSON.stringify(item));

const describeInserted = ({ action, affects, component = affects?.components?.join(', '), workload, pods }: ActionStep): string =>
  [action === 'run' ? 'stop' : action, component ?? workload ?? pods?.join(', ') ?? []].flat().join(' ');

const describeGates = (gates: readonly Gate[]): string => `wait until ${list(gates.map(conditionOf))}`;

function describe(need: Need, format: string, cite: (step: Step) => string): string {
  switch (need.kind) {
    case 'batch':
      return format === 'ansible'
        ? `set "serial: ${need.size}" in the play that runs this`
        : `process ${need.size === 1 ? 'one node' : `${need.size} nodes`} at a time`;
    case 'loop':
      return `put the steps from here to ${cite(need.last)} into one ${format === 'ansible' ? `play with "serial: ${need.size}"` : `loop that finishes ${need.size === 1 ? 'one node' : `${need.size} nodes`} before the next`}`;
    case 'gates':
      return `after this step, ${describeGates(need.gates)}`;
    case 'wait':
      return `after this step, wait ${describeDuration(need.seconds * 1000)}`;
    case 'pause':
      return `directly after this step, wait ${describeDuration(need.seconds * 1000)}`;
    case 'stop':
      return 'stop if this step fails';
    case 'remove':
      return 'remove this step';
    case 'nodes':
      return `take the nodes ${firstOf(need.names, 6)}, in this order`;
    case 'flags':
      return `add ${drainFlags(need.flags).join(' ')}`;
    case 'move':
      return `move this step before ${cite(need.before)}`;
    case 'before':
    case 'after':
      return `${need.kind} this step, ${need.inserted.action === 'gate' ? describeGates(need.inserted.gates) : describeInserted(need.inserted)}`;
  }
}

/** None if two edits overlap. */
export function changesOf(edits: readonly Edit[], sources: ReadonlyMap<string, Source>): Change[] {
  const changes = [...Map.groupBy(distinct(edits), ({ file }) => file)].flatMap(([file, own]) => {
    const { text } = sources.get(file)!;
    return { file, before: text, after: applyEdits(text, own) ?? text };
  });
  return changes.some(({ before, after }) => before === after) ? [] : changes;
}

function optionEditsAt(place: Place, option: OptionEdit, source: Source, format: string): Edit[] {
  if ('move' in option) {
    const isInScript = format === 'shell' && option.other.file === place.file;
    return isInScript ? scriptMove(source, source.locate(place.pointer), option.move, source.locate(option.other.pointer)) : [];
  }
  const span = format === 'ansible' ? taskOf({ at: place }, source) : source.locate(place.pointer);
  if (span && !('limit' in option) && isAtDrainModule(place, new Map([[place.file, source]])))
    return drainModuleEdits(source, span, option);
  return span ? optionEdits(source, span, option) : [];
}

/** The change of one option of the command at a place. None if the text does not show that command. */
export const suggestOption = (place: Place, option: OptionEdit, sources: ReadonlyMap<string, Source>, format: string): Change[] =>
  changesOf(optionEditsAt(place, option, sources.get(place.file)!, format), sources);

/** The edits that change a command or a keyword, and add no step. */
function lineEdits(need: Need, format: string | undefined, source: Source, plan: Plan, playbook: Source): Edit[] {
  if (format === undefined) return [];
  if (need.kind === 'flags') {
    const { deleteLocalData } = need.step.flags ?? {};
    const renamed =
      deleteLocalData && need.flags?.['deleteEmptydirData']
        ? optionEditsAt(need.step.at, { remove: '--delete-local-data' }, source, format)
        : [];
    const added =
      format === 'shell'
        ? shellEdits(need, source)
        : optionEditsAt(need.step.at, { add: drainFlags(need.flags).join(' '), after: 'drain' }, source, format);
    return added.length > 0 ? [...renamed, ...added] : [];
  }
  if (format === 'shell') return shellEdits(need, source);
  return format === 'ansible' ? ansibleEdits(need, source, playbook, plan) : [];
}

/** `asDiff`: false gives instructions only. */
export function suggest(
  { plan, inventory }: Pair,
  fixed: Plan,
  sources: ReadonlyMap<string, Source>,
  { format, aliases }: { readonly format: string; readonly aliases: HostAliases },
  asDiff: boolean,
): Suggestions {
  const site = siteOf(inventory, fixed);
  const sourceOf = ({ at }: Step | Plan): Source => sources.get(at.file)!;
  const cite = (step: Step): string => `${step.at.file}:${locationOf(sourceOf(step), sourceOf(step).locate(step.at.pointer)).line}`;

  function linesAround({ step, nodes, insertion }: InsertionPlace): string[] {
    const source = sourceOf(step);
    const own = insertion({ usesSsh: true });
    const words = wordsFor(nodes.length > 1 ? '"$node"' : shellWord(nodes[0] ?? ''));
    const { before, pauses, after: last } = isScript(format) ? scriptInsertion(own, words, source.text) : typedInsertion(own, site);
    const after = [...pauses, ...last];
    const variable = nodes.length > 1 && [...before, ...after].some((line) => line.includes('$node'));
    const isTyped = !isScript(format) && before.length + after.length > 1;
    return [
      ...(isTyped ? ['# run one line at a time, and stop if one fails'] : []),
      // An assignment would pin the variable if the lines are pasted into a loop.
      ...(variable ? [`# $node must hold the current node: ${firstOf(nodes.map(shellWord), 3)}`, ': "${node:?}"'] : []),
      ...before,
      ...(before.length > 0 && after.length > 0 ? ['# the existing step and its own waits go here'] : []),
      ...after,
    ];
  }

  const describeAll = (needs: readonly Need[]): string =>
    `${cite(needs[0]!.step)}: ${distinct(needs.map((need) => describe(need, format, cite))).join('; ')}`;
  const edits: Edit[] = [];
  const instructions: Instruction[] = [];
  function add(written: readonly Edit[], needs: readonly Need[], lines: () => readonly string[]): void {
    if (written.length > 0) edits.push(...written);
    else instructions.push({ text: describeAll(needs), lines: lines() });
  }
  const offsetOf = (step: Step): number => sourceOf(step).locate(step.at.pointer).start;
  // A delayed reboot is simulated behind the lines that follow it, until something waits for it.
  const isInPlace = (need: Need): boolean =>
    need.kind === 'move' &&
    need.step.async === true &&
    need.step.at.file === need.before.at.file &&
    offsetOf(need.step) < offsetOf(need.before);
  const needs = needsOf(plan, fixed).filter((need) => !isInPlace(need));
  const follows = format === 'ansible' ? followsInPlaybook : followsInScript;
  // A condition around only one of the two would leave a node cordoned, or let it stop without a drain.
  const runTogether = ([first, last]: readonly [Step, Step]): boolean =>
    first.at.file === last.at.file && (offsetOf(first) === offsetOf(last) || follows(first, last, sourceOf(first)));
  const ranges = drainedRanges(needs, fixed);
  const isDiff = asDiff && ranges.every(runTogether);
  // A script may take its steps from a Terraform plan, which is generated.
  const diffFormat = (source: Source): string | undefined => (isDiff && !isTerraformJson(source.text) ? format : undefined);
  for (const need of needs.filter((one) => !addsLines(one))) {
    const source = sourceOf(need.step);
    add(lineEdits(need, diffFormat(source), source, plan, sourceOf(plan)), [need], () => []);
  }
  const reaching = withAccess(plan, sources, format);
  const places = insertionPlaces(needs, [plan, fixed], inventory, site, offsetOf).map((bare) => ({
    bare,
    place: unclearEtcdCheck(bare, plan, site) ?? reaching(bare),
  }));
  for (const { bare, place } of places) {
    if (isUnclear(place)) {
      instructions.push({ text: `${describeAll(bare.needs)}. No lines are given, because ${place.unclear}`, lines: [] });
      continue;
    }
    const source = sourceOf(place.step);
    const written =
      diffFormat(source) === 'shell'
        ? shellInsertion(place, source, filesOf(plan, sources, format), inventory)
        : diffFormat(source) === 'ansible'
          ? ansibleInsertion(place, ranges.find(([, last]) => samePlace(last.at, place.step.at))?.[0], source, site, aliases)
          : [];
    add(written, place.needs, () => (hasDiffs(format) ? [] : linesAround(place)));
  }
  return {
    edits,
    changes: changesOf(edits, sources),
    instructions: distinct(instructions),
    ...(places.some(({ place }) => isUnclear(place)) && { isUnclear: true }),
  };
}
