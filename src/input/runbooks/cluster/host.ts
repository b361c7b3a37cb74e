/** What commands and files on a node say about its role and its last boot. */
import { runsAs } from '../../../kubernetes/balancers/vendors.js';
import { unitsOf } from '../../../kubernetes/platforms/names.js';
import { isBalancerMachine } from '../../../model/machines.js';
import type { Output } from '../text/evaluation.js';
import { OMITTED_LINES, UNKNOWN_FIELD } from '../text/fields.js';
import { parseArguments } from '../commands/flags.js';
import { isOutdated } from './outdated.js';
import { distributionUnitOf, hasFile, isInstalledByRole, roleOf, runsUnit } from './roles.js';
import { bootIdOf, bootsOf, type ClusterView, EPOCH, outcome } from './view.js';

/** Longer than any uptime for which a script would skip a node. */
const INITIAL_UPTIME = 100_000_000;
/** Later than any time that a script has read before the reboot. */
const BOOT_INTERVAL = 1_000_000;

function bootTime(view: ClusterView, host: string): number {
  const boots = bootsOf(view, host);
  return EPOCH + (boots === 0 ? -INITIAL_UPTIME : boots * BOOT_INTERVAL);
}

/** The content of a file below /proc, as in proc(5). */
export function procFile(view: ClusterView, host: string, path: string): string | undefined {
  if (path === '/proc/sys/kernel/random/boot_id') return `${bootIdOf(view, host)}\n`;
  if (path !== '/proc/uptime') return undefined;
  const seconds = bootsOf(view, host) === 0 ? INITIAL_UPTIME : 1;
  return `${seconds}.00 ${seconds}.00\n`;
}

/** Whether the files and units of a host still follow from its role. */
const isAsInstalled = ({ changes }: ClusterView, host: string): boolean =>
  !changes.get(host)?.hasStopped && !isOutdated(changes, 'host', host);

/** Whether a file exists, if that follows from the role of the node. */
export const hostHasFile = (view: ClusterView, host: string, path: string): boolean | undefined =>
  isAsInstalled(view, host) ? hasFile(roleOf(view.inventory, host), path) : undefined;

export const UNIT_HEADING = 'UNIT\n';

/** Of a list of units, only the lines for the units of distributions are known. */
function listUnits(verb: string, view: ClusterView, host: string): Output | undefined {
  const role = roleOf(view.inventory, host);
  if (!role?.distribution || !isAsInstalled(view, host) || (verb === 'list-unit-files' && !role.distribution.hasOneUnit)) return undefined;
  const unit = distributionUnitOf(role);
  return outcome(true, UNIT_HEADING + (unit ? `${unit}.service ${UNKNOWN_FIELD}\n` : '') + OMITTED_LINES);
}

/** Whether a machine of a load balancer runs this unit, unless the script may have left the unit stopped. */
function isBalancerUnit({ inventory, changes }: ClusterView, host: string, unit: string): boolean {
  const service = unit.replace(/\.service$/, '');
  if (!inventory || !isBalancerMachine(inventory, host) || changes.get(host)?.stoppedUnits?.includes(service)) return false;
  return inventory.loadBalancers.some(
    ({ vendor, hosts = [] }) => hosts.includes(host) && (vendor === service || (runsAs(service) === 'vrrp' && hosts.length > 1)),
  );
}

function systemctl(args: readonly string[], view: ClusterView, host: string): Output | undefined {
  const { operands, has } = parseArguments(args, '*');
  const [verb = '', unit = ''] = operands;
  if (/^list-unit(?:s|-files)$/.test(verb)) return unit === '' ? listUnits(verb, view, host) : undefined;
  if (verb === 'is-active' && unit !== '' && operands.slice(1).every((one) => isBalancerUnit(view, host, one))) {
    const lines = (state: string): string => (has('q', 'quiet') ? '' : `${state}\n`.repeat(operands.length - 1));
    return outcome(view.observe('lb-ready', host), lines('active'), lines('inactive'));
  }
  const { upgrades } = view.changes.get(host) ?? {};
  // Steps are assumed to succeed, so a check after a restart finds the unit running.
  const isBack =
    upgrades !== undefined && verb !== 'cat' && verb !== 'is-enabled' && /^(?:kubelet|containerd|crio)(?:\.service)?$/.test(unit);
  const runs = operands.length === 2 && isAsInstalled(view, host) ? isBack || runsUnit(roleOf(view.inventory, host), unit) : undefined;
  if (runs === undefined) return undefined;
  if (verb === 'is-active') return has('q', 'quiet') ? outcome(runs, '') : outcome(runs, 'active\n', 'inactive\n');
  if (verb === 'is-enabled') return has('q', 'quiet') ? outcome(runs, '') : outcome(runs, 'enabled\n', 'disabled\n');
  return verb === 'status' || (verb === 'cat' && isInstalledByRole(unit)) ? outcome(runs) : undefined;
}

export function probeHost(program: string, args: readonly string[], view: ClusterView, host: string): Output | undefined {
  if (program === 'systemctl') return systemctl(args, view, host);
  const line = [program, ...args].join(' ');
  if (/^(?:pgrep|pidof) (?:-[fx] )?kube-apiserver$/.test(line)) {
    const role = roleOf(view.inventory, host);
    if (role?.isServer === false) return outcome(false);
    return role && !unitsOf(role.distribution)?.embedsControlPlane && isAsInstalled(view, host) ? outcome(true) : undefined;
  }
  if (line === 'stat -c %Y /proc/1') return outcome(true, `${bootTime(view, host)}\n`);
  if (!/^(?:uptime (?:-s|--since)|who -b)$/.test(line)) return undefined;
  const time = new Date(bootTime(view, host) * 1000).toISOString().replace('T', ' ');
  return outcome(true, program === 'who' ? `system boot  ${time.slice(0, 16)}\n` : `${time.slice(0, 19)}\n`);
}
