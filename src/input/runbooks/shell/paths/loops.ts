/** The body of a loop is read for one unknown item. It is read twice: first to see which variables an earlier iteration may have changed. */
import {
  type Arm,
  assign,
  cordons,
  type Each,
  everyPart,
  FAILURE,
  type NodeRef,
  type Part,
  STATUS,
  stepsIn,
  SUCCESS,
} from '../../../../model/procedure.js';
import { hasUnknown, showUnknown, unknownNames, unknownValue } from '../../../../source/shell.js';
import { check, nodeRef } from '../../paths/effects.js';
import { placeAt } from '../../problems.js';
import { type Loop, type LoopNode, loopOf } from '../loop-forms.js';
import { fork, scoped, type State, type Status, textOf } from '../state.js';
import { isArgument } from './arguments.js';
import { withDefaults } from './commands.js';
import { branch, endPath, inBlock, inList, leave, meet, type Way } from './joins.js';
import { followPoll } from './polls.js';
import { continued, emit, notesOf, partsOf, setStatus, withRecording } from './recording.js';
import { withSelections } from './selections.js';

/** A loop over so few words that are no nodes is read for each. The project's own limit. */
const MAX_UNROLLED = 6;

/** Gives a variable the value of any item. */
function setAnyItem(state: State, name: string): void {
  const notes = notesOf(state);
  state.variables.set(name, unknownValue(name));
  state.recording = { ...state.recording!, alternatives: new Map(state.recording!.alternatives).set(name, [unknownValue(name)]) };
  notes.defaults.delete(name);
  notes.assignments.push({ name, isFresh: true, isCounted: false });
  emit(state, assign(name));
}

const readsLines = (state: State, { node }: Loop): boolean => node.type === 'While' && /\bread\s/.test(textOf(state, node.clause));

const hasList = (state: State, loop: Loop): boolean => loop.items !== undefined || readsLines(state, loop);

/** Prepares any iteration of a loop over a list, and returns the variables of its item. */
function enterList(state: State, loop: Loop): string[] {
  const { assignments, facts } = notesOf(state);
  const { length } = assignments;
  if (loop.node.type === 'While') partsOf(state, () => loop.enter(state, 0));
  const names = 'name' in loop.node ? [loop.node.name.value] : assignments.slice(length).map(({ name }) => name);
  const isOfArguments = loop.items?.every((item) => unknownNames(item).some(isArgument)) === true;
  for (const name of names) {
    setAnyItem(state, name);
    facts[isOfArguments ? 'delete' : 'add'](name);
  }
  return names;
}

/** Runs the condition of a loop, and leaves the loop where it does not hold. */
function enterByCondition(state: State, loop: Loop): void {
  const notes = notesOf(state);
  const { factReads, calls } = notes;
  const enters = withRecording(state, { isInClause: true }, () => loop.enter(state, 1));
  if (enters || state.jump) return;
  // A condition that asks nothing only counts the attempts of a loop that its body leaves.
  const isExhausted = notes.calls === calls && /\b(?:break|return)\b/.test(textOf(state, loop.node.body));
  const stop = (arm: State): Status => {
    emit(arm, setStatus(0));
    return withRecording(arm, isExhausted ? { givesUpFrom: undefined } : {}, () => leave(arm, 'break', 0));
  };
  if (enters === false) return void stop(state);
  const isUntil = loop.node.type === 'While' && loop.node.kind === 'until';
  const ways: Way[] = [
    { values: [isUntil ? FAILURE : SUCCESS], run: () => 0 },
    { values: [isUntil ? SUCCESS : FAILURE], run: stop },
  ];
  if (loop.node.type !== 'While') emit(state, setStatus(undefined));
  branch(state, { on: STATUS }, notes.factReads > factReads, ways);
}

const readBody = (state: State, { node }: Loop): Status => inBlock(state, 'continue', () => state.session.execute(state, node.body));

function readAnyIteration(state: State, loop: Loop): Part[] {
  return partsOf(state, () => {
    const items = hasList(state, loop) ? enterList(state, loop) : [];
    if (!hasList(state, loop)) enterByCondition(state, loop);
    if (!state.jump) withRecording(state, { items: [...state.recording!.items, ...items] }, () => readBody(state, loop));
  });
}

interface Survey {
  readonly parts: readonly Part[];
  /** The state after one iteration. */
  readonly after: State;
  readonly assigned: ReadonlySet<string>;
  readonly counters: readonly string[];
  /** The unknown values that differ in each iteration. */
  readonly fresh: ReadonlySet<string>;
  /** It pauses and compares what a query gave before the loop, and asks nothing. */
  readonly isStale: boolean;
}

