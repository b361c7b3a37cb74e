import { existsSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { setImmediate, setTimeout } from 'node:timers/promises';
import type { Checked } from '../../engine/judge/checked.js';
import { buildReport, type JudgedPair, judgePair, readInputs } from '../../check.js';
import { lazy, memoize } from '../../model/memoize.js';
import { countPods, type Inventory, nodesIn } from '../../model/inventory.js';
import type { Pair, Plan } from '../../model/plan.js';
import type { Timeline } from '../../model/timeline.js';
import { unlessThrows } from '../../model/values.js';
import type { Parsed } from '../../input/read/fragment.js';
import { DRILLS } from '../../input/read/native/drills.js';
import type { Read } from '../../input/load/read.js';
import { explain } from '../../report/rules/explain.js';
import { fingerprintsOf } from '../../engine/judge/findings/fingerprint.js';
import { pretty } from '../../report/formats/pretty.js';
import { PLAIN_DISPLAY, type ToolInfo } from '../../report/reporter.js';
import { isFormat, reporters } from '../../report/reporters.js';
import type { ReviewHost, Files, FixOffer, ProgressListener, UnreadFiles, Unsaved } from '../../review/host.js';
import type { Document, Subject } from '../../review/subject.js';
import { proposedMitigations, proposalsForConditions } from '../../advice/catalogue/registry.js';
import { withFault } from '../../engine/simulate/plan/fault.js';
import { podsOfSteps, withoutLongPodList } from '../../engine/simulate/pods/step-pods.js';
import { simulationWork } from '../../advice/mitigations/simulate.js';
import { createReplay } from '../../engine/simulate/engine/state.js';
import { buildPopulation } from '../../engine/simulate/nodes/build-population.js';
import { runToCompletion } from '../../engine/simulate/explore/work.js';
import { withHtmlAssets } from '../reporting/about.js';
import { type Background, openBackground } from '../workers/background.js';
import { CommandError } from '../../model/command-error.js';
import { nearestFolder } from '../config/layers.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { loadConfiguration } from '../config/settings.js';
import { describesCluster, isUserFile, type DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import { type FleetTask, judgePairs } from '../workers/fleet.js';
import { STDIN, readTextFile as textOf, normalizePath } from '../discovery/files.js';
import { hasPlacedPods, noNodesError, selectNodes } from '../../maintenance/cluster.js';
import { type ClusterThread, openClusterThread } from './cluster-thread.js';
import { maskerFor, maskReport } from '../../report/masking/secrets.js';
import { pauseUnless, runWork } from '../workers/run-work.js';
import { writeChanges } from '../system/write-changes.js';
import { planRules, type Ruleset, selectRules } from '../../engine/judge/rule/ruleset.js';
import { today } from '../system/today.js';
import { discoverPlans } from '../discovery/plans.js';
import { finalReport } from '../../report/masking/final-report.js';
import type { LintOptions } from '../../model/options.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { repairChanges, runbookChanges } from '../../report/findings/repair-lines.js';
import { type ProjectFiles, withChangedInputs, withUnsaved } from './unsaved.js';
import { problemOfComment } from '../../input/runbooks/directive.js';
import { withIncludes } from '../../input/runbooks/open.js';
import { declarationsUnder } from '../../engine/policy/declarations.js';
import { type Trial, withAssumedValues } from '../../advice/repair/repair.js';
import { cachingParser } from '../../gitops/parser.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import { type Edits, editsOf, withEdits } from './edits.js';
import { ticketText } from '../../report/formats/ticket.js';
import { wavesPage } from '../../report/maintenance/waves-page.js';
import { problemOfEntry } from '../../input/runbooks/vocabulary/problems.js';

/** From this many pairs of plan and cluster, they are judged on all cores. */
const FLEET = 4;
/** The milliseconds in which a frame is drawn. Our own allowance. */
const FRAME = 40;
const NOTHING_UNSAVED: Unsaved = { names: [], changes: [] };

export interface ProjectReviewHost extends ReviewHost {
  /** The texts that were read, by file. */
  readonly texts: () => ReadonlyMap<string, string>;
  readonly close: () => void;
}

/** Connects a review to the user's files and the simulation. `ruleset` has the rules that the configuration selects. */
export function openReviewHost(
  paths: readonly string[],
  options: LintOptions,
  ruleset: Ruleset,
  about: ToolInfo,
  copy: ReviewHost['copy'],
): ProjectReviewHost {
  const { seed } = options;
  const applied = selectRules(ruleset, options.only);
  const selection = { ...planRules(ruleset, options.only), rules: applied };
  const parse = cachingParser();
  function readFiles(): ProjectFiles {
    const config = loadConfiguration(options.config);
    return { config, inputs: discoverPlans(paths, options, config, NO_PROGRESS, { parse }), unsaved: [] };
  }
  /** The files on disk, and those with the unsaved decisions. */
  let saved = readFiles();
  let drafted = saved;
  const day = options.today ?? today();
  const task: FleetTask = { folders: selection.folders, only: options.only, options: { seed, today: day } };
  const fixOffers = new WeakMap<DiscoveredInputs, FixOffer>();
  const reads = new WeakMap<DiscoveredInputs, Read>();
  let background: Background | undefined;
  let clusterThread: ClusterThread | undefined;
  const beside = (): Background => (background ??= openBackground(applied, task));

  /** `search` adds the fixes later. */
  function subjectOf(
    { inputs: documents, config, unsaved }: ProjectFiles,
    read: Read,
    judged: readonly JudgedPair[],
    trial: Trial | undefined,
    search?: Subject['search'],
  ): Subject {
    const checked = buildReport(read, judged.map(asLinted), applied);
    const { report: linted, sources } = finalReport(checked, {
      inputs: documents,
      config,
      ruleset,
      paths,
      options: { ...options, today: day },
    });
    const trials = [...unsaved, ...(trial?.names ?? [])].map((name) => withoutSecrets(name));
    const report = trial || trials.length > 0 ? maskReport({ ...linted, trials }, sources.mask) : linted;
    const { simulated } = checked;
    const pods = simulated.map(({ plan, inventory }, i) =>
      lazy(() => sources.mask(judged[i]!.timeline.pods ?? podsOfSteps(inventory, plan))),
    );
    const forConditions = simulated.map((pair, i) =>
      lazy(() => proposalsForConditions(pair, checked.report.timelines[i]!, report.findings)),
    );
    return {
      report,
      sources,
      names: fingerprintsOf(report).findings,
      simulated,
      clusters: clustersOf(read, documents),
      readings: read.readings.map((one) => ({ ...sources.mask(one), answers: one.answers })),
      runbooks: documents.parsed.flatMap(({ file, runbook }) => (runbook ? file : [])),
      textOf: (file) => checked.sources.get(file)?.text,
      problemOfRow: problemOfEntry,
      problemOfComment: (timeline, words) => problemOfComment(words, simulated[timeline]?.inventory),
      repairOf: (mistake) => repairChanges(mistake, checked, documents.parsed),
      runbookChanges: (timeline, plan) => runbookChanges(simulated[timeline]!, plan, checked, documents.parsed),
      documents: documentsOf(documents.parsed),
      configFor: configsOf(config, checked, paths),
      pathFrom: config.pathFrom,
      configs: new Map(config.parsed().map(({ file, source }) => [file, source])),
      drills: Object.keys(DRILLS),
      today: day,
      stateAt: (timeline, at) => replayOf(simulated[timeline]!.inventory)(simulated[timeline]!.written).stateAt(at),
      podsOf: (timeline) => pods[timeline]?.() ?? [],
      wanted: (timeline) => {
        const one = checked.report.timelines[timeline];
        return one ? [...proposedMitigations(simulated[timeline]!, one), ...forConditions[timeline]!()] : [];
      },
      conditionChanges: (timeline) => forConditions[timeline]?.().map(({ change }) => change) ?? [],
      explain: (id) => {
        const rule = about.rule(id);
        return rule && 'severity' in rule ? explain(rule as Parameters<typeof explain>[0], PLAIN_DISPLAY) : undefined;
      },
      ...(search && { search }),
    };
  }

  /** The documents as files to simulate. `first` is set before a screen is open, and `known` if they have been read. */
  function filesOf(files: ProjectFiles, first: boolean, trial?: Trial, known?: Read): Files {
    const { inputs: documents, config } = files;
    const lost = trial?.lost ?? [];
    const { parsed, inventory } = documents;
    const checkOptions = { seed, today: day, diagnoses: true, ...(inventory !== undefined && { inventory }) };
    const assume = memoize((cluster: Inventory) => (trial ? withAssumedValues(cluster, trial) : cluster));
    const all =
      known ??
      readInputs(parsed, { ...checkOptions, assume, declarations: declarationsUnder(config, { ...options, today: day }) }, ruleset.rules);
    reads.set(documents, all);
    const adapt = (plan: Plan, own: Inventory): Plan => lost.reduce((changed, fault) => withFault(own, changed, fault) ?? changed, plan);
    const read =
      lost.length === 0
        ? all
        : { ...all, pairs: all.pairs.map(({ plan, inventory: own }) => ({ plan: adapt(plan, own), inventory: own })) };
    const { pairs, inventories } = read;
    const lacksOnlyNodes = inventories.some(hasPlacedPods) && inventories.every(({ nodes }) => nodes.length === 0);
    if (first && !read.invalid && pairs.length === 0 && lacksOnlyNodes) throw noNodesError(parsed);
    const wrong = read.findings.find(({ rule, severity }) => rule.startsWith('input/') && severity === 'error');
    const likely = new Map<string, Timeline | undefined>();
    // The pods of a small cluster are listed when they are first shown.
    const ways = { seed, today: day, diagnoses: true, ...(pairs.some(isLarge) && { pods: true }) };
    async function search(waiting: ProgressListener): Promise<Subject> {
      const judging = beside().judge(pairs, ways, waiting);
      const replay = (): Promise<void> => replayAhead(pairs.find(isLarge), waiting.signal);
      // The start of a replay holds a key, and the next answer would discard it.
      const isAnswering = files.unsaved.length > 0;
      const [judged] = await Promise.all([judging, isAnswering ? judging.then(replay) : replay()]);
      return subjectOf(files, read, await verified(judged, waiting), trial);
    }
    const context = { paths, options: { ...options, today: day }, config, ruleset, inputs: documents };
    let edits: Edits | undefined;
    /** The search changes no mistake, so the edits are verified once. A trial is not in the text, so it has none. */
    async function verified(judged: readonly JudgedPair[], { signal }: ProgressListener): Promise<readonly JudgedPair[]> {
      if (trial || !judged.some(({ diagnosis }) => diagnosis?.mistakes.length)) return judged;
      edits ??= await clusterThread?.edits(read, signal);
      edits ??= await runWork(editsOf(context, { parsed, read }, judged), NO_PROGRESS, pauseUnless(signal));
      return withEdits(judged, edits);
    }
    return {
      ...(read.invalid && { wrong: maskerFor(parsed, pairs)(wrong?.message ?? 'this cannot be read') }),
      likely(plan, cluster) {
        const key = JSON.stringify([plan, cluster]);
        const pair = pairs.find((one) => one.plan.name === plan && one.inventory.name === cluster);
        if (pair && !isLarge(pair) && !likely.has(key))
          likely.set(key, runToCompletion(simulationWork(pair.inventory, pair.plan, { runs: 1, seed, changes: false })));
        return likely.get(key);
      },
      async simulate(waiting) {
        const progress = { stage: waiting.report, end: () => undefined };
        // Many clusters are simulated on all cores, including the search for fixes.
        if (first && pairs.length >= FLEET)
          return subjectOf(files, read, await verified(await judgePairs(pairs, selection, checkOptions, progress), waiting), trial);
        const quick = { ...ways, changes: false };
        const judged: JudgedPair[] = [];
        const onThisThread = first && !pairs.some(isLarge);
        if (onThisThread) for (const pair of pairs) judged.push(await runWork(judgePair(pair, applied, quick), progress));
        return subjectOf(
          files,
          read,
          await verified(onThisThread ? judged : await beside().judge(pairs, quick, waiting), waiting),
          trial,
          pairs.length > 0 ? search : undefined,
        );
      },
    };
  }

  function threadOfSaved(): ClusterThread {
    const { config, inputs } = saved;
    const read = reads.get(inputs);
    const files = read?.plans.length === 0 && read.readings.length === 0 ? { parsed: inputs.parsed, read } : undefined;
    const context = { paths, options: { ...options, today: day }, config, ruleset, inputs };
    return (clusterThread ??= openClusterThread(context, selection.folders, files));
  }

  /** Interpreting a runbook can take seconds, so it is left to a worker thread. */
  async function readInBackground(files: ProjectFiles, unsaved: Unsaved, signal: AbortSignal): Promise<Files> {
    const { inputs } = files;
    const hasRunbook = inputs.parsed.some(({ runbook }) => runbook);
    const read = reads.get(inputs) ?? (hasRunbook ? await threadOfSaved().read(unsaved, inputs.parsed, signal) : undefined);
    return filesOf(files, false, undefined, read);
  }

  function draftedFiles(unsaved: Unsaved = NOTHING_UNSAVED): UnreadFiles {
    const onDisk = saved;
    const files = withUnsaved(onDisk, unsaved, options.config);
    drafted = files;
    return {
      async simulate(waiting) {
        // The files that a runbook includes are watched, and are known once it has been read.
        if (files !== onDisk && !reads.has(onDisk.inputs)) await readInBackground(onDisk, NOTHING_UNSAVED, waiting.signal);
        return (await readInBackground(files, unsaved, waiting.signal)).simulate(waiting);
      },
    };
  }

  return {
    // Generated input, such as a built-in drill, has no file to watch.
    texts: () =>
      new Map(
        [...withIncludes(saved.inputs.parsed), ...saved.config.parsed()]
          .filter(({ file, source }) => isUserFile(file) && !source.streamed)
          .map(({ file, source }) => [file, source.text]),
      ),
    open: () => filesOf(saved, true),
    read: (unsaved) =>
      unlessInvalid(() => {
        saved = readFiles();
        clusterThread?.close();
        clusterThread = undefined;
        drafted = saved;
        return draftedFiles(unsaved);
      }),
    withUnsaved: (unsaved) => unlessInvalid(() => draftedFiles(unsaved)),
    pause: () => setTimeout(FRAME),
    withChanges: (trial) => filesOf({ ...drafted, inputs: withChangedInputs(drafted, trial.changes) }, false, trial),
    async fix(waiting) {
      const { config, inputs } = drafted;
      const context = { paths, options: { ...options, today: day }, config, ruleset, inputs };
      const offer = fixOffers.get(inputs) ?? (await (await import('./fix-offer.js')).fixOffer(context, waiting));
      fixOffers.set(inputs, offer);
      return offer;
    },
    ask: (...question) => threadOfSaved().ask(...question),
    close() {
      background?.close();
      clusterThread?.close();
    },
    write: writeChanges,
    text: (file) => {
      const content = textOf(file);
      if (typeof content === 'string') return { text: content };
      return existsSync(file) ? { why: `cannot read ${file}: ${content.why}` } : { text: undefined };
    },
    copy,
    printWaves: async (waves, format, trials) => wavesPage(waves, format, await withHtmlAssets(about, format), trials),
    print: async ({ report, sources }, format, timeline) => {
      if (format === 'ticket') return ticketText(report, sources, about.version, report.timelines.length > 1 ? timeline : undefined);
      const print = isFormat(format) ? await reporters[format]() : pretty;
      return print(report, sources, PLAIN_DISPLAY, await withHtmlAssets(about, format));
    },
  };
}

function unlessInvalid(read: () => UnreadFiles): UnreadFiles | { readonly why: string } {
  try {
    return read();
  } catch (error) {
    if (error instanceof CommandError) return { why: error.message };
    throw error;
  }
}

function clustersOf({ inventories }: Read, { parsed }: DiscoveredInputs): Subject['clusters'] {
  const described = inventories.filter((inventory) => inventory.nodes.length > 0 && describesCluster(inventory, parsed));
  return described.map((inventory) => ({
    name: inventory.name,
    file: inventory.at.file,
    nodes: nodesIn(inventory),
    hasPods: hasPlacedPods(inventory),
    select(selector) {
      return unlessThrows(() => selectNodes(inventory, [], selector), CommandError) ?? [];
    },
  }));
}

/** Without the pods that `lint` would not list, so that exports equal its output. */
const asLinted = (judged: JudgedPair): JudgedPair => ({ ...judged, timeline: withoutLongPodList(judged.timeline) });

const replayOf = memoize((inventory: Inventory) => memoize((plan: Plan) => createReplay(inventory, plan)));

/** Simulates the likely scenario between key presses, so that moving through the timeline does not wait for it. */
async function replayAhead(pair: Pair | undefined, signal: AbortSignal): Promise<void> {
  if (!pair) return;
  // The model of a large cluster takes as long as the start of its replay, so keys are handled between the two.
  await setImmediate();
  if (!signal.aborted) buildPopulation(pair.inventory, pair.plan);
  do await setImmediate();
  while (!signal.aborted && replayOf(pair.inventory)(pair.plan).advance());
}

const documentsOf = memoize(
  (parsed: readonly Parsed[]): ReadonlyMap<string, Document> =>
    new Map(
      parsed
        .filter(({ file }) => file !== STDIN)
        .map(({ file, source, syntax }) => [
          file,
          { source, syntax: syntax === 'yaml' || syntax === 'json' ? syntax : 'other', ...(!isUserFile(file) && { made: true as const }) },
        ]),
    ),
);

/** Where accepted findings of a file are written: its configuration, else a new one beside the plan, or beside a file outside that folder. */
function configsOf(config: Configuration, { simulated }: Checked, paths: readonly string[]): Subject['configFor'] {
  const plan =
    simulated.find(({ plan: { at } }) => isUserFile(at.file))?.plan.at.file ?? simulated[0]?.inventory.at.file ?? paths[0] ?? '.';
  return (input) => {
    const own = input !== '' && input !== STDIN && isUserFile(input) ? input : plan;
    const { file, locked } = config.of(own);
    const parsed = config.parsed().find((one) => one.file === file);
    const beside = relative(nearestFolder(plan), own).split(sep)[0] === '..' ? own : plan;
    return {
      file: file ?? normalizePath(join(nearestFolder(beside), 'premortem.yaml')),
      ...(parsed && { source: parsed.source }),
      locked: locked.map(({ value }) => value.rule),
    };
  };
}

/** With more pods one run delays keys noticeably, so none is made on the thread that draws. */
const MOST_PODS_IN_FOREGROUND = 3000;
const isLarge = ({ inventory }: { readonly inventory: Inventory }): boolean => countPods(inventory) > MOST_PODS_IN_FOREGROUND;
