import type { ActionStep } from '../../../model/plan.js';

/** True for a drain or a NoExecute taint, false for a step that reverses one, and undefined for any other step. */
export function emptiesNodes({ action, operation = '' }: ActionStep): boolean | undefined {
  if (action === 'drain') return true;
  if (action === 'uncordon') return false;
  return action === 'taint' && operation.includes(':NoExecute') ? !/-"?\]?$/.test(operation) : undefined;
}
