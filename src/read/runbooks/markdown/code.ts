/** Reads a code block. */
import { memoize } from '../../../model/memoize.js';
import type { Block } from './blocks.js';
import { runCommands } from './commands.js';
import { splitByCues } from './cues.js';
import { readVersionEdits } from './declared/text.js';
import { kindsNamed } from './disruptions.js';
import { mentionCommand } from './inline.js';
import { readSentence } from './instructions.js';
import { permittedPart } from './intent.js';
import { readManifest } from './manifests.js';
import { addInstruction, type Frame, frameOf, type Outline } from './outline.js';
import { commented } from './passages.js';
import { changesCluster, clausesOf } from './prose/clauses.js';
import { namedTarget, nodeNamed, unknownHost } from './prose/targets.js';
import { DISRUPTION, MORE_NODES, ON_FAILURE } from './prose/vocabulary.js';
import { doNotAwait, startsWithWait } from './reboots.js';
import { applyListedValues } from './repeat.js';
import { sentenceOf } from './sentences.js';
import { DESCRIBE, type Excerpt, reportSkipped, type Session } from './session.js';
import {
  hasPrompt,
  isAbbreviated,
  isCommand,
  isDisruptiveLine,
  isLeadInComment,
  isUnknownDisruption,
  splitTranscript,
  textOf,
  type Typed,
} from './transcript.js';

const SCRIPT = /^(?:(?:ba|z|k)?sh|shell(?:-?script)?|azurecli(?:-interactive)?)$/;
const TRANSCRIPT = /^(?:|console|terminal|(?:shell|sh|bash)-?session|text|txt|plain(?:text)?|none|cmd|cli|powershell)$/;

