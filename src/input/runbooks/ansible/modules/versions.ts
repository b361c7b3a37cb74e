/** Infers versions that a playbook looks up at run time from its own text. `x` is an unknown patch version. */
import { registered } from '../../../../model/registry.js';
import { findResult } from '../../../../model/collections.js';
import { lazyRegex } from '../../../../model/regex.js';
import { kubeletPackages } from '../../../../kubernetes/platforms/names.js';
import { unknownValue } from '../../../../source/shell.js';
import { looksDisruptive } from '../../commands/steps.js';
import { requestedVersion } from '../../commands/versions.js';
import type { Iteration } from '../iterations.js';
import { mappingOf, textOf } from '../jinja/values.js';
import { report } from '../state.js';
import { argumentsOf, type Task } from '../task.js';
import { adviceFor, type Call, type Outcome } from './call.js';

const searchPattern = lazyRegex`^(?:set -[\w -]+[;\n]\s*)?(?:apt-cache (?:madison|policy|show)|(?:apt|dnf|yum) [^|]*list) [^|]*${kubeletPackages}\b[^|]*\|`;

/** A search for a version of a package finds it, and kubeadm has the version that was installed. Conditions do not rely on either. */
export function versionProbe(call: Call, command: string): Outcome | undefined {
  const isSearch = searchPattern().test(command) && /\b(?:awk|cut)\b/.test(command) && !looksDisruptive(command);
  const own = findResult(registered('platformAnsible'), (part) => part.printedVersion?.(call, command));
  const stdout = own ?? (isSearch ? requestedVersion(command) : undefined);
  const name = textOf(call.task.fields['register']);
  if (stdout === undefined || name === '') return undefined;
  call.run.host(call.target.host).tentative.add(name);
  report(call.run, 'info', call.at, `assuming that this prints ${stdout}`, adviceFor(unknownValue(name)));
  return { steps: [], result: { stdout, stdout_lines: [stdout] } };
}

const namesRepository = ({ args }: Task): boolean => textOf(args).includes('core:/stable:');

export const mayChangeRepository = (task: Task): boolean => task.module.endsWith('_repository') || namesRepository(task);

/** Each repository of pkgs.k8s.io has one minor version. */
export function noteRepository({ task, scope, target, environment }: Iteration): void {
  if (mappingOf(task.args)['state'] === 'absent' || !namesRepository(task)) return;
  const { regexp: _pattern, ...written } = argumentsOf(task, scope, environment);
  const versions = new Set(textOf(written).match(/(?<=stable:\/v)1\.\d\d\b/g));
  scope.batch.run.host(target.host).repository = versions.size === 1 ? `${[...versions][0]}.x` : undefined;
}

/** Only the first `etcd --version` on a host is answered, because later tasks may replace the binary. */
export function etcdVersionProbe({ run, host }: Call, command: string): Outcome | undefined {
  const version = run.context.inventory?.etcd?.version;
  if (!version || !/^\S*etcd --version$/.test(command) || run.host(host).hasReadEtcdVersion) return undefined;
  run.host(host).hasReadEtcdVersion = true;
  const stdout = `etcd Version: ${version.replace(/^v/, '')}`;
  return { steps: [], result: { stdout, stdout_lines: [stdout], rc: 0, failed: false } };
}
