/** The programs that a script calls, as steps and checks. A query has an unknown answer, except in a polling loop. */
import { isReadOnlyCall } from '../../../../model/effects.js';
import { destroysNode } from '../../../../model/footprint.js';
import { cordons, everyPart, type NodeEffect, type Part, STATUS, stepsIn } from '../../../../model/procedure.js';
import { lookUp } from '../../../../model/values.js';
import { formatCommand, hasUnknown, replaceUnknown, type SimpleCommand, unknownNames, unknownValue } from '../../../../source/shell.js';
import { kubectlOptions } from '../../cluster/kubectl-get.js';
import { kubectlArguments } from '../../cluster/probes.js';
import { bootIdOf } from '../../cluster/view.js';
import { parseCommand } from '../../commands/parse.js';
import { programOf, traitsOf } from '../../commands/programs.js';
import { isRefused, looksDisruptive, risksOfCommand } from '../../commands/steps.js';
import { leavesOf } from '../../groups.js';
import { check, nodeRef, partsOfCommand, partsOfStep, type Site, untilFailure } from '../../paths/effects.js';
import { STAND_IN } from '../../paths/stand-in.js';
import { placeAt } from '../../problems.js';
import type { RunbookStep } from '../../runbook.js';
import { withEffect } from '../../stated-effects.js';
import type { Output } from '../../text/evaluation.js';
import { FILTERS } from '../../text/filters.js';
import { findScript } from '../calls.js';
import { isLogging } from '../effects.js';
import { viewOf } from '../observations.js';
import { query } from '../queries.js';
import { print, type State, type Status, UNKNOWN_OUTPUT } from '../state.js';
import { inputOf, leaveInput } from '../streams.js';
import { TOOLS } from '../tools.js';
import { OPTIONAL, setVariable } from '../variables.js';
import { secondsOf } from '../waiting.js';
import { hasOpenEnd, shifted } from './arguments.js';
import { emitQuestion } from './conditions.js';
import { emit, notesOf, setStatus } from './recording.js';
import { followSubcommand } from './subcommands.js';

/** What a query for a boot ID gives outside a polling loop. */
export const OLD_BOOT_ID = unknownValue('boot_ID');

/** The variable that holds the status of the last job. */
export const JOB_STATUS = '&';

const hostOf = ({ hosts, login }: State): string | undefined => (hosts?.[0] === STAND_IN ? login : hosts?.[0]);

function siteOf(state: State, words: readonly string[], canFail: boolean): Site {
  const host = hostOf(state);
  const names = new Set(words.flatMap((word) => [word, ...word.split(/[^\w.\uFDD0\uFDD1-]+/)]));
  const isMentioned = (node: string): boolean => (hasUnknown(node) ? words.some((word) => word.includes(node)) : names.has(node));
  const items = state.recording!.items.map(unknownValue);
  const mentioned = [...items.toReversed(), ...notesOf(state).nodes].find(isMentioned);
  return { at: placeAt(state.at), host: host && nodeRef(host), mentioned: mentioned && nodeRef(mentioned), canFail };
}

