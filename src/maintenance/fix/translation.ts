/** Checks that a new script or playbook has every command of what it was made from. */
import { NODE } from '../../kubernetes/platforms/command.js';
import type { Place } from '../../model/place.js';
import type { Pair, Plan, WrittenCommand } from '../../model/plan.js';
import { withWords } from '../../kubernetes/procedure/shell.js';
import type { Stage } from '../../kubernetes/procedure/stages.js';
import type { Parsed } from '../../input/read/fragment.js';
import { runbookSteps } from '../../input/runbooks/interpret.js';
import { placeAt } from '../../input/runbooks/problems.js';
import type { Traced, TracedCall } from '../../input/runbooks/runbook.js';
import { callOf } from '../../input/runbooks/shell/trace.js';
import { readWork } from '../../input/runbooks/work.js';
import { baseName } from '../../source/paths.js';
import { hasUnknown, showUnknown, simpleCommands } from '../../source/shell.js';

export interface Obstacle {
  readonly place: Place;
  /** What cannot be translated, as a noun phrase. */
  readonly what: string;
}

function generatedBy(stages: readonly Stage[]): TracedCall[] {
  const commands = stages.flatMap(({ tasks, batches }) =>
    tasks.flatMap(({ command, nodes = batches.flat() }) =>
      command.isPrecaution
        ? []
        : (nodes.length > 0 ? nodes : ['']).map((node) => ({
            text: withWords(command.text, { node, address: node }),
            host: command.host === NODE ? node : command.host,
          })),
    ),
  );
  return commands.flatMap(({ text, host }) => simpleCommands(text).map((command) => callOf(command, host)));
}

/** Spellings of one request to systemd (systemctl(1), reboot(8), shutdown(8)). */
const REBOOT = /^(?:reboot|systemctl reboot|shutdown -r now)$/;

const tokensOf = ({ words }: TracedCall): string[] => words.flatMap((word) => word.split(word.startsWith('--') ? '=' : '/'));

/** kubectl may get further flags, except where it waits: those would change the limit. */
function isCarriedBy(call: TracedCall, other: TracedCall): boolean {
  if (call.host !== other.host) return false;
  const [own, others] = [call, other].map(({ words }) => [baseName(words[0]!), ...words.slice(1)].join(' '));
  if (REBOOT.test(own!) && REBOOT.test(others!)) return true;
  if (call.words[0] === 'kubectl' && !call.words.some((word) => word === 'wait' || word === 'status'))
    return tokensOf(call).every((token) => tokensOf(other).includes(token));
  return call.words.length === other.words.length && call.words.every((word, index) => word === other.words[index]);
}

function missingFrom(calls: readonly TracedCall[], entry: Traced): string | undefined {
  if ('obstacle' in entry) return entry.obstacle;
  const text = showUnknown(entry.words.join(' '));
  if (entry.words.some(hasUnknown)) return `a value that is known only at run time, in ${text}`;
  // The words do not show whether they were quoted.
  if (entry.words.some((word) => /[*?]|^~|\[.*\]/.test(word))) return `a pattern, in ${text}`;
  return calls.some((other) => isCarriedBy(entry, other)) ? undefined : `the command ${text}`;
}

/** The plan with the commands of its `run` steps as they were typed, each with where it runs. */
export function withTypedCommands(plan: Plan): Plan {
  const commands = [...(plan.typed ?? [])].map(([id, { hasNodes, place: _at, ...typed }]): [string, WrittenCommand] => {
    const { place, reboot } = readWork(typed.text);
    return [id, { ...typed, reboot, isLocal: place !== 'node' || !(hasNodes || typed.isDeclared) }];
  });
  const others = [...(plan.commands ?? [])].filter(([id]) => !commands.some(([owner]) => id === owner || id.startsWith(`${owner}/`)));
  return { ...plan, commands: new Map([...others, ...commands]) };
}

const inPlan = ({ typed }: Plan): Obstacle[] =>
  [...(typed?.values() ?? [])].flatMap(({ text, hasNodes, place }) =>
    hasNodes && readWork(text).place === 'mixed'
      ? { place, what: 'a command with parts for the node and for your machine, which need a step each' }
      : [],
  );

function inRunbook(parsed: Parsed, { inventory }: Pair, stages: readonly Stage[]): Obstacle[] {
  const generated = generatedBy(stages);
  const entries = new Map<string, Traced>();
  const trace = (entry: Traced): void => void entries.set(JSON.stringify(entry), entry);
  const { problems, reading } = runbookSteps({ ...parsed }, { ...parsed.runbook!, trace }, inventory);
  return [
    ...[...entries.values()].flatMap((entry) => {
      const what = missingFrom(generated, entry);
      return what === undefined ? [] : { place: placeAt(entry.at), what };
    }),
    ...problems.flatMap(({ at, severity, message }) => (severity === 'info' ? [] : { place: placeAt(at), what: showUnknown(message) })),
    ...reading.guesses.flatMap(({ place, answer }) => (answer ? [] : { place, what: 'a guess that is not confirmed' })),
  ];
}

/** What the stages lack of the file that the plan was read from, as it is written. */
export const obstaclesOf = (parsed: Parsed, pair: Pair, stages: readonly Stage[]): Obstacle[] =>
  parsed.runbook ? inRunbook(parsed, pair, stages) : inPlan(pair.plan);
