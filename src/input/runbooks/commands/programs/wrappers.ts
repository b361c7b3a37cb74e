/** Programs that run another command on the same host. Flags follow their manual pages. */
import { snapPlatforms } from '../../../../kubernetes/platforms/names.js';
import { lazy } from '../../../../model/memoize.js';
import type { SimpleCommand } from '../../../../source/shell.js';
import { type Arguments, parseArguments } from '../flags.js';

/** The command that is run, which has no words if there is none. Undefined if the call is not understood. */
export type Wrapper = (command: SimpleCommand) => SimpleCommand | undefined;

const inShell = (text: string | undefined): string[] => (text === undefined ? ['sh'] : ['sh', '-c', text]);

/** The command follows `flags`, which lists those that do not change what it does. `wordsOf` finds it if it is not all the operands. */
const afterFlags =
  (flags: string, wordsOf = ({ operands }: Arguments): readonly string[] | undefined => operands): Wrapper =>
  (command) => {
    const args = parseArguments(command.words.slice(1), flags, true);
    const words = args.unknown.length === 0 ? wordsOf(args)?.slice() : undefined;
    const directory = args.value('chdir');
    const environment: Record<string, string> = { ...command.environment, ...(directory !== undefined && { PWD: directory }) };
    while (/^\w+=/.test(words?.[0] ?? '')) {
      const [name = '', ...value] = words!.shift()!.split('=');
      environment[name] = value.join('=');
    }
    return words && { ...command, environment, words };
  };

const orShell = (words: readonly string[]): readonly string[] => (words.length > 0 ? words : inShell(undefined));
const afterOperand = ({ operands }: Arguments): string[] => operands.slice(1);

/** The subcommand of a tool that sets up an environment. */
const under =
  (subcommands: string, wrapper: Wrapper): Wrapper =>
  (command) =>
    subcommands.split(' ').includes(command.words[1] ?? '') ? wrapper({ ...command, words: command.words.slice(1) }) : undefined;

/** The command follows a separator, whatever precedes that. */
const after =
  (...separators: string[]): Wrapper =>
  (command) => {
    const index = command.words.findIndex((word) => separators.includes(word));
    return index < 0 ? undefined : { ...command, words: command.words.slice(index + 1) };
  };

/** The command is the value of `-c`, which may follow the operands. */
const inOption =
  (flags: string): Wrapper =>
  (command) => {
    const { unknown, value } = parseArguments(command.words.slice(1), `c|command= ${flags}`);
    return unknown.length === 0 ? { ...command, words: inShell(value('command')) } : undefined;
  };

const renamed =
  (nameOf: (name: string) => string): Wrapper =>
  (command) => ({ ...command, words: command.words.with(0, nameOf(command.words[0]!)) });

const su = inOption('l|login m|p|preserve-environment s|shell= g|group= P|pty');
const runuser = afterFlags('u|user= g|group= m|p|preserve-environment');

/** Keyed by space-separated names. */
export const wrappers = lazy(
  (): Readonly<Record<string, Wrapper>> => ({
    'nohup builtin busybox': afterFlags(''),
    sudo: afterFlags(
      `u|user= g|group= p|prompt= C|close-from= D|chdir= T|command-timeout= E|preserve-env H|set-home n|non-interactive S|stdin A|askpass
      i|login s|shell b|background k|reset-timestamp K v|validate P|preserve-groups B`,
      ({ operands, has }) => (has('login', 'shell') ? orShell(operands) : operands),
    ),
    doas: afterFlags('u= n'),
    su,
    runuser: (command) => (command.words.some((word) => /^(?:-u|--user)/.test(word)) ? runuser : su)(command),
    script: inOption('q|quiet e|return f|flush a|append'),
    env: afterFlags('u|unset= i|ignore-environment C|chdir='),
    time: afterFlags('p|portability v|verbose f|format= o|output= a|append'),
    setsid: afterFlags('f|fork w|wait c|ctty'),
    exec: afterFlags('a= c l'),
    command: afterFlags('p v V', ({ operands, has }) => (has('v', 'V') ? ['which', ...operands] : operands)),
    nice: afterFlags('n|adjustment= 0 1 2 3 4 5 6 7 8 9'),
    ionice: afterFlags('c|class= n|classdata= t|ignore'),
    stdbuf: afterFlags('i|input= o|output= e|error='),
    sshpass: afterFlags('p= f= d= P= e v'),
    'timeout gtimeout': afterFlags('s|signal= k|kill-after= foreground preserve-status v|verbose', afterOperand),
    flock: afterFlags(
      'w|wait|timeout= E|conflict-exit-code= n|nb|nonblock s|shared x|e|exclusive u|unlock o|close F|no-fork verbose',
      (args) => (/^(?:-c|--command)$/.test(args.operands[1] ?? '') ? inShell(args.operands[2]) : afterOperand(args)),
    ),
    chroot: afterFlags('userspec= groups= skip-chdir', (args) => orShell(afterOperand(args))),
    nsenter: afterFlags('t|target= a|all m|mount u|uts i|ipc n|net p|pid C|cgroup U|user r|root w|wd F|no-fork', ({ operands }) =>
      orShell(operands),
    ),
    watch: afterFlags('n|interval= d|differences t|no-title c|color e|errexit g|chgexit b|beep p|precise x|exec', ({ operands }) =>
      operands.length === 1 ? inShell(operands[0]) : operands,
    ),
    setpriv: afterFlags('reuid= regid= init-groups clear-groups keep-groups inh-caps= no-new-privs reset-env'),
    unbuffer: afterFlags('p'),
    chronic: afterFlags('e v'),
    caffeinate: afterFlags('d i m s u t= w='),
    'proxychains proxychains4': afterFlags('f= q'),
    'uv poetry pipenv devbox pixi': under('run', afterFlags('')),
    direnv: under('exec', afterFlags('', afterOperand)),
    mise: under('exec x', after('--')),
    'op doppler infisical': under('run', after('--')),
    'aws-vault': under('exec', after('--')),
    gum: under('spin', after('--')),
    nix: under('develop shell', after('-c', '--command')),
    sops: under(
      'exec-env',
      afterFlags('', ({ operands }) => (operands.length === 2 ? inShell(operands[1]) : undefined)),
    ),
    [['kubecolor', ...snapPlatforms().map((name) => `${name}.kubectl`)].join(' ')]: renamed(() => 'kubectl'),
    // The names of the GNU programs on macOS.
    'gdate gsed ggrep gsort ghead gtail gxargs greadlink': renamed((name) => name.replace(/^(?:.*\/)?g/, '')),
  }),
);
