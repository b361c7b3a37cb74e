/** Keeps one of several ways to do the same thing, because simulating all of them would repeat the disruption. */
import type { Inventory } from '../../../model/inventory.js';
import { parseShell } from '../../../source/shell.js';
import type { RunbookContext } from '../runbook.js';
import type { Block } from './blocks.js';
import { declaresVersion } from './declared/text.js';
import { hasKnownDisruption } from './disruptions.js';
import { startsUpgrade } from './manifests.js';
import { commandsIn, covers, hasTitle, siblingSections, titleOf } from './sections.js';
import type { Excerpt } from './session.js';
import { runsProcedure } from './surroundings.js';
import { isDisruptiveLine, isUnknownDisruption, textOf } from './transcript.js';

/** A section, a labelled passage, or the lines below a comment. */
interface Passage {
  readonly label: Excerpt;
  readonly parts: readonly Excerpt[];
  readonly commands: readonly Excerpt[];
}

const NUMBERED = /^[^\p{L}]*(?:(?:option|method|approach|alternative|variant) (?:[a-z]|\d+)\b|方[法案式][一二三四\d])/iu;
const FIRST = /^[^\p{L}]*(?:\w+ [a1]\b|方.[一1])/iu;
const OTHERWISE =
  /^[^\p{L}]*(?:or\b|alternative(?:ly)?\b|(?:\S+ )?variant\b|或者)|\bthe equivalent\b.*:$|^\W*(?:note|tip)\b.*\bto \w.*, (?:use|run)\b.*:$/iu;
/** Titles that differ only in the tool, as in "Using eksctl" and "Manual upgrade". */
const BY_MEANS = /^[^\p{L}]*(?:via|using|with|manual(?:ly)?|automat(?:ed|ic)|scripted)\b|\((?:recommended|preferred|manual|automated)\)/iu;

/** Titles that name a managed service, and the prefix of the labels that it gives to nodes. */
const PROVIDERS = [
  [/\bAKS\b/, 'kubernetes.azure.com/'],
  [/\bEKS\b/, 'eks.amazonaws.com/'],
  [/\bGKE\b/, 'cloud.google.com/'],
] as const;
const providerOf = (title: string): string | undefined => PROVIDERS.find(([name]) => name.test(title))?.[1];

function isForCluster({ label }: Passage, { nodes }: Inventory): boolean {
  const prefix = providerOf(titleOf(label));
  return prefix !== undefined && nodes.some(({ labels = {} }) => Object.keys(labels).some((key) => key.startsWith(prefix)));
}

const AUTOMATION = /^[^\p{L}]*automat(?:ed|ion|ing)\b/iu;

const disrupts = ({ commands }: Passage): boolean =>
  commands.some((line) => isDisruptiveLine(line) || isUnknownDisruption(line.text) || startsUpgrade(line));
const isHeading = ({ label }: Passage): boolean => (label as Block).kind === 'heading';
const isByMeans = (passage: Passage): boolean => isHeading(passage) && BY_MEANS.test(titleOf(passage.label));

/** Neighbors with titles such as "Option A" and "Option B", or a passage and the "Or ..." after it. */
function choicesAmong(passages: readonly Passage[]): Passage[][] {
  const choices: Passage[][] = [];
  for (const passage of passages) {
    const title = titleOf(passage.label).slice(0, 300);
    const isAutomation = isHeading(passage) && AUTOMATION.test(title);
    const isDistant = isAutomation || (isHeading(passage) && OTHERWISE.test(title));
    const previous = isDistant ? choices.slice(-20).findLast((choice) => choice.some(disrupts)) : choices.at(-1);
    const continues = NUMBERED.test(title)
      ? previous && NUMBERED.test(titleOf(previous[0]!.label)) && !FIRST.test(title)
      : OTHERWISE.test(title) ||
        (isAutomation && previous && covers(passage.commands, previous[0]!.commands)) ||
        (previous && [passage, ...previous].every(isByMeans)) ||
        (previous &&
          providerOf(title) !== undefined &&
          previous.every(({ label }) => ![undefined, providerOf(title)].includes(providerOf(titleOf(label)))));
    if (previous && continues) previous.push(passage);
    else choices.push([passage]);
  }
  return choices.filter(({ length }) => length > 1);
}

