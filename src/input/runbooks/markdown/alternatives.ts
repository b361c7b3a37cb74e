/** Keeps one of several ways to do the same thing, because simulating all of them would repeat the disruption. */
import { registered } from '../../../model/registry.js';
import type { Inventory } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { regex, regexWith } from '../../../model/regex.js';
import { distributionOf, platformOf, providerOf } from '../../../kubernetes/platforms/detect.js';
import type { Platform } from '../../../kubernetes/platforms/platform.js';
import type { Block } from './blocks.js';
import { startsUpgrade } from './declared/controllers.js';
import { declaresVersion } from './declared/requests.js';
import { hasKnownDisruption } from './disruptions.js';
import { hasNodePlaceholder } from './placeholders.js';
import { namedTarget } from './prose/targets.js';
import { isTitled } from './prose/vocabulary.js';
import { commented, covers, hasTitle, leadIns, outsideRollback, type Passage, sectionsOf, titleOf } from './sections.js';
import { type Excerpt, report, type Session, setAside, textOf } from './session.js';
import { runsProcedure } from './surroundings.js';
import { actsOnNode, headOf, isComment, isDisruptiveLine, isUnknownDisruption, joinContinued } from './transcript.js';
import { pattern, says } from './words/words.js';

/** "For k3s clusters", but not "Stop k3s". A managed service may be named anywhere. */
const titlePattern = ({ title, isManaged }: Platform): RegExp =>
  isManaged ? regex`\b${title}\b` : regexWith('i')`^\W*(?:(?:for|on|with|upgrade|upgrading) )?${title}(?: clusters?| upgrade)?\W*$`;

const providerCommands = lazy(
  () => new Map(registered('platforms').flatMap((one) => (one.clusterCommand ? [[one, regex`^\W*${one.clusterCommand}`] as const] : []))),
);
/** A cluster runs only one of these, whereas it may have a controller such as Cluster API as well. */
const exclusivePlatforms = lazy(() => [
  ...providerCommands().keys(),
  ...registered('platforms').filter(({ services, setupTool }) => services ?? setupTool),
]);
const titlePatterns = lazy(() => new Map(exclusivePlatforms().map((platform) => [platform, titlePattern(platform)])));

const platformOfTitle = (title: string): Platform | undefined =>
  exclusivePlatforms().find((platform) => titlePatterns().get(platform)!.test(title));
const providerOfCommand = (line: string): Platform | undefined => [...providerCommands()].find(([, command]) => command.test(line))?.[0];

const runsPlatform = (inventory: Inventory, platform: Platform): boolean =>
  platform.isManaged
    ? inventory.nodes.some((node) => providerOf(node)?.provider === platform)
    : (distributionOf(inventory) ?? platformOf(inventory)) === platform;

const withoutMarkup = (title: string): string => title.replace(/^[^\p{L}]*/u, '');
const numberIn = (title: string): string | undefined => pattern('option').exec(withoutMarkup(title))?.slice(1).find(Boolean);
const isOtherwise = (title: string): boolean => says(withoutMarkup(title), 'otherwise');
/** Titles that differ only in the tool, as in "Using eksctl" and "Manual upgrade". */
const BY_MEANS = /^[^\p{L}]*(?:via|using|with|manual(?:ly)?|automat(?:ed|ic)|scripted)\b|\((?:recommended|preferred|manual|automated)\)/iu;

const disrupts = ({ commands }: Passage): boolean =>
  joinContinued(commands).some((line) => isDisruptiveLine(line) || isUnknownDisruption(line.text) || startsUpgrade(line));
/** Above code, such a label is short, as in "**Via eksctl:**". */
const isByMeans = ({ label }: Passage): boolean =>
  BY_MEANS.test(titleOf(label)) && ((label as Block).kind === 'heading' || /^\W*(?:via|using)(?: \S+){1,4}$/i.test(titleOf(label)));

