/** Configures and boots one node: containerd, runc, a kubelet and kube-proxy. Every setting that affects timing is upstream's default. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, writeFileSync } from 'node:fs';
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

const containerdConfig = (folder: string, hasSpec: boolean) => `version = 2
disabled_plugins = ${JSON.stringify(UNUSED_PLUGINS.map((name) => `io.containerd.${name}`))}
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${PAUSE_IMAGE}"
disable_cgroup = true
disable_apparmor = true
enable_unprivileged_ports = true
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "${cniFolder()}"
conf_dir = "${folder}/cni"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
base_runtime_spec = "${hasSpec ? `${folder}/spec.json` : ''}"
`;

const cniConfig = (node: string) => ({
  cniVersion: '1.0.0',
  name: 'lab',
  plugins: [
    { type: 'ptp', ipam: { type: 'host-local', subnet: podRangeOf(node), routes: [{ dst: '0.0.0.0/0' }] } },
    { type: 'portmap', capabilities: { portMappings: true } },
  ],
});

interface Setup {
  /** Either `kubeconfig`, or `install.sh`, which runs at the first boot and writes that file. `spec.json` is the base of each container. */
  readonly files: Readonly<Record<string, string>>;
  readonly kubelet?: object;
  /** These two are paths. */
  readonly images: string;
  readonly logs: string;
}

/** The folder with a node's configuration and disk, which survives a reboot. */
export const folderOf = (node: string) => join(tmpdir(), `node-${node}`);

/** Returns the process that holds the node's namespaces, and a function that cuts the node's power. */
export function boot(node: string, { files: own, kubelet, images, logs }: Setup) {
  const folder = folderOf(node);
  const files = {
    ...own,
    'kubelet.json': JSON.stringify({ ...KUBELET, ...kubelet }),
    'containerd.toml': containerdConfig(folder, 'spec.json' in own),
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
  async function powerOff() {
    // The link goes first, so that no FIN or RST leaves the node.
    disconnect(node);
    child.kill('SIGKILL');
    await exited;
  }
  return { pid: child.pid!, powerOff };
}
