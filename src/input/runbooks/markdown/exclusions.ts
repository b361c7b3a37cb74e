/** The sections and blocks that are not steps, by their titles and lead-ins. */
import { upTo } from '../../../model/collections.js';
import type { Inventory } from '../../../model/inventory.js';
import type { RunbookStep } from '../runbook.js';
import { titlesOf } from '../tables/columns.js';
import { FAILURE, type Label, type Reason } from './accounting/labels.js';
import type { Block } from './blocks.js';
import { disruptionsOf } from './disruptions.js';
import { inEnglish } from './languages.js';
import { changesCluster, clausesOf } from './prose/clauses.js';
import { namedTarget } from './prose/targets.js';
import { DISRUPTION, isImperative, isRollback, isTitled, PROHIBITION } from './prose/vocabulary.js';
import {
  blocksUnder,
  commandsIn,
  covers,
  introducedBy,
  isFailureHandling,
  LOOKAHEAD,
  outsideRollback,
  type Passage,
  sectionsOf,
  titleOf,
} from './sections.js';
import { inlineCode, type Sentence } from './sentences.js';
import { type Excerpt, keyOf, type Session, textOf } from './session.js';
import { acts, runsProcedure } from './surroundings.js';
import { hasDisruptiveLine, isDisruptiveLine } from './transcript.js';
import { says } from './words/words.js';

export type Exclusion = Pick<Label, 'reason' | 'block' | 'problem'>;

/** Introduces a list of what a command does, as in "The playbook will:". */
const EXPLAINS_COMMAND = /^(?:(?:the|this) (?:\S+ ){0,2}(?:script|playbook|role|command)\b.{0,80}|this |it )(?:will|does)(?: \w+){0,4}:$/i;
const URGENT = { severity: 'warning', message: 'this is read as failure handling and is not simulated, but may be planned work' } as const;

/** Undefined if the user has answered that what the block introduces is a step. */
export function exclusionBy(session: Session, { at }: Block, reason: Reason | undefined, title = ''): Exclusion | undefined {
  if (!reason || session.decisions.has(`${reason} ${keyOf(at)}`) || (session.isRecovery && reason === FAILURE)) return undefined;
  return { reason, block: at, problem: !session.hasCommands && isTitled(title, 'emergency') ? URGENT : undefined };
}

/** Why the blocks that a heading or a sentence introduces are not steps. */
function reasonIn(words: string, isHeading: boolean): Reason | undefined {
  const isTitle = isHeading ? isFailureHandling(words) : isRollback(words) && words.length < 30 && !/[:：]\s*\S/.test(words);
  if (isTitle || says(words, 'failure')) return FAILURE;
  const forbids = words.replace(/^\w+: /, '').search(PROHIBITION) === 0 && !/[.。!]$|[,，]|until|before|without|skip|interrupt/.test(words);
  return forbids ? 'prohibition' : undefined;
}

/** In a `background` section, only code blocks can be steps. In the others, text is a step only if no command does the same. */
export type Role = 'background' | 'explanation' | 'remarks';

export const roleOf = (title: string): Role | undefined =>
  (['background', 'explanation', 'remarks'] as const).find((role) => isTitled(title, role) && !(role === 'remarks' && isImperative(title)));

/** Sections such as "Quick reference" and "How it works" that only repeat actions of the other sections. */
function repeatedSections(blocks: readonly Block[]): Passage<Block>[] {
  const isReference = (heading: Block): boolean => heading !== blocks[0] && isTitled(titleOf(heading), 'reference', 'explanation');
  const planned = outsideRollback(blocks);
  const inside = blocksUnder(planned, isReference);
  const steps = planned.flatMap((block) => (inside.has(block) ? [] : commandsIn(block).filter(isDisruptiveLine)));
  const isRepeated = ({ label, commands }: Passage<Block>): boolean =>
    isReference(label) && commands.some(isDisruptiveLine) && covers(steps, commands);
  return sectionsOf(planned).flat().filter(isRepeated);
}

