/** Runs the `console` blocks of a page, and compares their output. docs/development/recipes.md describes the notation. */
import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { folderWith, root } from '../cli/premortem.js';
import { shopPrograms } from './shop-kubectl.js';

interface Step {
  command: string;
  /** Absent for a step that prepares the others. */
  shown?: string;
}

/** A session, a hidden command, or a code block that a comment names as a file. */
const PART = /^```console\n([^]*?)^```$|^<!-- run: ([^]*?) -->$|^<!-- file: (\S+) -->\n+```\w*\n([^]*?)^```$/gm;
/** A command goes on after a backslash. */
const COMMAND = /^\$ ((?:.*\\\n)*.*)\n/gm;
const SEPARATOR = '\u001e';

function stepsOf(page: string): Step[] {
  return [...page.matchAll(PART)].flatMap(([, session, hidden, file, content]) => {
    if (hidden !== undefined) return { command: hidden };
    if (file !== undefined) return { command: `mkdir -p "$(dirname ${file})" && cat >${file} <<'${SEPARATOR}'\n${content}${SEPARATOR}` };
    const [before, ...parts] = session.split(COMMAND);
    if (before !== '') throw new Error(`a console block must begin with a command: ${before}`);
    return parts.flatMap((command, index) => (index % 2 === 0 ? { command, shown: parts[index + 1] } : []));
  });
}

const escaped = (text: string) => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
/** The time of a snapshot is that of the run. */
const withoutTimes = (text: string) => text.replaceAll(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g, 'TIME');

/** A line of three dots stands for any number of lines. */
export function agrees(shown: string, printed: string): boolean {
  const lines = withoutTimes(shown).trimEnd().split('\n');
  const pattern = lines.map((line) => (line === '...' ? '(?:.*\\n)*?' : `${escaped(line)}\\n`)).join('');
  return new RegExp(`^${pattern}$`).test(`${withoutTimes(printed).trimEnd()}\n`);
}

/** One shell runs all steps, in a folder with a copy of `examples/`. Each step sees the exit status of the last. */
function outputsOf(steps: readonly Step[], cli: string): { output: string; status: number }[] {
  const bin = shopPrograms({ premortem: `#!/bin/sh\nexec '${process.execPath}' '${cli}' "$@"\n` });
  const { folder, remove } = folderWith({});
  try {
    cpSync(join(root, 'examples'), join(folder, 'examples'), { recursive: true });
    const script = steps.map(({ command }) => `(exit \${status:-0})\n${command}\nstatus=$?; printf '${SEPARATOR}%s${SEPARATOR}' $status`);
    const author = {
      GIT_AUTHOR_NAME: 'a',
      GIT_AUTHOR_EMAIL: 'a@example.org',
      GIT_COMMITTER_NAME: 'a',
      GIT_COMMITTER_EMAIL: 'a@example.org',
    };
    const env = { ...author, PATH: `${bin.folder}:${process.env.PATH}`, HOME: bin.folder, LANG: 'C', PREMORTEM_TODAY: '2026-12-28' };
    const { stdout } = spawnSync('sh', ['-c', `exec 2>&1\n${script.join('\n')}`], { cwd: folder, env, input: '', encoding: 'utf8' });
    const parts = stdout.split(SEPARATOR);
    return steps.map((_, index) => ({ output: parts[2 * index] ?? '(the shell has ended)', status: Number(parts[2 * index + 1]) }));
  } finally {
    bin.remove();
    remove();
  }
}

export const countCommands = (page: string): number => stepsOf(page).filter(({ shown }) => shown !== undefined).length;

/** The steps whose output differs, and the page with their real output. An excerpt is left for its author to choose again. */
export function replay(page: string, cli: string): { differences: string[]; updated: string } {
  const steps = stepsOf(page);
  const differences: string[] = [];
  let updated = page;
  for (const [index, { output, status }] of outputsOf(steps, cli).entries()) {
    const { command, shown } = steps[index];
    if (shown === undefined ? status === 0 : agrees(shown, output)) continue;
    differences.push(`$ ${command}\n${output}`);
    if (shown === undefined || /^\.\.\.$/m.test(shown)) continue;
    const gap = /\n\n$|^\n$/.test(shown) ? '\n' : '';
    updated = updated.replace(new RegExp(`${escaped(`$ ${command}\n${shown}`)}(?=\\$ |\`\`\`)`), () => `$ ${command}\n${output}${gap}`);
  }
  return { differences, updated };
}
