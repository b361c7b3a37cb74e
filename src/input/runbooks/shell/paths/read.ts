/** Reads a script with all its paths. The interpreter runs it once, and hands over wherever it would choose one. */
import { assign, FAILURE, onStatus, type Part, type Procedure, STATUS, stepsIn, SUCCESS } from '../../../../model/procedure.js';
import { type Syntax, unknownValue } from '../../../../source/shell.js';
import { check } from '../../paths/effects.js';
import { placeAt } from '../../problems.js';
import type { Frame } from '../failures/history.js';
import { runExitTrap, runScript, runText } from '../processes.js';
import { Provenance } from '../provenance.js';
import { STOPS_XARGS } from '../runners.js';
import { type Executable, scoped, type State, type Status, stopsAtFailure, textOf } from '../state.js';
import { unreachedCommands } from '../unreached.js';
import { scalarOf, valueOf } from '../variables.js';
import { argumentsFrom } from './arguments.js';
import { followCall, followProgram, followQuery, followSteps, JOB_STATUS } from './commands.js';
import { consult, followTest, forEachExitCode, forEachValue, namesIn, subjectOfWord, withOpenDefaults } from './conditions.js';
import { branch, inBlock, isKnown, isRecorded, labelOf, leave, recordJump, widen } from './joins.js';
import { ENDS_FAN_OUT, followFanOut } from './fan-out.js';
import { followLoop } from './loops.js';
import { emit, type Notes, notesOf, type PathReader, partsOf, setStatus } from './recording.js';
import { noteSelection } from './selections.js';

type Run = (state: State) => Status;

/** How many facts had been read when a node of the syntax tree began. */
const factReadsAt = new WeakMap<Frame, number>();

const hasReadFacts = (state: State): boolean => notesOf(state).factReads > (factReadsAt.get(state.frame!) ?? 0);

const explore: PathReader['explore'] = (state, branches) => {
  const { node } = state.frame!;
  if (node.type !== 'Case') {
    const ways = [SUCCESS, FAILURE].map((value, index) => ({
      values: [value],
      run(arm: State): Status {
        arm.status = index;
        const { length } = arm.recording!.parts;
        const status = branches[index]!(arm);
        if (status !== undefined && arm.recording!.parts.length === length) emit(arm, setStatus(status));
        return status;
      },
    }));
    return branch(state, { on: STATUS }, hasReadFacts(state), ways);
  }
  const word = textOf(state, node.word);
  const subject = subjectOfWord(state, word);
  const isChoice = consult(state, subject === undefined ? namesIn(word) : [subject]) && !hasReadFacts(state);
  const literalsOf = (patterns: readonly string[] = ['*']): readonly string[] | undefined =>
    patterns.every((pattern) => /^[\w.-]*$/.test(pattern)) ? patterns : undefined;
  const ways = branches.map((run) => ({ values: literalsOf(run.patterns), run }));
  emit(state, setStatus(0));
  return branch(state, { on: subject, isChoice }, !isChoice, ways);
};

