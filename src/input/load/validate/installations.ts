/** The commands and tasks of a runbook that install packages. */
import { COMMAND_MODULES } from '../../runbooks/ansible/task.js';
import type { Invocation } from '../../runbooks/runbook.js';

const PACKAGE_MANAGER = /^(?:apt|apt-get|dnf5?|yum|zypper|package)$/;
const INSTALLS = /^(?:install|upgrade|update|downgrade)$/;

interface Installation {
  readonly invocation: Invocation;
  readonly manager: string;
  /** May have other words of the call too. */
  readonly packages: readonly string[];
}

/** The program or module, if the call installs packages. The commands inside ssh are invocations of their own. */
export function managerOf({ shell, module = '', texts }: Invocation): string | undefined {
  if (!shell) return PACKAGE_MANAGER.test(module) && !texts().some((text) => /^state: (?:absent|removed)/.test(text)) ? module : undefined;
  const { words } = shell.command;
  const installs = words.some((word) => INSTALLS.test(word)) && !words.some((word) => /^(?:ssh|echo|printf)$/.test(word));
  return installs && !shell.callsFunction ? words.find((word) => PACKAGE_MANAGER.test(word)) : undefined;
}

/** The last line with the names has their rendered values. */
function packagesOf({ shell, texts }: Invocation): readonly string[] {
  if (shell) return shell.command.words;
  const names = texts().findLast((text) => /^(?:name|pkg|package): /.test(text)) ?? '';
  return names.includes('{{') ? [] : names.split(/[\s,"[\]]+/);
}

/** For a package module or a replaced binary, the reader runs an equivalent command, which the playbook does not have. */
function isEquivalentOf(task: Invocation, { at }: Invocation, manager: string): boolean {
  if (task.at.file !== at.file || task.at.start !== at.start || task.module === 'script') return false;
  return !COMMAND_MODULES.has(task.module ?? '') || !task.texts().some((text) => text.includes(manager));
}

/** Only those that the runbook itself has. */
export function installationsIn(invocations: readonly Invocation[]): Installation[] {
  let task: Invocation | undefined;
  return invocations.flatMap((invocation) => {
    if (!invocation.shell) task = invocation;
    const manager = managerOf(invocation);
    if (manager === undefined || (invocation.shell && task && isEquivalentOf(task, invocation, manager))) return [];
    return { invocation, manager, packages: packagesOf(invocation) };
  });
}
