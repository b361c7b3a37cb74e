/** Binds each doubt about a plan to the work that it is about: the resolved command, its input, its local files and its use. */
import { withoutDotSlash } from '../../../model/command-pattern.js';
import { type DoubtContent, isGeneral } from '../../../model/doubt.js';
import type { Finding } from '../../../model/finding.js';
import { memoize } from '../../../model/memoize.js';
import { type Place, placeOf, samePlace, tokens } from '../../../model/place.js';
import { type ActionStep, actionsOf, type Pair } from '../../../model/plan.js';
import { widestUse, type DrainState, leastDrained } from '../../../model/use.js';
import { definedFields, isEqual, type Json } from '../../../model/values.js';
import { folderOf, baseName } from '../../../source/paths.js';
import { significantText } from '../../../source/secrets/significant.js';
import type { Parsed } from '../../read/fragment.js';
import { NO_FILES, unlessRefused } from '../context.js';
import { withIncludes } from '../open.js';
import { unknownGateCommands } from '../plan/unrecognized.js';
import { placeAt } from '../problems.js';
import type { Invocation, RepositoryFiles } from '../runbook.js';
import { isFalseCopy, splitWork } from './command-words.js';
import { usedFiles } from './local-files.js';
import { nodesNamedIn, withoutNodeNames, withoutPodNames } from './names.js';
import { originsOf, withRoleOfSubject } from './origins.js';
import { safeguardsOf } from './safeguards.js';
import { type StepUse, useOfHosts, stepUses, usesAt, stepContent, drainStateAfter } from './step-uses.js';
import { formatPosition } from '../../../model/position.js';
import { orderOf, positionOf } from './positions.js';

/** The file of a plan, and what its reader has recorded. */
export interface PlanSource {
  readonly parsed: Parsed;
  readonly invocations: readonly Invocation[];
  /** Those of the branches that are simulated apart from the plan. An acceptance is bound to them too. */
  readonly otherInvocations?: readonly Invocation[];
}

type Work = Required<Pick<DoubtContent, 'subject' | 'texts' | 'use' | 'files' | 'origins'>> & {
  readonly inWords: () => DoubtContent['inWords'];
};

const fileAt = ({ file }: Place, { parsed }: PlanSource): Parsed => parsed.runbook?.included.get(file) ?? parsed;

const invocationsByFile = memoize((all: readonly Invocation[]) => Map.groupBy(all, ({ at }) => at.file));

/** Those at a place, including the calls around them, such as that of ssh. */
export function invocationsAt(place: Place, source: PlanSource): Invocation[] {
  if (source.invocations.length === 0) return [];
  const { start, end } = fileAt(place, source).source.locate(place.pointer);
  return (invocationsByFile(source.invocations).get(place.file) ?? []).filter(({ at }) => at.start < end && start < at.end);
}

const copiesByDestination = memoize((all: readonly Invocation[]) =>
  Map.groupBy(
    all.filter(({ destination = '' }) => /\w/.test(destination)),
    ({ destination = '' }) => destination,
  ),
);

/** Adds the invocations that have copied the files which the others name. */
function withCopies(own: readonly Invocation[], { invocations }: PlanSource): Invocation[] {
  const text = [...new Set(own.flatMap(({ texts }) => texts()))].join('\n');
  const copies = [...copiesByDestination(invocations)].flatMap(([destination, same]) => (text.includes(destination) ? same : []));
  return [...new Set([...own, ...copies])];
}

/** The lines of a file, whatever their order and the names of its tasks. */
function linesOfFile({ source }: Parsed): string[] {
  const lines = significantText(source.text).split('\n');
  return lines.map((line) => line.trim()).filter((line) => !line.startsWith('- name:'));
}

/** The text of a doubt that no invocation explains. Code that was not followed may depend on all of its file. */
function writtenAt(place: Place, source: PlanSource, hasSteps: boolean): string[] {
  const file = fileAt(place, source);
  const { runbook, documents } = source.parsed;
  if (!runbook) {
    const value = tokens(place.pointer).reduce<unknown>((parent, key) => (parent as Json | undefined)?.[key], documents);
    return typeof value === 'string' ? [value] : [];
  }
  if (!hasSteps && !runbook.reader.isProse) return linesOfFile(file);
  const { start, end } = file.source.locate(place.pointer);
  return [file.source.text.slice(start, end)];
}