/** Why the section below a heading is not a step. One such as "Emergency replacement" must follow the planned procedure. */
export function sectionReasons(blocks: readonly Block[]): (heading: Block, title: string) => Reason | undefined {
  const repeated = new Set(repeatedSections(blocks).map(({ label }) => label));
  const isContingency = (block: Block): boolean => block.kind === 'heading' && isTitled(titleOf(block), 'emergency', 'restore');
  const first = blocks.findIndex(({ lines }) => lines.some(isDisruptiveLine));
  const isPlanned = first >= 0 && !blocks.slice(1, first).some(isContingency);
  return (heading, title) => (repeated.has(heading) ? 'summary' : isPlanned && isContingency(heading) ? FAILURE : reasonIn(title, true));
}

/** Ends the blocks under a label such as "**Rollback**". */
const isNextLabel = ({ kind, text, items }: Block): boolean =>
  kind === 'heading' || (items.length === 0 && (text.startsWith('**') || says(text.slice(0, 6), 'stepNumber')));

/** What a paragraph excludes: itself, or the blocks that it introduces. */
export function excludedBy(blocks: readonly Block[], index: number, sentences: readonly Sentence[]): [Reason | undefined, Block[]] {
  const block = blocks[index]!;
  const last = sentences.at(-1)?.words ?? '';
  const [label = '', ...rest] = (sentences[0]?.words ?? '').split(/[:：]/);
  if (rest.join('') !== '' && isTitled(label, 'rollback')) return [FAILURE, [block]];
  const reason = !/[.。]$/.test(last) || says(last, 'following') || last.includes('this') ? reasonIn(last, false) : undefined;
  const isLabel = block.items.length === 0 && /^\*\*[^*]+\*\*$/.test(block.text) && isRollback(last);
  if (reason) return [reason, isLabel ? upTo(blocks.slice(index + 1, index + LOOKAHEAD), isNextLabel) : introducedBy(blocks, index)];
  const explains =
    EXPLAINS_COMMAND.test(last) && blocks.slice(Math.max(0, index - 5), index + 20).some(({ lines }) => lines.some(runsProcedure));
  return ['summary', explains ? introducedBy(blocks, index).filter(({ kind }) => kind === 'paragraph') : []];
}

/**
 * Beside code blocks, a table without the titles of a step table that names no node in a command is for comparison or reference.
 * Another one holds no steps if it names no node, and stands among remarks or has no command or target of its own.
 */
export function isRemarkTable({ inventory, hasCommands }: Session, { text, rows }: Block, role: Role | undefined, code: string): boolean {
  const quoted = rows.flatMap(({ cells }) => cells.flatMap((cell) => inlineCode(cell)));
  const { action, target } = titlesOf(rows[0]!);
  const isReference = quoted.length > 0 && (action ?? target) === undefined && !namedTarget(textOf(quoted), inventory);
  if (isReference && hasDisruptiveLine(code)) return true;
  if (namedTarget(text, inventory)) return false;
  const isStep = ({ text: cell }: Excerpt): boolean =>
    DISRUPTION.test(cell) ||
    acts(cell.replaceAll('`', '')) ||
    clausesOf(cell, inventory).some((one) => changesCluster(one) && one.target && isImperative(one.text));
  return role !== undefined || (hasCommands && !rows.slice(1).some(({ cells }) => cells.some(isStep)));
}

export const introducesOutput = (words: string): boolean => says(words, 'sample') && !says(words, 'run') && !words.endsWith('.');

/** A rollback section is not simulated, but it is the rollback procedure of the runbook's upgrades. */
export function withRollback(steps: readonly RunbookStep[], blocks: readonly Block[], inventory: Inventory): readonly RunbookStep[] {
  const isProcedure = (block: Block, index: number): boolean =>
    block.kind !== 'code' &&
    isTitled(inEnglish(titleOf(block).slice(0, 100)), 'rollback', 'restore') &&
    (block.text.includes('`') ||
      introducedBy(blocks, index).some(({ kind, items, text }) => kind === 'code' || items.length > 0 || text.length > 30));
  const title = blocks.find((block, index) => index > 0 && isProcedure(block, index));
  const credited = (step: RunbookStep): RunbookStep => {
    if (step.steps) return { ...step, steps: step.steps.map(credited) };
    const upgrades = disruptionsOf([step], inventory).some(({ kind }) => kind === 'upgrade');
    return upgrades ? { ...step, document: { rollback: `see "${titleOf(title!).slice(0, 60)}"`, ...step.document } } : step;
  };
  return title ? steps.map(credited) : steps;
}
