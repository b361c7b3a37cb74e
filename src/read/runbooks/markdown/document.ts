/** Walks the blocks of a Markdown runbook and decides which of them are steps. */
import { directiveSteps } from '../directive.js';
import type { FileSpan } from '../runbook.js';
import { declinedAlternatives, isDeclined } from './alternatives.js';
import type { Block } from './blocks.js';
import { readCode, reportReassignment } from './code.js';
import { isFailureHandling, roleOf, withoutTiming } from './headings.js';
import { readSentence } from './instructions.js';
import { nodesListedAbove } from './order.js';
import { addInstruction, enter, frameOf, type Outline } from './outline.js';
import { CONCURRENT, paceOf } from './prose/quantities.js';
import { DISRUPTION, isRollback, ON_FAILURE, PROHIBITION } from './prose/vocabulary.js';
import { applyIntroduction, isSameButNode } from './repeat.js';
import { contingencySections, repeatedSections, reportProcedures } from './sections.js';
import { directiveIn, sentencesOf } from './sentences.js';
import { type Excerpt, reportSkipped } from './session.js';
import { introducedBy, LOOKAHEAD, runsProcedure, surroundingsOf, surveyOf, withCommands } from './surroundings.js';
import { readTableBlock, reportBrokenTable } from './table-block.js';
import { isDisruptiveLine } from './transcript.js';

const SAMPLE =
  /^(?:(?:the|example|sample|expected|typical|command) )*(?:output|results?|response|logs?)(?:\W*$| (?:is|should|will|looks?|from|of)\b)|\b(?:should|will) (?:see|print|show)\b|(?:输出|结果|回显)(?:如下|示例)?[:：]?$/i;
/** Introduces a list of what a command does, as in "The playbook will:". */
const EXPLAINS_COMMAND =
  /^(?:(?:the|this) (?:\S+ ){0,2}(?:script|playbook|role|command|wrapper)\b.{0,80}|this |it )(?:will|handles|does|performs|automates)(?: (?:do |perform )?the following(?: steps)?)?:$|^what (?:it|this|the \w+) does:?$/i;
/** Introduces sections that describe a command, as in "The playbook has three phases:". */
const EXPLAINS_SECTIONS = /^(?:the|this) (?:\S+ ){0,2}(?:script|playbook|role)\b.*:$/i;

/** The blocks under a label such as "**Rollback**", which end at the next label. */
function labelledBy(blocks: readonly Block[], index: number): Block[] {
  const following = blocks.slice(index + 1, index + LOOKAHEAD);
  const end = following.findIndex(
    ({ kind, text, items }) => kind === 'heading' || (items.length === 0 && /^(?:\*\*|step \d|步骤)/i.test(text)),
  );
  return end < 0 ? following : following.slice(0, end);
}

/** Why the blocks that a sentence introduces are not steps. */
function exclusionOf(words: string): string | undefined {
  if (ON_FAILURE.test(words) || (isRollback(words) && words.length < 30 && !/[:：]\s*\S/.test(words)))
    return 'a rollback or failure handling';
  if (words.replace(/^\w+: /, '').search(PROHIBITION) === 0 && !/[.。!]$|[,，]|until|before|without|skip|interrupt/.test(words))
    return 'a prohibition';
  return undefined;
}

/** Whether the nearest code above or below a paragraph, in its section, runs a script or a playbook. */
function isBesideCommand(blocks: readonly Block[], index: number): boolean {
  const isBoundary = ({ kind }: Block): boolean => kind === 'code' || kind === 'heading';
  return [
    blocks.slice(Math.max(0, index - LOOKAHEAD), index).findLast(isBoundary),
    blocks.slice(index, index + LOOKAHEAD).find(isBoundary),
  ].some((block) => block?.lines.some(runsProcedure));
}