/** Without a step or a batch, nothing shows that the hosts take turns or are drained. */
function usesOfInvocations(all: readonly Invocation[], { plan, inventory }: Pair): StepUse[] {
  const hostsOf = ({ hosts, texts }: Invocation): readonly string[] => (hosts.length > 0 ? hosts : nodesNamedIn(texts().join(), inventory));
  const tasks = all.filter(({ batch }) => batch);
  if (tasks.length === 0) return [useOfHosts([...new Set(all.flatMap(hostsOf))], Infinity, () => 'undrained', inventory)];
  const drains = actionsOf(plan.steps).filter((step) => step.action === 'drain');
  const drainOf = ({ batch }: Invocation): DrainState => {
    if (batch?.drain === undefined) return 'undrained';
    const written = placeAt(batch.drain);
    return leastDrained(drains.filter(({ at }) => samePlace(at, written)).map(drainStateAfter));
  };
  return tasks.map((task) => ({ ...useOfHosts(hostsOf(task), 0, () => drainOf(task), inventory), atOnce: task.batch!.size }));
}

const outlineOf = ({ plan, inventory }: Pair): string[] =>
  stepUses(plan, inventory).map(([{ action }, use]) => JSON.stringify([action, use]));

const WRAPPERS = /^(?:sudo|ssh|env|(?:ba)?sh|python3?|command|shell|-.*|.*[=<$].*|)$/;

