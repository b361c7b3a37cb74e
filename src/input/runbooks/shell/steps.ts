/** Adds steps to the plan, and keeps the script's view of the cluster up to date. */
import { baseName } from '../../../source/paths.js';
import { actionsWith } from '../../../model/actions.js';
import { isKnownCommand, looksDisruptive } from '../commands/steps.js';
import { kubectlGet, kubectlOptions } from '../cluster/kubectl-get.js';
import { withUpdates } from '../cluster/outdated.js';
import { ADDS_NODES, updatesOf } from '../cluster/step-updates.js';
import { afterStep } from '../cluster/view.js';
import { mapLeaves } from '../failures.js';
import { withEffect } from '../stated-effects.js';
import { hasTarget, leavesOf, onlyWaits } from '../groups.js';
import type { FailureSite, RunbookStep } from '../runbook.js';
import type { StepDocument } from '../../../model/step-document.js';
import { attempt, splitLines } from '../text/evaluation.js';
import { viewOf } from './observations.js';
import { type State } from './state.js';
import { record } from './failures/history.js';
import { UNREAD_WAIT, workOfStep } from '../comment-scope.js';

const DISRUPTIVE: ReadonlySet<unknown> = actionsWith('stopsHost', 'restartsProcess', 'evictsPods', 'targetsWorkload', 'irreversible');

export const isDisruptive = ({ document: { action, command } }: Pick<RunbookStep, 'document'>): boolean =>
  DISRUPTIVE.has(action) || (typeof command === 'string' && looksDisruptive(command));

const STOPS_HOST: ReadonlySet<unknown> = actionsWith('stopsHost');

export const stopsHost = ({ document }: RunbookStep): boolean => STOPS_HOST.has(document.action);

/** A step with the nodes that its labels select. */
function withNodeNames(state: State, document: StepDocument): StepDocument {
  const { nodes } = document;
  const labels = String(nodes) === '*' ? {} : typeof nodes === 'object' && 'labels' in nodes ? nodes.labels : undefined;
  if (!labels) return document;
  const selector = Object.entries(labels).map(([key, value]) => (value === '' ? key : `${key}=${value}`));
  const view = { ...viewOf(state), observe: () => true, isPolled: true, missLabel: () => undefined };
  const names = attempt(() => kubectlGet(kubectlOptions(['get', 'nodes', '-o', 'name', '-l', selector.join()]), view));
  return names === undefined ? document : { ...document, nodes: splitLines(names).map(baseName) };
}

/** The steps inside a group, such as those of a playbook that the script runs, each with its nodes. */
function documentsIn({ document, steps }: RunbookStep, batch: StepDocument['nodes']): StepDocument[] {
  if (steps) return steps.flatMap((step) => documentsIn(step, document.each?.nodes ?? batch));
  return [batch === undefined || hasTarget(document) ? document : { ...document, nodes: batch }];
}

const changesCluster = (step: RunbookStep): boolean =>
  step.document.action === 'run' ? isDisruptive(step) || ADDS_NODES.test(String(step.document.command)) : !onlyWaits(step);

/** Call it for the steps of each command, whether or not they can be simulated. */
export function noteSteps({ session, fails, isTested }: State, steps: readonly RunbookStep[]): void {
  const { noteWork, inventory } = session.context;
  if (!noteWork) return;
  const isProbe = fails !== undefined && (isTested || session.provenance.isCollecting);
  for (const step of leavesOf(steps)) {
    const work = workOfStep(step, inventory);
    if (work) noteWork(isProbe && work.kind === 'unknown' ? UNREAD_WAIT : work);
  }
}

export function addSteps(state: State, given: readonly RunbookStep[], site?: FailureSite): void {
  const { statedEffect, session } = state;
  const steps = statedEffect ? mapLeaves(given, (step) => withEffect(step, statedEffect, session.context.inventory)) : given;
  if (state.recording) return session.paths!.addSteps(state, steps);
  noteSteps(state, steps);
  if (steps.length > 0) record(state, steps, site);
  for (const step of steps) {
    state.steps.push(step);
    if (!step.steps && !onlyWaits(step)) session.context.noteRole(step.at, 'acts');
    for (const document of documentsIn(step, undefined))
      state.changes = afterStep({ changes: state.changes, inventory: state.session.context.inventory }, withNodeNames(state, document));
    if (changesCluster(step)) {
      state.actions++;
      state.session.failedChecks.length = 0;
    }
    if (!onlyWaits(step) && !state.fails) state.observations = [];
  }
}

/** Makes unknown what some steps would change that cannot be simulated. */
export function forgetFactsOf(state: State, documents: readonly StepDocument[]): void {
  const { inventory } = state.session.context;
  if (!inventory) return;
  const updates = documents.flatMap((document) => updatesOf(document, inventory, false));
  state.changes = withUpdates(state.changes, updates);
}

export const isUnrecognized = (document: StepDocument): boolean =>
  document.action === 'run' && !isKnownCommand(document, hasTarget(document));
