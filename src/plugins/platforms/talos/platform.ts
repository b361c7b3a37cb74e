import type { Platform } from '../../../kubernetes/platforms/platform.js';
import { talosCommands } from './commands.js';

/** siderolabs/talos `cmd/talosctl/cmd/talos/upgrade.go`; `pkg/kubernetes/kubernetes.go`, DrainTimeout */
export const DRAIN_TIMEOUT = '5m';
export const TUPPR_GROUP = 'tuppr.home-operations.com';

/** siderolabs/talos `pkg/machinery/constants/constants.go`, K8sExtensionPrefix */
export const EXTENSION_PREFIX = 'extensions.talos.dev/';
export const SCHEMATIC_ANNOTATION = `${EXTENSION_PREFIX}schematic`;

export const UPGRADE = 'upgrade Talos';
export const UPGRADE_WITHOUT_DRAIN = 'upgrade Talos without a drain';

export const talos: Platform = {
  name: 'talos',
  infrastructure: { maintenance: ['tuppr', 'talosctl'] },
  title: 'Talos',
  signs: { osImage: 'Talos' },
  // siderolabs/talos `internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go`, StartAllServices;
  // `pkg/machinery/constants`, DefaultEtcdVersion
  hasEtcdInOs: true,
  pools: { talos: { title: 'Talos', inPlace: true, update: { drainTimeout: DRAIN_TIMEOUT, onDrainTimeout: 'fail' } } },
  controller: { group: TUPPR_GROUP, kinds: ['TalosUpgrade', 'KubernetesUpgrade'], onlyUpgrades: true },
  annotations: [SCHEMATIC_ANNOTATION],
  extensionPrefix: EXTENSION_PREFIX,
  installerImage: 'installer',
  nodeCommand: /talosctl.*(?:upgrade|reset)/,
  rolloutCommand: /talosctl\b.{0,300}\s(?:upgrade|shutdown)/,
  standIns: [
    { work: UPGRADE, standIn: 'talosctl upgrade' },
    { work: UPGRADE_WITHOUT_DRAIN, standIn: 'talosctl upgrade --drain=false' },
  ],
  commands: talosCommands,
};
