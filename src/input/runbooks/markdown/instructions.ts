/** Reads one sentence: its inline commands, its instructions in words, and what it says about the steps that follow. */
import { isReadOnlyCommand } from '../commands/steps.js';
import { leavesOf } from '../groups.js';
import type { RunbookStep } from '../runbook.js';
import { actionsOf, nodesOfSteps } from './accounting/guesses.js';
import { FAILURE } from './accounting/labels.js';
import { runCommands } from './commands.js';
import { readUpgradeInWords } from './declared/requests.js';
import { kindsNamed } from './disruptions.js';
import { isAnnouncement, isDefinition, isFailureSentence, isTyped, mentionsCommandName, permittedPart } from './intent.js';
import { translateAction } from './languages.js';
import { addInstruction, applyLeadIn, applyPace, frameOf, isSameNodes, type Outline } from './outline.js';
import { changesCluster, type Clause, clausesOf } from './prose/clauses.js';
import { selectsNoNodes } from './prose/orders.js';
import { batchOf, clauseSteps, definiteTarget } from './prose/steps.js';
import { namedTarget, nodeNamed, paceOf, targetOf, unknownHost, withoutPace } from './prose/targets.js';
import { isFiller, isImperative, isStatement, namesSoftware } from './prose/vocabulary.js';
import { doNotAwait, NO_WAIT, startIfImplied, startsWithWait } from './reboots.js';
import { applyRepeat, isRepeat, looksAhead } from './repeat.js';
import type { Instruction } from './schedule.js';
import { COMMAND, type Sentence } from './sentences.js';
import { infer, keyOf, report, type Session, setAside, spendOnPhrase, textOf } from './session.js';
import { acts, type Surroundings } from './surroundings.js';
import { hasDisruptiveLine, isDisruptiveLine, onlyKubectl } from './transcript.js';
import { pattern, says } from './words/words.js';

/** Starts machines, rather than a component. */
const isStart = ({ verb, documents = [] }: Clause): boolean =>
  verb?.action === 'start' && documents.every(({ action }) => action === 'start');

/** A label such as "Node reboot", which may as well be an event as a step. */
const NOUN = /^(?:node|host|worker|master|kubelet) (?:reboot|restart|drain|shutdown)\W*$/i;
const ON_CONTROL_PLANE = /\b(?:on|from) (?:the |a |any |your )?(?:control[- ]?plane|master)(?: node)?(?!s| nodes)\b/i;

function namesOnlyWorkers({ inventory }: Session, commands: string): boolean {
  const { nodes: workers } = targetOf('workers', inventory)!;
  return namedTarget(commands, inventory)?.nodes.every((node) => workers.includes(node)) === true;
}

/** Whether a clause starts with its verb and goes on with an article, a node or a component. "Restart counts" and "Node reboot" do not. */
function isOrder({ inventory }: Session, { text, verb }: Clause): boolean {
  const [before = '', after = ''] = text.replace(verb!.words, '\n').split('\n');
  if (/\p{sc=Han}/u.test(text)) return before === '' && isFiller(after.replaceAll(/[ -~]/g, ''));
  const next = /[\w.-]+/.exec(after)?.[0].replace(/\.$/, '') ?? '';
  const isRole = says(after, 'machine') && isFiller(after.replace(next, '')) && !/\b(?:of|on|for)\b/.test(after);
  const isObject =
    isRole ||
    isFiller(next) ||
    says(next, 'each', 'any', 'others') ||
    namesSoftware(next) ||
    (nodeNamed(inventory, next) ?? unknownHost(next));
  return isImperative(`${before} run`) && !says(before, 'machine', 'software') && !/^(?:of|for|and)$/.test(next) && Boolean(isObject);
}

/** Beside commands, "start" is about a machine only if a step has shut it down. */
function withoutNeedlessStarts({ hasCommands, poweredOff }: Session, steps: RunbookStep[]): RunbookStep[] {
  if (!hasCommands || poweredOff.size > 0 || leavesOf(steps).some(({ document }) => document.action === 'shutdown')) return steps;
  return steps.filter(({ document }) => document.action !== 'start');
}

