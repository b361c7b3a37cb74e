import type { Platform } from '../../../kubernetes/platforms/platform.js';
import { talosCommands } from './commands.js';

/** siderolabs/talos `cmd/talosctl/cmd/talos/upgrade.go`; `pkg/kubernetes/kubernetes.go`, DrainTimeout */
export const DRAIN_TIMEOUT = '5m';
export const TUPPR_GROUP = 'tuppr.home-operations.com';

export const talos: Platform = {
  name: 'talos',
  title: 'Talos',
  signs: { osImage: 'Talos' },
  // siderolabs/talos `internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go`, StartAllServices;
  // `pkg/machinery/constants`, DefaultEtcdVersion
  hasEtcdInOs: true,
  pools: { talos: { title: 'Talos', inPlace: true, update: { drainTimeout: DRAIN_TIMEOUT, onDrainTimeout: 'fail' } } },
  controller: { group: TUPPR_GROUP, kinds: ['TalosUpgrade', 'KubernetesUpgrade'], onlyUpgrades: true },
  installerImage: 'installer',
  nodeCommand: /talosctl.*(?:upgrade|reset)/,
  rolloutCommand: /talosctl\b.{0,300}\s(?:upgrade|shutdown)/,
  standIns: [
    { work: 'upgrade Talos', standIn: 'talosctl upgrade' },
    { work: 'upgrade Talos without a drain', standIn: 'talosctl upgrade --drain=false' },
  ],
  commands: talosCommands,
};
