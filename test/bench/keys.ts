/** How long a key can wait in `review`: the longest stretch of CPU time in which its main thread handles no event. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Stands in for a terminal. It presses each key once the process has been idle, and measures from the first screen. */
const TERMINAL = `if (require('node:worker_threads').isMainThread) {
  const input = Object.assign(new (require('node:stream').PassThrough)(), { isTTY: true, setRawMode() { return this; }, ref() {}, unref() {} });
  Object.defineProperty(process, 'stdin', { value: input });
  const keys = JSON.parse(process.env.KEYS);
  const ms = ({ user, system }) => (user + system) / 1000;
  let isShown = false, longest = 0, last, total = 0;
  const write = (text, ...rest) => { isShown ||= text.length > 500; rest.find((one) => typeof one === 'function')?.(); return true; };
  Object.assign(process.stdout, { isTTY: true, columns: 100, rows: 40, write });
  setInterval(() => {
    const now = ms(process.threadCpuUsage());
    if (last !== undefined) longest = Math.max(longest, now - last);
    if (isShown) last = now;
  }, 10);
  setInterval(() => {
    const before = total;
    total = ms(process.cpuUsage());
    if (!isShown || total - before > 150) return;
    if (keys.length > 0) return input.write(keys.shift());
    require('node:fs').writeSync(2, 'longest=' + longest + '\\n');
    process.exit(0);
  }, 1000);
}`;

/** In milliseconds. `nodeOptions` precede the script. */
export function longestWait(cli: string, folder: string, paths: readonly string[], keys: readonly string[], nodeOptions = []): number {
  writeFileSync(join(folder, 'terminal.cjs'), TERMINAL);
  const env = { ...process.env, KEYS: JSON.stringify(keys), TERM: 'xterm', CI: undefined };
  const args = [...nodeOptions, '-r', './terminal.cjs', cli, 'review', ...paths];
  const { stderr } = spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' });
  const [, longest] = /longest=([\d.]+)/.exec(stderr) ?? [];
  if (longest === undefined) throw new Error(`review ${paths.join(' ')} failed: ${stderr}`);
  return Number(longest);
}