function survey(state: State, loop: Loop): Survey {
  const notes = notesOf(state);
  const { calls, factReads, isCordoned } = notes;
  const starts = { assignments: notes.assignments.length, comparisons: notes.comparisons.length };
  const blocks = state.recording!.blocks.map((block) => ({ ...block, arrivals: [] }));
  const after = fork(state, { recording: continued(state, { blocks, isSurvey: true }) });
  inBlock(after, 'break', () => {
    emit(after, ...readAnyIteration(after, loop));
    return undefined;
  });
  const { parts } = after.recording!;
  const assignments = notes.assignments.slice(starts.assignments);
  const assigned = new Set(assignments.map(({ name }) => name));
  const isOld = (names: readonly string[]): boolean =>
    names.some((name) => notes.facts.has(name)) && !names.some((name) => assigned.has(name));
  const onlyPauses = notes.calls === calls && everyPart(parts).some(({ kind }) => kind === 'pause');
  const isStale = onlyPauses && (loop.mayPoll || loop.mayRetry) && notes.comparisons.slice(starts.comparisons).some(isOld);
  Object.assign(notes, { factReads, isCordoned });
  const counters = assignments.flatMap(({ name, isCounted }) => (isCounted && state.variables.has(name) ? name : []));
  const fresh = new Set([...counters, ...assignments.flatMap(({ name, isFresh }) => (isFresh ? name : []))]);
  return { parts, after, assigned, counters, fresh, isStale };
}

/** Makes the state that of any iteration. */
function forgetChanges(state: State, { after, assigned, counters }: Survey): void {
  const { args, status } = state;
  const changed = [...after.variables].filter(([name]) => assigned.has(name));
  if (!after.jump) meet(state, [state, { ...after, variables: new Map([...state.variables, ...changed]) }]);
  Object.assign(state, { args, status });
  for (const name of counters) setAnyItem(state, name);
}

const namesInRef = (ref: NodeRef): string[] => [...ref.matchAll(/\$\{(\w+)\}/g)].map(([, name]) => name!);

/** The expressions that stand for another node in each iteration. Those of an inner loop are its own. */
export function itemsIn(parts: readonly Part[], isFresh: (name: string) => boolean): NodeRef[] {
  const all = everyPart(parts);
  const inner = new Set(all.flatMap((part) => (part.kind === 'each' ? part.nodes : [])));
  const refs = all.flatMap((part) => ('node' in part && part.node !== undefined ? part.node : []));
  return [...new Set(refs)].filter((ref) => !inner.has(ref) && namesInRef(ref).some(isFresh));
}

/** Empty unless the loop works on one node after another. A loop that retries may look up its one node again. */
function nodesOf(state: State, loop: Loop, parts: readonly Part[], { fresh, after }: Survey): NodeRef[] {
  const shifts = after.args !== state.args;
  const nodes = itemsIn(parts, (name) => fresh.has(name) || (shifts && isArgument(name)));
  const acts = stepsIn(parts).filter(({ node }) => nodes.includes(node!));
  const checks = everyPart(parts).filter((part) => part.kind === 'check' && nodes.includes(part.node!));
  const mayRepeat = !hasList(state, loop) || loop.mayRetry;
  return (mayRepeat ? acts.some(cordons) : acts.length + checks.length > 0) ? nodes : [];
}

function membersOf(
  { node }: Loop,
  items: readonly string[] | undefined,
  parts: readonly Part[],
  nodes: readonly NodeRef[],
): NodeRef[] | undefined {
  if (!items || items.some(hasUnknown) || !('name' in node)) return undefined;
  const item = showUnknown(unknownValue(node.name.value));
  const pattern = stepsIn(parts).find((step) => cordons(step) && nodes.includes(step.node!))?.node ?? nodes[0] ?? item;
  return items.map((value) => (pattern.includes(item) ? pattern.replaceAll(item, nodeRef(value)) : value));
}

function eachOf(state: State, loop: Loop, body: readonly Part[], nodes: readonly NodeRef[]): Each {
  const items = loop.items && withDefaults(state, ['', ...loop.items]).slice(1);
  const isOfOuterItem = items?.some((item) => unknownNames(item).some((name) => state.recording!.items.includes(name)));
  const each: Each = { kind: 'each', nodes, members: membersOf(loop, items, body, nodes), atOnce: 'one', body, at: placeAt(loop.at) };
  // The members of a batch stand for the item of the outer loop.
  return isOfOuterItem ? { ...each, nodes: [], members: [''], atOnce: 'some' } : each;
}

