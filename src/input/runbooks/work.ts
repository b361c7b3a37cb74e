/** Reads and checks the commands of the user's work. */
import type { WorkCommand } from '../../model/work.js';
import { parseShell, visitShell } from '../../source/shell.js';
import { openShell } from './shell/shell.js';
import { readWorkWith } from './shell/work.js';

export const readWork = (text: string): WorkCommand => readWorkWith(openShell, text);

/** Why no script can run a command as it is, and what to do. Undefined if one can. */
export function refusalOf({ text, place }: Pick<WorkCommand, 'text' | 'place'>): { problem: string; hint: string } | undefined {
  const [syntax] = parseShell(text).problems;
  if (syntax) return { problem: `is not valid Bash: ${syntax.message}`, hint: 'correct the command' };
  if (place !== 'mixed') return undefined;
  const hint = 'give each part its own --run, or write the parts for the node as ssh "$NODE" COMMAND';
  return { problem: 'has parts for the node and parts for your machine, and is never split', hint };
}

/** The spellings of the node that a ChangePlan accepts, but that Bash does not expand. Each is a clause. */
export function unexpandedNodes({ text }: Pick<WorkCommand, 'text'>): string[] {
  const found = new Set<string>();
  for (const statement of parseShell(text).statements)
    visitShell(statement, (node) => {
      if (node.type === 'SingleQuoted' && /\$\{?NODE\b/.test(node.value))
        found.add('Bash does not expand $NODE within single quotes, and sudo and ssh do not pass that variable on');
    });
  for (const [, template, name] of text.matchAll(/(\{\{\s*node\s*\}\})|\$\{?(node|host|HOST|NODE_?NAME)\b/g))
    if (template ?? !new RegExp(`\\b${name}=|\\b(?:for|read)\\b[^;\\n]* ${name}\\b`).test(text))
      found.add(`${template ?? `$${name}`} does not stand for the node: write "$NODE"`);
  return [...found];
}
