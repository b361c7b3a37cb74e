/**
 * Accounts for every line of a Markdown runbook. It goes over the source text after the reader has finished, so a command or a disruption
 * that the reader overlooks is still reported.
 */
import type { Input } from '../../../read/fragment.js';
import { soleBalancerCommand } from '../../commands/balancers/reading.js';
import { parseCommand } from '../../commands/parse.js';
import { traitsOf } from '../../commands/programs.js';
import { leavesOf } from '../../groups.js';
import { overlaps } from '../../readings/guesses.js';
import type { FileSpan, RunbookContext, RunbookStep } from '../../runbook.js';
import { type Block, plainText } from '../blocks.js';
import { openOutline, type Outline } from '../outline.js';
import { type PassageReader, readRecovery, withEarlierSteps } from '../recoveries.js';
import { inlineCode } from '../sentences.js';
import { type Excerpt, keyOf, type Session, slice, spanOf } from '../session.js';
import { acts } from '../surroundings.js';
import { hasOperand } from './explanations.js';
import { type Decision, decisionOf, guessOf } from './guesses.js';
import type { Label } from './labels.js';
import { type Ledger, openLedger } from './ledger.js';
import { reportLeftover } from './leftovers.js';
import { ordersWithoutSteps } from './requests.js';
import { LINE, scanLine, type Scanned } from './scan.js';
import { simulatedBy } from './simulated.js';
import { askAboutUnmet } from './unmet.js';

type Leftover = { readonly label: Label; readonly lines: Scanned[]; readonly details: Set<string> };

/** The comment `waits for the reboot` asks for no reboot. */
const DECLARED_WAIT = /# ?premortem: *waits [^`|\r\n]*/g;

/** A sentence that mentions a complete command may mean it to be run, even if that command does not look disruptive. */
function withMentionedChanges(session: Session, line: Scanned): Scanned {
  if (!session.hasCommands || line.commands.length + line.kinds.length > 0) return line;
  return {
    ...line,
    commands: inlineCode(line).filter((command) => acts(command.text) && hasOperand(session, command) && /\s|\.sh$/.test(command.text)),
  };
}

/** The lines and parts of lines that nothing has claimed, grouped by their labels. */
function leftoversOf(session: Session, written: Excerpt, claims: readonly FileSpan[]): Leftover[] {
  const source = { ...written, text: written.text.replaceAll(DECLARED_WAIT, (comment) => ' '.repeat(comment.length)) };
  const { context, labels } = session;
  const claimed = new Map(claims.filter(({ file }) => file === source.at.file).map((at) => [keyOf(at), { at, reason: undefined }]));
  const owners = [{ at: source.at, reason: 'not understood', isCode: true } as const, ...labels.values(), ...claimed.values()];
  const length = ({ at }: Pick<Label, 'at'>): number => at.end - at.start;
  const ownerAt = new Uint32Array(source.text.length + 1);
  for (const [index, { at }] of owners.sort((a, b) => length(b) - length(a)).entries()) ownerAt.fill(index, at.start, at.end);
  const leftovers: Leftover[] = [];
  let open: Leftover | undefined;
  for (const { index, 0: line } of source.text.matchAll(LINE))
    for (let start = index, end = index + 1; end <= index + line.length; end++) {
      if (end < index + line.length && ownerAt[end] === ownerAt[start]) continue;
      const owner = owners[ownerAt[start]!]!;
      const part = slice(source, start + Math.max(0, source.text.slice(start, end).search(/\S/)), end);
      start = end;
      if (owner.reason === undefined) {
        open = undefined;
        continue;
      }
      const label: Label = owner;
      context.spend(part.at, part.text.length / 50);
      const scanned = scanLine(part, label.isCode === true) ?? (label.kinds && { ...part, commands: [], kinds: [] });
      if (!scanned) continue;
      const continues = open?.label.reason === label.reason && (open.label.block ?? open.label) === (label.block ?? label);
      if (!continues) leftovers.push((open = { label, lines: [], details: new Set() }));
      open!.lines.push(label.isSentence ? withMentionedChanges(session, scanned) : scanned);
      open!.details.add(label.details ?? '');
    }
  return leftovers;
}

/** Whether the input of a step's line was understood: a shell has run it, or it is for a load balancer. */
function hasReadInput(line: string, { document: { command } }: RunbookStep): boolean {
  if (line.split(/\s+/).some((word) => traitsOf(word).runsCommands ?? traitsOf(word).isShell) && !/\b(?:cat|tee)\b/.test(line)) return true;
  return typeof command === 'string' && command.includes(' <<< ') && soleBalancerCommand(parseCommand(command)) !== undefined;
}

