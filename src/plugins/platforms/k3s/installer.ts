/**
 * The install script of k3s, which RKE2 and k0s imitate. Only that of k3s restarts the service, unless told not to
 * (https://docs.k3s.io/upgrades/manual, https://docs.k3s.io/reference/env-variables, https://docs.rke2.io/upgrades/manual_upgrade).
 */
import type { Reading } from '../../../input/runbooks/commands/program.js';
import type { InstallerPart } from '../../../input/runbooks/subject-parts.js';
import { hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { INSTALLER_HOST } from './platform.js';

/** Undefined if no word is the URL of an installer or a release. */
function readDownload(words: readonly string[]): Reading | undefined {
  for (const word of words) {
    const name = /^(?:https?:\/\/)?get\.(k3s|rke2|k0s)\.(?:io|sh)\b/.exec(word)?.[1];
    if (name !== undefined) return { effect: { kind: 'download-installer', distribution: name }, immediate: true };
    const version = /\/(?:k3s|rke2|k0s)\/releases\/download\/(v[\w.]+\+[\w.]+)\//.exec(word.replace('%2B', '+'))?.[1];
    if (version !== undefined) return { effect: { kind: 'install', version, starts: false, role: 'control-plane' }, immediate: true };
  }
  return undefined;
}

/** Settings that only say where and how a node registers, or who may read the kubeconfig. */
const REGISTRATION =
  /^(?:--(?:server|cluster-init|(?:agent-)?token(?:-file)?|write-kubeconfig-mode)|K3S_(?:URL|(?:AGENT_)?TOKEN(?:_FILE)?|KUBECONFIG_MODE))$/;

/** The names of the options and variables that the installer passes on to the service. Their values may be credentials. */
function serviceSettings(args: readonly string[], environment: SimpleCommand['environment']): string[] {
  const options = args.flatMap((word) => /^--[a-z][\w-]*/.exec(word) ?? []);
  const variables = Object.keys(environment).filter((name) => name.startsWith('K3S_'));
  const others = args.some(
    (word, index) => hasUnknown(word) && !/^--?[a-z][\w-]+|^-t$/.test(word.includes('=') ? word : (args[index - 1] ?? '')),
  );
  return [...new Set([...options, ...variables])].filter((name) => !REGISTRATION.test(name)).concat(others ? 'those in a variable' : []);
}

/** Settings that are read, or that do not choose what is installed. Others do, such as `COMMIT` and `SKIP_DOWNLOAD`. */
const READ_SETTING = /^(?:VERSION|CHANNEL|TYPE|EXEC|SKIP_START|SKIP_ENABLE|FORCE_RESTART|SYMLINK|SELINUX_WARN|SKIP_SELINUX_RPM)$/;

function unreadSettings(name: string, environment: SimpleCommand['environment']): string[] {
  const prefix = `INSTALL_${name.toUpperCase()}_`;
  const given = Object.keys(environment).filter((key) => key.startsWith(prefix) && !/^(?:false)?$/.test(environment[key]!));
  return given.filter((key) => !READ_SETTING.test(key.slice(prefix.length)));
}

/** The shell that a downloaded installer is piped into. */
function readRun(name: string, { words, environment }: SimpleCommand): Reading {
  const setting = (suffix: string): string => environment[`${name === 'k0s' ? '' : 'INSTALL_'}${name.toUpperCase()}_${suffix}`] ?? '';
  const args = [...words, ...setting('EXEC').split(' '), setting('TYPE')];
  const isServer = args.some((word) => /^(?:server$|--cluster-init|--server)/.test(word));
  const isAgent = args.includes('agent') || ('K3S_URL' in environment && !isServer);
  const starts = name === 'k3s' && setting('SKIP_START') !== 'true' && setting('SKIP_ENABLE') !== 'true';
  // https://docs.k3s.io/datastore/ha-embedded
  const joins = 'K3S_URL' in environment || args.some((word) => /^--(?:server|datastore-endpoint)/.test(word));
  const founds = !joins && (args.some((word) => /^--cluster-init(?:=true)?$/.test(word)) || environment['K3S_CLUSTER_INIT'] === 'true');
  const requested = setting('VERSION');
  const version = requested === '' ? /^v\d+\.\d+$/.exec(setting('CHANNEL'))?.[0] : /^v\d[\w.+-]+$/.exec(requested)?.[0];
  const settings = [...(name === 'k3s' ? serviceSettings(args, environment) : []), ...unreadSettings(name, environment)];
  return {
    ...(settings.length > 0 && { unreadContent: `the installer's settings (${settings.join(', ')})` }),
    effect: { kind: 'install', version, starts, role: isAgent ? 'worker' : 'control-plane', ...(founds && { foundsCluster: true }) },
    looksDisruptive: starts,
    immediate: !starts,
    ...(version === undefined && { unknownVersion: hasUnknown(requested) ? requested : '' }),
  };
}

const SERVER_ON_AGENT = {
  key: 'k3s server on agent',
  severity: 'warning',
  message: 'without K3S_URL or "agent", the k3s installer sets up a server on this worker',
  isMistake: true,
  advice: 'repeat the variables and options of the original installation, such as K3S_URL and K3S_TOKEN',
} as const;

/** An installer that is saved first does the same as one that is piped into a shell. Undefined for any other URL. */
export const savedInstaller = (url: string): string | undefined =>
  /^https:\/\/get\.(?:k3s|rke2)\.io\/?$/.test(url) ? `#!/bin/sh\ncurl -sfL ${url} | sh -s - "$@"` : undefined;

export const installer: InstallerPart = {
  readDownload,
  readRun,
  scriptAt: savedInstaller,
  patterns: {
    host: INSTALLER_HOST,
    setting: /^INSTALL_(?:K3S|RKE2)_|^K3S_URL$/,
    installsAgent: /\bK3S_URL=(?!.* server\b)|\bINSTALL_RKE2_TYPE=["']?agent|\bget\.k3s\.io\b.* agent\b/,
  },
  serverOnAgent: SERVER_ON_AGENT,
};
