/** What each file in `programs/` implements. */
import { type Call, type EffectTag, isReadOnlyCall } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Caveat } from '../../../model/plan.js';
import type { NewPool } from '../../../model/rollout.js';
import type { Toggle } from '../../../model/toggle.js';
import type { SimpleCommand } from '../../../source/shell.js';
import { type Arguments, parseArguments, withUsage } from './flags.js';
import { changing, type Footprint, HOST_PARTS } from '../../../model/footprint.js';
import type { StepDraft } from '../../../model/step-document.js';

export type Reading = Omit<Call, 'program'>;
export type Program = (args: readonly string[], command: SimpleCommand) => Reading;

/** What runbook readers need to know about a program without reading its arguments. */
export interface Traits {
  /** It changes the cluster or other machines from wherever it runs. */
  readonly actsRemotely?: true;
  /** Its arguments alone decide which service it calls. */
  readonly callsAnyService?: true;
  /** It acts through the Kubernetes API alone. */
  readonly callsApi?: true;
  /** It takes the arguments of kubectl. */
  readonly isKubectl?: true;
  /** Its arguments name the nodes that it acts on. */
  readonly namesNodes?: true;
  readonly managesCloud?: true;
  /** It manages the host on which it runs: its power, services, packages or Kubernetes components. */
  readonly actsOnHost?: true;
  readonly managesPackages?: true;
  /** It only works on the files that it is given. */
  readonly changesFiles?: true;
  readonly isShell?: true;
  /** It runs commands from its arguments, its input or a file. */
  readonly runsCommands?: true;
  /** It can run a command on many hosts or items at once. */
  readonly fansOut?: true;
  /** It may execute its standard input, in a language that is not interpreted. */
  readonly executesInput?: true;
  /** It only shows or computes something for the person who runs a script. */
  readonly informsOperator?: true;
  /** Scripts do not use it as a test, so it is assumed to succeed. */
  readonly succeeds?: true;
}

/** Flags in the notation of `parseArguments`. Any other flag is reported. */
export interface DeclaredFlags {
  /** Flags that the subcommand reads. One that it leaves unread in a call is reported, unless it is also listed as irrelevant. */
  readonly modelled?: string;
  /** Flags that can change the result. The call is simulated without them, and they are reported. */
  readonly unsimulated?: string;
  /** Flags that cannot change the result of a simulation. */
  readonly irrelevant?: string;
}

export interface Subcommand extends DeclaredFlags {
  readonly ignoresFlags?: true;
  /** The program refuses the subcommand unless an argument names its target. */
  readonly needsTarget?: true;
  /** Receives the operands after the subcommand. */
  readonly read: (args: Arguments) => Reading;
}

export interface ProgramDefinition extends DeclaredFlags {
  /** Keyed by their words, such as `rollout restart`. The first match is used, and an empty key matches every call. */
  readonly subcommands?: Readonly<Record<string, Subcommand>>;
  /** Comma-separated subcommands that change nothing, whatever their flags. */
  readonly readOnly?: string;
  /** Comma-separated subcommands that change nothing that is running, whatever their flags. */
  readonly inert?: string;
  /** By default a call with an undeclared flag is not simulated, because the flag could change its targets. */
  readonly simulatesDespiteUnknownFlags?: true;
}

export const DEFAULT_KUBECONFIG = '~/.kube/config';

export const UNKNOWN: Reading = { effect: { kind: 'unknown' } };
export const READ_ONLY: Reading = { effect: { kind: 'read-only' }, immediate: true };
export const INERT: Reading = { effect: { kind: 'inert' }, immediate: true };
export const QUICK_CHANGE: Reading = { ...UNKNOWN, immediate: true };
/** Like `INERT`, for a call that takes a while. */
export const SLOW_INERT: Reading = { ...INERT, immediate: false };

/** A call that is not simulated, and whose footprint decides what it means. An unknown option may add anything to that footprint. */
export const touching = (footprint: Footprint, args?: Pick<Arguments, 'unknown'>): Reading => ({
  ...UNKNOWN,
  footprint: args?.unknown.length ? { ...footprint, isUnknown: true } : footprint,
});

/** Like `touching`, for a call whose words are misleading: only its footprint can make it look disruptive. */
export const onlyTouching: typeof touching = (footprint, args) => ({ ...touching(footprint, args), looksDisruptive: false });

export const RUNS_TEXT: Reading = { ...touching(changing('anything')), description: HOST_PARTS.anything };

/** A call that is recognized, but not simulated. */
export const described = (description: string, looksDisruptive?: boolean): Reading => ({
  ...UNKNOWN,
  description,
  ...(looksDisruptive !== undefined && { looksDisruptive }),
});
/** A call that writes the credentials of a cluster to a kubeconfig, and makes their context current. */
export const clusterLogin = (file = DEFAULT_KUBECONFIG): Reading => ({ ...INERT, footprint: { calls: ['login'], writes: [file] } });
/** A subcommand whose arguments do not matter. */
export const always = (reading: Reading): Subcommand => ({ ignoresFlags: true, read: () => reading });
/** Entries of `subcommands` for several comma-separated names. */
export const aliases = (names: string, subcommand: Subcommand): Record<string, Subcommand> =>
  Object.fromEntries(names.split(',').map((name) => [name.trim(), subcommand]));

