import type { MaintenanceRequest } from '../../../model/edits.js';
import type { AddonSetting } from '../../../model/effects.js';
import type { ManifestRequest } from '../objects/request.js';
import type { KubectlPart } from '../subject-parts.js';
import { INERT, type Program, type Reading } from './program.js';
import type { Objects } from './programs/kubectl/objects.js';

/** What the `commands.ts` of an add-on exports. Each function returns undefined for objects that are not the add-on's. */
export interface AddonCommands extends Partial<KubectlPart> {
  /** The add-on's programs. A key may list several names, separated by spaces. */
  readonly programs?: Readonly<Record<string, Program>>;
  /** The Ansible modules that only query the add-on. */
  readonly queryModules?: readonly string[];
  /** The Ansible modules whose argument `data` has only credentials. */
  readonly secretDataModules?: readonly string[];
  readonly delete?: (objects: Objects) => Reading | undefined;
  /** Reads `kubectl wait`. `condition` is the value of `--for`. */
  readonly wait?: (objects: Objects, condition: string) => Reading | undefined;
  /** Reads manifests that only ask for the drain of nodes. */
  readonly maintenanceOf?: (request: ManifestRequest) => MaintenanceRequest | undefined;
}

export const addonSetting = (setting: AddonSetting): Reading => ({ ...INERT, addonSetting: setting });
