/** What an error handler may do before it exits, and still count as stopping the runbook. */
import { actionsWith } from '../../model/actions.js';
import { soleBalancerCommand } from './commands/balancers/reading.js';
import { parseCommand } from './commands/parse.js';
import { manifestsOperation } from './commands/resolve/static-pods.js';
import { looksDisruptive } from './commands/steps.js';
import type { StepDocument } from '../../model/step-document.js';

const KEEPS_PODS: ReadonlySet<unknown> = actionsWith('keepsPods');

/** Whether a step only undoes a preparation: it stops no host, component or workload. */
export function isRollback({ action, operation, replicas, taint, command }: StepDocument): boolean {
  if (action === 'restart') return operation === 'start';
  if (action === 'scale') return replicas !== 0;
  if (action === 'taint') return [taint].flat().every((change) => String(change).endsWith('-'));
  if (action !== 'run') return action === 'start' || KEEPS_PODS.has(action);
  const effects = parseCommand(String(command));
  return !looksDisruptive(String(command)) || soleBalancerCommand(effects) !== undefined || manifestsOperation(effects) === 'start';
}

/** Whether a step puts a node, a member or a service back into service. */
export function restoresService({ action, operation = 'enable', command }: StepDocument): boolean {
  if (action === 'run') return soleBalancerCommand(parseCommand(String(command))) !== undefined || /\buncordon\b/.test(String(command));
  return action === 'uncordon' || (action === 'lb-member' && operation === 'enable') || (action === 'restart' && operation === 'start');
}
