/** Reads one sentence: its inline commands, its instructions in words, and what it says about the steps that follow. */
import { runCommands } from './commands.js';
import { readUpgradeInWords } from './declared/text.js';
import { isQuoted, isTyped } from './inline.js';
import { isAnnouncement, isHeading, isPreview, permittedPart, type Surroundings } from './intent.js';
import { addInstruction, applyLeadIn, applyPace, frameOf, isSameNodes, type Outline } from './outline.js';
import { changesCluster, type Clause, clausesOf } from './prose/clauses.js';
import { paceOf } from './prose/quantities.js';
import { batchOf, clauseSteps, definiteTarget } from './prose/steps.js';
import { translateAction } from './prose/translated-actions.js';
import { doNotAwait, NO_WAIT, startIfImplied, startsWithWait } from './reboots.js';
import { applyRepeat, isRepeat } from './repeat.js';
import { COMMAND, type Sentence } from './sentences.js';
import { report, spendOnPhrase } from './session.js';
import { isDisruptiveLine, onlyKubectl, textOf } from './transcript.js';
import { reportUnread } from './unread.js';
import { says, words as pattern } from './words/words.js';
import { keyOf, setAside } from './accounting/labels.js';
import { actionsOf, infer, nodesOfSteps } from './accounting/guesses.js';
import type { Instruction } from './schedule.js';

/** Starts machines, rather than a component. */
const isStart = ({ verb, documents = [] }: Clause): boolean =>
  verb?.action === 'start' && documents.every(({ action }) => action === 'start');

const ON_CONTROL_PLANE = /\b(?:on|from) (?:the |a |any |your )?(?:control[- ]?plane|master)(?: node)?(?!s| nodes)\b/i;

function addClauses(outline: Outline, clauses: readonly Clause[], { at }: Sentence): void {
  const { session, visited } = outline;
  if (!clauses.some(({ documents }) => documents?.length)) return;
  const { scope } = frameOf(outline);
  const refersToScope = ({ target, text }: Clause): boolean =>
    scope !== undefined &&
    isSameNodes(target, scope) &&
    (target?.kind !== 'all' || scope.kind === 'all') &&
    (paceOf(text, scope.nodes.length) ?? scope.batch) === scope.batch;
  const own = clauses.map((clause) =>
    session.decisions.get(keyOf(at))?.scope || (refersToScope(clause) && clause.target?.kind !== 'named')
      ? { ...clause, target: undefined }
      : clause,
  );
  const changing = own.filter(changesCluster);
  visited.push(...changing.flatMap(({ target }) => (target?.kind === 'named' ? target.nodes : [])));
  const text = changing.length > 0 ? own.map((clause) => clause.text).join(' ') : '';
  const selectsNodes = changing.some((clause) => (definiteTarget(clause)?.nodes.length ?? 0) > 1);
  const run: Instruction['run'] = ({ node, host, rename = (name) => name }) => {
    const renamed = own.map(({ target, ...clause }) => ({
      ...clause,
      target: target?.kind === 'named' ? { ...target, nodes: target.nodes.map(rename) } : target,
    }));
    const current = session.login ?? (host && scope?.nodes.includes(host) ? host : undefined);
    const fallback = node ?? host;
    const nodes = current && scope?.nodes.length !== 1 ? [current] : (session.latest ?? (fallback ? [fallback] : undefined));
    const steps = clauseSteps(session, renamed, nodes, at);
    const batch = selectsNodes ? batchOf(text, changing.map(definiteTarget).find(Boolean)!) : undefined;
    const actions = changing.length > 0 ? actionsOf(steps) : [];
    infer(session, { at, reason: 'instruction in words', actions, nodes: nodesOfSteps(session, steps), batch });
    return steps;
  };
  addInstruction(outline, { text, at }, run, selectsNodes ? { scope: undefined } : {});
}

