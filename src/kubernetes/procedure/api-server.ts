/** Checking and gracefully stopping one API server. */
import type { Inventory } from '../../model/inventory.js';
import type { ActionStep } from '../../model/plan.js';
import type { Site } from '../../model/site.js';
import type { PlatformCommands } from '../platforms/commands.js';
import { quotedAddress, type Command, NODE, withLocalPath } from '../platforms/command.js';
import { platformCommands, platformCommandsFor } from './platform.js';
import { exitOf, stopUnit, unitOf } from './services.js';

/** Asks the API server of one host (`NODE` or a name), or else any. `check` selects one check, as in `/etcd`. */
export function readyz(site: Site, host: string | undefined, check = ''): Pick<Command, 'text' | 'host'> {
  const { apiPort } = site;
  const { hasAnonymousReadyz, localKubectl } = platformCommands(site);
  const get = `get --raw=/readyz${check} --request-timeout=10s`;
  if (host === undefined) return { text: `kubectl ${get}` };
  if (hasAnonymousReadyz && !site.refusesAnonymous && check === '')
    return { text: `curl -fsk --max-time 10 https://localhost:${apiPort}/readyz`, host };
  if (localKubectl !== undefined) return { text: `${withLocalPath(localKubectl)} ${get} --server=https://127.0.0.1:${apiPort}`, host };
  // The serving certificate has this name for clients in pods, but not always the node's address.
  return { text: `kubectl ${get} --server=https://${quotedAddress(site, host)}:${apiPort} --tls-server-name=kubernetes.default.svc` };
}

/** From the signal until kube-apiserver has exited, in milliseconds. The project's own estimate. */
export const API_SERVER_STOP_TIME = 30_000;

/**
 * Stops an API server before its host goes down. With its supervisor stopped, nothing restarts it, and SIGTERM makes it close its
 * connections. No manifest is moved, so the next boot starts everything again, whatever happens to the script.
 */
export function stopApiServer(platform: PlatformCommands): Command[] {
  const unit = unitOf(platform, 'kubelet', true);
  if (unit === undefined) return [];
  const signal: Command = { title: `Stop kube-apiserver on ${NODE}`, text: 'pkill -x kube-apiserver', host: NODE };
  return unitOf(platform, 'kube-apiserver', true) === unit ? [stopUnit(unit)] : [stopUnit(unit), signal, exitOf('kube-apiserver')];
}

function asOneCommand(platform: PlatformCommands): Required<Pick<ActionStep, 'command' | 'rollback'>> | undefined {
  const commands = platform.lacksSsh ? [] : stopApiServer(platform);
  const rollback = commands[0]?.undo?.text;
  if (rollback === undefined) return undefined;
  const texts = commands.map(({ text }) => text.replaceAll("'", '"'));
  const guarded = `bash -ec '${[`trap "${rollback}" EXIT`, ...texts, 'trap - EXIT'].join('; ')}'`;
  return { command: texts.length === 1 ? texts[0]! : guarded, rollback };
}

/** The fields of a `run` step that stops the API server of its node, and reverts that if it is aborted. Undefined if the platform cannot. */
export const apiServerStop = (inventory: Inventory): ReturnType<typeof asOneCommand> => asOneCommand(platformCommandsFor(inventory));

export const isApiServerStop = ({ command }: ActionStep, site: Site): boolean =>
  command !== undefined && command === asOneCommand(platformCommands(site))?.command;
