import { settleTimeOf } from '../../model/gate-command.js';
import type { Inventory } from '../../model/inventory.js';
import { memoizePerKey, memoizeRecent } from '../../model/memoize.js';
import type { Gate } from '../../model/plan.js';
import { parseShell, simpleCommands, type Syntax } from '../../source/shell.js';
import type { Installation } from './addon.js';
import { healthReports } from './health.js';
import { installationsOf } from './installations.js';

const MAX_SCRIPT_DEPTH = 3;

/** The installations whose recovery a gate waits for. */
export const installationsCheckedBy = memoizePerKey(
  (inventory: Inventory, gate: Gate): readonly Installation[] =>
    typeof gate !== 'string' && canFail(gate.command) ? matchInstallations(installationsOf(inventory), gate) : [],
  (gate) => typeof gate !== 'string' && JSON.stringify([gate.command, gate.expect]),
);

/** How long the cluster must stay healthy for a `premortem gate` command to pass. Undefined unless the command checks the whole cluster. */
export const clusterGateSettleTime = memoizeRecent((command: string): number | undefined =>
  command.includes('premortem') && canFail(command)
    ? parseShellCalls(command)
        .map(settleTimeOf)
        .find((time) => time !== undefined)
    : undefined,
);

/** Whether the simulation models the condition that a step waits for. Any other check is assumed to pass at once. */
export const isSimulatedGate = (inventory: Inventory, gate: Gate): boolean =>
  typeof gate === 'string' || clusterGateSettleTime(gate.command) !== undefined || installationsCheckedBy(inventory, gate).length > 0;

/** Whether the status of an installation shows that its replicas have caught up. The status of a Kafka cluster does not. */
const statusShowsRecovery = ({ addon }: Installation): boolean =>
  healthReports().some((report) => report.addon === addon && !report.omitsResync);

/** The installations whose recovery `premortem gate` waits for. */
export const installationsSeenByGate = (inventory: Inventory): Installation[] => installationsOf(inventory).filter(statusShowsRecovery);

const alwaysSucceeds = (node: Syntax.SyntaxNode): boolean =>
  node.type === 'AndOr'
    ? node.operators.at(-1) === '||' && alwaysSucceeds(node.commands.at(-1)!)
    : node.type === 'Command' && /^(?:echo|printf|true|:)$/.test(node.name?.value ?? '');

/** Whether the shell command of a health check can fail or keep waiting. A polling loop can, even if `echo` follows the loop. */
const canFail = (text: string): boolean => {
  const commands = parseShell(text).statements.map(({ command }) => command);
  return !commands.every(alwaysSucceeds) && !(commands.at(-1)!.type === 'AndOr' && alwaysSucceeds(commands.at(-1)!));
};

/** The words of each command in a shell text, including commands in quoted scripts. */
function parseShellCalls(text: string, depth = 0): (readonly string[])[] {
  const calls = simpleCommands(text).map(({ words }) => words);
  const scripts = depth < MAX_SCRIPT_DEPTH ? calls.flat().filter((word) => /\s/.test(word)) : [];
  return [...calls, ...scripts.flatMap((script) => parseShellCalls(script, depth + 1))];
}

/** Separates the namespace of a kubectl call from its other words. */
function splitNamespace(words: readonly string[]): { namespace: string | undefined; rest: readonly string[] } {
  const start = words.findIndex((word) => /(?:^|[/.])(?:kubectl|oc)$/.test(word));
  const all = words.flatMap((word) => /^(-n|--namespace)=(.*)/.exec(word)?.slice(1) ?? word);
  const index = start < 0 ? -1 : all.findIndex((word, at) => at > start && /^(?:-n|--namespace)$/.test(word));
  if (index < 0) return { namespace: undefined, rest: words };
  return { namespace: /^[a-z0-9-]+$/.exec(all[index + 1] ?? '')?.[0], rest: all.toSpliced(index, 2) };
}

/** The add-on installations whose recovery a shell command checks. Patterns match its whole text, including queries and filters. */
function matchInstallations(installations: readonly Installation[], { command, expect }: Exclude<Gate, string>): readonly Installation[] {
  if (clusterGateSettleTime(command) !== undefined) return installations.filter(statusShowsRecovery);
  const text = expect === undefined ? command : `${command} | grep ${expect}`;
  const calls = parseShellCalls(command).map(splitNamespace);
  const wanted = calls.find(({ namespace }) => namespace !== undefined)?.namespace;
  const candidates = installations.filter(
    ({ namespace, recovery }) => (wanted === undefined || wanted === namespace) && recovery.patterns.every((pattern) => pattern.test(text)),
  );
  const words = calls.flatMap(({ rest }) => rest).filter((word) => !/\s/.test(word));
  if (candidates.length === 1 || words.some((word) => /^--all\b/.test(word))) return candidates;
  const names = new Set([...words, expect ?? ''].flatMap((word) => word.match(/[\w-]+/g) ?? []));
  return candidates.filter(({ name, members }) => names.has(name) || members.some(({ pod }) => names.has(pod)));
}
