import { writeSync } from 'node:fs';

/** Mode 2004 makes the terminal mark pasted text. */
const ENTER = '\x1b[?1049h\x1b[?2004h\x1b[?25l\x1b[2J\x1b[H';
const LEAVE = '\x1b[?2004l\x1b[?25h\x1b[0m\x1b[?1049l';
const SIGNALS = ['SIGTERM', 'SIGHUP', 'SIGINT', 'SIGQUIT'] as const;

/** The most that xterm and tmux accept for the clipboard. */
const MAX_CLIPBOARD_LENGTH = 74_994;

/**
 * Switches to the alternate screen and hides the cursor. The returned function restores the terminal, as do exit, crashes and signals.
 * Restoring twice does nothing.
 */
export function enterFullScreen(): () => void {
  const { stdin } = process;
  let taken = true;
  const leave = (): void => {
    if (!taken) return;
    taken = false;
    try {
      if (stdin.isTTY) stdin.setRawMode(false);
      // Synchronous, because pending writes are lost after a crash.
      writeSync(1, LEAVE);
    } catch {
      // The terminal is gone, so there is nothing to restore.
    }
    process.off('exit', leave);
    process.off('uncaughtExceptionMonitor', leave);
    for (const signal of SIGNALS) process.off(signal, ended);
  };
  const ended = (signal: NodeJS.Signals): void => {
    leave();
    process.kill(process.pid, signal);
  };
  process.on('exit', leave);
  process.on('uncaughtExceptionMonitor', leave);
  for (const signal of SIGNALS) process.on(signal, ended);
  writeSync(1, ENTER);
  return leave;
}

/** Copies text with OSC 52, which works through ssh; tmux needs `set-clipboard on`. Base64 cannot contain control sequences. */
export function copyToClipboard(text: string): void {
  const coded = Buffer.from(text).toString('base64');
  if (coded.length <= MAX_CLIPBOARD_LENGTH) process.stdout.write(`\x1b]52;c;${coded}\x07`);
}

export const clearScreen = (): void => {
  process.stdout.write('\x1b[2J\x1b[H');
};

/** ink reads these variables when it loads: the first two stop it from redrawing, and the last starts React's developer tools. */
export function prepareInk(): void {
  for (const name of ['CI', 'CONTINUOUS_INTEGRATION', 'DEV']) delete process.env[name];
}
