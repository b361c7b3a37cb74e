/** The notation of the cases in this folder. A case quotes a part of a fix, and edits the rule's `bad.yaml` as that part says. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { folder } from '../rules.js';

export type Edit = (text: string) => string;

export interface FixCase {
  /** Words of the fix. ` ... ` stands for the words between two parts. */
  readonly quote: string;
  /** Turns `bad.yaml` into an input for which the advice is printed. */
  readonly given: readonly Edit[];
  readonly edits: readonly Edit[];
  /** The outage keeps its severity, but fewer requests fail or it ends sooner. */
  readonly onlyReduces?: true;
  /** Why following these words cannot change the finding. */
  readonly exemption?: string;
}

export type FixCases = Readonly<Record<string, readonly FixCase[]>>;

export const cures = (quote: string, ...edits: Edit[]): FixCase => ({ quote, given: [], edits });
export const reduces = (quote: string, ...edits: Edit[]): FixCase => ({ ...cures(quote, ...edits), onlyReduces: true });
export const exempt = (quote: string, exemption: string): FixCase => ({ ...cures(quote), exemption });
export const given = (edits: Edit[], ...cases: FixCase[]): FixCase[] => cases.map((one) => ({ ...one, given: edits }));

export const ACCEPTS = 'accepts the harm, and does not claim to remove it';
export const CHECKS = 'is a check or a preparation that accompanies another alternative';
export const EXPLAINS = 'explains another alternative';

export const caseText = (name: string): string => readFileSync(join(folder, `${name}.yaml`), 'utf8').replaceAll(/ # <-.*/g, '');

/** Starts from another case, such as `outage/drain-failed/bad-budgets`. */
export function from(name: string): Edit {
  return () => caseText(name);
}

/** Replaces every occurrence of a string, or what a pattern matches. Throws if nothing changes. */
export function swap(old: string | RegExp, replacement: string): Edit {
  return (text) => {
    const edited = typeof old === 'string' ? text.replaceAll(old, replacement) : text.replace(old, replacement);
    if (edited === text) throw new Error(`the case does not contain ${old}`);
    return edited;
  };
}

/** A step is written as its action, followed by its fields. */
const lines = (actions: string[]): string => actions.map((action) => `    - { action: ${action} }\n`).join('');
const STEPS = /^ {2}steps:\n(?: {4}.*\n)*/m;

export const steps = (...actions: string[]): Edit => swap(STEPS, `  steps:\n${lines(actions)}`);
export const first = (...actions: string[]): Edit => swap(/^ {2}steps:\n/m, `$&${lines(actions)}`);
export const last = (...actions: string[]): Edit => swap(STEPS, `$&${lines(actions)}`);
export const before = (id: string, ...actions: string[]): Edit => swap(`    - { id: ${id},`, `${lines(actions)}$&`);
export const configure = (settings: string): Edit => first(`configure, set: { ${settings} }`);

/** Adds a field to the inventory. */
export const fact = (field: string): Edit => swap(/^ {2}nodes:/m, `  ${field}\n$&`);

/** Adds a field to the block mapping that has this line. */
export const beside = (line: string, field: string): Edit => swap(new RegExp(`^( +)${line}.*\n`, 'm'), `$&$1${field}\n`);

/** Separates further input files from the case. */
export const FILE_HEADER = /^==> (.+)\n/m;

export function file(name: string, content: string): Edit {
  return (text) => `${text}==> ${name}\n${content}\n`;
}

export const drain = (nodes: string): string => `drain, nodes: [${nodes}], flags: { ignoreDaemonsets: true }, gate: pods-ready`;
export const upgrade = (component: string, to: string): string => `upgrade, component: ${component}, to: ${to}`;
export const run = (command: string): string => `run, command: ${JSON.stringify(command)}`;
export const GRACEFUL = swap('mode: abrupt', 'mode: graceful');
export const cut = (nodes: string): Edit => steps(`disconnect, nodes: [${nodes}], duration: 3m`);
