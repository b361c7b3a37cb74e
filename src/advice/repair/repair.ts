import { applySet } from '../../model/configure.js';
import { type Difference, differences } from '../../model/differences.js';
import { groupBy } from '../../model/collections.js';
import type { Inventory } from '../../model/inventory.js';
import { everyStep, type Plan, type Step } from '../../model/plan.js';
import { didYouMean } from '../../source/nearest.js';
import type { Source } from '../../source/source.js';
import { applyEdits, type Edit, type Outcome, combineEdits, editFailure } from './edit.js';
import type { Change } from './change.js';
import { inventoryEdits } from './inventory-edits.js';
import { type Editable, setValue } from './mapping.js';
import { planEdits } from './plan-edits.js';
import { insertItem, moveItem } from './sequence.js';
import { type WhatIf, describeWhatIf } from './what-if.js';

/** A plan, its inventory, and the files that contain them. */
export interface RepairInput {
  readonly plan: Plan;
  readonly inventory: Inventory;
  readonly documents: ReadonlyMap<string, { readonly source: Source; readonly syntax: 'yaml' | 'json' | 'other' }>;
  /** Looks up a proposed mitigation by its text. */
  readonly proposed: (change: string) => { readonly plan: Plan; readonly inventory: Inventory } | undefined;
}

/** The result of some what-ifs: changed files, injected host failures, and those that could not be applied. */
export interface Repaired {
  readonly changes: readonly Change[];
  readonly lost: readonly { readonly host: string; readonly step: string }[];
  readonly failures: readonly { readonly one: WhatIf; readonly why: string }[];
}

/** Applies what-ifs to the files, keeping comments and order. One that fails is reported and does not stop the others. */
export function repair(tries: readonly WhatIf[], material: RepairInput): Repaired {
  const failures: { one: WhatIf; why: string }[] = [];
  const edits: Edit[] = [];
  for (const one of tries) {
    const outcome = editsOf(one, material);
    if ('trouble' in outcome) failures.push({ one, why: `${describeWhatIf(one)}: ${outcome.trouble}` });
    else if (clash(edits, outcome.edits, material))
      failures.push({ one, why: `${describeWhatIf(one)}: another change edits the same lines` });
    else edits.push(...outcome.edits);
  }
  const changes = [...groupBy(edits, ({ file }) => file)].map(([file, own]): Change => {
    const { text } = material.documents.get(file)!.source;
    return { file, before: text, after: applyEdits(text, own)! };
  });
  return {
    changes,
    lost: tries.flatMap((one) => (one.kind === 'lose' && !failures.some((bad) => bad.one === one) ? [one] : [])),
    failures,
  };
}

function clash(edits: readonly Edit[], more: readonly Edit[], { documents }: RepairInput): boolean {
  return [...new Set(more.map(({ file }) => file))].some((file) => {
    const own = [...edits, ...more].filter((edit) => edit.file === file);
    return applyEdits(documents.get(file)!.source.text, own) === undefined;
  });
}

export function editsOf(one: WhatIf, material: RepairInput): Outcome {
  const { plan, inventory } = material;
  switch (one.kind) {
    case 'proposed': {
      const wanted = material.proposed(one.change);
      return wanted ? both(wanted, material) : editFailure('this fix is no longer proposed');
    }
    case 'set':
      return /^\/?steps\//.test(one.path)
        ? setStep(one.path.replace(/^\/?steps\//, ''), valueOf(one.value), material)
        : setFact(one.path, valueOf(one.value), material);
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

const editable = (document: { readonly source: Source; readonly syntax: string } | undefined): Editable | undefined =>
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

function setFact(path: string, value: unknown, material: RepairInput): Outcome {
  const { inventory, problems } = applySet(material.inventory, { [path]: value }, { file: '', pointer: '' });
  const [problem] = problems;
  if (problem) return editFailure(`${problem.message}${problem.given === undefined ? '' : didYouMean(problem.given, problem.known ?? [])}`);
  return both({ plan: material.plan, inventory }, material);
}

/** The edits of the plan and the inventory. Values from a dump cannot be edited, so a new first step sets them. */
function both(wanted: { readonly plan: Plan; readonly inventory: Inventory }, material: RepairInput): Outcome {
  const { plan, inventory, documents } = material;
  const document = editable(documents.get(plan.at.file));
  const ofPlan =
    wanted.plan === plan
      ? { edits: [] }
      : document
        ? planEdits(document, plan, wanted.plan)
        : editFailure(`${plan.at.file} cannot be edited`);
  const native = (file: string, pointer: string): Editable | undefined => {
    const found = editable(documents.get(file));
    const kind = found?.source.raw(`/${pointer.split('/')[1] ?? '0'}/kind`);
    return kind !== undefined && /^["']?ClusterInventory["']?$/.test(kind) ? found : undefined;
  };
  const { outcome, elsewhere } = inventoryEdits(wanted.inventory === inventory ? [] : differences(inventory, wanted.inventory), native);
  const all = combineEdits([ofPlan, outcome, ...(elsewhere.length === 0 ? [] : [configured(elsewhere, plan, document)])]);
  return 'edits' in all && all.edits.length === 0 ? editFailure('the files already contain this change') : all;
}

function configured(changes: readonly Difference[], plan: Plan, document: Editable | undefined): Outcome {
  const [first] = plan.steps;
  if (!document || !first) return editFailure(`${plan.at.file} cannot be edited`);
  const gone = changes.find(({ value }) => value === undefined);
  if (gone) return editFailure(`${gone.name} would be removed`);
  const set = Object.fromEntries(changes.map(({ name, value }) => [name, value]));
  const base = `set-${changes[0]!.path.at(-1) ?? 'value'}`;
  const ids = new Set(everyStep(plan.steps).map(({ id }) => id));
  const id = ids.has(base) ? `${base}-${ids.size}` : base;
  return insertItem(document, first.at.pointer, 'before', { id, action: 'configure', duration: '0s', set });
}
