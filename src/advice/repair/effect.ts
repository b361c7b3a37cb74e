/** What one what-if does to a plan and its cluster, and whether that can be saved. */
import type { Change } from './change.js';
import { type Difference, differences } from '../../model/differences.js';
import type { Inventory } from '../../model/inventory.js';
import { samePlace } from '../../model/place.js';
import { everyStep, type Pair, type Plan, type Step } from '../../model/plan.js';
import { didYouMean } from '../../source/nearest.js';
import type { Source } from '../../source/source.js';
import { type Edit, type EditFailure, type Outcome, editFailure } from './edit.js';
import { type NewStep, settingsOf, stepsFor, withTypedValue } from './cluster-change.js';
import { type Editable, setValue } from './mapping.js';
import { planEdits } from './plan-edits.js';
import { insertItem, moveItem } from './sequence.js';
import { type WhatIf } from './what-if.js';

/** The plan and inventory that a what-if asks for. The other fields are those of a `MitigationCandidate`. */
export interface Wanted extends Pair {
  readonly change?: string;
  readonly who?: string;
  readonly isSeparateChange?: true;
  readonly isReverted?: true;
}

/** A plan, its inventory, and the files that contain them. */
export interface RepairInput {
  readonly plan: Plan;
  readonly inventory: Inventory;
  /** All plans that were read, each with its cluster. */
  readonly pairs: readonly Pair[];
  /** A document that is `made` has no file. */
  readonly documents: ReadonlyMap<string, { readonly source: Source; readonly syntax: 'yaml' | 'json' | 'other'; readonly made?: true }>;
  /** Looks up a proposed mitigation by its text. */
  readonly proposed: (change: string) => Wanted | undefined;
  /** The edits that turn a runbook into another plan. Without them, only YAML and JSON are edited. */
  readonly runbookChanges?: (plan: Plan) => readonly Change[];
}

/** What one what-if does. */
export interface Effect {
  readonly edits: readonly Edit[];
  /** Its changes to the cluster. */
  readonly settings?: readonly Difference[];
  /** The steps that make those changes. Without them, the changes are only assumed. */
  readonly steps?: readonly NewStep[];
  readonly whyUnsaved?: string;
}

const NO_FILE = 'built-in drills and --run commands have no file';

/** Fails only if the what-if cannot even be simulated. */
export function effectOf(one: WhatIf, material: RepairInput): Effect | EditFailure {
  const effect = effectByKind(one, material);
  if ('trouble' in effect) return effect;
  if (one.kind === 'lose') return { ...effect, whyUnsaved: 'a host failure is only simulated' };
  return material.documents.get(material.plan.at.file)?.made ? { ...effect, whyUnsaved: NO_FILE } : effect;
}

