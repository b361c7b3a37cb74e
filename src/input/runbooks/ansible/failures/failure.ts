/** The course of a host after one of its steps has failed. It is followed beside the ordinary course, in which all steps succeed. */
import { canTimeOut } from '../../failures.js';
import { gatesOf, isClusterGate, namedNodes } from '../../groups.js';
import { restoresService } from '../../rollbacks.js';
import type { Consequence, FailureSite, RunbookStep } from '../../runbook.js';
import { changesPlan, isSignificant, needsDrain } from '../../shell/failures/comparison.js';
import type { Batch } from '../state.js';
import type { Task } from '../task.js';

/** What has become of the later steps of the host. `handler-acts`: tasks that run only after the failure change something. */
type Finding = 'acts' | 'acts-on-node' | 'disrupts-node' | 'omits' | 'omits-others' | 'handler-acts' | 'restores' | 'unknown';

export interface Failure extends FailureSite {
  readonly step: RunbookStep;
  readonly task: Task;
  /** The unknown conditions under which its task runs. */
  readonly assumptions: readonly string[];
  /** Whether the result of its task is marked as failed, even if that is ignored. */
  readonly failsTask: boolean;
  readonly retries: Pick<Consequence, 'isRetried' | 'seconds' | 'hasUnknownLength'>;
  findings: Set<Finding>;
  /** Those of the handlers that run only if the host is rescued. */
  readonly postponed: Set<Finding>;
  /** The topics that only the ordinary course has notified. */
  readonly missedTopics: Set<string>;
  /** The variables that have another value because of the failure. */
  readonly variables: Map<string, unknown>;
  /** The batch in which the host has failed or ended. */
  batch: Batch;
  /** `failing`: it fails once the loop of the task, or the `always` of a block, has ended. */
  host: 'active' | 'failing' | 'failed' | 'ended' | 'play-ended';
  /** Why a failure of the host ends the playbook, if it does: no host of the batch is left, or the play has a limit. */
  fatalBy: 'last-host' | 'limit' | undefined;
  /** `any_errors_fatal` applies. ansible-core 2.20 then ends the play even after `always` or forced handlers, where 2.14 goes on. */
  readonly isFatalInNewReleases: boolean;
  /** The host has failed for good only after the others had run steps that it left out. */
  isLate?: boolean;
  /** The number of tasks that have changed something so far, on any host. */
  readonly position: number;
}

export const isRunning = ({ host }: Failure): boolean => host === 'active' || host === 'failing';

/** Notes a later step, and whether it still runs. */
export function noteStep({ step: failed, findings }: Failure, step: RunbookStep, runs: boolean): void {
  if (!isSignificant(step)) return;
  const own = namedNodes(failed.document);
  const isOnNode = namedNodes(step.document).some((node) => own.includes(node));
  if (!runs) findings.add('omits');
  if (runs && (isOnNode || own.length === 0) && restoresService(step.document)) findings.add('restores');
  if (!changesPlan(step)) return;
  if (runs) findings.add('acts');
  if (runs && isOnNode) findings.add('acts-on-node');
  if (runs && isOnNode && needsDrain(step)) findings.add('disrupts-node');
  if (!runs && !isOnNode) findings.add('omits-others');
}

/** A check of the whole cluster fails on every host that runs it. */
const failsWholeBatch = ({ step, task, batch }: Failure): boolean =>
  canTimeOut(step) &&
  gatesOf(step.document).every(isClusterGate) &&
  batch.tasks.some(({ at, byHost }) => at === task.at && byHost.size === batch.hosts.length);

function kindOf(failure: Failure): Consequence['kind'] {
  const { step, findings, host, fatalBy, isLate, batch, position } = failure;
  const { changes, lastChanged } = batch.run.failures;
  const isGate = canTimeOut(step);
  // Whatever else is left out, the drain no longer protects the step that it is meant for.
  if (step.document.action === 'drain' && findings.has('disrupts-node') && !findings.has('unknown') && !findings.has('handler-acts'))
    return 'continue';
  if (findings.has('unknown') || (findings.has('handler-acts') && !(isGate && host === 'failed'))) return 'unknown';
  if (host === 'play-ended') return findings.has('acts') || lastChanged?.playHosts !== batch.playHosts ? 'unknown' : 'stop';
  if (host === 'failed' && fatalBy === 'limit' && isLate && !findings.has('acts')) return 'finish-batch';
  if (host === 'failed' && (fatalBy || failsWholeBatch(failure))) return findings.has('acts') ? 'unknown' : 'stop';
  if (host === 'failed' && isGate && position === changes && !findings.has('acts')) return 'stop';
  if (!findings.has('omits') && (host === 'active' || findings.has('acts') || namedNodes(step.document).length === 0)) return 'continue';
  return findings.has('acts-on-node') || findings.has('omits-others') ? 'unknown' : 'skip-node';
}

/** Call it once the playbook has ended. */
export function concludeFailure(failure: Failure): void {
  const { batch, retries, findings, host } = failure;
  const kind = kindOf(failure);
  const isAtEnd = kind === 'stop' && batch.hosts.length === 1 && batch.run.failures.lastChanged === batch;
  // A host that leaves nothing out is not followed to its end.
  const sparesNodes = !findings.has('disrupts-node') && (host !== 'active' || findings.has('omits'));
  const mayStop = host === 'failed' && failure.isFatalInNewReleases;
  failure.consequence = { ...retries, kind, mayStop, isAtEnd, sparesNodes, cleansUp: findings.has('restores') };
}