export function readSentence(outline: Outline, original: Sentence, around: Surroundings): void {
  const { session, visited } = outline;
  spendOnPhrase(session, original);
  const written = { ...original, words: translateAction(original.words) };
  session.context.spend(written.at, around.details.length / 500);
  const isOutside = around.isRemark || around.kind === 'overview' || says(written.words, 'aboutDocument');
  const isIntroduction = around.details.trim() !== '' || original.commands.length > 0;
  const reason = isOutside && !around.details ? 'summary' : isIntroduction ? 'introduction of other steps' : 'description';
  setAside(session, written.at, reason, { isSentence: true, nodes: frameOf(outline).scope?.nodes });
  if (says(written.words, 'failure')) return setAside(session, written.at, 'rollback or failure handling');
  const doesNotWait = NO_WAIT.test(written.words);
  if (doesNotWait) doNotAwait(outline);
  const stated = doesNotWait ? { ...written, words: written.words.replace(NO_WAIT, '') } : written;
  const sentence = permittedPart(stated);
  const { words, at, commands } = sentence;
  const repeats = isRepeat(words) && (!around.details || says(words, 'above', 'range'));
  const clauses = clausesOf(repeats ? words.split(pattern('repeat'), 1)[0]! : words, session.inventory, visited);
  const details = `${textOf(commands)}\n${around.details}`;
  const onlyChecks = clauses.some(({ verb }) => verb) && !clauses.some(changesCluster) && !/^(?:on|for)\b/i.test(words);
  const hasOrder = /\bat a time\b.*\border:/i.test(words);
  const introduces = hasOrder || details.trim() !== '' || /^(?:on|for each)\b/i.test(words) || says(words, 'login', 'following');
  const place = hasOrder || clauses.some(changesCluster) || words.length < 30 ? 'action' : 'place';
  // kubectl does the same wherever it is typed, so its place does not end a loop over other nodes.
  const isPlaceOfKubectl = !isHeading(around) && ON_CONTROL_PLANE.test(words) && frameOf(outline).scope && onlyKubectl(details);
  if (!repeats && !isPlaceOfKubectl && !onlyChecks && introduces) applyLeadIn(outline, sentence, isHeading(around) ? 'heading' : place);
  if (says(words, 'login') && frameOf(outline).item) {
    const { scope, host } = frameOf(outline);
    Object.assign(outline.frames.at(-2)!, { scope, host });
  }
  if (!repeats) applyPace(outline, written);
  if (sentence !== stated) setAside(session, at, 'prohibition');
  readUpgradeInWords(outline, sentence, clauses, around);
  const isStarted =
    !clauses.some((clause) => isStart(clause) && paceOf(clause.text, 2) === 1) && startIfImplied(outline, sentence, clauses);
  if (!repeats && says(words, 'likewise')) report(session, at, 'warning', 'the steps that this sentence refers to are not simulated');

  const isTimedWait = clauses[0]?.documents?.[0]?.['action'] === 'wait' && !says(words, 'afterwards');
  if (isTimedWait && !words.includes(COMMAND)) doNotAwait(outline, true);
  const remaining = clauses.map((clause) => (isStarted && isStart(clause) ? { text: clause.text, target: undefined } : clause));
  addSteps(outline, sentence, remaining, around);
  if (doesNotWait) outline.deferred.push({ after: around.end ?? 0, add: () => doNotAwait(outline) });
  if (repeats) applyRepeat(outline, sentence);
}

/** Adds inline commands and instructions in words, in the order of the sentence. */
function addSteps(outline: Outline, sentence: Sentence, clauses: readonly Clause[], around: Surroundings): void {
  const { session } = outline;
  const { at, commands } = sentence;
  const details = `${textOf(commands)}\n${around.details}`;
  let followsDetails = false;
  const typed = isTyped(sentence, clauses, around);
  const remaining = [...commands];
  const pending: Clause[] = [];
  for (const clause of clauses) {
    const isSummary = isPreview(outline, clause, sentence, around);
    if (!isSummary && !isAnnouncement(outline, clause, details)) {
      reportUnread(session, clause, sentence, { ...around, details });
      pending.push(clause);
    } else if (!isSummary && changesCluster(clause) && commands.length === 0) {
      if (followsDetails && pending.some((one) => changesCluster(one) && one.documents))
        report(session, at, 'warning', 'a step of this sentence is missing from its commands, and is simulated before them');
      addClauses(outline, pending.splice(0), sentence);
      followsDetails = true;
    }
    for (const command of remaining.splice(0, clause.text.split(COMMAND).length - 1)) {
      addClauses(outline, pending.splice(0), sentence);
      if (around.details.includes(command.text)) setAside(session, command.at, 'another form of the command beside it', { isCode: true });
      if (!typed || around.details.includes(command.text) || isQuoted(session, command, around)) continue;
      if (startsWithWait(command.text)) doNotAwait(outline, true);
      const polled = says(clause.text, 'until') && !isDisruptiveLine(command);
      addInstruction(outline, command, (binding) => runCommands(session, [command], binding, polled));
    }
  }
  const add = (): void => addClauses(outline, pending, sentence);
  if (followsDetails && around.end !== undefined) outline.deferred.push({ after: around.end, add });
  else add();
}