function effectByKind(one: WhatIf, material: RepairInput): Effect | EditFailure {
  const { plan, inventory } = material;
  switch (one.kind) {
    case 'proposed': {
      const wanted = material.proposed(one.change);
      return wanted ? effectOfPair(wanted, material) : editFailure('this fix is no longer proposed');
    }
    case 'set': {
      if (/^\/?steps\//.test(one.path)) return setStep(one.path.replace(/^\/?steps\//, ''), valueOf(one.value), material);
      const changed = withTypedValue(material, one.path, valueOf(one.value));
      return 'trouble' in changed ? changed : effectOfPair({ plan, inventory: changed }, material);
    }
    case 'insert':
      return atStep(one.beside, material, (document, step) => insertItem(document, step.at.pointer, one.where, one.step));
    case 'move': {
      if (one.step === one.beside) return editFailure('a step cannot be moved relative to itself');
      return atStep(one.beside, material, (document, beside) =>
        atStep(one.step, material, (_, step) =>
          listOf(step) === listOf(beside)
            ? moveItem(document, step.at.pointer, one.where, beside.at.pointer)
            : editFailure('the two steps are not in the same list'),
        ),
      );
    }
    case 'lose': {
      const hosts = inventory.nodes.map(({ name }) => name);
      const known =
        hosts.includes(one.host) || inventory.nodes.some(({ name, count }) => count !== undefined && one.host.startsWith(`${name}-`));
      if (!known) return editFailure(`there is no node "${one.host}"${didYouMean(one.host, hosts)}`);
      if (everyStep(plan.steps).some(({ id }) => id === one.step)) return { edits: [] };
      return atStep(one.step, { ...material, plan }, () => ({ edits: [] }));
    }
  }
}

const listOf = (step: Step): string => step.at.pointer.replace(/\/\d+$/, '');

function atStep(id: string, { plan, documents }: RepairInput, then: (document: Editable, step: Step) => Outcome): Outcome {
  const steps = everyStep(plan.steps);
  const step = steps.find((one) => one.id === id);
  const ids = steps.map((one) => one.id);
  if (!step) return editFailure(`there is no step "${id}"${didYouMean(id, ids)}`);
  const document = editable(documents.get(step.at.file));
  return document ? then(document, step) : editFailure(`${step.at.file} cannot be edited`);
}

/** Undefined unless the document is YAML or JSON. */
export const editable = (document: { readonly source: Source; readonly syntax: string } | undefined): Editable | undefined =>
  document && (document.syntax === 'yaml' || document.syntax === 'json') ? { source: document.source, syntax: document.syntax } : undefined;

/** Parses a typed value as JSON (numbers, booleans, lists), or else keeps it as a string. */
function valueOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

function setStep(path: string, value: unknown, material: RepairInput): Outcome {
  // A step id may contain slashes.
  const step = everyStep(material.plan.steps)
    .filter(({ id }) => path.startsWith(`${id}/`))
    .toSorted((a, b) => b.id.length - a.id.length)[0];
  if (!step) return atStep(path.replace(/\/[^/]*$/, ''), material, () => editFailure('a field is missing: steps/STEP/FIELD'));
  const field = path
    .slice(step.id.length + 1)
    .split('/')
    .filter((part) => part !== '');
  if (field.length === 0) return editFailure('a field is missing: steps/STEP/FIELD');
  return atStep(step.id, material, (document) => setValue(document, step.at.pointer, field, value));
}

/** One edit, from the first difference to the last. */
function editOfChange({ file, before = '', after }: Change): Edit {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  let kept = 0;
  while (kept < shorter - start && before.at(-kept - 1) === after.at(-kept - 1)) kept++;
  return { file, start, end: before.length - kept, text: after.slice(start, after.length - kept) };
}

function editsOfPlan(wanted: Plan, { plan, documents, runbookChanges }: RepairInput): Outcome {
  if (wanted === plan) return { edits: [] };
  const document = editable(documents.get(plan.at.file));
  if (document) return planEdits(document, plan, wanted);
  const changes = runbookChanges?.(wanted) ?? [];
  const isWritten = changes.length > 0 && changes.every(({ file }) => documents.has(file));
  return isWritten ? { edits: changes.map(editOfChange) } : editFailure(`${plan.at.file} cannot be edited`);
}

/** Why the plan cannot take a step that changes its cluster, as a clause. */
function whyNoStep({ plan, pairs, documents }: RepairInput): string | undefined {
  if (plan.kind === 'Drill') return 'nobody carries out the steps of a drill';
  const kind = editable(documents.get(plan.at.file))?.source.raw(`${plan.at.pointer}/kind`);
  if (!kind?.includes('ChangePlan')) return `only you can add a step to ${plan.at.file}`;
  const isShared = pairs.filter((pair) => samePlace(pair.plan.at, plan.at)).length > 1;
  return isShared ? 'the plan also runs on other clusters' : undefined;
}

/** Whether the `configure` steps at the start of a plan make all of these changes. */
function beginsWith({ steps }: Plan, changes: readonly Difference[]): boolean {
  const written: Record<string, unknown> = {};
  for (const step of steps) {
    if (step.kind !== 'action' || step.action !== 'configure') break;
    Object.assign(written, step.set);
  }
  return Object.entries(settingsOf(changes)).every(([path, value]) => JSON.stringify(written[path]) === JSON.stringify(value));
}

/** What leads from the written plan and inventory to the wanted ones. */
function effectOfPair(wanted: Wanted, material: RepairInput): Effect | EditFailure {
  const ofPlan = editsOfPlan(wanted.plan, material);
  if ('trouble' in ofPlan) return ofPlan;
  const { edits } = ofPlan;
  const settings = differences(material.inventory, wanted.inventory);
  const gone = settings.find(({ value }) => value === undefined);
  if (gone) return editFailure(`${gone.name} would be removed`);
  const unsaved = (whyUnsaved: string): Effect => ({ edits, settings, whyUnsaved });
  if (wanted.isReverted) return unsaved('a controller would undo the step');
  if (beginsWith(material.plan, settings)) return edits.length > 0 ? ofPlan : editFailure('the files already contain this change');
  if (wanted.isSeparateChange) return unsaved('it needs a maintenance of its own');
  const description = wanted.who === undefined ? wanted.change : `${wanted.change} (done by ${wanted.who})`;
  const steps = stepsFor(settings, material.inventory, description);
  if ('trouble' in steps) return unsaved(steps.trouble);
  const why = whyNoStep(material);
  return why === undefined ? { edits, settings, steps } : unsaved(why);
}