const LAST_RESORT = /^\s*#.*\b(?:last resort|emergency only)\b/i;
const OTHER_COMMENT = /(?<=^\s*)\/\/(?= )/;
/** How PowerShell and cmd continue a line. */
const OTHER_CONTINUATION = /(?<= )[`^]$/;
const DISRUPTIVE_TASK = /^[\s-]{1,40}(?:\w+\.\w+\.)?(?:reboot|k8s_drain):/;

/** Leaves out the commands below a comment such as "# If the drain hangs:". One that goes on to say more may describe its command. */
function withoutFailureHandling(session: Session, block: Block): Excerpt[] {
  const handlers = commented(block).filter(
    ({ label }) => (/^\s*#(?:[^,]*|.*:\s*)$/.test(label.text) && ON_FAILURE.test(label.text)) || LAST_RESORT.test(label.text),
  );
  const skipped = new Set(handlers.flatMap(({ commands }) => commands));
  for (const line of skipped) if (isDisruptiveLine(line)) reportSkipped(session, line.at, 'failure handling');
  return block.lines.filter((line) => !skipped.has(line));
}

/** A comment such as "# do the host work, then reboot the host" may stand for a step that has no command. */
function mentionComment(session: Session, { text, at }: Excerpt, block: Block): void {
  const [, command = ''] = /^\s*# ((?:sudo|kubectl|kubeadm|talosctl|systemctl|ssh) .*)/.exec(text) ?? [];
  if (isDisruptiveLine({ text: command })) return mentionCommand(session, { text: command, at });
  if (!/^\s*#(?! ?premortem)/.test(text) || isLeadInComment(text) || !DISRUPTION.test(text) || text.length > 500) return;
  const { words } = permittedPart(sentenceOf({ text, at }));
  if (ON_FAILURE.test(words)) return;
  const requests = clausesOf(words, session.inventory).filter(
    (clause) => changesCluster(clause) && clause.documents && !clause.verb!.command.test(commandsOf(block)),
  );
  const kinds = requests.flatMap((clause) => kindsNamed(clause.text));
  if (kinds.length > 0)
    session.mentions.push({
      at,
      kinds,
      severity: 'warning',
      message: 'this comment mentions a disruption that is not simulated',
      advice: DESCRIBE,
    });
}

/** Commands in a block whose language is given as YAML, for example. */
function isMislabelled({ lines }: Block): boolean {
  const first = lines.find(({ text }) => !/^\s*#/.test(text))?.text ?? '';
  return /^\s*[a-z][\w-]* [^=]/.test(first) && isCommand(first) && !/^\s*(?:for|while|if) /.test(first);
}

const isComment = ({ text }: Excerpt): boolean => /^\s*#/.test(text);
const commandsOf = memoize(({ lines }: Block): string => textOf(lines).replaceAll(/^\s*#.*/gm, ''));

/** A section that only sets the variables of an earlier one to another node implies that its commands are run again. */
export function reportReassignment({ context, inventory }: Session, block: Block, earlier: readonly Excerpt[]): void {
  const names = block.lines.map(({ text }) => /^\s*(?:export +)?(\w+)=\S*\s*(?:#.*)?$/.exec(text)?.[1]);
  if (names.includes(undefined) || !namedTarget(textOf(block.lines), inventory)) return;
  context.spend(block.at, earlier.length / 10);
  if (earlier.some((line) => line.at.end < block.at.start && line.text.includes(`${names[0]}=`)))
    context.report({
      at: block.at,
      severity: 'warning',
      message: 'no command in this section uses these variables, so nothing is simulated for this node',
      advice: 'write "Repeat steps 1-3 for NODE", or a loop',
    });
}

/** The commands from a lead-in comment up to the next one. */
function commandsAfter(typed: readonly Typed[], index: number): Excerpt[] {
  const lines = typed.slice(index + 1, index + 4).flatMap((next) => next.lines);
  const first = lines.findIndex((line) => !isComment(line));
  const end = lines.findIndex(({ text }, position) => position > first && isLeadInComment(text));
  return lines.slice(0, end < 0 ? undefined : end).filter((line) => !isComment(line));
}

/** After a drain that is typed on another host, the steps of a loop go on with the drained node. */
function leaveHostOfDrain(frame: Frame, lines: readonly Excerpt[]): void {
  const disruptive = lines.filter((line) => !isComment(line) && isDisruptiveLine(line));
  const isElsewhere = frame.host !== undefined && frame.scope?.nodes.includes(frame.host) === false;
  if (isElsewhere && disruptive.length > 0 && disruptive.every(({ text }) => /\bkubectl drain /.test(text))) frame.host = undefined;
}

export function readCode(outline: Outline, block: Block, code: string): void {
  const { session } = outline;
  const { language } = block;
  readVersionEdits(outline, block);
  for (const line of block.lines.filter(isAbbreviated)) mentionCommand(session, line);
  const lines = withoutFailureHandling(session, block).map((line) => ({
    ...line,
    text: isAbbreviated(line) ? 'true' : line.text.replace(OTHER_CONTINUATION, '\\').replace(OTHER_COMMENT, '# '),
  }));
  const isPrompted = lines.some(hasPrompt);
  const isShell = SCRIPT.test(language) || TRANSCRIPT.test(language) || isPrompted || isMislabelled(block);
  const { typed, output } = isShell ? splitTranscript(lines, SCRIPT.test(language)) : { typed: [], output: lines };
  const mayBeStep = (text: string): boolean =>
    isShell && !isPrompted && DISRUPTION.test(text.replaceAll(/\w+(?:ed|ing)\b|RESTARTS|^\[.*|^error.*/g, ''));
  for (const line of output.filter(({ text }) => isShell || !/^\s*#/.test(text)))
    if (
      isDisruptiveLine(line) ||
      (isShell && !isPrompted && isUnknownDisruption(line.text)) ||
      mayBeStep(line.text) ||
      DISRUPTIVE_TASK.test(line.text)
    )
      session.context.report({
        at: line.at,
        severity: /^\s+kubeadm upgrade apply/.test(line.text) ? 'info' : 'warning',
        message: 'this line is read as output or data and is not simulated',
        advice: 'put commands in a bash block, or write "Output:" above this one',
      });
  if (typed.some((group) => group.lines.some(isDisruptiveLine)))
    for (const { text, at } of typed.flatMap((group) => group.lines))
      if (/^\s*#/.test(text) && MORE_NODES.test(text) && !isLeadInComment(text))
        session.context.report({
          at,
          severity: 'warning',
          message: 'the steps that this comment refers to are not simulated',
          advice: 'write "# Repeat for NODE, then NODE", or a loop',
        });
  for (const group of typed) for (const line of group.lines) mentionComment(session, line, block);
  for (const line of typed.flatMap((group) => group.lines)) applyListedValues(outline, line);
  if (!isShell) readManifest(outline, block);
  for (const [index, group] of typed.entries()) {
    const excerpt = { text: textOf(group.lines), at: group.lines[0]!.at };
    if (isLeadInComment(excerpt.text)) {
      const following = commandsAfter(typed, index);
      readSentence(outline, sentenceOf(excerpt), { kind: 'paragraph', details: textOf(following), code });
      continue;
    }
    if (startsWithWait(excerpt.text)) doNotAwait(outline, true);
    const prompted = group.host && (nodeNamed(session.inventory, group.host) ?? (unknownHost(group.host) && group.host));
    for (const { lines: own, cue } of splitByCues(session, group.lines, code, outline.visited)) {
      const named = cue?.isByName && cue.nodes.length === 1 ? cue.nodes[0] : undefined;
      addInstruction(
        outline,
        { text: textOf(own), at: own[0]!.at },
        (binding) => {
          if (prompted) session.login = undefined;
          return runCommands(session, own, binding);
        },
        { host: prompted ?? named ?? frameOf(outline).host, isPrompted: Boolean(prompted), cue: prompted || named ? undefined : cue },
      );
    }
  }
  leaveHostOfDrain(frameOf(outline), lines);
}
