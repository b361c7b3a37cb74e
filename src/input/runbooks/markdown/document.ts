/** Walks the blocks of a Markdown runbook and decides which of them are steps. */
import { directiveSteps } from '../directive.js';
import type { FileSpan } from '../runbook.js';
import { readTable } from '../tables/table.js';
import type { Reason } from './accounting/labels.js';
import { noteData, noteLastComments, noteRequests } from './accounting/requests.js';
import { type Declined, declinedAlternatives, isDeclined } from './alternatives.js';
import type { Block } from './blocks.js';
import { readCode, typedIn } from './code.js';
import { excludedBy, type Exclusion, exclusionBy, introducesOutput, isRemarkTable, roleOf, sectionReasons } from './exclusions.js';
import { addFailureBlock, addFailureSentence } from './failure-passages.js';
import { readSentence } from './instructions.js';
import { isFailureSentence } from './intent.js';
import { addDeferred, addInstruction, enter, frameOf, type Outline } from './outline.js';
import { reportProcedures } from './procedures.js';
import { CONCURRENT, namedTarget, paceOf } from './prose/targets.js';
import type { Instruction } from './schedule.js';
import { introducedBy, isCommandLine } from './sections.js';
import { COMMAND, directiveIn, ignoredIn, sentenceOf, sentencesOf } from './sentences.js';
import { type Excerpt, setAside, textOf } from './session.js';
import { surroundingsOf, type Survey, surveyOf } from './surroundings.js';
import type { Inventory } from '../../../model/inventory.js';
import { type Commented, replacesText } from './comment-scope.js';
import { clausesOf } from './prose/clauses.js';

const BROKEN_TABLE = { severity: 'error', message: 'these rows lack a valid row such as |---|---|, and are not simulated' } as const;
const REPLACED = 'replaced by a premortem: comment';

function readDirective(outline: Outline, { text, at }: Excerpt): void {
  const run: Instruction['run'] = ({ host, rename }) =>
    directiveSteps(rename?.(text) ?? text, at, host ? [host] : outline.session.latest, outline.session.inventory)!;
  outline.session.context.noteRole(at, 'declaration');
  addInstruction(outline, { text, at }, run);
}

/** The block of a comment or the one below it, with all that this block introduces. */
function commentedAt(blocks: readonly Block[], index: number, inventory: Inventory): Commented {
  const first = blocks[index]!.kind === 'comment' && index + 1 < blocks.length ? index + 1 : index;
  const lead = blocks[first]!;
  const isProse = ({ kind }: Block): boolean => kind === 'heading' || kind === 'paragraph';
  const all = [lead, ...(isProse(lead) ? introducedBy(blocks, first) : [])];
  const sentences = all.filter(isProse).flatMap((block) => sentencesOf(block));
  const cells = all.flatMap(({ kind, rows }) => (kind === 'table' ? rows.slice(1).flatMap((row) => row.cells) : []));
  const texts = [...sentences, ...cells.map((cell) => sentenceOf(cell))];
  const code = all.filter(({ kind }) => kind === 'code').map((block) => typedIn(block));
  return {
    at: { ...lead.at, end: all.at(-1)!.at.end },
    clauses: texts.flatMap(({ words }) => clausesOf(words.replaceAll(COMMAND, '').replace(/[.:]\s*$/, ''), inventory)),
    commands: [...code, ...texts.map(({ commands }) => commands)],
  };
}

/** A table of symptoms and remedies has no columns of a step table. */
function readCells(outline: Outline, { rows }: Block, survey: Survey): void {
  for (const cell of rows.slice(1).flatMap(({ cells }) => cells))
    readSentence(outline, sentenceOf(cell), { ...survey, kind: 'item', isSummary: false, details: '', end: undefined });
}

