/** Playbooks install kubeadm first, and then ask it for the version to upgrade to. */
import type { Call } from '../../../input/runbooks/ansible/modules/call.js';
import { requestedVersion } from '../../../input/runbooks/commands/versions.js';
import type { AnsiblePart } from '../../../input/runbooks/subject-parts.js';

/** The version is cut out of the command that kubeadm proposes. */
const PLANNED = /^(?:sudo )?kubeadm upgrade plan[^|]*\|[^;&]*upgrade apply[^;&]*(?:print \$(?:4|NF)|grep -o)/;

/** Remembers which version a command installs, and that it resets its node. */
function record({ run, host, node }: Call, command: string): void {
  const [, requested] = /\b(?:install|upgrade|update) (?:[^\n;&|]* )?['"]?kubeadm\b(\S*)/.exec(command) ?? [];
  if (requested !== undefined) run.host(host).setupToolVersion = requestedVersion(requested);
  if (node !== undefined && /\bkubeadm\s+reset\b/.test(command)) run.reset.add(node);
}

function printedVersion({ run, host }: Call, command: string): string | undefined {
  const version = run.host(host).setupToolVersion;
  const format = /^\S*kubeadm version (?:-o|--output)[ =]?(short|json)$/.exec(command)?.[1];
  if (!version || !(format || PLANNED.test(command))) return undefined;
  return format === 'json' ? JSON.stringify({ clientVersion: { gitVersion: `v${version}` } }) : `v${version}`;
}

/** Replaces `$(kubeadm version -o short)` by the version that was installed. */
function substitute({ run, host }: Call, command: string): string {
  const version = run.host(host).setupToolVersion;
  return version ? command.replaceAll(/\$\(kubeadm version (?:-o|--output)[ =]?short\)/g, `v${version}`) : command;
}

/** An upgrade without the flags in which branches may differ. Undefined for any other command. */
const comparable = (command: string): string | undefined =>
  /^kubeadm upgrade (?:apply|node)\b/.test(command)
    ? command.replace(/ -(?:y|f|-yes|-force|-ignore-preflight-errors=\S+)(?= |$)/g, '')
    : undefined;

export const ansible: AnsiblePart = { record, printedVersion, substitute, comparable };
