/**
 * Asks about packages of another minor version that a runbook installs without enabling their repository. pkgs.k8s.io has one for each minor
 * version, and is the only source of the versions since September 2023
 * (https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-linux-nodes/#changing-the-package-repository).
 */
import { kubeletPackages } from '../../../kubernetes/platforms/names.js';
import { parseVersion } from '../../../kubernetes/versions.js';
import type { Finding } from '../../../model/finding.js';
import { findNode, type Inventory } from '../../../model/inventory.js';
import type { Pair } from '../../../model/plan.js';
import { lazyRegex } from '../../../model/regex.js';
import { identified } from '../../../model/wording.js';
import { formatCommand } from '../../../source/shell.js';
import { unusedInput } from '../../read/explain/problem.js';
import { placeAt } from '../../runbooks/problems.js';
import type { Invocation } from '../../runbooks/runbook.js';
import { usesOfInvocation } from './file-uses.js';

/** The first minor version that was released after that date. */
const FIRST_MINOR = 29;

const pinnedPackagePattern = lazyRegex`\b(${kubeletPackages})[=-]1\.(\d\d)\b`;
const PACKAGE_MANAGER = /^(?:apt|apt-get|dnf5?|yum|zypper|package)$/;
const INSTALLS = /^(?:install|upgrade|update|downgrade)$/;
const SOURCE_FILE = /^\/etc\/(?:apt\/sources\.list(?:\.d\/.*(?:\.list|\.sources|\*))?|(?:yum\.|zypp\/)repos\.d\/.*(?:\.repo|\*))$/;
/** These change the sources without naming their file. */
const SOURCE_COMMAND = /\b(?:(?:add-apt|apt-add)-repository|config-manager|addrepo)\b|--(?:enablerepo|repofrompath)\b/;
const REFRESHES_LISTS = /\bapt(?:-get)?(?: -\S+)* update\b|\b(?:add-apt|apt-add)-repository\b|^update[_-]cache: (?!false|no)/im;

/** What a call does with packages, in the words of its command or task. */
interface PackageCall {
  readonly text: string;
  readonly manager: string | undefined;
  readonly changesSources: boolean;
}

function readCall(invocation: Invocation): PackageCall {
  const { shell, module = '', texts } = invocation;
  const writesSources = usesOfInvocation(invocation).some(({ footprint }) => footprint.writes?.some((path) => SOURCE_FILE.test(path)));
  if (!shell) {
    const manager = PACKAGE_MANAGER.test(module) ? module : undefined;
    const text = texts().join('\n');
    const enablesRepository = manager !== undefined && /^enablerepo:/m.test(text);
    return { text, manager, changesSources: writesSources || enablesRepository || module.endsWith('_repository') };
  }
  const { words } = shell.command;
  // The commands inside ssh are invocations of their own.
  if (words.includes('ssh')) return { text: '', manager: undefined, changesSources: false };
  const manager = words.some((word) => INSTALLS.test(word)) ? words.find((word) => PACKAGE_MANAGER.test(word)) : undefined;
  const command = formatCommand(shell.command);
  return { text: `${command}\n${shell.input ?? ''}`, manager, changesSources: writesSources || SOURCE_COMMAND.test(command) };
}

/** A substitution names the new version last. A template or a copied file shows none, and its name proves nothing. */
function enables({ text }: PackageCall, minor: number): boolean {
  const written = text.replaceAll(/^(?:regexp|search_string): .*$/gm, '');
  const named = [...written.matchAll(/(?<![\d.])1\\?\.(\d\d)\b/g)];
  return Number(named.at(-1)?.[1]) === minor;
}

interface Omission {
  readonly missing: string;
  readonly advice: string;
}

/** `calls` end with the installation. */
function omissionIn(calls: readonly Invocation[], minor: number): Omission | undefined {
  const all = calls.map(readCall);
  const enabling = all.findIndex((call) => call.changesSources && enables(call, minor));
  if (enabling < 0)
    return {
      missing: `is known to enable the package repository of v1.${minor}`,
      advice: `enable the repository of v1.${minor} on each node first. If a node has it already, or gets it from a file, accept this question`,
    };
  const isRefreshed = calls[enabling]!.module === 'apt_repository' || all.slice(enabling).some(({ text }) => REFRESHES_LISTS.test(text));
  if (isRefreshed || !all.at(-1)!.manager!.startsWith('apt')) return undefined;
  return { missing: 'updates the package lists after the change of the repository', advice: 'run apt-get update before this line' };
}

const minorOn = (host: string, inventory: Inventory): number | undefined =>
  parseVersion(findNode(inventory, host)?.kubeletVersion ?? '')?.minor;

const pinnedIn = ({ shell, module = '', texts }: Invocation): RegExpExecArray | null => {
  if (shell) return pinnedPackagePattern().exec(shell.command.words.join(' '));
  return PACKAGE_MANAGER.test(module) ? pinnedPackagePattern().exec(texts().join('\n')) : null;
};

/** One question for each plan, at the first installation that may fail. */
export function packageRepositoryProblems({ plan, inventory }: Pair, invocations: readonly Invocation[]): Finding[] {
  if (inventory.assumed) return [];
  const checked = new Set<string>();
  const callsByHost = new Map<string, Invocation[]>();
  for (const invocation of invocations) {
    for (const host of invocation.hosts) callsByHost.getOrInsertComputed(host, () => []).push(invocation);
    const [, name, digits] = pinnedIn(invocation) ?? [];
    const minor = Number(digits);
    if (name === undefined || minor < FIRST_MINOR || readCall(invocation).manager === undefined) continue;
    for (const host of invocation.hosts) {
      const current = minorOn(host, inventory) ?? minor;
      if (current === minor || checked.has(`${host} ${minor}`)) continue;
      checked.add(`${host} ${minor}`);
      const omission = omissionIn(callsByHost.get(host)!, minor);
      if (!omission) continue;
      const text = `this command may not find ${name} 1.${minor}, because no earlier step on ${host} ${omission.missing}`;
      const message = identified(text, 'packages/repository');
      const { advice } = omission;
      const finding = unusedInput('input/plan', placeAt(invocation.at), message, advice, { doubt: {}, remediation: advice });
      return [{ ...finding, plan: plan.name, cluster: inventory.name }];
    }
  }
  return [];
}
