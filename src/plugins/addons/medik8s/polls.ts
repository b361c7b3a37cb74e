/** The gates that wait until the operator has drained the node of a NodeMaintenance. */
import { parseCommand } from '../../../input/runbooks/commands/parse.js';
import type { Gate } from '../../../model/plan.js';
import { RESOURCE } from './commands.js';

/** Captures the name of the object. */
const READS_PHASE = new RegExp(String.raw`\bget +${RESOURCE}[ /]+(\S+) .*\.status\.phase`, 'i');
/** A loop that goes on until the phase is Succeeded. */
const UNTIL_SUCCEEDED = /^(?:until (?!!)[^!]*(?:=|grep (?:-\w+ )*)|while (?:[^!]*!=|! [^!]*grep (?:-\w+ )*)) *["']?Succeeded\b[^|&]*$/;
const LEAVES_LOOP = /\b(?:break|return)\b/;

/** The names of those of the `existing` objects whose drain a gate waits for. A loop may have a variable for the name of the only one. */
export function objectsAwaitedBy(gate: Gate, existing: readonly string[]): readonly string[] {
  if (typeof gate !== 'object') return [];
  const { command } = gate;
  const { calls, flow } = parseCommand(command);
  const request = flow === 'sequential' && calls.length === 1 ? calls[0]!.maintenance : undefined;
  if (request?.verb === 'await') {
    const names = request.objects.map(({ name }) => name);
    return names.every((name) => existing.includes(name)) ? names : [];
  }
  const written = READS_PHASE.exec(command)?.[1]?.replaceAll(/["']/g, '');
  if (written === undefined || !UNTIL_SUCCEEDED.test(command) || LEAVES_LOOP.test(command)) return [];
  if (written.includes('$')) return existing.length === 1 ? existing : [];
  return existing.filter((name) => name === written);
}
