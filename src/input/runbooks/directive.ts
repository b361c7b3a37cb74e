/** `premortem:` comments, which declare what a line does. */
import { isRecord } from '../../model/values.js';
import { actionsWith } from '../../model/actions.js';
import { parseYaml } from '../../source/yaml/parse.js';
import { hasTarget } from './groups.js';
import { type FileSpan, RunbookError, type RunbookStep } from './runbook.js';

const ON_HOSTS: ReadonlySet<unknown> = new Set([...actionsWith('requiresNodes', 'restartsProcess'), 'gate', 'run']);

export const isDirective = (comment: string): boolean => /^\s*premortem:/.test(comment);

/** The steps that a comment declares; undefined for an ordinary comment. Steps that name no nodes apply to `hosts`. */
export function directiveSteps(comment: string, at: FileSpan, hosts?: readonly string[]): RunbookStep[] | undefined {
  if (!isDirective(comment)) return undefined;
  const text = comment.slice(comment.indexOf(':') + 1).trim();
  if (/^skip(?:$|\s+--\s)/.test(text)) return [];
  const { documents, problems } = parseYaml(at.file, /^[[{]/.test(text) ? text : `{ ${text} }`);
  const steps = documents.flat();
  if (problems.length > 0 || !text.includes(':') || !steps.every(isRecord))
    throw new RunbookError(at, 'expected "premortem: skip" or a step, as in "premortem: { action: reboot, node: cp-1 }"');
  return steps.map((step) => ({
    at,
    document: hosts && !hasTarget(step) && ON_HOSTS.has(step['action']) ? { ...step, nodes: hosts } : step,
  }));
}
