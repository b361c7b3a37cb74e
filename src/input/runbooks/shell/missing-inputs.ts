/** Finds out why a command cannot be simulated as it stands. */
import { describesPower } from '../stated-effects.js';
import { actionsWith } from '../../../model/actions.js';
import { lazyRegex } from '../../../model/regex.js';
import { nodeApiClients, nodeUpgradeCommands } from '../../../kubernetes/platforms/names.js';
import { baseName } from '../../../source/paths.js';
import { formatCommand, hasUnknown, showUnknown, type SimpleCommand, unknownValue } from '../../../source/shell.js';
import { readBalancerCommand } from '../commands/balancers/reading.js';
import { parseCommand } from '../commands/parse.js';
import { programReaders, traitsOf } from '../commands/programs.js';
import { commandSteps, looksDisruptive, risksOfCommand } from '../commands/steps.js';
import type { StepDocument } from '../../../model/step-document.js';
import { decisiveValues, withoutAccount } from './decisive.js';
import { commandText } from './edits.js';
import type { Advice, State } from './state.js';
import { isDisruptive, isUnrecognized } from './steps.js';
import { NAME_THE_HOST, variableAdvice } from './unknowns.js';
import { destroysNode, leavesHost } from '../../../model/footprint.js';
import { risksOf } from '../../../model/effects.js';

/** Stands for the unknown host of a command, to find out whether the command acts on its host. */
const SOME_HOST = ['some-host'];
const REBOOTS_HOST = /(?<![\w/@-])(?:reboot|shutdown|poweroff)(?![\w-])/;

/** An import of anything but the modules with which scripts process text, or a function that starts a program. */
const PYTHON_ACTS =
  /\bimport\s(?!(?:(?:json|sys|re|os|yaml|datetime|time|math|collections)\b[, ]*)+(?:$|;))|\bos\.(?:system|popen|exec|spawn|kill)|__import__/m;

function executesDisruptiveInput({ words: [program = ''], input }: SimpleCommand): boolean {
  if (input === undefined || !traitsOf(baseName(program).replace(/(?<=python)[\d.]+$/, '')).executesInput) return false;
  if (/python/.test(program) && !PYTHON_ACTS.test(input)) return false;
  return REBOOTS_HOST.test(input) || looksDisruptive(input.slice(0, 10_000).replaceAll('@reboot', ''));
}

function isSameStep(a: readonly StepDocument[], b: readonly StepDocument[]): boolean {
  return a.map(isUnrecognized).join() === b.map(isUnrecognized).join();
}

function isForeign(command: SimpleCommand): boolean {
  const [program = '', verb] = command.words;
  if (program === 'helm' && verb === 'upgrade') return true;
  return !programReaders().has(baseName(program)) && parseCommand(formatCommand(command)).calls[0]?.effect.kind !== 'power';
}

/** Such as `crictl rm $(crictl ps -q)`, whose operands are containers or processes. It is judged by the node on which it runs. */
function takesLocalIds(command: SimpleCommand): boolean {
  const { actsOnHost, changesFiles } = traitsOf(command.words[0]!);
  return !actsOnHost && !changesFiles && !leavesHost(risksOf(parseCommand(formatCommand(command)).calls));
}

/** The name of a snapshot and the place of the old data do not matter. Nor does the ID of a member, unless a cluster is given. */
function isEtcdWork({ session }: State, command: SimpleCommand): boolean {
  const { memberChange: change, subcommand } = parseCommand(formatCommand(command)).calls[0] ?? {};
  if (subcommand === 'member remove') return session.context.inventory?.assumed !== undefined;
  return change?.kind === 'wipe' || (change?.kind === 'restore' && !hasUnknown(change.dataFolder ?? ''));
}

const namesNodePattern = lazyRegex`\b(?:drain|(?:un)?cordon|delete nodes?|${nodeApiClients}|instances?|vm|qm|virsh)\b`;

export const isDescribedPower = ({ statedEffect, session }: State, command: SimpleCommand): boolean =>
  statedEffect !== undefined && describesPower(statedEffect, formatCommand(command), session.context.inventory);

