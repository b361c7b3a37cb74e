/** What the threads of the language server exchange. All of it is plain data. */
import type { ProjectOptions } from '../../model/options.js';
import { type Annotation, startOfFile } from '../../report/editor/annotations.js';
import type { Hover } from '../../report/editor/hovers.js';
import type { Lens } from '../../report/editor/lenses.js';

/** `text` finds the mistakes that need no simulation. `simulation` is a whole lint, and `edits` also verifies the repairs of a runbook. */
export type Stage = 'text' | 'simulation' | 'edits';

export interface CheckRequest {
  /** `search` only finds the runbooks through which the file is checked. */
  readonly stage: Stage | 'search';
  /** The path as `lint` would be given it. */
  readonly file: string;
  /** The files to check for it: itself, or the runbooks that use it. */
  readonly runbooks: readonly string[];
  /** The texts of all open files, by canonical path. */
  readonly texts: ReadonlyMap<string, string>;
  /** An earlier version was a plan, so a syntax error is reported although it hides the steps. */
  readonly wasPlan: boolean;
  readonly options: EditorOptions;
  /** Shared memory, whose first element is set to cancel the request. */
  readonly cancelled: Int32Array;
}

export type EditorOptions = Pick<ProjectOptions, 'config' | 'encoding' | 'inventory' | 'vars' | 'today'>;

export interface DocumentCheck {
  /** Absent if the file touches no cluster. */
  readonly format?: 'runbook' | 'plan';
  /** The files that it includes. */
  readonly included?: readonly string[];
  /** The result of `search`. */
  readonly runbooks?: readonly string[];
  readonly annotations: readonly Annotation[];
  readonly hovers: readonly Hover[];
  /** Only a simulation has them. */
  readonly lenses?: readonly Lens[];
}

export interface CheckResult extends DocumentCheck {
  /** The canonical paths of the files that were read, with their versions on disk. */
  readonly dependencies: ReadonlyMap<string, string>;
}

export const NO_PLAN: DocumentCheck = { annotations: [], hovers: [] };

/** A file that could not be checked must not look clean. */
export function failedCheck(file: string, message: string): DocumentCheck {
  const annotation: Annotation = {
    kind: 'harm',
    rule: 'input/file',
    severity: 'error',
    location: startOfFile(file),
    message: `This file was not checked: ${message}`,
    related: [],
    fixes: [],
  };
  return { format: 'plan', annotations: [annotation], hovers: [] };
}