function addClauses(outline: Outline, clauses: readonly Clause[], { at }: Sentence): void {
  const { session, visited } = outline;
  if (!clauses.some(({ documents }) => documents?.length)) return;
  const { scope } = frameOf(outline);
  const refersToScope = ({ target, text }: Clause): boolean =>
    scope !== undefined &&
    target?.kind !== 'named' &&
    isSameNodes(target, scope) &&
    (target?.kind !== 'all' || scope.kind === 'all') &&
    (paceOf(text, scope.nodes.length) ?? scope.batch) === scope.batch;
  const own = clauses.map((clause) =>
    session.decisions.get(keyOf(at))?.scope || refersToScope(clause) ? { ...clause, target: undefined } : clause,
  );
  const changing = own.filter(changesCluster);
  const targets = changing.flatMap((clause) => definiteTarget(clause) ?? []);
  visited.push(...targets.flatMap(({ kind, nodes }) => (kind === 'named' ? nodes : [])));
  const text = changing.length > 0 ? own.map((clause) => clause.text).join(' ') : '';
  const selectsNodes = targets.some(({ nodes }) => nodes.length > 1);
  const run: Instruction['run'] = ({ node, host, rename = (name) => name }) => {
    const renamed = own.map(({ target, ...clause }) => ({
      ...clause,
      target: target?.kind === 'named' ? { ...target, nodes: target.nodes.map(rename) } : target,
    }));
    const current = session.login ?? (host && scope?.nodes.includes(host) ? host : undefined);
    const fallback = node ?? host;
    const nodes = current && scope?.nodes.length !== 1 ? [current] : (session.latest ?? (fallback ? [fallback] : undefined));
    if (!nodes && targets.length === 0 && changing.length > 0 && !changing.some((clause) => isOrder(session, clause))) return [];
    const steps = withoutNeedlessStarts(session, clauseSteps(session, renamed, nodes, at));
    const [actions, batch] = [changing.length > 0 ? actionsOf(steps) : [], selectsNodes ? batchOf(text, targets[0]!) : undefined];
    const isStated = session.hasCommands && actions.every((action) => action === 'backup');
    infer(session, { at, reason: 'instruction in words', actions, nodes: nodesOfSteps(session, steps), batch, isStated });
    return steps;
  };
  addInstruction(outline, { text, at }, run, selectsNodes ? { scope: undefined } : {});
}

/**
 * Whether a clause that gives no step only says what commands do: it introduces some and names no disruption of its own, or it is general
 * advice such as "Reboot nodes at night". The accounting still compares its words with the steps.
 */
function isExplanation(session: Session, clause: Clause, details: string): boolean {
  const { text, target, verb } = clause;
  const isAboutOthers = target !== undefined && target.kind !== 'any';
  if (session.isRecovery) return !isAboutOthers;
  if (kindsNamed(text).length === 0) return verb!.action !== 'upgrade' && !isAboutOthers && details.split('\n').some(acts);
  const [, next = ''] = /\n\W*(?:only )?(\w+)/.exec(text.replace(verb!.words, '\n')) ?? [];
  if (isAboutOthers || /\d|\b(?:in|on|of|with|that)\b/.test(withoutPace(text))) return /^\w+ed$/.test(next);
  return /^(?:an?|\w+ed)$/.test(next) || says(next, 'any') || (says(next, 'machine') && next.endsWith('s'));
}

