/**
 * What the command of a `run` step does. Commands are parsed in `runbooks/commands/`; later stages use these effects and only print the text.
 */
import type { PowerChange } from './power.js';
import type { BalancerCommand } from './balancer-requests.js';
import type { CallContent } from './edits.js';
import type { ActionStep, Caveat, InstallerOptions, NodeTarget } from './plan.js';
import type { Toggle } from './toggle.js';
import type { Footprint, WorkRisk } from './footprint.js';
import type { StepDraft } from './step-document.js';

/** Effects that are not simulated, but that rules can check for. */
export const EFFECT_TAGS = [
  'backs-up-etcd',
  'may-remove-etcd-member',
  'renews-certificates',
  'generates-credentials',
  'replaces-ca',
  'restarts-static-pods',
  'upgrades-packages',
  'requests-reboot',
  'restarts-networkd',
  'flushes-firewall',
  'deletes-conntrack-entries',
  'resets-helm-values',
  'disables-swap-at-boot',
  'stops-automatic-upgrades',
  'pauses-scale-down',
  'pauses-remediation',
  'pauses-kured',
  'deletes-volume-claims',
] as const;
export type EffectTag = (typeof EFFECT_TAGS)[number];

/** A new value for the setting that an add-on models. */
export interface AddonSetting {
  /** As in `Installation.settings`. */
  readonly addon: string;
  readonly value: string;
  /** Undefined for the namespace of the kubeconfig context. */
  readonly namespace?: string | undefined;
  /** The installations; all if absent. */
  readonly names?: readonly string[];
}

/** A change of what admits evictions or pods. Only a new budget has a `selector`, and a limit of null is removed. */
export type PolicyChange =
  | {
      readonly kind: 'budget';
      readonly name: string;
      readonly namespace: string | undefined;
      readonly selector?: string;
      readonly limits: Readonly<Record<string, unknown>>;
    }
  | { readonly kind: 'webhook'; readonly name: string; readonly phase: string; readonly failurePolicy: string };

/** What a command deletes permanently. */
export interface Deletions {
  readonly namespaces: readonly string[];
  /** As namespace/name, or the name alone if the command has no namespace. */
  readonly workloads: readonly string[];
  /** It deletes the workloads under `affects`: those of a release, a manifest or a selector. */
  readonly affected: boolean;
}

/** Workloads or pods as kubectl selects them. */
export interface WorkloadQuery {
  /** Named objects. Without any, the other fields select. */
  readonly references: readonly string[];
  /** Workload kinds, or `Pod`. */
  readonly kinds: readonly string[];
  /** `*` for all; undefined for the namespace of the kubeconfig context. */
  readonly namespace: string | undefined;
  readonly selector: string | undefined;
}

/** An installation of a distribution. */
export interface Install {
  /** Undefined: the latest of a channel. */
  readonly version: string | undefined;
  /** Whether the command also starts the service. */
  readonly starts: boolean;
  /** On a host without data, it founds a cluster instead of joining one. */
  readonly foundsCluster?: true;
  /** The role of a new host. */
  readonly role: 'control-plane' | 'worker';
}

/** A new version of a component on a host. */
export interface InstalledComponent {
  readonly component: string;
  readonly version: string | undefined;
  /** The name of the file that it is copied from. A package has none. */
  readonly source?: string;
}

