/** Asks about the orders that no step carries out, and about the nodes that were given work but have no step. */
import { isOnlyName } from '../../commands/steps.js';
import { overlaps } from '../../readings/guesses.js';
import type { FileSpan } from '../../runbook.js';
import { kindsNamed } from '../disruptions.js';
import { selectedNodes, selectsNoNodes } from '../prose/orders.js';
import { namedTarget, paceOf } from '../prose/targets.js';
import { componentPattern, isFiller, isStatement, VERBS } from '../prose/vocabulary.js';
import { COMMAND, type Sentence } from '../sentences.js';
import { type Excerpt, keyOf, MAX_PHRASE, type Session, slice, textOf } from '../session.js';
import { acts } from '../surroundings.js';
import { headOf } from '../transcript.js';
import { says } from '../words/words.js';
import { COMMENTARY } from './explanations.js';
import { FAILURE, type Reason, SKIPS } from './labels.js';
import { ask } from './leftovers.js';
import type { Request } from './requests.js';
import { isRun, isSimulated, type Simulated, worksOn } from './simulated.js';
import { waiverIn } from './waivers.js';

/** As in "They get the same treatment", but not "They have the same hardware". */
const SAME_WORK = /(?<!\b(?:have|has|on|at|in|runs?|shows?|reports?) )\bthe same\b/i;

/** The nodes that a phrase selects. "Each node" means those of its section, and `--var NODE` narrows a role. */
function nodesIn({ inventory, givenNodes }: Session, phrase: string, { scope }: Request): readonly string[] {
  const target = selectedNodes(phrase, inventory);
  if (!target || target.kind === 'named') return target?.nodes ?? [];
  const hasRole = says(phrase, 'worker', 'controlPlane');
  const limit = givenNodes ?? (!hasRole && scope.length > 1 ? scope : target.nodes);
  return target.nodes.filter((node) => limit.includes(node));
}

/** Whether a word of an order, or its stem, occurs in commands. */
function sharesWord(order: string, commands: string): boolean {
  const words = order.toLowerCase().match(/[a-z][\w.-]{3,}/g) ?? [];
  return words.some((word) => !isFiller(word) && commands.toLowerCase().includes(word.replace(/(?<=\w{4})(?:e?s|ed|ing|\.)$/, '')));
}

const reasonOf = ({ labels }: Session, { sentence }: Request): Reason => labels.get(keyOf(sentence.at))?.reason ?? 'description';

function isCarriedOut(session: Session, simulated: Simulated, request: Request, order: string): boolean {
  const { orders, commands, introduces, isSummary, sentence, scope } = request;
  if (order.includes(COMMAND)) return true;
  // No command of the runbook stands for what someone else is asked to do.
  if (says(sentence.words, 'delegating') && sentence.words.includes(` to ${order}`) && !/[:：]$/.test(sentence.words)) return false;
  if (introduces && order === orders.at(-1)) return true;
  const kinds = kindsNamed(order);
  const verb = VERBS.find(({ words }) => order.search(words) === 0);
  if (verb && session.inferred.get(keyOf(sentence.at))?.actions.includes(verb.action)) return true;
  const label = { at: sentence.at, reason: 'description', nodes: scope } as const;
  if (kinds.length > 0 && verb && verb.action !== 'other') {
    const phrase = /\bthem\b/i.test(order) ? sentence.words : order;
    const isCommentary = COMMENTARY.has(reasonOf(session, request));
    // `addsToCommands` tells an order from general advice, but does not look into commentary.
    if (!isCommentary && nodesIn(session, phrase, request).length === 0) return true;
    return isSimulated(session, simulated, kinds, phrase, label) && !(isCommentary && paceOf(order, 2) === 2);
  }
  const isRestated = isSummary || verb?.action === 'upgrade' || kinds.length > 0;
  const code = isRestated ? simulated.code : textOf(commands);
  const isCommanded = verb !== undefined && !['other', 'patch'].includes(verb.action) && verb.command.test(code);
  const components = verb?.action === 'restart' ? (order.toLowerCase().match(componentPattern()) ?? []) : [];
  return (isCommanded && components.every((component) => code.includes(component))) || sharesWord(order, code);
}

