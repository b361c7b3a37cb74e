/**
 * Finds packages of another minor version that a runbook installs without enabling their repository. pkgs.k8s.io has one for each minor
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
import { invalidCommand, placeAt } from '../../runbooks/problems.js';
import type { Invocation } from '../../runbooks/runbook.js';
import { usesOfInvocation } from './file-uses.js';
import { installationsIn, managerOf } from './installations.js';

/** The first minor version that was released after that date. */
const FIRST_MINOR = 29;

const pinnedPackagePattern = lazyRegex`\b(${kubeletPackages})[=-]1\.(\d\d)\b`;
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
  const manager = managerOf(invocation);
  if (!shell) {
    const text = texts().join('\n');
    const enablesRepository = manager !== undefined && /^enablerepo:/m.test(text);
    return { text, manager, changesSources: writesSources || enablesRepository || module.endsWith('_repository') };
  }
  const { words } = shell.command;
  // The commands inside ssh are invocations of their own.
  if (words.includes('ssh')) return { text: '', manager: undefined, changesSources: false };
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

const pinnedIn = ({ shell, texts }: Invocation): RegExpExecArray | null =>
  pinnedPackagePattern().exec(shell ? shell.command.words.join(' ') : texts().join('\n'));

/** The minor version that a call writes into the sources. A line that it deletes or only searches for sets none. */
function minorSetBy({ text }: PackageCall): number | undefined {
  if (/^state: absent|state=absent|--remove\b/m.test(text)) return undefined;
  const isSubstitution = /\bsed\b/.test(text);
  const pattern = isSubstitution
    ? /\bs([/|#@,]).*\1(?:.*stable:\\?\/)?v1\\?\.(\d\d)\b[^\d\n]*\1/g
    : /(stable):\/v1\.(\d\d)\/(?:deb|rpm)\b/g;
  const written = text.replaceAll(/^(?:regexp|search_string|gpgkey|signed_by): .*$/gm, '');
  const minors = new Set([...written.matchAll(pattern)].map((match) => Number(match[2])));
  const replacement = /^replace: v1\.(\d\d)$/m.exec(written)?.[1];
  return minors.size === 1 ? [...minors][0] : replacement === undefined ? undefined : Number(replacement);
}

/** The other minor version to which the calls have set the repository, unless one of them may enable the right one. */
function otherMinorIn(calls: readonly Invocation[], minor: number, current: number | undefined): number | undefined {
  const changes = calls.map(readCall).filter(({ changesSources }) => changesSources);
  const last = changes.findLastIndex((call) => minorSetBy(call) !== undefined);
  if (last < 0 || changes.some((call) => enables(call, minor) || minorSetBy(call) === minor)) return undefined;
  const other = minorSetBy(changes[last]!)!;
  // The repository of the present version may stay beside that of a later one.
  const mayStay = current === minor && other > minor;
  return mayStay || changes.slice(last + 1).some(({ text }) => /kube|k8s/.test(text)) ? undefined : other;
}

function problemAt(calls: readonly Invocation[], host: string, name: string, minor: number, inventory: Inventory): Finding | undefined {
  const place = placeAt(calls.at(-1)!.at);
  const current = minorOn(host, inventory);
  const other = otherMinorIn(calls, minor, current);
  if (other !== undefined) {
    const message = `this command does not find ${name} 1.${minor}, because an earlier step sets the package repository to v1.${other}`;
    return invalidCommand(message, `set the repository to v1.${minor}`, place, 'error');
  }
  const omission = inventory.assumed || (current ?? minor) === minor ? undefined : omissionIn(calls, minor);
  if (!omission) return undefined;
  const { missing, advice } = omission;
  const text = `this command may not find ${name} 1.${minor}, because no earlier step on ${host} ${missing}`;
  return unusedInput('input/plan', place, identified(text, 'packages/repository'), advice, { doubt: {}, remediation: advice });
}

/** One finding for each plan, at the first installation that may fail. */
export function packageRepositoryProblems({ plan, inventory }: Pair, invocations: readonly Invocation[]): Finding[] {
  const installations = new Set(installationsIn(invocations).map(({ invocation }) => invocation));
  const checked = new Set<string>();
  const callsByHost = new Map<string, Invocation[]>();
  for (const invocation of invocations) {
    const hosts = invocation.hosts.length > 0 ? invocation.hosts : [''];
    for (const host of hosts) callsByHost.getOrInsertComputed(host, () => []).push(invocation);
    if (!installations.has(invocation)) continue;
    const [, name, digits] = pinnedIn(invocation) ?? [];
    const minor = Number(digits);
    if (name === undefined || minor < FIRST_MINOR) continue;
    for (const host of hosts.filter((one) => !checked.has(`${one} ${minor}`))) {
      checked.add(`${host} ${minor}`);
      const finding = problemAt(callsByHost.get(host)!, host, name, minor, inventory);
      if (finding) return [{ ...finding, plan: plan.name, cluster: inventory.name }];
    }
  }
  return [];
}