const FRESH = /\$\((?!\()|`|^(?:IFS=\S* )?(?:read|mapfile|readarray)\s/;
const READS_CLOCK = /[(`]date\s/;
const COUNTS = /\(\(|^let\s|\bexpr\s/;

const assigned: PathReader['assigned'] = (state, name) => {
  const notes = notesOf(state);
  const { frame, recording } = state;
  const text = frame ? frame.script.text.slice(frame.node.pos, frame.node.end) : '';
  const isCounted = COUNTS.test(frame?.node.type === 'ArithmeticFor' ? '((' : text.split('\n', 1)[0]!);
  const readsFact = READS_CLOCK.test(text) || namesIn(text).some((other) => notes.facts.has(other));
  notes.facts[!recording!.isChosen || hasReadFacts(state) || readsFact ? 'add' : 'delete'](name);
  notes.assignments.push({ name, isFresh: FRESH.test(text), isCounted });
  const accumulates = text.includes(`${name}+=`) || (text.startsWith(`${name}=`) && namesIn(text).includes(name));
  if (accumulates && !recording!.isChosen) notes.outcomes.add(name);
  notes.defaults.delete(name);
  const value = scalarOf(state, name) ?? '';
  const alternatives = new Map(recording!.alternatives);
  state.recording = alternatives.delete(name) ? { ...recording!, alternatives } : recording;
  emit(state, assign(name, isKnown(value) ? value : undefined));
};

const OPPOSITES: Readonly<Record<string, string>> = { true: 'false', false: 'true' };

/** After `NAME=${NAME:-default}`, the variable has its default or any other value. */
function openDefault(state: State, name: string): void {
  const value = scalarOf(state, name);
  if (!isKnown(value)) return;
  widen(state, name, [value, OPPOSITES[value] ?? unknownValue(name)]);
  emit(state, assign(name));
}

const hasOpenDefault = (state: State, text: string): boolean =>
  text.matchAll(/\$\{([A-Za-z_]\w*):?[-=]/g).some(([, name]) => valueOf(state, name!) === undefined && !state.shadowed.has(name!));

const isTest = (node: Executable): boolean =>
  node.type === 'TestCommand' ||
  node.type === 'ArithmeticCommand' ||
  (node.type === 'Command' && /^(?:test|\[)$/.test(node.name?.value ?? ''));

function followCommand(state: State, node: Executable, run: Run): Status {
  const notes = notesOf(state);
  const text = textOf(state, node);
  const name = node.type === 'Command' ? node.name?.value : '';
  const assigns = name === undefined || /^(?:local|declare|export|readonly|:)$/.test(name);
  if (state.isTested && !state.recording!.isInClause && namesIn(text).some((one) => notes.outcomes.has(one)))
    emit(state, check('outcome', undefined, { at: placeAt(state.at), host: undefined, canFail: false }));
  const follow: Run = (arm) => {
    if (isTest(node)) {
      const result = followTest(arm, node, run);
      noteSelection(arm, text);
      return result;
    }
    const isOpen = assigns && hasOpenDefault(arm, text);
    const first = notes.assignments.length;
    let status: Status;
    const parts = partsOf(arm, () => {
      status = run(arm);
    });
    emit(arm, ...parts);
    const names = assigns ? notes.assignments.slice(first).map((one) => one.name) : [];
    if (isOpen) for (const one of names) openDefault(arm, one);
    if (stepsIn(parts).length > 0) for (const one of names) notes.outcomes.add(one);
    if (status !== undefined && !isRecorded(arm.jump)) emit(arm, setStatus(status));
    if (arm.jump && status === STOPS_XARGS) emit(arm, assign(ENDS_FAN_OUT, FAILURE));
    arm.status = status;
    recordJump(arm);
    return status;
  };
  return /^(?:echo|printf)$/.test(name ?? '') ? follow(state) : forEachValue(state, text, follow);
}

const copy = (name: string, copies: string): Part => ({ kind: 'assignment', name, copies });

function followPipeline(state: State, node: Syntax.Pipeline, run: Run): Status {
  const status = run(state);
  const isNegated = node.prefixes.filter(({ type }) => type === 'Negation').length % 2 === 1;
  if (isNegated && !state.jump) emit(state, onStatus([setStatus(1)], [setStatus(0)]));
  return status;
}

/** `set -e` and the ERR trap. `acts`: the command has a step or a check. */
function followFailure(state: State, acts: boolean): void {
  if (state.status === 0 || state.jump || state.suspendsErrexit) return;
  const { errorTrap, status } = state;
  if (errorTrap && acts) {
    const handle: Run = (arm) => {
      scoped(arm, { errorTrap: undefined, at: errorTrap.at, status: 1 }, () => runText(arm, errorTrap.text));
      if (arm.jump) return arm.status;
      emit(arm, setStatus(1));
      return stopsAtFailure(arm) ? leave(arm, 'exit', 1) : 1;
    };
    branch(state, { on: STATUS }, true, [
      { values: [SUCCESS], run: () => 0 },
      { values: [FAILURE], run: handle },
    ]);
  } else if (stopsAtFailure(state) && status !== undefined) leave(state, 'exit', status);
  else if (stopsAtFailure(state)) {
    const label = labelOf(state, 'exit');
    state.recording!.blocks[label]!.mayFail = true;
    emit(state, onStatus([], [{ kind: 'jump', label }]));
    state.status = 0;
  }
}

/** A job on a host is part of the command that has started it. */
function followStatement(state: State, node: Syntax.Statement, run: Run): Status {
  if (!node.background) return run(state);
  const body = [...partsOf(state, () => run(state)), copy(JOB_STATUS, STATUS)];
  emit(state, ...(state.hosts ? body : [{ kind: 'job', body, at: placeAt(state.at) } as const]), setStatus(0));
  return 0;
}

function followNode(state: State, node: Executable, run: Run): Status {
  switch (node.type) {
    case 'Statement':
      return followStatement(state, node, run);
    case 'Command':
    case 'TestCommand':
    case 'ArithmeticCommand':
      return followCommand(state, node, run);
    case 'Pipeline':
      return followPipeline(state, node, run);
    case 'Case': {
      const word = textOf(state, node.word);
      const follow: Run = (arm) => withOpenDefaults(arm, word, run);
      return forEachValue(state, word, (arm) => forEachExitCode(arm, node, follow));
    }
    case 'For':
    case 'Select':
    case 'ArithmeticFor':
    case 'While':
      return scoped(state, { isTyped: false }, () => followLoop(state, node));
    case 'AndOr':
    case 'BraceGroup':
    case 'CompoundList':
    case 'Coproc':
    case 'Function':
    case 'If':
    case 'Redirected':
    case 'Subshell':
      return run(state);
  }
}

const mayEndShell = (node: Executable): boolean =>
  node.type === 'Pipeline'
    ? node.commands.length > 1 && node.prefixes.every(({ type }) => type !== 'Negation')
    : node.type === 'Command' || node.type === 'Subshell' || isTest(node);

const execute: PathReader['execute'] = (state, node, run) => {
  const notes = notesOf(state);
  const { frame, script, processDepth } = state;
  const { factReads } = notes;
  state.frame = { node, script, processDepth, parent: frame };
  factReadsAt.set(state.frame, factReads);
  state.status = followNode(state, node, run);
  if (state.status !== undefined && !state.jump && /^(?:If|Case)$/.test(node.type)) emit(state, setStatus(state.status));
  if (mayEndShell(node)) followFailure(state, notes.factReads > factReads);
  state.frame = frame;
  return state.status;
};

/** Nothing is reported about a value, so its sources do not matter. */
class NoProvenance extends Provenance {
  override add(): void {}
}

const emptyNotes = (): Notes => ({
  facts: new Set(['SECONDS']),
  outcomes: new Set(),
  unset: new Set(),
  defaults: new Map(),
  nodes: new Set(),
  assignments: [],
  comparisons: [],
  selections: [],
  watched: [],
  factReads: 0,
  calls: 0,
  isCordoned: false,
  lacksLibrary: false,
});

/** Such a script gets its steps from the cluster while it runs. */
const ASKS_FOR_WAVE = /\bpremortem waves\b(?=.*--next)/;

/** `initial` is the state before the first command. */
export function readAllPaths(initial: State): Procedure {
  const { text, locate } = initial.script;
  const wave = ASKS_FOR_WAVE.exec(text);
  if (wave) return { parts: [], unread: placeAt(locate({ start: wave.index, end: wave.index + wave[0].length })) };
  const notes = emptyNotes();
  const paths: PathReader = {
    notes,
    execute,
    explore,
    inBlock,
    assigned,
    call: followCall,
    query: followQuery,
    runProgram: followProgram,
    addSteps: followSteps,
    fanOut: followFanOut,
  };
  const isGiven = initial.args.length > 0;
  const state: State = {
    ...initial,
    // Any variable may be set, so `set -u` ends no path.
    session: { ...initial.session, paths, maybeSet: new Set(['*']), provenance: new NoProvenance() },
    args: isGiven ? initial.args : [argumentsFrom(1)],
    isTentative: true,
    recording: { parts: [], blocks: [], alternatives: new Map(), isChosen: true, items: [] },
  };
  inBlock(state, 'exit', () => runScript(state, state.script));
  runExitTrap(state);
  const [unreached] = isGiven ? [] : unreachedCommands(state);
  const empty = [...notes.unset].map((name) => assign(name, ''));
  return { parts: [...empty, ...state.recording!.parts], unread: unreached && placeAt(unreached) };
}
