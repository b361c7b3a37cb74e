import type { ActionStep } from '../../../model/plan.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Assumption, Cause, BusiestApiServer } from '../../../model/timeline.js';
import type { BackgroundRestart } from '../control-plane/background-restarts.js';
import type { TriggeredStop } from '../control-plane/old-processes.js';
import type { Workloads } from '../workload/pod-set.js';
import type { RunAssumptions } from './run-assumptions.js';
import type { DownNodes } from '../nodes/down-nodes.js';
import type { ScenarioChoices } from './choices.js';
import type { NodeClass, Population } from '../nodes/population.js';
import type { ClientTraits, Component } from '../connections/clients/traits.js';
import type { Clock } from './clock.js';
import type { Connections, ClientSelection } from '../connections/connections.js';
import type { Etcd } from '../control-plane/etcd.js';
import type { ObjectChanges } from '../dependencies/object-changes.js';
import type { PossibleImpacts } from './exposures.js';
import type { NodeLabels } from '../nodes/labels.js';
import type { Leaders } from '../control-plane/leader-election.js';
import type { ImpactInterval, ImpactLedger } from './ledger.js';
import type { Lifecycle } from '../nodes/lifecycle-controller.js';
import type { Machines, HostStop } from '../nodes/machines.js';
import type { EntranceRotation } from '../balancer/entrance-rotation.js';
import type { Rotation } from '../balancer/rotation.js';
import type { RunningService } from '../service/services.js';
import type { StoppedKubelets } from '../nodes/stopped-kubelets.js';
import type { StoppedProcess } from '../actions/stopped-processes.js';
import type { NodeState, Pods } from '../workload/pod-lifecycle.js';

/** The simulated cluster of one run. */
export interface World {
  readonly clock: Clock;
  readonly choices: ScenarioChoices;
  readonly population: Population;
  readonly machines: Machines;
  /** The load balancers, and which of their members get new connections. */
  readonly rotation: Rotation;
  /** The same for requests from outside. */
  readonly entrances: readonly EntranceRotation[];
  readonly connections: Connections;
  readonly etcd: Etcd | undefined;
  /** The leaders of kube-controller-manager and kube-scheduler. */
  readonly leaders: Leaders;
  readonly lifecycle: Lifecycle;
  readonly workloads: Workloads;
  readonly services: readonly RunningService[];
  readonly pods: Pods;
  readonly nodeState: NodeState;
  readonly labels: NodeLabels;
  readonly objects: ObjectChanges;
  /** The nodes that are down, among those simulated as a group of equivalent nodes. Individually simulated hosts are in `machines`. */
  readonly downNodes: DownNodes;
  readonly stoppedKubelets: StoppedKubelets[];
  /** Hosts that a step has started, whose kubelet it has restarted, or that it has marked as out of service. */
  readonly recoveredHosts: Set<string>;
  /** Processes that a step has stopped and no step has started again. */
  readonly stoppedProcesses: StoppedProcess[];
  /** By host: the services of load balancers that a step has disabled, with the id of its execution. */
  readonly disabledUnits: Map<string, readonly { readonly component: string; readonly step: ActionStep; readonly id: string }[]>;
  readonly ledger: ImpactLedger;
  /** Returns the outages that may occur but that the simulation cannot confirm. */
  readonly exposures: () => readonly ImpactInterval[];
  readonly expose: PossibleImpacts['expose'];
  /** Tells the simulation that kubelets have restarted, and so have dropped any broken connection to the API server. */
  readonly kubeletsRestarted: (who: ClientSelection, cause: Cause) => void;
  /** Tells the simulation that kubelets have no network for a number of milliseconds. */
  readonly kubeletsCutOff: (who: ClientSelection, cause: Cause, duration: number) => void;
  /** How long a node may be silent before it is marked NotReady. */
  readonly grace: number;
  /** The etcd snapshots that the plan has taken, with their start times. */
  readonly backups: { readonly id: string; readonly at: number }[];
  /** When each control-plane node became Ready again. Its API server may still be starting. */
  readonly readySince: Map<string, number>;
  /** When etcd returned for the API server of each node, or for `ALL_SERVERS`. They may still be reconnecting. */
  readonly etcdReturnedAt: Map<string, number>;
  /** The current inventory, which `configure` steps change. */
  readonly inventory: () => Inventory;
  /** The inventory at the start of the plan. */
  readonly before: Inventory;
  /**
   * Switches to a changed inventory. `closed`: the load balancers that no longer accept new connections, with the cause. `by`: how the
   * connections of a load balancer end if it moves to other machines.
   */
  readonly reconfigure: (next: Inventory, closed: ReadonlyMap<string, Cause>, by?: HostStop) => void;
  readonly upgrade: (component: Component, classes: readonly string[], traits: (nodeClass: NodeClass) => ClientTraits) => void;
  /** Whether the API accepts writes. */
  readonly apiWorks: () => boolean;
  /** Whether the operator reaches it, even if some nodes do not. */
  readonly apiAnswers: () => boolean;
  /** The restarts of static Pods that are under way while the plan continues. */
  readonly restarts: Set<BackgroundRestart>;
  /** The stops that a check may not see yet. */
  readonly triggeredStops: Set<TriggeredStop>;
  readonly busiestApiServer: () => BusiestApiServer | undefined;
  readonly assume: RunAssumptions['assume'];
  readonly assumed: readonly Assumption[];
  /** Records the current impacts. Called after each step of the clock. */
  readonly observe: () => void;
}
