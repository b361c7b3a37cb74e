/** Rebooting, shutting down and replacing hosts. */
import type { ActionStep } from '../../model/plan.js';
import type { Site } from '../../model/site.js';
import { ADDRESS, manualStep, type Command, NODE, timeoutFlag, timeoutOf } from '../platforms/command.js';
import { NODE_BOOT_ID, nodeReady } from './node-commands.js';
import { platformCommands } from './platform.js';

export const hasSsh = (site: Site): boolean => !platformCommands(site).lacksSsh;

const HOST_BOOT_ID = { text: 'cat /proc/sys/kernel/random/boot_id', host: NODE };

/**
 * Prints the boot ID of a host, unless a shutdown is scheduled, is delayed by an inhibitor such as the kubelet, or has begun (systemd
 * `src/login/logind-dbus.c`, https://systemd.io/INHIBITOR_LOCKS/, systemctl(1)).
 */
export const STEADY_BOOT_ID = [
  '[ ! -e /run/systemd/shutdown/scheduled ]',
  '[ "$(busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager PreparingForShutdown 2>/dev/null)" != "b true" ]',
  '[ "$(systemctl is-system-running 2>/dev/null)" != stopping ]',
  'cat /proc/sys/kernel/random/boot_id',
].join(' && ');

/**
 * What to run before and after a reboot that returns at once. A Node stays Ready for its grace period, so only a new boot ID shows that
 * it is back. The old one is read from the host where possible, because its API server may already be stopped.
 */
export function aroundReboot(step: ActionStep, site: Site, node: string, usesSsh: boolean): [before: Command, after: Command] {
  const isNode = !site.otherHosts.includes(node);
  return [
    { title: `Record the boot ID of ${NODE}`, ...(usesSsh || !isNode ? HOST_BOOT_ID : { text: NODE_BOOT_ID }), bootId: 'record' },
    {
      title: `Wait until ${NODE} has rebooted`,
      ...(isNode ? { text: NODE_BOOT_ID } : HOST_BOOT_ID),
      bootId: 'compare',
      timeout: timeoutOf(step),
      releases: 'stopped ',
    },
  ];
}

/** A command that reboots, and the waits until the node is back. */
export function awaitedReboot(step: ActionStep, site: Site, node: string, command: Command, isConditional = false): Command[] {
  const [before, after] = aroundReboot(step, site, node, hasSsh(site));
  const probe: Command = {
    title: `Ask whether ${NODE} stays up`,
    text: STEADY_BOOT_ID,
    host: NODE,
    mayStayUp: 'probe',
    isPrecaution: true,
  };
  const declares: ActionStep = { kind: 'action', action: 'gate', id: step.id, at: step.at, gates: ['node-rebooted'] };
  const waits = isConditional && hasSsh(site) ? [probe, { ...after, mayStayUp: 'wait', declares } as const] : [after];
  return [before, command, ...waits, ...(site.otherHosts.includes(node) ? [] : [nodeReady(step)])];
}

/**
 * `mode` states how the host is seen to stop, so the command is the orderly one either way. A debugging Pod has the node's files at /host,
 * and chroot needs the sysadmin profile (https://kubernetes.io/docs/tasks/debug/debug-cluster/kubectl-node-debug/).
 */
function power(site: Site, verb: 'reboot' | 'poweroff'): Pick<Command, 'text' | 'host' | 'disconnects'> {
  if (hasSsh(site)) return { text: `systemctl ${verb}`, host: NODE, disconnects: verb === 'reboot' ? 'reboot' : 'other' };
  return { text: `kubectl debug node/${NODE} --image=busybox --profile=sysadmin -- chroot /host systemctl ${verb}` };
}

export function rebootCommand(step: ActionStep, site: Site): Command {
  const { nodeApi } = platformCommands(site);
  const command = nodeApi ? { text: `${nodeApi.client(ADDRESS)} ${nodeApi.reboot} ${timeoutFlag(step)}` } : power(site, 'reboot');
  return { title: `Reboot ${NODE}`, ...command };
}

export const reboot = (step: ActionStep, site: Site, node: string): Command[] => awaitedReboot(step, site, node, rebootCommand(step, site));

export function shutdown(step: ActionStep, site: Site, node: string): Command[] {
  const { nodeApi } = platformCommands(site);
  const command = nodeApi ? { text: `${nodeApi.client(ADDRESS)} ${nodeApi.shutdown} ${timeoutFlag(step)}` } : power(site, 'poweroff');
  // A rollback must not take the node for Ready.
  const [record] = aroundReboot(step, site, node, hasSsh(site));
  return [record, { title: `Shut down ${NODE}`, ...command, releases: 'stopped ' }];
}

/** The input does not show how machines are powered on, created or destroyed. */
export const start = (step: ActionStep): Command[] => [manualStep(step, `Power on ${NODE}, and wait until it is Ready`)];
export const add = (step: ActionStep): Command[] => [manualStep(step, `Add ${NODE} to the cluster, and wait until it is Ready`)];
export const replace = (step: ActionStep): Command[] => [
  { ...manualStep(step, `Replace ${NODE} with a new machine, and wait until that is Ready`), releases: '' },
];
export const remove = (step: ActionStep): Command[] => [
  { ...manualStep(step, `Destroy the machine of ${NODE}, and delete its Node`, `kubectl delete node ${NODE}`), releases: '' },
];
