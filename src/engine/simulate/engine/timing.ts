import { ASSUMED_REBOOT_DURATION } from '../../../kubernetes/reboot-duration.js';
import { DEFAULT_GRACE_SECONDS } from '../../../kubernetes/serving.js';
import type { Range } from '../../../model/duration.js';
import type { Action } from '../../../model/plan.js';

/*
 * The timing constants of the simulation in milliseconds, each with its source. An estimate is unverified: it applies only if neither the
 * plan nor the inventory gives a value, and a range is explored at both ends.
 */

const s = 1000;
const min = 60 * s;

/** client-go dials with a TCP keepalive of 30 s (`client-go/transport/cache.go`); Go sets idle and interval to it, Linux sends 9 probes. */
export const CLIENT_KEEPALIVE = 30 * s;
/** kubelet `nodeLeaseDurationSeconds` (kubelet configuration types). */
export const NODE_LEASE_DURATION = 40 * s;

/** `--node-monitor-grace-period`: 40 s up to 1.31, 50 s from 1.32.0 (kubernetes#126287). */
export const nodeMonitorGracePeriodFor = (minor: number): number => (minor >= 32 ? 50 * s : 40 * s);
/** `--node-monitor-period`: how long after the grace period the controller may notice. Unverified. */
export const NODE_MONITOR_PERIOD = 5 * s;
/**
 * A kubelet reports NotReady once the container runtime has not responded for this long: `maxWaitForContainerRuntime` of 30 s (kubernetes
 * `pkg/kubelet/kubelet.go`), plus the 5 s between checks.
 */
export const RUNTIME_DOWN_THRESHOLD = 35 * s;
/** kubelet `nodeStatusUpdateFrequency`: a recovered node reports Ready within this time (kubelet configuration types). */
export const NODE_STATUS_UPDATE_PERIOD = 10 * s;
/** `tolerationSeconds` that the DefaultTolerationSeconds admission plugin gives for not-ready and unreachable. */
export const DEFAULT_TOLERATION = 300 * s;

/**
 * kube-controller-manager exits if it cannot renew its lease for this long (`--leader-elect-renew-deadline`, kubernetes
 * `component-base/config`).
 */
export const LEADER_RENEW_DEADLINE = 10 * s;

/**
 * `--leader-elect-lease-duration` and `--leader-elect-retry-period` of kube-controller-manager and kube-scheduler (kubernetes
 * `component-base/config`). Retries are jittered, so a takeover may take a few seconds longer.
 */
export const LEADER_LEASE_DURATION = 15 * s;
export const LEADER_RETRY_PERIOD = 2 * s;

/** How long an endpoint change takes to reach kube-proxy: the EndpointSlice controller plus `minSyncPeriod` of 1 s. An estimate. */
export const ENDPOINTS_LAG = 1 * s;
/** How long after its Ready timestamp a new pod may first get requests: 1 s for rounding, plus the time for kube-proxy to update. */
export const POD_HANDOVER_MARGIN = 1 * s + ENDPOINTS_LAG;
/** CoreDNS's `health { lameduck 5s }` of kubeadm's default Corefile (kubernetes 1.17 and later). */
export const COREDNS_LAMEDUCK = 5 * s;
/** From a pod's creation until it is Ready. An estimate. */
export const POD_START_TIME: Range = { least: 3 * s, likely: 15 * s, most: 60 * s };

/**
 * The longest that a pod takes to terminate. A grace period of a day or more means "until done": RabbitMQ's operator sets a week to let
 * queues synchronize (rabbitmq/cluster-operator `api/v1beta1/rabbitmqcluster_types.go`). The cap of one hour is our own.
 */
export const maxTerminationTime = (grace: number): number => (grace >= 86_400 * s ? 3600 * s : grace);

export const POD_GRACE_PERIOD = DEFAULT_GRACE_SECONDS * s;
/**
 * From SIGTERM until the pod is gone: between almost at once and the whole grace period. The likely value is that of a program that exits
 * at once, as measured with real kubelets (docs/development/lab.md).
 */
export const estimateTermination = (grace: number): Range => ({
  least: Math.min(grace, 1 * s),
  likely: Math.min(grace, 2 * s),
  most: grace,
});
/** kubectl drain retries a refused eviction after this time (kubectl `pkg/cmd/drain`, EvictErrorRetryDelay). */
export const EVICTION_RETRY_DELAY = 5 * s;

/**
 * From a node becoming Ready until its etcd member counts toward quorum. An estimate: usually it has rejoined by then, and
 * cluster-etcd-operator#1663 reports cases in which it has not.
 */
export const ETCD_REJOIN_TIME: Range = { least: 0, likely: 0, most: 60 * s };

