/** Reads one sentence: its inline commands, its instructions in words, and what it says about the steps that follow. */
import { runCommands } from './commands.js';
import { readUpgradeInWords } from './declared/text.js';
import { isQuoted, isTyped, placeOf, reportMentioned, reportUnmarked } from './inline.js';
import { isAnnouncement, isHeading, isOnlyExplained, isPreview, permittedPart, type Surroundings } from './intent.js';
import { MENTIONS } from './mentions.js';
import { addInstruction, applyLeadIn, applyPace, frameOf, isSameNodes, type Outline } from './outline.js';
import { changesCluster, type Clause, clausesOf } from './prose/clauses.js';
import { paceOf } from './prose/quantities.js';
import { clauseSteps, definiteTarget } from './prose/steps.js';
import { kindsInOtherLanguages, translateAction } from './prose/translated-actions.js';
import { DISRUPTION, INDIRECT_STEP, ON_FAILURE } from './prose/vocabulary.js';
import { doNotAwait, NO_WAIT, startIfImplied, startsWithWait } from './reboots.js';
import { applyRepeat, isRepeat } from './repeat.js';
import { COMMAND, type Sentence } from './sentences.js';
import { DESCRIBE, reportSkipped, spendOnPhrase } from './session.js';
import { isAbbreviated, isDisruptiveLine, textOf } from './transcript.js';
import { reportUnread } from './unread.js';

/** Starts machines, rather than a component. */
const isStart = ({ verb, documents = [] }: Clause): boolean =>
  verb?.action === 'start' && documents.every(({ action }) => action === 'start');

const ON_CONTROL_PLANE = /\b(?:on|from) (?:the |a |any |your )?(?:control[- ]?plane|master)(?: node)?(?!s| nodes)\b/i;
const onlyKubectl = (commands: string): boolean =>
  commands.split('\n').every((line) => /^\s*(?:(?:\$ )?(?:sudo )?kubectl |-|$)/.test(line));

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
    refersToScope(clause) && clause.target?.kind !== 'named' ? { ...clause, target: undefined } : clause,
  );
  const changing = own.filter(changesCluster);
  visited.push(...changing.flatMap(({ target }) => (target?.kind === 'named' ? target.nodes : [])));
  const text = changing.length > 0 ? own.map((clause) => clause.text).join(' ') : '';
  const selectsNodes = changing.some((clause) => (definiteTarget(clause)?.nodes.length ?? 0) > 1);
  addInstruction(
    outline,
    { text, at },
    ({ node, host, rename = (name) => name }) => {
      const renamed = own.map(({ target, ...clause }) => ({
        ...clause,
        target: target?.kind === 'named' ? { ...target, nodes: target.nodes.map(rename) } : target,
      }));
      const current = session.login ?? (host && scope?.nodes.includes(host) ? host : undefined);
      const fallback = node ?? host;
      return clauseSteps(
        session,
        renamed,
        current && scope?.nodes.length !== 1 ? [current] : (session.latest ?? (fallback ? [fallback] : undefined)),
        at,
      );
    },
    selectsNodes ? { scope: undefined } : {},
  );
}

