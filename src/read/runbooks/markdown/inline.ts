/** Tells the inline commands that are to be run from those that a sentence talks about. */
import { disruptionsOfCommand, hasKnownDisruption, type Kind, kindsNamed } from './disruptions.js';
import type { Surroundings } from './intent.js';
import { hasNodePlaceholder } from './placeholders.js';
import type { Clause } from './prose/clauses.js';
import { isImperative, isStatement, mainClause, startsWithVerb } from './prose/grammar.js';
import { withoutPace } from './prose/quantities.js';
import { namedTarget, type Target, targetOf } from './prose/targets.js';
import { isFiller } from './prose/vocabulary.js';
import { COMMAND, type Sentence } from './sentences.js';
import { type Excerpt, reportSkipped, type Session } from './session.js';
import { isAbbreviated, isDisruptiveLine, isUnknownDisruption } from './transcript.js';

const NOTE = /^\W*(?:note|nb|warning|caution|tip|example|e\.g\.)\b/i;
/** The command is the object of a relative clause, or follows an article. */
const IS_NOUN = /\b(?:(?:which|that) \w+s|(?:the|an?|each|every|any)(?: next| last| first| raw| plain)?) *$/i;
/** What follows a command that stands at the start of its sentence. */
const REMARK = /^\s*(?:[:：#—–]|- |\p{Script=Han})/u;
const CONTINUES_STATEMENT = /^\s*(?:commands?\b|flags?\b|\/|['’]s\b|,? which\b|re-?[a-z]+s\b)/i;

/** Whether the sentence tells the reader to run its commands. */
export function isTyped({ words, commands }: Sentence, clauses: readonly Clause[], { kind }: Surroundings): boolean {
  const [before = '', after = ''] = words.split(COMMAND);
  const lead = mainClause(before);
  const isRun =
    /\b(?:run|execute|issue|type|enter)(?: \S+){0,3}\s*$|(?:执行|运行)\s*$/i.test(before) && !/\b(?:may|not) run\b/i.test(before);
  if (isRun) return true;
  if (!isImperative(lead) && (CONTINUES_STATEMENT.test(after) || (startsWithVerb(after) && !/^\s*is (?:healthy|success)/.test(after))))
    return false;
  if (/[:：]\s*$/.test(before)) return !NOTE.test(before) && !/\([^)]*$/.test(before);
  if (before.trim() === '' && REMARK.test(after) && !hasNodePlaceholder(commands[0]?.text ?? '')) return true;
  if (IS_NOUN.test(before) || isStatement(lead) || isStatement(before.replace(/\([^)]*$/, ''))) return false;
  return (
    kind === 'item' ||
    (kind === 'overview' && before.trim() === '') ||
    isFiller(words) ||
    clauses.some(({ verb }) => verb) ||
    /\b(?:run|execute|issue|type|use|then|with)\b|执行|运行|,\s*$/i.test(before)
  );
}

/** The program and its subcommand. */
export const headOf = ({ text }: Excerpt): string[] =>
  text
    .replace(/^sudo /, '')
    .split(/\s+/)
    .filter((word) => /^[a-z.][\w./-]*$/.test(word))
    .slice(0, 2);

/** Whether a code block has the same command. */
function isInCode(command: Excerpt, { lines = [] }: Surroundings): boolean {
  const head = headOf(command);
  return head.length > 0 && lines.some(({ text }) => !/^\s*#/.test(text) && head.every((word) => text.includes(word)));
}

/** Whether a disruptive command outside the steps, which names no node, only repeats what the code blocks do. */
export const isQuoted = ({ inventory }: Session, command: Excerpt, around: Surroundings): boolean =>
  (around.kind === 'overview' || around.isRemark === true) &&
  (isDisruptiveLine(command) || isUnknownDisruption(command.text) || hasKnownDisruption(command.text)) &&
  !namedTarget(command.text, inventory) &&
  !/\b(?:scale|delete|rollout|taint|patch) /.test(command.text) &&
  (isInCode(command, around) || (around.kind === 'overview' && around.delegates === true));

const kindsOf = ({ inventory }: Session, { text }: Excerpt): Kind[] => {
  const known = disruptionsOfCommand(text.replaceAll(/[<>]/g, ''), inventory).map(({ kind }) => kind);
  return known.length > 0 || !isAbbreviated({ text }) ? known : /upgrade/.test(text) ? ['upgrade'] : kindsNamed(text);
};

export function mentionCommand(session: Session, command: Excerpt): void {
  if (!isDisruptiveLine(command) && !isUnknownDisruption(command.text)) return;
  session.mentions.push({
    at: command.at,
    kinds: kindsOf(session, command),
    nodes: namedTarget(command.text, session.inventory)?.nodes,
    severity: 'warning',
    message: 'this command is only mentioned and is not simulated',
    advice: 'write "Run" before the whole command, or add <!-- premortem: skip -->',
  });
}

export function reportMentioned(session: Session, command: Excerpt, around: Surroundings): void {
  const isDescription =
    (isDisruptiveLine(command) || isUnknownDisruption(command.text)) &&
    !namedTarget(command.text, session.inventory) &&
    (isInCode(command, around) || (around.isRemark && kindsOf(session, command).length === 0));
  if (isDescription) reportSkipped(session, command.at, 'a description');
  else mentionCommand(session, command);
}

const UNMARKED =
  /(?<![\w/-])(?:kubectl|kubeadm|talosctl|eksctl|kops|k0sctl|curl|terraform|tofu|ansible-playbook|make) [^,;]+?(?=[,;]|[.:]?$)/g;
/** Commands that are not simulated, in a form that no English phrase has. */
const PROCEDURE = /^(?:(?:terraform|tofu) apply\b|ansible-playbook .*\.ya?ml\b|make \w+[-_]\w+$)/;

/** A command that is not marked as code may be a step all the same. */
export function reportUnmarked(session: Session, { text: source, words, at }: Sentence, around: Surroundings): void {
  const unmarked = words.match(UNMARKED)?.filter((text) => !source.includes(`\`${text.split(' ', 1)[0]}`)) ?? [];
  for (const text of unmarked) if (PROCEDURE.test(text) || hasKnownDisruption(text)) reportMentioned(session, { text, at }, around);
}

/** The nodes in "`kubeadm upgrade node` on the workers", where a sentence has a place for each of its commands. */
export function placeOf({ inventory }: Session, { words, commands }: Sentence, command: Excerpt): Target | undefined {
  const following = commands.length > 1 ? words.split(COMMAND)[commands.indexOf(command) + 1] : undefined;
  const place = /^\s*on ([^,;]+)/i.exec(following ?? '')?.[1];
  return place === undefined ? undefined : targetOf(withoutPace(place), inventory);
}
