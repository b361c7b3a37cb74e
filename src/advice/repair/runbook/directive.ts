import type { ActionStep } from '../../../model/plan.js';
import { oneLine } from '../../../kubernetes/procedure/shell.js';
import { stepDocument } from '../step-document.js';
import { yamlFlow } from '../write.js';

/** The fields that the surrounding lines express. */
const LEFT_OUT: ReadonlySet<string> = new Set([
  'id',
  'node',
  'nodes',
  'batch',
  'maxUnavailable',
  'wait',
  'async',
  'delay',
  'onFailure',
  'cleansUp',
  'apiServer',
  'rollback',
]);

/** The `premortem:` comment that tells `lint` what the next command does. */
export function directive(step: ActionStep, nodes: readonly string[]): string {
  const own = stepDocument({ ...step, gates: step.action === 'gate' ? step.gates : [] });
  const fields = Object.entries(own).filter(([name]) => !LEFT_OUT.has(name));
  return `# premortem: ${oneLine(yamlFlow({ ...Object.fromEntries(fields), ...(nodes.length > 0 && { nodes }) }))}`;
}
