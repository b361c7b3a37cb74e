import { nextTopic, questionOf, withMaintenance, withoutAnswers, withRows } from './cluster/answers.js';
import { followCluster, withAnswer } from './cluster/staging.js';
import type { FixOffer, ProgressListener, ReviewHost } from './host.js';
import { tried } from './perform.js';
import { withMovedCursor } from './runbook/cursor.js';
import { draftOf } from './runbook/draft.js';
import { choose } from './screens/findings.js';
import { type Busy, isEditing, opened, type State, withNotice } from './state.js';
import type { Subject } from './subject.js';

/** Updates the current state, which keys may have changed since the work began. */
export type UpdateState = (update: (state: State) => State) => void;

export function hasPendingWork(state: State): boolean {
  const { stale, fixing, trial, subject, tried: after } = state;
  if (state.decisions !== state.simulatedDecisions) return true;
  return (stale ?? fixing ?? nextTopic(state) ?? trial ?? subject.search ?? after?.search) !== undefined;
}

/** Shows the result of `fix`: as a diff to confirm, or as text if there is nothing to write. */
function withFixOffer({ fixing: _, ...state }: State, { summary, changes }: FixOffer): State {
  // A y that was meant for a form or another diff must not confirm this one.
  if (isEditing(state)) return withNotice(state, 'the fix is ready: leave this screen, then press F').state;
  if (changes.length === 0) return opened(state, { name: 'text', title: 'Fix', text: summary.join('\n'), top: 0 }).state;
  return opened(state, { name: 'diff', title: 'Fix', summary, changes, top: 0, back: 1 }).state;
}

/** Simulates the files with the unsaved decisions. One that no longer applies to them is dropped, with a notice. */
async function reload({ stale, decisions }: State, tell: UpdateState, host: ReviewHost, waiting: ProgressListener): Promise<void> {
  // The screen shows the key's effect first, and keys that were typed ahead supersede this work.
  if (!stale) await host.pause();
  if (waiting.signal.aborted) return;
  const { changes, dropped } = draftOf(decisions, host.text);
  const kept = dropped.length > 0 ? decisions.filter((one) => !dropped.some(({ decision }) => decision === one)) : decisions;
  const unsaved = { changes, names: kept.map(({ summary }) => summary) };
  const files = stale ? host.read(unsaved) : host.withUnsaved(unsaved);
  const drafted = { decisions: kept, simulatedDecisions: kept };
  const complain = (state: State, text: string): State => withNotice(state, text, true).state;
  if ('why' in files)
    return tell(({ stale: _, ...state }) => complain({ ...state, ...drafted }, `${files.why}: showing the previous results`));
  const subject = await files.simulate(waiting);
  tell((state) => {
    const next = received({ ...withMovedCursor(state, subject), ...drafted }, subject, host);
    const current = stale ? followCluster(withMaintenance(withoutAnswers(next), { lastWaves: undefined })) : next;
    return dropped[0] ? complain(current, `dropped: ${dropped[0].decision.summary}, because ${dropped[0].why}`) : current;
  });
}

/**
 * Does the pending work in order of urgency: reload saved files, simulate decisions, run `fix`, answer about the cluster, simulate trial changes, search for fixes.
 * Each result updates the state at once. After an abort, nothing is updated.
 */
export async function runPendingWork(now: () => State, tell: UpdateState, host: ReviewHost, signal: AbortSignal): Promise<void> {
  const alone: UpdateState = (update) => {
    if (!signal.aborted) tell(update);
  };
  const waiting = (what: Busy['with']): ProgressListener => {
    alone((state) => ({ ...state, busy: { with: what } }));
    return { report: (far) => alone((state) => ({ ...state, busy: { with: what, far } })), signal };
  };
  while (!signal.aborted && hasPendingWork(now())) {
    const { stale, fixing, trial, subject, tried: after } = now();
    const topic = nextTopic(now());
    if (stale ?? now().decisions !== now().simulatedDecisions) {
      await reload(now(), alone, host, waiting(stale ? 'reload' : 'decisions'));
    } else if (fixing) {
      const offer = await host.fix(waiting('fix'));
      alone((state) => withFixOffer(state, offer));
    } else if (topic) {
      const answer = await host.ask(questionOf(now(), topic), waiting(topic.asks).signal, (rows) =>
        alone((state) => withRows(state, rows)),
      );
      alone((state) => withAnswer(state, topic, answer));
    } else if (trial) {
      const played = await trial.simulate(waiting('tries'));
      alone((state) => {
        const { trial: _, ...rest } = state;
        return { ...rest, tried: played };
      });
    } else if (subject.search) {
      const found = await subject.search(waiting('search'));
      alone((state) => ({ ...state, subject: found }));
    } else if (after?.search) {
      const found = await after.search(waiting('search'));
      alone((state) => ({ ...state, tried: found }));
    }
  }
  alone(({ busy: _, ...state }) => state);
}

export async function finishPendingWork(start: State, host: ReviewHost): Promise<State> {
  let state = start;
  await runPendingWork(
    () => state,
    (update) => {
      state = update(state);
    },
    host,
    new AbortController().signal,
  );
  return state;
}

/** Takes over reloaded files. Screens keep their positions, and trial changes are applied again. */
function received({ stale, ...state }: State, subject: Subject, host: ReviewHost): State {
  const says: Pick<State, 'notice'> = stale === 'saved' ? { notice: { text: 'files changed: reloaded', bad: false } } : {};
  const count = subject.report.timelines.length;
  // While a file is invalid there is no timeline. The selection and the trial changes are kept until it is valid again.
  if (count === 0) {
    const { trial: _, ...waiting } = { ...state, subject, ...says };
    return { ...waiting, tried: undefined, repaired: undefined };
  }
  const next = tried({ ...state, subject, ...says }, state.tries, host);
  const timeline = Math.max(0, Math.min(next.timeline, count - 1));
  const [first] = next.stack;
  if (first.name !== 'findings' || next.stack.length > 1) return { ...next, timeline };
  return choose({ ...next, timeline }, first);
}
