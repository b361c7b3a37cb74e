/** Programs that run another command on the same host. */
import type { SimpleCommand } from '../../../source/shell.js';
import { lookUp } from '../text/evaluation.js';
import { parseOptions } from '../text/options.js';
import { baseName } from './script.js';

/** Programs that run their arguments as a command, and those of their options that take a value. */
const WRAPPERS: Readonly<Record<string, string>> = {
  ...Object.fromEntries('nohup time command builtin setsid chroot'.split(' ').map((name) => [name, ''])),
  sudo: 'u g p C D user group',
  doas: 'u',
  env: 'u C',
  exec: 'a',
  nice: 'n',
  ionice: 'c n',
  stdbuf: 'i o e',
  timeout: 's k signal kill-after',
  flock: 'w E',
  sshpass: 'p f d P',
  nsenter: 't target',
  watch: 'n',
  setpriv: 'reuid regid',
  unbuffer: '',
  chronic: '',
  caffeinate: '',
  proxychains: 'f',
  runuser: 'u g user group',
  busybox: '',
};
/** These take one operand before the command. */
const WITH_OPERAND: ReadonlySet<string> = new Set(['timeout', 'flock', 'chroot']);

/** Tools that set up an environment. Each pattern matches the words before the command. */
const LAUNCHER =
  /^(?:(?:uv|poetry|pipenv|devbox|pixi) run(?: --)?(?! -)|direnv exec \S+|(?:mise (?:exec|x)|(?:op|doppler|infisical) run|aws-vault exec|gum spin)(?: \S+)*? --|nix (?:develop|shell)(?: \S+)*? (?:-c|--command))(?= )/;
const LAUNCHERS = /^(?:uv|poetry|pipenv|devbox|pixi|direnv|mise|op|doppler|infisical|aws-vault|nix|gum)$/;

/** A script such as `./reboot` is not the program of that name. */
export const programOf = (name: string): string => (/^\/|bin\/|\/(?:kubectl|oc|talosctl)$/.test(name) ? baseName(name) : name);

/** The command that a wrapper runs. Undefined for other programs. */
export function unwrap(program: string, command: SimpleCommand): SimpleCommand | undefined {
  const args = command.words.slice(1);
  const alias = /^microk8s\.(kubectl)$|(?:^|\/)(kubectl|oc|talosctl)(?:-[\w.-]+)?\.exe$|^kubecolor$/.exec(program);
  if (alias) return { ...command, words: [alias[1] ?? alias[2] ?? 'kubectl', ...args] };
  if (/^g(?:date|sed|grep|sort|head|tail|xargs|readlink|timeout)$/.test(program)) return { ...command, words: [program.slice(1), ...args] };
  if (program === 'sops' && args[0] === 'exec-env' && args.length === 3) return { ...command, words: ['sh', '-c', args[2]!] };
  if (LAUNCHERS.test(program)) {
    const prefix = LAUNCHER.exec([program, ...args.slice(0, 50).map((word) => word.replaceAll(/\s/g, '_'))].join(' '))?.[0];
    return prefix === undefined ? undefined : { ...command, words: command.words.slice(prefix.split(' ').length) };
  }
  const valued = lookUp(WRAPPERS, program);
  if (valued === undefined) return undefined;
  const { operands, has } = parseOptions(args, valued, true);
  if (program === 'command' && has('v', 'V')) return { ...command, words: ['which', ...operands] };
  if (program === 'sudo' && operands.length === 0 && has('i', 's')) return { ...command, words: ['sh'] };
  const words = operands.slice(Number(WITH_OPERAND.has(program)));
  const environment = { ...command.environment };
  while (/^\w+=/.test(words[0] ?? '')) {
    const [name = '', ...value] = words.shift()!.split('=');
    environment[name] = value.join('=');
  }
  return { ...command, environment, words: words[0] === '-c' ? ['sh', ...words] : words };
}
