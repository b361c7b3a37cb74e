/** Collects the text of a plan, so that a page can show the user's own lines. */
import { uniqueBy } from '../../model/collections.js';
import { digestOf } from '../../model/digest.js';
import { type ActionStep, actionsOf, type Plan } from '../../model/plan.js';
import type { PlanFile, PlanText, StepText } from '../../model/plan-text.js';
import type { Timeline } from '../../model/timeline.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import type { Location, Source } from '../../source/source.js';
import { isTerraformJson } from '../../source/terraform.js';
import { asQuoted, type Sources } from '../reporter.js';

const DIGEST_LENGTH = 12;

const isOfRunbook = ({ at }: ActionStep): boolean => at.pointer.startsWith('/#');
const indentOf = (line: string): number => line.search(/\S|$/);

function allLines({ file, text }: Source, sources: Sources): string[] {
  const { length } = text.trimEnd().split('\n');
  return Array.from({ length }, (_, index) => sources.line(file, index + 1) ?? '');
}

/** A page that lists all but the credentials of a file must not have a digest that covers them. */
function fileDigest({ text }: Source, lines: readonly string[]): Pick<PlanFile, 'digest' | 'isMasked'> {
  const listed = `${lines.join('\n')}\n`;
  const written = text.split('\n');
  const isMasked = lines.some((line, index) => !written[index]!.startsWith(line));
  return { digest: digestOf(isMasked ? listed : text).slice(0, DIGEST_LENGTH), isMasked };
}

/** A step that a comment declares reaches to the end of the command below it. */
function endOfStatement(line: number, lines: readonly string[]): number {
  const goesOn = /^\s*#|\\$/.test(lines[line - 1] ?? '') && !/^\s*(?:$|```|~~~)/.test(lines[line] ?? '');
  return goesOn ? endOfStatement(line + 1, lines) : line;
}

/** The whole lines of a statement. A task is located at the key of its module, and reaches from its dash to the next one. */
export function statementAt(location: Location, lines: readonly string[]): string {
  const { line, column, endLine, endColumn } = asQuoted(location);
  const isKey = endLine === line && lines[line - 1]?.[endColumn - 1] === ':';
  const isOutside = (text: string): boolean => text.trim() !== '' && indentOf(text) < column - 1;
  const first = isKey ? Math.max(0, lines.slice(0, line).findLastIndex(isOutside)) : line - 1;
  const next = isKey ? lines.findIndex((text, index) => index >= line && isOutside(text)) : endOfStatement(endLine, lines);
  const own = lines.slice(first, next < 0 ? undefined : next);
  const indent = indentOf(own[0] ?? '');
  return own
    .map((text) => text.slice(Math.min(indent, indentOf(text))))
    .join('\n')
    .trimEnd();
}

export function planTextOf(plan: Plan, { coverage }: Timeline, texts: ReadonlyMap<string, Source>, sources: Sources): PlanText {
  const steps = actionsOf(plan.steps);
  const ofRunbook = steps.filter(isOfRunbook);
  const files = [...new Set([plan.at.file, ...ofRunbook.map(({ at }) => at.file)])].flatMap((file) => {
    const source = texts.get(file);
    if (!source) return [];
    const isListed = ofRunbook.length > 0 && !isTerraformJson(source.text);
    const lines = isListed ? allLines(source, sources) : [];
    return { file, ...fileDigest(source, lines), lines };
  });
  const inWords = new Set(coverage?.lines?.flatMap(({ file, line, reason }) => (reason?.includes('in words') ? `${file}:${line}` : [])));
  const known = new Map<string, Omit<StepText, 'id'> | undefined>();
  function textOf({ at }: ActionStep): Omit<StepText, 'id'> | undefined {
    const location = sources.locate(at);
    const position = `${location.file}:${location.line}`;
    const text = statementAt(location, files.find(({ file }) => file === at.file)?.lines ?? []);
    return text === '' || inWords.has(position) ? undefined : { position, text };
  }
  const written = ofRunbook.flatMap((step) => {
    const own = known.getOrInsertComputed(`${step.at.file}\0${step.at.pointer}`, () => textOf(step));
    return own ? { id: step.id, ...own } : [];
  });
  // A command that stays a step of its own is printed with the node that it runs on.
  const kept = new Set(steps.flatMap(({ id, command }) => (command === undefined ? [] : id)));
  const typed = [...(plan.typed ?? [])].flatMap(([id, { text, place }]) => {
    if (kept.has(id)) return [];
    const { file, line } = sources.locate(place);
    return { id, position: `${file}:${line}`, text: withoutSecrets(sources.mask?.(text) ?? text).trim() };
  });
  return { files, steps: uniqueBy([...written, ...typed], ({ id }) => id) };
}
