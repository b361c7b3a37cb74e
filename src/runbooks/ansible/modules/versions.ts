/** Infers versions that a playbook looks up at run time from its own text. `x` is an unknown patch version. */
import { unknownValue } from '../../../source/shell.js';
import { looksDisruptive } from '../../commands/steps.js';
import type { Iteration } from '../iterations.js';
import { mappingOf, textOf } from '../jinja/values.js';
import { report } from '../state.js';
import { argumentsOf, type Task } from '../task.js';
import { adviceFor, type Call, type Outcome } from './call.js';

const SEARCH = /^(?:set -[\w -]+[;\n]\s*)?(?:apt-cache (?:madison|policy|show)|(?:apt|dnf|yum) [^|]*list) [^|]*kube(?:adm|let)\b[^|]*\|/;

/** The version is cut out of the command that kubeadm proposes. */
const PLANNED = /^(?:sudo )?kubeadm upgrade plan[^|]*\|[^;&]*upgrade apply[^;&]*(?:print \$(?:4|NF)|grep -o)/;

function versionIn(text: string): string | undefined {
  const [, minor, patch = 'x'] = /\b1\\?\.(\d\d)(?:\\?\.(\d+))?/.exec(text) ?? [];
  return minor && `1.${minor}.${patch}`;
}

export function noteKubeadmPackage({ run, host }: Call, command: string): void {
  const [, requested] = /\b(?:install|upgrade|update) (?:[^\n;&|]* )?['"]?kubeadm\b(\S*)/.exec(command) ?? [];
  if (requested !== undefined) run.host(host).kubeadm = versionIn(requested);
}

function printedVersion({ run, host }: Call, command: string): string | undefined {
  const { kubeadm } = run.host(host);
  if (/^\S*kubeadm version (?:-o|--output)[ =]?short$/.test(command)) return kubeadm && `v${kubeadm}`;
  if (/^\S*kubeadm version (?:-o|--output)[ =]?json$/.test(command))
    return kubeadm && JSON.stringify({ clientVersion: { gitVersion: `v${kubeadm}` } });
  if (PLANNED.test(command)) return kubeadm && `v${kubeadm}`;
  return SEARCH.test(command) && /\b(?:awk|cut)\b/.test(command) && !looksDisruptive(command) ? versionIn(command) : undefined;
}

/** A search for a version of a package finds it, and kubeadm has the version that was installed. Conditions do not rely on either. */
export function versionProbe(call: Call, command: string): Outcome | undefined {
  const stdout = printedVersion(call, command);
  const name = textOf(call.task.fields['register']);
  if (stdout === undefined || name === '') return undefined;
  call.run.host(call.target.host).tentative.add(name);
  report(call.run, 'info', call.at, `assuming that this prints ${stdout}`, adviceFor(unknownValue(name)));
  return { steps: [], result: { stdout, stdout_lines: [stdout] } };
}

export const namesRepository = ({ args }: Task): boolean => textOf(args).includes('core:/stable:');

/** Each repository of pkgs.k8s.io has one minor version. */
export function noteRepository({ task, scope, target, environment }: Iteration): void {
  if (mappingOf(task.args)['state'] === 'absent' || !namesRepository(task)) return;
  const { regexp: _pattern, ...written } = argumentsOf(task, scope, environment);
  const versions = new Set(textOf(written).match(/(?<=stable:\/v)1\.\d\d\b/g));
  scope.batch.run.host(target.host).repository = versions.size === 1 ? `${[...versions][0]}.x` : undefined;
}

/** Replaces `$(kubeadm version -o short)` by the version that was installed. */
export function withKubeadmVersion({ run, host }: Call, command: string): string {
  const { kubeadm } = run.host(host);
  return kubeadm ? command.replaceAll(/\$\(kubeadm version (?:-o|--output)[ =]?short\)/g, `v${kubeadm}`) : command;
}

/** Only the first `etcd --version` on a host is answered, because later tasks may replace the binary. */
export function etcdVersionProbe({ run, host }: Call, command: string): Outcome | undefined {
  const version = run.context.inventory?.etcd?.version;
  if (!version || !/^\S*etcd --version$/.test(command) || run.host(host).hasReadEtcdVersion) return undefined;
  run.host(host).hasReadEtcdVersion = true;
  const stdout = `etcd Version: ${version.replace(/^v/, '')}`;
  return { steps: [], result: { stdout, stdout_lines: [stdout], rc: 0, failed: false } };
}
