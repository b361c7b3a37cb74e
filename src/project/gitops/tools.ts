import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, delimiter, dirname, join } from 'node:path';
import { describeDuration } from '../../model/duration.js';
import { objectsIn } from '../../input/read/desired-object.js';
import { type Json, unlessThrows } from '../../model/values.js';
import { parseYaml } from '../../source/yaml/parse.js';
import { asYaml11 } from '../../source/yaml/yaml-1-1.js';
import { type TemporaryFolder, temporaryFolder } from '../changes/temporary-folder.js';
import {
  NoTimeLeft,
  READS_REMOTE,
  type RemoteChart,
  RenderError,
  type StagedFiles,
  TimedOut,
  type Tools,
  unlessFailing,
  withoutCredentials,
} from '../../gitops/render/tools.js';
import { lazy, memoize } from '../../model/memoize.js';
import { unpackChart } from './chart-archive.js';
import { ChartCache, type HelmSession } from './chart-cache.js';
import { HelmCredentials } from './helm-credentials.js';
import { CommandError } from '../../model/command-error.js';
import { NO_PROGRESS, type Progress } from '../../model/progress.js';
import { VERSION } from '../version.js';
import { type Ended, openProcessRunner, type ProcessRunner } from './process-runner.js';
import { digestOfProgram, findProgram, installationOf, isScript, searchPath } from './programs.js';
import { openSharedBuilds, type SharedBuilds } from './shared-builds.js';
import { openRenderCache } from './render-cache.js';
import type { RenderOptions } from '../../model/options.js';
import { isOfRemoteBase, retrying } from './retry.js';

const DEFAULT_TIMEOUT = 60;
/** All runs together may take this many time limits. */
const TOTAL_TIMEOUTS = 10;
/** Each run holds a copy of its files and may need much memory. The project's own limit. */
const MAX_LANES = 4;
const MAX_OUTPUT = 256 * 1024 * 1024;
const NETWORK_VARIABLE = /^(?:PATH|(?:HTTPS?|NO)_PROXY|SSL_CERT_(?:FILE|DIR))$/i;

/** Runs kustomize and helm on copies of the files that they need, without the user's plugins, credentials or environment. */
export class InstalledTools implements Tools {
  readonly allowRemote: boolean;
  readonly lanes = Math.min(availableParallelism(), MAX_LANES);
  private readonly progress: Progress;
  private readonly timeout: number;
  private remaining: number;
  private folder: TemporaryFolder | undefined;
  private readonly programs = new Map<string, string | undefined>();
  private readonly versionChecks = new Map<string, Ended>();
  private readonly results = new Map<string, readonly Json[] | RenderError>();
  private readonly archives = new Map<string, Uint8Array | RenderError>();
  /** The runs that have been started, as functions that wait for their objects. */
  private readonly running = new Map<string, () => readonly Json[]>();
  private readonly cache = lazy(() => openRenderCache('renders'));
  private sharedCache: SharedBuilds | undefined;
  /** The local builds of kustomize that the shared cache lacks. A chart may be private, or generate keys. */
  private readonly unshared = new Map<string, StagedFiles>();
  private runner: ProcessRunner | undefined;
  private charts: ChartCache | undefined;

  constructor({ allowRemote = false, renderTimeout = DEFAULT_TIMEOUT }: RenderOptions, progress: Progress = NO_PROGRESS) {
    this.progress = progress;
    this.allowRemote = allowRemote;
    this.timeout = renderTimeout * 1000;
    this.remaining = this.timeout * TOTAL_TIMEOUTS;
  }

  readonly find = (name: string): string | undefined => this.programs.getOrInsertComputed(name, () => findProgram(name, this.timeout));

  readonly close = (): void => {
    for (const digest of this.running.keys()) unlessThrows(() => unlessFailing(() => this.finish(digest)), CommandError);
    this.runner?.close();
    this.folder?.remove();
    [this.runner, this.folder] = [undefined, undefined];
  };

