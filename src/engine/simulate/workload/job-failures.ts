/** Jobs that fail because the plan stops their pods. A running Job is assumed not to finish first, unless a step waits for it. */
import { exceededLimit, failureActionOf, type Job, reachedRestartLimit } from '../../../kubernetes/job-failure.js';
import { increment } from '../../../kubernetes/scheduler/pod-counts.js';
import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { LossContext, PodLoss } from './losses.js';
import { originalPodName } from './pod-names.js';
import type { Workload } from '../../../model/inventory.js';
import type { PodSet } from './pod-set.js';

/** A process that SIGTERM or SIGKILL ends exits with 128 plus the number of the signal. */
const [TERMINATED, KILLED] = [143, 137];

export function trackJob(context: LossContext, set: PodSet, workload: Workload, job: Job): (loss: PodLoss) => boolean {
  const { choices, ledger, objects, assume } = context;
  const { key, label, namespace = 'default', name } = set.facts;
  const place = placeOf(workload, 'job');
  const causes: Cause[] = [];
  const failuresByPod = new Map<string, number>();
  let [failures, restarts] = [0, 0];

  function actionOn(isDisruption: boolean): ReturnType<typeof failureActionOf> {
    const [terminated, killed] = [TERMINATED, KILLED].map((exitCode) => failureActionOf(job, { isDisruption, exitCode }));
    if (terminated === killed) return terminated!;
    const [options, what] = [[`${TERMINATED}`, `${KILLED}`], `the exit code of the stopped pods of Job ${label}`];
    return choices.fact({ key: `exit code of ${key}`, options, what, place }) === 0 ? terminated! : killed!;
  }

  /** Why the Job fails, as a predicate. */
  function verdictOn({ pod, isDeleted, isDisruption }: PodLoss): string | undefined {
    if (!isDeleted && job.restartPolicy === 'OnFailure') {
      const limit = reachedRestartLimit(job, ++restarts);
      return limit && `restarts, which reaches ${limit}`;
    }
    const action = actionOn(isDisruption);
    if (action === 'Ignore') return undefined;
    if (action !== 'Count') return `stops, which matches a ${action} rule of its podFailurePolicy`;
    const limit = exceededLimit(job, ++failures, increment(failuresByPod, originalPodName(pod), 1));
    return limit && `counts as failed, which exceeds ${limit}`;
  }

  return (loss) => {
    const { pod, cause } = loss;
    if (objects.isJobOver(namespace, name) || /^(?:Succeeded|Failed)$/.test(pod.inventoryEntry?.phase ?? '')) return false;
    if (job.backoffLimit === undefined && job.backoffLimitPerIndex === undefined)
      assume({ fact: `the backoffLimit of Job ${label}`, assumed: 'the default, 6', why: 'the input has only its pods', place });
    causes.push(cause);
    const verdict = verdictOn(loss);
    if (verdict === undefined) return false;
    // The next run of a CronJob makes up for this one, which may also have ended since the snapshot.
    const isRepeated = job.cronJob !== undefined;
    const event = `Job ${label} ${isRepeated ? 'may fail' : 'fails'} permanently: its pod ${originalPodName(pod)} ${verdict}`;
    causes.push({ at: cause.at, event, label: 'the Job is not retried', place });
    ledger.state('irreversible-loss', `job ${key}`, { class: { loss: 'job' }, target: label, exposure: isRepeated, causes });
    return true;
  };
}
