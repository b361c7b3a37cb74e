import { serverFiles, SHARED_WITH_RKE2 } from '../k3s/platform.js';
import type { Platform } from '../../kubernetes/platforms/platform.js';
import { rke2Commands } from './commands.js';

export const rke2: Platform = {
  name: 'rke2',
  title: 'RKE2',
  ...SHARED_WITH_RKE2,
  signs: { version: '+rke2' },
  // https://docs.rke2.io/architecture
  services: { rke2: 'both', 'rke2-server': 'servers', 'rke2-agent': 'agents' },
  // rancher/rke2 `bundle/lib/systemd/system/rke2-server.service` has KillMode=process. A start replaces the Pods only if they have changed
  // (`pkg/executor/staticpod/spw.go`, reconcileStaticPods).
  keepsStaticPods: true,
  // rancher/rke2-charts `charts/rke2-coredns/rke2-coredns/1.29.001/values.yaml`, affinity
  dns: { names: ['rke2-coredns-rke2-coredns', 'rke2-coredns'], requiresAntiAffinity: true },
  networkAgents: { calico: 'rke2-canal' },
  unitAliases: { 'rke2-*': 'rke2' },
  files: { servers: serverFiles('rke2') },
  groupWords: ['rke'],
  commands: rke2Commands,
};