/** Why the steps of a command cannot be simulated, and what to do about it. */
export function missingInput(
  state: State,
  command: SimpleCommand,
  documents: readonly StepDocument[],
): readonly [string, Advice] | undefined {
  const { balancer } = readBalancerCommand(command) ?? {};
  const requests = JSON.stringify(balancer?.requests ?? []);
  if (balancer) return hasUnknown(requests) ? ['this command depends on an unknown value', variableAdvice(state, requests)] : undefined;
  const inputs = [...(state.hosts ?? []), ...command.words].join(' ').replaceAll(`${unknownValue('HOME')}/`, '~/');
  const isAffected = (document: StepDocument): boolean =>
    document.action === 'run'
      ? isDisruptive({ document }) || /\b(?:un)?cordon\b|^(?:\S+ )*systemctl (?:restart|stop) \W/.test(inputs)
      : showUnknown(JSON.stringify({ ...document, command: undefined })).includes('${');
  const isRecognized = documents.length === 1 && documents[0]!.action === 'run' && !isUnrecognized(documents[0]!);
  const needed = isRecognized && hasUnknown(inputs) ? [...(state.hosts ?? []), decisiveValues(command)].join(' ') : withoutAccount(inputs);
  // No value makes an unrecognized program known.
  const isFutile =
    documents.every(isUnrecognized) &&
    !hasUnknown(state.hosts?.join() ?? '') &&
    (isForeign(command) || isEtcdWork(state, command) || (state.hosts !== undefined && takesLocalIds(command)));
  if (hasUnknown(command.words[0]!) || (hasUnknown(needed) && !isFutile && documents.some(isAffected)))
    return [
      'this command depends on an unknown value',
      variableAdvice(state, needed, hasUnknown(state.hosts?.join() ?? '') || namesNodePattern().test(inputs)),
    ];
  if (traitsOf(command.words[0]!).isKubectl && REBOOTS_HOST.test(command.input ?? ''))
    return ['this manifest seems to stop a host', variableAdvice(state, '')];
  if (executesDisruptiveInput(command) && documents.some(isUnrecognized))
    return ['the input of this command looks disruptive', variableAdvice(state, '')];
  if (state.hosts || state.session.interactive || !documents.some(({ action }) => action === 'run')) return undefined;
  if (isDescribedPower(state, command)) return undefined;
  const needsHost =
    nodeUpgradeCommands().some((upgrade) => inputs.startsWith(upgrade)) ||
    !isSameStep(
      documents,
      commandSteps(command, { hosts: SOME_HOST, text: commandText(state, command), inventory: state.session.context.inventory }),
    );
  if (needsHost && hasUnknown(inputs) && traitsOf(command.words[0]!).isKubectl)
    return ['this command depends on an unknown value', variableAdvice(state, inputs)];
  return needsHost ? ['this command acts on the host that runs the script', NAME_THE_HOST] : undefined;
}

/** Whether leaving a command out could hide an outage. */
export const isSevere = (command: SimpleCommand, documents: readonly StepDocument[]): boolean =>
  executesDisruptiveInput(command) || REBOOTS_HOST.test(command.input ?? '') || documents.some((document) => isDisruptive({ document }));

/** Whether a disruptive command that is left out acts on a host, or maybe on all objects of a kind. Its missing value then decides the harm. */
export function mayDestroy(state: State, command: SimpleCommand): boolean {
  if (traitsOf(baseName(command.words[0]!)).callsApi) {
    const deletesInLoop = command.words.includes('delete') && state.iteration !== '';
    return deletesInLoop || command.words.includes('--all');
  }
  const risks = risksOfCommand(formatCommand(command), { hosts: SOME_HOST, inventory: state.session.context.inventory });
  const resetsNode = parseCommand(formatCommand(command)).calls.some(({ effect }) =>
    ['reset-node', 'uninstall-node'].includes(effect.kind),
  );
  return state.hosts !== undefined || resetsNode || destroysNode(risks);
}

const NODE_WORK: ReadonlySet<unknown> = actionsWith('stopsHost', 'restartsProcess', 'cordons');

/** Whether a command that is left out may drain or stop a node, or restart a part of one. */
export function takesNodeDown(state: State, command: SimpleCommand, documents: readonly StepDocument[]): boolean {
  const text = command.words.join(' ');
  const onHost = commandSteps(command, { hosts: SOME_HOST, inventory: state.session.context.inventory });
  return (
    [...documents, ...onHost].some(({ action }) => NODE_WORK.has(action)) ||
    namesNodePattern().test(text) ||
    REBOOTS_HOST.test(command.input ?? '')
  );
}
