import { existsSync, writeSync } from 'node:fs';
import { parse, type Request } from './arguments.js';
import { escape, inert } from '../model/escape.js';
import type { CommandError } from '../model/command-error.js';
import { helpOf, overview, shortHelpOf } from './help.js';
import { print, printToStderr } from './terminal/streams.js';
import { VERSION } from '../project/version.js';
import { withoutSecrets } from '../source/secrets/find.js';
import '../plugins/registry/traits.js';

/** The exit status after an internal error: `EX_SOFTWARE` of sysexits.h, which differs from the documented 0, 1 and 2. */
export const BUG = 70;

/** Runs a command line and sets the exit status. It does not exit by itself, so that all output is flushed. */
export async function run(argv: readonly string[]): Promise<void> {
  process.on('uncaughtException', (error) => {
    process.exitCode = reportError(error);
    process.exit();
  });
  try {
    process.exitCode = await dispatch(parse(argv, existsSync));
  } catch (error) {
    process.exitCode = reportError(error);
  }
}

async function dispatch({ command, paths, values }: Request): Promise<number> {
  if (!command) {
    print(values.version ? `${VERSION}\n` : overview());
    return 0;
  }
  if (values.help) {
    print(values.fullHelp ? helpOf(command) : shortHelpOf(command));
    return 0;
  }
  const loaded = await command.load();
  if (values.output === undefined) return loaded.run(paths, values);
  return (await import('./output.js')).withFormatNote(command, values, () => loaded.run(paths, values));
}

/** Prints an error to standard error and returns the exit status. */
function reportError(error: unknown): number {
  if (error instanceof Error && error.name === 'CommandError') {
    const { hint } = error as CommandError;
    // The message can contain arguments and file names.
    printToStderr(`premortem: ${escape(withoutSecrets(error.message))}\n${hint ? `${hint.split('\n').map(escape).join('\n')}\n` : ''}`);
    return 2;
  }
  const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const lines = stack
    .split('\n')
    .slice(0, 16)
    .map((line) => inert(escape(withoutSecrets(line))))
    .join('\n');
  // Writes synchronously, because the process ends right after the handler of uncaught exceptions.
  writeSync(
    2,
    `premortem: this is a bug in premortem, not in your files. The output is incomplete.
Please report it with the command line and the lines below. Only the error message can contain your data.

premortem ${VERSION}, Node ${process.version}, ${process.platform}
${lines}
`,
  );
  return BUG;
}
