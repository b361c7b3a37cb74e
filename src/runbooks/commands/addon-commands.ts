import type { AddonSetting } from '../../model/effects.js';
import type { Arguments } from './flags.js';
import { INERT, type Program, type Reading, type Subcommand } from './program.js';
import type { Objects } from './programs/kubectl/objects.js';

/** What the `commands.ts` of an add-on exports. Its functions return undefined for the objects of others. */
export interface AddonCommands {
  /** Keyed by space-separated names. */
  readonly programs?: Readonly<Record<string, Program>>;
  readonly kubectlPlugin?: Readonly<Record<string, Subcommand>>;
  /** Reads `kubectl patch`. The body has neither double quotes nor spaces. */
  readonly patch?: (body: string, args: Arguments) => Reading | undefined;
  readonly delete?: (objects: Objects) => Reading | undefined;
}

export const addonSetting = (setting: AddonSetting): Reading => ({ ...INERT, addonSetting: setting });
