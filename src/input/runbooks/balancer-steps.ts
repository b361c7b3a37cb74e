/** Replaces the commands of load balancers in a runbook. A command that stays is reported when the plan is resolved. */
import type { BalancerCommand } from '../../model/balancer-requests.js';
import type { Inventory } from '../../model/inventory.js';
import { soleBalancerCommand } from './commands/balancers/reading.js';
import { type BalancerStep, balancerSteps, openSession, passStep } from './commands/balancers/session.js';
import { parseCommand } from './commands/parse.js';
import { hasTarget, leavesOf, namedNodes } from './groups.js';
import type { RunbookStep, StepDocument } from './runbook.js';

function commandOf({ document }: RunbookStep): BalancerCommand | undefined {
  const { action, command, affects } = document;
  if (action !== 'run' || typeof command !== 'string' || affects !== undefined || hasTarget(document)) return undefined;
  return soleBalancerCommand(parseCommand(command));
}

const ownHosts = ({ document }: RunbookStep): readonly string[] => namedNodes((document['each'] as StepDocument | undefined) ?? document);
const allHosts = (steps: readonly RunbookStep[]): string[] => steps.flatMap((step) => [...ownHosts(step), ...allHosts(step.steps ?? [])]);

export function withBalancerSteps(steps: readonly RunbookStep[], inventory: Inventory): readonly RunbookStep[] {
  const leaves = leavesOf(steps);
  const commands = leaves.flatMap((step) => commandOf(step) ?? []);
  if (commands.length === 0) return steps;
  const hosts = new Set(allHosts(steps));
  const failsOver = leaves.some(({ document }) => document['action'] === 'failover');
  const session = openSession(inventory, { commands, failsOver, namesHost: (host) => hosts.has(host) });

  function rewrite(step: RunbookStep, batch: readonly string[], inParallel: boolean): RunbookStep[] {
    const nodes = ownHosts(step).length > 0 ? ownHosts(step) : batch;
    if (step.steps) return [{ ...step, steps: step.steps.flatMap((inner) => rewrite(inner, nodes, 'parallel' in step.document)) }];
    const command = commandOf(step);
    if (!command) passStep(session, step.document as BalancerStep, nodes);
    const documents = command ? balancerSteps(session, [command]) : [];
    if (typeof documents === 'string' || documents.length === 0) return [step];
    const { action: _action, command: _command, ...written } = step.document;
    const parts = documents.map((own, index) => ({ ...step, document: index < documents.length - 1 ? own : { ...own, ...written } }));
    return inParallel && parts.length > 1 ? [{ document: { sequence: [] }, at: step.at, steps: parts }] : parts;
  }
  return steps.flatMap((step) => rewrite(step, [], false));
}
