/** The choice of one procedure among the several of a file. */
import { RunbookError } from '../runbook.js';
import type { Block } from './blocks.js';
import { hasNodePlaceholder } from './placeholders.js';
import { targetOf } from './prose/targets.js';
import { isTitled } from './prose/vocabulary.js';
import { blocksUnder, hasTitle, outsideRollback, type Passage, sectionsOf, titleOf } from './sections.js';
import { type Excerpt, report, type Session } from './session.js';
import { isDisruptiveLine } from './transcript.js';
import { says } from './words/words.js';

/** Assigns a value that needs no command, so that it can be kept without the rest of its section. */
const ASSIGNMENT = /^\s*(?:export +)?\w+=(?:"[^"`(]*"|'[^']*'|[^\s"'`(;&|]*)\s*(?:#.*)?$/;

/** `--var SECTION=TEXT` selects the sections whose heading is the text, or else contains it, and the variables that are set above them. */
export function selectSections(blocks: readonly Block[], wanted: string, file: string): Block[] {
  const matching = blocks.filter((block) => block.kind === 'heading' && hasTitle(block, wanted));
  const exact = matching.filter((block) => titleOf(block).toLowerCase() === wanted.toLowerCase());
  // The title of the document would select all of it.
  const headings = exact.length > 0 ? exact : matching.filter((block) => block !== blocks[0] || matching.length === 1);
  const [heading, ...selected] = [...blocksUnder(blocks, (one) => headings.includes(one))].sort((a, b) => a.at.start - b.at.start);
  if (!heading) throw new RunbookError({ file, start: 0, end: 0 }, `no heading contains "${wanted}"; check --var SECTION`);
  const above = outsideRollback(blocks.slice(0, blocks.indexOf(heading))).filter(({ kind }) => kind === 'code');
  const isKept = ({ text }: Excerpt): boolean => ASSIGNMENT.test(text) && !hasNodePlaceholder(`$${text.replace(/^\s*(?:export +)?/, '')}`);
  const lines = above.flatMap((block) => block.lines.filter(isKept));
  return [heading, ...(lines.length > 0 ? [{ ...above[0]!, language: 'sh', items: [], lines }] : []), ...selected];
}

/** A title that is no stage of an upgrade or a reboot. */
const OPERATION =
  /^(?:(?:add|remov|replac|decommission|reset)\w* (?:(?:an? (?:\S+ ){0,2}|worker |master |control[- ]plane )node|(?:\S+ )?nodes)|node (?:reset|removal|replacement|management))$/i;

/** Reports sections that each stand alone: by their titles, or because each drains a node of the reader's choice. */
export function reportProcedures(session: Session, blocks: readonly Block[]): void {
  const isProcedure = ({ label }: Passage): boolean => isTitled(titleOf(label), 'procedure') || OPERATION.test(titleOf(label));
  const drainsAnyNode = ({ label, parts, commands }: Passage<Block>): boolean =>
    !says(titleOf(label).slice(0, 6), 'step') &&
    !parts.some((block) => block.kind === 'heading' && targetOf(titleOf(block), session.inventory)) &&
    commands.some((line) => /\bdrain\s/.test(line.text) && hasNodePlaceholder(line.text) && isDisruptiveLine(line));
  const procedures = sectionsOf(outsideRollback(blocks))
    .map((sections) => sections.filter(({ commands }) => commands.some(isDisruptiveLine)))
    .map((sections) => (sections.some(isProcedure) ? sections : sections.filter(drainsAnyNode)))
    .find(({ length }) => length > 1);
  if (!procedures) return;
  const advice = `select one with ${procedures.map(({ label }) => `--var SECTION="${titleOf(label)}"`).join(' or ')}`;
  const message = 'this section seems to be a separate procedure, but is simulated after the one above';
  report(session, procedures[1]!.label.at, 'warning', message, advice);
}
