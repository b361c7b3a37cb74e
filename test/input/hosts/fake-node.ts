/** Root directories of nodes for the host script. Every credential in them contains `PLANTED`. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const SCRIPT = fileURLToPath(new URL('../../../src/input/collect/host-facts.sh', import.meta.url));

/** A file's text, a link, or null for an empty directory. Undefined leaves it out. */
export type Files = Record<string, string | { link: string } | null | undefined>;

/** A private key followed by its certificate, as the kubelet stores them. */
export const keyAndCertificate = (subject: string) =>
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ed25519', '-nodes', '-keyout', '-', '-days', '200', '-subj', subject], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });

export const kubeconfig = (server: string, certificate = '') => `apiVersion: v1
clusters:
- cluster:
    server: ${server}
  name: kubernetes
users:
- name: user
  user:
    token: PLANTED-token
    client-key-data: ${btoa('PLANTED')}
${certificate && `    client-certificate-data: ${btoa(certificate)}`}
`;

export const enabled = (unit: string, target = 'timers') => ({
  [`etc/systemd/system/${target}.target.wants/${unit}`]: { link: `/lib/systemd/system/${unit}` },
});

export const PLAIN: Files = {
  'etc/apt': null,
  'etc/fstab': 'UUID=1 / ext4 defaults 0 1\n#/swap.img none swap sw 0 0\n',
  'etc/systemd/system': null,
  'run/systemd/system': null,
  'sys/fs/cgroup/cgroup.controllers': 'cpu',
  'proc/swaps': 'Filename Type Size Used Priority\n',
  'proc/1/mounts': '/dev/sda1 / ext4 rw 0 0\n',
  'proc/sys/kernel/hostname': 'host-1\n',
};

function writeRoot(files: Files) {
  const root = mkdtempSync(join(tmpdir(), 'premortem-node-'));
  for (const [name, content] of Object.entries(files)) {
    if (content === undefined) continue;
    const path = join(root, name);
    mkdirSync(content === null ? path : dirname(path), { recursive: true });
    if (typeof content === 'string') writeFileSync(path, content);
    else if (content) symlinkSync(content.link, path);
  }
  return root;
}

/** What the script prints for a node with these files. `prepare` may change them and choose the user. */
export function runScript(files: Files, prepare: (root: string) => { uid?: number } = () => ({})) {
  const root = writeRoot(files);
  try {
    const input = readFileSync(SCRIPT);
    const { status, stdout, stderr } = spawnSync('dash', ['-s', root], { input, encoding: 'utf8', cwd: tmpdir(), ...prepare(root) });
    if (status !== 0 || stderr !== '') throw new Error(`exit status ${status}: ${stderr}`);
    return stdout;
  } finally {
    execFileSync('chmod', ['-R', 'u+rwx', root]);
    rmSync(root, { recursive: true });
  }
}
