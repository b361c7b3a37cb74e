/** A script that works on its own host while it has one node drained runs on that node. */
import { cordons, everyPart, type Part, type StepPart, stepsIn } from '../../../model/procedure.js';
import { unknownNames } from '../../../source/shell.js';
import { isNodeObject, isStopped } from './hosts.js';
import type { Trial } from './trial.js';

export const OWN_HOST = 'HOSTNAME';

const stopsOwnHost = ({ node, effect, alsoNeeds }: StepPart): boolean =>
  node === undefined &&
  (effect === 'change' ? alsoNeeds !== undefined : /^(?:reboot|shutdown|stop-|restart-|install-|unread)/.test(effect));

function worksWhileCordoned(parts: readonly Part[]): boolean {
  const steps = stepsIn(parts);
  const start = steps.findIndex(cordons);
  const end = steps.findLastIndex(({ effect }) => effect === 'uncordon');
  const isInLoop = everyPart(parts).some((part) => part.kind === 'each' && part.nodes.includes(steps[start]?.node ?? ''));
  return start >= 0 && !isInLoop && steps.slice(start, end > start ? end : undefined).some(stopsOwnHost);
}

/** The name of that node, or else the first of the `variables` for it. A script that connects to the node runs elsewhere. */
export function ownNodeIn({ uses }: Trial, parts: readonly Part[], variables: readonly string[]): string | undefined {
  const [node, other] = uses.filter(isNodeObject);
  if (other || !worksWhileCordoned(parts)) return undefined;
  if (node) return node.commands.length > 0 || isStopped(node) ? undefined : node.name;
  return uses.some(({ name }) => unknownNames(name).some((host) => variables.includes(host))) ? undefined : variables[0];
}