export type Effect =
  /** `inert`: changes files or settings, but nothing that is running. `log`: copies its input to a file. */
  | { readonly kind: 'unknown' | 'read-only' | 'inert' | 'log' }
  /** Removes Kubernetes from its host, and the host's etcd member from the cluster. */
  | { readonly kind: 'reset-node' }
  /** Removes a distribution from its host, but not the host's etcd member from the cluster. */
  | { readonly kind: 'uninstall-node' }
  /** Stops the service of a distribution and all its containers. */
  | { readonly kind: 'kill-all'; readonly component: string }
  /** A step on machines as their hypervisor, management controller or cloud names them. */
  | ({ readonly kind: 'power'; readonly machines: readonly string[] } & PowerChange)
  | { readonly kind: 'sleep'; readonly duration: string }
  /** Equivalent to a ChangePlan step. A `host-step` acts on the host where it runs. */
  | { readonly kind: 'host-step' | 'cluster-step'; readonly document: StepDraft }
  | {
      readonly kind: 'workloads';
      readonly action: 'scale' | 'rollout' | 'delete' | 'evict' | 'gate';
      readonly query: WorkloadQuery;
      readonly replicas?: number;
      readonly node?: string;
      /** `gate`: as in a step. */
      readonly until?: ActionStep['until'];
      /** The command returns before the pods have changed. */
      readonly async?: true;
    }
  | { readonly kind: 'delete'; readonly namespaces: readonly string[]; readonly workloads: readonly string[] }
  | { readonly kind: 'delete-nodes'; readonly nodes: NodeTarget }
  | { readonly kind: 'uninstall'; readonly releases: readonly string[]; readonly namespace: string | undefined }
  /** Without a component: all static Pod manifests. */
  | { readonly kind: 'manifests'; readonly operation: 'stop' | 'start' | 'restart'; readonly component?: string }
  | { readonly kind: 'stop-containers' }
  /** An operator reboots the nodes of these roles, each role as one pool. `upgrade`: it first upgrades the control plane. */
  | { readonly kind: 'reboot-pools'; readonly roles: readonly string[]; readonly upgrade?: { readonly version: string | undefined } }
  /** A tool upgrades the control plane and then every node. */
  | { readonly kind: 'cluster-upgrade'; readonly by: 'provider'; readonly version: string | undefined }
  | { readonly kind: 'cluster-upgrade'; readonly by: 'installer'; readonly drains: boolean }
  /** `system`: includes a container runtime or a kernel. */
  | { readonly kind: 'install-packages'; readonly kubelet: string | undefined; readonly system: boolean }
  /** The installer upgrades its host. `applies`: it also sets the version of the cluster, like `kubeadm upgrade apply`. */
  | { readonly kind: 'installer-upgrade'; readonly applies: boolean; readonly version?: string; readonly options: InstallerOptions }
  | { readonly kind: 'download-installer'; readonly distribution: string }
  | ({ readonly kind: 'install' } & Install)
  | NodeApiCall;

/** A call of the API through which a platform manages its nodes. The platform's `steps.ts` turns it into steps. */
export interface NodeApiCall {
  readonly kind: 'node-api';
  readonly words: readonly string[];
  readonly nodes: readonly string[];
  readonly flags: Readonly<Record<string, string>>;
  readonly disruptions: readonly ('upgrade' | 'drain' | 'reboot' | 'restart' | 'shutdown')[];
  /** It is sent to one node and applies to all. */
  readonly isClusterWide: boolean;
  /** It only waits. */
  readonly isCheck: boolean;
  /** A `reboot` step says all that it does. */
  readonly isPlainReboot: boolean;
}

/** A part of the replacement or the restore of an etcd member. `endpoints` are the hosts that etcdctl is told to call. */
export type MemberChange =
  | { readonly kind: 'remove'; readonly member: string }
  | { readonly kind: 'add'; readonly member: string; readonly endpoints: readonly string[]; readonly peer: string }
  /** `members` are the names in its new cluster. */
  | {
      readonly kind: 'restore';
      readonly file: string;
      readonly dataFolder: string | undefined;
      readonly name: string | undefined;
      readonly members: readonly string[];
    }
  /** `wipe` discards the data of the host's member, and `join-existing` makes its next start join the cluster. */
  | { readonly kind: 'wipe' | 'join-existing' };

