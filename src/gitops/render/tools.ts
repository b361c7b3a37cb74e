import { type Json, unlessThrows } from '../../model/values.js';
import { memoize } from '../../model/memoize.js';
import { withoutSecrets } from '../../source/secrets/find.js';

/** A URL may hold a token as its user name or in its query, under any name. */
export const withoutCredentials = (text: string): string =>
  withoutSecrets(text.replace(/(?<=:\/\/)[^\s"]*@(?!sha\d+:)/g, '').replace(/(:\/\/[^\s"?]*)\?[^\s"]*/g, '$1'));

/** The repository's content cannot be rendered, or must not be. */
export class RenderError extends Error {
  /** All that the program wrote about the failure. The text may quote values, so it is never printed. */
  readonly output: string;

  constructor(message: string, output = '') {
    super(withoutCredentials(message));
    this.output = output;
  }
}

/** A part of a build fails by itself, whatever the parts that were left out contain. */
export class LocalFailure extends RenderError {}

/** The check could not be made, so nothing about the repository follows from the failure. */
export class Unchecked extends RenderError {}

/** A server did not deliver a chart or a base. */
export class NotDownloaded extends Unchecked {}

/** A program was stopped at its time limit. */
export class TimedOut extends Unchecked {}

/** The runs before this one have used up the time for all runs. */
export class NoTimeLeft extends TimedOut {}

export type StagedFiles = Map<string, string | Uint8Array>;

/** The name of an empty staged file, which says that the build reads a remote base or file. Its result is never cached. */
export const READS_REMOTE = 'reads-remote';

const decode = memoize((bytes: Uint8Array): string => new TextDecoder().decode(bytes));

/** The content of a staged file as text. Empty if there is no such file. */
export const textOf = (content: string | Uint8Array = ''): string => (typeof content === 'string' ? content : decode(content));

export interface RemoteChart {
  readonly name: string;
  readonly repository: string | undefined;
  /** A version or a range. For an OCI chart, it may also be a digest, or end in `@` and a digest. */
  readonly version: string | undefined;
  /** The OCI registry is reached without TLS. */
  readonly isInsecure?: boolean;
}

/** Runs kustomize and helm. */
export interface Tools {
  readonly allowRemote: boolean;
  /** The path of an installed program. */
  find(name: string): string | undefined;
  /** The objects that a program prints. Identical input is rendered once. Throws a RenderError. */
  render(program: string, args: readonly string[], files: StagedFiles): readonly Json[];
  /** Begins a run whose result `render` will be asked for. */
  start(program: string, args: readonly string[], files: StagedFiles): void;
  /** How many runs to start ahead. */
  readonly lanes: number;
  /** The archive of a chart in an HTTP(S) or OCI repository, from the cache if it is there. Throws a RenderError. */
  download(helm: string, chart: RemoteChart): Uint8Array;
  /** The files of a chart archive, by their path in the chart. Throws a RenderError. */
  unpack(archive: Uint8Array): StagedFiles;
  /** Removes temporary files. Results stay cached. */
  close(): void;
}

/** The result of a render, or undefined if its input is refused. `Unchecked` is thrown, because the two sides must get like input. */
export function unlessRefused<T>(render: () => T): T | undefined {
  try {
    return render();
  } catch (error) {
    if (error instanceof RenderError && !(error instanceof Unchecked)) return undefined;
    throw error;
  }
}

/** The result of a render, or undefined if it fails. */
export const unlessFailing = <T>(render: () => T): T | undefined => unlessThrows(render, RenderError);