/** The here-document of a step, if that was understood. */
function sentDocument({ text, at: { file } }: Excerpt, step: RunbookStep): FileSpan[] {
  const { at } = step;
  const [whole, line = ''] = (at.file === file && /^([^\n<]*)<<-? ?['"]?(\w+)[^]*?\n\s*\2\b/.exec(text.slice(at.start))) || [];
  return whole !== undefined && hasReadInput(line, step) ? [{ ...at, end: at.start + whole.length }] : [];
}

/** Returns the text that the user has answered for. */
function account(
  session: Session,
  source: Excerpt,
  steps: readonly RunbookStep[],
  claims: readonly FileSpan[],
  ledger: Ledger,
): FileSpan[] {
  const { context, inferred, decisions } = session;
  // A sentence may say more than its steps do, so it is examined like any other.
  const written = leavesOf(steps).flatMap(({ at }) => (inferred.has(keyOf(at)) && session.labels.get(keyOf(at))?.isSentence ? [] : at));
  const leftovers = leftoversOf(session, source, [...claims, ...written, ...leavesOf(steps).flatMap((step) => sentDocument(source, step))]);
  for (const [key, reading] of inferred) {
    const answer = reading.actions.length > 0 ? context.guess({ ...guessOf(reading), isOptional: reading.isStated === true }) : undefined;
    if ((answer?.kind === 'skip' || answer?.kind === 'correct') && !decisions.has(key))
      decisions.set(key, decisionOf(session, reading, answer));
  }
  const simulated = simulatedBy(session, source, steps);
  const interpreted = [...ledger.interpreted.values()];
  const isFollowed = (at: FileSpan): boolean => interpreted.some((command) => overlaps(command, at));
  const answered = leftovers.flatMap(({ label, lines, details }) => {
    const isInterpreted =
      label.reason === 'command without a step' && lines.every(({ at, commands }) => commands.length === 0 || isFollowed(at));
    const isAnswered = reportLeftover(session, source, simulated, { ...label, isInterpreted, details: [...details].join('\n') }, lines);
    return isAnswered ? spanOf(lines) : [];
  });
  if (!session.isRecovery) askAboutUnmet(session, source, simulated, ledger.asked);
  return answered;
}

/** Reads a passage that applies after a failure, and takes what that reports out of the ledger. */
function passageReader(ledger: Ledger, source: Excerpt, read: BlockReader): PassageReader {
  return (outline, blocks) => {
    const [reported, skipped, claimed] = [ledger.problems.length, ledger.skipped.length, ledger.claims.length];
    ledger.ignoresGuesses = true;
    const steps = read(outline, blocks);
    const { start, end } = spanOf(blocks);
    const outside = [slice(source, 0, start).at, slice(source, end).at];
    outline.session.context.spend(source.at, source.text.length / 500);
    account(outline.session, source, steps, [...outside, ...ledger.claims.slice(claimed)], ledger);
    ledger.skipped.length = skipped;
    return { steps, problems: ledger.problems.splice(reported), inWords: ordersWithoutSteps(outline.session.requests, steps) };
  };
}

type BlockReader = (outline: Outline, blocks: readonly Block[]) => RunbookStep[];

/** Reads a runbook, and again for as long as the answers to its guesses change the reading. `readPassage` reads its recoveries. */
export function readAccounted(
  { file, text }: Input,
  context: RunbookContext,
  read: (outline: Outline) => RunbookStep[],
  readPassage?: BlockReader,
): RunbookStep[] {
  const source = { text: plainText(text), at: { file, start: 0, end: text.length } };
  const decisions = new Map<string, Decision>();
  for (;;) {
    const ledger = openLedger(context, text);
    const outline = openOutline(ledger.context, file, decisions);
    const { session } = outline;
    const { size } = decisions;
    const steps = read(outline);
    const answered = account(session, source, steps, ledger.claims, ledger);
    if (decisions.size > size) continue;
    for (const problem of ledger.problems.splice(0)) context.report(withEarlierSteps(problem, steps));
    for (const { at, reason } of ledger.skipped) context.skip(at, reason);
    context.inWords.push(...ordersWithoutSteps(session.requests, steps));
    if (!readPassage || !session.hasCommands) return steps;
    const open = outline.failurePassages.filter(({ blocks }) => !answered.some((at) => overlaps(at, spanOf(blocks))));
    const reader = passageReader(ledger, source, readPassage);
    for (const note of open.flatMap((passage) => readRecovery(session, steps, passage, reader))) context.report(note);
    return steps;
  }
}
