import { awaitsAnswer } from './cluster/answers.js';
import { runPendingWork, hasPendingWork, type UpdateState } from './pending-work.js';
import type { ReviewHost } from './host.js';
import { perform } from './perform.js';
import { press } from './press.js';
import { choose } from './screens/findings.js';
import type { Position } from './runbook/items.js';
import { movedLine } from '../advice/repair/rebase.js';
import { screenOf, type Size, type State, withNotice } from './state.js';

/** A running review, driven by keys, resizes and saved files. */
export interface Session {
  readonly state: () => State;
  readonly press: (key: string) => void;
  readonly resize: (size: Size) => void;
  /** Reloads the files. */
  readonly reread: () => void;
}

export interface SessionEvents {
  readonly changed: () => void;
  readonly quit: () => void;
  readonly suspend: () => void;
  /** Runs the user's editor until it ends. Returns why it could not. */
  readonly edit: (file: string, line: number) => string | undefined;
  readonly failed: (error: unknown) => void;
}

/**
 * Starts a session. `changed` is called for every new state. Long work runs in the background while keys are handled.
 * Only an export, and a choice that needs a pending answer, delay the keys that follow.
 */
export function openSession(start: State, host: ReviewHost, { changed, quit, suspend, edit, failed }: SessionEvents): Session {
  let state = start;
  let over = false;
  let isExporting = false;
  const waiting: string[] = [];
  let work = new AbortController();
  const become = (next: State): void => {
    state = next;
    changed();
  };
  const tell: UpdateState = (update) => {
    become(update(state));
    // A key may restart the work, so it must not run within an update of that work.
    if (waiting.length > 0) Promise.resolve().then(runWaiting).catch(failed);
  };
  /** Cancels the work for an older state, and starts what is pending. */
  const resume = (): void => {
    work.abort();
    work = new AbortController();
    if (over) return;
    const { busy, ...idle } = state;
    if (!hasPendingWork(state)) return busy && become(idle);
    const { signal } = work;
    runPendingWork(() => state, tell, host, signal).catch((error: unknown) => {
      if (!signal.aborted) failed(error);
    });
  };
  const end = (): void => {
    over = true;
    work.abort();
    quit();
  };
  /** The editor gets the file as it is on disk. The unsaved decisions are applied again afterwards. */
  const runEditor = ({ file, line }: Position): void => {
    const saved = host.text(file);
    const why = 'why' in saved ? saved.why : edit(file, movedLine(state.subject.textOf(file) ?? '', saved.text ?? '', line));
    become(why === undefined ? { ...state, stale: 'written' } : withNotice(state, why, true).state);
    resume();
  };
  const run = (key: string): void => {
    if (over) return;
    const { state: next, effects } = press(state, key);
    become(next);
    for (const effect of effects) {
      if (effect.do === 'quit') return end();
      if (effect.do === 'suspend') {
        suspend();
        continue;
      }
      if (effect.do === 'edit') {
        runEditor(effect);
        continue;
      }
      const { trial, stale, fixing } = state;
      const done = perform(state, effect, host);
      if (!(done instanceof Promise)) {
        become(done);
        if (done.trial !== trial || done.stale !== stale || done.fixing !== fixing || effect.do === 'ask' || effect.do === 'decide')
          resume();
      } else {
        isExporting = true;
        done.then((then) => {
          isExporting = false;
          become(then);
          runWaiting();
        }, failed);
      }
    }
  };
  function runWaiting(): void {
    while (waiting.length > 0 && !isExporting && !awaitsAnswer(state, waiting[0]!)) run(waiting.shift()!);
  }
  resume();
  return {
    state: () => state,
    press(key) {
      if (key === 'ctrl-c') {
        waiting.length = 0;
        return run(key);
      }
      waiting.push(key);
      runWaiting();
    },
    resize(size) {
      const screen = screenOf(state);
      const next = { ...state, size, look: { ...state.look, columns: size.columns } };
      become(screen.name === 'findings' ? choose(next, screen) : next);
    },
    reread() {
      if (over) return;
      become({ ...state, stale: 'saved' });
      resume();
    },
  };
}