  /** Returns the digest of all input. */
  readonly start = (program: string, args: readonly string[], files: StagedFiles): string => {
    // A remote base is no part of the digest. The files of a downloaded chart are.
    const mayDownload = files.has(READS_REMOTE);
    const sharedCache = mayDownload || args[0] === 'template' ? undefined : (this.sharedCache ??= openSharedBuilds());
    // Each CI job installs its tools again, so a shared build is bound to the content of its program.
    const identity = sharedCache ? digestOfProgram(program) : installationOf(program);
    // A wrapper stays the same when the program behind it is replaced.
    const wrappedVersion = isScript(program) ? this.versionOf(program).stdout : '';
    const hash = createHash('sha256').update(JSON.stringify([VERSION, identity, wrappedVersion, args]));
    for (const [name, content] of files) hash.update(`\0${name}\0${content.length}\0`).update(content);
    const digest = hash.digest('hex');
    if (this.results.has(digest) || this.running.has(digest)) return digest;
    const cache = mayDownload ? undefined : this.cache();
    const shared = sharedCache?.read(digest, files);
    if (sharedCache && !shared) this.unshared.set(digest, new Map(files));
    const kept = shared ?? cache?.read(digest);
    if (kept) this.results.set(digest, kept);
    else {
      const folder = this.copy(files);
      const wait = this.run(program, args, folder);
      const attempt = (number: number): string => (number === 1 ? wait() : this.run(program, args, folder)());
      const output = (): string => (mayDownload ? retrying('a remote base', attempt, isOfRemoteBase) : wait());
      this.running.set(digest, () => {
        const objects = objectsOf(removing(folder, output));
        cache?.write(digest, objects);
        return objects;
      });
    }
    return digest;
  };

  readonly render = (program: string, args: readonly string[], files: StagedFiles): readonly Json[] =>
    this.finish(this.start(program, args, files));

  /** Copies the new builds to the cache that other jobs read. */
  shareBuilds(): void {
    for (const [digest, files] of this.unshared) {
      const objects = this.results.get(digest);
      if (objects && !(objects instanceof RenderError)) this.sharedCache?.write(digest, files, objects);
    }
  }

  private versionOf(program: string): Ended {
    const args = basename(program).startsWith('kubectl') ? ['version', '--client'] : ['version'];
    return this.versionChecks.getOrInsertComputed(program, () => this.spawn(program, args, this.scratch())());
  }

  private finish(digest: string): readonly Json[] {
    const wait = this.running.get(digest);
    if (this.running.delete(digest)) this.progress.stage(`rendering manifests: build ${this.results.size + 1}`);
    return once(this.results, digest, wait!);
  }

  readonly download = (helm: string, chart: RemoteChart): Uint8Array => {
    const session: HelmSession = (files, use) => {
      const folder = this.copy(files);
      return removing(folder, () => use((args) => this.run(helm, args, folder)(), folder));
    };
    this.charts ??= new ChartCache(new HelmCredentials(helm, this.timeout), session, () => this.scratch());
    const { charts } = this;
    const subject = ['chart', chart.name, chart.version, 'of', chart.repository].filter(Boolean).join(' ');
    return once(this.archives, `${subject} ${chart.isInsecure === true}`, () => retrying(subject, () => charts.archiveOf(chart)));
  };

  readonly unpack = memoize(unpackChart);

  private scratch(): string {
    return (this.folder ??= temporaryFolder('premortem-render-')).path;
  }

  private copy(files: StagedFiles): string {
    const folder = mkdtempSync(join(this.scratch(), 'run-'));
    for (const [name, content] of files) writeCopy(folder, name, content);
    return folder;
  }

  /** Starts a program, and returns the function that waits for its output. */
  private run(program: string, args: readonly string[], cwd: string): () => string {
    if (args.some((argument) => argument.includes('\0'))) throw new RenderError('a name contains a null character');
    const exceeded = (limit: number): string => `exceeded the time limit of ${describeDuration(limit)} (--render-timeout)`;
    if (this.remaining <= 0) throw new NoTimeLeft(`all builds together ${exceeded(this.timeout * TOTAL_TIMEOUTS)}`);
    const wait = this.spawn(program, args, cwd);
    return () => {
      const started = performance.now();
      const ended = wait();
      this.remaining -= performance.now() - started;
      if (ended.hasTimedOut) throw new TimedOut(`rendering ${exceeded(this.timeout)}`);
      if (ended.code !== 0) this.requireStart(program);
      if (typeof ended.code !== 'number')
        throw new RenderError(`${basename(program)} did not finish: ${ended.code ?? 'a signal ended it'}`);
      if (ended.code !== 0) throw failureOf(ended, cwd);
      return ended.stdout;
    };
  }

