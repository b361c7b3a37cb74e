/** The documents that are open in an editor. An edit first gets the mistakes of its text, and then a simulation that the next edit cancels. */
import { basename, dirname } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { isEqual } from '../../model/values.js';
import { type Annotation, isSyntaxError } from '../../report/editor/annotations.js';
import { canonicalPath, hasRunbookName, isInputOrConfigName, isSkippedName, relativeToCwd } from '../discovery/files.js';
import { openCheckThread } from './check-thread.js';
import { versionOnDisk } from './disk-version.js';
import { watchFolders } from './folder-watch.js';
import { interimAnnotations, type Settled } from './interim.js';
import { type CheckRequest, type CheckResult, type DocumentCheck, type EditorOptions, NO_PLAN, type Stage } from './request.js';

/** The simulation waits for a pause in the typing. The project's own choice. */
const PAUSE_MS = 150;

export interface WorkspaceListener {
  /** The annotations of all open documents. One file can get them from several plans that include it. */
  readonly onAnnotations: (annotations: readonly Annotation[], checked: string) => void;
  /** Whether a simulation is yet to finish. */
  readonly onBusy: (isBusy: boolean) => void;
}

export interface Workspace {
  /** Opens a document, or gives it a new text. */
  readonly update: (path: string, text: string) => void;
  readonly close: (path: string) => void;
  /** The checks of the plans that use a file, once they have reached a stage. There are none if the file is edited meanwhile. */
  readonly checksOf: (path: string, stage: Exclude<Stage, 'text'>) => Promise<DocumentCheck[]>;
}

/** The check of one version of a document. */
interface Run {
  readonly controller: AbortController;
  readonly simulation: Promise<DocumentCheck>;
  readonly edits: Promise<DocumentCheck>;
}

interface OpenDocument {
  readonly file: string;
  text: string;
  isPlan: boolean;
  /** The files that are checked for it. The search for them reads the repository, so an edit does not repeat it. */
  runbooks: readonly string[];
  isSearched: boolean;
  /** The canonical paths of the files that it includes. */
  included: ReadonlySet<string>;
  isBusy: boolean;
  dependencies: CheckResult['dependencies'];
  shown: readonly Annotation[];
  settled?: Settled;
  run?: Run;
}

const mayBeInput = (name: string): boolean => !isSkippedName(name) && (isInputOrConfigName(name) || hasRunbookName(name));