/** One program call. Its arguments are not kept, because they may contain secrets. */
export interface Call extends CallContent {
  readonly program: string;
  readonly subcommand?: string;
  readonly effect: Effect;
  /** What a call that is not simulated does, as the predicate of a sentence: `upgrades packages`. */
  readonly description?: string;
  /** The duration after which a waiting call fails. */
  readonly timeout?: string | undefined;
  /** It also fails at the progress deadline of the Deployment that it waits for. */
  readonly endsWithoutProgress?: true;
  /** Where ssh or kubectl runs it. */
  readonly host?: string | undefined;
  readonly tags?: readonly EffectTag[];
  readonly toggles?: readonly Toggle[];
  /** The processes of a load balancer that it stops or starts at the same time, with the VRRP daemon first. */
  readonly together?: readonly string[];
  /** What it sets for the next boot of its host, such as `enable kubelet.service`. */
  readonly setsAtBoot?: readonly string[];
  /** The Karpenter NodePool or node class whose nodes it makes drift. */
  readonly drifts?: { readonly kind: 'pool' | 'class'; readonly name: string; readonly patch?: string | undefined };
  /** The chart of a Helm upgrade. `imageTag`: a value replaces the tag of the main image. */
  readonly chart?: { readonly name: string; readonly version: string | undefined; readonly imageTag?: string };
  /** The objects that kubectl names. A kind is spelled as in the command, and `namespace` is undefined for that of the context. */
  readonly objects?: {
    readonly verb: 'delete' | 'edit' | 'await-completion';
    readonly namespace: string | undefined;
    readonly named: readonly { readonly kind: string; readonly name: string }[];
  };
  /** The runtime packages or the binaries that it installs. `isPartial`: it installs something else too. */
  readonly installs?: { readonly components: readonly InstalledComponent[]; readonly isPartial: boolean };
  /** The names under which it saves the binaries of components, and their version. */
  readonly downloads?: { readonly files: readonly string[]; readonly version: string };
  /** The upgrade Plan of a controller whose version it sets. Without a version, it sets a channel. */
  readonly patchedPlan?: { readonly name: string; readonly version: string | undefined };
  readonly deletesNodeClaims?: readonly string[];
  /** The node pool whose operations it waits for: `*` for all pools, and empty for none. */
  readonly awaitedPool?: string;
  /** The managed add-on whose update it waits for. */
  readonly awaitedAddon?: string;
  readonly addonSetting?: AddonSetting;
  readonly policy?: PolicyChange | undefined;
  readonly memberChange?: MemberChange;
  readonly balancer?: BalancerCommand;
  /** It acts on its own host, or on the machine of the management controller in whose shell it runs. */
  readonly mayRunOnController?: true;
  /** It runs in the shell of a load balancer, so its host is no node. */
  readonly onAppliance?: true;
  /** It blocks until a condition holds, by itself or in a polling loop. */
  readonly waits?: boolean;
  /** It returns within seconds. */
  readonly immediate?: boolean;
  /** How long it takes at most if no person has to type it. */
  readonly longestRun?: string;
  /** The file or folder that kubectl applies. */
  readonly manifest?: string | undefined;
  /** It replaces pods gradually, or not at all. */
  readonly keepsWorkloads?: boolean;
  /** Its words or its risks suggest a disruption. That can raise a severity, and never lets a call pass. */
  readonly looksDisruptive?: boolean;
  /** Only a sentence among its arguments does. */
  readonly onlyMentionsDisruption?: true;
  /** It works on files and runs no command, even if its footprint is not fully known. */
  readonly onlyFiles?: true;
  /** It is recognized, but a comment or a row may still say what it stops where that is not simulated. */
  readonly takesStatement?: true;
  readonly footprint?: Footprint;
  /** The judgement of its footprint: at first on any node, and in a resolved plan where it runs. */
  readonly risks?: readonly WorkRisk[];
  /** The other host whose files it changes. */
  readonly targetHost?: string;
  /** The call copies files to or from the host `$NODE`, so it runs elsewhere. */
  readonly copiesWithNode?: true;
  /** The network plugin that it changes. */
  readonly networkPlugin?: string | undefined;
  /** The copies that it leaves among the static Pod manifests. */
  readonly strayManifests?: readonly string[];
  /** The control plane components that its arguments name. */
  readonly staticPods?: readonly string[];
  /** What stands for the target version of an upgrade that is simulated without it; empty if the program chooses the version. */
  readonly unknownVersion?: string;
  /** The kubelet package that it installs restarts the kubelet. */
  readonly startsKubelet?: true;
  /** It creates the control plane of a new cluster. */
  readonly foundsCluster?: true;
  /** The program refuses its arguments, and exits with an error. */
  readonly fails?: true;
  /** The call is only the name of a subcommand that does nothing without a target, such as `qm shutdown`. */
  readonly isOnlyName?: true;
  /** What to report about this call. */
  readonly caveat?: Caveat;
  /** Flags that were neither read nor declared as irrelevant. */
  readonly unknownFlags?: readonly string[];
}

export interface CommandEffects {
  readonly calls: readonly Call[];
  /** `sequential`: the calls run in order, locally or over one connection. `unchecked`: likewise, but followed by `&` or `|| true`. */
  readonly flow: 'sequential' | 'unchecked' | 'complex';
}

type WithEffects = Pick<ActionStep, 'effects'>;

export const callsOf = ({ effects }: WithEffects): readonly Call[] => effects?.calls ?? [];
const everyCall = (step: WithEffects, test: (call: Call) => boolean): boolean => callsOf(step).length > 0 && callsOf(step).every(test);

const changesMembers = ({ memberChange, subcommand }: Call): boolean => memberChange?.kind === 'restore' || subcommand === 'member remove';