/**
 * From a node becoming Ready until its kube-apiserver serves. An estimate: a static pod starts within seconds, but kubeadm's startup probe
 * allows minutes.
 */
export const APISERVER_START_TIME: Range = { least: 0, likely: 10 * s, most: 60 * s };

/**
 * How long an upgrade takes an API server or etcd member down. kubeadm says that it "might take a minute or longer" and gives up after 5
 * min (kubernetes `cmd/kubeadm/app/phases/upgrade/staticpods.go`). The minimum and the likely value are estimates.
 */
export const STATIC_POD_UPGRADE_DOWNTIME: Range = { least: 5 * s, likely: 20 * s, most: 60 * s };

/**
 * From an edit of a static Pod's manifest until the old process fails its health check. The longest is the kubelet's `fileCheckFrequency`,
 * and it usually notices the edit at once (docs/development/lab.md).
 */
export const MANIFEST_NOTICE_TIME: Range = { least: 0, likely: 0, most: 20 * s };

/** From then until the new kube-apiserver is ready. The old one can use its whole grace period. Measured with `npm run lab -- restarts`. */
export const APISERVER_REPLACEMENT_TIME: Range = { least: 5 * s, likely: 55 * s, most: 80 * s };

/**
 * From a reboot command until the host and its servers stop answering. The command returns once its job is queued (systemctl(1), `reboot`).
 * An estimate: the longest is the likely duration of a `shutdown` step.
 */
export const REBOOT_NOTICE_TIME: Range = { least: 0, likely: 5 * s, most: 30 * s };

/** etcd's `--election-timeout`. Followers start an election after one to two timeouts, at random (etcd tuning guide). */
export const ETCD_ELECTION_TIMEOUT = 1 * s;

/** The node count from which reconnect storms are reported. They were seen with 1,000 nodes (kubernetes#97991) and 5,000 (#65954). */
export const LARGE_CLUSTER_NODES = 1000;
/**
 * From an API server's start until its watch caches are initialized: "tens of seconds or even above a minute" with much data (KEP-4568).
 */
export const WATCH_CACHE_WARMUP = min;

/** A client reconnects at once after a FIN or RST. Inferred from client-go's backoff, which starts below a second. */
export const RECONNECT_DELAY = 1 * s;
/** The dial timeout of the kubelet and client-go (`client-go/transport/cache.go`). A hanging connect is retried after it. */
export const DIAL_TIMEOUT = 30 * s;

/**
 * From the failure of an active load balancer instance until its standby responds. An estimate: F5's network failover waits 3 s, and VRRP
 * three advertisements of 1 s plus the skew.
 */
export const STANDBY_TAKEOVER: Range = { least: 1 * s, likely: 3 * s, most: 10 * s };
/**
 * From a load balancer process stopping until VRRP moves its address: `interval` times `fall` of the tracking script. That is 1 s by
 * default (keepalived.conf(5)) and 30 s in kubeadm's sample (kubernetes/kubeadm `docs/ha-considerations.md`). The likely value is an
 * estimate.
 */
export const TRACK_SCRIPT_FAILOVER: Range = { least: 1 * s, likely: 3 * s, most: 30 * s };

/** client-go's TLSHandshakeTimeout (`client-go/transport/cache.go`). */
export const TLS_HANDSHAKE_TIMEOUT = 10 * s;

/** Up to this long an impact is reported as info only (the project's own threshold). */
export const BRIEF_IMPACT_THRESHOLD = 5 * s;

/** A drain that a PodDisruptionBudget blocks for up to this long is reported as info only (the project's own threshold). */
export const BRIEF_BUDGET_WAIT = 5 * min;

/** Linux `nf_conntrack_udp_timeout`, for a UDP flow without a reply (kernel `nf_conntrack-sysctl`). */
export const UDP_TIMEOUT = 30 * s;
/** Linux `nf_conntrack_udp_timeout_stream`, for a flow with replies. The value before Linux 5.0 is unverified. */
export const UDP_STREAM_TIMEOUT = 120 * s;
export const UDP_STREAM_TIMEOUT_LINUX_4 = 180 * s;
/** The IPVS timeout of an idle UDP flow (ipvsadm(8) `--set`). kube-proxy's `--ipvs-udp-timeout` of 0 leaves it unchanged. */
export const IPVS_UDP_TIMEOUT = 300 * s;

/**
 * From a kubelet's start until it probes an existing pod: a random part of `periodSeconds`, 10 s by default (kubernetes
 * `pkg/kubelet/prober/worker.go`).
 */
export const READINESS_REPROBE: Range = { least: 0, likely: 5 * s, most: 10 * s };

