import { BACKUP_FILE, quotedAddress, type Command } from '../../../kubernetes/platforms/command.js';
import type { PlatformCommands, UpgradeRequest } from '../../../kubernetes/platforms/commands.js';
import type { Site } from '../../../model/site.js';

/** The components that `talosctl service` controls. */
export const TALOS_SERVICES: ReadonlySet<string> = new Set(['etcd', 'kubelet']);

const client = (address: string): string => `talosctl --nodes ${address}`;

function upgrade({ node, title, target, version, build }: UpgradeRequest, site: Site): Command[] | undefined {
  const [server] = site.servers;
  if (node !== '' || build !== '' || server === undefined || !(target === 'kubernetes' || target === 'control-plane')) return undefined;
  const kubelets = target === 'control-plane' ? ' --upgrade-kubelet=false' : '';
  return [{ title, text: `${client(quotedAddress(site, server))} upgrade-k8s --to ${version}${kubelets}` }];
}

/** https://www.talos.dev/v1.11/reference/cli/ */
export const talosCommands: PlatformCommands = {
  name: 'talos',
  lacksSsh: true,
  nodeApi: {
    program: 'talosctl',
    configOption: 'talosconfig',
    client,
    ping: 'version',
    reboot: 'reboot',
    shutdown: 'shutdown --force',
    // The API starts and restarts only the kubelet, and stops neither (siderolabs/talos `internal/app/machined/pkg/system/system.go`,
    // APIRestart, and `services/kubelet.go`).
    service: (component, verb) => (component === 'kubelet' && verb !== 'stop' ? `service ${component}` : undefined),
    etcd: {
      // It prints `HEALTH` and `OK`, `Fail` or `?` (siderolabs/talos `pkg/machinery/formatters/formatters.go`, RenderServicesInfo).
      health: "service etcd | grep '^HEALTH *OK'",
      snapshot: `etcd snapshot etcd-${BACKUP_FILE}`,
      defrag: 'etcd defrag',
      leave: 'etcd leave',
    },
  },
  upgradesAtOnce: true,
  upgrade,
};