/** Whether a remark is about a command: as its subject, as another form of a step, or as a restart, which much software does by itself. */
function isExplained(simulated: Simulated, { words }: Sentence, command: Excerpt): boolean {
  const head = { ...command, text: headOf(command.text) };
  return words.startsWith(COMMAND) || isRun(simulated, head) || kindsNamed(command.text).join() === 'restart';
}

/** The commands in a sentence that change something, that it does not forbid, and that no step runs on its nodes. */
function unmetCommands(session: Session, simulated: Simulated, request: Request): Excerpt[] {
  const { sentence, permitted, orders } = request;
  const clauses = permitted.filter((clause) => clause.includes(COMMAND));
  if (clauses.length === 0) return [];
  const nodes = nodesIn(session, permitted.join(', '), request);
  const isRemark = nodes.length === 0 && orders.length === 0 && isStatement(sentence.words);
  return sentence.commands.filter((command) => {
    if (simulated.spans.some((at) => overlaps(at, command.at)) || !acts(command.text) || isOnlyName(command.text)) return false;
    if (isRemark && isExplained(simulated, sentence, command)) return false;
    return !isRun(simulated, command) || !nodes.every((node) => worksOn(simulated, node, command));
  });
}

/** Whether a sentence gives work to a node that has no step. A single node after "on" may only be where kubectl is typed. */
function leavesNodeOut(session: Session, simulated: Simulated, request: Request): boolean {
  const { sentence, orders, permitted, commands } = request;
  const acting = textOf(commands.filter(({ text }) => acts(text)));
  const isLeadIn = acting !== '' && !isStatement(sentence.words) && !selectsNoNodes(sentence.words, acting, session.inventory);
  const isRepetition = says(sentence.words, 'repeat', 'ownSteps') || SAME_WORK.test(sentence.words);
  if (orders.length === 0 && !isLeadIn && !isRepetition) return false;
  // A drain moves pods to other nodes, and does no work there.
  const drains = /\bdrain /.test(textOf(commands));
  const phrase = permitted
    .map((clause) => (drains ? clause.replace(/(?<=\b(?:pods|workloads)\b.*)\b(?:on)?to .*/i, '') : clause))
    .join(', ');
  const nodes = nodesIn(session, phrase, request);
  if (nodes.length === 1 && commands.length > 0 && says(phrase, 'place', 'login')) return false;
  const commanded = namedTarget(acting, session.inventory)?.nodes ?? [];
  return nodes.some((node) => !worksOn(simulated, node) && !commanded.includes(node));
}

/** `asked`: the text that a question or a problem already shows. */
export function askAboutUnmet(session: Session, source: Excerpt, simulated: Simulated, asked: readonly FileSpan[]): void {
  const isShown = (at: FileSpan): boolean => asked.some((other) => overlaps(other, at));
  function askAt(at: FileSpan, reason: Reason, unknownAction: string, commands: readonly Excerpt[]): void {
    const text = slice(source, at.start, at.end).text.slice(0, MAX_PHRASE);
    ask(session, { label: { at, reason }, text, at, commands, kinds: [], isStep: false }, false, unknownAction);
  }
  for (const request of session.requests) {
    const { sentence, at, orders } = request;
    session.context.spend(at, (asked.length + simulated.spans.length + request.commands.length) / 200);
    const reason = reasonOf(session, request);
    if (SKIPS[reason] === 'all' || isShown(sentence.at)) continue;
    const waiver = waiverIn(request);
    if (waiver) {
      askAt(sentence.at, 'order without a step', waiver, []);
      continue;
    }
    if (reason === FAILURE) continue;
    const commands = unmetCommands(session, simulated, request);
    const isOpen = orders.some((order) => !isCarriedOut(session, simulated, request, order));
    if (commands.length > 0 || isOpen || leavesNodeOut(session, simulated, request)) askAt(at, 'order without a step', 'work', commands);
  }
  for (const { block, at } of session.data)
    if (!isShown(block) && !simulated.spans.some((step) => overlaps(step, at))) askAt(at, 'output or data', 'an edit', []);
}
