/** The alerts of Prometheus or Alertmanager as differences from the time of the earlier snapshot. */
import { type Json, isRecord, listAt, recordOf, recordsOf, stringOf, textAt, valueAt } from '../../model/values.js';
import { maskedMessage } from '../../input/read/kubectl/allow-lists/messages.js';
import { timeOf } from '../../input/read/kubectl/pod-start.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import type { Difference } from './recovery/difference.js';

export interface Alert {
  readonly labels: Json;
  readonly state: 'firing' | 'pending' | 'silenced';
  /** It was already firing at the earlier time. */
  readonly isOld: boolean;
}

const labelsText = (labels: Json): string =>
  Object.entries(labels)
    .filter(([key]) => !['__name__', 'alertname', 'alertstate'].includes(key))
    .map(([key, value]) => `${key}=${String(value)}`)
    .sort()
    .join(', ');
const identityOf = (labels: Json): string => `${stringOf(labels.alertname)} ${labelsText(labels)}`;

/** The series in the answer to an instant query. Undefined for any other answer. */
export function seriesOf(answer: unknown): Json[] | undefined {
  const isVector = textAt(answer, 'status') === 'success' && textAt(answer, 'data.resultType') === 'vector';
  return isVector ? recordsOf(valueAt(answer, 'data.result')).map(({ metric }) => recordOf(metric)) : undefined;
}

/**
 * Why the answer to a query may lack series, masked. Thanos answers with status 200 and `warnings` if a store fails or none matches
 * (thanos-io/thanos `docs/components/query.md`, "Partial Response"). A cluster of VictoriaMetrics sets `isPartial`
 * (https://docs.victoriametrics.com/cluster-victoriametrics/).
 */
export function gapIn(answer: unknown): string | undefined {
  const [warning] = ['warnings', 'data.warnings'].flatMap((path) => listAt(answer, path));
  if (warning !== undefined) return maskedMessage(stringOf(warning)) || 'it has a warning';
  return valueAt(answer, 'isPartial') === true ? 'it is marked as partial' : undefined;
}

/** From the series `ALERTS` at two times. kured reads the same series (kubereboot/kured, `ActiveAlerts`). */
export function prometheusAlerts(current: readonly Json[], earlier: readonly Json[]): Alert[] {
  const old = new Set(earlier.filter(({ alertstate }) => alertstate === 'firing').map(identityOf));
  return current.map((labels) => ({
    labels,
    state: labels.alertstate === 'pending' ? 'pending' : 'firing',
    isOld: old.has(identityOf(labels)),
  }));
}

/** From `gettableAlerts` (prometheus/alertmanager `api/v2/openapi.yaml`). Undefined for any other answer. */
export function alertmanagerAlerts(answer: unknown, since: number | undefined): Alert[] | undefined {
  if (!Array.isArray(answer) || !answer.every((alert) => isRecord(valueAt(alert, 'labels')))) return undefined;
  return recordsOf(answer).map(({ labels, status, startsAt }) => ({
    labels: recordOf(labels),
    state: textAt(status, 'state') === 'suppressed' ? 'silenced' : 'firing',
    isOld: since !== undefined && timeOf(startsAt) <= since,
  }));
}

const PREDICATES = { firing: 'is firing', pending: 'is pending', silenced: 'is silenced or inhibited' };

export const alertDifferences = (alerts: readonly Alert[]): Difference[] =>
  alerts
    .map(({ labels, state, isOld }): Difference => {
      const object = `alert ${stringOf(labels.alertname)}`;
      const aspect = withoutSecrets(labelsText(labels));
      // Such as Watchdog, which always fires (prometheus-operator/kube-prometheus, the rule group `general.rules`).
      const isFault = state === 'firing' && labels.severity !== 'none';
      const message = `${object} ${PREDICATES[state]}${aspect && ` (${aspect})`}`;
      return { check: 'alert', object, aspect, message, outcome: isOld ? 'there-before' : isFault ? 'blocks' : 'listed' };
    })
    .sort((a, b) => Number(a.message > b.message) - Number(a.message < b.message));
