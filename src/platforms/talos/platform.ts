import type { Platform } from '../platform.js';
import { talosCommands } from './commands.js';

/** siderolabs/talos `cmd/talosctl/cmd/talos/upgrade.go`; `pkg/kubernetes/kubernetes.go`, DrainTimeout */
export const DRAIN_TIMEOUT = '5m';

export const talos: Platform = {
  name: 'talos',
  title: 'Talos',
  signs: { osImage: 'Talos' },
  hasImmutableHosts: true,
  // siderolabs/talos `internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go`, StartAllServices;
  // `pkg/machinery/constants`, DefaultEtcdVersion
  hasEtcdInOs: true,
  pools: { talos: { title: 'Talos', inPlace: true, update: { drainTimeout: DRAIN_TIMEOUT, onDrainTimeout: 'fail' } } },
  commands: talosCommands,
};