export function readSentence(outline: Outline, original: Sentence, around: Surroundings): void {
  const { session, visited } = outline;
  spendOnPhrase(session, original);
  const written = { ...original, words: translateAction(original.words) };
  const kinds = kindsInOtherLanguages(written.words);
  if (kinds.length > 0) session.mentions.push({ at: written.at, kinds, severity: 'warning', message: MENTIONS, advice: DESCRIBE });
  session.context.spend(written.at, around.details.length / 500);
  const isDisruptive = DISRUPTION.test(written.words) || written.commands.some(isDisruptiveLine);
  if (ON_FAILURE.test(written.words) || /^(?:stop|abort)(?: here)? if\b/i.test(written.words))
    return isDisruptive ? reportSkipped(session, written.at, 'failure handling') : undefined;
  const doesNotWait = NO_WAIT.test(written.words);
  if (doesNotWait) doNotAwait(outline);
  const stated = doesNotWait ? { ...written, words: written.words.replace(NO_WAIT, '') } : written;
  const sentence = permittedPart(stated);
  const { words, at, commands } = sentence;
  if (sentence !== stated && isDisruptive) reportSkipped(session, at, 'a prohibition');
  const repeats = isRepeat(words) && (!around.details || /\babove\b|steps? \d|上述|以上/i.test(words));
  const clauses = clausesOf(repeats ? words.replace(/(?:repeat|do the same|重复).*/i, '') : words, session.inventory, visited);
  const details = `${textOf(commands)}\n${around.details}`;
  const onlyChecks = clauses.some(({ verb }) => verb) && !clauses.some(changesCluster) && !/^(?:on|for)\b/i.test(words);
  const introduces =
    /\bat a time\b.*\border:/i.test(words) ||
    details.trim() !== '' ||
    /^(?:on|for each|ssh|log ?in)\b|^登录|following|以下/i.test(words) ||
    /^\W*step \d+:/i.test(written.text);
  // kubectl does the same wherever it is typed, so its place does not end a loop over other nodes.
  const isPlaceOfKubectl =
    !isHeading(around) && ON_CONTROL_PLANE.test(words) && frameOf(outline).scope !== undefined && onlyKubectl(details);
  if (!repeats && !onlyChecks && !isPlaceOfKubectl && introduces && !/^same as/i.test(words))
    applyLeadIn(
      outline,
      sentence,
      isHeading(around) ? 'heading' : clauses.some(changesCluster) || words.length < 30 || /\border:/i.test(words) ? 'action' : 'place',
    );
  if (/^(?:ssh|log ?in|log into|connect to)\b|^登录/i.test(words) && frameOf(outline).item) {
    const { scope, host } = frameOf(outline);
    Object.assign(outline.frames.at(-2)!, { scope, host });
  }
  if (!repeats) applyPace(outline, written);
  readUpgradeInWords(outline, sentence, clauses, around);
  const isStarted =
    !clauses.some((clause) => isStart(clause) && paceOf(clause.text, 2) === 1) && startIfImplied(outline, sentence, clauses);
  if (!repeats && INDIRECT_STEP.test(words))
    session.context.report({
      at,
      severity: 'warning',
      message: 'the steps that this sentence refers to are not simulated',
      advice: DESCRIBE,
    });
  else reportUnmarked(session, sentence, around);

  const isTimedWait = clauses[0]?.documents?.[0]?.['action'] === 'wait' && !/\b(?:after|once|when|more|another)\b|后/i.test(words);
  if (isTimedWait && !words.includes(COMMAND)) doNotAwait(outline, true);
  addSteps(
    outline,
    sentence,
    isStarted ? clauses.map((clause) => (isStart(clause) ? { text: clause.text, target: undefined } : clause)) : clauses,
    around,
  );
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
    if (!isSummary && (!isAnnouncement(outline, clause, details) || (commands.length === 0 && isOnlyExplained(outline, clause, around)))) {
      reportUnread(outline, clause, sentence, { ...around, details });
      pending.push(clause);
    } else if (!isSummary && changesCluster(clause) && commands.length === 0) {
      if (followsDetails && pending.some((one) => changesCluster(one) && one.documents))
        session.context.report({
          at,
          severity: 'warning',
          message: 'a step of this sentence is missing from its commands, and is simulated before them',
          advice: DESCRIBE,
        });
      addClauses(outline, pending.splice(0), sentence);
      followsDetails = true;
    }
    for (const command of remaining.splice(0, clause.text.split(COMMAND).length - 1)) {
      addClauses(outline, pending.splice(0), sentence);
      if (around.details.includes(command.text)) continue;
      const polled = /\buntil\b|直到/i.test(clause.text) && !isDisruptiveLine(command);
      if (!typed || isAbbreviated(command) || isQuoted(session, command, around)) reportMentioned(session, command, around);
      else {
        if (startsWithWait(command.text)) doNotAwait(outline, true);
        const place = placeOf(session, sentence, command);
        const nodes = place?.kind === 'any' ? place.nodes.slice(0, 1) : place?.nodes;
        const own = place && {
          scope: { kind: place.kind, nodes: nodes!, at, batch: paceOf(sentence.words, place.nodes.length) },
          host: undefined,
        };
        addInstruction(outline, command, (binding) => runCommands(session, [command], binding, polled), own);
      }
    }
  }
  const add = (): void => addClauses(outline, pending, sentence);
  if (followsDetails && around.end !== undefined) outline.deferred.push({ after: around.end, add });
  else add();
}
