/** What the files of a platform's folder export for the readers of runbooks. A function returns undefined for the input of other platforms. */
import type { Finding } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import type { Caveat, Plan } from '../../model/plan.js';
import type { UpgradePlan } from '../read/fragment.js';
import type { SimpleCommand } from '../../source/shell.js';
import type { GalaxyModels } from './ansible/galaxy/model.js';
import type { BalancerModules } from './ansible/modules/balancers.js';
import type { Call } from './ansible/modules/call.js';
import type { Queries } from './cluster/view.js';
import type { AddonCommands } from './commands/addon-commands.js';
import type { BalancerCommands } from './commands/balancers/reading.js';
import type { Arguments } from './commands/flags.js';
import type { ProgramGroup, Reading, Subcommand } from './commands/program.js';
import type { Entry } from './edits/files.js';
import type { Instruction } from './markdown/schedule.js';
import type { Session } from './markdown/session.js';
import type { RunbookStep } from './runbook.js';
import type { StepDocument } from '../../model/step-document.js';
import type { State } from './shell/state.js';
import type { ResourceModel } from './terraform/resource.js';
import type { VersionSources } from './version-declaration.js';

export interface InstallerPart {
  /** Reads the arguments of curl or wget. */
  readonly readDownload?: (words: readonly string[]) => Reading | undefined;
  /** Reads the shell that the downloaded installer of a distribution is piped into. */
  readonly readRun?: (distribution: string, command: SimpleCommand) => Reading;
  readonly readPackages?: (names: readonly string[]) => Reading | undefined;
  /** A script that does the same as the installer at a URL. */
  readonly scriptAt?: (url: string) => string | undefined;
  /** Match the installer's host, the shell variables that the installer reads, and the command lines that install an agent. */
  readonly patterns?: Readonly<Record<'host' | 'setting' | 'installsAgent', RegExp>>;
  /** The warning for the installation of a server on a worker. */
  readonly serverOnAgent?: Caveat;
}

export interface KubectlPart {
  /** Reads `kubectl patch`. The body has neither double quotes nor spaces. */
  readonly patch: (body: string, args: Arguments) => Reading | undefined;
  readonly subcommands?: Readonly<Record<string, Subcommand>>;
  /** Whether a patch of this kind, which `sets` some fields, pauses the remediation of machines. */
  readonly pausesRemediation?: (kind: string, sets: (field: RegExp) => boolean) => boolean;
  /** Matches the names of the manifests that disrupt nothing. */
  readonly harmlessManifest?: RegExp;
}

export interface ManifestSteps {
  /** `each` steps, inside `parallel` where several run together. Empty if no object is understood or selects a node. */
  readonly steps: readonly StepDocument[];
  readonly caveats: readonly Caveat[];
}

/** The objects that make a platform's controller upgrade nodes. */
export interface ManifestsPart {
  /** For a manifest whose text is in the runbook. */
  readonly readText: (text: string, inventory: Inventory) => ManifestSteps;
  /** Replaces the steps that apply or patch one of the `known` objects. */
  readonly expand: (plan: Plan, inventory: Inventory, known: readonly UpgradePlan[]) => Plan;
  readonly check: (written: Plan, expanded: Plan) => Finding[];
}

export interface FilesPart {
  readonly configurationAt: (target: string) => Entry | undefined;
  /** Matches the paths of the manifests that a server applies by itself. */
  readonly appliedManifests?: RegExp;
}

export interface AnsiblePart {
  /** Called for each command that a task runs. */
  readonly record?: (call: Call, command: string) => void;
  /** Replaces the command substitutions whose output follows from the recorded commands. */
  readonly substitute?: (call: Call, command: string) => string;
  readonly printedVersion?: (call: Call, command: string) => string | undefined;
  /** The call of an installer that does the same as a command. */
  readonly asInstaller?: (call: Call, command: string, stdin: string, environment: () => ReadonlyMap<string, string>) => string | undefined;
  /** A command without the flags in which two branches of a playbook may differ. */
  readonly comparable?: (command: string) => string | undefined;
  readonly withDuration?: (step: RunbookStep) => RunbookStep;
  /** Whether a task is known to change nothing, and so not to notify the handlers of a topic. */
  readonly isUnchanged?: (call: Call, topic: string) => boolean;
  /** The names of the platform's binaries, the suffix of their versions, and the command that replaces one. */
  readonly binary?: { readonly name: RegExp; readonly build: RegExp; readonly replace: (name: string, version?: string) => string };
}

/** Follows from node to node an upgrade whose instructions name no host. */
export interface MarkdownPart {
  readonly mentionsUpgrade: (instruction: Instruction) => boolean;
  readonly nextUpgradedNode: (session: Session, instructions: readonly Instruction[], index: number) => string | undefined;
  readonly rememberUpgrade: (session: Session, instruction: Instruction) => void;
}

/** Replaces the steps whose effect depends on the cluster or on other steps. */
export type PlanRewrite = (plan: Plan, inventory: Inventory) => Plan;

declare module '../../model/registry.js' {
  interface Registry {
    readonly addonCommands: readonly AddonCommands[];
    readonly addonSteps: readonly PlanRewrite[];
    readonly balancerAnsible: readonly BalancerModules[];
    readonly balancerCommands: readonly BalancerCommands[];
    readonly balancerQueries: readonly Queries[];
    readonly platformAnsible: readonly AnsiblePart[];
    readonly platformFiles: readonly FilesPart[];
    readonly platformGalaxy: readonly GalaxyModels[];
    readonly platformInstaller: readonly InstallerPart[];
    readonly platformKubectl: readonly KubectlPart[];
    readonly platformManifests: readonly ManifestsPart[];
    readonly platformMarkdown: readonly MarkdownPart[];
    readonly platformPrograms: readonly ProgramGroup[];
    readonly platformQueries: readonly Queries[];
    readonly platformShell: readonly ((state: State, command: SimpleCommand) => SimpleCommand)[];
    readonly platformSteps: readonly PlanRewrite[];
    readonly platformTerraform: readonly ResourceModel[];
    readonly platformVersions: readonly VersionSources[];
  }
}