function isUnknownProgram(call: Call): boolean {
  const { effect, footprint, description, balancer, onlyFiles } = call;
  if (onlyFiles) return false;
  return effect.kind === 'unknown' && (!footprint || footprint.isUnknown === true) && !description && !balancer && !changesMembers(call);
}

/** Whether nothing is known about a program that a step runs. */
export const runsUnknownProgram = (step: ActionStep): boolean =>
  step.action === 'run' && step.affects === undefined && step.unknownPart === undefined && callsOf(step).some(isUnknownProgram);

export function isReadOnlyCall({ effect }: Pick<Call, 'effect'>): boolean {
  if (effect.kind === 'cluster-step' || effect.kind === 'host-step') return effect.document.action === 'gate';
  if (effect.kind === 'workloads') return effect.action === 'gate';
  if (effect.kind === 'node-api') return effect.isCheck;
  return effect.kind === 'read-only' || effect.kind === 'sleep';
}

/** Whether a call changes nothing that the cluster relies on. */
export const isHarmlessCall = (call: Call): boolean => isReadOnlyCall(call) || call.effect.kind === 'inert' || call.effect.kind === 'log';

/** What some calls risk if they are not simulated. */
export const risksOf = (calls: readonly Call[]): WorkRisk[] =>
  calls.filter((call) => !isHarmlessCall(call)).flatMap(({ risks = [] }) => (risks.length > 0 ? risks : { kind: 'unknown' }));

/** The options of the setup tool's upgrade command. Undefined if a step neither runs nor stands for such a command. */
export const installerOptionsOf = (step: Pick<ActionStep, 'effects' | 'installerOptions'>): InstallerOptions | undefined =>
  step.installerOptions ?? callsOf(step).flatMap(({ effect }) => (effect.kind === 'installer-upgrade' ? effect.options : []))[0];

/** Whether a step restores etcd, whether or not that is simulated. */
export const restoresEtcd = (step: ActionStep): boolean =>
  step.action === 'restore' || callsOf(step).some(({ memberChange }) => memberChange?.kind === 'restore');

export const isReadOnly = (step: WithEffects): boolean => everyCall(step, isReadOnlyCall);
export const returnsImmediately = (step: WithEffects): boolean => everyCall(step, ({ immediate }) => immediate === true);
export const stopsNoWorkload = (step: WithEffects): boolean => everyCall(step, (call) => call.keepsWorkloads || isReadOnlyCall(call));
export const tagsOf = (step: WithEffects): EffectTag[] => callsOf(step).flatMap(({ tags = [] }) => tags);
export const hasTag = (step: WithEffects, tag: EffectTag): boolean => callsOf(step).some(({ tags }) => tags?.includes(tag));

export function deletesOf(step: WithEffects): Deletions {
  const effects = callsOf(step).map(({ effect }) => effect);
  const deletions = effects.filter((effect) => effect.kind === 'delete');
  return {
    namespaces: deletions.flatMap(({ namespaces }) => namespaces),
    workloads: deletions.flatMap(({ workloads }) => workloads),
    affected: deletions.length > 0 || effects.some(({ kind }) => kind === 'uninstall'),
  };
}

/**
 * Whether a step's effect is unknown: a command that is neither read-only nor a deletion of known workloads, or a manifest whose
 * workloads are not listed. `affects` says where a command acts, not what it does there.
 */
export function isOpaque(step: ActionStep): boolean {
  const { action, workload, affects } = step;
  if (action === 'apply') return workload === undefined && !affects?.workloads?.length && (!step.edit || step.unknownPart !== undefined);
  if (action !== 'run' || isReadOnly(step)) return false;
  const { namespaces, workloads, affected } = deletesOf(step);
  return !affected || (namespaces.length + workloads.length === 0 && !affects?.workloads);
}

/**
 * Whether a step declares that components or nodes are down while it runs. Without a `mode`, both modes apply. For a command that is known
 * to stop nothing, such as a renewal of certificates, nodes alone only say where it runs.
 */
export function declaresStop(step: ActionStep): boolean {
  const { affects, mode } = step;
  if (!affects) return false;
  if (mode !== undefined || affects.components?.length) return true;
  const stopsNothing = tagsOf(step).length > 0 && everyCall(step, (call) => call.effect.kind === 'inert' || isReadOnlyCall(call));
  return Boolean(affects.nodes?.length) && !stopsNothing;
}
