/** Configures and boots one node: containerd, runc, a kubelet and kube-proxy. Every setting that affects timing is upstream's default. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, mkdtempSync, openSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { PAUSE_IMAGE } from './image.js';
import { addressOf, connect, disconnect, onNode, podRangeOf } from './network.js';
import { cniFolder, pathOf } from './programs.js';

/** The kubelet creates no cgroup, and never evicts because the machine is short of memory or disk. */
const KUBELET = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
  cgroupsPerQOS: false,
  enforceNodeAllocatable: [],
  evictionHard: { 'memory.available': '0%' },
  imageGCHighThresholdPercent: 100,
  failSwapOn: false,
  oomScoreAdj: 0,
  resolvConf: '',
  volumePluginDir: '/var/lib/volume-plugins',
  authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
  authorization: { mode: 'AlwaysAllow' },
};

const UNUSED_PLUGINS = ['internal.v1.opt', ...['aufs', 'btrfs', 'devmapper', 'zfs'].map((name) => `snapshotter.v1.${name}`)];

const containerdConfig = (folder: string) => `version = 2
disabled_plugins = ${JSON.stringify(UNUSED_PLUGINS.map((name) => `io.containerd.${name}`))}
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${PAUSE_IMAGE}"
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "${cniFolder()}"
conf_dir = "${folder}/cni"
`;

const cniConfig = (node: string) => ({
  cniVersion: '1.0.0',
  name: 'lab',
  plugins: [{ type: 'ptp', ipam: { type: 'host-local', subnet: podRangeOf(node), routes: [{ dst: '0.0.0.0/0' }] } }],
});

/** `kubeconfig` is a text, and `images` and `logs` are paths. Returns a function that cuts the node's power. The disk is lost with it. */
export function boot(node: string, { kubeconfig, images, logs }: Record<'kubeconfig' | 'images' | 'logs', string>) {
  const folder = mkdtempSync(join(tmpdir(), `${node}-`));
  const files = {
    kubeconfig,
    'kubelet.json': JSON.stringify(KUBELET),
    'containerd.toml': containerdConfig(folder),
    'cni/lab.conflist': JSON.stringify(cniConfig(node)),
    // In rootless mode, runc accepts read-only cgroups and leaves the containers in the lab's own cgroup.
    'bin/runc': `#!/bin/sh\nexec '${pathOf('runc')}' --rootless=true "$@"\n`,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: 0o700 });
  }
  connect(node);
  const unshare = ['unshare', '--mount', '--pid', '--uts', '--ipc', '--fork', '--mount-proc', '--kill-child'];
  const script = fileURLToPath(new URL('node.sh', import.meta.url));
  const [program, ...args] = [...onNode(node), ...unshare, 'bash', script, node, addressOf(node), images, logs];
  const log = openSync(join(logs, `${node}.log`), 'a');
  const child = spawn(program, args, { cwd: folder, stdio: ['ignore', log, log] });
  closeSync(log);
  const exited = once(child, 'exit');
  return async () => {
    // The link goes first, so that no FIN or RST leaves the node.
    disconnect(node);
    child.kill('SIGKILL');
    await exited;
  };
}
