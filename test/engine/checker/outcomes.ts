/** Reads all paths of a script and checks them, without a cluster or a simulation. */
import { checkProcedure } from '../../../src/engine/checker/check.js';
import { offsetsOf } from '../../../src/input/read/explain/problem.js';
import { openRunbook } from '../../../src/input/runbooks/open.js';
import { readProcedure } from '../../../src/input/runbooks/paths/read.js';
import { shellReader } from '../../../src/input/runbooks/shell/reader.js';

/** Each fault as `fault@line`, and each undecided property as `property?@line`. */
export function outcomesOf(text: string, args: readonly string[] = []): string[] {
  const input = { file: 'roll.sh', text };
  const { runbook } = openRunbook(input, shellReader, { args });
  const { outcomes, unread } = checkProcedure(readProcedure(input, runbook, () => undefined));
  const lineOf = (place) => text.slice(0, offsetsOf(place).start).split('\n').length;
  const found = outcomes.map(({ fault, property, place, undecidedAt }) =>
    undecidedAt ? `${property}?@${lineOf(undecidedAt)}` : `${fault}@${lineOf(place)}`,
  );
  return [...new Set([...found, ...(unread ? [`unread@${lineOf(unread)}`] : [])])].sort();
}

export const DRAIN = 'kubectl drain "$n" --ignore-daemonsets';
export const BOOT_ID = 'kubectl get node "$n" -o jsonpath={.status.nodeInfo.bootID}';
export const REBOOT = 'ssh "$n" sudo systemctl reboot || true';
export const BOOTED = `until id=$(${BOOT_ID}) && [ "$id" != "$old" ]; do sleep 5; done`;
export const READY = 'kubectl wait --for=condition=Ready "node/$n" --timeout=5m';
export const UNCORDON = 'kubectl uncordon "$n"';