export const hostStep = (document: StepDraft): Reading => ({ effect: { kind: 'host-step', document } });
export const clusterStep = (document: StepDraft): Reading => ({ effect: { kind: 'cluster-step', document } });

/** Adds the tags whose condition holds. */
export function tagged(reading: Reading, conditions: Partial<Record<EffectTag, boolean>>): Reading {
  const tags = (Object.keys(conditions) as EffectTag[]).filter((tag) => conditions[tag]);
  return { ...reading, tags: [...(reading.tags ?? []), ...tags] };
}

export const toggling = (reading: Reading, toggles: readonly Toggle[]): Reading =>
  toggles.length === 0 ? reading : { ...reading, toggles: [...(reading.toggles ?? []), ...toggles] };

export const declaredFlags = (...sets: readonly DeclaredFlags[]): string =>
  sets.map(({ modelled = '', unsimulated = '', irrelevant = '' }) => `${modelled} ${unsimulated} ${irrelevant}`).join(' ');

const pathOf = (subcommand: string): readonly string[] => subcommand.match(/\S+/g) ?? [];
const startsWith = (operands: readonly string[], path: readonly string[]): boolean => path.every((word, index) => operands[index] === word);

export function defineProgram(definition: ProgramDefinition): Program {
  return (words) => {
    for (const [name, subcommand] of Object.entries(definition.subcommands ?? {})) {
      const path = pathOf(name);
      if (!path.every((word) => words.includes(word))) continue;
      const irrelevant = `${definition.irrelevant ?? ''} ${subcommand.irrelevant ?? ''}`;
      const args = withUsage(parseArguments(words, `help ${declaredFlags(definition, subcommand)}`), irrelevant);
      if (!startsWith(args.operands, path)) continue;
      if (args.has('help') || (args.has('dry-run') && args.value('dry-run') !== 'none')) return READ_ONLY;
      const reading = withUnreadFlags(subcommand.read({ ...args, operands: args.operands.slice(path.length) }), args.unread());
      const isOnlyName = subcommand.needsTarget && words.length === path.length;
      return withUnknownFlags(
        { ...reading, subcommand: name, ...(isOnlyName && { isOnlyName }) },
        subcommand.ignoresFlags ? [] : args.unknown,
        definition,
      );
    }
    const { operands, has } = parseArguments(words, declaredFlags(definition));
    const isAmong = (names: string | undefined): boolean => names?.split(',').some((name) => startsWith(operands, pathOf(name))) ?? false;
    if (isAmong(definition.readOnly) || has('help')) return READ_ONLY;
    return isAmong(definition.inert) ? INERT : UNKNOWN;
  };
}

/** Only a simulated change can lose something with a flag. */
const withUnreadFlags = (reading: Reading, unread: readonly string[]): Reading =>
  unread.length === 0 || ['unknown', 'inert'].includes(reading.effect.kind) || isReadOnlyCall(reading)
    ? reading
    : { ...reading, unknownFlags: [...(reading.unknownFlags ?? []), ...unread] };

function withUnknownFlags(read: Reading, unknownFlags: readonly string[], definition: ProgramDefinition): Reading {
  const reading: Reading =
    read.footprint && unknownFlags.length > 0 ? { ...read, footprint: { ...read.footprint, isUnknown: true } } : read;
  // A call with an unknown effect is reported as a whole.
  if (unknownFlags.length === 0 || ['unknown', 'read-only'].includes(reading.effect.kind)) return reading;
  if (definition.simulatesDespiteUnknownFlags) return { ...reading, unknownFlags: [...(reading.unknownFlags ?? []), ...unknownFlags] };
  return { ...reading, effect: { kind: isReadOnlyCall(reading) ? 'read-only' : 'unknown' }, unknownFlags };
}

/** Programs that share traits, keyed by space-separated names. */
export interface ProgramGroup {
  readonly traits: Traits;
  /** Undefined for programs whose arguments are not read. */
  readonly programs: Readonly<Record<string, Program | undefined>>;
  /** URLs at which curl changes nothing, whatever it sends. */
  readonly queryUrls?: readonly string[];
  /** Matches the environment variables that select the account or the cluster of a login. */
  readonly accountVariables?: RegExp;
  /** The subcommand that runs the value of `--command` in a pod of the cluster. */
  readonly runsInCluster?: string;
  /** Finds the new pools that a call takes from a configuration file. `caveat` is the warning if the inputs have none. */
  readonly configuredPools?: {
    readonly find: (inventory: Inventory, globs: readonly string[]) => Map<string, NewPool>;
    readonly caveat: Caveat;
  };
  /** The command that a call prints for a shell to run. Undefined for any other call. */
  readonly generates?: (command: SimpleCommand) => SimpleCommand | undefined;
}

/** `others` lists the programs whose arguments are not read. */
export const programGroup = (traits: Traits, programs: Readonly<Record<string, Program>>, others = ''): ProgramGroup => ({
  traits,
  programs: { ...programs, [others]: undefined },
});