/** Marks a clause that asks for a change but gives no step. Anything but a plain order is only asked about. */
function markUnread(session: Session, clause: Clause, { at }: Sentence, around: Surroundings, details: string): void {
  const { kind, isSummary } = around;
  const { text, target, verb } = clause;
  const kinds = kindsNamed(text);
  if (session.hasCommands && isExplanation(session, clause, details)) return;
  if (kinds.length === 0 && !target && !says(text, 'machine', 'infrastructure', 'software') && !namesSoftware(text)) return;
  const isUpgrade = verb!.action === 'upgrade' && kinds.length === 0;
  const stopsMachine = verb!.action === 'stop' && says(text, 'machine');
  const severity = kinds.length > 0 || stopsMachine || target?.kind === 'named' ? 'error' : 'warning';
  const isStep = kind !== 'title' && !isSummary && isOrder(session, clause);
  const problem = isStep ? ({ severity, message: 'this instruction is not understood and is not simulated' } as const) : undefined;
  const pooled = /\bnode ?(?:group|pool)/i.test(text) && { nodes: targetOf('workers', session.inventory)!.nodes };
  const isAsked = isStep || (kinds.length > 0 && !isSummary && (kind === 'item' || kind === 'paragraph'));
  const reason = isAsked && !isUpgrade ? 'not understood' : 'description';
  if (isAsked || isUpgrade || target?.kind === 'named')
    setAside(session, at, reason, { kinds: isUpgrade ? ['upgrade'] : kinds, problem, ...pooled });
}

export function readSentence(outline: Outline, original: Sentence, around: Surroundings): void {
  const { session, visited } = outline;
  spendOnPhrase(session, original);
  const written = { ...original, words: translateAction(original.words) };
  session.context.spend(written.at, around.details.length / 500);
  const isIntroduction = around.details.trim() !== '' || original.commands.length > 0;
  const isSummary = !around.details && (around.isSummary || says(written.words, 'aboutDocument'));
  const reason = isSummary ? 'summary' : isIntroduction ? 'introduction of other steps' : 'description';
  setAside(session, written.at, reason, {
    isSentence: true,
    nodes: frameOf(outline).scope?.nodes,
    details: `${textOf(original.commands)}\n${around.details}`,
  });
  if (isFailureSentence(session, written)) return setAside(session, written.at, FAILURE);
  if (session.hasCommands && isDefinition(written)) return;
  const doesNotWait = NO_WAIT.test(written.words);
  if (doesNotWait) doNotAwait(outline);
  const stated = doesNotWait ? { ...written, words: written.words.replace(NO_WAIT, '') } : written;
  const sentence = permittedPart(stated);
  const { words, at, commands } = sentence;
  const governsNext = isRepeat(words) && looksAhead(outline, words, around);
  const repeats = isRepeat(words) && !governsNext && (!around.details || says(words, 'above', 'range'));
  const clauses = clausesOf(repeats ? words.split(pattern('repeat'), 1)[0]! : words, session.inventory, visited);
  const details = `${textOf(commands)}\n${around.details}`;
  const onlyChecks = clauses.some(({ verb }) => verb) && !clauses.some(changesCluster) && !/^(?:on|for)\b/i.test(words);
  const introduces = governsNext || details.trim() !== '' || /^(?:on|for each)\b/i.test(words) || says(words, 'login', 'following');
  const isHeading = around.kind === 'title' || around.kind === 'heading';
  const place = clauses.some(changesCluster) || words.length < 30 || /^for [^,]*:$/i.test(words) ? 'action' : 'place';
  // kubectl does the same wherever it is typed, so its place says nothing about its nodes.
  const isOnControlPlane = ON_CONTROL_PLANE.test(words) || (says(words, 'controlPlane') && namesOnlyWorkers(session, details));
  const acting = details.split('\n').filter((line) => isOnControlPlane && line !== '' && !isReadOnlyCommand(line));
  const isPlaceOfKubectl = acting.length > 0 && onlyKubectl(acting) && !/<(?:master|control|cp)/i.test(details);
  const frame = frameOf(outline);
  const earlier = { scope: frame.scope, host: frame.host };
  const isAside = !isHeading && !governsNext && introduces && selectsNoNodes(words, details, session.inventory);
  if (!repeats && !onlyChecks && !isAside && !isPlaceOfKubectl && introduces)
    applyLeadIn(outline, sentence, isHeading ? 'heading' : place, around.end);
  // A node that is named in passing is that of the commands below the sentence, and of no later ones.
  const isInPassing =
    !isHeading && !governsNext && place === 'place' && !/^(?:on|for)\b/i.test(words) && !says(words, 'login', 'following');
  if (
    isInPassing &&
    around.end !== undefined &&
    (frame.host !== earlier.host || (frame.scope !== earlier.scope && frame.scope?.nodes.length === 1))
  )
    outline.deferred.push({ after: around.end, add: () => void Object.assign(frame, earlier) });
  if (says(words, 'login') && frameOf(outline).item) {
    const { scope, host } = frameOf(outline);
    Object.assign(outline.frames.at(-2)!, { scope, host });
  }
  if (!repeats) applyPace(outline, written);
  if (sentence !== stated) setAside(session, at, 'prohibition');
  const isStarted =
    !clauses.some((clause) => isStart(clause) && paceOf(clause.text, 2) === 1) && startIfImplied(outline, sentence, clauses);
  if (!repeats && says(words, 'likewise') && !isStatement(words))
    report(session, at, 'warning', 'the steps that this sentence refers to are not simulated');

  const isTimedWait = clauses[0]?.documents?.[0]?.['action'] === 'wait' && !says(words, 'afterwards');
  if (isTimedWait && !words.includes(COMMAND)) doNotAwait(outline, true);
  const remaining = clauses.map((clause) => (isStarted && isStart(clause) ? { text: clause.text, target: undefined } : clause));
  addSteps(outline, sentence, remaining, { ...around, isSummary });
  if (doesNotWait) outline.deferred.push({ after: around.end ?? 0, add: () => doNotAwait(outline) });
  if (repeats) applyRepeat(outline, sentence);
}

