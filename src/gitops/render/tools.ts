import type { Json } from '../../model/values.js';

/** The repository's content cannot be rendered, or must not be. */
export class RenderError extends Error {}

export type StagedFiles = Map<string, string | Uint8Array>;

/** Runs kustomize and helm. */
export interface Tools {
  readonly allowRemote: boolean;
  /** The path of an installed program. */
  find(name: string): string | undefined;
  /** The objects that the last command prints. Identical input is rendered once. Throws a RenderError. */
  render(program: string, commands: readonly (readonly string[])[], files: StagedFiles): readonly Json[];
  /** Removes temporary files. Results stay cached. */
  close(): void;
}
