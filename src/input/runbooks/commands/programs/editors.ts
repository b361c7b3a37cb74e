/** Programs that edit text, and whose scripts can write files or run commands. */
import { findResult } from '../../../../model/collections.js';
import { changing, joinFootprints } from '../../../../model/footprint.js';
import { parseArguments } from '../flags.js';
import { type Program, READ_ONLY, RUNS_TEXT, touching, UNKNOWN } from '../program.js';
import { editing, isFile, pathsOf } from './files.js';

const captured = (texts: readonly string[], pattern: RegExp): string[] =>
  texts.flatMap((text) => [...text.matchAll(pattern)].map((match) => match[1]!)).filter(isFile);

export const editor: Program = (words, command) => {
  const args = parseArguments(words, '');
  return { ...editing(pathsOf(args.operands, command), args), immediate: false };
};

/** The command `e` of GNU sed, and the flag of the same name. */
const RUNS_COMMAND = /^s([^\w\s]).*\1.*\1g?e$|^\d*e /;
const WRITES_FILE = /(?:^|[\s;/\d$])[gp]*[wW] +(\/\S+|[\w.][\w./-]*\w$)/g;
/** A script that comments out or deletes the lines about swap. */
const DISABLES_SWAP = /^\/[^/]*swap[^/]*\/ *(?:d|s(\W).*\1#.*)$|^s(\W)[^;]*swap[^;]*\2#[^;]*$/;

/** sed(1) of GNU sed 4.9 */
const SED_FLAGS = `i|in-place e|expression= f|file= E|r|regexp-extended n|quiet|silent l|line-length= s|separate u|unbuffered z|null-data
  follow-symlinks posix debug sandbox`;

export const sed: Program = (words, command) => {
  const withoutSuffix = words.map((word) => word.replace(/^(-[Ernsuz]*i).+/, '$1'));
  const args = parseArguments(withoutSuffix, SED_FLAGS);
  const files = pathsOf(args.operands.slice(args.has('expression', 'file') ? 0 : 1), command);
  const scripts = args.has('expression', 'file') ? args.all('expression') : args.operands.slice(0, 1);
  if (words.some((word) => RUNS_COMMAND.test(word.slice(-500)))) return RUNS_TEXT;
  // A script in a file may write files or run commands.
  const ofScripts = { writes: captured(scripts, WRITES_FILE), ...(args.has('file') && { isUnknown: true as const }) };
  if (!args.has('in-place')) return { ...touching(ofScripts, args), immediate: true };
  const reading = editing(files, args);
  // Kubernetes asks for this edit
  // (https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/#swap-configuration).
  if (files.join() === '/etc/fstab' && DISABLES_SWAP.test(scripts.join('\n').slice(0, 500)) && !args.has('silent'))
    return { ...reading, ...touching(changing('capacity'), args), tags: ['disables-swap-at-boot'] };
  const suffixes = captured(words, /^(?:-[Ernsuz]*i|--in-place=)(.+)/g);
  // With an asterisk, the suffix is a pattern for the whole name of the copy.
  if (suffixes.some((suffix) => suffix.includes('*'))) return { ...reading, footprint: { ...reading.footprint, isUnknown: true } };
  const copies = suffixes.flatMap((suffix) => files.map((file) => file + suffix));
  return { ...reading, footprint: joinFootprints([reading.footprint!, ofScripts, { writes: copies }]) };
};

/** A program in a file is unknown. One that is given may run commands, or print to a file. */
export const awk: Program = (words) => {
  const { has, all, operands } = parseArguments(words, 'F= v= f|E|exec|file= e|source= i|include= *');
  if (has('include')) return touching({ writes: operands.slice(1), isUnknown: true });
  const text = has('source') ? all('source').join('\n') : (operands[0] ?? '');
  const code = text.replaceAll(/"(?:\\.|[^"\\])*"/g, '""');
  if (/\bsystem *\(/.test(code) || /\| *"(?:sudo )?(?:\S*\/)?(?:ba)?sh"/.test(text)) return RUNS_TEXT;
  const hasOutput = has('file') || /(?<!\|)\|&? *(?:""|getline)|\bprintf?\b[^;{}()]*(?:>|(?<!\|)\|(?!\|))/.test(code);
  const writes = captured([text], /\bprintf?\b[^;}]*>\s*"([^"]+)"/g);
  return hasOutput || writes.length > 0 ? touching({ writes, isUnknown: true }) : READ_ONLY;
};

/** The program may do anything, but with `-i` some of its files are known. */
export const perl: Program = (words) => {
  const suffix = findResult(words, (word) => /^-[a-z0]*?i(.*)/.exec(word)?.[1]);
  if (suffix === undefined) return UNKNOWN;
  const files = parseArguments(words, 'e|E= *').operands;
  return touching({ writes: [...new Set([...files, ...files.map((file) => file + suffix)])], isUnknown: true });
};