function isForOtherPlatform(title: string, choice: readonly Passage[]): boolean {
  const platform = platformOfTitle(title);
  return platform !== undefined && choice.every(({ label }) => ![undefined, platform].includes(platformOfTitle(titleOf(label))));
}

function continuesChoice(passage: Passage, choice: readonly Passage[], isNeighbor: boolean): boolean {
  const [title, first] = [titleOf(passage.label).slice(0, 300), numberIn(titleOf(choice[0]!.label))];
  if (numberIn(title)) return isNeighbor && first !== undefined && first !== numberIn(title);
  // An automated or manual procedure may also follow one whose title names no means.
  if (
    isOtherwise(title) ||
    (isByMeans(passage) && /^\W*(?:automated|manual)/i.test(title) && covers(passage.commands, choice[0]!.commands))
  )
    return true;
  return isNeighbor && ([passage, ...choice].every(isByMeans) || isForOtherPlatform(title, choice));
}

/** Neighbors with titles such as "Option A" and "Option B", or a passage and the "Or ..." after it. */
function choicesAmong(passages: readonly Passage[]): Passage[][] {
  const choices: Passage[][] = [];
  let disruptive: Passage[] | undefined;
  for (const passage of passages) {
    const candidates = [(passage.label as Block).kind === 'heading' ? disruptive : undefined, choices.at(-1)];
    const choice = candidates.find((one) => one && continuesChoice(passage, one, one === choices.at(-1))) ?? [];
    if (choice.push(passage) === 1) choices.push(choice);
    if (disrupts(passage)) disruptive = choice;
  }
  return choices.filter(({ length }) => length > 1);
}

const canBeSimulated = (line: Excerpt): boolean =>
  [runsProcedure, declaresVersion, startsUpgrade].some((test) => test(line)) ||
  hasKnownDisruption(line.text.replaceAll(/^\s*\$ |[<>]/g, ''));

/** An alternative that is not simulated. Without a severity, it is only another form of a command. */
type Loser = Passage & { readonly severity?: 'info' | 'warning' };

/** A choice that rests on neither `--var OPTION` nor the cluster's platform gives a warning. */
const losers = (passages: readonly Passage[], isChosen: boolean): Loser[] =>
  passages.map((passage) => ({ ...passage, severity: isChosen ? 'info' : 'warning' }));

/** Of the alternatives that disrupt something, all but the wanted one, that of the cluster's platform, or the first with a known effect. */
function notChosen(passages: readonly Passage[], wanted: string | undefined, inventory: Inventory): Loser[] {
  const disruptive = passages.filter(disrupts);
  const named = wanted === undefined ? undefined : passages.find(({ label }) => hasTitle(label, wanted));
  const platforms = passages.map(({ label }) => platformOfTitle(titleOf(label)));
  const chosen =
    named ?? (platforms.includes(undefined) ? undefined : passages[platforms.findIndex((one) => runsPlatform(inventory, one!))]);
  const kept = chosen ?? disruptive.find(({ commands }) => joinContinued(commands).some(canBeSimulated)) ?? disruptive[0];
  const others = disruptive.filter((passage) => passage !== kept);
  return losers(others, chosen !== undefined);
}

/** The passages with disruptive commands for another provider than the wanted one, the cluster's, or else the first. */
function forOtherProviders(passages: readonly Passage[], wanted: string | undefined, inventory: Inventory): Loser[] {
  const providersOf = ({ commands }: Passage): Platform[] =>
    joinContinued(commands).flatMap((line) => (isDisruptiveLine(line) && providerOfCommand(line.text)) || []);
  const used = [...new Set(passages.flatMap(providersOf))];
  const chosen =
    used.find((one) =>
      titlePatterns()
        .get(one)!
        .test(wanted?.toUpperCase() ?? ''),
    ) ?? used.find((one) => runsPlatform(inventory, one));
  const isForOther = (passage: Passage): boolean => providersOf(passage).length > 0 && !providersOf(passage).includes(chosen ?? used[0]!);
  return losers(passages.filter(isForOther), chosen !== undefined);
}

