/** Reports the clauses that refer to a change but do not become steps. */
import { looksDisruptive } from '../../commands/steps.js';
import { kindsNamed } from './disruptions.js';
import { isHeading, type Surroundings } from './intent.js';
import { MENTIONS } from './mentions.js';
import type { Outline } from './outline.js';
import { changesCluster, type Clause } from './prose/clauses.js';
import { isStatement, mainClause } from './prose/grammar.js';
import { paceOf } from './prose/quantities.js';
import { definiteTarget } from './prose/steps.js';
import { targetOf } from './prose/targets.js';
import { DISRUPTION, INFRASTRUCTURE } from './prose/vocabulary.js';
import { COMMAND, type Sentence } from './sentences.js';
import { DESCRIBE, reportSkipped } from './session.js';
import { isCommand } from './transcript.js';

const VERB_WITH_OBJECT =
  /(?:\b(?:reboot|restart|drain|halt|shut ?down|power off)|重启) (?:(?:the|it|them|all|each|every|this|your)\b|\S+\d)/i;
const REQUEST =
  /\b(?:be|is|are|gets?) (?:then |now )?(?:rebooted|restarted|shut|powered)|\b(?:perform|do|trigger|issue|initiate|ask|have|before|by|then)\b|需要|必须|进行|执行/i;
/** Pods that restart are an effect of the steps. */
const POD_RESTART = /\b(?:pods?|containers?|workloads?) (?:\w+ ){0,2}?(?:restart|evict)\w*/gi;

const NEGATED = /\b(?:no|not|without(?: an?)?|doesn['’]t|won['’]t)(?: need(?: to| an?)?| require an?)? (?:reboot|restart|drain)\w*/gi;
/** Removing these changes nothing that runs. */
const RECORDS = /\b(?:snapshots?|backups?|inventory|silences?|known_hosts|documentation)\b|\S\.(?:ya?ml|ini|md|json)\b/i;
const changesSomething = (text: string): boolean => isCommand(text) && looksDisruptive(text.replaceAll(/[<>]/g, ''));

const withoutDryRuns = (code: string): string => (code.includes('--dry-run') ? code.replaceAll(/^.*--dry-run.*/gm, '') : code);
/** An entry of a glossary, as in "`NoExecute`: evict the pods". */
const DEFINITION = /^`[\w-]+`: /;

function reportInstruction({ session }: Outline, clause: Clause, { at, text: source }: Sentence, around: Surroundings): void {
  const { text, target, verb } = clause;
  const kinds = kindsNamed(text);
  const isAboutCluster = target !== undefined || INFRASTRUCTURE.test(text);
  const isNoun = isHeading(around)
    ? !isAboutCluster && !VERB_WITH_OBJECT.test(text)
    : /^\S+ (?:\w+ )?(?:is|are|will|can|may|does|takes|waits|fails)\b|^[a-z-]+ (?:upgrade|reboot|restart|drain): ~?\d/i.test(text);
  if (kinds.length > 0 && (isNoun || (!target && DEFINITION.test(source)))) return reportSkipped(session, at, 'a description');
  if (kinds.length === 0 && (isNoun || !isAboutCluster || (verb!.action === 'other' && RECORDS.test(text)))) return;
  const named = target?.kind === 'named' ? target.nodes : undefined;
  const pools = /\bnode ?(?:group|pool)/i.test(text) ? targetOf('workers', session.inventory) : undefined;
  const problem = {
    at,
    severity: (kinds.length > 0 || named) && around.kind !== 'title' ? 'error' : 'warning',
    message: 'this instruction is not understood and is not simulated',
    advice: DESCRIBE,
  } as const;
  // "Upgrade the workers last" needs commands to say how. A reboot may be a step of its own, unless it stands outside the steps.
  const isOutside = around.kind === 'title' || around.kind === 'overview' || around.isRemark;
  const isUpgrade = verb!.action === 'upgrade' && kinds.length === 0;
  const isIntroduction = !kinds.includes('reboot') && !kinds.includes('shutdown') && around.details.split('\n').some(changesSomething);
  if (isIntroduction && (named ?? []).every((node) => around.details.includes(node)))
    reportSkipped(session, at, 'a description of the commands below');
  else if (paceOf(text, 2) === 2 || !(isUpgrade || isOutside)) session.context.report(problem);
  else if (verb!.action === 'other' && kinds.length === 0 && !named) reportSkipped(session, at, 'a description');
  else session.mentions.push({ ...problem, kinds: isUpgrade ? ['upgrade'] : kinds, nodes: named, anyOf: (target ?? pools)?.nodes });
}

function reportStatement({ session, instructions }: Outline, clause: Clause, { at }: Sentence, around: Surroundings): void {
  const { text, target, verb } = clause;
  const kinds = kindsNamed(text.replaceAll(POD_RESTART, '').replaceAll(NEGATED, ''));
  const mention = DISRUPTION.exec(text)![0].toLowerCase();
  if (around.details.toLowerCase().includes(mention) || around.kind === 'title') return;
  const isRequest = REQUEST.test(text) && !isHeading(around);
  const isElsewhere =
    withoutDryRuns(around.code).includes(mention === 'evict' ? 'drain' : mention) ||
    (/^after (?:the )?\w+,/i.test(text) && instructions.slice(-5).some((earlier) => earlier.text.toLowerCase().includes(mention)));
  const isOutside = around.kind === 'overview' || around.isRemark;
  const mayBeStep =
    (!verb && target?.kind === 'named' && !(isOutside && !isRequest)) ||
    (!isElsewhere && (VERB_WITH_OBJECT.test(text) || (verb?.action === 'wait' && kinds.includes('reboot')))) ||
    (isRequest && (!isElsewhere || definiteTarget(clause))) ||
    (!verb && around.kind === 'item' && !isElsewhere && !isOutside);
  if (!mayBeStep || kinds.length === 0) return reportSkipped(session, at, 'a description');
  const problem = { at, severity: 'warning', message: MENTIONS, advice: DESCRIBE } as const;
  const isOwnStep = !isOutside && !isStatement(mainClause(text)) && (VERB_WITH_OBJECT.test(text) || target?.kind === 'named');
  if (isOwnStep || (isRequest && !isOutside && paceOf(text, 2) === 2)) session.context.report(problem);
  else session.mentions.push({ ...problem, kinds, nodes: definiteTarget(clause)?.nodes });
}

export function reportUnread(outline: Outline, clause: Clause, sentence: Sentence, around: Surroundings): void {
  const { text, verb, documents } = clause;
  if (changesCluster(clause)) {
    if (!documents) reportInstruction(outline, clause, sentence, around);
  } else if (DISRUPTION.test(text)) reportStatement(outline, clause, sentence, around);
  else if (verb?.action === 'wait' && documents?.length === 0 && !text.includes(COMMAND))
    outline.session.context.report({
      at: sentence.at,
      severity: 'info',
      message: 'this wait is not understood and takes no time in the simulation',
      advice: DESCRIBE,
    });
}