export function readBlocks(outline: Outline, blocks: readonly Block[]): void {
  const { session } = outline;
  const survey = surveyOf(blocks, session.inventory);
  const excluded = new Map<Block | undefined, Exclusion>();
  const concurrent = new Map<Block, FileSpan>();
  // Any of the alternatives of a recovery may be needed.
  const declined: Declined = session.isRecovery ? new Map() : declinedAlternatives(blocks, session);
  const simulated: Block[] = [];
  const reasonBelow = sectionReasons(blocks);
  for (const [index, block] of blocks.entries()) {
    enter(outline, block);
    const frame = frameOf(outline);
    const { kind, at } = block;
    const next = blocks[index + 1];
    const isProse = kind === 'heading' || kind === 'paragraph';
    const sentences = isProse ? sentencesOf(block) : [];
    const [title = '', lastWords = title] = [sentences[0]?.words, sentences.at(-1)?.words];
    const exclude = (reason: Reason | undefined, others: readonly (Block | undefined)[]): void => {
      const exclusion = exclusionBy(session, block, reason, title);
      if (exclusion) for (const other of others) excluded.set(other, exclusion);
    };
    const directive = (isProse || kind === 'comment') && directiveIn(block);
    if (
      directive &&
      !frame.skipped &&
      !declined.has(block) &&
      replacesText(session, directive, commentedAt(blocks, index, session.inventory))
    ) {
      readDirective(outline, directive);
      exclude(REPLACED, isProse ? [block] : [block, next]);
    }
    const isReplaced = excluded.get(block)?.reason === REPLACED;
    if (kind === 'paragraph' && isReplaced) exclude(REPLACED, introducedBy(blocks, index));
    else if (kind === 'paragraph') exclude(...excludedBy(blocks, index, sentences));
    if (next?.kind === 'code' && !excluded.has(next) && introducesOutput(lastWords)) exclude('sample output', [next]);
    if (kind === 'heading' && index > 0 && !isReplaced) {
      exclude(reasonBelow(block, title), [block]);
      frame.role = roleOf(title) ?? frame.role;
    }
    if (kind === 'heading') frame.skipped ??= excluded.get(block);
    if ((index > 0 || kind !== 'heading') && CONCURRENT.test(lastWords) && paceOf(lastWords, 2) === 2)
      for (const other of introducedBy(blocks, index)) concurrent.set(other, sentences.at(-1)!.at);
    outline.together = concurrent.get(block);
    const isRemark = kind === 'table' && isRemarkTable(session, block, frame.role, survey.code);
    const aside = frame.role === 'background' && kind !== 'code' ? 'background' : isRemark ? 'description' : undefined;
    const skipped = frame.skipped ?? excluded.get(block) ?? exclusionBy(session, block, aside);
    const isRead = (other: Block): boolean => (excluded.get(other)?.reason ?? REPLACED) === REPLACED;
    if (skipped && skipped.reason === aside && !session.isRecovery) noteRequests(session, block, [], frame, frame.role !== undefined);
    if (skipped) addFailureBlock(outline, blocks, block, skipped);
    if (skipped) setAside(session, at, skipped.reason, { ...skipped, isExcluded: true, isCode: kind === 'code' });
    else if (!isDeclined(session, declined, block)) {
      simulated.push(block);
      setAside(session, at, 'description');
      if (kind === 'code' && !session.isRecovery) {
        noteData(session, block, blocks[index - 1]);
        noteLastComments(session, block, frame);
      }
      if (kind === 'code')
        readCode(outline, { ...block, lines: block.lines.filter((line) => !isDeclined(session, declined, line)) }, survey);
      else if (kind === 'table' && session.isRecovery && !namedTarget(block.text, session.inventory)) readCells(outline, block, survey);
      else if (kind === 'table') readTable(outline, block.rows);
      else if (kind === 'paragraph' && /^\s*\|.*\n\s*\|/m.test(block.text))
        setAside(session, at, 'not understood', { problem: BROKEN_TABLE });
      else if (isProse) {
        const around = surroundingsOf(blocks, index, survey, frame, (other) => !isRead(other));
        noteRequests(session, block, around.introduced ?? [], frame, around.isSummary);
        for (const [position, sentence] of sentences.entries()) {
          const line = sentences[position + 1];
          if (isFailureSentence(session, sentence)) addFailureSentence(outline, block, sentence);
          readSentence(outline, sentence, {
            ...around,
            details: (line && isCommandLine(line) ? textOf(line.commands) : '') + around.details,
          });
          if (line) addDeferred(outline, sentence.at.end);
        }
      }
    }
    if (kind !== 'code')
      for (const ignored of ignoredIn(block)) setAside(session, ignored.at, 'front matter, comment or struck-through text');
    addDeferred(outline, at.end);
  }
  addDeferred(outline, Infinity);
  if (!session.isRecovery && !session.context.variables.has('SECTION')) reportProcedures(session, simulated);
}