/** The neighbors that do the same as the passage that `--var OPTION` names. */
function sameAsNamed(session: Session, blocks: readonly Block[], wanted: string): Loser[] {
  const others = [...sectionsOf(outsideRollback(blocks)), ...leadIns(blocks, true)].flatMap((siblings: readonly Passage[]) => {
    const named = siblings.find((passage) => hasTitle(passage.label, wanted) && disrupts(passage));
    return named ? siblings.filter((other) => other !== named && disrupts(other) && covers(named.commands, other.commands)) : [];
  });
  const place = blocks.find((block) => hasTitle(block, wanted)) ?? blocks[0];
  const advice = 'start their labels with "Option A" and "Option B", or put <!-- premortem: skip --> above one';
  if (others.length === 0 && place) report(session, place.at, 'warning', '--var OPTION names no alternative and has no effect', advice);
  return losers(others, false);
}

/** The first passage of a block is labelled by the text above it, unless it has a comment. */
const codePassages = (blocks: readonly Block[]): Passage[] =>
  blocks.flatMap((block, index) =>
    commented(block).map((one) =>
      one.label === block.lines[0] && !isComment(one.label) ? { ...one, label: blocks[index - 1] ?? block } : one,
    ),
  );

const programsOf = ({ commands }: Passage): string => [...new Set(commands.filter(actsOnNode).map(({ text }) => headOf(text)))].join();

/** A command with placeholders and its example are one step. The command wins if it leaves open a node for which the example picks one. */
function redundantExamples(blocks: readonly Block[], inventory: Inventory): Passage[] {
  const passages = codePassages(blocks).filter(({ commands }) => commands.some(actsOnNode));
  return passages.flatMap((example, index) => {
    const general = passages[index - 1];
    if (!general || !isTitled(example.label.text, 'example')) return [];
    const written = textOf(general.commands);
    if (programsOf(general) !== programsOf(example) || !(hasNodePlaceholder(written) || /<\w.*>/.test(written))) return [];
    const nodes = namedTarget(textOf(example.commands), inventory)?.nodes ?? [];
    return hasNodePlaceholder(written) && nodes.length < 2 ? example : general;
  });
}

/** The alternatives that are not simulated, by each of their blocks or lines. */
export type Declined = ReadonlyMap<Excerpt, Loser>;

export function declinedAlternatives(blocks: readonly Block[], session: Session): Declined {
  const { context, inventory } = session;
  const wanted = context.variables.get('OPTION');
  const byPart = (all: readonly Loser[]): Declined => new Map(all.flatMap((loser) => loser.parts.map((part) => [part, loser])));
  const choices = [...blocks.map(commented), ...leadIns(blocks, false), ...sectionsOf(outsideRollback(blocks))].flatMap(choicesAmong);
  const marked = choices.flatMap((passages) => notChosen(passages, wanted, inventory));
  const declined = byPart(marked);
  const kept = outsideRollback(blocks).filter((block) => !declined.has(block));
  const code = kept.flatMap(commented).filter(({ label }) => !declined.has(label));
  const others = forOtherProviders(code, wanted, inventory);
  const isUnmarked = wanted !== undefined && others.length === 0 && !choices.flat().some(({ label }) => hasTitle(label, wanted));
  return byPart([...marked, ...(isUnmarked ? sameAsNamed(session, blocks, wanted) : others), ...redundantExamples(kept, inventory)]);
}

/** Whether a block or line belongs to such an alternative, which is then reported at its label. */
export function isDeclined(session: Session, declined: Declined, part: Excerpt): boolean {
  const { label, severity } = declined.get(part) ?? {};
  if (!label) return false;
  setAside(session, part.at, severity ? 'alternative that is not chosen' : 'another form of the command beside it', { isCode: true });
  const advice = `choose with --var OPTION=TEXT, such as OPTION="${titleOf(label)}"`;
  if (severity) report(session, label.at, severity, 'this is read as an alternative to other steps and is not simulated', advice);
  return true;
}
