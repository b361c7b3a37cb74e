/** Checks that a new script or playbook has every command of what it was made from. */
import type { Pair } from '../../model/plan.js';
import { baseName } from '../../source/paths.js';
import type { Place } from '../../model/place.js';
import { isRecord } from '../../model/values.js';
import { withWords } from '../../procedure/shell.js';
import { apiServerStop } from '../../procedure/api-server.js';
import { NODE } from '../../kubernetes/platforms/command.js';
import type { Stage } from '../../procedure/stages.js';
import type { Parsed } from '../../read/fragment.js';
import { runbookSteps } from '../../runbooks/interpret.js';
import { placeAt } from '../../runbooks/problems.js';
import { OWN_NODES, traceOfCommand } from '../../runbooks/run-step.js';
import type { Traced, TracedCall } from '../../runbooks/runbook.js';
import { hasUnknown, showUnknown, simpleCommands } from '../../source/shell.js';
import { callOf } from '../../runbooks/shell/trace.js';
import { userCommand } from '../../procedure/user-commands.js';

export interface Obstacle {
  readonly place: Place;
  /** What cannot be translated, as a noun phrase. */
  readonly what: string;
}

interface Generated {
  readonly texts: ReadonlySet<string>;
  readonly calls: readonly TracedCall[];
}

function generatedBy(stages: readonly Stage[]): Generated {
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
  return {
    texts: new Set(commands.map(({ text }) => text)),
    calls: commands.flatMap(({ text, host }) => simpleCommands(text).map((command) => callOf(command, host))),
  };
}

/** Spellings of one request to systemd (systemctl(1), reboot(8), shutdown(8)). */
const REBOOT = /^(?:reboot|systemctl reboot|shutdown -r now)$/;

const tokensOf = ({ words }: TracedCall): string[] => words.flatMap((word) => word.split(word.startsWith('--') ? '=' : '/'));

/** kubectl may get further flags, except where it waits: those would change the limit. */
function isCarriedBy(call: TracedCall, other: TracedCall): boolean {
  const matches = (word: string, candidate = ''): boolean =>
    word === candidate || (word.includes(OWN_NODES) && word.split(OWN_NODES).every((part) => candidate.includes(part)));
  if (!matches(call.host ?? '', other.host) && call.host !== OWN_NODES) return false;
  const [own, others] = [call, other].map(({ words }) => [baseName(words[0]!), ...words.slice(1)].join(' '));
  if (REBOOT.test(own!) && REBOOT.test(others!)) return true;
  if (call.words[0] === 'kubectl' && !call.words.some((word) => word === 'wait' || word === 'status'))
    return tokensOf(call).every((token) => tokensOf(other).some((candidate) => matches(token, candidate)));
  return call.words.length === other.words.length && call.words.every((word, index) => matches(word, other.words[index]));
}

function missingFrom({ calls }: Generated, entry: Traced): string | undefined {
  if ('obstacle' in entry) return entry.obstacle;
  const text = showUnknown(entry.words.join(' '));
  if (entry.words.some(hasUnknown)) return `a value that is known only at run time, in ${text}`;
  return calls.some((other) => isCarriedBy(entry, other)) ? undefined : `the command ${text}`;
}

/** The commands of the `run` steps of a ChangePlan. */
function writtenCommands(value: unknown, pointer: string, isInLoop = false): { text: string; pointer: string; hasNodes: boolean }[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => writtenCommands(item, `${pointer}/${index}`, isInLoop));
  if (!isRecord(value)) return [];
  const hasNodes = isInLoop || ['each', 'node', 'nodes', 'role'].some((field) => value[field] !== undefined);
  if (value.action === 'run' && typeof value.command === 'string')
    return [{ text: value.command, pointer: `${pointer}/command`, hasNodes }];
  return ['spec', 'steps', 'parallel', 'sequence'].flatMap((key) => writtenCommands(value[key], `${pointer}/${key}`, hasNodes));
}

function inPlan({ file, documents }: Parsed, { plan, inventory }: Pair, stages: readonly Stage[]): Obstacle[] {
  const generated = generatedBy(stages);
  const nodes = ['', ...new Set(stages.flatMap(({ batches, tasks }) => [...batches.flat(), ...tasks.flatMap((task) => task.nodes ?? [])]))];
  const isVerbatim = (text: string): boolean =>
    nodes.some((node) =>
      [true, false].some((isRemote) => generated.texts.has(withWords(userCommand(text, node, isRemote), { node, address: node }))),
    );
  return writtenCommands(documents[Number(plan.at.pointer.slice(1))], plan.at.pointer).flatMap(({ text, pointer, hasNodes }) => {
    // The graceful stop of an API server is an edit of `fix` itself.
    if (isVerbatim(text.trim()) || text === apiServerStop(inventory)?.command) return [];
    return traceOfCommand(text, hasNodes, inventory).flatMap((entry) => {
      const what = missingFrom(generated, entry);
      return what === undefined ? [] : { place: { file, pointer }, what: what.replaceAll(OWN_NODES, '$NODE') };
    });
  });
}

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
  (parsed.runbook ? inRunbook : inPlan)(parsed, pair, stages);
