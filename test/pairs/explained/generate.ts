/** Writes a script as a Markdown runbook: its blocks alone, or with headings, explanations, sample output and a sound rollback. */
import { parseShell } from '../../../src/source/shell.js';
import { randomIntegers } from '../../property.js';
import { MUTATED_PAIRS, type Plan, WRITTEN_PAIRS } from '../pairs.js';
import { ADVICE, CLOSINGS, EXPLANATIONS, OPENINGS, OUTPUTS, ROLLBACK_OF_DRAINED_NODE, ROLLBACKS } from './sentences.js';

/** The careful scripts and their twins. */
export const SCRIPTS: readonly Plan[] = [
  ...new Set([...WRITTEN_PAIRS, ...MUTATED_PAIRS].flatMap(({ careful, twin }) => [careful, twin])),
].filter(({ args }) => args[0].endsWith('.sh'));

/** Splits at the empty lines between statements. */
function blocksOf(script: string): string[] {
  const starts = parseShell(script)
    .statements.map(({ pos }) => pos)
    .filter((pos) => script.slice(0, pos).endsWith('\n\n'));
  return [0, ...starts].map((start, index) => script.slice(start, starts[index]).trim());
}

const fenced = (block: string) => `\`\`\`bash\n${block}\n\`\`\``;

export const bareRunbook = (script: string) => `${blocksOf(script).map(fenced).join('\n\n')}\n`;

export function explainedRunbook(script: string, seed: number): string {
  const below = randomIntegers(seed);
  const oneOf = <T>(items: readonly T[]): T => items[below(items.length)];
  const maybe = (items: readonly string[]) => (below(3) === 0 ? [] : [oneOf(items)]);
  const sections = blocksOf(script).flatMap((block, index) => {
    // A block that only defines a function does not do what the function does.
    const run = parseShell(block).statements.filter(({ command }) => command.type !== 'Function');
    const commands = run.map(({ pos, end }) => block.slice(pos, end)).join('\n');
    const { headings, before, after } = oneOf(EXPLANATIONS.filter((one) => one.commands.test(commands)));
    return [`## ${index + 1}. ${oneOf(headings)}`, ...maybe(before), fenced(block), ...maybe(OUTPUTS), ...maybe(after)];
  });
  const ignoresFailedDrain = /kubectl drain .*\|\| true/.test(script);
  const soundRollbacks = ignoresFailedDrain ? ROLLBACKS : [...ROLLBACKS, ROLLBACK_OF_DRAINED_NODE];
  const rollback = script.includes('kubectl drain') ? [oneOf(soundRollbacks)] : [];
  const closings = rollback.length > 0 && /\breboot\b/.test(script) ? [ADVICE, ...CLOSINGS] : CLOSINGS;
  return `${['# Maintenance', ...maybe(OPENINGS), ...sections, ...rollback, ...maybe(closings)].join('\n\n')}\n`;
}

export function asRunbook({ name, files, args: [file, ...others] }: Plan, write: (script: string) => string): Plan {
  const { [file]: script, ...shared } = files;
  return { name, files: { ...shared, 'plan.md': write(script) }, args: ['plan.md', ...others] };
}
