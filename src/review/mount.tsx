import { render } from 'ink';
import type { DisplayOptions } from '../report/reporter.js';
import type { Colour, Line } from '../report/text/paint.js';
import { App, Rows, type Schedule } from './app.js';
import type { ReviewHost } from './host.js';
import { openSession, type Session, type SessionEvents } from './session.js';
import { begin } from './state.js';
import type { Subject } from './subject.js';

export interface Terminal {
  readonly stdin: NodeJS.ReadStream;
  /** Receives whole frames. */
  readonly stdout: NodeJS.WriteStream;
  readonly look: DisplayOptions;
  /** Releases the terminal until the shell resumes the process. */
  readonly suspend: () => void;
  readonly edit: SessionEvents['edit'];
  /** Subscribes to size changes, and returns the function that unsubscribes. */
  readonly resizes: (changed: () => void) => () => void;
  readonly schedule: Schedule;
}

/** Shows the review until the user quits. `watch` subscribes to saved files, and returns the function that unsubscribes. */
export async function mount(
  host: ReviewHost,
  first: Subject,
  { stdin, stdout, look, suspend, edit, resizes, schedule }: Terminal,
  watch: (saved: () => void) => () => void,
): Promise<void> {
  const size = () => ({ columns: Math.max(20, stdout.columns ?? 80), rows: Math.max(6, stdout.rows ?? 24) });
  const listeners = new Set<() => void>();
  let crash: Error | undefined;
  const startWatching = () => watch(() => session.reread());
  function watchAgain(): void {
    stop();
    stop = startWatching();
  }
  // The session reloads what it has written. A new watcher does not report a created file, which would reload everything twice.
  const write: ReviewHost['write'] = (changes) => {
    const refusal = host.write(changes);
    if (refusal !== undefined) return refusal;
    watchAgain();
    return undefined;
  };
  // The files that a runbook includes are known only at the end of a reload.
  const read: ReviewHost['read'] = (unsaved) => {
    const files = host.read(unsaved);
    if ('why' in files) return files;
    return {
      async simulate(waiting) {
        const subject = await files.simulate(waiting);
        if (!waiting.signal.aborted) watchAgain();
        return subject;
      },
    };
  };
  const start = begin(first, size(), { ...look, columns: size().columns });
  const session: Session = openSession(
    start,
    { ...host, read, write },
    {
      changed: () => {
        for (const listener of listeners) listener();
      },
      quit: () => app.unmount(),
      suspend,
      edit,
      failed: (error) => {
        crash = error instanceof Error ? error : new Error(String(error));
        app.unmount();
      },
    },
  );
  const subscribe = (listener: () => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  const app = render(<App session={session} schedule={schedule} subscribe={subscribe} />, {
    stdin,
    stdout,
    exitOnCtrlC: false,
    patchConsole: false,
    // In debug mode, ink writes whole frames without cursor movements.
    debug: true,
  });
  const still = resizes(() => session.resize(size()));
  let stop = startWatching();
  try {
    await app.waitUntilExit();
  } finally {
    stop();
    still();
  }
  if (crash !== undefined) throw crash;
}

/** A screen that shows lines and takes no keys. */
export function mountLines(
  stdout: NodeJS.WriteStream,
  colour: Colour,
): Promise<{ show: (lines: readonly Line[]) => void; close: () => void }> {
  const app = render(null, { stdout, exitOnCtrlC: false, patchConsole: false, debug: true });
  const show = (lines: readonly Line[]): void => app.rerender(<Rows lines={lines} columns={stdout.columns} colour={colour} />);
  return Promise.resolve({ show, close: () => app.unmount() });
}
