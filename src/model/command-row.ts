/** The rows of `commands` in a configuration, which say what a team's own tools do. */
import type { Place } from './place.js';

export const ROW_KINDS = ['run', 'module', 'role'] as const;
export type RowKind = (typeof ROW_KINDS)[number];

export interface CommandRow {
  readonly kind: RowKind;
  /** The pattern of a command, or the name of an Ansible module or role. */
  readonly subject: string;
  /** The words of a `premortem:` comment. Steps are written as JSON. */
  readonly does: string;
  readonly place: Place;
}

/** A command, task or role that was read as a row says. */
export interface RowUse {
  readonly row: CommandRow;
  readonly place: Place;
}

/** A row as a report shows it. */
export interface UsedRow {
  /** What it says, as a clause. */
  readonly text: string;
  /** Its file and line. */
  readonly position: string;
  /** The files and lines that it describes. */
  readonly uses: readonly string[];
}

/** A row in the form in which a configuration has it. */
export type RowEntry = Readonly<Partial<Record<RowKind, string>>> & { readonly does: string };

export const describeEntry = ({ run, module, role, does }: RowEntry): string => `\`${run ?? module ?? role}\` ${does}`;

const NOUNS: Readonly<Record<RowKind, string>> = { run: 'the command', module: 'the module', role: 'the role' };

export const describeSubject = ({ kind, subject }: CommandRow): string => `${NOUNS[kind]} \`${subject}\``;

/** A sentence without its capital and its period. It is the same for rows that say the same. */
export const describeRow = (row: CommandRow): string =>
  `${describeSubject(row)} ${/^[[{]|^\w+:/.test(row.does) ? `stands for ${row.does}` : row.does}`;
