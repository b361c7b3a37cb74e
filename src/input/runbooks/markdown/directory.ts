/** A runbook seldom says from which folder its commands are run. The files that they name show it. */
import { quoteWord } from '../../../source/shell.js';
import { ancestorsOf } from '../folders.js';
import { absolutePath, pathIn } from '../shell/script.js';
import { folderOf, resolve } from '../../../source/paths.js';
import type { Excerpt, Session } from './session.js';

/** A relative path of a playbook or a script that a line runs. */
const CALLED_FILE =
  /^[^#\n]*?\bansible-playbook(?: +(?:\\\n)?(?:-[a-zA-Z]|--[\w-]+) +[^\s-]\S*| +-\S+| *\\\n)* +([\w.][\w./-]*\.ya?ml)\b|^ *(?:\w+=\S* +|sudo +|(?:ba)?sh +)*([\w.][\w./-]*\.sh)(?!\S)/m;
/** How many levels of subfolders are searched for that file. Our own limit. */
const MAX_DEPTH = 2;

/** The nearest folder above the runbook that has the file, or else the only one below those. */
function folderWith({ context }: Session, path: string, { at }: Excerpt): string | undefined {
  const { files } = context;
  const has = (folder: string): boolean => files.read(resolve(folder, path)) !== undefined;
  let folders = ancestorsOf(folderOf(at.file));
  const above = folders.find(has);
  if (above !== undefined) return above;
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const subfolders = (folder: string): string[] =>
      files.list(folder).flatMap((name) => (/^[^.].*\/$/.test(name) ? resolve(folder, name) : []));
    folders = [...new Set(folders.flatMap(subfolders))];
    context.spend(at, folders.length);
    const found = folders.filter(has);
    if (found.length > 0) return found.length === 1 ? found[0] : undefined;
  }
  return undefined;
}

/** Changes to the folder from which the commands find the file that they run, unless they change the folder themselves. */
export function enterFolderOf(session: Session, commands: Excerpt): void {
  const match = commands.text.length < 10_000 ? CALLED_FILE.exec(commands.text) : null;
  const path = match?.[1] ?? match?.[2];
  if (!path || /(?:^|[\s;(])(?:cd|pushd) /.test(commands.text.slice(0, match!.index + match![0].length))) return;
  const { shell, context } = session;
  const { at } = commands;
  const current = pathIn('', shell.run({ text: 'pwd', at }).stdout.trim());
  if (context.files.read(resolve(current, path)) !== undefined) return;
  const folder = folderWith(session, path, commands);
  if (folder !== undefined) shell.run({ text: `cd ${quoteWord(absolutePath(folder))}`, at });
}
