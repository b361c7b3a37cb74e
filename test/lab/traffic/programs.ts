/** Finds the programs that the traffic lab needs. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { missing as missingControlPlane } from '../controllers/control-plane.js';

const NODE_PROGRAMS = ['kubelet', 'kube-proxy', 'containerd', 'containerd-shim-runc-v2', 'ctr', 'runc', 'iptables', 'busybox'];
const TOOLS = ['bash', 'ip', 'nsenter', 'setpriv', 'tar', 'unshare'];

export const pathOf = (program: string) =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, program))
    .find((file) => existsSync(file));

/** Debian's layout, whether the packages are installed or extracted. */
export const cniFolder = () => join(dirname(pathOf('containerd')!), '../lib/cni');

const succeeds = (program: string, ...args: string[]) => spawnSync(program, args, { timeout: 20_000 }).status === 0;

/** Why the traffic lab cannot run here; undefined if the lab can run. */
export function missing(more: readonly string[] = []): string | undefined {
  if (process.platform !== 'linux') return 'no Linux';
  if (process.getuid?.() !== 0) return 'not root';
  const absent = [...NODE_PROGRAMS, ...TOOLS, ...more].filter((program) => !pathOf(program));
  if (absent.length > 0) return `no ${absent.join(', ')}`;
  if (!existsSync(join(cniFolder(), 'ptp'))) return `no CNI plugins in ${cniFolder()}`;
  if (succeeds('ldd', pathOf('busybox')!)) return 'busybox is not statically linked';
  const trial = 'mount -t tmpfs none /run && ip link add trial type bridge && iptables -t nat -N TRIAL';
  if (!succeeds('unshare', '--net', '--mount', '--pid', '--fork', '--mount-proc', 'sh', '-c', trial))
    return 'no permission for namespaces, mounts, bridges and NAT';
  return missingControlPlane();
}
