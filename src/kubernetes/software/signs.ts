/** Reads the names by which the program of a container can be recognized. The values of flags and variables are left out. */
import type { ProgramSigns } from '../../model/cluster-object.js';
import { isRecord, type Json, recordOf, recordsOf, stringOf } from '../../model/values.js';

/** Words that precede the executable of a command: shells, wrappers, and assignments. */
const WRAPPER = /^(?:(?:ba|a|da)?sh|exec|env|tini|dumb-init|then|else|do|[\w-]*entrypoint(?:\.sh)?|\w+=.*)$/;
const FLAG = /^--?([a-zA-Z][\w.-]*)(?:=|$)/;

/** The executable of a command, followed by its subcommands and flags as `--name`. */
function namesInCommand(command: string): string[] {
  const names: string[] = [];
  let position: 'start' | 'wrapper' | 'subcommand' | 'flags' = 'start';
  for (const word of command.match(/[^\s'"\\]+/g) ?? []) {
    const name = word.includes('=') ? word : word.slice(word.lastIndexOf('/') + 1);
    if (word.startsWith('-')) {
      const flag = FLAG.exec(word)?.[1];
      if (flag !== undefined) names.push(`--${flag}`);
      if (position !== 'wrapper' || word.length > 4) position = 'flags';
    } else if (position === 'subcommand') names.push(`--${name}`);
    else if (position !== 'flags') {
      position = WRAPPER.test(name) ? 'wrapper' : 'subcommand';
      if (position === 'subcommand') names.push(name);
    }
  }
  return names;
}

export function namesIn(commandLine: unknown): string[] {
  const words = [commandLine].flat(2).filter((word) => typeof word === 'string');
  return words.length === 0
    ? []
    : words
        .join(' ')
        .split(/[;&|]|(?<!\\)\n/)
        .flatMap(namesInCommand);
}

export function signsOf({ image, command, args, env, envFrom, readinessProbe, livenessProbe }: Json): ProgramSigns {
  const probes = [readinessProbe, livenessProbe].filter(isRecord);
  const commands = probes.map(({ exec }) => recordOf(exec).command).filter(Boolean);
  return {
    image: stringOf(image),
    arguments: (command ?? args) == null ? [] : namesIn([command, args]),
    variables: recordsOf(env).map(({ name }) => stringOf(name)),
    probes: commands.flatMap(namesIn).filter((name) => !name.startsWith('-')),
    mayBeClient: probes.some(({ httpGet }) => httpGet != null) || recordsOf(envFrom).some(({ configMapRef }) => configMapRef != null),
  };
}
