/** A shell whose script is not available: an installer that is downloaded, or a file outside the repository. */
import { formatCommand, hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { printsDisruption, setsUpShell } from '../commands/disruptive.js';
import { installerPatterns } from '../commands/installers.js';
import { traitsOf } from '../commands/programs.js';
import { report, type State, type Status, UNKNOWN_OUTPUT } from './state.js';
import { addSteps } from './steps.js';
import { NAME_THE_HOST, variableAdvice } from './unknowns.js';
import { scalarOf } from './variables.js';
import { inputOf } from './streams.js';

/** `eval`, `source` or `sh -c` of a program's output on a node. Undefined for any other command. */
export function runsOutput(state: State, program: string, [first = '', second = '']: readonly string[]): Status {
  const { at, hosts, session, written } = state;
  const isSourced = program === 'source' || program === '.';
  const text =
    program === 'eval' ? first : isSourced ? written.get(first) : traitsOf(program).isShell && first === '-c' ? second : undefined;
  if (!hosts || hosts.some(hasUnknown) || !text?.startsWith(UNKNOWN_OUTPUT)) return undefined;
  session.maybeSet.add('*');
  if (!setsUpShell(state.commandText))
    addSteps(state, [
      {
        at,
        document: { action: 'run', command: formatCommand({ words: ['eval', UNKNOWN_OUTPUT], environment: {}, writes: [] }), nodes: hosts },
      },
    ]);
  return 0;
}

export function runUnavailable(state: State, shell: SimpleCommand): Status {
  const { at, hosts, producer, session } = state;
  const isPiped = inputOf(state) !== undefined && !shell.words.slice(1).some((word) => /\.(?:ba)?sh$/.test(word));
  const settings = [...state.variables.keys()].filter((name) => isPiped && installerPatterns().some(({ setting }) => setting.test(name)));
  const environment = { ...Object.fromEntries(settings.map((name) => [name, scalarOf(state, name) ?? ''])), ...shell.environment };
  const command = [(isPiped && producer) || [], formatCommand({ ...shell, environment })].flat().join(' | ');
  const isInstaller = installerPatterns().some(({ host }) => host.test(command));
  const isScript = session.scripts.size > 0;
  if (hosts?.some(hasUnknown)) {
    report(state, 'error', 'this command depends on an unknown value and is not simulated', variableAdvice(state, hosts.join(' ')));
    return 0;
  }
  if (isInstaller && !hosts && isScript && !state.recording) {
    report(state, 'error', 'this command acts on the host that runs the script and is not simulated', NAME_THE_HOST);
    return 0;
  }
  if (isPiped && !isInstaller && printsDisruption(state.pipedFrom)) {
    const generated = `${state.pipedFrom.trim()} ${formatCommand(shell)}`;
    addSteps(state, [{ at, document: { action: 'run', command: generated, ...(hosts && { nodes: hosts }) } }]);
    return 0;
  }
  if (hosts && isScript && !(isPiped && producer) && !state.statedEffect)
    report(
      state,
      'warning',
      'the script that runs on the node is not in the repository',
      'add the file, or describe the line in a premortem: comment',
    );
  addSteps(state, [{ at, document: { action: 'run', command, ...(hosts && { nodes: hosts }) } }]);
  return 0;
}
