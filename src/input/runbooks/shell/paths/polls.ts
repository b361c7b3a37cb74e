/** A polling loop is a check. It is read once as it ends in success, and once as it gives up. */
import { FAILURE, STATUS, SUCCESS } from '../../../../model/procedure.js';
import type { GateDocument } from '../../../../model/step-document.js';
import { replaceUnknown, unknownNames, unknownValue } from '../../../../source/shell.js';
import { bootIdOf, type NodeChange } from '../../cluster/view.js';
import { gatesOf, leavesOf } from '../../groups.js';
import { check, nodeRef, observationOf, untilFailure } from '../../paths/effects.js';
import { STAND_IN } from '../../paths/stand-in.js';
import { placeAt } from '../../problems.js';
import type { Loop } from '../loop-forms.js';
import { viewOf } from '../observations.js';
import { pollOf } from '../polling-loops.js';
import type { Poll } from '../polling.js';
import { fork, scoped, type State, type Status, textOf } from '../state.js';
import { OLD_BOOT_ID } from './commands.js';
import { isOpen, namesIn, OTHER, valueText } from './conditions.js';
import { branch, leave } from './joins.js';
import { emit, notesOf, setStatus, withRecording } from './recording.js';

/** The stand-in has been rebooted since the script has read its boot ID. */
function afterWork(state: State): Pick<State, 'variables' | 'args' | 'changes'> {
  const bootId = bootIdOf(viewOf(state), STAND_IN);
  const known = (text: string): string => text.replaceAll(OLD_BOOT_ID, bootId);
  const { isCordoned } = notesOf(state);
  const change: NodeChange = { reboots: 1, upgrades: 1, isStale: true, cordoned: isCordoned, drained: isCordoned };
  return {
    variables: new Map([...state.variables].map(([name, value]) => [name, typeof value === 'string' ? known(value) : value])),
    args: state.args.map(known),
    changes: new Map([[STAND_IN, change]]),
  };
}

const gatesOfPoll = (poll: Poll | undefined, loop: Loop): GateDocument[] =>
  leavesOf(poll?.steps ?? []).flatMap(({ at, document }) => (at === loop.at ? gatesOf(document) : []));

/** Whether a loop goes on while its node reports an old version. What the operator sets is taken to be another version. */
function awaitsVersion(state: State, loop: Loop): boolean {
  const text = textOf(state, loop.node);
  const kept = new Set([...state.recording!.items, ...[...notesOf(state).nodes].flatMap(unknownNames)]);
  const settled = (value: string): string => replaceUnknown(value, (name) => (kept.has(name) ? unknownValue(name) : OTHER));
  const trial = fork(state, afterWork(state));
  trial.args = trial.args.map(settled);
  trial.changes = new Map([[STAND_IN, { ...trial.changes.get(STAND_IN), oldVersion: 'v0.0.0' }]]);
  for (const name of namesIn(text).filter((one) => isOpen(trial, one, text)))
    trial.variables.set(name, settled(valueText(trial, name) ?? unknownValue(name)));
  return gatesOfPoll(pollOf(trial, loop), loop).includes('node-rebooted');
}

const TIMED_OUT = 1;

/** `readLoop` reads it as any other loop. Undefined if the loop does more than wait. */
export function followPoll(state: State, loop: Loop, readLoop: (state: State) => Status): { status: Status } | undefined {
  const notes = notesOf(state);
  const { length } = notes.watched;
  const watching = afterWork(state);
  const poll = pollOf(fork(state, watching), loop);
  if (!poll) return undefined;
  const watched = new Set(notes.watched.slice(length).map(nodeRef));
  const gates = gatesOfPoll(poll, loop);
  if (gates.length === 0) return undefined;
  const isOpaque = gates.some((gate) => observationOf(gate) === 'unknown');
  if (isOpaque && !gates.includes('node-rebooted') && awaitsVersion(state, loop)) gates.unshift('node-rebooted');
  const site = { at: placeAt(loop.at), host: undefined, canFail: false };
  const checks = gates.map((gate) => check(observationOf(gate), watched.size === 1 ? [...watched][0] : undefined, site));
  const readWhile = (fails: State['fails']) => (arm: State) => {
    Object.assign(arm, { variables: new Map(watching.variables), args: watching.args });
    const status = scoped(arm, { fails, changes: watching.changes }, () => readLoop(arm));
    arm.args = state.args;
    return status;
  };
  notes.factReads++;
  const succeed = readWhile(poll.final.fails);
  if (!poll.waitsWhile && !isOpaque) {
    emit(state, ...checks);
    return { status: branch(state, {}, true, [{ run: succeed }]) };
  }
  const giveUp = (arm: State): Status => {
    const givesUpFrom = isOpaque ? arm.recording!.blocks.length : undefined;
    const fails = isOpaque ? poll.final.fails : poll.waitsWhile;
    if (!arm.timeLimit) return withRecording(arm, { givesUpFrom }, () => readWhile(fails)(arm));
    emit(arm, setStatus(TIMED_OUT));
    return leave(arm, 'exit', TIMED_OUT);
  };
  emit(
    state,
    ...untilFailure(
      checks.map((one) => ({ ...one, canFail: true })),
      { ...site, canFail: true },
    ),
  );
  const ways = [
    { values: [SUCCESS], run: succeed },
    { values: [FAILURE], run: giveUp },
  ];
  return { status: branch(state, { on: STATUS }, true, ways) };
}
