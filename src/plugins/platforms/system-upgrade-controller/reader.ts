import { requirementsOf } from '../../../kubernetes/selector.js';
import type { UpgradePlan } from '../../../input/read/fragment.js';
import { child, type Cursor, flag, integer, originOf, text, texts } from '../../../model/cursor.js';
import type { Draft } from '../../../input/read/kubectl/draft.js';
import type { KubeObject } from '../../../input/read/kubectl/objects.js';
import { selectorOf } from '../../../input/read/kubectl/selector.js';
import type { ReaderPart } from '../../../input/read/subject-parts.js';
import { drainLimit, UPGRADE_PLAN_FIELDS, type UpgradeJobs, upgradeJobsOf } from './job-settings.js';
import { withoutUrlCredentials } from '../../../input/read/kubectl/allow-lists/flags.js';
import type { Kind } from '../../../input/read/kubectl/kind.js';
import { whole } from '../../../kubernetes/kept-fields.js';
import { PLAN_GROUP } from './platform.js';

/**
 * Images that install k3s or RKE2 on a host (k3s-io/k3s-upgrade, rancher/rke2-upgrade). Their tag is the version, with a dash for the plus.
 */
const IMAGE = /(?:^|\/)(k3s|rke2)-upgrade(?::([\w.-]+))?(?:@|$)/;

/** Reads a Plan of system-upgrade-controller (`pkg/apis/upgrade.cattle.io/v1/types.go`), unless it runs another image. */
function readUpgradePlan({ cursor }: KubeObject, draft: Draft): void {
  const metadata = child(cursor, 'metadata');
  const name = text(metadata, 'name');
  const spec = child(cursor, 'spec');
  const upgrade = child(spec, 'upgrade');
  const [, distribution, tag] = IMAGE.exec(text(upgrade, 'image') ?? '') ?? [];
  if (!spec || name === undefined || distribution === undefined) return;
  const version = tag ?? text(spec, 'version');
  const prepare = child(spec, 'prepare');
  const [verb, after] = texts(prepare, 'args');
  const drain = child(spec, 'drain');
  const nodes = child(spec, 'nodeSelector');
  const plan: UpgradePlan & UpgradeJobs = {
    ...upgradeJobsOf(spec),
    name,
    distribution,
    ...(version !== undefined && { version: version.replace(/-(?=k3s|rke2)/, '+') }),
    concurrency: Math.max(1, integer(spec, 'concurrency') ?? 1),
    cordon: flag(spec, 'cordon') === true,
    ...(drain && { drain: drainFlags(drain, drainLimit(spec, drain)) }),
    selector: nodes ? selectorOf(nodes) : {},
    ...(verb === 'prepare' && after !== undefined && { after }),
    at: originOf(cursor, { version: version === undefined ? 'spec/channel' : tag === undefined ? 'spec/version' : 'spec/upgrade/image' }),
  };
  draft.upgradePlans.push(plan);
}

/** A label selector in the syntax of `--pod-selector`. */
const selectorText = (selector: Cursor): string =>
  requirementsOf(selectorOf(selector))
    .map(({ key, operator, values = [] }) =>
      operator.endsWith('In') ? `${key} ${operator.toLowerCase()} (${values.join()})` : `${operator === 'DoesNotExist' ? '!' : ''}${key}`,
    )
    .join();

/** The flags of the Job's kubectl drain (rancher/system-upgrade-controller v0.20.1, `pkg/upgrade/job/job.go`). */
function drainFlags(drain: Cursor, timeout: string | undefined): Readonly<Record<string, unknown>> {
  const grace = integer(drain, 'gracePeriod');
  const pods = child(drain, 'podSelector');
  const podSelector = pods && selectorText(pods);
  const skipped = integer(drain, 'skipWaitForDeleteTimeout') ?? 0;
  return {
    ignoreDaemonsets: flag(drain, 'ignoreDaemonSets') !== false,
    deleteEmptydirData: flag(drain, 'deleteEmptydirData') !== false && flag(drain, 'deleteLocalData') !== false,
    force: flag(drain, 'force') === true,
    ...(flag(drain, 'disableEviction') === true && { disableEviction: true }),
    ...(grace !== undefined && { gracePeriod: grace }),
    ...(skipped > 0 && { skipWaitForDeleteTimeout: skipped }),
    ...(podSelector && { podSelector }),
    ...(timeout !== undefined && { timeout }),
  };
}

const UPGRADE_PLANS: Kind = {
  group: PLAN_GROUP,
  kind: 'Plan',
  plural: 'plans',
  fields: {
    spec: {
      ...whole('version concurrency cordon drain nodeSelector tolerations jobActiveDeadlineSecs postCompleteDelay window'),
      channel: withoutUrlCredentials,
      upgrade: whole('image'),
      // `prepare NAME` waits for another Plan.
      prepare: { args: (args) => (Array.isArray(args) && args[0] === 'prepare' ? args.slice(0, 2) : undefined) },
    },
  },
  declaredFields: UPGRADE_PLAN_FIELDS,
  optional: true,
  read: readUpgradePlan,
};

export const reader: ReaderPart = { kinds: [UPGRADE_PLANS] };
