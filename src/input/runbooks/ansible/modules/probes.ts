/** Installers check whether a host is already set up. For a node of the cluster, the answer is known. */
import { findNode, type Node } from '../../../../model/inventory.js';
import { lazy } from '../../../../model/memoize.js';
import { lazyRegex, lazyRegexWith } from '../../../../model/regex.js';
import { agentUnits, fromPlatforms, platformsWith, serverUnits } from '../../../../kubernetes/platforms/names.js';
import { simpleCommands, unknownNames } from '../../../../source/shell.js';
import { isTool } from '../../commands/programs.js';
import type { RunbookStep } from '../../runbook.js';
import { distributionUnitOf, hasFile, type NodeRole, roleOf, runsUnit } from '../../cluster/roles.js';
import { isYes, partlyKnown, textOf } from '../jinja/values.js';
import { report } from '../state.js';
import { adviceFor, type Call, gateSteps, NOTHING, type Outcome } from './call.js';

/** The node where a module runs, unless the playbook has reset it. */
export const memberOf = ({ run: { context, reset }, node }: Call): Node | undefined =>
  context.inventory && node !== undefined && !reset.has(node) ? findNode(context.inventory, node) : undefined;

const roleAt = (call: Call): NodeRole | undefined => memberOf(call) && roleOf(call.run.context.inventory, call.node!);

export const localKubeconfigs = lazy(() => fromPlatforms(({ localKubeconfigFolder }) => localKubeconfigFolder));
/** One request, to the server in the default or the distribution's kubeconfig. */
const asksApiPattern = lazyRegex`^(?!.*(?:--server(?!=https://127\.0\.0\.1:)|--context| -s |--kubeconfig[ =](?!${localKubeconfigs})))(?:sudo )?(?:PATH=\S+ )?(?:\S*${() => platformsWith(({ kubectlSubcommands }) => kubectlSubcommands)} )?\S*kubectl (?:--kubeconfig[ =]\S+ )?get [^|;&\n]+$`;

/** Without a kubeconfig that points at its own host, any API server may answer. */
export function asksOwnApiServer(call: Call, command: string): boolean {
  const role = roleAt(call);
  return role?.isServer === true && role.distribution?.localKubeconfigFolder !== undefined && asksApiPattern().test(command);
}

/** The API server of such a server uses only its local etcd member, so an answer shows that the member has rejoined. */
export const ownApiServerGates = (call: Call, node: string): RunbookStep[] => [
  ...gateSteps(call, 'apiserver-ready', node),
  ...(call.run.context.inventory?.etcd?.topology === 'stacked' ? gateSteps(call, 'etcd-healthy') : []),
];

/** For a unit whose name is computed at run time from a variable, an expression or a query that names the node's distribution. */
export function distributionUnit(call: Call, written: string): string | undefined {
  const role = roleAt(call);
  const unit = role && distributionUnitOf(role);
  const distribution = role?.distribution?.name ?? '';
  const lines = call.run.context.files.read(call.at.file)?.split('\n') ?? [];
  const source = textOf([call.task.args, unknownNames(written), lines.filter((line) => /systemctl (?:list-unit|is-)/.test(line))]);
  if (!unit || !source.includes(distribution)) return undefined;
  report(call.run, 'info', call.at, `assuming that this is the service of ${distribution}`, adviceFor(written));
  return unit;
}

const unitAsValuePattern = lazyRegexWith(
  'g',
)`(?<![\w/.-])${() => [...serverUnits(), ...agentUnits()]}(?=(?:\.service)?['"]? *(?:[,\]}\n]|$|state=))`;

/** Playbooks try the units of both servers and agents, or choose by an unknown condition. Only the one that the node runs has an effect. */
export function isUnitOfOtherRole(call: Call, unit: string): boolean {
  const { run, scope, task, target, at } = call;
  const role = roleAt(call);
  const mayNotApply = target.assumptions.length > 0 || isYes(scope.keywords['ignore_errors']) || task.fields['failed_when'] === false;
  if (!mayNotApply || runsUnit(role, unit) !== false) return false;
  return (run.context.files.read(at.file)?.match(unitAsValuePattern()) ?? []).some((other) => runsUnit(role, other) === true);
}

/** For the `creates` of a command. Only kubeadm's files count: an upgrade may have removed a binary to install it again. */
export const isKnownToExist = (call: Call, path: unknown): boolean =>
  roleAt(call)?.distribution === undefined && hasFile(roleAt(call), textOf(path)) === true;

export function stat(call: Call): Outcome {
  const found = hasFile(roleAt(call), textOf(call.args()['path']));
  return found === undefined
    ? NOTHING
    : { steps: [], result: { stat: partlyKnown(textOf(call.task.fields['register']), { exists: found }) } };
}

/** A node that is managed with Ansible has Python. */
export const pythonProbe = (call: Call, command: string): Outcome | undefined =>
  /^(?:which|command -v) python3?$/.test(command) && memberOf(call) ? { steps: [], result: { rc: 0, failed: false } } : undefined;

/** The kubelet of a node runs unless the playbook has stopped it. Distributions have no such unit. */
export function kubeletProbe(call: Call, command: string): Outcome | undefined {
  const asks = /^(?:sudo )?systemctl is-active kubelet(?:\.service)?$/.test(command) && !('until' in call.task.fields);
  if (!asks || !isKnownToExist(call, '/etc/kubernetes/kubelet.conf') || call.run.stopped.has(`${call.node}/kubelet`)) return undefined;
  return { steps: [], result: { rc: 0, failed: false, stdout: 'active', stdout_lines: ['active'] } };
}

/** A task that looks up where a program is installed prints a path that ends in its name. Conditions do not rely on that. */
export function programProbe({ run, task, target }: Call, command: string): Outcome | undefined {
  const [, program] = /^(?:if )?(?:which|command -v) ([\w-]+)/.exec(command) ?? [];
  if (
    !program ||
    !isTool(program) ||
    !simpleCommands(command).every(({ words }) => /^(?:which|command|echo|exit|true|test|:|\[+)$/.test(words[0] ?? ''))
  )
    return undefined;
  run.host(target.host).tentative.add(textOf(task.fields['register']));
  return { steps: [], result: { stdout: program, stdout_lines: [program] } };
}