function readItem(state: State, loop: Loop, index: number): void {
  if (state.jump) return;
  loop.enter(state, index);
  readBody(state, loop);
}

function readByCondition(state: State, loop: Loop, seen: Survey): void {
  forgetChanges(state, seen);
  const body = readAnyIteration(state, loop);
  const nodes = nodesOf(state, loop, body, seen);
  if (nodes.length > 0) return emit(state, eachOf(state, loop, body, nodes));
  emit(state, { kind: 'repeat', body });
  endPath(state);
}

function readList(state: State, loop: Loop, seen: Survey): void {
  const isOverNodes = nodesOf(state, loop, seen.parts, seen).length > 0;
  const words = loop.items?.some(hasUnknown) ? undefined : loop.items;
  if (words && words.length <= (isOverNodes ? 1 : MAX_UNROLLED)) {
    for (const index of words.keys()) readItem(state, loop, index);
    return;
  }
  forgetChanges(state, seen);
  if (isOverNodes) {
    const { length } = notesOf(state).selections;
    const body = readAnyIteration(state, loop);
    const each = eachOf(state, loop, body, nodesOf(state, loop, body, seen));
    return emit(state, ...withSelections(state, each, notesOf(state).selections.slice(length), seen.assigned));
  }
  inList(state, (label) => {
    const mayEnd: Part = { kind: 'branch', arms: [{ parts: [] }, { parts: [{ kind: 'jump', label }] }] };
    emit(state, { kind: 'repeat', body: [...readAnyIteration(state, loop), mayEnd] });
  });
  // A loop that counts its attempts may give up at the last.
  if (words) readItem(state, loop, words.length - 1);
}

function readLoop(state: State, loop: Loop, seen: Survey): Status {
  const read = (): Status => {
    (hasList(state, loop) ? readList : readByCondition)(state, loop, seen);
    return state.status;
  };
  // Any time may have passed before an iteration.
  return scoped(state, { seconds: Number.NaN }, () => inBlock(state, 'break', read));
}

/** One answer drains and another uncordons, so the order of the steps is the operator's. */
function isMenu(parts: readonly Part[]): boolean {
  const drains = (arm: Arm): boolean => stepsIn(arm.parts).some(cordons);
  const uncordons = (arm: Arm): boolean => stepsIn(arm.parts).some(({ effect }) => effect === 'uncordon');
  const separatesThem = (arms: readonly Arm[]): boolean =>
    arms.some((arm) => drains(arm) && !uncordons(arm)) && arms.some((arm) => uncordons(arm) && !drains(arm));
  return everyPart(parts).some((part) => part.kind === 'branch' && part.on !== STATUS && separatesThem(part.arms));
}

/** The survey of an outer loop needs no second reading of an inner one. */
function adoptSurvey(state: State, loop: Loop, seen: Survey): Status {
  const nodes = nodesOf(state, loop, seen.parts, seen);
  emit(state, ...(nodes.length > 0 ? [eachOf(state, loop, seen.parts, nodes)] : seen.parts));
  forgetChanges(state, seen);
  return undefined;
}

export function followLoop(state: State, node: LoopNode): Status {
  const loop = loopOf(state, node);
  emit(state, setStatus(0));
  state.status = 0;
  if (loop.items?.length === 0) return 0;
  if (node.type === 'ArithmeticFor') loop.enter(state, 0);
  const seen = survey(state, loop);
  const notes = notesOf(state);
  if (seen.isStale) {
    emit(state, check('old-value', undefined, { at: placeAt(loop.at), host: undefined, canFail: false }));
    return 0;
  }
  if ((node.type === 'Select' || !hasList(state, loop)) && isMenu(seen.parts)) {
    emit(state, { kind: 'step', effect: 'unread', at: placeAt(loop.at), canFail: false });
    return 0;
  }
  if (state.recording!.isSurvey) return adoptSurvey(state, loop, seen);
  const attempts = everyPart(seen.parts).some(({ kind }) => kind === 'step' || kind === 'check');
  for (const name of attempts ? seen.counters : []) notes.outcomes.add(name);
  const mayPoll = loop.mayPoll && !state.fails && !stepsIn(seen.parts).some(cordons);
  const poll = mayPoll ? followPoll(state, loop, (arm) => readLoop(arm, loop, seen)) : undefined;
  return poll ? poll.status : readLoop(state, loop, seen);
}