function splitBefore<T>(items: readonly T[], starts: (item: T, previous: T) => boolean): T[][] {
  const runs: T[][] = [];
  for (const [index, item] of items.entries())
    if (index === 0 || starts(item, items[index - 1]!)) runs.push([item]);
    else runs.at(-1)!.push(item);
  return runs;
}

const passageOf = (blocks: readonly Block[]): Passage => ({ label: blocks[0]!, parts: blocks, commands: blocks.flatMap(commandsIn) });

/** The paragraphs below one heading, each with the code that it introduces. */
const leadIns = (blocks: readonly Block[]): Passage[][] =>
  splitBefore(blocks, ({ kind }) => kind === 'heading').map((section) =>
    splitBefore(section, ({ kind }) => kind !== 'code').map(passageOf),
  );

/** A passage of code ends at a comment or an empty line. One that is a part of a loop or condition cannot be left out. */
export function commented({ lines, text, at }: Block): Passage[] {
  const isComment = (line: Excerpt): boolean => /^\s*#/.test(line.text);
  const followsGap = (line: Excerpt, previous: Excerpt): boolean =>
    /\n[^]*\n/.test(text.slice(previous.at.end - at.start, line.at.start - at.start));
  return splitBefore(lines, (line, previous) => (isComment(line) && !isComment(previous)) || followsGap(line, previous)).map((parts) => {
    const commands = parts.filter((line) => !isComment(line));
    return { label: parts[0]!, parts, commands: parseShell(textOf(commands).replaceAll(/[<>]/g, '')).problems.length > 0 ? [] : commands };
  });
}

const canBeSimulated = (line: Excerpt): boolean =>
  runsProcedure(line) ||
  declaresVersion(line) ||
  line.text.includes('upgrade.cattle.io/') ||
  hasKnownDisruption(line.text.replaceAll(/^\s*\$ |[<>]/g, ''));

/** The alternatives that are not simulated, by each of their blocks or lines. */
export type Declined = ReadonlyMap<Excerpt, { readonly label: Excerpt; readonly isByChoice: boolean }>;

/** Of the alternatives that disrupt something, all but the one that `--var OPTION=TEXT` names, or else the first with a known effect. */
export function declinedAlternatives(blocks: readonly Block[], { variables, inventory }: RunbookContext): Declined {
  const wanted = variables.get('OPTION');
  const choices = [
    ...blocks.filter(({ kind }) => kind === 'code').map(commented),
    ...leadIns(blocks),
    ...siblingSections(blocks).map((sections) => sections.map((section) => passageOf(section.blocks))),
  ].flatMap(choicesAmong);
  return new Map(
    choices.flatMap((passages) => {
      const disruptive = passages.filter(disrupts);
      const named = wanted === undefined ? undefined : passages.find(({ label }) => hasTitle(label, wanted));
      const chosen = named ?? passages.find((passage) => isForCluster(passage, inventory!));
      const preferred = disruptive.find(({ commands }) => commands.some(canBeSimulated)) ?? disruptive[0];
      return disruptive
        .filter((passage) => passage !== (chosen ?? preferred))
        .flatMap(({ label, parts }) => parts.map((part) => [part, { label, isByChoice: chosen !== undefined }] as const));
    }),
  );
}

/** Whether a block or line belongs to such an alternative, which is then reported at its label. */
export function isDeclined(context: RunbookContext, declined: Declined, part: Excerpt): boolean {
  const alternative = declined.get(part);
  if (alternative)
    context.report({
      at: alternative.label.at,
      severity: alternative.isByChoice ? 'info' : 'warning',
      message: 'this is read as an alternative to other steps and is not simulated',
      advice: `choose with --var OPTION=TEXT, such as OPTION="${titleOf(alternative.label)}"`,
    });
  return alternative !== undefined;
}
