/** Reads a code block. */
import { statesEffect } from '../stated-effects.js';
import { machineNamed } from './machines.js';
import { upTo } from '../../../model/collections.js';
import { memoize } from '../../../model/memoize.js';
import { FAILURE, type Reason } from './accounting/labels.js';
import type { Block } from './blocks.js';
import { runCommands } from './commands.js';
import { splitByCues } from './cues.js';
import { readManifest } from './declared/controllers.js';
import { readVersionEdits } from './declared/requests.js';
import { addFailureLines } from './failure-passages.js';
import { readSentence } from './instructions.js';
import { addDeferred, addInstruction, frameOf, type Outline } from './outline.js';
import { namedTarget, nodeNamed, unknownHost } from './prose/targets.js';
import { doNotAwait, startsWithWait } from './reboots.js';
import type { Instruction } from './schedule.js';
import { commented, LOOKAHEAD } from './sections.js';
import { sentenceOf } from './sentences.js';
import { type Excerpt, report, type Session, setAside, slice, spanOf, textOf } from './session.js';
import type { Survey } from './surroundings.js';
import { hasPrompt, isComment, isLeadInComment, splitCommands, splitTranscript } from './transcript.js';
import { says } from './words/words.js';

const SCRIPT = /^(?:(?:ba|z|k)?sh|shell(?:-?script)?|azurecli(?:-interactive)?)$/;
const TRANSCRIPT = /^(?:|console|terminal|(?:shell|sh|bash)-?session|text|txt|plain(?:text)?|none|cmd|cli|powershell)$/;

const mayBeShell = (language: string, lines: readonly Excerpt[]): boolean =>
  SCRIPT.test(language) || TRANSCRIPT.test(language) || lines.some(hasPrompt);

/** The lines of a code block that are commands. */
export const typedIn = memoize(({ language, lines }: Block): readonly Excerpt[] => {
  const typed = mayBeShell(language, lines) ? splitTranscript(lines, SCRIPT.test(language)).typed : [];
  return typed.flatMap((group) => group.lines).filter((line) => !isComment(line) || line.text.includes('premortem:'));
});

/** A comment such as "# If the drain hangs:". One that goes on to say more may describe its command. */
const isHandler = (label: Excerpt): boolean =>
  isComment(label) && ((/^[^,]*$|:\s*$/.test(label.text) && says(label.text, 'failure')) || says(label.text, 'lastResort'));

type Labeller = (part: Excerpt, reason: Reason, details?: string) => void;

/** The commands of a line with a comment, or else those below it up to the next comment. */
function commandsBeside(lines: readonly Excerpt[], line: Excerpt): string {
  if (!isComment(line)) return line.text.split(' #', 1)[0]!;
  const below = lines.slice(lines.indexOf(line), lines.indexOf(line) + LOOKAHEAD);
  return textOf(upTo(below.slice(upTo(below, (one) => !isComment(one)).length), isComment));
}

/** The interpreter ignores comments, so their words are examined like other text. A `premortem:` comment replaces its command. */
function labelComments(session: Session, block: Block, lines: readonly Excerpt[], label: Labeller): void {
  // A script is run as a whole, so its comments ask for no repetition.
  const isScript = block.lines[0]?.text.startsWith('#!');
  for (const line of lines.filter(({ text }) => !isLeadInComment(text))) {
    const comment = slice(line, Math.max(0, line.text.search(/(?<!\S)#/)));
    if (!isComment(comment)) continue;
    label(comment, 'text among commands', commandsBeside(lines, line));
    const namesOtherValue = /^\s*\w+=/.test(line.text) && namedTarget(comment.text, session.inventory) !== undefined;
    if (namesOtherValue || (!isScript && says(comment.text, 'likewise')))
      report(session, line.at, 'warning', 'the repetition that this line implies is not simulated', 'write "Repeat for NODE", or a loop');
  }
  for (const [index, command] of splitCommands(textOf(lines).includes('premortem:') ? lines : []).entries()) {
    const above = lines[lines.indexOf(command[0]!) - 1];
    const comment = /# ?(premortem:.*)/.exec(command.at(-1)!.text) ?? (index > 0 ? /^\s*# ?(premortem:.*)/.exec(above!.text) : null);
    const isReplaced = comment !== null && !statesEffect(comment[1]!);
    if (isReplaced) setAside(session, spanOf(command), 'replaced by a premortem: comment', { isCode: true });
  }
}

export function readCode(outline: Outline, block: Block, survey: Survey): void {
  const { session } = outline;
  const { language } = block;
  const frame = frameOf(outline);
  const label: Labeller = ({ at }, reason, details = '') =>
    setAside(session, at, reason, { block: block.at, isCode: true, nodes: frame.scope?.nodes, details });
  readVersionEdits(outline, block);
  const passages = session.isRecovery ? [] : commented(block).filter((passage) => isHandler(passage.label));
  for (const { parts } of passages) addFailureLines(outline, block, parts);
  const handlers = new Set(passages.flatMap(({ parts }) => parts));
  const lines = block.lines.filter((line) => !handlers.has(line));
  const isShell = mayBeShell(language, lines);
  const { typed = [], output = [], other = [] } = isShell ? splitTranscript(lines, SCRIPT.test(language)) : {};
  label(block, 'output or data');
  for (const line of output) label(line, 'sample output');
  for (const line of other) label(line, 'text among commands');
  for (const line of handlers) label(line, FAILURE);
  if (!isShell) readManifest(outline, block);
  for (const [index, group] of typed.entries()) {
    const excerpt = { text: textOf(group.lines), at: group.lines[0]!.at };
    labelComments(session, block, group.lines, label);
    if (isLeadInComment(excerpt.text)) {
      const details = textOf(typed.slice(index + 1, index + 3).flatMap((next) => next.lines.filter((line) => !isComment(line))));
      readSentence(outline, sentenceOf(excerpt), { ...survey, kind: 'paragraph', isSummary: false, details, end: undefined });
      continue;
    }
    if (startsWithWait(excerpt.text)) doNotAwait(outline, true);
    const prompted =
      group.host &&
      (nodeNamed(session.inventory, group.host) ?? machineNamed(session.inventory, group.host) ?? (unknownHost(group.host) && group.host));
    // A line that an answer has made a step goes between the commands.
    const isInterrupted = outline.deferred.some(({ after }) => after > excerpt.at.start && after <= group.lines.at(-1)!.at.end);
    for (const { lines: part, cue } of splitByCues(session, group.lines, survey.code, outline.visited))
      for (const own of isInterrupted ? splitCommands(part) : [part]) {
        const named = cue?.isByName && cue.nodes.length === 1 ? cue.nodes[0] : undefined;
        addDeferred(outline, own[0]!.at.start);
        const run: Instruction['run'] = (binding) => {
          if (prompted) session.login = undefined;
          return runCommands(session, own, binding);
        };
        const place = { host: prompted ?? named ?? frame.host, isPrompted: Boolean(prompted), cue: prompted || named ? undefined : cue };
        addInstruction(outline, { text: textOf(own), at: spanOf(own) }, run, place);
      }
  }
}
