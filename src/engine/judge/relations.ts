/**
 * To add a relation: a list that the input does not give is one row of unknowns, and an empty list is no row. Rows are built for each phase
 * between steps that change facts (phases.ts), and `world.whole` shows the other phases. A rule about what a step does to nodes binds
 * `reachedNode`, `reachedComponent` or `reachedWorkload`, and joins on `step == planStep`.
 */
import { manifestApi } from './manifests/api.js';
import { manifestBudget } from './manifests/budget.js';
import { manifestDns } from './manifests/dns.js';
import { manifestService } from './manifests/service.js';
import { manifestWebhook } from './manifests/webhook.js';
import { manifestWorkload } from './manifests/workload.js';
import type { Relation } from './relation.js';
import { apiUse } from './relations/api-use.js';
import { balancer } from './relations/balancer.js';
import { bootRisk } from './relations/boot-risk.js';
import { budget } from './relations/budget.js';
import { certificate } from './relations/certificate.js';
import { client } from './relations/client.js';
import { cluster } from './relations/cluster.js';
import { abandonedData } from './relations/abandoned-data.js';
import { data } from './relations/data.js';
import { dependency } from './relations/dependency.js';
import { departure } from './relations/departure.js';
import { crowd } from './relations/crowd.js';
import { dnsLoss } from './relations/dns-loss.js';
import { component } from './relations/component.js';
import { dnsPod } from './relations/dns-pod.js';
import { dns } from './relations/dns.js';
import { drain } from './relations/drain.js';
import { controller } from './relations/controller.js';
import { emptiedBalancer } from './relations/emptied-balancer.js';
import { erasedData } from './relations/erased-data.js';
import { etcd } from './relations/etcd.js';
import { earlyEnd } from './relations/early-end.js';
import { failedCall } from './relations/failed-call.js';
import { gate } from './relations/gate.js';
import { halt } from './relations/halt.js';
import { healthCheck } from './relations/health-check.js';
import { host } from './relations/host.js';
import { kubeletStart } from './relations/kubelet-start.js';
import { kubeletUpgrade } from './relations/kubelet-upgrade.js';
import { misfit } from './relations/misfit.js';
import { newTaint } from './relations/new-taint.js';
import { node } from './relations/node.js';
import { outage } from './relations/outage.js';
import { plan } from './relations/plan.js';
import { lostLabel } from './relations/lost-label.js';
import { podHarm } from './relations/pod-harm.js';
import { recreation } from './relations/recreation.js';
import { replacedFlag } from './relations/replaced-flag.js';
import { restore } from './relations/restore.js';
import { poolWorkload } from './relations/pool-workload.js';
import { roll } from './relations/roll.js';
import { reachedComponent } from './relations/reached-component.js';
import { reachedNode } from './relations/reached-node.js';
import { reachedWorkload } from './relations/reached-workload.js';
import { refusedPod } from './relations/refused-pod.js';
import { removal } from './relations/removal.js';
import { selection } from './relations/selection.js';
import { rewrite } from './relations/rewrite.js';
import { service } from './relations/service.js';
import { skew } from './relations/skew.js';
import { staleReference } from './relations/stale-reference.js';
import { step } from './relations/step.js';
import { stop } from './relations/stop.js';
import { bundledHazard } from './relations/bundled-hazard.js';
import { retiredAddon } from './relations/retired-addon.js';
import { unlistedControllers } from './relations/unlisted-controllers.js';
import { upgrade } from './relations/upgrade.js';
import { webhook } from './relations/webhook.js';
import { workload } from './relations/workload.js';
import { leftover } from './relations/leftover.js';
import { zone } from './relations/zone.js';
import { operatorBudget } from './relations/operator-budget.js';
import { addonVersion } from './relations/addon-version.js';
import { upgradeWebhook } from './relations/upgrade-webhook.js';
import { platformChange } from './relations/platform-change.js';
import { publishedChange } from './relations/published-change.js';
import { unmanagedPods } from './relations/unmanaged-pods.js';

/** The relations over manifests. A rule that binds only these needs no plan. */
const MANIFEST_RELATIONS: readonly Relation[] = [
  manifestApi,
  manifestBudget,
  manifestDns,
  manifestService,
  manifestWebhook,
  manifestWorkload,
];

/** Every relation that rules may bind, one file each below `relations/`. */
export const RELATIONS: readonly Relation[] = [
  cluster,
  newTaint,
  node,
  component,
  client,
  etcd,
  balancer,
  dns,
  dnsPod,
  crowd,
  dnsLoss,
  service,
  workload,
  data,
  abandonedData,
  erasedData,
  emptiedBalancer,
  controller,
  selection,
  budget,
  operatorBudget,
  webhook,
  dependency,
  staleReference,
  recreation,
  lostLabel,
  apiUse,
  certificate,
  healthCheck,
  plan,
  step,
  leftover,
  stop,
  departure,
  host,
  bootRisk,
  roll,
  poolWorkload,
  zone,
  drain,
  unmanagedPods,
  podHarm,
  upgrade,
  addonVersion,
  retiredAddon,
  bundledHazard,
  unlistedControllers,
  upgradeWebhook,
  platformChange,
  publishedChange,
  reachedNode,
  reachedComponent,
  reachedWorkload,
  refusedPod,
  kubeletStart,
  kubeletUpgrade,
  misfit,
  removal,
  skew,
  restore,
  replacedFlag,
  rewrite,
  gate,
  halt,
  failedCall,
  earlyEnd,
  outage,
  ...MANIFEST_RELATIONS,
];
