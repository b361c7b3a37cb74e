/** The files that programs write or remove because of their arguments, for those whose other effects are not modelled. */
import { type Arguments, parseArguments } from './flags.js';

type Outputs = (args: readonly string[]) => readonly string[];

/** `flags` take a file as their value. `others` declares the flags that take any other value. */
const option =
  (flags: string, others = ''): Outputs =>
  (args) =>
    parseArguments(args, `${flags}|file= ${others} *`).all('file');
const operands =
  (flags: string, select = (args: Arguments): readonly string[] => args.operands): Outputs =>
  (args) =>
    select(parseArguments(args, `${flags} *`));
const following =
  (...words: string[]): Outputs =>
  (args) =>
    args.filter((_, index) => words.includes(args[index - 1] ?? ''));
const matching =
  (pattern: RegExp): Outputs =>
  (args) =>
    args.flatMap((arg) => [...arg.matchAll(pattern)].map((match) => match[1]!));

/** An archive that is extracted into a folder such as `/` may replace anything below it. */
function tar(args: readonly string[]): readonly string[] {
  const words = args.map((word, index) => (index === 0 && /^[a-zA-Z]+$/.test(word) ? `-${word}` : word));
  const { has, all } = parseArguments(words, 'x|get|extract C|directory= f|file= *');
  return has('extract') ? (has('directory') ? all('directory') : ['.']) : has('c', 'create') ? all('file') : [];
}

/** The starting points, if the expression deletes files or runs a command that may. Old files in them may still be in use. */
function find(args: readonly string[]): readonly string[] {
  const changes = args.some(
    (arg, index) => arg === '-delete' || (/^-(?:exec|ok)(?:dir)?$/.test(arg) && CHANGES_FOUND.test(args[index + 1] ?? '')),
  );
  const roots = args.slice(
    0,
    args.findIndex((arg) => /^[-(!]/.test(arg)),
  );
  const [name] = following('-name', '-iname')(args);
  return [
    ...(changes ? roots.map((root) => (name ? `${root}/${name}` : root)) : []),
    ...following('-fls', '-fprint', '-fprint0', '-fprintf')(args),
  ];
}
const CHANGES_FOUND = /(?:^|\/)(?:rm|mv|sed|shred|truncate|gzip|unlink|(?:ba)?sh)$/;

/** Keyed by space-separated names. Options follow the manual pages. */
const OUTPUTS: Readonly<Record<string, Outputs>> = {
  sort: option('o|output', 'k= t= S= T='),
  uniq: operands('f= s= w=', (args) => args.operands.slice(1)),
  'base64 shuf gpg kustomize minijinja-cli grub-mkconfig grub2-mkconfig': option('o|output'),
  'docker nerdctl podman': (args) => (args[0] === 'save' ? option('o|output')(args) : []),
  less: option('o|O|log-file'),
  ss: option('D|diag'),
  'iptables-save ip6tables-save': option('f', 't='),
  'ssh-keygen': (args) => (args.some((arg) => /^-[a-z]*[lyeFL]/.test(arg)) ? [] : option('f', 't= N= C= b=')(args)),
  openssl: following('-out', '-keyout'),
  curl: (args) =>
    following(
      '-o',
      '--output',
      '--output-dir',
      '-D',
      '--dump-header',
      '-c',
      '--cookie-jar',
      '--trace',
    )(args.map((arg) => arg.replace(/^-[a-zA-Z]+o$/, '-o'))),
  wget: option('O|output-document|P|directory-prefix'),
  helm: option('output-dir|destination|untardir'),
  'kubectl oc': (args) =>
    args.includes('config') && args.some((arg) => /^(?:set|unset|use|delete|rename)(?:-[a-z]+)?$/.test(arg))
      ? option('kubeconfig')(args)
      : [],
  aws: (args) => (/\bs3 (?:cp|sync|mv)\b|\bget-object\b/.test(args.join(' ')) ? args.filter((arg) => /^[^-]/.test(arg)).slice(-1) : []),
  git: (args) =>
    option(args.some((arg) => /^(?:checkout|switch|pull|stash|reset|clean|restore|merge|rebase)$/.test(arg)) ? 'C' : 'output')(args),
  journalctl: option('cursor-file'),
  'awk gawk': matching(/\bprintf?\b[^;}]*>\s*"([^"]+)"/g),
  sed: matching(/(?:^|[\s;/\d$])[gp]*[wW] +(\/\S+)/g),
  'yq sops': (args) => {
    const { has, operands: files, all } = parseArguments(args, 'i|in-place|inplace output= *');
    return has('inplace') ? files : all('output');
  },
  perl: (args) => (args.some((arg) => /^-[a-z0]*i/.test(arg)) ? operands('e|E=')(args) : []),
  dd: matching(/^of=(.+)/g),
  truncate: operands('s|size= r|reference='),
  'shred unlink rmdir chattr sponge ed ex emacs patch umount wipefs blkdiscard mkswap mkfs mkfs.ext4 mkfs.xfs': operands(''),
  'gzip bzip2 xz': operands('', ({ has, operands: files }) => (has('c', 'k', 'l', 't', 'stdout', 'keep') ? [] : files)),
  ln: operands('', (args) => args.operands.slice(1).slice(-1)),
  mount: operands('t= o=', (args) => args.operands.slice(-1)),
  unzip: option('d'),
  tar,
  find,
};

const BY_NAME = new Map(Object.entries(OUTPUTS).flatMap(([names, outputs]) => names.split(' ').map((name) => [name, outputs] as const)));

export const outputsOf = (program: string, args: readonly string[]): readonly string[] => BY_NAME.get(program)?.(args) ?? [];
