import { type Json, unlessThrows } from '../../model/values.js';
import { memoize } from '../../model/memoize.js';

/** The repository's content cannot be rendered, or must not be. */
export class RenderError extends Error {
  /** All that the program wrote to standard error. It may quote values, so it is never printed. */
  readonly output: string;

  constructor(message: string, output = '') {
    super(message);
    this.output = output;
  }
}

/** A part of a build fails by itself, whatever the parts that were left out contain. */
export class LocalFailure extends RenderError {}

/** A program was stopped at its time limit, so nothing follows from its failure. */
export class TimedOut extends RenderError {}

/** The runs before this one have used up the time for all runs. */
export class NoTimeLeft extends TimedOut {}

export type StagedFiles = Map<string, string | Uint8Array>;

const decode = memoize((bytes: Uint8Array): string => new TextDecoder().decode(bytes));

/** The content of a staged file as text. Empty if there is no such file. */
export const textOf = (content: string | Uint8Array = ''): string => (typeof content === 'string' ? content : decode(content));

export interface RemoteChart {
  readonly name: string;
  readonly repository: string | undefined;
  readonly version: string | undefined;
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

/** The result of a render, or undefined if its input is refused. A timeout is thrown, because the two sides must get like input. */
export function unlessRefused<T>(render: () => T): T | undefined {
  try {
    return render();
  } catch (error) {
    if (error instanceof RenderError && !(error instanceof TimedOut)) return undefined;
    throw error;
  }
}

/** The result of a render, or undefined if it fails. */
export const unlessFailing = <T>(render: () => T): T | undefined => unlessThrows(render, RenderError);