/** From the end of a network cut until a NotReady node is Ready and untainted. Measured with 1.34 (`test/lab/traffic/cut`). */
export const NODE_READY_AFTER_CUT: Range = { least: 0, likely: 20 * s, most: 50 * s };

/**
 * The same for its pods, whose state the kubelet first has to list again. The likely time is measured. The longest is one status update
 * after a back-off of 60 s (client-go `tools/cache/reflector.go`).
 */
export const PODS_READY_AFTER_CUT: Range = { least: 0, likely: 25 * s, most: 70 * s };

/**
 * How much shorter than the controller's longest delay a cut can be, and still be noticed. The last heartbeat precedes the cut, the next
 * one follows its end, and the controller may look at once.
 */
export const CUT_SILENCE_MARGIN = 2 * NODE_STATUS_UPDATE_PERIOD + NODE_MONITOR_PERIOD;

/**
 * How soon the kubelet may kill an API server that has no etcd: at the eighth failure of a probe with a period of 10 s (kubernetes
 * `cmd/kubeadm/app/util/staticpod`, LivenessProbe).
 */
export const APISERVER_LIVENESS_TIME = 70 * s;

/** How long that probe may go on failing after a network cut. An estimate: in the lab, a cut of 60 s has restarted an API server. */
export const ETCD_CONTACT_AFTER_CUT = 15 * s;

/**
 * From the end of a longer cut until that API server serves. The likely time is measured, and the longest is the kubelet's back-off
 * (https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy).
 */
export const APISERVER_AFTER_CUT: Range = { least: 0, likely: 25 * s, most: 5 * min };

/** How long a person takes to run a command that returns at once (`kubectl get nodes`) and read its output. An estimate. */
export const QUICK_COMMAND_DURATION: Range = { least: 1 * s, likely: 5 * s, most: 5 * min };

/** The duration of each action if the plan gives none. These estimates are wide on purpose: the verdict covers the whole range. */
export const DEFAULT_ACTION_DURATIONS: Readonly<Record<Action, Range>> = {
  reboot: ASSUMED_REBOOT_DURATION,
  shutdown: { least: 10 * s, likely: 30 * s, most: 2 * min },
  // A plan must give the duration of a network cut.
  disconnect: { least: 0, likely: 0, most: 0 },
  start: { least: 1 * min, likely: 3 * min, most: 10 * min },
  replace: { least: 5 * min, likely: 15 * min, most: 40 * min },
  add: { least: 3 * min, likely: 10 * min, most: 30 * min },
  remove: { least: 10 * s, likely: 30 * s, most: 2 * min },
  cordon: { least: 0, likely: 1 * s, most: 5 * s },
  uncordon: { least: 0, likely: 1 * s, most: 5 * s },
  drain: { least: 30 * s, likely: 2 * min, most: 10 * min },
  label: { least: 0, likely: 1 * s, most: 5 * s },
  taint: { least: 0, likely: 1 * s, most: 5 * s },
  evict: { least: 5 * s, likely: 20 * s, most: 90 * s },
  delete: { least: 5 * s, likely: 20 * s, most: 90 * s },
  restart: { least: 5 * s, likely: 15 * s, most: 60 * s },
  upgrade: { least: 2 * min, likely: 5 * min, most: 20 * min },
  scale: { least: 5 * s, likely: 30 * s, most: 2 * min },
  rollout: { least: 30 * s, likely: 1 * min, most: 5 * min },
  surge: { least: 30 * s, likely: 1 * min, most: 5 * min },
  apply: { least: 1 * s, likely: 5 * s, most: 30 * s },
  configure: { least: 0, likely: 10 * s, most: 60 * s },
  'lb-member': { least: 0, likely: 10 * s, most: 60 * s },
  'lb-config': { least: 0, likely: 10 * s, most: 60 * s },
  'lb-connections': { least: 0, likely: 10 * s, most: 60 * s },
  failover: { least: 1 * s, likely: 5 * s, most: 30 * s },
  'etcd-member': { least: 10 * s, likely: 1 * min, most: 5 * min },
  backup: { least: 10 * s, likely: 1 * min, most: 10 * min },
  restore: { least: 1 * min, likely: 10 * min, most: 60 * min },
  defrag: { least: 5 * s, likely: 30 * s, most: 5 * min },
  wait: { least: 0, likely: 0, most: 0 },
  gate: { least: 0, likely: 0, most: 0 },
  run: { least: 1 * s, likely: 5 * min, most: 60 * min },
};

/** When the kernel of a rebooting host responds again if the step gives no `downtime`. An estimate relative to the reboot's duration. */
export const estimateRebootDowntime = (duration: number): Range => ({
  least: Math.min(20 * s, Math.round(duration / 4)),
  likely: Math.round(duration / 2),
  most: duration,
});