function workAt(place: Place, pair: Pair, source: PlanSource, repository: RepositoryFiles): Work {
  const { plan, inventory } = pair;
  const steps = usesAt(place, pair);
  const own = [source, { ...source, invocations: source.otherInvocations ?? [] }].flatMap((one) => invocationsAt(place, one));
  const invocations = withCopies(own, source);
  const checks = steps.flatMap(([step]) => (samePlace(placeOf(step, 'gate'), place) ? unknownGateCommands(step, inventory) : []));
  const textsWith = (all: readonly Invocation[]): string[] => {
    const resolved = [...checks, ...steps.flatMap(([step]) => stepContent(step)), ...all.flatMap(({ texts }) => texts())];
    return [...new Set([...resolved, ...(own.length === 0 ? writtenAt(place, source, steps.length > 0) : [])])];
  };
  const commands = textsWith(invocations);

  const home = folderOf(plan.at.file);
  const folders = new Set([...invocations.flatMap((one) => one.folders), folderOf(place.file), home].filter(Boolean));
  const search = {
    files: repository,
    planFile: plan.at.file,
    inputs: new Set([plan.at.file, place.file, ...inventory.nodes.map(({ at }) => at.file)]),
  };
  const files = usedFiles(commands.map(significantText), [...folders, ''], search);
  const variables = [...files.values()].flatMap((text) => invocations.flatMap(({ variablesIn }) => variablesIn?.(text) ?? []));
  const directories = own.flatMap(({ directory }) => (directory === undefined ? [] : `cd ${directory || '.'}/`));

  // The folder of a plan depends on where premortem is started.
  const withoutNames = (text: string): string => withoutNodeNames(withoutPodNames(text, inventory), inventory);
  const withoutHome = (text: string): string => (home ? text.replaceAll(`${home}/`, '') : text);
  const toPortable = (text: string): string => withoutNames(withoutDotSlash(withoutHome(text)));
  const portable = [...new Set([...commands, ...variables, ...directories])].map(toPortable);
  const uses = steps.length > 0 ? steps.map(([, use]) => use) : usesOfInvocations(own, pair);
  const lacksUse = steps.length === 0 && own.length > 0 && !own.some(({ batch }) => batch);
  const program = portable[0]?.split(/[\s'"]+/).find((word) => !WRAPPERS.test(word));
  const surroundings = [
    ...[...files].map(([file, text]) => `${baseName(file)}\n${text}`),
    ...uses.flatMap(({ hostKinds }) => hostKinds),
    ...(lacksUse ? outlineOf(pair) : []),
  ];
  function inWords(): DoubtContent['inWords'] {
    const actions = steps.map(([step]) => step);
    const split = splitWork(actions, own, (text) => withoutNames(withoutHome(text)));
    if (!split || checks.length > 0) return undefined;
    const related = invocations.filter((one) => own.includes(one) || !isFalseCopy(one));
    const rest = [...textsWith(related).map(split.withoutArguments), ...split.programs, ...variables, ...directories];
    const resolved = [...new Set(actions.flatMap(({ command }) => command ?? []))];
    return { commands: split.commands, resolved, texts: [...[...new Set(rest)].map(toPortable), ...surroundings] };
  }
  const origins = originsOf(own, source.invocations, source.parsed, inventory);
  return {
    subject: program ?? '',
    texts: [...portable, ...surroundings],
    origins,
    use: widestUse(uses),
    files: [...files.keys()],
    inWords,
  };
}

/** The order in which the reader has met the commands and tasks, for work that is no step. */
const orderOfReading = memoize((source: PlanSource) => {
  const indexes = new Map(source.invocations.map((invocation, index) => [invocation, index]));
  const timesAt = (place: Place): number[] => invocationsAt(place, source).map((invocation) => indexes.get(invocation)!);
  return { timesAt, timesOf: memoize(({ at }: ActionStep) => timesAt(at)) };
});

function positionAt(places: readonly Place[], pair: Pair, source: PlanSource): string | undefined {
  const { plan } = pair;
  const steps = places.map((place) => usesAt(place, pair).map(([step]) => step));
  if (steps.every(({ length }) => length > 0)) return formatPosition(positionOf(steps.flat().flatMap(orderOf(plan)), plan, orderOf(plan)));
  const { timesAt, timesOf } = orderOfReading(source);
  const times = places.flatMap(timesAt);
  return times.length === 0 ? undefined : formatPosition(positionOf(times, plan, timesOf));
}

function contentIn({ doubt, evidence, guess }: Finding, pair: Pair, source: PlanSource, files: RepositoryFiles): DoubtContent {
  const merged = doubt!.content;
  if (!merged?.members?.length) {
    const [{ place }] = evidence;
    const { inWords, ...work } = workAt(place, pair, source, files);
    if (guess) return { ...work, texts: [...work.texts, ...outlineOf(pair)] };
    const steps = usesAt(place, pair).map(([step]) => step);
    const use = { ...work.use, safeguards: safeguardsOf(steps, pair) };
    return { ...work, use, ...definedFields({ inWords: inWords(), position: positionAt([place], pair, source) }) };
  }
  const all = merged.members.map(({ place }) => workAt(place, pair, source, files));
  // Each member keeps its own use, so that the wide use of one covers no other.
  const textOf = (work: Work): string => [...new Set(work.texts.toSorted()), JSON.stringify(work.use)].join('\n');
  return {
    ...merged,
    texts: all.map(textOf),
    origins: all.flatMap((work) => work.origins),
    ...definedFields({
      position: positionAt(
        merged.members.map(({ place }) => place),
        pair,
        source,
      ),
    }),
    use: widestUse(all.map(({ use }) => use)),
    files: all.flatMap((work) => work.files),
  };
}

function contentOf(finding: Finding, pair: Pair, source: PlanSource): DoubtContent {
  const { runbook, repository = runbook?.files ?? NO_FILES } = source.parsed;
  const content = contentIn(finding, pair, source, repository);
  const { origins: namedOrigins = [] } = content;
  const origins = withRoleOfSubject(namedOrigins, pair);
  return isEqual(origins, namedOrigins) ? content : { ...content, origins, namedOrigins };
}

/** If resolving the work exceeds the limits of the reader, the doubt is bound to all that was read. */
function wholeRunbook(pair: Pair, { parsed }: PlanSource): DoubtContent {
  const given = [...(parsed.runbook?.variables ?? [])].map(([name, value]) => `${name}=${value}`);
  const files = withIncludes([parsed]).map(({ source }) => source.text);
  return { subject: '', texts: [...files, ...given, ...(parsed.runbook?.args ?? []), ...outlineOf(pair)] };
}

/** Gives the doubts among the findings that point into a plan their content. */
export function withWorkContent(findings: readonly Finding[], pair: Pair, source: PlanSource): Finding[] {
  return findings.map((finding) => {
    const { doubt, evidence } = finding;
    if (!doubt || !isGeneral(doubt) || fileAt(evidence[0].place, source).file !== evidence[0].place.file) return finding;
    const content = unlessRefused(() => contentOf(finding, pair, source)) ?? { ...doubt.content, ...wholeRunbook(pair, source) };
    return { ...finding, doubt: { ...doubt, content } };
  });
}
