/** tar(1) of GNU tar 1.34 */
import { type Footprint, UNKNOWN_FOOTPRINT } from '../../../../model/footprint.js';
import { absolutePath } from '../../footprints/paths.js';
import { type Arguments, parseArguments } from '../flags.js';
import { type Program, tagged, touching } from '../program.js';
import { DATASTORE, isFile, pathsOf } from './files.js';

const FLAGS = `c|create r|append u|update t|list d|diff|compare x|get|extract f|file= C|directory= O|to-stdout P|absolute-names remove-files
  z|gzip j|bzip2 J|xz zstd a|auto-compress v|verbose p|same-permissions|preserve-permissions h|dereference S|sparse k|keep-old-files m|touch
  o|no-same-owner same-owner overwrite numeric-owner one-file-system xattrs acls selinux totals ignore-failed-read wildcards exclude-vcs
  exclude= X|exclude-from= T|files-from= null warning= strip-components= owner= group= mode= mtime= sort=`;

/** The options that name a command, and their abbreviations. */
const RUNS_COMMAND = /^-[IF]$|^--(?:to-c|checkpoint-|use|inf|new-|r[sm])/;

/** In the traditional form, the first word has all letters, and their values follow in order. */
function withDashes(words: readonly string[]): readonly string[] {
  const [letters = '', ...rest] = words;
  if (!/^[a-zA-Z]+$/.test(letters)) return words;
  const options = letters.split('').flatMap((letter) => [`-${letter}`, ...rest.splice(0, Number('fCXT'.includes(letter)))]);
  return [...options, ...rest];
}

function footprintOf({ has, all, operands }: Arguments): Footprint {
  const archives = all('file').filter(isFile);
  // Each -C is relative to the one before it.
  const folders = all('directory').reduce<string[]>((earlier, next) => [...earlier, absolutePath(next, earlier.at(-1))], []);
  const inFolders = (name: string): string[] => (folders.length > 0 ? folders : ['.']).map((folder) => absolutePath(name, folder));
  if (has('list', 'compare') || (has('extract') && has('to-stdout'))) return { reads: archives };
  if (has('extract')) return { reads: archives, writes: has('absolute-names') ? ['/**'] : inFolders('**') };
  if (!has('create', 'append', 'update')) return UNKNOWN_FOOTPRINT;
  if (!has('remove-files')) return { writes: archives };
  return { writes: archives, deletes: has('files-from') ? ['/**'] : [...operands, ...operands.flatMap(inFolders)] };
}

export const tar: Program = (words, command) => {
  const args = parseArguments(withDashes(words), FLAGS);
  const sources = pathsOf([...args.operands, ...args.all('directory')], command);
  const runsCommand = args.unknown.some((flag) => RUNS_COMMAND.test(flag));
  return tagged(
    { ...touching(footprintOf(args), args), ...(!runsCommand && { onlyFiles: true }) },
    { 'backs-up-etcd': args.has('create') && sources.some((path) => DATASTORE.test(path)) },
  );
};
