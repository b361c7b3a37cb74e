/** A Terraform or OpenTofu plan in JSON. */
import type { Inventory } from '../../../model/inventory.js';
import { list } from '../../../model/list.js';
import { isTerraformJson } from '../../../source/terraform.js';
import type { FileSpan, RunbookContext, RunbookReader, RunbookStep } from '../runbook.js';
import { clusterOf, describeUnread, outcomeOf, problemsOf, type ResourceOutcome, stepsOf } from './outcomes.js';
import { passive, readChanges, type ResourceChange } from './plan.js';

const touchesCluster = ({ controlPlane, steps = [], problems = [] }: ResourceOutcome): boolean =>
  controlPlane !== undefined || steps.length + problems.length > 0;

/** Pools of different clusters often have the same names. So if a plan has several clusters, the inventory's name must select one. */
function inOneCluster(outcomes: readonly ResourceOutcome[], { name }: Inventory): readonly ResourceOutcome[] {
  const clusters = [...new Set(outcomes.flatMap(({ change }) => (change.before ? (clusterOf(change) ?? []) : [])))];
  if (clusters.length < 2) return outcomes;
  const own = clusters.find((cluster) => cluster === name.split(/[/_:]/).at(-1) || cluster === name);
  return outcomes.map((outcome) => {
    const { change } = outcome;
    const cluster = clusterOf(change);
    if (cluster === undefined || cluster === own || !touchesCluster(outcome)) return outcome;
    const reason = own === undefined ? `it is unknown which of ${list(clusters, 'or')} the input describes` : `the input describes ${own}`;
    const message = `${passive(change)} in the cluster ${cluster}, and is not simulated: ${reason}`;
    const advice = `check the plan against a snapshot in a folder named ${cluster}`;
    return { change, problems: [{ severity: own === undefined ? 'error' : 'warning', message, advice }] };
  });
}

interface Apply {
  readonly selected?: readonly ResourceChange[];
  readonly inSequence?: boolean;
  /** Other commands may follow it. */
  readonly isInScript?: boolean;
  /** Stands for an apply that changes no node. */
  readonly at: FileSpan;
}

/** The steps of applying the `selected` resources. */
export function applySteps(
  resources: readonly ResourceChange[],
  { selected = resources, inSequence = false, isInScript, at }: Apply,
  { inventory, report, spend }: RunbookContext & { readonly inventory: Inventory },
): RunbookStep[] {
  spend(at, resources.length);
  const all = resources.map((change) => (selected.includes(change) ? outcomeOf(change, { inventory, resources }) : { change }));
  const outcomes = inOneCluster(all, inventory);
  for (const problem of outcomes.flatMap(problemsOf)) report(problem);
  for (const { change, outlastsApply } of isInScript ? outcomes : [])
    if (outlastsApply)
      report({
        at: change.at,
        severity: 'warning',
        message: `${change.address} starts ${outlastsApply}, for which Terraform does not wait: later commands are simulated as if it did`,
        advice: 'wait for it before the next command',
      });
  const unread = describeUnread(outcomes);
  if (unread)
    report({
      at: unread.first.at,
      severity: 'warning',
      message: `${unread.text} are not simulated`,
      advice: 'only clusters, node pools and machines are read',
    });
  const steps = stepsOf(outcomes, inSequence);
  return steps.length > 0 ? steps : [{ at, document: { id: 'apply', action: 'run', command: 'terraform apply', affects: {} } }];
}

export const terraformReader: RunbookReader = {
  format: 'terraform',
  needsCluster: true,
  accepts: ({ text }) => isTerraformJson(text),
  read: (input, context) =>
    applySteps(readChanges(input), { at: { file: input.file, start: 0, end: 1 } }, { ...context, inventory: context.inventory! }),
};