export function openWorkspace(options: EditorOptions, { onAnnotations, onBusy }: WorkspaceListener): Workspace {
  const documents = new Map<string, OpenDocument>();
  const textThread = openCheckThread();
  const simulationThread = openCheckThread();
  const watch = watchFolders(onDiskChange);
  const users = (path: string): OpenDocument[] => [...documents.values()].filter(({ dependencies }) => dependencies.has(path));

  /** A file that an open plan includes lacks its arguments and variables when it is read alone, so only that plan speaks for it. */
  const isPartOfOther = ({ file, included }: OpenDocument): boolean =>
    documents.entries().some(([path, other]) => other.included.has(canonicalPath(file)) && !included.has(path));

  /** A configuration may appear in the working directory. */
  const foldersOf = ({ dependencies }: OpenDocument): Set<string> => new Set([canonicalPath('.'), ...dependencies.keys().map(dirname)]);

  /** The text of an open file comes from the editor. */
  const hasChanged = ({ dependencies }: OpenDocument, path: string): boolean =>
    !documents.has(path) && dependencies.get(path) !== versionOnDisk(path);

  function onDiskChange(paths: ReadonlySet<string>): void {
    for (const document of documents.values()) {
      const folders = foldersOf(document);
      const mayBeNewInput = (path: string): boolean => document.isPlan && folders.has(dirname(path)) && mayBeInput(basename(path));
      const relevant = paths.values().filter((path) => document.dependencies.has(path) || mayBeNewInput(path));
      if (!relevant.some((path) => hasChanged(document, path))) continue;
      document.isSearched = false;
      start(document);
    }
  }

  function publish(file: string): void {
    const all = [...documents.values()];
    watch(new Set(all.flatMap((document) => [...foldersOf(document)])));
    onAnnotations(
      all.flatMap((document) => (isPartOfOther(document) ? [] : document.shown)),
      file,
    );
    onBusy(all.some(({ isBusy }) => isBusy));
  }

  function show(document: OpenDocument, annotations: readonly Annotation[], isBusy: boolean): void {
    document.shown = annotations;
    document.isBusy = isBusy;
    publish(document.file);
  }

  function check(
    { file, isPlan, runbooks }: OpenDocument,
    stage: CheckRequest['stage'],
    signal: AbortSignal,
  ): Promise<CheckResult | undefined> {
    const texts = new Map(documents.entries().map(([path, { text }]) => [path, text]));
    const thread = stage === 'text' ? textThread : simulationThread;
    return thread({ stage, file, runbooks, texts, wasPlan: isPlan, options }, signal);
  }

  /** Whether the document is now checked through other runbooks than before. */
  async function findsOtherRunbooks(document: OpenDocument, signal: AbortSignal): Promise<boolean> {
    const result = document.isSearched ? undefined : await check(document, 'search', signal);
    if (!result) return false;
    const before = document.runbooks;
    document.isSearched = true;
    document.runbooks = result.runbooks?.length ? result.runbooks : [document.file];
    return !isEqual(before, document.runbooks);
  }

  async function simulate(document: OpenDocument, signal: AbortSignal): Promise<DocumentCheck> {
    const { file, text } = document;
    const first = await check(document, 'text', signal);
    if (!first) return NO_PLAN;
    document.isPlan = first.format !== undefined;
    document.included = new Set(first.included?.map(canonicalPath));
    document.dependencies = new Map([...document.dependencies, ...first.dependencies]);
    const isFinal = !document.isPlan || first.annotations.some(isSyntaxError);
    show(document, isFinal ? first.annotations : interimAnnotations(file, text, first.annotations, document.settled), !isFinal);
    if (await findsOtherRunbooks(document, signal)) return simulate(document, signal);
    if (isFinal) return first;
    await setTimeout(PAUSE_MS);
    const result = await check(document, 'simulation', signal);
    if (!result) return NO_PLAN;
    document.dependencies = new Map([[canonicalPath(file), ''], ...first.dependencies, ...result.dependencies]);
    document.settled = { text, inText: first.annotations, simulated: result.annotations };
    show(document, result.annotations, false);
    // A file may have changed before its folder was watched.
    if (document.dependencies.keys().some((path) => hasChanged(document, path))) start(document);
    return result;
  }

  /** Each edit of a runbook costs a lint, so the annotations do not wait for them. */
  async function withEdits(document: OpenDocument, simulated: DocumentCheck, signal: AbortSignal): Promise<DocumentCheck> {
    const hasRepairs = simulated.format === 'runbook' && simulated.annotations.some(({ kind }) => kind === 'mistake');
    return hasRepairs ? ((await check(document, 'edits', signal)) ?? NO_PLAN) : simulated;
  }

  function start(document: OpenDocument): void {
    document.run?.controller.abort();
    const controller = new AbortController();
    const simulation = simulate(document, controller.signal);
    const edits = simulation.then((simulated) => withEdits(document, simulated, controller.signal));
    document.run = { controller, simulation, edits };
  }

  /** A change on disk starts the checks again, and leaves the lines of the document where they are. */
  async function checksOf(path: string, stage: Exclude<Stage, 'text'>): Promise<DocumentCheck[]> {
    const id = canonicalPath(path);
    const text = documents.get(id)?.text;
    const runs = users(id).flatMap((document) => (isPartOfOther(document) ? [] : (document.run ?? [])));
    const checks = await Promise.all(runs.map((run) => run[stage]));
    if (documents.get(id)?.text !== text) return [];
    return runs.some(({ controller }) => controller.signal.aborted) ? checksOf(path, stage) : checks;
  }

  return {
    checksOf,
    update(path, text) {
      const id = canonicalPath(path);
      const known = documents.get(id);
      if (known) known.text = text;
      else
        documents.set(id, {
          file: relativeToCwd(path),
          text,
          isPlan: false,
          runbooks: [relativeToCwd(path)],
          isSearched: false,
          included: new Set(),
          isBusy: false,
          dependencies: new Map([[id, '']]),
          shown: [],
        });
      for (const document of users(id)) start(document);
    },
    close(path) {
      const id = canonicalPath(path);
      const closed = documents.get(id);
      if (!closed) return;
      closed.run?.controller.abort();
      documents.delete(id);
      publish(closed.file);
      // The closed runbook may have begun to use other open files.
      const parts = [...closed.included].flatMap((part) => documents.get(part) ?? []);
      for (const document of parts) document.isSearched = false;
      for (const document of new Set([...users(id), ...parts])) start(document);
    },
  };
}
