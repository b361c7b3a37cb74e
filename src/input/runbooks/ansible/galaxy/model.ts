import type { Upstream } from '../../../../model/outline.js';
import type { Mapping } from '../jinja/values.js';

/** The disruptive tasks of a public role and the waits between them, for a run that changes the version of an existing cluster. */
export interface RoleModel {
  /** The project and release that it was written from. */
  readonly origin: string;
  readonly defaults: Mapping;
  /** A condition under which the model does not apply. */
  readonly unless?: string;
  readonly tasks: readonly Mapping[];
  /** Tasks that follow, on one host at a time, and an expression for the order of the hosts. */
  readonly rolling?: { readonly hosts: string; readonly tasks: readonly Mapping[] };
}

export interface PlaybookModel {
  readonly origin: string;
  /** What could affect the result but is left out. */
  readonly omits?: string;
  readonly upstream?: Upstream;
  readonly plays: readonly Mapping[];
}

/** What a platform's `galaxy.ts` exports. */
export interface GalaxyModels {
  readonly roles?: Readonly<Record<string, RoleModel>>;
  /** By its name in a collection, or by its path in a submodule, without the extension. `extraVariables` are the values of `-e`. */
  readonly playbook?: (name: string, extraVariables: readonly string[]) => PlaybookModel | undefined;
  /** Groups that its roles expect, other than the conventional ones. */
  readonly groups?: readonly string[];
}

export const service = (name: string, state: string): Mapping => ({ service: { name, state } });