/** Adds inline commands and instructions in words, in the order of the sentence. */
function addSteps(outline: Outline, sentence: Sentence, clauses: readonly Clause[], around: Surroundings): void {
  const { session } = outline;
  const { commands } = sentence;
  const details = `${textOf(commands)}\n${around.details}`;
  const isPreview = (clause: Clause): boolean =>
    around.isSummary &&
    clause.target?.kind !== 'named' &&
    changesCluster(clause) &&
    (around.delegates || isAnnouncement(session, clause, around.code));
  const own = clauses.filter((clause) => !isPreview(clause) && !isAnnouncement(session, clause, details, around.kind === 'heading'));
  if (around.kind !== 'title' && !around.isSummary) readUpgradeInWords(outline, sentence, hasDisruptiveLine(details) ? own : clauses);
  const isRemark = mentionsCommandName(sentence, clauses);
  if (isRemark) setAside(session, sentence.at, 'background', { isSentence: true });
  const typed = !isRemark && isTyped(sentence);
  const remaining = [...commands];
  const pending: Clause[] = [];
  let followsDetails = false;
  for (const clause of clauses) {
    if (own.includes(clause) && NOUN.test(clause.text))
      setAside(session, sentence.at, session.hasCommands ? 'description' : 'not understood');
    else if (own.includes(clause)) {
      if (changesCluster(clause) && !clause.documents) markUnread(session, clause, sentence, around, details);
      pending.push(clause);
    } else if (!around.isSummary && changesCluster(clause) && commands.length === 0) {
      addClauses(outline, pending.splice(0), sentence);
      followsDetails = true;
    }
    for (const command of remaining.splice(0, clause.text.split(COMMAND).length - 1)) {
      addClauses(outline, pending.splice(0), sentence);
      const isRepeated = around.details.includes(command.text);
      if (isRepeated) setAside(session, command.at, 'another form of the command beside it', { isCode: true });
      const isQuoted =
        around.isSummary &&
        /reboot|drain|shutdown|poweroff|restart|upgrade/.test(command.text) &&
        !namedTarget(command.text, session.inventory);
      if (!typed || isRepeated || (isQuoted && around.end === undefined && around.procedure >= 0)) continue;
      if (startsWithWait(command.text)) doNotAwait(outline, true);
      const polled = says(clause.text, 'until') && !isDisruptiveLine(command);
      addInstruction(outline, command, (binding) => runCommands(session, [command], binding, polled));
    }
  }
  const add = (): void => addClauses(outline, pending, sentence);
  if (followsDetails && around.end !== undefined) outline.deferred.push({ after: around.end, add });
  else add();
}
