import { addonAdminTools } from '../../../../../kubernetes/addons/installations.js';
import { parseArguments } from '../../flags.js';
import { declaredFlags } from '../../program.js';
import { KUBECTL_FLAGS } from './kubectl.js';

export interface ContainerCommand {
  readonly words: readonly string[];
  readonly namespace: string | undefined;
}

/** The command that `kubectl exec`, `kubectl run` or an add-on's plugin starts in a container, unless an option can replace it. */
export function containerCommand(program: string, args: readonly string[]): ContainerCommand | undefined {
  if (!/^(?:kubectl|oc)$/.test(program)) return undefined;
  const toolbox = addonAdminTools().find((one) => args[0] === one.plugin && args.includes(one.program));
  const start = toolbox ? args.indexOf(toolbox.program) : args.indexOf('--') + 1;
  if (start === 0 || start === args.length) return undefined;
  const { operands, has, value } = parseArguments(
    args.slice(0, start),
    `${declaredFlags(KUBECTL_FLAGS)} i t image= command overrides= privileged`,
  );
  // Without --command, the words are arguments of the image's entry point. BusyBox and Alpine have none.
  const runsWords = has('command') || /^(?:\S+\/)?(?:busybox|alpine)(?::|$)/.test(value('image') ?? '');
  const isPlainRun = operands[0] === 'run' && runsWords && !has('overrides', 'privileged');
  return toolbox || operands[0] === 'exec' || isPlainRun ? { words: args.slice(start), namespace: value('namespace') } : undefined;
}
