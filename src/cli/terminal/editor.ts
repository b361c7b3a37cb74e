import { spawnSync } from 'node:child_process';

/**
 * Runs the user's editor on a file until it ends, and returns why it failed. As in Git, the variable is a shell command that may have
 * options (git-var(1), GIT_EDITOR). `+LINE` is the convention of vi, Emacs and nano.
 */
export function runEditor(file: string, line: number): string | undefined {
  const editor = process.env['VISUAL'] || process.env['EDITOR'] || 'vi';
  const path = /^[-+]/.test(file) ? `./${file}` : file;
  const position = /(?:^|\/)codium\b|(?:^|\/)code\b/.test(editor) ? ['--goto', `${path}:${line}`] : [`+${line}`, path];
  const { status, error } = spawnSync('sh', ['-c', `${editor} "$@"`, 'editor', ...position], { stdio: 'inherit' });
  // The shell ends with 126 or 127 if it cannot start a command. After any other status, the file may have been saved.
  return error || status === 126 || status === 127 ? `cannot start the editor ${editor}: set EDITOR` : undefined;
}
