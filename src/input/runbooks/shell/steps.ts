/** Adds steps to the plan, and keeps the script's view of the cluster up to date. */
import { baseName } from '../../../source/paths.js';
import { actionsWith } from '../../../model/actions.js';
import { isKnownCommand, looksDisruptive } from '../commands/steps.js';
import { kubectlGet, kubectlOptions } from '../cluster/kubectl-get.js';
import { afterStep } from '../cluster/view.js';
import { hasTarget, onlyWaits } from '../groups.js';
import type { FailureSite, RunbookStep, StepDocument } from '../runbook.js';
import { attempt, splitLines } from '../text/evaluation.js';
import { viewOf } from './observations.js';
import { type State } from './state.js';
import { record } from './failures/history.js';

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
  const view = { ...viewOf(state), observe: () => true, missLabel: () => undefined };
  const names = attempt(() => kubectlGet(kubectlOptions(['get', 'nodes', '-o', 'name', '-l', selector.join()]), view));
  return { ...document, nodes: splitLines(names ?? '').map(baseName) };
}

const ADDS_NODES = / (?:create[ -]nodegroup|nodepool add|node-pools create|update-nodegroup-config)\b/;

const changesCluster = (step: RunbookStep): boolean =>
  step.document.action === 'run' ? isDisruptive(step) || ADDS_NODES.test(String(step.document.command)) : !onlyWaits(step);

export function addSteps(state: State, steps: readonly RunbookStep[], site?: FailureSite): void {
  if (steps.length > 0) record(state, steps, site);
  for (const step of steps) {
    state.steps.push(step);
    state.changes = afterStep({ changes: state.changes, inventory: state.session.context.inventory }, withNodeNames(state, step.document));
    if (changesCluster(step)) {
      state.actions++;
      state.session.failedChecks.length = 0;
    }
    if (!onlyWaits(step) && !state.fails) state.observations = [];
  }
}

export const isUnrecognized = (document: StepDocument): boolean =>
  document.action === 'run' && !isKnownCommand(document, hasTarget(document));
