/** Reports the commands and the disruptive words that no step, problem or guess has claimed. */
import type { Kind } from '../disruptions.js';
import { namedTarget, paceOf, targetOf, withoutPace } from '../prose/targets.js';
import { componentPattern, DISRUPTION, isImperative, isStatement, namesSoftware } from '../prose/vocabulary.js';
import { isReference, sentenceOf } from '../sentences.js';
import { type Excerpt, keyOf, MAX_PHRASE, report, type Session, slice, spanOf, textOf } from '../session.js';
import { headOf } from '../transcript.js';
import { says } from '../words/words.js';
import { addsToCommands, type Mention, ORDER } from './explanations.js';
import { decisionOf, guessOf } from './guesses.js';
import { type Label, SKIPS } from './labels.js';
import type { Scanned } from './scan.js';
import { isRun, isSimulated, type Simulated } from './simulated.js';

/** Most languages have one word for a reboot and for the restart of a service, so its object decides. */
function kindsOfWords({ inventory }: Session, kinds: readonly Kind[], text: string): Kind[] {
  const isMachine = !namesSoftware(text) && (says(text, 'machine') || namedTarget(text, inventory) !== undefined);
  return [...new Set(kinds.map((kind) => (kind === 'restart' && isMachine ? 'reboot' : kind)))];
}

const UNREAD = { severity: 'error', message: 'this line holds a disruptive command that is not simulated' } as const;
const MENTIONED = { severity: 'warning', message: 'this mentions a disruption that is not simulated' } as const;
/** Text that nothing marks as other than a step. */
const IS_UNREAD = /^(?:output or data|text among commands|introduction of other steps|pace of other steps|description|not understood)$/;

/** Whether the text needs an answer, and what stands against it until then. A statement is only asked about. */
function judge(session: Session, simulated: Simulated, mention: Mention): { asks: boolean; problem: Label['problem'] } {
  const { label, text, at, commands, kinds, isStep } = mention;
  const skips = SKIPS[label.reason];
  session.context.spend(at, (commands.length * simulated.lines.length) / 50);
  const isRepeated = (command: Excerpt): boolean => !namedTarget(command.text, session.inventory) && isRun(simulated, command);
  const saysMore = (paceOf(text, 2) === 2 && !isStep && label.reason !== 'pace of other steps') || text.length === MAX_PHRASE;
  const hasWords = kinds.length === 0 ? label.kinds !== undefined : saysMore || !isSimulated(session, simulated, kinds, text, label);
  const namesNode = skips === 'repeated' && !isStep && namedTarget(text, session.inventory) !== undefined;
  const hasCommands = commands.some((command) => !(skips === 'repeated' || label.isSentence) || !isRepeated(command));
  const { words } = sentenceOf({ text, at });
  const isUnread = IS_UNREAD.test(label.reason) && !label.isExcluded && (label.reason === 'output or data' || !isStatement(words));
  const isLost = (command: Excerpt): boolean =>
    !isReference(command.text) && !(label.reason === 'introduction of other steps' && isRepeated(command));
  if (isUnread && commands.some(isLost)) return { asks: true, problem: UNREAD };
  const isAsked =
    isUnread &&
    hasWords &&
    (label.reason === 'text among commands' || (isImperative(words) && words.search(DISRUPTION) > 0) || ORDER.test(words));
  const problem = label.problem && (skips === 'nothing' || hasWords) ? label.problem : isAsked && !label.kinds ? MENTIONED : undefined;
  return { asks: skips === 'nothing' || hasWords || hasCommands || namesNode, problem };
}

const namesOthers = ({ inventory }: Session, text: string): boolean => (targetOf(withoutPace(text), inventory)?.kind ?? 'any') !== 'any';

/** Returns whether the user has settled it. A question that `isOptional` is not asked. `unknownAction` names an action that is not understood. */
export function ask(session: Session, mention: Mention, isOptional: boolean, unknownAction: string): boolean {
  const { context, decisions, inventory } = session;
  const { label, text, at, commands, kinds, isStep } = mention;
  const component = text.match(componentPattern())?.[0].toLowerCase();
  const actions = kinds.map((kind) => (kind === 'restart' && component ? `restart ${component}` : kind));
  const target = label.isCode ? namedTarget(text, inventory) : targetOf(withoutPace(text), inventory);
  const nodes = target?.kind === 'any' ? [] : (target?.nodes ?? []);
  const batch = paceOf(text, nodes.length) ?? (target?.kind === 'each' ? 1 : label.isCode ? undefined : nodes.length);
  const reading = { at, reason: label.reason, actions: [...commands.map((command) => headOf(command.text)), ...actions], nodes, batch };
  const answer = context.guess({
    ...guessOf(reading),
    ...(reading.actions.length === 0 && { action: unknownAction }),
    setAside: true,
    isOptional,
  });
  if (answer?.kind !== 'run' && answer?.kind !== 'correct') return answer !== undefined && (!isStep || answer.kind === 'skip');
  const hasAction =
    commands.length > 0 || (answer.kind === 'correct' && answer.action !== undefined) || (kinds[0] ?? 'upgrade') !== 'upgrade';
  if (answer.kind === 'run' && label.isExcluded) decisions.set(`${label.reason} ${keyOf(label.block!)}`, { at, answer });
  else if (!hasAction) report(session, at, 'error', 'the answer makes this a step, but its action is not understood');
  else if (!isStep && !decisions.has(keyOf(at))) decisions.set(keyOf(at), decisionOf(session, reading, answer, commands));
  return true;
}

/**
 * Skips neighboring lines that were set aside for one reason, or asks about them. A warning or an error stands until the user has answered.
 * Returns whether the user has.
 */
export function reportLeftover(session: Session, source: Excerpt, simulated: Simulated, label: Label, lines: readonly Scanned[]): boolean {
  const skips = SKIPS[label.reason];
  for (const { at } of lines)
    if (skips === 'words') session.context.interpreted(at);
    else session.context.skip(at, label.reason);
  const disruptive = lines.filter(({ commands, kinds }) => commands.length > 0 || label.kinds || (kinds.length > 0 && skips !== 'words'));
  if (skips === 'all' || disruptive.length === 0) return false;
  const at = label.isSentence ? label.at : spanOf(disruptive);
  const text = (label.isSentence ? slice(source, at.start, at.end).text : textOf(disruptive)).slice(0, MAX_PHRASE);
  const commands = disruptive.flatMap((line) => line.commands);
  const kinds = skips === 'words' ? [] : kindsOfWords(session, [...(label.kinds ?? []), ...lines.flatMap((line) => line.kinds)], text);
  const mention = { label, text, at, commands, kinds, isStep: Boolean(session.inferred.get(keyOf(at))?.actions.length) };
  const { asks, problem } = judge(session, simulated, mention);
  if (!asks) return false;
  const isOptional = session.hasCommands && problem !== UNREAD && !label.problem && !addsToCommands(session, simulated, mention);
  if (ask(session, mention, isOptional, 'unknown')) return true;
  if (isOptional || !problem || (session.isRecovery && problem === MENTIONED && !namesOthers(session, text))) return false;
  const lost = problem === UNREAD && !label.isSentence ? disruptive.filter((line) => line.commands.length > 0) : [mention];
  for (const line of lost) report(session, line.at, problem.severity, problem.message);
  return false;
}