  private spawn(program: string, args: readonly string[], cwd: string): () => Ended {
    const limits = { timeout: this.timeout, killSignal: 'SIGKILL', maxBuffer: MAX_OUTPUT } as const;
    return (this.runner ??= openProcessRunner()).start(program, args, { cwd, env: this.environment(program, cwd), ...limits });
  }

  /** A program that cannot print its version fails on both sides, which would pass for a build that was broken before. */
  private requireStart(program: string): void {
    const ended = this.versionOf(program);
    if (ended.code === 0) return;
    throw new CommandError(
      `${program} cannot be started: ${failureOf(ended, this.scratch()).message || `it ended with ${ended.code ?? 'a signal'}`}`,
      'it runs without your environment and home folder: put the folder of the real program first in PATH',
    );
  }

  private environment(program: string, folder: string): NodeJS.ProcessEnv {
    const home = join(folder, 'home');
    const inherited = Object.entries(process.env).filter(
      ([name]) => /^SystemRoot$/i.test(name) || (this.allowRemote && NETWORK_VARIABLE.test(name)),
    );
    const git = { GIT_ALLOW_PROTOCOL: 'http:https', GIT_TERMINAL_PROMPT: '0', GIT_CONFIG_NOSYSTEM: '1' };
    return {
      // A wrapper needs its interpreter.
      PATH: isScript(program) ? searchPath().join(delimiter) : home,
      ...Object.fromEntries(inherited),
      ...git,
      HOME: home,
      TMPDIR: folder,
      HELM_PLUGINS: home,
      KUBECONFIG: join(home, 'none'),
    };
  }
}

function failureOf({ stdout, stderr }: Ended, cwd: string): RenderError {
  // `helm repo update` prints the cause on standard output.
  const ofIndex = /Unable to get an update .*\n\t(.*)/.exec(stdout)?.[1];
  const message = ofIndex ?? stderr.slice(Math.max(0, stderr.search(/^error:/im))).replace(/^error: |Use --debug.*/gim, '');
  // kustomize wraps the cause in one prefix for each level of nesting.
  const cause = message.split(/(?:recursed accumulation of path '[^']*'|accumulating resources): /).at(-1)!;
  const relative = cause.replaceAll(`${cwd}/repository/`, '').replaceAll(cwd, '.');
  return new RenderError(withoutCredentials(relative).replace(/\s+/g, ' ').trim().slice(0, 400), ofIndex ?? stderr);
}

function removing<T>(folder: string, use: () => T): T {
  try {
    return use();
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Computes a result once, and repeats its failure too. */
function once<T>(results: Map<string, T | RenderError>, key: string, compute: () => T): T {
  const result = results.getOrInsertComputed(key, () => {
    try {
      return compute();
    } catch (error) {
      if (error instanceof RenderError) return error;
      throw error;
    }
  });
  if (result instanceof RenderError) throw result;
  return result;
}

/** An archive can have names that no file system takes, or the same name for a file and a folder. */
function writeCopy(folder: string, name: string, content: string | Uint8Array): void {
  try {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  } catch (error) {
    throw new RenderError(`${name} cannot be copied: ${(error as NodeJS.ErrnoException).code}`);
  }
}

function objectsOf(output: string): Json[] {
  if (!/^kind:|"kind"|[{,] *kind:/m.test(output)) return [];
  const { documents, complete, problems, source } = parseYaml('output', output);
  if (!complete) throw new RenderError(`the output is not valid YAML: ${problems[0]?.message}`);
  const read = documents.map((document, index) => asYaml11(document, `/${index}`, source));
  return objectsIn({ file: 'output', documents: read }).map(({ value }) => value);
}
