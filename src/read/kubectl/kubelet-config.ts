import { isRecord } from '../../model/values.js';
import type { Node } from '../../model/inventory.js';
import { MAX_DURATION, milliseconds } from '../../model/duration.js';
import { type Cursor, child, children, flag, integer, pointerOf, text, word, reportInvalidValue } from './cursor.js';
import type { Draft } from './draft.js';
import type { KubeObject } from './objects.js';

type Kubelet = NonNullable<Node['kubelet']>;

/**
 * A KubeletConfiguration (https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/). It names no node, so the join applies
 * it to all and notes that.
 */
export function readKubeletConfiguration(object: KubeObject, draft: Draft): void {
  pushKubelet(object.cursor, draft);
}

/** Whether a document is the response of a kubelet's `/configz` endpoint. */
export const isConfigz = (document: Record<string, unknown>): boolean =>
  Object.keys(document).length === 1 && isRecord(document.kubeletconfig);

/** Reads the running configuration of one kubelet. It does not name its node. */
export function readConfigz(cursor: Cursor, draft: Draft): void {
  pushKubelet(child(cursor, 'kubeletconfig')!, draft);
}

/** Records the kubelet settings that the model uses, if any is set. */
export function pushKubelet(cursor: Cursor, draft: Draft): void {
  const value = kubeletOf(cursor);
  if (Object.keys(value).length > 0) draft.once.kubelet.push({ value, place: { file: cursor.base.file, pointer: pointerOf(cursor) } });
}

/** The settings of a KubeletConfiguration that the model uses. */
export function kubeletOf(cursor: Cursor): Kubelet {
  const rotate = flag(cursor, 'rotateCertificates');
  const swap = flag(cursor, 'failSwapOn');
  const cgroup = flag(cursor, 'failCgroupV1');
  const driver = word(cursor, 'cgroupDriver', ['cgroupfs', 'systemd']);
  const grace = gracePeriodByPriority(cursor) ?? duration(cursor, 'shutdownGracePeriod');
  const critical = duration(cursor, 'shutdownGracePeriodCriticalPods');
  const update = setDuration(cursor, 'nodeStatusUpdateFrequency');
  const report = setDuration(cursor, 'nodeStatusReportFrequency');
  const lease = integer(cursor, 'nodeLeaseDurationSeconds');
  const gates = featureGates(cursor);
  return {
    ...(rotate !== undefined && { rotateCertificates: rotate }),
    ...(swap !== undefined && { failSwapOn: swap }),
    ...(cgroup !== undefined && { failCgroupV1: cgroup }),
    ...(driver && { cgroupDriver: driver }),
    ...(grace !== undefined && { shutdownGracePeriod: grace }),
    ...(critical !== undefined && { shutdownGracePeriodCriticalPods: critical }),
    ...(update !== undefined && { nodeStatusUpdateFrequency: update }),
    ...(report !== undefined && { nodeStatusReportFrequency: report }),
    ...(lease && { nodeLeaseDurationSeconds: lease }),
    ...(gates && { featureGates: gates }),
  };
}

/** The kubelet delays a shutdown by the sum of the periods of all priorities (kubernetes `pkg/kubelet/nodeshutdown`, periodRequested). */
function gracePeriodByPriority(cursor: Cursor): string | undefined {
  const periods = children(cursor, 'shutdownGracePeriodByPodPriority');
  const seconds = periods.reduce((sum, period) => sum + (integer(period, 'shutdownGracePeriodSeconds') ?? 0), 0);
  return seconds > 0 ? `${seconds}s` : undefined;
}

/** A duration as Go prints it (`1h0m0s`). A bare number would mean nanoseconds, so it is reported. */
export function duration(cursor: Cursor, key: string): string | undefined {
  const value = cursor.value[key];
  if (value === 0) return '0s';
  const said = text(cursor, key);
  return said === undefined || (milliseconds(said) ?? Infinity) <= MAX_DURATION
    ? said
    : reportInvalidValue(cursor, key, said, 'a duration such as 30s');
}

/** A duration where zero means the default, which is how kubeadm writes unset fields. */
export function setDuration(cursor: Cursor, key: string): string | undefined {
  const said = duration(cursor, key);
  return said === undefined || milliseconds(said) === 0 ? undefined : said;
}

export function featureGates(cursor: Cursor): Record<string, boolean> | undefined {
  const gates = child(cursor, 'featureGates');
  if (!gates) return undefined;
  const entries = Object.keys(gates.value).flatMap((name): [string, boolean][] => {
    const value = flag(gates, name);
    return value === undefined ? [] : [[name, value]];
  });
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}