/** Whether nothing uses a variable or asks for a repetition before the next heading. */
function endsSection(blocks: readonly Block[], index: number): boolean {
  const following = blocks.slice(index + 1, index + LOOKAHEAD);
  const end = following.findIndex(({ kind }) => kind === 'heading');
  return !following.slice(0, end < 0 ? undefined : end).some(({ text }) => /\$\{?[A-Z]|repeat/i.test(text));
}

function readDirective(outline: Outline, { text, at }: Excerpt): void {
  addInstruction(
    outline,
    { text, at },
    ({ host, rename }) => directiveSteps(rename?.(text) ?? text, at, host ? [host] : outline.session.latest)!,
  );
}

export function readBlocks(outline: Outline, blocks: readonly Block[]): void {
  const survey = surveyOf(blocks);
  const { code } = survey;
  const hasCommands = survey.delegates || survey.lines.some(isDisruptiveLine);
  /** Why a block is not a step. An empty reason stands for a `premortem:` comment. */
  const excluded = new Map<Block | undefined, string>();
  const concurrent = new Map<Block, FileSpan>();
  const { context } = outline.session;
  const declined = declinedAlternatives(blocks, outline.session);
  const simulated: Block[] = [];
  for (const heading of repeatedSections(blocks)) excluded.set(heading, 'a summary of other steps');
  for (const heading of contingencySections(blocks)) excluded.set(heading, 'a rollback or failure handling');
  for (const [index, block] of blocks.entries()) {
    enter(outline, block);
    const frame = frameOf(outline);
    const next = blocks[index + 1];
    const isProse = block.kind === 'heading' || block.kind === 'paragraph';
    const sentences = isProse ? sentencesOf(block).map((sentence) => (block.kind === 'heading' ? withoutTiming(sentence) : sentence)) : [];
    const lastWords = sentences.at(-1)?.words ?? '';
    const title = sentences[0]?.words ?? '';
    const directive = (isProse || block.kind === 'comment') && directiveIn(block);
    if (directive && frame.skipped === undefined && !declined.has(block)) {
      readDirective(outline, directive);
      excluded.set(block, '');
      if (!isProse) excluded.set(next, '');
    }
    if (block.kind === 'heading')
      frame.skipped ??=
        excluded.get(block) ??
        (index > 0 && isFailureHandling(title) ? 'a rollback or failure handling' : exclusionOf(index > 0 ? title : ''));
    if (block.kind === 'paragraph') {
      const reason = excluded.get(block) === '' ? '' : exclusionOf(lastWords);
      const isLeadIn = reason === '' || !/[.。]$/.test(lastWords) || /following|below|this/.test(lastWords);
      const isLabel = block.items.length === 0 && /^\*\*[^*]+\*\*$/.test(block.text) && isRollback(lastWords);
      if (reason !== undefined && isLeadIn)
        for (const other of (isLabel ? labelledBy : introducedBy)(blocks, index)) excluded.set(other, reason);
      if (EXPLAINS_COMMAND.test(lastWords) && isBesideCommand(blocks, index))
        for (const other of introducedBy(blocks, index)) if (other.kind === 'paragraph') excluded.set(other, 'a description of a command');
      if (
        /^(?:(?:roll ?back|back-?out|回[滚退])[^:：]{0,12}|(?:roll ?back|recovery) (?:for|if|when|after|from)\b[^:]{0,80})[:：]/i.test(
          sentences[0]?.words ?? '',
        )
      )
        excluded.set(block, 'a rollback or failure handling');
    }
    if (next?.kind === 'code' && SAMPLE.test(lastWords) && !/\brun\b|执行(?!结果)|\.$/i.test(lastWords))
      excluded.set(next, 'sample output');
    if (next && isSameButNode(lastWords, next)) excluded.set(next, 'a part of the repeated steps');
    if (block.kind === 'heading' && index > 0) frame.role = roleOf(title) ?? frame.role;
    if (
      block.kind === 'paragraph' &&
      survey.delegates &&
      block.items.length === 0 &&
      EXPLAINS_SECTIONS.test(lastWords) &&
      next?.kind === 'heading'
    )
      frame.role = 'explanation';
    if ((index > 0 || block.kind !== 'heading') && CONCURRENT.test(lastWords) && paceOf(lastWords, 2) === 2)
      for (const other of introducedBy(blocks, index)) concurrent.set(other, block.at);
    outline.together = concurrent.get(block);
    const listed = block.kind === 'code' ? nodesListedAbove(blocks, index, outline.session.inventory) : [];
    if (listed.length > 1) Object.assign(frame, { scope: { nodes: listed, kind: 'named', at: blocks[index - 1]!.at }, host: undefined });
    const background = frame.role === 'background' && block.kind !== 'code' ? 'background information' : undefined;
    const skipped = frame.skipped ?? excluded.get(block) ?? background ?? (isDeclined(outline.session, declined, block) ? '' : undefined);
    if (skipped === undefined) simulated.push(block);
    if (skipped === undefined && block.kind === 'code' && endsSection(blocks, index))
      reportReassignment(outline.session, block, survey.lines);
    if (skipped !== undefined) {
      const disruptive = block.kind === 'code' ? block.lines.find(isDisruptiveLine) : DISRUPTION.test(block.text) && block;
      if (skipped && disruptive) reportSkipped(outline.session, disruptive.at, skipped);
    } else if (block.kind === 'code')
      readCode(outline, { ...block, lines: block.lines.filter((line) => !isDeclined(outline.session, declined, line)) }, code);
    else if (block.kind === 'table') readTableBlock(outline, block, hasCommands);
    else if (block.kind === 'paragraph' && /^\s*\|.*\n\s*\|/m.test(block.text)) reportBrokenTable(outline, block);
    else if (isProse) {
      const around = surroundingsOf(blocks, index, survey, frame, (other) => !excluded.get(other));
      for (const [position, sentence] of sentences.entries()) {
        applyIntroduction(outline, sentence);
        readSentence(outline, sentence, withCommands(around, sentences[position + 1]));
      }
    }
    for (const entry of outline.deferred.splice(0))
      if (entry.after <= block.at.end) entry.add();
      else outline.deferred.push(entry);
  }
  if (!context.variables.has('SECTION')) reportProcedures(context, simulated);
}
