/** How playbooks install k3s and RKE2. Each way is read as the equivalent call of the installer. */
import type { Call } from '../../../input/runbooks/ansible/modules/call.js';
import { quote } from '../../../input/runbooks/ansible/jinja/filters.js';
import { textOf } from '../../../input/runbooks/ansible/jinja/values.js';
import type { AnsiblePart } from '../../../input/runbooks/subject-parts.js';
import type { RunbookStep } from '../../../input/runbooks/runbook.js';
import { savedInstaller } from './installer.js';

const INSTALLER = /^(?:(?:ba)?sh )?\S*(?:install|k3s|rke2)[\w-]*\.sh\b|\bget\.(?:k3s|rke2)\.io\b[^=]*$/;
const SETTING = /^INSTALL_(?:K3S|RKE2)_(?:VERSION|CHANNEL|TYPE|SKIP_START|SKIP_ENABLE)$/;
/** These choose between a server and an agent, as the arguments do. */
const ROLE_SETTING = /^(?:INSTALL_K3S_EXEC|K3S_URL|K3S_CLUSTER_INIT)$/;
/** What follows the name of a saved installer, or the shell that one is piped into. */
const ARGUMENTS = /(?:\.sh|\|[^|]*?\b(?:ba)?sh +-s(?: +--?(?= ))?) +([^|;&<>\n]*)/;

/** Replaces the binary, and leaves the service alone. */
export function replaceBinary(name: string, version: string | undefined): string {
  const settings = [name === 'k3s' && 'INSTALL_K3S_SKIP_START=true', version && `INSTALL_${name.toUpperCase()}_VERSION=${version}`];
  return `curl -sfL https://get.${name}.io | ${[...settings.filter(Boolean), 'sh -'].join(' ')}`;
}

/** The installers are often saved under another name, and get their settings from `environment`. */
function asInstaller({ run, host }: Call, text: string, environment: () => ReadonlyMap<string, string>): string | undefined {
  const [, path = '', operands] = /^(?:(?:ba)?sh )?(\S+)(?: +([^|;&<>\n]*))?$/.exec(text) ?? [];
  const saved = run.host(host).scripts.get(path);
  const isSaved = saved !== undefined && ['k3s', 'rke2'].some((name) => saved === savedInstaller(`https://get.${name}.io`));
  if (!(isSaved || INSTALLER.test(text)) || /uninstall|killall/.test(text)) return undefined;
  const settings = [...environment()].filter(([name]) => SETTING.test(name));
  const product =
    settings[0]?.[0].split('_')[1]!.toLowerCase() ?? /(k3s|rke2)[-_]install\.sh|install[-_](k3s|rke2)\.sh/.exec(text)?.slice(1).join('');
  const roleSettings = [...environment()].filter(([name]) => ROLE_SETTING.test(name));
  const assignments = [...settings, ...roleSettings].map(([name, value]) => `${name}=${quote(value)}`).join(' ');
  const args = (isSaved ? operands : ARGUMENTS.exec(text.replaceAll('\\\n', ' '))?.[1])?.trim();
  return product && `curl -sfL https://get.${product}.io | ${assignments} sh ${args ? `-s - ${args}` : '-'}`;
}

/** An installer that `uri` has fetched, as the input of a shell. */
const pipedInstaller = (text: string, stdin: string): string | undefined => savedInstaller(stdin) && `curl -sfL ${stdin} | ${text}`;

/**
 * Replacing the k3s or RKE2 binary and restarting k3s each get our estimate for a restart. With the defaults for commands and upgrades,
 * a service that is stopped meanwhile would be down for ten minutes.
 */
function withK3sDuration(step: RunbookStep): RunbookStep {
  const { command, component } = step.document;
  const isQuick = /INSTALL_K3S_SKIP_START=true|get\.rke2\.io/.test(textOf(command)) || textOf(component).startsWith('k3s');
  return isQuick ? { ...step, document: { duration: { least: '5s', likely: '15s', most: '60s' }, ...step.document } } : step;
}

export const ansible: AnsiblePart = {
  asInstaller: (call, text, stdin, environment) => asInstaller(call, text, environment) ?? pipedInstaller(text, stdin),
  withDuration: withK3sDuration,
  binary: { name: /k3s|rke2/, build: /\+(?:k3s|rke2r)\d+/, replace: replaceBinary },
};
