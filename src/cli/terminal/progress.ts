import { escape } from '../../model/escape.js';
import { elapsed } from '../../project/system/elapsed.js';
import { terminal } from './streams.js';
import { NO_PROGRESS, type Progress } from '../../model/progress.js';

const DELAY_MS = 500;
const ERASE = '\r\u001b[2K';

/** Progress on standard error: only on a terminal that can erase a line, and only after half a second. */
export function terminalProgress(quiet: boolean): Progress {
  const { env } = process;
  const stderr = quiet || env.TERM === 'dumb' || env.CI ? undefined : terminal('stderr');
  if (!stderr) return NO_PROGRESS;
  const started = elapsed();
  let shown = false;
  return {
    stage(text) {
      if (elapsed() - started < DELAY_MS) return;
      stderr.write(`${ERASE}${escape(text).slice(0, (stderr.columns ?? 80) - 1)}`);
      shown = true;
    },
    end() {
      if (shown) stderr.write(ERASE);
      shown = false;
    },
  };
}