/** The nodes among the operands of kubectl. */
function nodesIn(program: string, args: readonly string[]): string[] {
  const own = kubectlArguments(program, args);
  const [verb = '', ...operands] = own ? kubectlOptions(own).operands : [];
  if (/^(?:drain|cordon|uncordon)$/.test(verb)) return operands.slice(0, 1).map((name) => name.replace(/^nodes?\//, ''));
  if (/^(?:no|nodes?)$/.test(operands[0] ?? '')) return operands.slice(1, 2);
  return operands.flatMap((operand) => /^(?:no|nodes?)\/(.+)/.exec(operand)?.[1] ?? []);
}

/** Puts the stand-in in the place of every node. */
function withStandIn(state: State, program: string, args: readonly string[]): string[] {
  const { nodes, watched } = notesOf(state);
  const named = nodesIn(program, args).filter((node) => node !== STAND_IN && node !== '');
  for (const node of named) if (node !== UNKNOWN_OUTPUT) nodes.add(node);
  const items = (state.recording?.items ?? []).map(unknownValue);
  const found = [...named, ...items, ...nodes].filter((node) => args.some((arg) => arg.includes(node)));
  watched.push(...found);
  return args.map((arg) => found.reduce((text, node) => text.replaceAll(node, STAND_IN), arg));
}

export function followQuery(state: State, program: string, args: readonly string[]): Output | undefined {
  const isFilter = lookUp(FILTERS, program) !== undefined;
  if (!isFilter) notesOf(state).calls++;
  if (state.fails || !state.recording) return query(state, program, withStandIn(state, program, args));
  const output = query(state, program, isFilter ? args : withStandIn(state, program, args));
  const bootId = bootIdOf(viewOf(state), STAND_IN);
  if (output?.text.trim() !== bootId) return isFilter ? output : undefined;
  const site = siteOf(state, args, false);
  record(state, [check('host', site.mentioned ?? site.host, site)]);
  return { text: output.text.replace(bootId, OLD_BOOT_ID), status: 0 };
}

/** The checker judges these wherever they stand. */
const JUDGED: ReadonlySet<NodeEffect> = new Set(['cordon', 'drain', 'uncordon', 'reboot', 'restart-kubelet', 'install-kubelet']);

/** Whether only a simulation can tell what a command breaks. The work on a drained node is what the drain is for. */
function needsSimulation(state: State, text: string, parts: readonly Part[]): boolean {
  if (!looksDisruptive(text) || stepsIn(parts).some(({ effect }) => JUDGED.has(effect))) return false;
  const isOnDrainedNode = notesOf(state).isCordoned && stepsIn(parts).some(({ effect }) => effect !== 'unread');
  return !isOnDrainedNode || destroysNode(risksOfCommand(text, { hosts: state.hosts, inventory: state.session.context.inventory }));
}

function record(state: State, parts: readonly Part[]): void {
  const notes = notesOf(state);
  // In a polling loop, the commands of unknown effect are its probes.
  const kept = state.fails ? parts.filter((part) => !(part.kind === 'step' && part.effect === 'unknown')) : parts;
  for (const step of stepsIn(kept)) if (cordons(step) || step.effect === 'uncordon') notes.isCordoned = cordons(step);
  if (kept.length > 0) notes.factReads++;
  emit(state, ...kept);
}

export function followSteps(state: State, steps: readonly RunbookStep[], canFail = false): void {
  const parts = leavesOf(steps).flatMap(({ document, at }) => {
    const site = { ...siteOf(state, [String(document.command)], canFail), at: placeAt(at) };
    const { nodes: _nodes, ...onHost } = document;
    return partsOfStep(String(document.nodes) === STAND_IN ? onHost : document, site);
  });
  record(state, untilFailure(parts, siteOf(state, [], canFail)));
}

const READS_CORDON = /unschedulable|SchedulingDisabled/i;
const SEES_PODS = /\b(?:po|pods?|ps|containers?)\b/i;

/** A query whose answer the script uses may be a check. */
function queryCheck(state: State, site: Site): Part[] {
  const isPiped = state.frame?.parent?.node.type === 'Pipeline' ? state.frame.parent.node : undefined;
  if (state.fails || !(state.isTested || state.hosts || isPiped)) return [];
  const text = isPiped ? state.script.text.slice(isPiped.pos, isPiped.end) : state.commandText;
  const observes = READS_CORDON.test(text) ? 'cordon' : SEES_PODS.test(text) ? 'unknown' : 'host';
  return [check(observes, site.mentioned ?? site.host, { ...site, canFail: false })];
}

function withFunctions(state: State, name: string, parts: readonly Part[]): readonly Part[] {
  if (!notesOf(state).lacksLibrary || state.hosts || /[./]/.test(name)) return parts;
  return parts.map((part) => (part.kind === 'step' && part.effect === 'unknown' ? { ...part, effect: 'unread' } : part));
}

export function followProgram(state: State, command: SimpleCommand): Status {
  const { words } = command;
  const text = formatCommand(command);
  state.producer = text;
  notesOf(state).calls++;
  if (traitsOf(words[0]!).informsOperator || (isLogging(state, words) && !state.hosts)) return undefined;
  print(state, `${UNKNOWN_OUTPUT}\n`);
  const site = siteOf(state, words.slice(1), true);
  // Its refusal is a mistake of its own.
  if (isRefused(text)) {
    record(state, [{ kind: 'step', effect: 'unread', at: site.at, canFail: true }]);
    return undefined;
  }
  const written: RunbookStep = { at: state.at, document: { action: 'run', command: text, ...(state.hosts && { nodes: state.hosts }) } };
  const { affects } = state.statedEffect
    ? withEffect(written, state.statedEffect, state.session.context.inventory).document
    : written.document;
  const stated = affects && {
    ...affects,
    ...(affects.nodes && { nodes: affects.nodes.map((node) => (node === STAND_IN ? site.host! : node)) }),
  };
  const parts = stated
    ? partsOfStep({ action: 'run', affects: stated }, site)
    : withFunctions(state, words[0]!, partsOfCommand(text, site));
  if (!stated && needsSimulation(state, text, parts))
    emit(state, { kind: 'step', effect: 'other', at: site.at, canFail: false, needsSimulation: true });
  if (parts.length > 0) record(state, parts);
  else if (parseCommand(text).calls.every(isReadOnlyCall)) {
    record(state, queryCheck(state, site));
    if (!state.fails) emitQuestion(state, `${hostOf(state)} ${text}`, false);
  }
  return undefined;
}

/** The words with the defaults of the variables that the operator may set. */
export function withDefaults(state: State, words: readonly string[]): string[] {
  const { defaults } = notesOf(state);
  const defaultOf = (name: string): string => defaults.get(name) || (OPTIONAL.test(name) ? '' : unknownValue(name));
  return words.flatMap((word, index) => {
    const [name] = unknownNames(word);
    if (name === undefined) return word;
    if (word !== unknownValue(name)) return replaceUnknown(word, defaultOf);
    return index === 0 && words.length > 1 && defaults.get(name) === '' ? [] : defaultOf(name).split(/\s+/).filter(Boolean);
  });
}

type Builtin = (state: State, args: readonly string[], run: () => Status) => Status;

function join(state: State, args: readonly string[]): Status {
  emit(state, { kind: 'join' });
  if (args.length === 0) return 0;
  emit(state, { kind: 'assignment', name: STATUS, copies: JOB_STATUS });
  return undefined;
}

const BUILTINS: Readonly<Record<string, Builtin>> = {
  wait: join,
  jobs: (state) => join(state, []) || print(state, `${UNKNOWN_OUTPUT}\n`),
  sleep(state, args) {
    const seconds = args.reduce((sum, arg) => sum + secondsOf(arg), 0);
    emit(state, { kind: 'pause', seconds: Number.isNaN(seconds) ? undefined : seconds, at: placeAt(state.at) });
    return 0;
  },
  read(state, args, run) {
    const isPrompt = inputOf(state) === undefined && !args.some((arg) => /^-\w*[ut]/.test(arg));
    if (isPrompt) emit(state, check('person', undefined, siteOf(state, [], false)));
    run();
    return 0;
  },
  shift(state, [count = '1'], run) {
    if (!hasOpenEnd(state.args)) return run();
    state.args = shifted(state.args, Number(count) || 1);
    return 0;
  },
  getopts(state, [, name = ''], run) {
    if (!hasOpenEnd(state.args)) return run();
    for (const variable of [name, 'OPTARG', 'OPTIND']) setVariable(state, variable, unknownValue(variable));
    return undefined;
  },
};

const setsStatus = (parts: readonly Part[]): boolean =>
  everyPart(parts).some((part) => ('canFail' in part && part.canFail) || (part.kind === 'assignment' && part.name === STATUS));

const keepsStatus = ({ words }: SimpleCommand): boolean => words.length === 1 && /^(?:return|exit)$/.test(words[0]!);

/** These have their own rules for failures. */
const OTHER_RUNNERS: ReadonlySet<string> = new Set(['make', 'just', 'task', 'go-task', 'premortem']);

function runRecorded(state: State, command: SimpleCommand, run: (command: SimpleCommand) => Status): Status {
  const [, ...args] = command.words;
  const program = programOf(command);
  for (const node of nodesIn(program, args)) if (node !== UNKNOWN_OUTPUT && node !== '') notesOf(state).nodes.add(node);
  // Each line of an unknown input is one item.
  if (program === 'xargs' || program === 'parallel')
    leaveInput(state, inputOf(state)?.replaceAll(UNKNOWN_OUTPUT, unknownValue('item')) ?? '');
  if ((program === 'source' || program === '.') && !findScript(state, args[0] ?? '')) notesOf(state).lacksLibrary = true;
  const builtin = lookUp(BUILTINS, program);
  if (builtin) return builtin(state, args, () => run(command));
  if (!lookUp(TOOLS, program) && !OTHER_RUNNERS.has(program)) return run(command);
  const site = siteOf(state, args, true);
  const isGate = program === 'premortem' && args[0] === 'gate';
  record(state, [isGate ? check('unknown', undefined, site) : { kind: 'step', effect: 'unread', at: site.at, canFail: true }]);
  print(state, `${UNKNOWN_OUTPUT}\n`);
  return undefined;
}

/** Any command that is no function. */
export function followCall(state: State, written: SimpleCommand, run: (command: SimpleCommand) => Status): Status {
  const subcommand = state.recording && followSubcommand(state, written);
  if (subcommand) return subcommand.status;
  const isSwitch = written.words.length === 1 && state.isTested && hasUnknown(written.words[0]!);
  const command =
    isSwitch || /^(?:test|\[)$/.test(written.words[0] ?? '') ? written : { ...written, words: withDefaults(state, written.words) };
  const [name, ...args] = command.words;
  if (name === undefined) return 0;
  if (!state.recording) return run(traitsOf(name).isKubectl ? { ...command, words: [name, ...withStandIn(state, name, args)] } : command);
  const { parts } = state.recording;
  const { length } = parts;
  const status = runRecorded(state, command, run);
  if (status !== undefined || keepsStatus(command) || setsStatus(parts.slice(length))) return status;
  if (isSwitch)
    emitQuestion(
      state,
      name,
      unknownNames(name).every((one) => !notesOf(state).facts.has(one)),
    );
  else emit(state, setStatus(undefined));
  return undefined;
}
