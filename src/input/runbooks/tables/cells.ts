/** What a single cell holds, whatever its column. */
import type { Inventory } from '../../../model/inventory.js';
import { startsCommand } from '../commands/programs.js';
import { kindsInOtherLanguages } from '../markdown/languages.js';
import { changesCluster, type Clause, clausesOf } from '../markdown/prose/clauses.js';
import { DURATION, targetOf, withoutPace } from '../markdown/prose/targets.js';
import { DISRUPTION, isFiller } from '../markdown/prose/vocabulary.js';
import { COMMAND, sentenceOf } from '../markdown/sentences.js';
import { textOf } from '../markdown/session.js';
import { hasDisruptiveLine } from '../markdown/transcript.js';
import type { FileSpan } from '../runbook.js';
import { actionInEnglish, nodesInEnglish } from './translation.js';

export type CellKind = 'empty' | 'number' | 'date' | 'time' | 'duration' | 'nodes' | 'command' | 'instruction' | 'text';

export const isDitto = (text: string): boolean => /^(?:同上|ditto|(?:same )?as above|same|〃)$/i.test(text);
export const withoutPlaceholder = (text: string): string => text.replace(/^(?:[-—–/]+|n\/?a|none|null|无)$/i, '');

/** The words of a `premortem:` comment behind a command are neither an instruction nor its nodes. */
export const withoutShellDirectives = (text: string): string => text.replaceAll(/ # ?premortem:[^`\n]*/g, '');

/** For text whose position does not matter. */
const NOWHERE: FileSpan = { file: '', start: 0, end: 0 };

/** The whole cell if it is a command, or else the commands that it quotes. */
export function commandsIn(text: string, at: FileSpan): string {
  const [, program] = /^(\S+) (?!ok|up\b)[ -~]/.exec(text) ?? [];
  return program && startsCommand(program) ? text : textOf(sentenceOf({ text, at }).commands);
}

/** The clauses of a cell, without the commands that it quotes. */
export function clausesIn(text: string, inventory: Inventory, visited: readonly string[] = []): Clause[] {
  if (commandsIn(text, NOWHERE) === text) return [];
  const lines = text.split('\n').map((line) => sentenceOf({ text: line, at: NOWHERE }).words);
  return clausesOf(lines.join('\n').replaceAll(COMMAND, '').normalize('NFKC'), inventory, visited);
}

/** The understood instructions of a cell that change the cluster. */
export const changesIn = (text: string, inventory: Inventory): Clause[] =>
  clausesIn(actionInEnglish(text, inventory), inventory).filter((clause) => changesCluster(clause) && clause.documents?.length);

export const hasDisruptiveCommand = (text: string): boolean => hasDisruptiveLine(commandsIn(text, NOWHERE));

/** Whether a cell refers to a disruption, by a command or in words of any supported language. */
export const mentionsDisruption = (text: string): boolean =>
  DISRUPTION.test(text) || kindsInOtherLanguages(text).length > 0 || hasDisruptiveCommand(text);

const DATE = String.raw`\d{1,4}[-/.年]\d\d?[-/.月]\d{1,4}日?`;
const CLOCK = String.raw`\d\d?:\d\d(?::\d\d)?`;
const FORMS: readonly (readonly [CellKind, RegExp])[] = [
  ['date', new RegExp(`^(?=.*\\d{4})${DATE}$`)],
  ['number', /^(?:step ?|步骤 ?|[#(第])?\d[\d.]{0,7}[)、步]?$/i],
  ['time', new RegExp(`^(?:${DATE}[ T]|\\p{L}{2,9} )?${CLOCK}(?: ?[-–~] ?${CLOCK})?$`, 'u')],
];

export function kindOfCell(written: string, inventory: Inventory): CellKind {
  const text = withoutPlaceholder(written).normalize('NFKC');
  if (text === '' || isDitto(text)) return 'empty';
  const form = FORMS.find(([, pattern]) => pattern.test(text));
  if (form) return form[0];
  if (/\d/.test(text) && /^[\s~]*$/.test(text.replaceAll(DURATION, ''))) return 'duration';
  const target = targetOf(withoutPace(nodesInEnglish(text)), inventory);
  if (target && isFiller(target.rest)) return 'nodes';
  const clauses = clausesIn(actionInEnglish(text, inventory), inventory);
  if (clauses.some(({ verb }) => verb)) return 'instruction';
  return commandsIn(text, NOWHERE) ? 'command' : 'text';
}
