/** Reports the part of an edit whose effect is unknown. */
import type { Edit } from '../../../model/edits.js';
import { list } from '../../../model/list.js';
import type { ActionStep } from '../../../model/plan.js';
import type { Outcome } from './apply.js';
import { type ConfigurationFile, isReadFrom } from './files.js';
import type { Change } from './settings.js';
import { changing } from '../../../model/footprint.js';
import { narrowedTo } from '../commands/reassess.js';

export interface Remainder {
  /** The predicate of a sentence about the step. */
  readonly text: string;
  /** The edit sets named settings and leaves a valid file, so it is no more dangerous than other configuration changes. */
  readonly isDeliberate: boolean;
  /** It changes only settings with which the kubelet either works or does not start. */
  readonly isCheckedAtStartup?: boolean;
}

const MAX_NAMES = 3;
/** A flag, or a key with its colon. */
const NAMES_SETTING = /--[a-z]{2}|[a-zA-Z]{4}:/;

/** The kubelet validates the policies of its resource managers, and its tolerance of swap, before it reports Ready. */
const STARTUP_SETTING =
  /^(?:cpuManagerPolicy|reservedSystemCPUs|memoryManagerPolicy|failSwapOn|--(?:cpu-manager-policy|reserved-cpus|memory-manager-policy|fail-swap-on))$/;
/** A script of sed that gives one setting another value. */
const SUBSTITUTION = /^s([/|#])\^?([\w-]+)[:=][^/|#;]*\1\2[:=] ?[\w",-]+\1g?$/;

/** The settings that an edit changes. Undefined unless all are known. */
function settingsOf(edit: Edit, outcome: Outcome | undefined, uncovered: readonly string[]): readonly string[] | undefined {
  if (outcome?.isComplete) return uncovered;
  return edit.kind === 'sed' ? edit.scripts.map((script) => SUBSTITUTION.exec(script)?.[2] ?? '') : undefined;
}

/** Undefined if all of the edit is simulated. */
export function remainderOf(
  file: ConfigurationFile,
  edit: Edit,
  outcome: Outcome | undefined,
  isCovered: (change: Change) => boolean,
  isValid: (change: Change) => boolean,
): Remainder | undefined {
  const { name, manifest } = file;
  const changes = outcome?.changes ?? [];
  const uncovered = changes.filter((change) => !isCovered(change)).map((change) => change.name.replaceAll('/', '.'));
  if (outcome?.isComplete && uncovered.length === 0) return undefined;
  const namesSettings = edit.kind === 'sed' && edit.scripts.every((script) => NAMES_SETTING.test(script));
  const areValid = changes.every((change) => change.to === undefined || !isReadFrom(file, change.name) || isValid(change));
  const isDeliberate = !manifest && outcome !== undefined && areValid && (changes.length > 0 || edit.kind === 'write' || namesSettings);
  const settings = isDeliberate && file.component === 'kubelet' ? settingsOf(edit, outcome, uncovered) : undefined;
  if (settings?.every((setting) => STARTUP_SETTING.test(setting)))
    return { isDeliberate, isCheckedAtStartup: true, text: `changes ${list(settings)} in ${name}, which is not simulated` };
  const names = uncovered.length > MAX_NAMES ? [...uncovered.slice(0, MAX_NAMES), `${uncovered.length - MAX_NAMES} more`] : uncovered;
  if (changes.length > 0 && edit.kind === 'write')
    return { isDeliberate, text: `replaces ${name}, and only the settings that are simulated were compared` };
  if (names.length > 0) return { isDeliberate, text: `changes ${list(names)} in ${name}, and the effect of that is unknown` };
  return { isDeliberate, text: `edits ${name}, and what ${changes.length > 0 ? 'else ' : ''}it changes is unknown` };
}

/** For a restart. */
export const withCaveat = (step: ActionStep, { text }: Remainder): ActionStep => ({
  ...step,
  caveats: [
    ...(step.caveats ?? []),
    {
      key: 'unknown edit',
      severity: 'warning',
      message: `the restart is simulated, but the command ${text}`,
      advice: 'review the change, then suppress this finding with a reason',
      incomplete: true,
    },
  ],
});

/** For a command, which stays unrecognized. */
export function withRemainder(step: ActionStep, { text, isDeliberate, isCheckedAtStartup }: Remainder): ActionStep {
  const effects = step.effects!;
  const footprint = changing(isCheckedAtStartup ? 'startup settings' : 'component settings');
  const calls = effects.calls.map((call) => (isDeliberate && call.edit ? narrowedTo(call, footprint) : call));
  return { ...step, unknownPart: text, effects: { ...effects, calls } };
}
